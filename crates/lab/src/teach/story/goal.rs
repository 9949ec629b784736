//! Finds the time at which the goal of a lesson step is met.

use netsplit_scenario::BreakpointSpec;
use netsplit_sim::time::Nanos;

use crate::run::breakpoints::set_goal;
use crate::run::experiment::Experiment;

/// When the learner starts waiting for a goal, and when it is met.
#[derive(Clone, Copy)]
pub(super) struct GoalTiming {
    pub from: Nanos,
    /// `None` if the goal has not been met so far.
    pub met_at: Option<Nanos>,
}

/// Watches a run for a goal, starting at a given time.
pub(super) struct GoalWatch {
    /// The start of the step. The conditions are ignored before this time.
    from: Nanos,
    conditions: Vec<BreakpointSpec>,
    /// Whether the goal has been set on the experiment.
    is_armed: bool,
}

impl GoalWatch {
    pub(super) fn new(from: u64, conditions: &[BreakpointSpec]) -> Self {
        Self { from, conditions: conditions.to_vec(), is_armed: false }
    }

    /// Sets the goal on the experiment once the step has started. Returns the time up to which the
    /// experiment may run before the next call.
    pub(super) fn arm_when_due(&mut self, experiment: &mut Experiment) -> Nanos {
        if !self.is_armed && experiment.now() >= self.from {
            self.is_armed = true;
            set_goal(experiment, &self.conditions);
        }
        if self.is_armed { experiment.duration() } else { self.from }
    }

    pub(super) fn timing(&self, experiment: &Experiment) -> GoalTiming {
        GoalTiming {
            from: self.from,
            met_at: if self.is_armed { experiment.stop_conditions().goal_met_at() } else { None },
        }
    }
}
