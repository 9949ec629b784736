//! Programming exercises, in which a student writes a node's code. `docs/exercises.md` describes the format.
//!
//! An [`Exercise`] has [`Run`]s, each with a fixed seed and fixed faults, and [`Goal`]s that those runs must meet.
//! To check a student's code, [`evaluate`] each run's scenario, in any order and on any thread, and pass the results
//! to [`Exercise::grade`]. The [`Library`] holds the built-in exercises.
//!
//! Texts are in the language that was active when they were parsed. [`Span::parse`] finds the code, emphasis and
//! links in instructions and hints.

mod evaluation;
mod field;
mod goal;
mod library;
mod load_failure;
mod markup;
mod offsets;
mod parse;

use netsplit_scenario::{Code, Fault, Scenario};

use crate::run::code::TestPlan;
pub use evaluation::{Evaluation, RunFailure, RunResult, evaluate};
use goal::Mark;
pub use goal::{Goal, GoalResult, GoalStatus, Measure};
pub use library::{Guide, Library, MessageFormat};
pub use markup::{Span, SpanKind};
pub use parse::is_exercise;

/// A programming task, and the tests that a solution must pass.
#[derive(Clone, Debug, PartialEq)]
pub struct Exercise {
    /// A name that is safe to use in file names and URLs.
    pub id: String,
    /// The heading.
    pub title: String,
    /// One sentence for lists of exercises. May be empty.
    pub summary: String,
    /// The task, in paragraphs.
    pub instructions: Vec<String>,
    /// The code that the student starts with.
    pub starter: String,
    /// The hints, in the order in which they are revealed.
    pub hints: Vec<String>,
    /// The services that a solution may use, such as `lin-kv`.
    pub services: Vec<String>,
    /// One run per seed. There is at least one.
    pub runs: Vec<Run>,
    /// The goals. There is at least one.
    pub goals: Vec<Goal>,
}

impl Exercise {
    /// The name of the workload that all runs use.
    pub fn workload(&self) -> &str {
        self.runs[0].plan.workload.name()
    }

    /// Returns a result for each goal. `results` has an entry for each run, which is `None` until the run has been
    /// evaluated.
    pub fn grade(&self, results: &[Option<RunResult>]) -> Vec<GoalResult> {
        self.goals.iter().map(|goal| goal.grade(results, self)).collect()
    }
}

/// One test of the student's code.
#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    /// The name by which goals refer to the run. Runs that differ only in their seed share it.
    pub id: String,
    /// A short description, such as "Network partition".
    pub title: String,
    /// The seed of the plan.
    pub seed: u64,
    /// The cluster, the workload and the random faults.
    pub plan: TestPlan,
    /// Faults at fixed times, in addition to those of the plan.
    faults: Vec<Fault>,
    /// Whether a stale committed offset makes the run invalid.
    fresh_offsets: bool,
}

impl Run {
    /// Orders runs by how hard their failures are to understand: by their faults, and then by their size.
    pub fn complexity(&self) -> u64 {
        let scenario = self.scenario(&Code::single(""));
        netsplit_sim::small::sort_key([scenario.faults.len() as u32, scenario.system.nodes.unwrap_or(0)])
    }

    /// Returns the scenario that tests `code`.
    pub fn scenario(&self, code: &Code) -> Scenario {
        let mut scenario = self.scenario_without_code();
        scenario.system.code = Some(code.clone().into());
        scenario
    }

    /// Like [`Self::scenario`], for nodes that run as real processes.
    pub fn scenario_without_code(&self) -> Scenario {
        let mut scenario = self.plan.scenario_without_code();
        scenario.title.clone_from(&self.title);
        scenario.faults.extend_from_slice(&self.faults);
        scenario
    }
}
