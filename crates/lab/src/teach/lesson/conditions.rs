//! Goals that count from the start of their step: a condition on `increase(ID)` is about the growth of the metric `ID`.

use netsplit_scenario::lesson::Goal;
use netsplit_scenario::{BreakpointSpec, Scenario};

use crate::run::experiment::Experiment;

/// The id of the metric whose increase a condition is about.
#[must_use]
pub fn increasing_metric(condition: &BreakpointSpec) -> Option<&str> {
    condition.metric.as_deref()?.strip_prefix("increase(")?.strip_suffix(')')
}

/// The goal's conditions with totals in place of increases, for [`Experiment::set_goal`]. `start` is the run at the start
/// of the step, and `current` is the learner's run, whose settings also apply to the time before the step.
#[must_use]
pub fn absolute_conditions(goal: &Goal, start: &Scenario, current: &Scenario) -> Vec<BreakpointSpec> {
    let open = || Experiment::open(&Scenario { system: current.system.clone(), ..start.clone() }).ok();
    let has_increase = goal.when.iter().any(|condition| increasing_metric(condition).is_some());
    let Some(mut experiment) = has_increase.then(open).flatten() else { return goal.when.clone() };
    experiment.seek(start.view.cursor.map_or(0, |cursor| cursor.time.0));
    counted_from(&experiment, goal)
}

/// Like [`absolute_conditions`], for a run whose cursor is at the start of the step.
pub(crate) fn counted_from(experiment: &Experiment, goal: &Goal) -> Vec<BreakpointSpec> {
    let to_absolute = |condition: &BreakpointSpec| {
        let Some(id) = increasing_metric(condition) else { return condition.clone() };
        let base = experiment.condition_metric(id).unwrap_or(0.0);
        let [above, below] = [condition.above, condition.below].map(|limit| Some(limit? + base));
        BreakpointSpec { metric: Some(id.to_owned()), above, below, ..condition.clone() }
    };
    goal.when.iter().map(to_absolute).collect()
}
