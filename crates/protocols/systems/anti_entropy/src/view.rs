//! Replica views and cluster-wide metrics.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, LaneBand, NodeView, StoredData, TableRow, localized,
};

use super::protocol::{Replica, Version};
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    pub(crate) struct Measured {
        /// Keys whose version differs between replicas.
        divergent_keys: gauge(),
        /// Acknowledged writes that lost to an earlier write with a higher timestamp.
        discarded: gauge(),
        /// The copies of all keys that lack their key's highest version.
        stale_copies: gauge(),
        /// Acknowledged writes that lost to an earlier write or to a concurrent one.
        dropped: gauge(),
    }
}

/// The maximum number of keys passed to the stage, which is more than it can draw.
const MAX_DRAWN_KEYS: usize = 9;

/// A comparison of the replicas' copies of one key.
struct KeyCopies {
    highest: Version,
    /// The number of replicas that have that version.
    current: usize,
}

pub(super) fn replica(replica: &Replica, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-replica");
    let newest = replica.items.values().map(|item| item.version).max().unwrap_or_default();
    view.hue = newest.node + 1;
    if detail == Detail::Dot {
        return view;
    }
    let keys = replica.items.len();
    view.caption = localized(if keys == 1 { "phrase-one-key" } else { "phrase-keys" }, &[("number", &keys)]);
    if detail == Detail::Card && keys > 0 {
        // Draw the last keys, and include the value if there is only one key.
        let label = |key, value| match keys {
            1 => format!("{}={}", names::format_key(key), names::format_value(value)),
            _ => names::format_key(key),
        };
        let copies = replica.items.iter().skip(keys.saturating_sub(MAX_DRAWN_KEYS)).map(|(key, item)| Cell {
            label: label(*key, item.value),
            // Mix both halves of the value, so that two values from one writer get different hues.
            hue: 1 + ((item.value ^ (item.value >> 32)) % 60) as u32,
            solid: true,
        });
        view.items.push(Item::Cells { label: "values", cells: copies.collect() });
    }
    if status.up {
        view.items.push(Item::fact("lww-rounds", replica.rounds.to_string()));
        view.items.push(Item::fact("lww-lost-here", replica.lost_writes.discarded.to_string()));
    }
    if detail == Detail::Full {
        let rows = replica.items.iter().map(|(key, item)| {
            let ms = item.version.time / MILLISECOND;
            let value = names::format_value(item.value);
            TableRow {
                name: names::format_key(*key),
                value: localized(
                    "phrase-version",
                    &[
                        ("value", &value),
                        ("time", &ms),
                        ("node", &format_args!("n{}", item.version.node + 1)),
                    ],
                ),
                hue: item.version.node + 1,
            }
        });
        view.items.push(Item::Table { label: "values", rows: rows.collect() });
    }
    view
}

impl Overview for Replica {
    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::scene(servers, clients, context)
    }

    fn overview(servers: &[(usize, &Self)], _: &[bool], _: ClientTotals) -> ClusterView {
        let mut keys: Map<u64, KeyCopies> = Map::new();
        for (_, server) in servers {
            for (key, item) in server.items.iter() {
                let copies =
                    keys.get_or_insert_with(*key, || KeyCopies { highest: item.version, current: 0 });
                if item.version > copies.highest {
                    *copies = KeyCopies { highest: item.version, current: 0 };
                }
                if item.version == copies.highest {
                    copies.current += 1;
                }
            }
        }
        let divergent_keys = keys.values().filter(|copies| copies.current < servers.len()).count();
        let stale_copies: usize = keys.values().map(|copies| servers.len() - copies.current).sum();
        let discarded: u64 = servers.iter().map(|(_, server)| server.lost_writes.discarded).sum();
        let dropped: u64 = servers.iter().map(|(_, server)| server.lost_writes.dropped).sum();
        let label = if divergent_keys == 0 {
            localized("phrase-all-agree", &[])
        } else {
            localized("phrase-replicas-differ", &[])
        };
        ClusterView {
            bands: vec![LaneBand { lane: "agreement", label, hue: if divergent_keys == 0 { 3 } else { 2 } }],
            values: Measured {
                divergent_keys: divergent_keys as f64,
                discarded: discarded as f64,
                stale_copies: stale_copies as f64,
                dropped: dropped as f64,
            }
            .values(),
            ..ClusterView::default()
        }
    }

    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let stored_values = |(_, server): &(usize, &Self)| {
            server.items.iter().map(|(key, item)| (*key, item.value)).collect()
        };
        StoredData {
            versions: None,
            replicas: servers.iter().filter(|(index, _)| up[*index]).map(stored_values).collect(),
        }
    }
}
