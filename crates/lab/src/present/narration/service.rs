//! Sums up what clients have experienced recently, or how the work of a system without clients is going.

use netsplit_protocols::parts::narration::{Progress, ReasonKind};
use netsplit_scenario::Mode;
use netsplit_sim::time::{Nanos, SECOND};

use super::reasons::RunReason;
use super::statement::format_digits;
use crate::catalog::params::to_sim_distribution;
use crate::check::failures;
use crate::i18n::text::{translate, translate_count};
use crate::present::harm::outage::{Outage, Scope};
use crate::present::harm::{Request, describe_ongoing};
use crate::present::narration::reasons::current_reasons;
use crate::present::narration::statement::render_reason;
use crate::run::experiment::Experiment;
use crate::run::marks::Period;
use crate::run::monitors::lost_writes;
use crate::run::recording::last_second::LastSecond;
use crate::run::recording::metrics::Bucket;

/// In a busy system, a few requests are always unusually slow. They count if there is one for this many successes, or if one
/// has waited for a second.
const SUCCESSES_PER_OVERDUE: u64 = 50;
/// A system whose clients rarely send anything still counts as serving for this long after a success.
const MAX_IDLE_TIME: Nanos = 5 * SECOND;
/// The search for an outage looks at no more requests than this, because it runs for every picture.
const MAX_SCANNED_REQUESTS: usize = 10_000;

/// How well a system is doing its job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceState {
    /// There are no requests to judge by, or the first leader is not ready yet.
    Idle,
    /// Requests succeed, or the work is progressing or done.
    Serving,
    /// Some requests fail, are overdue or have to wait, or a part of the work is stuck.
    Degraded,
    /// Requests fail or are overdue and none succeeds, or the work is stuck or has failed.
    Down,
}

/// The first part of the status line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Service {
    pub state: ServiceState,
    /// The state in a word, such as "Serving" or "Stalled".
    pub label: String,
    /// The evidence, such as "No request has succeeded for 3.3 s".
    pub detail: String,
    /// The number of acknowledged writes that are missing. If there are any, even a serving system is not doing well.
    pub lost_writes: u64,
}

/// Returns the progress that the main instance reports, with its reason.
pub(crate) fn progress(reasons: &[RunReason]) -> Option<(Progress, &RunReason)> {
    reasons.iter().find_map(|it| {
        if let ReasonKind::Progress(progress) = it.kind() { Some((progress, it)) } else { None }
    })
}

/// The state of the service at the cursor.
pub fn service(experiment: &Experiment) -> Service {
    let _names = experiment.use_names();
    service_with(experiment, &current_reasons(experiment))
}

pub(super) fn service_with(experiment: &Experiment, reasons: &[RunReason]) -> Service {
    let (state, label, mut detail) = match progress(reasons) {
        Some((progress, reason)) => {
            let (state, label) = match progress {
                Progress::Impaired => (ServiceState::Degraded, "degraded"),
                Progress::Stalled => (ServiceState::Down, "stalled"),
                Progress::Failed => (ServiceState::Down, "failed"),
                Progress::Finished => (ServiceState::Serving, "finished"),
                _ => (ServiceState::Serving, "running"),
            };
            (state, label, render_reason(experiment, reason).text)
        }
        None => request_service(experiment, reasons.iter().any(|it| it.kind() == ReasonKind::Blocking)),
    };
    let lost_writes = lost_writes::values_for_picture(experiment).len() as u64;
    if lost_writes > 0 && matches!(state, ServiceState::Serving | ServiceState::Idle) {
        detail = translate_count("service-lost-writes", lost_writes);
    }
    Service { state, label: translate(&format!("service-{label}"), &[]), detail, lost_writes }
}

/// Returns the length of the period by which the service is judged, and its requests. That is the last second, unless
/// the clients pause for longer: one client's failure is no outage if the others have not sent anything yet.
fn recent_requests(experiment: &Experiment) -> (Nanos, LastSecond) {
    let (workload, tally, now) = (&experiment.scenario.workload, experiment.tally(), experiment.now());
    let think_time = to_sim_distribution(&workload.think).mean() as u64;
    if workload.mode != Mode::Closed || !(SECOND..MAX_IDLE_TIME).contains(&think_time) {
        return (SECOND, experiment.last_second());
    }
    let mut ended = Bucket::new();
    for request in
        experiment.recorder.requests.ended_after(tally.ok + tally.failed, now.saturating_sub(MAX_IDLE_TIME))
    {
        ended.add(request);
    }
    (MAX_IDLE_TIME, LastSecond::new(&ended, &[], tally, now))
}

/// The outage of only the writes, the reads or some clients, if there is one at the cursor.
fn partial_outage(experiment: &Experiment) -> Option<Outage> {
    let (tally, log) = (experiment.tally(), &experiment.recorder.requests);
    let latest = log.ended_after(tally.ok + tally.failed, 0).take(MAX_SCANNED_REQUESTS);
    let mut requests: Vec<Request> = latest.filter_map(Request::ended).collect();
    requests.reverse();
    let period = Period { from: requests.first()?.ended, to: experiment.now() };
    // An outage that began before the earliest of these requests has an unknown length.
    Outage::ongoing(&requests, period).filter(|outage| outage.period.from > period.from)
}

/// Returns the state, the end of its label's id, and the evidence.
fn request_service(experiment: &Experiment, is_blocked: bool) -> (ServiceState, &'static str, String) {
    let ((period, recent), tally, now) = (recent_requests(experiment), experiment.tally(), experiment.now());
    let (ok, failed, overdue) = (recent.ok, recent.unsuccessful(), tally.overdue_count(now));
    let is_late =
        overdue * SUCCESSES_PER_OVERDUE > ok || tally.open_start_times().any(|start| start + SECOND < now);
    let (last_success, has_failed_since) = experiment.recorder.requests.last_success(tally.ok + tally.failed);
    let silence = now - last_success.unwrap_or(0).min(now);
    let is_starting = || {
        tally.ok == 0
            && failures::startup(experiment).is_some_and(|it| it.failed_with_warm_up >= tally.failed)
    };
    if failed > 0
        && let Some(outage) = partial_outage(experiment)
    {
        return (
            ServiceState::Degraded,
            "degraded",
            describe_ongoing(experiment, &outage.scope, outage.period.length()),
        );
    }
    let (state, label, id) = match (ok, failed) {
        _ if failed > 0 && is_starting() => (ServiceState::Idle, "starting", "starting"),
        (0, _) if (failed > 0 || is_late) && last_success.is_some() => {
            return (ServiceState::Down, "down", describe_ongoing(experiment, &Scope::default(), silence));
        }
        (0, _) if failed > 0 || is_late => (ServiceState::Down, "down", "never"),
        (_, 1..) if period > SECOND => (ServiceState::Degraded, "degraded", "failures-in-period"),
        (_, 1..) => (ServiceState::Degraded, "degraded", "failures"),
        _ if is_late => (ServiceState::Degraded, "degraded", "overdue"),
        // The last second's successes are from before the wait.
        (1.., _) if is_blocked => (ServiceState::Degraded, "waiting", "waiting"),
        (1.., _) if recent.p50.is_none_or(|ms| ms < 1.0) => (ServiceState::Serving, "serving", "instant"),
        (1.., _) => (ServiceState::Serving, "serving", "latency"),
        _ if last_success.is_some() && silence < MAX_IDLE_TIME && !has_failed_since && !is_blocked => {
            (ServiceState::Serving, "serving", "quiet")
        }
        _ => (ServiceState::Idle, "idle", "quiet"),
    };
    let args = [
        ("median", format_digits((recent.p50.unwrap_or(0.0) * 1e6) as u64, 2)),
        ("period", format_digits(period, 2)),
        ("lost", failed.to_string()),
        ("all", (ok + failed).to_string()),
        ("count", overdue.to_string()),
    ];
    (state, label, translate(&format!("service-detail-{id}"), &args))
}
