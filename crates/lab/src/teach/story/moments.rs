//! Finds the time of each moment of a story.
//!
//! A moment has either a fixed time (`at`) or a condition (`when`). A condition only counts after the
//! previous moment, and before the next moment that has a fixed time.
//!
//! A hidden copy of the run, the *lookahead*, finds the times. It waits for a condition by setting it as a
//! breakpoint.

use std::slice;

use netsplit_sim::time::Nanos;

use crate::run::breakpoints::spec::from_specs;
use crate::run::experiment::Experiment;

/// When a moment of a story occurs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MomentTime {
    /// Unknown, because the lookahead has not reached it yet.
    #[default]
    Ahead,
    /// At this time.
    At(Nanos),
    /// Never, because the run ends first or the condition does not hold in time.
    Never,
    /// Never, because the condition names a metric, fact or message type that the system does not have.
    Meaningless,
}

impl MomentTime {
    /// The time, if the moment is known to occur.
    pub fn at(self) -> Option<Nanos> {
        match self {
            Self::At(time) => Some(time),
            Self::Ahead | Self::Never | Self::Meaningless => None,
        }
    }
}

/// Resolves a scenario's moments in order, in a single pass through its run.
pub(super) struct MomentSearch {
    pub times: Vec<MomentTime>,
    /// Whether the current moment's condition has been set as a breakpoint.
    is_armed: bool,
}

impl MomentSearch {
    pub(super) fn new(experiment: &Experiment) -> Self {
        Self { times: vec![MomentTime::Ahead; experiment.document().moments.len()], is_armed: false }
    }

    /// The time of the first moment found so far.
    pub(super) fn first_time(&self) -> Option<Nanos> {
        self.times.iter().find_map(|time| time.at())
    }

    /// Simulates about `event_budget` more events. Returns `true` once every moment is resolved.
    pub(super) fn advance(&mut self, experiment: &mut Experiment, event_budget: u64) -> bool {
        let Some(index) = self.times.iter().position(|time| *time == MomentTime::Ahead) else {
            return true;
        };
        self.times[index] = match experiment.document().moments[index].at {
            Some(time) => run_to_time(experiment, time.0, event_budget),
            None if self.is_armed => self.run_to_breakpoint(experiment, index, event_budget),
            None => self.arm_breakpoint(experiment, index),
        };
        !self.times.contains(&MomentTime::Ahead)
    }

    /// Sets the moment's condition as a breakpoint. Like the two `run_to_*` functions, this returns
    /// [`MomentTime::Ahead`] if the search for the moment has to continue.
    fn arm_breakpoint(&mut self, experiment: &mut Experiment, index: usize) -> MomentTime {
        let condition = experiment.document().moments[index].when.as_ref();
        let breakpoints = from_specs(experiment, condition.map_or(&[], slice::from_ref));
        self.is_armed = !breakpoints.is_empty();
        experiment.stop_conditions_mut().set_breakpoints(breakpoints);
        if self.is_armed { MomentTime::Ahead } else { MomentTime::Meaningless }
    }

    fn run_to_breakpoint(
        &mut self,
        experiment: &mut Experiment,
        index: usize,
        event_budget: u64,
    ) -> MomentTime {
        let next_fixed_time = experiment.document().moments[index + 1..].iter().find_map(|moment| moment.at);
        let deadline = next_fixed_time.map_or(experiment.duration(), |time| time.0);
        let has_stopped = experiment.advance(deadline, event_budget).done;
        let is_hit = experiment.stop_conditions_mut().take_hit().is_some();
        if !is_hit && !has_stopped {
            return MomentTime::Ahead;
        }
        self.is_armed = false;
        experiment.stop_conditions_mut().set_breakpoints(Vec::new());
        if is_hit { MomentTime::At(experiment.now()) } else { MomentTime::Never }
    }
}

fn run_to_time(experiment: &mut Experiment, time: u64, event_budget: u64) -> MomentTime {
    if !experiment.advance(time, event_budget).done {
        MomentTime::Ahead
    } else if experiment.now() >= time {
        MomentTime::At(time)
    } else {
        MomentTime::Never
    }
}
