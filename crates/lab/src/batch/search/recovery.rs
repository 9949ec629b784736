//! Lets a run that attacks liveness show a failure to recover.
//!
//! A fault excuses a stall until the system's recovery time has passed, which is often longer than the scenario. So
//! the faults of such a run heal by its planned end, and the run goes on for as long as requests keep failing.

use netsplit_sim::time::{Nanos, SECOND};

use crate::catalog::declarations::capabilities_of;
use crate::run::design::graded_members;
use crate::run::experiment::Experiment;
use crate::run::timeline::recovery::{MIN_RECOVERY_TIME, longest_recovery_time};

/// A system has recovered once it has answered requests for this long without failing any.
const CALM: Nanos = SECOND;

/// How long a run may go on after its faults have healed. It is 0 if more time would change the workload, or
/// would bring no requests.
pub(super) fn window(experiment: &Experiment) -> Nanos {
    let scenario = experiment.document();
    if scenario.workload.start >= scenario.duration || scenario.workload.stop.is_some() {
        return 0;
    }
    let parts = graded_members(experiment).filter_map(|name| experiment.part(name));
    let recovery =
        parts.map(|part| longest_recovery_time(&part)).fold(longest_recovery_time(experiment), u64::max);
    let room = capabilities_of(scenario).max_duration.saturating_sub(scenario.duration.0);
    // A stall must also last for a while after the recovery time, and so must the failures of a single key.
    recovery.saturating_add(MIN_RECOVERY_TIME + 2 * SECOND).next_multiple_of(SECOND).min(room)
}

/// Whether the system has yet to show that it has recovered.
pub(super) fn is_in_doubt(experiment: &Experiment) -> bool {
    let metrics = experiment.recorder.metrics();
    let first = experiment.now().saturating_sub(CALM) / metrics.bucket_width;
    let recent = metrics.buckets.get(first as usize..).unwrap_or_default();
    recent.iter().all(|bucket| bucket.ok == 0)
        || recent.iter().any(|bucket| bucket.failed + bucket.timed_out > 0)
}
