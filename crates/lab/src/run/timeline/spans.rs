//! When each fault is active. Verdicts, the status line, the timeline and the diagrams all derive from this.
//!
//! A fault lasts for its duration, except that a `restart` ends the crashes and pauses of its nodes early.

use netsplit_sim::core::Core;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::time::Nanos;
use netsplit_sim::{NodeId, node};

use crate::run::experiment::Experiment;
use crate::run::numbering::whole_core;
use crate::run::timeline::entry::{EntryKind, Origin};
use crate::run::timeline::leader::engine_faults;

/// The end of a fault that is never healed.
pub(crate) const NEVER: u64 = u64::MAX;

/// A fault in the simulator's form, with the time at which it really ends.
pub(crate) struct FaultSpan {
    /// The [`FaultBlock::index`](super::FaultBlock::index).
    pub index: usize,
    pub fault: Fault,
    /// The time at which it has ended on all of its nodes. For an instant fault, this is its start.
    pub end: Nanos,
    /// For a crash or a pause, its nodes in ascending order, each with the time at which it ends there.
    pub node_ends: Vec<(NodeId, Nanos)>,
}

impl FaultSpan {
    pub(crate) fn new(core: &Core, index: usize, fault: Fault) -> Self {
        let length = if fault.kind.is_instant() { 0 } else { fault.duration.unwrap_or(NEVER) };
        let end = fault.at.saturating_add(length);
        let stops_nodes = matches!(fault.kind, FaultKind::Crash { .. } | FaultKind::Pause);
        let nodes = if stops_nodes { selected(core, &fault.from) } else { Vec::new() };
        Self { index, fault, end, node_ends: nodes.into_iter().map(|node| (node, end)).collect() }
    }

    /// The time at which the fault ends on one of its nodes.
    pub(crate) fn end_on(&self, node: NodeId) -> Nanos {
        self.position(node).map_or(self.end, |position| self.node_ends[position].1)
    }

    fn position(&self, node: NodeId) -> Option<usize> {
        self.node_ends.binary_search_by_key(&node.0, |(node, _)| node.0).ok()
    }
}

/// Like [`Core::selected`], but does not visit every node to find a single one.
pub(crate) fn selected(core: &Core, selectors: &[Selector]) -> Vec<NodeId> {
    match selectors {
        [Selector::Node(node)] if node.index() < core.nodes.len() => vec![*node],
        _ => core.selected(selectors),
    }
}

/// Ends each crash and pause on a node at the node's next restart. The spans are in the order in which they start.
fn apply_restarts(core: &Core, spans: &mut [FaultSpan]) {
    for position in 0..spans.len() {
        let (earlier, later) = spans.split_at_mut(position);
        let restart = &later[0].fault;
        if restart.kind != FaultKind::Restart {
            continue;
        }
        for node in selected(core, &restart.from) {
            for span in earlier.iter_mut() {
                if let Some(position) = span.position(node) {
                    span.node_ends[position].1 = span.node_ends[position].1.min(restart.at);
                }
            }
        }
    }
    for span in spans {
        span.end = span.node_ends.iter().map(|(_, end)| *end).max().unwrap_or(span.end);
    }
}

/// The timeline's faults in the order of their starts. A fault on the leader selects no node until the run has
/// reached it.
pub(crate) fn fault_spans(experiment: &Experiment) -> Vec<FaultSpan> {
    let core = whole_core(experiment);
    let indices = experiment.timeline.entries.iter().filter_map(|entry| match entry.origin {
        Origin::Fault(index) => Some(index),
        Origin::Chaos(index) => Some(experiment.scenario.faults.len() + index),
        Origin::Action(_) | Origin::Operation(_) => None,
    });
    let mut spans: Vec<FaultSpan> = indices
        .zip(engine_faults(experiment))
        .map(|(index, fault)| FaultSpan::new(core, index, fault))
        .collect();
    apply_restarts(core, &mut spans);
    spans
}

/// The operator actions with their times, except those that had no effect.
pub(crate) fn effective_actions(experiment: &Experiment) -> impl Iterator<Item = (Nanos, &node::Action)> {
    (0u32..).zip(&experiment.timeline.entries).filter_map(|(index, entry)| {
        let (Origin::Action(_), EntryKind::Action(action)) = (entry.origin, &entry.kind) else {
            return None;
        };
        let had_effect = experiment.recorder.no_op_entries.iter().all(|entry| entry.entry != index);
        had_effect.then_some((entry.at, action))
    })
}
