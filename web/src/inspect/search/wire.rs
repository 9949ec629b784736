//! The messages between a search and its runners, which travel as JSON.

use netsplit_lab::batch::search::{Coverage, Query, Shrunk, UndecidedRuns, Violation};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::counterexample::Counterexample;
use serde::{Deserialize, Serialize};

/// The scenario and query. Every runner gets it once.
#[derive(Clone, Serialize, Deserialize)]
pub struct Subject {
    pub scenario: Scenario,
    pub query: Query,
}

/// A piece of work for a runner.
#[derive(Serialize, Deserialize)]
pub enum Request {
    /// Tries the seeds from `start` up to, but not including, `end`. Stops at a violation.
    Try { start: u64, end: u64 },
    /// Shrinks a run that violates this guarantee. `None` means the run's worst violation.
    Shrink(Box<Scenario>, Option<String>),
    /// Explains how a run violates this guarantee.
    Explain(Box<Scenario>, String),
}

/// The result of a [`Request::Try`].
#[derive(Default, Serialize, Deserialize)]
pub struct FinishedBatch {
    /// The batch's first seed.
    pub start: u64,
    /// The seed that failed, if any, with its violation.
    pub failure: Option<(u64, Box<Violation>)>,
    /// The undecided runs before that seed.
    pub undecided: UndecidedRuns,
}

/// A runner's result or progress.
#[derive(Serialize, Deserialize)]
pub enum Reply {
    /// The search's coverage. It precedes a runner's first `Tried`.
    Coverage(Box<Coverage>),
    Tried(FinishedBatch),
    /// The smallest run so far, and whether shrinking has finished.
    Shrunk(Box<Shrunk>, bool),
    Explained(Box<Counterexample>),
    /// The request cannot be executed, for the reason that this sentence gives.
    Refused(String),
}
