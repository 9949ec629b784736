//! The five grades that a promise can get in a run.

use std::cmp::Ordering;

use netsplit_sim::time::Nanos;
use serde::{Deserialize, Serialize};

use crate::catalog::ids::{StringId, impl_string_id};

/// The outcome of checking a promise against a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Grade {
    /// This run contains no violation. That does not prove the promise for other runs.
    Kept,
    /// The run violates a property that the system promises.
    Broken,
    /// The run violates the property, but the system does not promise it.
    NeverPromised,
    /// The run violates the property, but only after one of the promise's assumptions stopped holding.
    AssumptionBroken,
    /// The check is unfinished, ran out of budget, or lacks the information to decide.
    #[default]
    Undecided,
}

impl Grade {
    /// The id used in reports, such as `"never_promised"`.
    pub fn id(self) -> &'static str {
        StringId::id(self)
    }

    /// Whether the run violated the property, regardless of whether the system is at fault.
    pub(crate) fn is_violation(self) -> bool {
        !matches!(self, Self::Kept | Self::Undecided)
    }
}

/// Grades sort by their ids, which is their order in a sweep's report. `severity` ranks them instead.
impl Ord for Grade {
    fn cmp(&self, other: &Self) -> Ordering {
        Self::id(*self).cmp(Self::id(*other))
    }
}

impl PartialOrd for Grade {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl_string_id!(Grade {
    Kept = "kept",
    Broken = "broken",
    NeverPromised = "never_promised",
    AssumptionBroken = "assumption_broken",
    Undecided = "undecided",
});

/// Ranks grades from best to worst. A run with several kinds of object gets the worst of their grades.
pub(super) fn severity(grade: Grade) -> u8 {
    match grade {
        Grade::Kept => 0,
        Grade::Undecided => 1,
        Grade::NeverPromised => 2,
        Grade::AssumptionBroken => 3,
        Grade::Broken => 4,
    }
}

/// Grades a violation that occurred at `time`. `broken_since` is when the promise's assumptions stopped
/// holding, if they ever did. Both are.
pub(crate) fn grade_violation(promised: bool, broken_since: Option<u64>, time: Nanos) -> Grade {
    match broken_since {
        _ if !promised => Grade::NeverPromised,
        Some(since) if since <= time => Grade::AssumptionBroken,
        _ => Grade::Broken,
    }
}
