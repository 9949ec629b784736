//! Random fault schedules that react to the cluster's state, with a check of invariants after every event.
//!
//! A schedule depends only on its seed and on the system. It can aim faults at the node that matters most, which is
//! usually the leader, but it is not tailored to any one bug. That is why finding a planted bug says something about
//! its chances of finding an unknown one.
//!
//! - [`mixed`] injects every kind of fault, for protocols that must always be safe.
//! - [`crashes`] only crashes and restarts nodes, for protocols that assume a synchronous network.

pub mod crashes;
pub mod mixed;

use netsplit_sim::{Cluster, Node, NodeId, Simulation, draw};

/// The random numbers for one step of a schedule. Each decision uses its own `purpose`, an arbitrary number, so
/// that decisions are independent of each other and of the order in which they are made.
#[derive(Clone, Copy)]
struct Draws {
    seed: u64,
    step: u64,
}

impl Draws {
    fn bits(self, purpose: u64) -> u64 {
        draw::keyed(draw::join(draw::mix(self.seed), purpose), self.step)
    }

    /// Returns true with probability `1 / n`.
    fn one_in(self, n: u64, purpose: u64) -> bool {
        self.bits(purpose).is_multiple_of(n)
    }

    /// Like [`Self::one_in`], independently for each node.
    fn one_in_per_node(self, n: u64, purpose: u64, node: u32) -> bool {
        draw::keyed(self.bits(purpose), u64::from(node)).is_multiple_of(n)
    }

    /// Returns a number in `0..bound`.
    fn below(self, bound: u32, purpose: u64) -> u32 {
        draw::below(self.bits(purpose), bound)
    }
}

/// Returns the node that handled the most recent event.
fn last_active_node<N: Node>(sim: &Cluster<N>) -> NodeId {
    NodeId(sim.core().trace.last().map_or(0, |record| record.node))
}

/// Adds the simulated time to an observer's error.
fn timestamped<N: Node>(sim: &Cluster<N>, result: Result<(), String>) -> Result<(), String> {
    result.map_err(|error| format!("at {} ns: {error}", sim.now()))
}
