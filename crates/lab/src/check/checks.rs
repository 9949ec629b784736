//! What the run says about what was promised: clients' operations that nothing explains, and invariants that it broke.

use super::Experiment;
use crate::around::{self, Around};
use crate::judge::Judge;
use crate::judges::{self, Breach, Row};
use crate::verdict::{self, Consistency, Grade};
use crate::why::{self, Finding};

impl Experiment {
    /// Goes on judging what clients saw, in about so many steps; whether it has caught up with the frontier.
    pub fn judge(&mut self, steps: u64) -> bool {
        self.judge.feed(&self.recorder.history, steps)
    }

    /// What clients saw up to the cursor, as far as it was judged (see [`Experiment::judge`]); nothing where the
    /// algorithm says nothing about it.
    #[must_use]
    pub fn consistency(&self) -> Option<Consistency> {
        verdict::consistency(self, &self.judge, self.events())
    }

    /// Operations that nothing explains, up to the frontier: number of the event and instant (ns).
    #[must_use]
    pub fn violations(&self) -> Vec<(u64, u64)> {
        self.judge.found().iter().map(|found| (found.event, found.time)).collect()
    }

    /// What kind of violation one of them is; the cheap part of [`Experiment::finding`].
    #[must_use]
    pub fn finding_kind(&self, index: usize) -> Option<&'static str> {
        let found = self.judge.found().get(index)?;
        Some(match self.judge.of_key(found) {
            Some(violation) => why::kind(self.history().records(), violation),
            None => why::finding(self, &self.judge, found).kind,
        })
    }

    /// One of them, explained.
    #[must_use]
    pub fn finding(&self, index: usize) -> Option<Finding> {
        self.judge.found().get(index).map(|found| why::finding(self, &self.judge, found))
    }

    /// The operations around one of them.
    #[must_use]
    pub fn around(&self, index: usize) -> Option<Around> {
        self.judge.found().get(index).and_then(|found| around::around(self, &self.judge, found))
    }

    /// What it says about the promise to answer that some requests were not answered just now; nothing where there is
    /// no such promise.
    #[must_use]
    pub fn unanswered(&self) -> Option<Grade> {
        verdict::unanswered(self)
    }

    /// What every model says about the run up to the cursor, each within so many steps.
    #[must_use]
    pub fn judged(&self, steps: u64) -> Vec<Row> {
        judges::rows(self, steps)
    }

    /// When invariants were broken, up to the frontier: number of the event and instant (ns).
    #[must_use]
    pub fn breach_marks(&self) -> Vec<(u64, u64)> {
        self.recorder.breaches.iter().map(|broken| (broken.event, broken.time)).collect()
    }

    /// Which invariant one of them broke.
    #[must_use]
    pub fn breach_kind(&self, index: usize) -> Option<&'static str> {
        self.recorder.breaches.get(index).map(|broken| broken.breach.invariant)
    }

    /// What each of them comes to.
    #[must_use]
    pub fn breach_grades(&self) -> Vec<Grade> {
        judges::breach_grades(self)
    }

    /// What each violation comes to, in the order of [`Experiment::violations`].
    #[must_use]
    pub fn violation_grades(&self) -> Vec<Grade> {
        verdict::grades(self)
    }

    /// One of them, in words.
    #[must_use]
    pub fn breach(&self, index: usize) -> Option<Breach> {
        self.recorder.breaches.get(index).map(|broken| Breach::new(self, broken))
    }

    /// Invariants of the algorithm that the run broke, up to the frontier, the first thousand in order.
    #[must_use]
    pub fn breaches(&self) -> Vec<Breach> {
        self.recorder.breaches.iter().map(|broken| Breach::new(self, broken)).collect()
    }

    /// The judge of the run so far.
    pub(crate) fn judge_of(&self) -> &Judge {
        &self.judge
    }
}
