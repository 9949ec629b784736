//! Summarizes the online checker's progress as a single verdict: does some valid order of the operations
//! explain the responses that clients received?
//!
//! The online checker examines the history while the run is in progress. It gives a result for each kind of
//! *object* that the system offers, such as registers, queues or locks. The *cursor* is the run's current
//! position.

use netsplit_sim::declare::Promise;
use serde::Serialize;

use crate::check::assumptions::broken_since;
use crate::check::explain;
use crate::check::grade::{Grade, grade_violation, severity};
use crate::i18n::labels;
use crate::i18n::numbers::format_count;
use crate::i18n::text::translate;
use crate::run::checker::{ObjectSummary, ViolationMark};
use crate::run::experiment::Experiment;

/// The consistency verdict on the clients' history up to the cursor.
///
/// If the system offers several kinds of object, the counts cover all of them, and the other fields describe
/// the kind with the worst grade.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Consistency {
    /// The grade of the consistency promise.
    pub grade: Grade,
    /// Whether the system promises the checked property. For registers, that property is linearizability.
    pub promised: bool,
    /// The number of operations checked.
    pub operations: u64,
    /// The number of operations that ended with an unknown outcome.
    pub unknown: u64,
    /// The number of operations that no valid order explains.
    pub violations: usize,
    /// A short heading, which names the latest violation if there is one.
    pub title: String,
    /// A sentence that describes the latest violation, or says how many operations were checked.
    pub sentence: String,
    /// A sentence about what the system promises.
    pub promise: String,
}

/// The id of the promise that every read sees the latest write.
pub(crate) const LINEARIZABLE: &str = "linearizable";

/// The verdict on one kind of object.
struct ObjectVerdict<'a> {
    /// `None` for registers.
    object_index: Option<usize>,
    summary: ObjectSummary,
    promise: &'a Promise,
    grade: Grade,
}

/// The first violation decides the grade.
fn grade_object(experiment: &Experiment, promise: &Promise, summary: &ObjectSummary) -> Grade {
    match &summary.first {
        Some(first) => {
            grade_violation(promise.promised, broken_since(experiment, promise.assuming), first.time)
        }
        None if summary.undecided => Grade::Undecided,
        None => Grade::Kept,
    }
}

/// The verdict at the cursor, based on as much of the history as the online checker has processed.
pub(super) fn consistency(experiment: &Experiment) -> Option<Consistency> {
    let checker = experiment.instance().checker();
    let event = experiment.events();
    let promises = experiment.instance().promises();
    let mut verdicts = Vec::new();
    for (object_index, summary) in checker.summaries(experiment.instance().history(), event) {
        let Some(promise) = promises.iter().find(|promise| promise.id == summary.promise) else { continue };
        let grade = grade_object(experiment, promise, &summary);
        verdicts.push(ObjectVerdict { object_index, summary, promise, grade });
    }
    let &ObjectVerdict { object_index, promise, grade, .. } = verdicts
        .iter()
        .reduce(|worst, other| if severity(other.grade) > severity(worst.grade) { other } else { worst })?;

    let total = |count: fn(&ObjectSummary) -> usize| {
        verdicts.iter().map(|verdict| count(&verdict.summary)).sum::<usize>()
    };
    let operations = total(|summary| summary.operations) as u64;
    let unknown = total(|summary| summary.unknown) as u64;
    let grade = if operations == 0 && grade == Grade::Kept { Grade::Undecided } else { grade };

    // The generic messages talk about reads and writes, so other objects use the system's own description.
    let describe_promise = |register_message: &str| match object_index {
        Some(_) => labels::promise(experiment.instance().algorithm(), promise),
        None => translate(register_message, &[]),
    };
    // The text describes the latest violation, because that is the one the user has just watched.
    let latest_violation = checker
        .violations()
        .iter()
        .rev()
        .find(|mark| mark.object_index == object_index && mark.event <= event);
    let (title, sentence, promise_text) = match latest_violation {
        Some(mark) => {
            let finding = explain::finding(experiment, mark);
            let id = format!("verdict-{}", grade.id().replace('_', "-"));
            let promise_text =
                if grade == Grade::NeverPromised { describe_promise(&id) } else { translate(&id, &[]) };
            (finding.title, finding.sentence, promise_text)
        }
        None => {
            let args = [("count", format_count(operations)), ("unknown", format_count(unknown))];
            let title_id = if grade == Grade::Undecided { "verdict-undecided" } else { "verdict-kept" };
            let promise_id = if promise.promised { "verdict-promised" } else { "verdict-not-promised" };
            (translate(title_id, &args), translate("verdict-checked", &args), describe_promise(promise_id))
        }
    };
    Some(Consistency {
        grade,
        promised: promise.promised,
        operations,
        unknown,
        violations: total(|summary| summary.violations),
        title,
        sentence,
        promise: promise_text,
    })
}

/// The grade of each consistency violation, in order.
pub(super) fn violation_grades(experiment: &Experiment) -> Vec<Grade> {
    /// A kind of object whose consistency is promised. Computed once, because there can be many violations.
    struct PromisedObject {
        object_index: Option<usize>,
        broken_since: Option<u64>,
    }

    let checker = experiment.instance().checker();
    let promises = experiment.instance().promises();
    let mut promised_objects = Vec::new();
    // Only each summary's promise is needed, and that is the same at every event, so event 0 will do.
    for (object_index, summary) in checker.summaries(experiment.instance().history(), 0) {
        if let Some(promise) =
            promises.iter().find(|promise| promise.id == summary.promise && promise.promised)
        {
            let broken_since = broken_since(experiment, promise.assuming);
            promised_objects.push(PromisedObject { object_index, broken_since });
        }
    }
    let grade = |mark: &ViolationMark| {
        let object = promised_objects.iter().find(|object| object.object_index == mark.object_index);
        grade_violation(object.is_some(), object.and_then(|object| object.broken_since), mark.time)
    };
    checker.violations().iter().map(grade).collect()
}
