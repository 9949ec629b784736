//! Lamport clocks and vector clocks over the events of a trace.

use netsplit_sim::small::Map;
use serde::Serialize;

/// Logical clocks of an event, counted from the beginning of the part.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LogicalTime {
    /// Lamport's clock (Lamport 1978): one more than at the node's last event and at the event that caused it.
    pub lamport: u64,
    /// The vector clock (Fidge and Mattern 1988): events known of each node, by the node's number.
    pub vector: Vec<(u32, u64)>,
}

/// Logical clocks over the events of a trace, in order.
#[derive(Default)]
pub(crate) struct LogicalClocks {
    nodes: Map<u32, LogicalTime>,
    /// Of events that may still cause another one.
    events: Map<u64, LogicalTime>,
}

impl LogicalClocks {
    /// Takes the next event in; gives its clocks.
    pub(crate) fn tick(&mut self, node: u32, event: u64, cause: u64) -> LogicalTime {
        let mut clock = self.nodes.remove(&node).unwrap_or_default();
        if let Some(cause) = self.events.get(&cause) {
            clock.lamport = clock.lamport.max(cause.lamport);
            let mut merged: Map<u32, u64> = clock.vector.iter().copied().collect();
            for (of, count) in &cause.vector {
                let own = merged.slot(*of, || 0);
                *own = (*own).max(*count);
            }
            clock.vector = merged.into_iter().collect();
        }
        clock.lamport += 1;
        match clock.vector.iter_mut().find(|(of, _)| *of == node) {
            Some((_, count)) => *count += 1,
            None => {
                let at = clock.vector.partition_point(|(of, _)| *of < node);
                clock.vector.insert(at, (node, 1));
            }
        }
        self.nodes.insert(node, clock.clone());
        self.events.insert(event, clock.clone());
        clock
    }
}
