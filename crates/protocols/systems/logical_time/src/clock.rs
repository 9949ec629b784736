//! The two clocks, and the order of vector timestamps.

use std::cmp::Ordering;

use netsplit_sim::NodeId;

pub(crate) const MAX_NODES: usize = 5;

/// A vector timestamp. Entry i is the number of node i's events that are known.
#[derive(Clone, Copy, Debug, Default, Hash, PartialEq, Eq)]
pub(crate) struct Vector(pub [u32; MAX_NODES]);

impl Vector {
    /// Formats the entries of the nodes that exist, as in "[1, 3, 1]".
    pub(crate) fn format(&self, node_count: u32) -> String {
        let entries: Vec<String> = self.0[..node_count as usize].iter().map(u32::to_string).collect();
        format!("[{}]", entries.join(", "))
    }
}

/// The timestamps of concurrent events are incomparable.
impl PartialOrd for Vector {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        let pairs = || self.0.iter().zip(&other.0);
        match (pairs().any(|(a, b)| a < b), pairs().any(|(a, b)| a > b)) {
            (true, true) => None,
            (true, false) => Some(Ordering::Less),
            (false, true) => Some(Ordering::Greater),
            (false, false) => Some(Ordering::Equal),
        }
    }
}

/// A reading of both clocks.
#[derive(Clone, Copy, Debug, Default, Hash, PartialEq, Eq)]
pub struct Clocks {
    pub(crate) lamport: u32,
    pub(crate) vector: Vector,
}

impl Clocks {
    /// Counts an event on this node.
    pub(crate) fn tick(&mut self, me: NodeId) {
        self.lamport += 1;
        self.vector.0[me.index()] += 1;
    }

    /// Catches up with the timestamps in a message.
    pub(crate) fn merge(&mut self, received: Self) {
        self.lamport = self.lamport.max(received.lamport);
        for (entry, other) in self.vector.0.iter_mut().zip(received.vector.0) {
            *entry = other.max(*entry);
        }
    }
}
