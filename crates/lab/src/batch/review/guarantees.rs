//! Checks the guarantees of a design and its parts in a run with a failure, or with a change that the review suggests.

use netsplit_scenario::design::Objective;
use netsplit_sim::declare::Aspect;

use super::job::{JobResult, RunId};
use super::report::ViolatedGuarantee;
use crate::check::design::with_part_title;
use crate::check::grade::Grade;
use crate::check::promises::{CheckResult, DEFAULT_STEP_BUDGET, check_declared};
use crate::i18n::labels::promise_outcome;
use crate::i18n::text::{translate, translate_count};
use crate::present::harm::exceeds;
use crate::run::design::algorithm_at;
use crate::run::experiment::Experiment;

pub(super) fn violated(experiment: &Experiment, run: &RunId) -> Vec<ViolatedGuarantee> {
    let results = check_declared(experiment, DEFAULT_STEP_BUDGET).into_iter().filter(is_reported);
    let describe = |result: CheckResult| {
        let owner = result.id.split_once('.');
        let text = match owner {
            Some((part, id)) => {
                let outcome = promise_outcome(algorithm_at(experiment, part), id, false);
                with_part_title(
                    experiment,
                    part,
                    outcome.unwrap_or_else(|| result.sentence.trim_end_matches('.').to_owned()),
                )
            }
            None => translate_count(&format!("review-found-{}", result.id.replace('_', "-")), result.number),
        };
        // The end-to-end guarantees measure the harm to users, so they count even without a promise.
        let is_allowed = owner.is_some() && result.grade == Grade::NeverPromised;
        let text = if is_allowed { translate("review-allowed", &[("finding", text)]) } else { text };
        ViolatedGuarantee { id: result.id, count: result.number, text, run: run.clone(), is_allowed }
    };
    results.map(describe).collect()
}

/// Warns about the guarantees that a change violates, if they held without it or were violated clearly less often.
pub(super) fn side_effects(original: &JobResult, changed: &JobResult) -> Option<String> {
    describe_side_effects("review-side-effects", original, changed)
}

/// Like [`side_effects`], with another message.
pub(super) fn describe_side_effects(
    message_id: &str,
    original: &JobResult,
    changed: &JobResult,
) -> Option<String> {
    let count_before = |id: &str| {
        original.violated_guarantees.iter().find(|it| it.id == id).map(|guarantee| guarantee.count)
    };
    let is_worse =
        |it: &&ViolatedGuarantee| count_before(&it.id).is_none_or(|before| exceeds(it.count, before));
    let findings: Vec<&str> =
        changed.violated_guarantees.iter().filter(is_worse).map(|it| it.text.as_str()).collect();
    let args = [("count", findings.len().to_string()), ("findings", findings.join("; "))];
    (!findings.is_empty()).then(|| translate(message_id, &args))
}

fn is_reported(result: &CheckResult) -> bool {
    match result.aspect() {
        _ if Objective::is_id(&result.id) => false,
        // That a part does not answer while it is down is the failure itself.
        Some(Aspect::Liveness) => result.grade == Grade::Broken,
        _ => result.grade.is_violation(),
    }
}
