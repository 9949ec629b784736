//! [`Checks`]: the questions that a frontend can ask about a run's correctness.

use crate::check::consistency::{self, Consistency};
use crate::check::explain;
use crate::check::explain::context::{WitnessContext, witness_context};
use crate::check::explain::registers::finding_kind;
use crate::check::grade::Grade;
use crate::check::invariants::ViolationText;
use crate::check::invariants::{self, InvariantViolation};
use crate::check::liveness::unanswered_grade;
use crate::check::promises::{CheckResult, check_all};
use crate::run::checker::finding::Finding;
use crate::run::experiment::Experiment;

/// The grades and violations of an experiment. Returned by [`Experiment::checks`].
///
/// Consistency violations appear only as far as [`Experiment::run_checker`] has checked the history.
#[derive(Clone, Copy)]
pub struct Checks<'a> {
    experiment: &'a Experiment,
}

impl Experiment {
    /// The grades of the promises, and the violations of consistency and of invariants.
    #[must_use]
    pub fn checks(&self) -> Checks<'_> {
        Checks { experiment: self }
    }
}

impl Checks<'_> {
    /// What clients saw up to the cursor, as far as it was judged (see [`Experiment::run_checker`](crate::run::experiment::Experiment::run_checker)); nothing where the
    /// algorithm says nothing about it.
    #[must_use]
    pub fn consistency(&self) -> Option<Consistency> {
        consistency::consistency(
            self.experiment,
            self.experiment.instance().checker(),
            self.experiment.events(),
        )
    }

    /// Operations that nothing explains, up to the frontier: number of the event and instant (ns).
    #[must_use]
    pub fn violations(&self) -> Vec<(u64, u64)> {
        self.experiment
            .instance()
            .checker()
            .violations()
            .iter()
            .map(|found| (found.event, found.time))
            .collect()
    }

    /// What kind of violation one of them is; the cheap part of `Checks::finding`.
    #[must_use]
    pub fn finding_kind(&self, index: usize) -> Option<&'static str> {
        let found = self.experiment.instance().checker().violations().get(index)?;
        Some(match self.experiment.instance().checker().register_violation(found) {
            Some(violation) => finding_kind(self.experiment.instance().history().records(), violation),
            None => explain::finding(self.experiment, self.experiment.instance().checker(), found).kind,
        })
    }

    /// One of them, explained.
    #[must_use]
    pub fn finding(&self, index: usize) -> Option<Finding> {
        self.experiment
            .instance()
            .checker()
            .violations()
            .get(index)
            .map(|found| explain::finding(self.experiment, self.experiment.instance().checker(), found))
    }

    /// The operations around one of them.
    #[must_use]
    pub fn witness_context(&self, index: usize) -> Option<WitnessContext> {
        self.experiment
            .instance()
            .checker()
            .violations()
            .get(index)
            .and_then(|found| witness_context(self.experiment, self.experiment.instance().checker(), found))
    }

    /// What it says about the promise to answer that some requests were not answered just now; nothing where there is
    /// no such promise.
    #[must_use]
    pub fn unanswered_grade(&self) -> Option<Grade> {
        unanswered_grade(self.experiment)
    }

    /// What every model says about the run up to the cursor, each within so many steps.
    #[must_use]
    pub fn results(&self, steps: u64) -> Vec<CheckResult> {
        check_all(self.experiment, steps)
    }

    /// When invariants were broken, up to the frontier: number of the event and instant (ns).
    #[must_use]
    pub fn invariant_violation_marks(&self) -> Vec<(u64, u64)> {
        self.experiment
            .recorder
            .invariant_violations
            .iter()
            .map(|broken| (broken.event, broken.time))
            .collect()
    }

    /// Which invariant one of them broke.
    #[must_use]
    pub fn violated_invariant(&self, index: usize) -> Option<&'static str> {
        self.experiment.recorder.invariant_violations.get(index).map(|broken| broken.violation.invariant)
    }

    /// What each of them comes to.
    #[must_use]
    pub fn invariant_violation_grades(&self) -> Vec<Grade> {
        invariants::violation_grades(self.experiment)
    }

    /// What each violation comes to, in the order of `Checks::violations`.
    #[must_use]
    pub fn violation_grades(&self) -> Vec<Grade> {
        consistency::violation_grades(self.experiment)
    }

    /// One of them, in words.
    #[must_use]
    pub fn invariant_violation(&self, index: usize) -> Option<InvariantViolation> {
        self.experiment
            .recorder
            .invariant_violations
            .get(index)
            .map(|broken| InvariantViolation::new(self.experiment, broken))
    }

    /// Invariants of the algorithm that the run broke, up to the frontier, the first thousand in order.
    #[must_use]
    pub fn invariant_violations(&self) -> Vec<InvariantViolation> {
        self.experiment
            .recorder
            .invariant_violations
            .iter()
            .map(|broken| InvariantViolation::new(self.experiment, broken))
            .collect()
    }

    /// The sentence of the invariant violation with this index, as a headline and a detail.
    #[must_use]
    pub fn invariant_violation_text(&self, index: usize) -> Option<ViolationText> {
        let record = self.experiment.recorder.invariant_violations.get(index)?;
        Some(ViolationText::new(self.experiment, record))
    }
}
