//! Checks the promise that requests are eventually answered.
//!
//! A finite run cannot refute "eventually". This module looks for *stalls* instead: periods in which at least
//! one request is pending and none succeeds. A stall is a violation if it goes on for [`MIN_RECOVERY_TIME`] without
//! a [grace period](super::excuses), and outlasts the time that the system has to recover from the last one.
//! [`AVAILABLE`] is also violated by a stall of one client, even if the others are served.
//!
//! The *cursor* is the run's current position.

use netsplit_checker::{Event, Outcome};
use netsplit_sim::declare::{Aspect, Promise};
use netsplit_sim::time::Nanos;
use netsplit_sim::{NodeId, small};

use crate::check::assumptions::{backend_fails_from, is_too_slow_or_lossy};
use crate::check::excuses::{
    Failure, GracePeriod, fault_grace_periods, grace_periods, overloads, serving_roles,
};
use crate::check::grade::Grade;
use crate::check::promises::{Evidence, Gist};
use crate::i18n::numbers::{format_duration, format_time};
use crate::i18n::text::translate;
use crate::run::experiment::statistics::OperationCounts;
use crate::run::experiment::{Experiment, Options};
use crate::run::marks::{EventMark, Period};
use crate::run::recording::stalls::{MAX_RETRY_GAP, StallTracker};
use crate::run::timeline::faults::effective_faults;
use crate::run::timeline::recovery::{MIN_RECOVERY_TIME, recovery_time};

/// The id of the promise that every client is served, as in the CAP theorem.
pub(crate) const AVAILABLE: &str = "available";

/// A period in which clients waited and no request succeeded.
#[derive(Clone, Copy)]
pub(crate) struct Stall {
    pub period: Period,
    /// The history index of the first request that began during the stall.
    first_invoke: Option<usize>,
    /// The node whose requests stalled, or `None` if those of all clients did.
    client: Option<u32>,
}

/// Returns all stalls up to the cursor, however short, and the number of successful requests.
pub(crate) fn find_stalls(experiment: &Experiment) -> (Vec<Stall>, usize) {
    find_stalls_by(experiment, &|_| None)
}

/// Like [`find_stalls`], but separately for each client. `client_of` maps a process of the history to its client.
fn find_stalls_by(experiment: &Experiment, client_of: &dyn Fn(u64) -> Option<u32>) -> (Vec<Stall>, usize) {
    let history = experiment.instance().history();
    let mut stalls = Vec::new();
    // Each client's tracker and the first invocation of its current stall, indexed by node.
    let mut clients: Vec<(Option<u32>, StallTracker, Option<usize>)> = Vec::new();
    let mut success_count = 0;
    let stall =
        |(from, to), first_invoke, client| Stall { period: Period { from, to }, first_invoke, client };
    for (index, record) in history.prefix(experiment.events()).iter().enumerate() {
        if !history.is_workload(record) {
            continue;
        }
        let client = client_of(record.process);
        let slot = client.unwrap_or(0) as usize;
        clients.resize(clients.len().max(slot + 1), Default::default());
        let (owner, tracker, first_invoke) = &mut clients[slot];
        *owner = client;
        match &record.entry {
            Event::Invoke(_) => {
                if let Some(times) = tracker.begin(record.time) {
                    stalls.push(stall(times, first_invoke.take(), client));
                }
                first_invoke.get_or_insert(index);
            }
            Event::Complete { outcome, .. } => {
                let succeeded = matches!(outcome, Outcome::Ok(_));
                if succeeded {
                    success_count += 1;
                }
                if let Some(times) = tracker.end(record.time, succeeded) {
                    stalls.push(stall(times, first_invoke.take(), client));
                }
            }
        }
    }
    for (client, tracker, first_invoke) in clients {
        stalls.extend(tracker.current(experiment.now()).map(|times| stall(times, first_invoke, client)));
    }
    (stalls, success_count)
}

/// Returns the long periods from a failed request to the next success, however few requests were sent in between.
/// A circuit breaker or a backoff turns an outage into such a period, which has only short stalls.
fn find_silences(experiment: &Experiment) -> Vec<Stall> {
    let history = experiment.instance().history();
    let mut periods = Vec::new();
    let mut failed_at = None;
    for record in history.prefix(experiment.events()).iter().filter(|record| history.is_workload(record)) {
        match &record.entry {
            Event::Complete { outcome: Outcome::Ok(_), .. } => {
                periods.extend(failed_at.take().map(|from| Period { from, to: record.time }));
            }
            Event::Complete { .. } => failed_at = failed_at.or(Some(record.time)),
            Event::Invoke(_) => {}
        }
    }
    periods.extend(failed_at.map(|from| Period { from, to: experiment.now() }));
    periods.retain(|period| period.length() > MIN_RECOVERY_TIME);
    periods.into_iter().map(|period| Stall { period, first_invoke: None, client: None }).collect()
}

/// The stalls of a system whose requests carry no data, and so are not in the history. They are found in the charts'
/// buckets, and lack their first and last bucket.
fn find_stalls_in_buckets(experiment: &Experiment) -> Vec<Stall> {
    let metrics = experiment.recorder.metrics();
    let width = metrics.bucket_width;
    let max_gap = experiment.scenario.workload.timeout.0.saturating_add(MAX_RETRY_GAP);
    let mut stalls = Vec::new();
    let mut current: Option<Stall> = None;
    for (index, bucket) in (0..experiment.now() / width).zip(&metrics.buckets) {
        let start = index * width;
        if bucket.ok > 0 || current.is_some_and(|stall| start.saturating_sub(stall.period.to) > max_gap) {
            stalls.extend(current.take());
        }
        if bucket.ok == 0 && bucket.failed + bucket.timed_out > 0 {
            let (from, to) =
                current.map_or((start + width, start + width), |stall| (stall.period.from, start));
            current = Some(Stall { period: Period { from, to }, first_invoke: None, client: None });
        }
    }
    stalls.extend(current);
    stalls
}

/// The parts of a stall outside every disturbance, each with the time by which the system should have recovered from
/// the earlier ones. `grace_periods` must be sorted by start time.
fn unexcused_parts(stall: Period, grace_periods: &[GracePeriod]) -> Vec<(Period, Nanos)> {
    let mut parts = Vec::new();
    let mut from = stall.from;
    let mut recovered_by = 0;
    for grace in grace_periods.iter().take_while(|grace| grace.period.from < stall.to) {
        if grace.period.from > from {
            parts.push((Period { from, to: grace.period.from }, recovered_by));
        }
        from = from.max(grace.period.to);
        recovered_by = recovered_by.max(grace.recovered_by);
    }
    if stall.to > from {
        parts.push((Period { from, to: stall.to }, recovered_by));
    }
    parts
}

fn is_violation(stall: Period, grace_periods: &[GracePeriod]) -> bool {
    let mut parts = unexcused_parts(stall, grace_periods).into_iter();
    parts.any(|(part, recovered_by)| part.length() > MIN_RECOVERY_TIME && part.to > recovered_by)
}

/// Runs the scenario again up to the cursor, with the samples that show overload and waits for an operator.
fn replay_with_samples(experiment: &Experiment) -> Experiment {
    let scenario = experiment.scenario.clone();
    let algorithm = experiment.instance().algorithm();
    let mut replay = Experiment::open_unchecked(scenario, algorithm, Options::SAMPLED);
    while !replay.advance(experiment.now(), u64::MAX).done {}
    replay
}

/// The server whose overload explains the part of a stall that `grace_periods` do not.
fn overloaded_server(
    experiment: &Experiment,
    promise: &Promise,
    stall: Period,
    grace_periods: &[GracePeriod],
) -> Option<NodeId> {
    let overloads = overloads(experiment, serving_roles(experiment, promise.assuming), stall);
    let mut all: Vec<GracePeriod> =
        grace_periods.iter().chain(overloads.iter().map(|(_, grace)| grace)).copied().collect();
    small::sort_by_key(&mut all, |grace| grace.period.from);
    if is_violation(stall, &all) { None } else { overloads.first().map(|(server, _)| *server) }
}

/// The evidence for a system whose requests carry no data, if the buckets show no long stall. They would miss one in which
/// requests only wait, so there is no evidence if any request has waited that long.
fn evidence_without_history(experiment: &Experiment) -> Option<Evidence> {
    let OperationCounts { ok: successes, .. } = experiment.operation_counts();
    let longest_finished = (experiment.recorder.metrics().max_latency()? * 1e6) as u64;
    let ages = experiment.tally().open_start_times().map(|start| experiment.now() - start);
    (successes > 0 && ages.fold(longest_finished, u64::max) <= MIN_RECOVERY_TIME).then(|| Evidence {
        sentence: translate("judged-live-no-stall", &[("count", successes.to_string())]),
        ..Evidence::default()
    })
}

/// Describes a run whose stalls are all short. It gives the longest wait while no fault on the timeline of `experiment` was
/// active, whether or not that fault would be an excuse.
pub(super) fn describe_waits(stalls: &[Stall], success_count: usize, experiment: &Experiment) -> String {
    let spans = effective_faults(experiment).into_iter().filter(|(_, span)| span.end > span.fault.at);
    let active: Vec<GracePeriod> =
        spans.map(|(_, span)| GracePeriod::new(span.fault.at, span.end, 0)).collect();
    let parts = stalls.iter().flat_map(|stall| unexcused_parts(stall.period, &active));
    let longest = parts.map(|(part, _)| part.length()).max();
    let args = [("count", success_count.to_string()), ("longest", format_duration(longest.unwrap_or(0)))];
    translate(if longest.is_some() { "judged-live-kept" } else { "judged-live-no-stall" }, &args)
}

/// Checks a liveness promise. Returns `None` if there is no evidence yet, because no request has succeeded and
/// no stall is long.
pub(super) fn liveness_evidence(experiment: &Experiment, promise: &Promise) -> Option<Evidence> {
    let (mut stalls, success_count) = find_stalls(experiment);
    // Requests without data are not in the history, which then has no stalls at all.
    let uses_buckets = stalls.is_empty() && promise.promised;
    if uses_buckets {
        stalls = find_stalls_in_buckets(experiment);
    }
    let is_long = |stall: &Stall| stall.period.length() > MIN_RECOVERY_TIME;
    let mut long_stalls: Vec<Stall> = stalls.iter().copied().filter(is_long).collect();
    let mut failure = Failure::Stall;
    if long_stalls.is_empty() && promise.id == AVAILABLE {
        let client_of = |process| experiment.recorder.process_owners.get(process as usize).copied();
        long_stalls = find_stalls_by(experiment, &client_of).0;
        long_stalls.retain(is_long);
        failure = Failure::SomeRequests;
    }
    // Only samples show overload and waits for an operator. If faults do not explain a stall, run again to get them.
    if !experiment.options.take_samples && !long_stalls.is_empty() {
        let mut of_faults = fault_grace_periods(experiment, promise.assuming, failure);
        small::sort_by_key(&mut of_faults, |grace| grace.period.from);
        if long_stalls.iter().any(|stall| is_violation(stall.period, &of_faults)) {
            return liveness_evidence(&replay_with_samples(experiment), promise);
        }
    }
    // The callers of a design's part may stop calling it, so an outage need not show as a long stall.
    let has_only_silences = long_stalls.is_empty() && experiment.is_part;
    if has_only_silences {
        long_stalls = find_silences(experiment);
    }
    if long_stalls.is_empty() && uses_buckets {
        return evidence_without_history(experiment);
    }
    if long_stalls.is_empty() {
        let sentence = describe_waits(&stalls, success_count, experiment);
        return (success_count > 0).then(|| Evidence {
            sentence,
            gist: Some(Gist::ShortStalls),
            ..Evidence::default()
        });
    }

    let grace_periods = grace_periods(experiment, promise.assuming, failure);
    if has_only_silences
        && let Some(stall) = long_stalls.iter().find(|stall| is_violation(stall.period, &grace_periods))
    {
        // The part might have answered if it had been asked.
        let sentence = translate("design-undecided-silence", &[("time", format_time(stall.period.from))]);
        return Some(Evidence { undecided: true, sentence, ..Evidence::default() });
    }
    long_stall_evidence(experiment, promise, long_stalls, &grace_periods)
}

/// Reports the long stalls, and decides whether something other than the system is to blame for them.
fn long_stall_evidence(
    experiment: &Experiment,
    promise: &Promise,
    long_stalls: Vec<Stall>,
    grace_periods: &[GracePeriod],
) -> Option<Evidence> {
    let mut unexcused = Vec::new();
    let mut overloaded = Vec::new();
    let mut server = None;
    for stall in long_stalls.iter().filter(|stall| is_violation(stall.period, grace_periods)) {
        match overloaded_server(experiment, promise, stall.period, grace_periods) {
            Some(culprit) => {
                server.get_or_insert(culprit);
                overloaded.push(*stall);
            }
            None => unexcused.push(*stall),
        }
    }

    // A failing backend excuses only what comes after its first error.
    let is_due_to_backend = || {
        backend_fails_from(experiment, promise).is_some_and(|since| {
            let before = |stall: &Stall| Period { to: stall.period.to.min(since), ..stall.period };
            !unexcused.iter().any(|stall| is_violation(before(stall), grace_periods))
        })
    };
    let is_overloaded = unexcused.is_empty() && !overloaded.is_empty();
    let (mut reported, excuse_id) = if is_overloaded {
        (overloaded, Some("judged-live-overloaded"))
    } else if unexcused.is_empty() {
        (long_stalls, Some("judged-live-excused"))
    } else if !experiment.diagnostics().setting_warnings().is_empty() {
        // No system promises to answer under settings that it warns about.
        (unexcused, Some("judged-live-misconfigured"))
    } else if is_too_slow_or_lossy(experiment, promise) || is_due_to_backend() {
        (unexcused, Some("judged-live-unsuitable"))
    } else if !promise.promised {
        // Without assumptions there are no excuses, although a fault may well be the cause.
        (unexcused, Some("judged-live-unpromised"))
    } else {
        (unexcused, None)
    };

    let first = *reported.iter().min_by_key(|stall| stall.period.from)?;
    reported.retain(|stall| stall.client == first.client);
    let count = reported.len() as u64;
    let args = [
        ("count", count.to_string()),
        ("time", format_time(first.period.from)),
        ("node", server.map_or_else(String::new, |server| experiment.node_name(server.0))),
    ];
    let mut sentence = translate(excuse_id.unwrap_or("judged-live"), &args);
    if let Some(client) = first.client {
        sentence = translate(
            "judged-live-client",
            &[("client", experiment.node_name(client)), ("finding", sentence)],
        );
    }
    let records = experiment.instance().history().records();
    let invocation = first
        .first_invoke
        .map(|invoke| EventMark { event: records[invoke].event, time: records[invoke].time });
    Some(Evidence {
        count,
        excused: excuse_id.is_some(),
        overloaded: is_overloaded,
        sentence,
        first: invocation.or(Some(EventMark { event: 0, time: first.period.from })),
        operations: reported.iter().filter_map(|stall| stall.first_invoke).collect(),
        ..Evidence::default()
    })
}

/// Grades the liveness promise, given that requests are going unanswered at the cursor. Returns `None` if the
/// system declares nothing about liveness.
pub(crate) fn unanswered_grade(experiment: &Experiment) -> Option<Grade> {
    let promises = experiment.instance().promises();
    let promise = promises.iter().find(|promise| promise.aspect == Aspect::Liveness)?;
    if !promise.promised {
        return Some(Grade::NeverPromised);
    }
    let now = experiment.now();
    let recovery_time = recovery_time(experiment);
    let roles = serving_roles(experiment, promise.assuming);
    let recently = Period { from: now.saturating_sub(recovery_time), to: now };
    let mut nodes = (0..).map(NodeId).zip(&experiment.simulation.core().nodes);
    let is_excused = grace_periods(experiment, promise.assuming, Failure::SomeRequests).iter().any(|it| it.covers(now))
        // A process can exit without a fault. An `absent` node is a spare that has not joined yet.
        || nodes.any(|(id, node)| !node.up && !node.absent && roles.has(experiment, id))
        || is_too_slow_or_lossy(experiment, promise)
        || backend_fails_from(experiment, promise).is_some_and(|since| since <= now)
        || !overloads(experiment, roles, recently).is_empty()
        || !experiment.diagnostics().setting_warnings().is_empty();
    Some(if is_excused {
        Grade::AssumptionBroken
    } else if now < recovery_time {
        // The cluster may still be forming.
        Grade::Undecided
    } else {
        Grade::Broken
    })
}

#[cfg(test)]
mod tests {
    use netsplit_sim::time::SECOND;

    use super::*;

    #[test]
    fn a_stall_is_a_violation_once_it_outlasts_the_recovery_from_every_excuse() {
        let period = |from: u64, to: u64| Period { from: from * SECOND, to: to * SECOND };
        let grace = |from, to, recovered_by| GracePeriod {
            period: period(from, to),
            recovered_by: recovered_by * SECOND,
        };
        let stall = period(20, 50);
        assert!(is_violation(stall, &[]));
        assert!(is_violation(stall, &[grace(0, 5, 15)]));
        assert!(is_violation(stall, &[grace(0, 30, 45)]));
        assert!(!is_violation(stall, &[grace(0, 30, 50)]));
        assert!(!is_violation(stall, &[grace(0, 5, 60), grace(6, 7, 17)]));
        // A later fault does not excuse what came before it, and no part of 10 s or less counts.
        assert!(is_violation(stall, &[grace(35, 50, 60)]));
        assert!(!is_violation(stall, &[grace(30, 40, 40)]));
    }
}
