//! The kinds of problem. This is the only shared code that knows particular systems.

mod backend_choice;
mod clock_offset;
mod concurrent_events;
mod consistent_cuts;
mod crdt_merges;
mod events;
mod keys_that_move;
mod linearizability;
mod lost_writes;
mod quorum_reads;
mod raft_votes;
mod registers;
mod retry_load;
mod siblings;
mod unsafe_changes;
mod vector_clocks;

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::nodes;
use netsplit_lab::scenario::{Cursor, Duration, Scenario, design, validate};
use netsplit_lab::{Experiment, Options};
use netsplit_on_demand::{on_demand, part};
use serde_json::Value;

use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::Explanation;
use crate::problem::Error;
use crate::question::{Answer, Field, Question, Table};

/// A kind of problem, such as deciding a vote in Raft.
#[derive(Debug)]
pub struct Kind {
    id: &'static str,
    /// The code that names a [set of problems](crate::ProblemSet) has one bit for each kind. This is the position of
    /// that bit. It never changes, because students keep their codes.
    pub(crate) bit: u32,
    lesson: &'static str,
    /// The pattern and an algorithm of the system that it simulates.
    pattern: &'static str,
    algorithm: &'static str,
    pub(crate) generate: fn(&mut Dice) -> Option<Box<dyn Case>>,
}

macro_rules! kind {
    ($bit:literal, $id:literal, $module:ident, $lesson:literal, ($pattern:expr, $algorithm:expr)) => {
        Kind {
            id: $id,
            bit: $bit,
            lesson: $lesson,
            pattern: $pattern,
            algorithm: $algorithm,
            generate: |dice| on_demand!(part::PRACTICE, $module::generate(dice).map(Box::<dyn Case>::from)),
        }
    };
}

/// Every kind, in the order of the course.
pub static KINDS: &[Kind] = &[
    kind!(0, "clock-offset", clock_offset, "lesson-clocks", ("time", "ping")),
    kind!(1, "concurrent-events", concurrent_events, "lesson-logical-time", ("time", "logical_time")),
    kind!(2, "vector-clocks", vector_clocks, "lesson-logical-time", ("time", "logical_time")),
    kind!(3, "consistent-cuts", consistent_cuts, "lesson-broadcast", ("time", "logical_time")),
    kind!(
        4,
        "backend-choice",
        backend_choice,
        "lesson-load-balancing",
        ("load_balancing", "least_connections")
    ),
    kind!(5, "keys-that-move", keys_that_move, "lesson-sharding", ("sharding", "consistent_hashing")),
    kind!(6, "lost-writes", lost_writes, "lesson-write-vanishes", ("replication", "single_leader")),
    kind!(7, "raft-votes", raft_votes, "lesson-voting", ("leader_election", "raft")),
    kind!(13, "unsafe-changes", unsafe_changes, "lesson-testing", ("leader_election", "raft")),
    kind!(8, "linearizability", linearizability, "lesson-cap", ("replication", "quorum_registers")),
    kind!(9, "quorum-reads", quorum_reads, "lesson-cap", ("replication", "quorum_registers")),
    kind!(10, "siblings", siblings, "lesson-last-writer", ("eventual_consistency", "dynamo")),
    kind!(11, "crdt-merges", crdt_merges, "lesson-last-writer", ("eventual_consistency", "crdt_counter")),
    kind!(12, "retry-load", retry_load, "lesson-cascading-failures", (design::PATTERN, design::ALGORITHM)),
];

impl PartialEq for Kind {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Kind {
    /// Finds a kind by its id.
    ///
    /// # Errors
    /// Names the existing kinds if there is no such kind.
    pub fn find(id: &str) -> Result<&'static Self, Error> {
        KINDS.iter().find(|kind| kind.id == id).ok_or_else(|| {
            let ids: Vec<&str> = KINDS.iter().map(Self::id).collect();
            Error(say!("practice-error-kind", kind = id, kinds = ids.join(", ")))
        })
    }

    /// Returns the id in links and commands, such as `raft-votes`.
    pub fn id(&self) -> &'static str {
        self.id
    }

    pub fn name(&self) -> String {
        say!(&format!("practice-kind-{}", self.id))
    }

    /// Returns a translated sentence about the task.
    pub fn summary(&self) -> String {
        say!(&format!("practice-kind-{}.summary", self.id))
    }

    /// Returns the gallery id of the lesson that teaches it.
    pub fn lesson(&self) -> &'static str {
        self.lesson
    }

    /// Returns a scenario of the system that it simulates, with default settings.
    pub fn default_scenario(&self) -> Scenario {
        Scenario::new(self.pattern, self.algorithm)
    }
}

/// One problem's facts, as its kind has found them in a run. [`Problem`](crate::Problem) documents the methods that
/// it forwards.
pub(crate) trait Case {
    /// Returns the facts that the student is shown, without any translated text. A link has a hash of them.
    fn givens(&self) -> Value;

    fn question(&self) -> Question;

    /// Returns everything in the picture that the answer depends on.
    fn tables(&self) -> Vec<Table>;

    fn solution(&self) -> Answer;

    /// Returns whether a well-formed field is right. A kind that has several valid answers overrides this.
    fn accepts(&self, field: &Field, answer: &Answer) -> bool {
        field.is_same(answer, &self.solution())
    }

    /// `answer` can be incomplete, if the student has asked for the solution.
    fn explain(&self, answer: &Answer, step: usize) -> Explanation;

    fn draw(&self, view: &View<'_>) -> Illustration;

    fn run(&self) -> Scenario;

    /// Returns a sentence about the harm of the student's mistake, and a run in which the system makes it.
    fn mistaken_run(&self, _answer: &Answer) -> Option<(String, Scenario)> {
        None
    }
}

impl<T: Case + 'static> From<T> for Box<dyn Case> {
    fn from(case: T) -> Self {
        Box::new(case)
    }
}

/// Starts the run that a kind's template describes.
fn open(document: Value) -> Option<Experiment> {
    Experiment::open_with(&validate(document, catalog()).ok()?, Options::LIGHTWEIGHT).ok()
}

/// Returns a scenario that opens paused at this time.
fn paused_at(scenario: &Scenario, time: u64) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.view.cursor = Some(Cursor { time: Duration::from_nanos(time), events: 0 });
    scenario
}

/// Lists things for a sentence, as in "a, b and c".
fn list<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    let items = Vec::from_iter(items.into_iter().map(|item| item.to_string()));
    nodes::list(&Vec::from_iter(items.iter().map(String::as_str)), usize::MAX)
}

/// Formats a number of milliseconds as a duration in a document.
fn ms(milliseconds: u32) -> String {
    format!("{milliseconds}ms")
}
