//! Lamport clocks and vector clocks over the events of a trace.

use netsplit_sim::small::Map;
use serde::Serialize;
use serde_tuple::Serialize_tuple;

use crate::run::numbering::EVENTS_PER_INSTANCE;

/// The logical clocks of an event, counted from the first event of the diagram or export.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LogicalTime {
    /// The Lamport clock (Lamport 1978): one more than the maximum of the node's previous event and the
    /// event's cause.
    pub lamport: u64,
    /// The vector clock (Fidge and Mattern 1988), sorted by node.
    pub vector: Vec<VectorEntry>,
}

impl LogicalTime {
    /// The vector clock's entry for a node, which is added if it is missing.
    fn events_of(&mut self, node: u32) -> &mut u64 {
        let index = self.vector.partition_point(|entry| entry.node < node);
        if self.vector.get(index).is_none_or(|entry| entry.node != node) {
            self.vector.insert(index, VectorEntry { node, events: 0 });
        }
        &mut self.vector[index].events
    }
}

/// The number of one node's events that a vector clock includes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize_tuple)]
pub struct VectorEntry {
    pub node: u32,
    pub events: u64,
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
            for seen in &cause.vector {
                let events = clock.events_of(seen.node);
                *events = seen.events.max(*events);
            }
        }
        clock.lamport += 1;
        *clock.events_of(node) += 1;
        self.nodes.insert(node, clock.clone());
        self.events.get_or_insert_with(event / EVENTS_PER_INSTANCE, Map::new).insert(event, clock.clone());
        clock
    }
}
