//! Estimates an experiment's memory use and keeps it within a budget.
//!
//! Forks of an experiment share data. Methods that take `others` leave out what is shared with those forks.

use crate::run::design::Standalone;
use crate::run::experiment::Experiment;

impl Experiment {
    /// The approximate size of everything kept about the run: snapshots, trace, samples, event log and
    /// history.
    pub fn memory_bytes(&self) -> usize {
        let parts = self.instances.iter().filter_map(|instance| instance.standalone.as_ref());
        let parts: usize = parts.map(Standalone::memory_bytes).sum();
        self.time_travel.snapshots.bytes() + self.recording_bytes([].into_iter()) + parts
    }

    /// The approximate size of a snapshot taken at the cursor.
    pub fn snapshot_bytes(&self) -> usize {
        self.simulation.footprint()
    }

    /// The part of [`Self::memory_bytes`] that is not shared with any of `others`.
    pub(crate) fn unshared_memory_bytes<'a>(
        &'a self,
        others: impl Iterator<Item = &'a Self> + Clone,
    ) -> usize {
        let other_snapshots = others.clone().map(|other| &other.time_travel.snapshots);
        self.time_travel.snapshots.unshared_bytes(other_snapshots) + self.recording_bytes(others)
    }

    /// Sets the limit for [`Self::memory_bytes`], and drops snapshots to meet it.
    pub(crate) fn set_memory_budget(&mut self, bytes: usize) {
        self.time_travel.budget = bytes;
        self.rebalance_memory();
    }

    /// Shrinks the snapshots' share of the budget as the recording grows.
    pub(super) fn rebalance_memory(&mut self) {
        self.time_travel.rebalance(self.recording_bytes([].into_iter()));
    }

    /// The size of everything except the snapshots, without the parts of the event log that are shared with
    /// `others`.
    fn recording_bytes<'a>(&'a self, others: impl Iterator<Item = &'a Self> + Clone) -> usize {
        self.recorder.bytes(others.clone().map(|other| &other.recorder))
            + self.time_travel.step_log.unshared_bytes(others.map(|other| &other.time_travel.step_log))
            + size_of_val(self.instance().history().records())
            + self.simulation.core().trace.max_bytes()
    }
}
