//! The five grades that a promise can get in a run.

use crate::catalog::ids::{StringId, impl_string_id};
use serde::Serialize;

/// What became of a promise.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Grade {
    /// Nothing in this run speaks against it.
    Kept,
    /// It was promised, and this run shows that it does not hold.
    Broken,
    /// It does not hold, and nobody said that it would.
    NeverPromised,
    /// It does not hold, and a condition of the promise was broken before.
    AssumptionBroken,
    /// The check has not come to an end.
    #[default]
    Undecided,
}

impl Grade {
    /// Its name in reports.
    #[must_use]
    pub fn id(self) -> &'static str {
        StringId::id(self)
    }
}

impl_string_id!(Grade {
    Kept = "kept",
    Broken = "broken",
    NeverPromised = "never_promised",
    AssumptionBroken = "assumption_broken",
    Undecided = "undecided",
});

/// How much a grade matters: the worst of several objects is what a run is said to have come to.
pub(super) fn severity(grade: Grade) -> u8 {
    match grade {
        Grade::Kept => 0,
        Grade::Undecided => 1,
        Grade::NeverPromised => 2,
        Grade::AssumptionBroken => 3,
        Grade::Broken => 4,
    }
}

/// What it comes to that something does not hold at an instant: by whether it is promised, and since when one of the
/// promise's conditions is broken.
pub(crate) fn grade_violation(promised: bool, broken_since: Option<u64>, time: u64) -> Grade {
    match broken_since {
        Some(since) if since <= time => Grade::AssumptionBroken,
        _ if promised => Grade::Broken,
        _ => Grade::NeverPromised,
    }
}
