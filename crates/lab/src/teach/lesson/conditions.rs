//! Goals that count from the start of their step: a condition on `increase(ID)` is about the growth of the metric `ID`.

use netsplit_scenario::lesson::Goal;
use netsplit_scenario::{BreakpointSpec, Scenario};

use crate::run::breakpoints::goal::{counted_from_cursor, increasing_metric};
use crate::run::experiment::Experiment;

/// The goal's conditions with totals in place of increases, for [`set_goal`](crate::run::breakpoints::set_goal). `start` is the run at the start
/// of the step, and `current` is the learner's run, whose settings also apply to the time before the step.
pub fn absolute_conditions(goal: &Goal, start: &Scenario, current: &Scenario) -> Vec<BreakpointSpec> {
    if !goal.when.iter().any(|condition| increasing_metric(condition).is_some()) {
        return goal.when.clone();
    }
    let mut scenario = start.clone();
    scenario.copy_system_from(current);
    let Ok(mut experiment) = Experiment::open(&scenario) else { return goal.when.clone() };
    experiment.seek(start.view.cursor.map_or(0, |cursor| cursor.time.0));
    counted_from_cursor(&experiment, &goal.when)
}
