//! Checks the promise that requests are eventually answered.
//!
//! A finite run cannot refute "eventually". This module looks for *stalls* instead: periods in which at least
//! one request is pending and none succeeds. A stall is a violation if it goes on, with no fault to excuse
//! it, for longer than the system needs to recover ([`recovery_time`]).
//!
//! The *cursor* is the run's current position.

use netsplit_checker::{Event, Outcome};
use netsplit_sim::declare::{Aspect, Condition};
use netsplit_sim::{NodeId, small};

use crate::check::assumptions::{fault_breaks, has_failing_backend, is_too_slow_or_lossy};
use crate::check::grade::Grade;
use crate::check::period::Period;
use crate::check::promises::Evidence;
use crate::check::remedy::operator_waits;
use crate::i18n::numbers::{format_duration, format_time};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::recording::stalls::StallTracker;
use crate::run::timeline::faults::FaultBlock;
use crate::run::timeline::recovery::{MIN_RECOVERY_TIME, recovery_time};

/// A period in which clients waited and no request succeeded.
#[derive(Clone, Copy)]
pub(crate) struct Stall {
    pub period: Period,
    /// The history index of the first request that began during the stall.
    first_invoke: Option<usize>,
}

/// Returns all stalls up to the cursor, however short, and the number of successful requests.
pub(crate) fn find_stalls(experiment: &Experiment) -> (Vec<Stall>, usize) {
    let history = experiment.instance().history();
    let mut stalls = Vec::new();
    let mut tracker = StallTracker::default();
    let mut first_invoke = None;
    let mut success_count = 0;
    let stall = |(from, to), first_invoke| Stall { period: Period { from, to }, first_invoke };
    for (index, record) in history.prefix(experiment.events()).iter().enumerate() {
        if !history.is_workload(record) {
            continue;
        }
        match &record.what {
            Event::Invoke(_) => {
                stalls.extend(tracker.begin(record.time).map(|times| stall(times, first_invoke.take())));
                first_invoke.get_or_insert(index);
            }
            Event::Complete { outcome, .. } => {
                let succeeded = matches!(outcome, Outcome::Ok(_));
                success_count += usize::from(succeeded);
                stalls.extend(
                    tracker.end(record.time, succeeded).map(|times| stall(times, first_invoke.take())),
                );
            }
        }
    }
    stalls.extend(tracker.current(experiment.now()).map(|times| stall(times, first_invoke)));
    (stalls, success_count)
}

/// The length (ns) of the longest part of `stall` that no excuse covers. `excuses` must be sorted by start
/// time.
fn longest_unexcused(stall: Period, excuses: &[Period]) -> u64 {
    let mut longest = 0;
    let mut gap_start = stall.from;
    for excuse in excuses.iter().filter(|excuse| excuse.from < stall.to && excuse.to > stall.from) {
        longest = longest.max(excuse.from.saturating_sub(gap_start));
        gap_start = gap_start.max(excuse.to);
    }
    longest.max(stall.to.saturating_sub(gap_start))
}

/// The periods up to the cursor in which every server was down.
fn all_servers_down_periods(experiment: &Experiment) -> Vec<Period> {
    let meta = &experiment.simulation.core().meta;
    let roles = experiment.instance().algorithm().roles;
    let is_server =
        |node: u32| roles.get(usize::from(meta[node as usize].role)).is_none_or(|role| !role.client);
    let mut periods = Vec::new();
    let mut running_count = 0_usize;
    let mut all_down_since = None;
    let changes = experiment.recorder.lifecycle.iter();
    for change in changes.filter(|change| change.event <= experiment.events() && is_server(change.node)) {
        let is_crash = change.crash_lost_writes.is_some();
        if is_crash {
            running_count = running_count.saturating_sub(1);
            all_down_since = (running_count == 0).then_some(change.time);
        } else {
            running_count += 1;
            periods.extend(all_down_since.take().map(|from| Period { from, to: change.time }));
        }
    }
    periods.extend(all_down_since.map(|from| Period { from, to: experiment.now() }));
    periods
}

/// The periods in which the system is not expected to answer, sorted by start time: a fault breaks one of the
/// conditions, the system is waiting for an operator, or every server is down.
fn excuses(experiment: &Experiment, conditions: &[Condition]) -> Vec<Period> {
    let faults = experiment.faults().into_iter().filter(|fault| fault_breaks(experiment, fault, conditions));
    let mut excuses: Vec<Period> = faults.map(|fault| Period { from: fault.from, to: fault.to }).collect();
    excuses.extend(operator_waits(experiment));
    excuses.extend(all_servers_down_periods(experiment));
    small::sort_by_key(&mut excuses, |excuse| excuse.from);
    excuses
}

/// Checks a liveness promise that assumes `conditions`. Returns `None` if there is no evidence yet, because
/// no request has succeeded and no stall is long.
pub(super) fn liveness_evidence(experiment: &Experiment, conditions: &[Condition]) -> Option<Evidence> {
    let (stalls, success_count) = find_stalls(experiment);
    let excuses = excuses(experiment, conditions);
    let long_stalls: Vec<Stall> =
        stalls.iter().filter(|stall| stall.period.length() > MIN_RECOVERY_TIME).copied().collect();
    if long_stalls.is_empty() {
        let longest = stalls.iter().map(|stall| longest_unexcused(stall.period, &excuses)).max().unwrap_or(0);
        let args = [("count", success_count.to_string()), ("longest", format_duration(longest))];
        return (success_count > 0)
            .then(|| Evidence { sentence: translate("judged-live-kept", &args), ..Evidence::default() });
    }

    let recovery_time = recovery_time(experiment, conditions);
    let is_unexcused = |stall: &&Stall| {
        let Period { from, to } = stall.period;
        // Long timeouts justify a slow recovery only if there was something to recover from. That includes an
        // operator's action: a failed handover deposes the leader, and the next election waits for its timeout.
        let actions =
            experiment.scenario.actions.iter().map(|action| Period { from: action.at.0, to: action.at.0 });
        let mut causes = excuses.iter().copied().chain(actions);
        let is_recovering =
            causes.any(|cause| cause.from < to && from < cause.to.saturating_add(recovery_time));
        let allowance = if is_recovering { recovery_time } else { MIN_RECOVERY_TIME };
        longest_unexcused(stall.period, &excuses) > allowance
    };
    let unexcused_stalls: Vec<Stall> = long_stalls.iter().filter(is_unexcused).copied().collect();
    let all_excused = unexcused_stalls.is_empty();
    // No system promises to answer under settings that it warns about.
    let is_misconfigured = !all_excused && !experiment.diagnostics().setting_warnings().is_empty();
    let (reported, message_id) = if all_excused {
        (long_stalls, "judged-live-excused")
    } else if is_misconfigured {
        (unexcused_stalls, "judged-live-misconfigured")
    } else {
        (unexcused_stalls, "judged-live")
    };

    let first = reported.first()?;
    let count = reported.len() as u64;
    let args = [("count", count.to_string()), ("time", format_time(first.period.from))];
    let records = experiment.instance().history().records();
    Some(Evidence {
        count,
        excused: all_excused || is_misconfigured,
        sentence: translate(message_id, &args),
        first: first.first_invoke.map(|invoke| (records[invoke].event, records[invoke].time)),
        operations: reported.iter().filter_map(|stall| stall.first_invoke).collect(),
        ..Evidence::default()
    })
}

/// Grades the liveness promise, given that requests are going unanswered at the cursor. Returns `None` if the
/// system declares nothing about liveness.
///
/// The load is not measured. Assumptions about load are taken to hold unless a fault breaks them.
pub(crate) fn unanswered_grade(experiment: &Experiment) -> Option<Grade> {
    // The availability of the user's code is judged over the whole run.
    if experiment.scenario.system.runs_code() {
        return None;
    }
    let promises = experiment.instance().promises();
    let promise = promises.iter().find(|promise| promise.aspect == Aspect::Liveness)?;
    if !promise.promised {
        return Some(Grade::NeverPromised);
    }
    let now = experiment.now();
    let recovery_time = recovery_time(experiment, promise.assuming);
    let is_recent = |end: u64| now <= end.saturating_add(recovery_time);
    let is_excusing_fault = |fault: &FaultBlock| {
        fault.from <= now && is_recent(fault.to) && fault_breaks(experiment, fault, promise.assuming)
    };
    // In a design, a part's clients belong to other parts.
    let is_foreign =
        |id: u32| experiment.wiring.as_ref().is_some_and(|wiring| wiring.clients.contains(&NodeId(id)));
    let is_excused = experiment.faults().iter().any(is_excusing_fault)
        // A node is down. An `absent` node is a spare that has not joined yet.
        || (0..).zip(&experiment.simulation.core().nodes).any(|(id, node)| !node.up && !node.absent && !is_foreign(id))
        || is_too_slow_or_lossy(experiment, promise)
        || has_failing_backend(experiment, promise)
        || operator_waits(experiment).last().is_some_and(|wait| is_recent(wait.to))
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
    use super::*;

    #[test]
    fn the_unexcused_part_of_a_stall_is_the_longest_gap_between_excuses() {
        let period = |from: u64, to: u64| Period { from, to };
        let stall = period(5, 25);
        assert_eq!(longest_unexcused(stall, &[]), 20);
        assert_eq!(longest_unexcused(stall, &[period(0, 10)]), 15);
        assert_eq!(
            longest_unexcused(stall, &[period(0, 8), period(9, 12), period(10, 11), period(20, 99)]),
            8
        );
        assert_eq!(longest_unexcused(stall, &[period(0, 30)]), 0);
        assert_eq!(longest_unexcused(stall, &[period(0, 5), period(25, 30)]), 20);
        assert_eq!(longest_unexcused(stall, &[period(6, 22), period(7, 9)]), 3);
    }
}
