//! Breakpoints: where a run that goes on stops by itself. A condition stops it when it comes true, not while it is.

pub(crate) mod evaluate;
pub(crate) mod goal;
pub(crate) mod spec;

use netsplit_sim::history::Observation;

use crate::run::experiment::Experiment;
use crate::run::time_travel::Position;
use goal::GoalTracker;
pub use spec::{from_specs, to_spec};

/// Numbers that every system has: operations that were answered and that failed so far, work that waits at servers, servers that
/// run, and the most of them that one server and those that it reaches come to.
pub const COMMON_METRICS: [&str; 5] = ["ok", "failed", "waiting", "up", "together"];

/// Where to stop.
#[derive(Clone, Debug, PartialEq)]
pub enum StopCondition {
    /// At an instant (ns).
    At(u64),
    /// After an event of this kind: "start", "arrive", "served", "timer", "synced", "broken", "fault", "lost", or
    /// "notable" (what a node calls worth a stop), "failed" (an operation that fails); at this node, or at any.
    Event(String, Option<u32>),
    /// When a message of this kind (index in the legend) arrives.
    Message(u8),
    /// When a number passes a limit: one of the algorithm's series or of [`COMMON_METRICS`]; upwards, or downwards. Looked at as often
    /// as the charts are.
    Metric(String, bool, f64),
    /// When a fact, the state or the caption of a node becomes this text; its label, "state" or "caption". Both in English, as
    /// documents have them, whatever the page speaks.
    Fact(u32, String, String),
    /// When this becomes of a promise, by its id: the id of a grade, or "violated", which is any grade that says that it does
    /// not hold. Looked at for each bar of the charts.
    Promise(String, String),
    /// When at least this share of all requests was answered within so long (ns). Those that began during the warm-up do not
    /// count. Looked at for each bar of the charts.
    Answered(f64, u64),
}

/// A breakpoint.
#[derive(Clone, Debug, PartialEq)]
pub struct Breakpoint {
    /// Where to stop.
    pub at: StopCondition,
    /// Only then.
    pub on: bool,
    /// The condition holds already.
    was_true: bool,
}

impl Breakpoint {
    /// One that is on.
    #[must_use]
    pub fn new(at: StopCondition) -> Self {
        Self { at, on: true, was_true: false }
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
    #[must_use]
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

    /// The time at which all conditions of the goal first held together (ns).
    #[must_use]
    pub fn goal_met_at(&self) -> Option<u64> {
        self.goal.as_ref().and_then(|goal| goal.met_at)
    }

    /// Whether each condition of the goal holds now. Empty if there is no goal.
    #[must_use]
    pub fn goal_progress(&self) -> Vec<bool> {
        self.goal.iter().flat_map(GoalTracker::progress).collect()
    }

    /// The conditions for a fork of the experiment, which evaluates them afresh.
    pub(super) fn fork(&self) -> Self {
        Self { breakpoints: self.breakpoints.clone(), goal: self.goal.clone(), ..Self::default() }
    }

    /// Whether anything could stop the run.
    pub(super) fn is_active(&self) -> bool {
        self.breakpoints.iter().any(|breakpoint| breakpoint.on)
            || self.goal.as_ref().is_some_and(GoalTracker::is_pending)
    }

    /// Forgets any progress toward the goal that was made after `time` (ns).
    pub(super) fn rewind_goal(&mut self, time: u64) {
        if let Some(goal) = &mut self.goal {
            goal.rewind(time);
        }
    }

    pub(super) fn collect(&mut self, observations: &[Observation]) {
        if self.is_collecting {
            self.observations.extend_from_slice(observations);
        }
    }

    /// Notes which conditions already hold, if the cursor has moved since they were last evaluated. Returns whether that meets
    /// the goal.
    ///
    /// If the cursor has not moved, nothing is reset: a polled condition that became true since its last poll must still fire.
    pub(super) fn arm(&mut self, experiment: &Experiment) -> bool {
        if self.evaluated_at == Some(experiment.cursor()) {
            return false;
        }
        evaluate::arm(experiment, &mut self.breakpoints);
        self.goal.as_mut().is_some_and(|goal| goal.is_pending() && goal.arm(experiment))
    }

    /// The next time at which a condition must be evaluated even if no event happens (ns).
    pub(super) fn next_check_time(&self, experiment: &Experiment) -> u64 {
        let pending_goal = self.goal.as_ref().filter(|goal| goal.is_pending());
        let goal_time = pending_goal.map_or(u64::MAX, |goal| goal.next_check_time(experiment));
        goal_time.min(evaluate::next_check_time(experiment, &self.breakpoints))
    }

    /// Evaluates the conditions after a step that began at `before`, an (event count, time) pair. Returns whether to stop.
    pub(super) fn update(
        &mut self,
        experiment: &Experiment,
        before: (u64, u64),
        observations: &[Observation],
    ) -> bool {
        self.hit = evaluate::find_hit(experiment, &mut self.breakpoints, before, observations);
        let is_goal_met = self
            .goal
            .as_mut()
            .is_some_and(|goal| goal.is_pending() && goal.update(experiment, before, observations));
        is_goal_met || self.hit.is_some()
    }
}
