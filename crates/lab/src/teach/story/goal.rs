//! When something comes true that somebody waits for: the goal of a lesson's step.

use netsplit_scenario::BreakpointSpec;

use crate::run::experiment::Experiment;

/// What somebody waits for.
pub(super) struct GoalWatch {
    /// Since when (ns).
    pub from: u64,
    all: Vec<BreakpointSpec>,
    /// The run is watched for it.
    watched: bool,
}

impl GoalWatch {
    pub(super) fn new(from: u64, all: &[BreakpointSpec]) -> Self {
        Self { from, all: all.to_vec(), watched: false }
    }

    /// Up to where the run may go on at once (ns): it is watched from the instant on from which somebody waits.
    pub(super) fn advance_limit(&mut self, x: &mut Experiment) -> u64 {
        if !self.watched && x.now() >= self.from {
            self.watched = true;
            x.set_goal(&self.all);
        }
        if self.watched { x.duration() } else { self.from }
    }

    /// When all of it was so for the first time (ns), as far as that is known.
    pub(super) fn met_at(&self, x: &Experiment) -> Option<u64> {
        x.stop_conditions().goal_met_at().filter(|_| self.watched)
    }
}
