//! Goals: sets of conditions that stop a run the first time they all hold together.

use netsplit_scenario::BreakpointSpec;
use netsplit_sim::history::Observation;

use crate::run::breakpoints::StopCondition;
use crate::run::breakpoints::evaluate::{condition_holds, due_time, has_occurred, may_have_changed};
use crate::run::breakpoints::spec::from_specs;
use crate::run::experiment::Experiment;

/// Conditions that are waited for together: the run stops once all of them hold at the same instant. What is over as soon as it
/// has happened has happened from then on.
#[derive(Clone, Debug)]
pub(crate) struct GoalTracker {
    all: Vec<StopCondition>,
    /// Since when each of them holds (ns).
    since: Vec<Option<u64>>,
    /// When all of them did, for the first time (ns).
    pub met_at: Option<u64>,
}

impl GoalTracker {
    pub(crate) fn new(all: Vec<StopCondition>) -> Self {
        Self { since: vec![None; all.len()], all, met_at: None }
    }

    /// They are still waited for.
    pub(crate) fn is_pending(&self) -> bool {
        self.met_at.is_none()
    }

    /// Which of them hold.
    pub(crate) fn progress(&self) -> impl Iterator<Item = bool> {
        self.since.iter().map(Option::is_some)
    }

    /// What was so after an instant (ns) is none any more: the run goes on otherwise from there.
    pub(crate) fn rewind(&mut self, to: u64) {
        self.since.iter_mut().chain([&mut self.met_at]).for_each(|at| *at = at.filter(|at| *at <= to));
    }

    /// Before the run goes on from somewhere else; true where all hold.
    pub(crate) fn arm(&mut self, x: &Experiment) -> bool {
        let now = x.now();
        for (at, since) in self.all.iter().zip(&mut self.since) {
            *since = match at {
                StopCondition::Event(..) | StopCondition::Message(_) => since.filter(|since| *since <= now),
                StopCondition::At(at) => (*at <= now).then_some(*at),
                _ => condition_holds(x, at).then(|| since.map_or(now, |since| since.min(now))),
            };
        }
        self.settle(now)
    }

    /// After an event, or at an instant, as [`find_hit`](crate::run::breakpoints::evaluate::find_hit); true where all of them hold now.
    pub(crate) fn update(&mut self, x: &Experiment, before: (u64, u64), heard: &[Observation]) -> bool {
        for (at, since) in self.all.iter().zip(&mut self.since) {
            if may_have_changed(x, at, before) {
                *since = condition_holds(x, at).then(|| since.unwrap_or(x.now()));
            } else if since.is_none() && has_occurred(x, at, before, heard) {
                *since = Some(x.now());
            }
        }
        self.settle(x.now())
    }

    fn settle(&mut self, now: u64) -> bool {
        let met = self.met_at.is_none() && self.since.iter().all(Option::is_some);
        if met {
            self.met_at = Some(now);
        }
        met
    }

    /// The next instant at which one of them is to be looked at.
    pub(crate) fn next_check_time(&self, x: &Experiment) -> u64 {
        self.all.iter().map(|at| due_time(x, at)).min().unwrap_or(u64::MAX)
    }
}

impl Experiment {
    /// Has [`Experiment::advance`] stop once all of this holds at the same instant; nothing where it is about something that the
    /// run does not have.
    pub fn set_goal(&mut self, all: &[BreakpointSpec]) -> Option<()> {
        let found = from_specs(self, all);
        let whole = found.len() == all.len() && !all.is_empty();
        self.stop_conditions.goal =
            whole.then(|| GoalTracker::new(found.into_iter().map(|point| point.at).collect()));
        whole.then_some(())
    }
}
