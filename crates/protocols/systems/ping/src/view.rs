//! How machines are displayed, and the cluster's metrics.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Body, ClusterView, Detail, Item, NodeView, PeerState};

use super::estimate::Estimate;
use super::protocol::Machine;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;

measures! {
    /// Metrics over all machines.
    pub(crate) struct Measured {
        /// The largest estimated offset (ms).
        apart: gauge().in_chart("offsets"),
        /// The error bound of that estimate (ms).
        error: gauge().in_chart("offsets"),
        /// Pings whose logged receive time precedes their send time.
        impossible: total(),
    }
}

pub(super) fn machine(machine: &Machine, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-machine");
    if detail == Detail::Dot {
        return view;
    }
    view.caption = format_clock(status.clock);
    let rows = |estimate_for: &dyn Fn(NodeId) -> Option<Estimate>| -> Vec<PeerState> {
        let row = |node: &u32| {
            let Estimate { offset, error } = estimate_for(NodeId(*node))?;
            Some(PeerState { node: *node, state: format!("{} ± {}", signed(offset), millis(error)), hue: 0 })
        };
        machine.peers.keys().filter_map(row).collect()
    };
    view.items.push(Item::Matrix {
        label: "ping-filtered",
        peers: rows(&|node| machine.filtered(node, status.clock)),
    });
    if detail == Detail::Full {
        view.items.push(Item::Matrix { label: "ping-ntp", peers: rows(&|node| machine.ntp(node)) });
        view.items.push(Item::Matrix { label: "ping-cristian", peers: rows(&|node| machine.cristian(node)) });
        view.items.push(Item::fact("ping-open", machine.unanswered.len().to_string()));
        view.items.push(Item::fact("ping-early", machine.impossible.to_string()));
    }
    view
}

pub(super) fn cluster(nodes: &[Machine], up: &[bool]) -> ClusterView {
    let estimates = nodes.iter().zip(up).filter(|(_, up)| **up).flat_map(|(machine, _)| {
        let peers = machine.peers.keys();
        peers.filter_map(|peer| machine.ntp(NodeId(*peer)))
    });
    let farthest = estimates.max_by_key(|estimate| estimate.offset.unsigned_abs());
    let impossible: u64 = nodes.iter().map(|machine| machine.impossible).sum();
    // There is no estimate before the first exchange.
    let millis = |span: Option<u64>| span.map_or(f64::NAN, |span| span as f64 / 1e6);
    let measured = Measured {
        apart: millis(farthest.map(|estimate| estimate.offset.unsigned_abs())),
        error: millis(farthest.map(|estimate| estimate.error)),
        impossible: impossible as f64,
    };
    ClusterView { values: measured.values(), ..ClusterView::default() }
}

/// A clock's reading: "12.480 s".
fn format_clock(clock: Nanos) -> String {
    format!("{}.{:03} s", clock / SECOND, clock / MILLISECOND % 1000)
}

pub(super) fn clock_arg(clock: Nanos) -> Arg {
    Arg::Word(format_clock(clock))
}

/// Formats a duration in milliseconds: "5.125 ms".
fn millis(span: Nanos) -> String {
    format!("{}.{:03} ms", span / MILLISECOND, span / 1_000 % 1000)
}

/// Formats a signed duration: "+80.125 ms".
pub(super) fn signed(span: i64) -> String {
    format!("{}{}", if span < 0 { "−" } else { "+" }, millis(span.unsigned_abs()))
}
