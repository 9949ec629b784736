//! What a machine shows of itself, and what all of them together say.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Body, ClusterView, Detail, Item, NodeView};

use super::estimate::Estimate;
use super::protocol::Machine;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;

measures! {
    /// What is measured of all machines.
    pub struct Measured {
        /// How far away the farthest clock seems to be (ms).
        apart: gauge().in_chart("offsets"),
        /// How much that may be off (ms).
        error: gauge().in_chart("offsets"),
        /// Pings that were received before they were sent, by the logs.
        impossible: total(),
    }
}

/// What a machine shows.
pub(super) fn machine(me: &Machine, look: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-machine");
    if detail == Detail::Dot {
        return view;
    }
    view.caption = reading(look.clock);
    let rows = |of: &dyn Fn(NodeId) -> Option<Estimate>| -> Vec<(u32, String, u32)> {
        let row = |node: &u32| {
            let Estimate { offset, error } = of(NodeId(*node))?;
            Some((*node, format!("{} ± {}", signed(offset), millis(error)), 0))
        };
        me.peers.keys().filter_map(row).collect()
    };
    view.items.push(Item::Matrix("ping-filtered", rows(&|node| me.filtered(node, look.clock))));
    if detail == Detail::Full {
        view.items.push(Item::Matrix("ping-ntp", rows(&|node| me.ntp(node))));
        view.items.push(Item::Matrix("ping-cristian", rows(&|node| me.cristian(node))));
        view.items.push(Item::Fact("ping-open", me.open.len().to_string()));
        view.items.push(Item::Fact("ping-early", me.impossible.to_string()));
    }
    view
}

/// What is measured of all of them.
pub(super) fn all(nodes: &[Machine], up: &[bool]) -> ClusterView {
    let known = nodes.iter().zip(up).filter(|(_, up)| **up).flat_map(|(machine, _)| {
        let peers = machine.peers.keys();
        peers.filter_map(|peer| machine.ntp(NodeId(*peer)))
    });
    let farthest = known.max_by_key(|estimate| estimate.offset.unsigned_abs());
    let impossible: u64 = nodes.iter().map(|machine| machine.impossible).sum();
    // Before the first exchange nobody knows.
    let millis = |span: Option<u64>| span.map_or(f64::NAN, |span| span as f64 / 1e6);
    let measured = Measured {
        apart: millis(farthest.map(|estimate| estimate.offset.unsigned_abs())),
        error: millis(farthest.map(|estimate| estimate.error)),
        impossible: impossible as f64,
    };
    ClusterView { values: measured.values(), ..ClusterView::default() }
}

/// A clock's reading: "12.480 s".
fn reading(clock: Nanos) -> String {
    format!("{}.{:03} s", clock / SECOND, clock / MILLISECOND % 1000)
}

pub(super) fn own(clock: Nanos) -> Arg {
    Arg::Word(reading(clock))
}

/// A span in milliseconds: "5.125 ms".
fn millis(span: Nanos) -> String {
    format!("{}.{:03} ms", span / MILLISECOND, span / 1_000 % 1000)
}

/// "+80.125 ms".
pub(super) fn signed(span: i64) -> String {
    format!("{}{}", if span < 0 { "−" } else { "+" }, millis(span.unsigned_abs()))
}
