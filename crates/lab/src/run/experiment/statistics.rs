//! Counts and latencies of client operations up to the cursor.

use std::rc::Rc;

use netsplit_sim::history::Tally;

use crate::run::experiment::Experiment;
use crate::run::recording::metrics::OperationMetrics;
use crate::run::recording::recorder::OperationCounter;
use crate::run::time_travel::replay::Replay;

impl Experiment {
    /// Clients' operations up to the cursor.
    #[must_use]
    pub fn tally(&self) -> &Tally {
        &self.simulation.core().tally
    }

    /// Numbers about the operations up to the cursor: whoever stands at the same moment has the same ones, however far each
    /// has simulated. What lies before the frontier is counted anew from the latest copy of the world.
    pub(crate) fn metrics(&self) -> Rc<OperationMetrics> {
        self.caches.metrics(self.simulation.trace_hash(), || {
            if self.is_at_frontier() {
                return self.recorder.metrics().clone();
            }
            let event = self.events() + 1;
            let snapshot = self.time_travel.snapshots.latest(|snapshot| snapshot.events < event);
            let mut counter = OperationCounter::from_checkpoint(&snapshot.checkpoint);
            Replay::before_event(self, event).count_operations(self, self.events(), &mut counter);
            counter.into_metrics()
        })
    }

    /// How long each operation has waited that counts and has been open for longer than usual at the cursor (ns).
    pub(crate) fn overdue_waits(&self) -> Vec<u64> {
        let (now, warm_up) = (self.now(), self.scenario.workload.warm_up.0);
        self.tally().late(now).filter(|began| *began >= warm_up).map(|began| now - began).collect()
    }

    /// How many operations were answered up to the cursor, how many ended otherwise, and how many have waited for longer
    /// than usual; those of the warm-up are left out.
    #[must_use]
    pub fn operation_counts(&self) -> (u64, u64, u64) {
        let of = self.metrics().operations();
        (of.ok, of.failed + of.timed_out, self.overdue_waits().len() as u64)
    }

    /// The share of all requests that were answered within so long (ns), as in the report: without those of the warm-up, and with
    /// those that have waited for longer than usual. Nothing while there are none.
    #[must_use]
    pub fn share_answered_within(&self, span: u64) -> Option<f64> {
        self.metrics().share_within(span, self.overdue_waits().len())
    }
}
