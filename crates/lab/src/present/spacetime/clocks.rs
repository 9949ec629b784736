//! Lamport clocks and vector clocks over the events of a trace.

use netsplit_sim::small::Map;
use serde::Serialize;

use crate::run::numbering::EVENTS_PER_INSTANCE;

/// The logical clocks of an event, counted from the first event of the diagram or export.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LogicalTime {
    /// The Lamport clock (Lamport 1978): one more than the maximum of the node's previous event and the
    /// event's cause.
    pub lamport: u64,
    /// The vector clock (Fidge and Mattern 1988), as `(node, event count)` pairs sorted by node.
    pub vector: Vec<(u32, u64)>,
}

/// Assigns logical clocks to the events of a trace, which must be fed in order.
#[derive(Default)]
pub(crate) struct LogicalClocks {
    /// The clocks of each node's latest event.
    nodes: Map<u32, LogicalTime>,
    /// The clocks of every event so far, since any of them may cause a later one. Each instance has its own map,
    /// which therefore only grows at its end.
    events: Map<u64, Map<u64, LogicalTime>>,
}

impl LogicalClocks {
    /// Records the next event and returns its clocks.
    pub(crate) fn tick(&mut self, node: u32, event: u64, cause: u64) -> LogicalTime {
        let mut clock = self.nodes.remove(&node).unwrap_or_default();
        if let Some(cause) =
            self.events.get(&(cause / EVENTS_PER_INSTANCE)).and_then(|events| events.get(&cause))
        {
            clock.lamport = clock.lamport.max(cause.lamport);
            let mut merged: Map<u32, u64> = clock.vector.iter().copied().collect();
            for (other, count) in &cause.vector {
                let entry = merged.get_or_insert_with(*other, || 0);
                *entry = (*entry).max(*count);
            }
            clock.vector = merged.into_iter().collect();
        }
        clock.lamport += 1;
        match clock.vector.iter_mut().find(|(other, _)| *other == node) {
            Some((_, count)) => *count += 1,
            None => {
                let index = clock.vector.partition_point(|(other, _)| *other < node);
                clock.vector.insert(index, (node, 1));
            }
        }
        self.nodes.insert(node, clock.clone());
        self.events.get_or_insert_with(event / EVENTS_PER_INSTANCE, Map::new).insert(event, clock.clone());
        clock
    }
}
