//! Replica views and cluster-wide metrics.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, LaneBand, NodeView, PeerState, StoredData as Held, TableRow,
    TreeRow, localized,
};

use super::clock::{Dot, SITES};
use super::plain::Plain;
use super::replica::Replica;
use super::settings::{Data, ReplicationMode};
use super::state::Object;
use super::text::Letter;
use super::value::Value;
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    /// The cluster-wide metrics.
    pub(crate) struct Measured {
        /// Keys whose value differs between replicas.
        divergent_keys: gauge(),
        /// Updates that a replica has not seen, summed over all replicas.
        missing: gauge(),
        /// The total replication traffic in KB.
        sent: gauge(),
    }
}

/// The number of characters that fit on a node.
const MAX_CAPTION_CHARS: usize = 11;
/// The maximum text length for which the insertion tree is shown.
const MAX_TREE_LETTERS: usize = 60;

fn cell(label: String, site: Option<u32>, solid: bool) -> Cell {
    Cell { label, hue: site.map_or(0, |site| site + 1), solid }
}

/// Draws an object's internal state as cells colored by site: per-site counts, set elements or characters.
/// Tombstones are hollow.
fn parts(object: &Object, sites: u32) -> Vec<Cell> {
    match object {
        Object::Counter(counter) => {
            (0..sites).map(|site| cell(counter.of(site).to_string(), Some(site), true)).collect()
        }
        Object::Tagged(elements) => elements
            .iter()
            .map(|(dot, value)| cell(names::format_value(*value), Some(dot.site), true))
            .collect(),
        Object::Text(text) => {
            let letter_cell = |letter: &Letter| {
                cell(letter.letter.to_string(), Some(letter.dot.site), !letter.is_tombstone)
            };
            text.letters().iter().map(letter_cell).collect()
        }
        Object::Plain(Plain::Text(elements)) => {
            elements.iter().map(|(letter, site)| cell(letter.to_string(), Some(*site), true)).collect()
        }
        Object::Plain(Plain::Set(elements)) => {
            elements.keys().map(|element| cell(names::format_value(*element), None, true)).collect()
        }
        Object::Plain(_) => Vec::new(),
    }
}

/// Builds the insertion tree, with each character below its predecessor.
fn tree(letters: &[Letter]) -> Vec<TreeRow> {
    let mut depths: Map<Dot, u8> = Map::new();
    let row = |letter: &Letter| {
        let parent_depth = letter.predecessor.and_then(|dot| depths.get(&dot).copied());
        let depth = parent_depth.map_or(0, |parent_depth| parent_depth.saturating_add(1));
        depths.insert(letter.dot, depth);
        let id = if letter.is_tombstone { "phrase-erased-letter" } else { "phrase-letter" };
        let value = localized(
            id,
            &[("site", &format_args!("n{}", letter.dot.site + 1)), ("update", &letter.dot.number)],
        );
        TreeRow { depth, label: letter.letter.to_string(), value, hue: letter.dot.site + 1 }
    };
    letters.iter().map(row).collect()
}

/// Formats a value for a view. Three or more concurrent versions have no message and appear in English.
fn value_label(value: &Value) -> String {
    match value {
        Value::Versions(values) => match values[..] {
            [] => localized("phrase-nothing", &[]),
            [first, second] => localized(
                "phrase-either-value",
                &[("first", &names::format_value(first)), ("second", &names::format_value(second))],
            ),
            _ => value.to_english(),
        },
        Value::Elements(elements) if elements.is_empty() => localized("phrase-empty", &[]),
        Value::Text(text) if text.is_empty() => localized("phrase-empty", &[]),
        _ => value.to_english(),
    }
}

/// Formats a value that is a replica's only object, for the caption.
fn caption(value: &Value) -> String {
    let fits = value.to_english().chars().count() <= MAX_CAPTION_CHARS;
    match value {
        Value::Elements(elements) if !fits => localized("phrase-elements", &[("number", &elements.len())]),
        Value::Text(_) if !fits => truncated_label(value),
        _ => value_label(value),
    }
}

/// Formats one of several objects as its key and its value, for the caption.
fn keyed_caption(key: u64, value: &Value) -> String {
    let with_key = |text: String| format!("{} {text}", names::format_key(key));
    match value {
        Value::Elements(elements) if value.to_english().chars().count() > MAX_CAPTION_CHARS => {
            localized("phrase-elements", &[("number", &with_key(elements.len().to_string()))])
        }
        Value::Versions(values) if values.len() == 2 => localized(
            "phrase-either-value",
            &[
                ("first", &with_key(names::format_value(values[0]))),
                ("second", &names::format_value(values[1])),
            ],
        ),
        _ => with_key(truncated_label(value)),
    }
}

/// Formats a value, keeping only the end of a text that is too long for a node.
fn truncated_label(value: &Value) -> String {
    let formatted = value.to_english();
    let count = formatted.chars().count();
    match value {
        Value::Text(_) if count > MAX_CAPTION_CHARS => {
            format!("…{}", formatted.chars().skip(count - MAX_CAPTION_CHARS + 1).collect::<String>())
        }
        _ => formatted,
    }
}

pub(super) fn replica(replica: &Replica, status: &NodeStatus, detail: Detail) -> NodeView {
    let objects = &replica.durable.state.objects;
    let is_text = replica.rules.kind.data() == Data::Text;
    let mut view = NodeView::new(Body::Ring, if is_text { "role-editor" } else { "role-replica" });
    let first = objects.iter().next().map(|(key, object)| (*key, object, replica.value(*key)));
    view.hue = match &first {
        // An editor has the same color as the characters that it inserts.
        _ if is_text => replica.me + 1,
        Some((.., value)) => value.hue(),
        None => 0,
    };
    if detail == Detail::Dot {
        return view;
    }
    if let Some((key, object, value)) = &first {
        let is_only_object = objects.len() == 1;
        view.caption = if is_only_object { caption(value) } else { keyed_caption(*key, value) };
        let parts = parts(object, replica.sites);
        if !parts.is_empty() {
            view.items.push(Item::Cells { label: "crdt-parts", cells: parts });
        }
    }
    let vector = replica.durable.state.seen.vector();
    view.items.push(Item::fact("crdt-seen", vector.iter().sum::<u64>().to_string()));
    if status.up {
        match replica.config.by {
            ReplicationMode::State => {}
            ReplicationMode::Delta => {
                view.items.push(Item::fact("crdt-deltas", replica.deltas.len().to_string()))
            }
            ReplicationMode::Operations => {
                view.items.push(Item::fact("crdt-early", replica.cast.buffered().len().to_string()))
            }
        }
        view.items.push(Item::fact("crdt-sent", format!("{:.1} KB", replica.sent as f64 / 1000.0)));
    }
    if detail == Detail::Full {
        add_full_detail(replica, status, &mut view);
    }
    view
}

fn add_full_detail(replica: &Replica, status: &NodeStatus, view: &mut NodeView) {
    let vector = replica.durable.state.seen.vector();
    let seen = (0..replica.sites).map(|site| PeerState {
        node: site,
        state: vector[site as usize].to_string(),
        hue: site + 1,
    });
    view.items.push(Item::Matrix { label: "crdt-vector", peers: seen.collect() });
    let acked_and_total = |site: u32| match replica.config.by {
        ReplicationMode::Delta => (replica.deltas.acked_by(site), replica.durable.count),
        _ => (replica.cast.acked_by(site), vector[replica.me as usize]),
    };
    if status.up && replica.config.by != ReplicationMode::State {
        let row = |site: u32| PeerState {
            node: site,
            state: localized(
                "phrase-part-of-total",
                &[("part", &acked_and_total(site).0), ("total", &acked_and_total(site).1)],
            ),
            hue: site + 1,
        };
        view.items.push(Item::Matrix { label: "crdt-acks", peers: replica.others().map(row).collect() });
    }
    let objects = &replica.durable.state.objects;
    let rows = objects.keys().map(|key| {
        let value = replica.value(*key);
        TableRow { name: names::format_key(*key), value: value_label(&value), hue: value.hue() }
    });
    view.items.push(Item::Table { label: "values", rows: rows.collect() });
    if let Some(Object::Text(text)) = objects.values().next()
        && (1..=MAX_TREE_LETTERS).contains(&text.letters().len())
    {
        view.items.push(Item::Tree { label: "crdt-tree", rows: tree(text.letters()) });
    }
}

impl Overview for Replica {
    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::scene(servers, clients, context)
    }

    fn overview(replicas: &[(usize, &Self)], _: &[bool], _: ClientTotals) -> ClusterView {
        let mut keys = Set::new();
        let mut union = [0; SITES];
        for (_, replica) in replicas {
            keys.extend(replica.durable.state.objects.keys().map(|key| (*key, ())));
            let seen = replica.durable.state.seen.vector();
            union.iter_mut().zip(seen).for_each(|(highest, seen)| *highest = (*highest).max(*seen));
        }
        let differs = |key: &&u64| replicas.windows(2).any(|pair| !pair[0].1.agrees_with(pair[1].1, **key));
        let divergent_keys = keys.keys().filter(differs).count();
        let total_updates: u64 = union.iter().sum();
        let missing = replicas
            .iter()
            .map(|(_, replica)| total_updates - replica.durable.state.seen.vector().iter().sum::<u64>());
        let sent: u64 = replicas.iter().map(|(_, replica)| replica.sent).sum();
        let label = if divergent_keys == 0 { "phrase-all-agree" } else { "phrase-replicas-differ" };
        let measured = Measured {
            divergent_keys: divergent_keys as f64,
            missing: missing.sum::<u64>() as f64,
            sent: sent as f64 / 1000.0,
        };
        ClusterView {
            bands: vec![LaneBand {
                lane: "agreement",
                label: localized(label, &[]),
                hue: if divergent_keys == 0 { 3 } else { 2 },
            }],
            values: measured.values(),
            ..ClusterView::default()
        }
    }

    fn data(replicas: &[(usize, &Self)], up: &[bool]) -> Held {
        let stored_values = |(_, replica): &(usize, &Self)| {
            replica
                .durable
                .state
                .objects
                .keys()
                .map(|key| (*key, replica.value(*key).fingerprint()))
                .collect()
        };
        Held {
            versions: None,
            replicas: replicas.iter().filter(|(node, _)| up[*node]).map(stored_values).collect(),
        }
    }
}
