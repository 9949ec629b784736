//! Counts and latencies of client operations up to the cursor.
//!
//! The *cursor* is the run's current position, and the *frontier* is the furthest position simulated so far.

use std::ops::Range;
use std::rc::Rc;

use netsplit_sim::history::Tally;
use netsplit_sim::time::{Nanos, SECOND};

use crate::run::experiment::Experiment;
use crate::run::recording::last_second::LastSecond;
use crate::run::recording::latency::{Latency, LatencyByOutcome};
use crate::run::recording::metrics::{Bucket, EndedRequest, OperationMetrics};
use crate::run::recording::recorder::OperationCounter;
use crate::run::time_travel::replay::Replay;

impl Experiment {
    /// The simulator's running counts of client operations at the cursor.
    pub fn tally(&self) -> &Tally {
        &self.simulation.core().tally
    }

    /// The operation metrics at the cursor, regardless of how far the run has been simulated.
    ///
    /// Behind the frontier, they are recounted from the latest snapshot.
    pub(crate) fn metrics(&self) -> Rc<OperationMetrics> {
        self.caches.metrics(self.simulation.trace_hash(), || {
            if self.is_at_frontier() {
                return self.recorder.metrics().clone();
            }
            recount_operations(self, self.now()).into_metrics()
        })
    }

    /// The clients' requests in the second up to the cursor.
    pub fn last_second(&self) -> LastSecond {
        let open_starts: Vec<u64> = self.tally().open_start_times().collect();
        last_second_of(self, 0..u32::MAX, &open_starts)
    }

    /// The number of overdue operations at the cursor, excluding those from the warm-up.
    pub(crate) fn overdue_count(&self) -> u64 {
        let warm_up = self.scenario.workload.warm_up.0;
        self.tally().overdue_start_times(self.now()).filter(|start| *start >= warm_up).count() as u64
    }

    /// Counts the operations at the cursor, excluding the warm-up.
    pub fn operation_counts(&self) -> OperationCounts {
        // The tally needs no replay behind the frontier, but it includes the warm-up.
        if self.scenario.workload.warm_up.0 == 0 {
            return OperationCounts {
                ok: self.tally().ok,
                failed: self.tally().failed,
                overdue: self.overdue_count(),
            };
        }
        let counts = self.metrics().operations();
        OperationCounts {
            ok: counts.ok,
            failed: counts.failed + counts.timed_out,
            overdue: self.overdue_count(),
        }
    }
}

/// The state of the clients' operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct OperationCounts {
    pub ok: u64,
    /// Those that failed or timed out.
    pub failed: u64,
    /// Those that are still open, and have waited longer than usual.
    pub overdue: u64,
}

/// Counts the operations up to the cursor again, from the latest snapshot that is no later than `from`.
fn recount_operations(experiment: &Experiment, from: Nanos) -> OperationCounter {
    let snapshots = &experiment.time_travel.snapshots;
    let snapshot =
        snapshots.latest(|snapshot| snapshot.events <= experiment.events() && snapshot.now <= from);
    let mut counter = OperationCounter::from_checkpoint(&snapshot.checkpoint, experiment.now());
    if let Some(steps) = experiment.time_travel.step_log.steps(snapshot.events + 1, experiment.events()) {
        for observation in steps.flat_map(|step| &step.observations) {
            counter.observe(observation, &experiment.simulation.core().lists);
        }
    } else {
        let mut replay = Replay { simulation: snapshot.restore(), scheduled: snapshot.scheduled };
        replay.count_operations(experiment, &mut counter);
    }
    counter
}

/// The requests that ended in the second up to the cursor.
pub(crate) fn ended_in_last_second(experiment: &Experiment) -> Vec<EndedRequest> {
    let (tally, now) = (experiment.tally(), experiment.now());
    let logged = experiment.recorder.requests.last_second(tally.ok + tally.failed, now);
    logged.unwrap_or_else(|| recount_operations(experiment, now.saturating_sub(SECOND)).last_second)
}

/// Like [`Experiment::last_second`], but for only some clients, whose open requests began at `open_starts`.
pub(crate) fn last_second_of(
    experiment: &Experiment,
    clients: Range<u32>,
    open_starts: &[u64],
) -> LastSecond {
    let (tally, now, requests) = (experiment.tally(), experiment.now(), ended_in_last_second(experiment));
    let mut ended = Bucket::new();
    requests
        .iter()
        .filter(|request| clients.contains(&request.client))
        .for_each(|request| ended.add(request));
    LastSecond::new(&ended, open_starts, tally, now)
}

/// The latency of all operations up to the cursor, as in the report. It is `None` if none has ended or is overdue.
pub fn overall_latency(experiment: &Experiment) -> Option<Latency> {
    experiment.metrics().latency(experiment.tally(), experiment.now(), experiment.overdue_count()).0
}

/// The latency of the successful and of the unsuccessful operations up to the cursor, excluding the warm-up.
pub fn latency_by_outcome(experiment: &Experiment) -> LatencyByOutcome {
    experiment.metrics().latency_by_outcome()
}

/// The fraction of requests that were answered within `max_latency`, or `None` if there are no
/// requests.
///
/// As in the report, overdue requests count as unanswered, and requests from the warm-up are excluded.
pub fn share_answered_within(experiment: &Experiment, max_latency: Nanos) -> Option<f64> {
    experiment.metrics().share_within(max_latency, experiment.overdue_count())
}
