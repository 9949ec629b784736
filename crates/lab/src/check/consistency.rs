//! What the run so far says about what its algorithm promised clients: whether the answers that they got can be
//! explained by some order of the operations (`explain` tells why not), and whether they were answered.

use netsplit_sim::declare::Promise;
use serde::Serialize;

use crate::check::assumptions::broken_since;
use crate::check::explain;
use crate::check::grade::{self, Grade, grade_violation};
use crate::i18n::labels;
use crate::i18n::numbers::format_count;
use crate::i18n::text::translate;
use crate::run::checker::{ObjectSummary, OnlineChecker, ViolationMark};
use crate::run::experiment::Experiment;

/// The verdict on what clients saw, up to the cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Consistency {
    /// What became of the promise.
    pub grade: Grade,
    /// Whether every read was promised to see the latest write.
    pub promised: bool,
    /// Operations that were checked.
    pub operations: u64,
    /// Operations of unknown outcome among those that ended.
    pub unknown: u64,
    /// Operations that nothing explains.
    pub violations: usize,
    /// In a few words: the latest violation, if there is one.
    pub title: String,
    /// In a sentence.
    pub sentence: String,
    /// What was promised.
    pub promise: String,
}

/// The promise that reads see the latest write.
pub(crate) const LINEARIZABLE: &str = "linearizable";

/// What a violation at an instant comes to.
fn of(x: &Experiment, promise: &Promise, time: u64) -> Grade {
    let since = broken_since(x, promise.assuming).filter(|_| promise.promised);
    grade_violation(promise.promised, since, time)
}

/// The verdict as of an event, as far as this check has come.
pub(crate) fn consistency(x: &Experiment, judge: &OnlineChecker, event: u64) -> Option<Consistency> {
    let promises = x.instance().promises();
    let mut all = Vec::new();
    for (kind, known) in judge.summaries(x.instance().history(), event) {
        let Some(promise) = promises.iter().find(|promise| promise.id == known.promise) else { continue };
        let grade = match &known.first {
            Some(first) => of(x, promise, first.time),
            None if known.undecided => Grade::Undecided,
            None => Grade::Kept,
        };
        all.push((kind, known, promise, grade));
    }
    let mut worst = all.first()?;
    for other in &all {
        if grade::severity(other.3) > grade::severity(worst.3) {
            worst = other;
        }
    }
    let (kind, _, promise, grade) = worst;
    let sum =
        |count: fn(&ObjectSummary) -> usize| all.iter().map(|(_, known, ..)| count(known)).sum::<usize>();
    let (operations, unknown) = (sum(|known| known.operations), sum(|known| known.unknown));
    let count = |operations: usize| format_count(operations as u64);
    let args = [("count", count(operations)), ("unknown", count(unknown))];
    // The first one decides what became of the promise; the latest one is what somebody sees happen.
    let latest =
        judge.violations().iter().rev().find(|found| found.object_index == *kind && found.event <= event);
    let own = |id: &str| match kind {
        Some(_) => labels::promise(x.instance().algorithm(), promise),
        None => translate(id, &[]),
    };
    let (title, sentence, words) = match latest.map(|found| explain::finding(x, judge, found)) {
        Some(latest) => {
            let id = format!("verdict-{}", grade.id().replace('_', "-"));
            let words = if *grade == Grade::NeverPromised { own(&id) } else { translate(&id, &[]) };
            (latest.title, latest.sentence, words)
        }
        None => {
            let id = if *grade == Grade::Undecided { "verdict-undecided" } else { "verdict-kept" };
            let promised = if promise.promised { "verdict-promised" } else { "verdict-not-promised" };
            (translate(id, &args), translate("verdict-checked", &args), own(promised))
        }
    };
    Some(Consistency {
        grade: *grade,
        promised: promise.promised,
        operations: operations as u64,
        unknown: unknown as u64,
        violations: sum(|known| known.violations),
        title,
        sentence,
        promise: words,
    })
}

/// What each violation comes to, in their order.
pub(crate) fn violation_grades(x: &Experiment) -> Vec<Grade> {
    let judge = x.instance().checker();
    if judge.violations().is_empty() {
        return Vec::new();
    }
    let promises = x.instance().promises();
    let terms = |(kind, known): (Option<usize>, ObjectSummary)| {
        let promise = promises.iter().find(|promise| promise.id == known.promise && promise.promised);
        (kind, promise.is_some(), promise.and_then(|promise| broken_since(x, promise.assuming)))
    };
    let terms: Vec<_> = judge.summaries(x.instance().history(), 0).into_iter().map(terms).collect();
    let grade = |found: &ViolationMark| {
        let of = terms.iter().find(|(kind, ..)| *kind == found.object_index);
        of.map_or(Grade::NeverPromised, |(_, promised, since)| grade_violation(*promised, *since, found.time))
    };
    judge.violations().iter().map(grade).collect()
}
