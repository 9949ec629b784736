//! [`Checks`]: the questions that a frontend can ask about a run's correctness.

use netsplit_sim::declare::Condition;
use netsplit_sim::time::Nanos;

use crate::check::assumptions::broken_since;
use crate::check::consistency::Consistency;
use crate::check::explain::context::{WitnessContext, witness_context};
use crate::check::explain::registers::finding_kind;
use crate::check::grade::Grade;
use crate::check::grader::grader;
use crate::check::invariants::{self, InvariantViolation};
use crate::check::promises::{CheckRequest, CheckResult, Scope, check_all, run_checks};
use crate::check::remedy::Remedy;
use crate::check::warnings::Diagnostics;
use crate::check::{byzantine, watched};
use crate::run::breakpoints::PromiseOutcome;
use crate::run::checker::finding::Finding;
use crate::run::checker::{OnlineChecker, ViolationMark};
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;
use crate::run::recording::records::ViolationRecord;

/// The grades and violations of an experiment. Returned by [`Experiment::checks`].
///
/// Verdicts describe the run up to the *cursor*, its current position. Lists of violations extend to the
/// *frontier*, the furthest point simulated so far, so that a timeline can still mark them after a rewind.
/// Consistency violations appear only as far as [`Experiment::run_checker`] has checked the history.
#[derive(Clone, Copy)]
pub struct Checks<'a> {
    pub(super) experiment: &'a Experiment,
}

impl Experiment {
    /// The grades of the promises, and the violations of consistency and of invariants.
    pub fn checks(&self) -> Checks<'_> {
        Checks { experiment: self }
    }

    /// Warnings about likely mistakes in the scenario.
    pub fn diagnostics(&self) -> Diagnostics<'_> {
        Diagnostics { experiment: self }
    }
}

/// Promises.
impl Checks<'_> {
    /// Grades every consistency model, promise and violated invariant. See [`check_all`].
    pub fn results(&self, step_budget: u64) -> Vec<CheckResult> {
        check_all(self.experiment, step_budget)
    }

    /// The time at which the run first breaks one of a safety promise's conditions. It can be after the cursor.
    pub fn assumptions_broken_since(&self, conditions: &[Condition]) -> Option<Nanos> {
        broken_since(self.experiment, conditions)
    }

    /// The assumption that the system's watch checks, if the run has broken it by `time`.
    pub fn unmet_watched_assumption(&self, time: Nanos) -> Option<String> {
        watched::unmet_by(self.experiment, time).map(|(_, name)| name)
    }

    /// The assumption about Byzantine servers, such as "no server is Byzantine", if the run has broken it by `time`.
    pub fn unmet_byzantine_assumption(&self, time: Nanos) -> Option<String> {
        byzantine::unmet_by(self.experiment, time).map(|(_, name)| name)
    }

    /// Evaluates a breakpoint on a promise.
    pub(crate) fn promise_has_grade(
        &self,
        promise_id: &str,
        wanted: PromiseOutcome,
        step_budget: u64,
    ) -> bool {
        let results = run_checks(
            self.experiment,
            CheckRequest { step_budget, scope: Scope::Declared, only_id: Some(promise_id) },
        );
        results.iter().find(|result| result.id == promise_id).is_some_and(|result| match wanted {
            PromiseOutcome::Violated => result.grade.is_violation(),
            PromiseOutcome::Kept => result.grade == Grade::Kept,
            PromiseOutcome::Broken => result.grade == Grade::Broken,
            PromiseOutcome::AssumptionBroken => result.grade == Grade::AssumptionBroken,
            PromiseOutcome::NeverPromised => result.grade == Grade::NeverPromised,
        })
    }

    /// The step that an operator has to take at the cursor, if the system cannot recover on its own.
    pub fn remedy(&self) -> Option<Remedy> {
        let _names = self.experiment.use_names();
        grader(self.experiment).remedy(self.experiment)
    }

    /// The grade that the liveness promise gets if requests are going unanswered at the cursor. Returns
    /// `None` if the system declares nothing about liveness.
    pub fn unanswered_grade(&self) -> Option<Grade> {
        grader(self.experiment).unanswered_grade(self.experiment)
    }
}

/// Consistency violations. An `index` refers to the list that [`Self::violations`] returns.
impl Checks<'_> {
    /// The online checker's verdict at the cursor. Returns `None` if the system declares nothing about
    /// consistency.
    pub fn consistency(&self) -> Option<Consistency> {
        grader(self.experiment).consistency(self.experiment)
    }

    /// The consistency violations up to the frontier.
    pub fn violations(&self) -> Vec<EventMark> {
        self.checker()
            .violations()
            .iter()
            .map(|mark| EventMark { event: mark.event, time: mark.time })
            .collect()
    }

    /// The grade of each violation, in the order of [`Self::violations`].
    pub fn violation_grades(&self) -> Vec<Grade> {
        if self.checker().violations().is_empty() {
            return Vec::new();
        }
        grader(self.experiment).violation_grades(self.experiment)
    }

    /// The [`Finding::kind`] of a violation. For registers, this is much cheaper than [`Self::finding`].
    pub fn finding_kind(&self, index: usize) -> Option<&'static str> {
        let mark = self.violation_mark(index)?;
        Some(match self.checker().register_violation(mark) {
            Some(violation) => finding_kind(self.experiment.instance().history().records(), violation),
            None => grader(self.experiment).finding(self.experiment, mark).kind,
        })
    }

    /// Explains a violation.
    pub fn finding(&self, index: usize) -> Option<Finding> {
        Some(grader(self.experiment).finding(self.experiment, self.violation_mark(index)?))
    }

    /// The operations surrounding a violation, laid out for a diagram.
    pub fn witness_context(&self, index: usize) -> Option<WitnessContext> {
        witness_context(self.experiment, self.checker(), self.violation_mark(index)?)
    }

    fn checker(&self) -> &OnlineChecker {
        self.experiment.instance().checker()
    }

    fn violation_mark(&self, index: usize) -> Option<&ViolationMark> {
        self.checker().violations().get(index)
    }
}

/// Invariant violations. An `index` refers to the list that [`Self::invariant_violations`] returns.
impl Checks<'_> {
    /// The invariant violations up to the frontier, in order. After the first 1,000, only those that report lost
    /// writes are recorded.
    pub fn invariant_violations(&self) -> Vec<InvariantViolation> {
        self.invariant_records()
            .iter()
            .map(|record| InvariantViolation::new(self.experiment, record))
            .collect()
    }

    /// When each invariant violation occurred.
    pub fn invariant_violation_marks(&self) -> Vec<EventMark> {
        self.invariant_records()
            .iter()
            .map(|record| EventMark { event: record.event, time: record.time })
            .collect()
    }

    /// The grade of each invariant violation.
    pub fn invariant_violation_grades(&self) -> Vec<Grade> {
        invariants::violation_grades(self.experiment)
    }

    /// The id of the invariant that a violation concerns.
    pub fn violated_invariant(&self, index: usize) -> Option<&'static str> {
        self.invariant_records().get(index).map(|record| record.violation.invariant)
    }

    /// Grades and describes one invariant violation.
    pub fn invariant_violation(&self, index: usize) -> Option<InvariantViolation> {
        self.invariant_records().get(index).map(|record| InvariantViolation::new(self.experiment, record))
    }

    fn invariant_records(&self) -> &[ViolationRecord] {
        &self.experiment.recorder.invariant_violations
    }
}
