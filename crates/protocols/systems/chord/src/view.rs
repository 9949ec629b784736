//! The inspector's view of a node, the metrics, and the remedy.

use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{Body, ClusterView, Detail, Item, NodeView, Remedy, TableRow, Text};

use crate::capabilities::REBUILD_RING;
use crate::identifiers::{Id, name};
use crate::peer::{Peer, Totals};
use crate::survey::Survey;

measures! {
    /// The series that the page charts.
    pub(crate) struct Metrics {
        outdated_nodes: gauge(),
        rings: gauge(),
        mean_hops: gauge(),
        lookups: total(),
        failed_lookups: total(),
        lookup_timeouts: total(),
    }
}

/// Lists nodes by name, or returns a dash if there are none.
pub(crate) fn names(ids: &[Id]) -> String {
    if ids.is_empty() {
        "–".to_owned()
    } else {
        ids.iter().map(|id| name(*id)).collect::<Vec<_>>().join(", ")
    }
}

/// Returns a finger's heading, such as "8 + 32".
pub(crate) fn finger_heading(id: Id, finger: usize) -> String {
    format!("{id} + {}", 1_u32 << finger)
}

pub(crate) fn node(peer: &Peer, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view =
        NodeView::new(Body::Ring, if peer.is_member() { "role-member" } else { "role-chord-joining" });
    if !status.up || detail == Detail::Dot {
        return view;
    }
    let table = &peer.table;
    view.items.push(Item::fact("chord-successors", names(&table.successors)));
    view.items.push(Item::fact("chord-predecessor", names(table.predecessor.as_slice())));
    if detail == Detail::Full {
        let fingers = table.fingers.iter().enumerate();
        let rows = fingers.map(|(index, finger)| TableRow {
            name: finger_heading(table.id, index),
            value: names(finger.as_slice()),
            hue: 0,
        });
        view.items.push(Item::Table { label: "chord-fingers", rows: rows.collect() });
    }
    view
}

pub(crate) fn cluster(peers: &[Peer], up: &[bool]) -> ClusterView {
    let survey = Survey::new(peers, up);
    let sum = |field: fn(&Totals) -> u64| peers.iter().map(|peer| field(&peer.totals)).sum::<u64>() as f64;
    let lookups = sum(|totals| totals.found);
    let metrics = Metrics {
        outdated_nodes: survey.outdated().count() as f64,
        rings: survey.rings.len() as f64,
        mean_hops: sum(|totals| totals.hops) / lookups.max(1.0),
        lookups,
        failed_lookups: sum(|totals| totals.failed),
        lookup_timeouts: sum(|totals| totals.timeouts),
    };
    let running = up.iter().filter(|is_up| **is_up).count();
    let has_contact = peers[0].directory.founders.iter().any(|id| survey.is_member(*id));
    let is_stuck = survey.defect().is_some() || (running > survey.ids.len() && !has_contact);
    let has_booted = peers.iter().zip(up).any(|(peer, is_up)| *is_up && !peer.is_booting);
    let remedy = (is_stuck && has_booted).then(|| Remedy {
        text: Text::new("chord-remedy"),
        action: REBUILD_RING,
        node: None,
    });
    ClusterView { values: metrics.values(), remedy, ..ClusterView::default() }
}
