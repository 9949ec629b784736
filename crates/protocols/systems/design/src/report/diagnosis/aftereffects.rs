//! Traces failures back to trouble in an earlier window. A circuit breaker stays open, and a call times out, seconds
//! after the cause was visible.

use super::observer::TICK;
use super::symptoms::{Evidence, STARTUP};
use super::{Cause, Finding};
use crate::ledger::activity::Sum;

/// The reason why calls to a part last failed.
#[derive(Clone, Copy, Debug, Default)]
pub(super) enum Origin {
    /// This part had a problem.
    Problem(usize),
    /// This part was not ready yet.
    Startup(usize),
    #[default]
    Unknown,
}

impl Evidence<'_> {
    fn earlier_origin(&self, part: usize) -> Origin {
        self.run.ledger().observer.parts[part].failure_origin
    }

    /// Returns the origin of the latest failed calls to a part, which is kept until a window has only successes.
    pub(super) fn failure_origin(&self, part: usize) -> Origin {
        let sums = self.sums(part);
        let finding = (sums[Sum::Failed] > 0).then(|| self.explain(part));
        let finding = finding.map(|it| Finding::new(it.part, self.limit_behind_startup(it.part, it.cause)));
        match finding {
            Some(finding) if finding.cause.blames_part() => Origin::Problem(finding.part),
            Some(finding) if finding.cause.is_startup() => Origin::Startup(finding.part),
            None if sums[Sum::Blocked] == 0 && sums[Sum::Succeeded] > 0 => Origin::Unknown,
            _ => self.earlier_origin(part),
        }
    }

    /// Blames an open circuit breaker in front of a part, or of its router, on the failures that opened it.
    /// `fails_itself` says that calls fail in this window, and that no other part accounts for that.
    pub(super) fn explain_breaker(&self, part: usize, fails_itself: bool) -> Finding {
        let called = self.run.design().entry_point(part);
        let origin = if fails_itself { Origin::Problem(part) } else { self.earlier_origin(called) };
        match origin {
            Origin::Problem(other) if other == part => Finding::new(part, Cause::Breaker(part, origin)),
            Origin::Problem(other) | Origin::Startup(other) => {
                Finding::new(other, Cause::Breaker(called, origin))
            }
            Origin::Unknown => Finding::new(called, Cause::Breaker(called, origin)),
        }
    }

    /// Explains timeouts of a part if all of its failed calls began before a part behind it was ready.
    pub(super) fn explain_early_calls(&self, part: usize) -> Option<Finding> {
        let latest_start = self.failed_calls(part).map(|call| call.start).max()?;
        let was_unready = |other: &usize| {
            let unready_at = self.run.ledger().observer.parts[*other].unready_at;
            unready_at.is_some_and(|at| at < STARTUP && latest_start < at + TICK)
        };
        let mut behind: Vec<usize> = self.spec(part).targets().collect();
        let mut next = 0;
        while let Some(&other) = behind.get(next) {
            for target in self.spec(other).targets() {
                if !behind.contains(&target) {
                    behind.push(target);
                }
            }
            next += 1;
        }
        behind.into_iter().find(was_unready).map(|other| Finding::new(other, Cause::TimeoutsAfterStart(part)))
    }
}
