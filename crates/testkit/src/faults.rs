//! Constructors for the engine's faults.
//!
//! Each takes a start time and a duration. The duration is either a number of nanoseconds or an `Option`, where
//! `None` means that the fault is instantaneous or never heals. Node numbers count from 0, so node 0 is `n1`.

use std::ops::Range;

use netsplit_sim::NodeId;
use netsplit_sim::chaos::{self, Chaos};
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::time::Nanos;

/// Returns one selector for each node number.
pub fn select(nodes: impl IntoIterator<Item = u32>) -> Vec<Selector> {
    nodes.into_iter().map(|node| Selector::Node(NodeId(node))).collect()
}

/// Returns a fault on the links between two groups of nodes. An empty `to` stands for all other nodes.
pub fn between(
    at: Nanos,
    duration: impl Into<Option<Nanos>>,
    kind: FaultKind,
    from: Vec<Selector>,
    to: Vec<Selector>,
) -> Fault {
    Fault { at, duration: duration.into(), kind, from, to, message: None, directed: false }
}

/// Returns a fault on the selected nodes. A network fault affects all of their links.
pub fn on(at: Nanos, duration: impl Into<Option<Nanos>>, kind: FaultKind, targets: Vec<Selector>) -> Fault {
    between(at, duration, kind, targets, Vec::new())
}

/// Returns a fault on the nodes with these numbers.
pub fn on_nodes(at: Nanos, duration: impl Into<Option<Nanos>>, kind: FaultKind, nodes: &[u32]) -> Fault {
    on(at, duration, kind, select(nodes.iter().copied()))
}

/// Returns a fault on the link between two nodes.
pub fn on_link(at: Nanos, duration: impl Into<Option<Nanos>>, kind: FaultKind, from: u32, to: u32) -> Fault {
    between(at, duration, kind, select([from]), select([to]))
}

/// Returns a network partition that separates these nodes from all others.
pub fn isolate(at: Nanos, duration: impl Into<Option<Nanos>>, nodes: &[u32]) -> Fault {
    let side = select(nodes.iter().copied());
    on(at, duration, FaultKind::Partition(vec![side]), Vec::new())
}

/// Returns a fault that makes these nodes' disks reject writes for lack of space.
pub fn full_disks(at: Nanos, duration: Nanos, nodes: impl IntoIterator<Item = u32>) -> Fault {
    on(at, duration, FaultKind::FillDisk, select(nodes))
}

/// Random faults, drawn in advance in the same way as for a `chaos` entry in a scenario document.
///
/// For faults that react to the state of the cluster, see [`crate::schedules`].
#[derive(Clone, Debug)]
pub struct RandomFaults<'a> {
    /// The ids of the kinds to draw from. [`chaos::KINDS`] lists all of them.
    pub kinds: &'a [&'a str],
    /// The mean number of faults per second.
    pub rate: f64,
    /// The maximum number of faults that are active at the same time.
    pub max_at_once: u32,
    /// The period in which faults start.
    pub period: Range<Nanos>,
}

impl RandomFaults<'_> {
    /// Draws faults on these nodes. A fault may last beyond the end of the period.
    pub fn generate(&self, seed: u64, nodes: impl IntoIterator<Item = u32>) -> Vec<Fault> {
        let chaos = Chaos {
            kinds: self.kinds.iter().map(|kind| (*kind).to_owned()).collect(),
            rate: self.rate,
            max_at_once: self.max_at_once,
            from: self.period.start,
            until: self.period.end,
            schedule_index: 0,
        };
        let nodes: Vec<NodeId> = nodes.into_iter().map(NodeId).collect();
        chaos::expand(seed, &chaos, &nodes)
    }

    /// Like [`Self::generate`], but shortens the faults so that all have healed by the end of the period.
    pub fn generate_bounded(&self, seed: u64, nodes: impl IntoIterator<Item = u32>) -> Vec<Fault> {
        let mut faults = self.generate(seed, nodes);
        for fault in &mut faults {
            let time_left = self.period.end.saturating_sub(fault.at).max(1);
            fault.duration = fault.duration.map(|duration| duration.min(time_left));
        }
        faults
    }
}
