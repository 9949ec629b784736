//! Goals: sets of conditions that stop a run the first time they all hold together.

use netsplit_scenario::BreakpointSpec;
use netsplit_sim::time::Nanos;

use crate::run::breakpoints::evaluate::{Step, condition_holds, due_time, has_occurred, may_have_changed};
use crate::run::breakpoints::spec::from_specs;
use crate::run::breakpoints::{StopCondition, metric_value};
use crate::run::experiment::Experiment;

/// Tracks progress toward a goal. An occurrence, such as the arrival of a message, counts as true once it has
/// happened.
#[derive(Clone, Debug)]
pub(crate) struct GoalTracker {
    conditions: Vec<StopCondition>,
    /// For each condition, the time since which it has been true, or `None` if it is false.
    true_since: Vec<Option<Nanos>>,
    /// The time at which all conditions first held together.
    pub met_at: Option<Nanos>,
}

impl GoalTracker {
    pub(crate) fn new(conditions: Vec<StopCondition>) -> Self {
        Self { true_since: vec![None; conditions.len()], conditions, met_at: None }
    }

    pub(crate) fn is_pending(&self) -> bool {
        self.met_at.is_none()
    }

    /// Whether each condition holds.
    pub(crate) fn progress(&self) -> impl Iterator<Item = bool> {
        self.true_since.iter().map(Option::is_some)
    }

    /// Forgets any progress that was made after `time`.
    pub(crate) fn rewind(&mut self, time: Nanos) {
        for since in self.true_since.iter_mut().chain([&mut self.met_at]) {
            *since = since.filter(|since| *since <= time);
        }
    }

    /// Reevaluates all conditions after the cursor has jumped. Returns whether that meets the goal.
    pub(crate) fn arm(&mut self, experiment: &Experiment) -> bool {
        let now = experiment.now();
        for (condition, since) in self.conditions.iter().zip(&mut self.true_since) {
            *since = match condition {
                // An occurrence cannot be tested afterward, so keep it if it lies in the past.
                StopCondition::Event { .. } | StopCondition::Message(_) => {
                    since.filter(|since| *since <= now)
                }
                StopCondition::At(time) => (*time <= now).then_some(*time),
                _ => {
                    condition_holds(experiment, condition).then(|| since.map_or(now, |since| since.min(now)))
                }
            };
        }
        self.mark_if_met(now)
    }

    /// Updates the conditions after a step. Returns whether that meets the goal.
    pub(crate) fn update(&mut self, experiment: &Experiment, step: &Step<'_>) -> bool {
        let now = experiment.now();
        for (condition, since) in self.conditions.iter().zip(&mut self.true_since) {
            if may_have_changed(experiment, condition, step) {
                *since = condition_holds(experiment, condition).then(|| since.unwrap_or(now));
            } else if since.is_none() && has_occurred(experiment, condition, step) {
                *since = Some(now);
            }
        }
        self.mark_if_met(now)
    }

    fn mark_if_met(&mut self, now: u64) -> bool {
        let is_newly_met = self.is_pending() && self.true_since.iter().all(Option::is_some);
        if is_newly_met {
            self.met_at = Some(now);
        }
        is_newly_met
    }

    /// The next time at which a condition must be evaluated even if no event happens.
    pub(crate) fn next_check_time(&self, experiment: &Experiment) -> Nanos {
        self.conditions.iter().map(|condition| due_time(experiment, condition)).min().unwrap_or(u64::MAX)
    }
}

/// The id of the metric whose increase a condition is about.
pub fn increasing_metric(condition: &BreakpointSpec) -> Option<&str> {
    condition.metric.as_deref()?.strip_prefix("increase(")?.strip_suffix(')')
}

/// Replaces the conditions on increases since the cursor with conditions on totals.
pub(crate) fn counted_from_cursor(
    experiment: &Experiment,
    conditions: &[BreakpointSpec],
) -> Vec<BreakpointSpec> {
    let to_absolute = |condition: &BreakpointSpec| {
        let Some(id) = increasing_metric(condition) else { return condition.clone() };
        let base = metric_value(experiment, id).unwrap_or(0.0);
        let [above, below] = [condition.above, condition.below].map(|limit| Some(limit? + base));
        BreakpointSpec { metric: Some(id.to_owned()), above, below, ..condition.clone() }
    };
    conditions.iter().map(to_absolute).collect()
}

/// Makes [`Experiment::advance`] stop the first time that all of `conditions` hold together. A metric such as
/// `increase(ok)` counts from the cursor.
///
/// Clears the goal and returns `None` if the list is empty, or if it names a node or message that the run
/// does not have.
pub fn set_goal(experiment: &mut Experiment, conditions: &[BreakpointSpec]) -> Option<()> {
    let resolved = from_specs(experiment, &counted_from_cursor(experiment, conditions));
    let is_valid = resolved.len() == conditions.len() && !conditions.is_empty();
    experiment.stop_conditions.goal =
        is_valid.then(|| GoalTracker::new(resolved.into_iter().map(|breakpoint| breakpoint.at).collect()));
    is_valid.then_some(())
}
