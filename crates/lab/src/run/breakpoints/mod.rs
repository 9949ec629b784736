//! Breakpoints and goals, which make [`Experiment::advance`] stop early.
//!
//! A breakpoint is edge-triggered: it fires when its condition becomes true, and not again while it stays
//! true. A goal is a set of conditions that stops the run once, when all of them hold together.
//!
//! Expensive conditions are *polled* instead of being tested after every event: either at each of the
//! recorder's periodic samples, or once per chart bucket, which spans several samples.

pub(crate) mod evaluate;
pub(crate) mod goal;
pub(crate) mod spec;

use netsplit_sim::history::Observation;
use netsplit_sim::time::Nanos;

use crate::catalog::ids::string_id_enum;
use crate::run::experiment::Experiment;
use crate::run::time_travel::Position;
use evaluate::Step;
pub use evaluate::metric_value;
use goal::GoalTracker;
pub use goal::set_goal;
pub use spec::{from_specs, to_spec};

/// The ids of the metrics that every system has:
///
/// - `ok` and `failed`: the numbers of operations that have succeeded and failed so far.
/// - `waiting`: the number of work items queued at all nodes.
/// - `up`: the number of running servers.
/// - `together`: the largest number of running servers that one of them can reach in both directions,
///   counting itself.
pub(crate) const COMMON_METRICS: [&str; 5] = ["ok", "failed", "waiting", "up", "together"];

/// The condition of a breakpoint, or one part of a goal.
#[derive(Clone, Debug, PartialEq)]
pub enum StopCondition {
    /// The run reaches this time.
    At(Nanos),
    /// An event happens at the node, or at any node if it is `None`. The kind is the id of an
    /// [`EventKind`](crate::catalog::ids::EventKind), `"notable"` for a note that a node marks as important,
    /// or `"failed"` for a failed operation.
    Event { kind: String, node: Option<u32> },
    /// A message arrives whose kind has this index in the [legend](crate::Instance::legend).
    Message(u8),
    /// A metric rises above the threshold, or falls below it if `above` is false.
    /// The id names one of the algorithm's series or of [`COMMON_METRICS`], or a part's, such as `db.lag`. Polled at every sample.
    Metric { id: String, above: bool, threshold: f64 },
    /// A fact (a labeled value in the node's view) takes this value. The labels
    /// `"state"` and `"caption"` select those parts of the view. As in documents, both strings are in English
    /// regardless of the display language.
    Fact { node: u32, label: String, value: String },
    /// The promise has this outcome. Polled once per chart bucket.
    Promise { id: String, outcome: PromiseOutcome },
    /// At least this fraction of the requests after the warm-up were answered within
    /// the latency. Polled once per chart bucket.
    Answered { fraction: f64, latency: Nanos },
}

string_id_enum! {
    /// The grades of a promise that a breakpoint can wait for.
    PromiseOutcome {
        /// Any of the grades that mean a violation.
        Violated = "violated",
        /// The promise holds.
        Kept = "kept",
        /// It is violated, although its assumptions hold.
        Broken = "broken",
        /// It is violated after one of its assumptions was broken.
        AssumptionBroken = "assumption_broken",
        /// It is violated, but the system does not make it.
        NeverPromised = "never_promised",
    }
}

/// A condition that stops the run whenever it becomes true.
#[derive(Clone, Debug, PartialEq)]
pub struct Breakpoint {
    /// The condition.
    pub at: StopCondition,
    pub is_enabled: bool,
    /// Whether the condition held when it was last evaluated.
    was_true: bool,
}

impl Breakpoint {
    /// Creates an enabled breakpoint.
    pub fn new(at: StopCondition) -> Self {
        Self { at, is_enabled: true, was_true: false }
    }
}

/// The breakpoints and the goal of an experiment, with the state needed to evaluate them.
#[derive(Default)]
pub struct StopConditions {
    breakpoints: Vec<Breakpoint>,
    /// The index of the breakpoint that stopped the last advance.
    hit: Option<usize>,
    goal: Option<GoalTracker>,
    /// The position at which the conditions were last evaluated.
    pub(super) evaluated_at: Option<Position>,
    /// Whether the event loop must copy its observations to `observations`.
    pub(super) is_collecting: bool,
    /// The observations of the latest event.
    pub(super) observations: Vec<Observation>,
}

impl StopConditions {
    /// The breakpoints, including disabled ones.
    pub fn breakpoints(&self) -> &[Breakpoint] {
        &self.breakpoints
    }

    /// Replaces all breakpoints.
    pub fn set_breakpoints(&mut self, breakpoints: Vec<Breakpoint>) {
        self.breakpoints = breakpoints;
        self.hit = None;
        self.evaluated_at = None;
    }

    /// Returns the index of the breakpoint that stopped the last advance, and clears it.
    pub fn take_hit(&mut self) -> Option<usize> {
        self.hit.take()
    }

    /// The time at which all conditions of the goal first held together.
    pub fn goal_met_at(&self) -> Option<Nanos> {
        self.goal.as_ref().and_then(|goal| goal.met_at)
    }

    /// Whether each condition of the goal holds now. Empty if there is no goal.
    pub fn goal_progress(&self) -> Vec<bool> {
        self.goal.iter().flat_map(GoalTracker::progress).collect()
    }

    /// The conditions for a fork of the experiment, which evaluates them afresh.
    pub(super) fn fork(&self) -> Self {
        Self { breakpoints: self.breakpoints.clone(), goal: self.goal.clone(), ..Self::default() }
    }

    /// Whether anything could stop the run.
    pub(super) fn is_active(&self) -> bool {
        self.breakpoints.iter().any(|breakpoint| breakpoint.is_enabled)
            || self.goal.as_ref().is_some_and(GoalTracker::is_pending)
    }

    /// Forgets any progress toward the goal that was made after `time`.
    pub(super) fn rewind_goal(&mut self, time: Nanos) {
        if let Some(goal) = &mut self.goal {
            goal.rewind(time);
        }
    }

    pub(super) fn collect<'a>(&mut self, observations: impl Iterator<Item = &'a Observation>) {
        if self.is_collecting {
            self.observations.extend(observations.cloned());
        }
    }

    /// Notes which conditions already hold, if the cursor has moved since they were last evaluated. Returns
    /// whether that meets the goal.
    ///
    /// If the cursor has not moved, nothing is reset: a polled condition that became true since its last poll
    /// must still fire.
    pub(super) fn arm(&mut self, experiment: &Experiment) -> bool {
        if self.evaluated_at == Some(experiment.cursor()) {
            return false;
        }
        evaluate::arm(experiment, &mut self.breakpoints);
        self.goal.as_mut().is_some_and(|goal| goal.is_pending() && goal.arm(experiment))
    }

    /// The next time at which a condition must be evaluated even if no event happens.
    pub(super) fn next_check_time(&self, experiment: &Experiment) -> Nanos {
        let pending_goal = self.goal.as_ref().filter(|goal| goal.is_pending());
        let goal_time = pending_goal.map_or(u64::MAX, |goal| goal.next_check_time(experiment));
        goal_time.min(evaluate::next_check_time(experiment, &self.breakpoints))
    }

    /// Evaluates the conditions after a step. Returns whether to stop.
    pub(super) fn update(&mut self, experiment: &Experiment, step: &Step<'_>) -> bool {
        self.hit = evaluate::find_hit(experiment, &mut self.breakpoints, step);
        let is_goal_met =
            self.goal.as_mut().is_some_and(|goal| goal.is_pending() && goal.update(experiment, step));
        is_goal_met || self.hit.is_some()
    }
}
