//! Counts the work that a slowdown has affected, which shows whether the fault matters. No hash covers the counts.

use super::{Core, Machine, NodeState};
use crate::node::NodeId;
use crate::time::Nanos;

/// The jobs that a node has worked on since its slowdown last changed. A message that needs a worker is a job too.
#[derive(Clone, Copy, Debug, Default)]
pub struct SlowedWork {
    /// The number of jobs.
    pub jobs: u64,
    /// The time that they take at normal speed (ns).
    pub demand: f64,
    /// The time that the slowdown adds to them and to the jobs that wait behind them (ns).
    pub delay: f64,
}

impl Machine {
    /// Counts a job that starts now, if the node is slowed down.
    #[inline(always)]
    pub(super) fn count_job(&mut self, state: &NodeState, demand: Nanos) {
        if !state.nominal && self.is_slowed() {
            self.count_slowed_job(state, demand);
        }
    }

    #[cold]
    pub(super) fn count_slowed_job(&mut self, state: &NodeState, demand: Nanos) {
        let delayed_jobs = 1.0 + f64::from(state.queued) / f64::from(state.workers.max(1));
        self.slowed_work.jobs += 1;
        self.slowed_work.demand += demand as f64;
        self.slowed_work.delay += demand as f64 * (self.slowdown - 1.0) * delayed_jobs;
    }
}

impl Core {
    /// Returns the work that a node's current slowdown has affected.
    pub fn slowed_work(&self, node: NodeId) -> SlowedWork {
        self.machines[node.index()].slowed_work
    }
}
