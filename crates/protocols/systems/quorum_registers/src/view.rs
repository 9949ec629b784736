//! Views of a single server, and of the data on all servers.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::view::{Body, Cell, ClusterView, Detail, Item, NodeView, StoredData, TableRow, localized};

use super::coordinator::PendingOperation;
use super::message::{Tag, TaggedValue};
use super::server::Server;
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    pub(crate) struct Measured {
        /// The share of first reads after a client's own write that saw it (%).
        sees_own_write: gauge(),
        /// Copies that lack the newest version of their key.
        behind: gauge(),
        /// Hints that await handoff.
        hints: gauge(),
    }
}

/// A color that is the same for equal values on all servers.
pub(crate) fn hue(tagged: &TaggedValue) -> u32 {
    (tagged.value % 89) as u32 + 1
}

fn operation_row(open: &PendingOperation, server: &Server) -> TableRow {
    let r = server.read_quorum;
    let w = server.write_quorum;
    let key = names::format_key(open.request.operation.key);
    match open.writing {
        Some(tagged) => TableRow {
            name: format!("{key} = {}", names::format_value(tagged.value)),
            value: localized("phrase-write-acks", &[("received", &open.responders.len()), ("needed", &w)]),
            hue: hue(&tagged),
        },
        None => TableRow {
            name: key,
            value: localized("phrase-answers", &[("received", &open.responders.len()), ("needed", &r)]),
            hue: 0,
        },
    }
}

pub(super) fn server(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    let stored = &server.copies.versions;
    let mut view = NodeView::new(Body::Ring, if server.is_replica { "role-copy" } else { "role-no-copy" });
    let newest = stored.values().max_by_key(|stored| stored.tag);
    view.hue = newest.map_or(0, hue);
    if detail == Detail::Dot {
        return view;
    }
    view.caption = match (stored.len(), newest) {
        (1, Some(newest)) => names::format_value(newest.value),
        (0, _) => String::new(),
        (keys, _) => localized("phrase-keys", &[("number", &keys)]),
    };
    let cells = stored.iter().map(|(key, stored)| Cell {
        label: names::format_key(*key),
        hue: hue(stored),
        solid: true,
    });
    if !stored.is_empty() {
        view.items.push(Item::Cells { label: "quorum-copies", cells: cells.collect() });
    }
    if !server.copies.hints.is_empty() {
        view.items.push(Item::fact("quorum-hints", server.copies.hints.len().to_string()));
    }
    if status.up && !server.open.is_empty() {
        let rows = server.open.values().take(8).map(|open| operation_row(open, server));
        view.items.push(Item::Table { label: "quorum-open", rows: rows.collect() });
    }
    if detail == Detail::Full && server.is_replica && status.up {
        view.items.push(Item::fact("quorum-answers", server.answers.to_string()));
    }
    if detail == Detail::Full && !stored.is_empty() {
        let rows = stored.iter().map(|(key, stored)| {
            let version = localized(
                "phrase-tagged-value",
                &[
                    ("value", &names::format_value(stored.value)),
                    ("tag", &stored.tag.time),
                    ("client", &format_args!("c{}", client(server, stored.tag))),
                ],
            );
            TableRow { name: names::format_key(*key), value: version, hue: hue(stored) }
        });
        view.items.push(Item::Table { label: "values", rows: rows.collect() });
    }
    view
}

/// The number of the client that wrote a tag. Client ids come after server ids.
fn client(server: &Server, tag: Tag) -> usize {
    (tag.writer as usize + 1).saturating_sub(server.servers.len())
}

/// The replicas that are up.
fn live_replicas<'a>(
    nodes: &'a [(usize, &'a Server)],
    up: &'a [bool],
) -> impl Iterator<Item = &'a (usize, &'a Server)> {
    nodes.iter().filter(|(index, node)| up[*index] && node.is_replica)
}

impl Overview for Server {
    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::scene(servers, clients, context)
    }

    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut checked = 0;
        let mut missed = 0;
        let mut hints = 0;
        let mut newest: Map<u64, Tag> = Map::new();
        for (_, node) in nodes {
            checked += node.checked_reads;
            missed += node.missed_writes;
            hints += node.copies.hints.len();
            for (key, tagged) in node.copies.versions.iter() {
                let tag = newest.get_or_insert_with(*key, || tagged.tag);
                *tag = tagged.tag.max(*tag);
            }
        }
        let stale_key_count = |node: &Self| {
            newest
                .iter()
                .filter(|(key, tag)| node.copies.versions.get(*key).is_none_or(|tagged| tagged.tag < **tag))
                .count()
        };
        let measured = Measured {
            sees_own_write: if checked == 0 {
                f64::NAN
            } else {
                100.0 * (checked - missed) as f64 / checked as f64
            },
            behind: live_replicas(nodes, up).map(|(_, node)| stale_key_count(node)).sum::<usize>() as f64,
            hints: hints as f64,
        };
        ClusterView { values: measured.values(), ..ClusterView::default() }
    }

    /// Orders versions by tag.
    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let all_versions = nodes.iter().flat_map(|(_, node)| node.copies.history.iter());
        let mut versions: Vec<(u64, TaggedValue)> = all_versions.copied().collect();
        // Each server's list is nearly sorted, which the standard library's stable sort exploits.
        versions.sort_by_key(|(_, TaggedValue { tag, .. })| {
            (tag.time, netsplit_sim::small::sort_key([tag.writer, tag.operation as u32]))
        });
        versions.dedup();
        let stored_values = |(_, node): &(usize, &Self)| {
            node.copies.versions.iter().map(|(key, tagged)| (*key, tagged.value)).collect()
        };
        StoredData {
            replicas: live_replicas(nodes, up).map(stored_values).collect(),
            ..StoredData::from_writes(versions.into_iter().map(|(key, tagged)| (key, tagged.value)).collect())
        }
    }
}
