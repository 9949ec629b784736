//! Says why requests failed: because the system was still starting, or while faults were active.

use netsplit_checker::Cause;
use netsplit_protocols::registry::{self, Algorithm, Leader};
use netsplit_sim::time::Nanos;
use serde::Serialize;

use crate::run::experiment::Experiment;
use crate::run::marks::Period;
use crate::run::recording::metrics::OperationMetrics;
use crate::run::recording::records::LogEvent;
use crate::run::timeline::leader::leader_at;
use crate::run::timeline::recovery::recovery_time;

/// How long a new leader may take to become ready and known to the other nodes.
const TAKEOVER_TIME: Nanos = 500_000_000;

/// The requests that failed because they were sent before the first leader was ready.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Startup {
    /// The number of those requests, excluding the warm-up.
    pub failed: u64,
    /// Their number including the warm-up. They are the first failures of the run.
    #[serde(skip)]
    pub failed_with_warm_up: u64,
    /// The time at which the last of them ended.
    pub last_failure_ns: Nanos,
    /// The time of the first successful response, if there has been one.
    pub first_success_ns: Option<Nanos>,
}

/// The first request that ended unsuccessfully for one cause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FirstFailure {
    /// The id of the cause, such as "timeout".
    pub cause: &'static str,
    /// The time at which the request was sent.
    pub sent_ns: Nanos,
    /// The time at which it ended.
    pub ended_ns: Nanos,
    /// The labels of the faults that were active in between.
    pub faults: Vec<String>,
}

/// The time of the latest failure that the event log has for this client, up to the cursor.
pub fn last_failure_of(experiment: &Experiment, client: u32) -> Option<Nanos> {
    let past = experiment.recorder.log.iter().take_while(|record| record.time <= experiment.now());
    past.filter(|it| it.node == client && matches!(it.kind, LogEvent::Failed { .. })).map(|it| it.time).max()
}

/// The requests that failed during the first election, up to the frontier. It is `None` if none did, if they do not
/// need the leader, if the failures outlast the election, or if a fault or a failure to start could explain them.
pub fn startup(experiment: &Experiment) -> Option<Startup> {
    startup_within(experiment, experiment.recorder.metrics())
}

/// Whether the system has a leader that takes part in answering requests. A control plane's leader may not.
fn requests_need_leader(algorithm: &Algorithm) -> bool {
    let Leader::Marked(id) = algorithm.leader else { return algorithm.leader != Leader::None };
    let dependencies = registry::fault_model(algorithm).dependencies.iter();
    // Liveness depends on the roles of the dependencies that name no condition.
    let mut for_liveness = dependencies.filter(|dependency| dependency.conditions.is_empty());
    let top_tier = algorithm.roles.iter().map(|role| role.tier).max();
    for_liveness.any(|dependency| dependency.roles.contains(&id))
        || algorithm.roles.iter().any(|role| role.id == id && Some(role.tier) == top_tier)
}

/// Like [`startup`], but as far as `metrics` go.
pub(crate) fn startup_within(experiment: &Experiment, metrics: &OperationMetrics) -> Option<Startup> {
    let early = metrics.early_failures;
    let algorithm = experiment.instance().algorithm();
    let Period { from: first_sent, to: last_sent } = early.sent?;
    let initial_state = || experiment.time_travel.starting_point(&|position| position.events == 0).0;
    let has_fault_by = |time| experiment.faults().iter().any(|fault| !fault.no_effect && fault.from <= time);
    // The election ended between these two samples, unless it is still going on.
    let leaderless_until = experiment.recorder.leaderless_until();
    let elected_by = leaderless_until + experiment.recorder.sample_interval;
    // The failures must end with the election. If nothing has succeeded yet, the run must still have time for that.
    let ends_with_election = if early.first_success.is_some() {
        last_sent <= elected_by + TAKEOVER_TIME && early.further_failure.is_none_or(has_fault_by)
    } else {
        last_sent <= leaderless_until + TAKEOVER_TIME && experiment.frontier() < experiment.duration()
    };
    let is_startup = requests_need_leader(algorithm)
        && first_sent <= elected_by
        && ends_with_election
        && early.first_success.unwrap_or(experiment.frontier()) < recovery_time(experiment)
        && !has_fault_by(early.last_end)
        && leader_at(0, initial_state(), algorithm).is_none();
    is_startup.then_some(Startup {
        failed: early.count_after_warm_up,
        failed_with_warm_up: early.count,
        last_failure_ns: early.last_end,
        first_success_ns: early.first_success,
    })
}

/// The first failure of each cause up to the cursor, excluding the warm-up.
pub(crate) fn first_failures(experiment: &Experiment) -> Vec<FirstFailure> {
    let faults = experiment.faults();
    let describe = |(cause, times): (Cause, Option<Period>)| {
        let Period { from: sent_ns, to: ended_ns } = times?;
        let active =
            faults.iter().filter(|fault| !fault.no_effect && fault.from <= ended_ns && fault.to >= sent_ns);
        let faults = active.map(|fault| fault.label.clone()).collect();
        Some(FirstFailure { cause: cause.id(), sent_ns, ended_ns, faults })
    };
    Cause::ALL.into_iter().zip(experiment.metrics().first_failures).filter_map(describe).collect()
}
