//! Keeps a fault from excusing a violation that happened before it.
//!
//! Most checks cannot tell when a property was first violated. A lost write leaves no trace in the history, a witness need
//! not be the earliest one, and a lost disk changes the order of versions. So an excused violation is checked again on a
//! copy of the run, rewound to the last moment at which the assumptions held.

use netsplit_protocols::operations::Object;
use netsplit_sim::declare::Aspect;

use crate::check::assumptions::broken_since;
use crate::check::consistency::LINEARIZABLE;
use crate::check::grade::Grade;
use crate::check::promises::{CheckResult, promise_implying};
use crate::run::experiment::Experiment;

/// Whether a result is excused, although the property may have been violated before [`CheckResult::first`].
fn is_doubtful(result: &CheckResult) -> bool {
    // Evidence without a witness comes from an invariant, which is checked after every event.
    let is_exact = result.id == LINEARIZABLE || (result.operations.is_empty() && result.first.is_some());
    result.grade == Grade::AssumptionBroken && result.aspect() != Some(Aspect::Liveness) && !is_exact
}

/// Withdraws the excuse of each promise that was already violated while its assumptions held. `check` repeats the checks
/// that gave `results`.
pub(super) fn withdraw_late_excuses(
    experiment: &Experiment,
    results: &mut [CheckResult],
    check: &dyn Fn(&Experiment) -> Vec<CheckResult>,
) {
    let promises = experiment.instance().promises();
    // Most promises share their assumptions, so keep the results from just before the last time that was checked.
    let mut checked_before = None;
    let mut earlier_results = Vec::new();
    for result in results.iter_mut().filter(|result| is_doubtful(result)) {
        // An isolation level is not a promise itself, so it takes the assumptions of the promise about transactions.
        let promise = promise_implying(&promises, &result.id)
            .or_else(|| promise_implying(&promises, Object::LISTS.promise));
        let since = promise.and_then(|promise| broken_since(experiment, promise.assuming));
        let Some(since) = since.filter(|since| (1..=experiment.now()).contains(since)) else { continue };
        if checked_before != Some(since) {
            let mut copy = experiment.fork();
            copy.seek(since - 1);
            earlier_results = check(&copy);
            checked_before = Some(since);
        }
        match earlier_results.iter().find(|it| it.id == result.id && it.grade == Grade::Broken) {
            // The count of lost writes stays the run's total, as in the metrics.
            Some(_) if result.aspect() == Some(Aspect::Durability) => result.grade = Grade::Broken,
            Some(unexcused) => result.clone_from(unexcused),
            None => {}
        }
    }
}
