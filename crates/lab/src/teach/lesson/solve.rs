//! Applies a goal's reference solution to a run, through the same calls that a learner's clicks would make.

use netsplit_scenario::document::View;
use netsplit_scenario::lesson::{Goal, Lesson, Solution};
use netsplit_scenario::{Action, Fault, Problem, Problems, Scenario};
use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use crate::run::breakpoints::set_goal;
use crate::run::experiment::Experiment;
use crate::teach::lesson::{opening_scenario, opening_step};

/// One of the things that a solution does to the run.
enum Intervention<'a> {
    InjectFault(&'a Fault),
    PerformAction(&'a Action),
    HealAll,
}

/// A run to which a solution has been applied.
pub struct SolvedRun {
    pub experiment: Experiment,
    pub goal_met_at: Option<Nanos>,
}

/// Applies `solution` and runs until the goal is met or the run ends. The times in the solution are relative
/// to the experiment's cursor, which must be at the start of the step.
///
/// Returns the experiment, and the time at which the goal was met, if it was.
///
/// # Errors
/// Fails if part of the solution is invalid, or if the goal names something that the system does not have.
pub fn solve(mut experiment: Experiment, goal: &Goal, solution: &Solution) -> Result<SolvedRun, Problems> {
    let start = experiment.now();
    if let Some(system) = &solution.system {
        let mut scenario = Scenario { view: View::default(), ..experiment.document().clone() };
        scenario.replace_system(system.clone());
        experiment = Experiment::open(&scenario)?;
        experiment.seek(start);
    }
    // From here on, the run watches for the goal.
    if set_goal(&mut experiment, &goal.when).is_none() {
        let accepted = "one of this system's metrics, node states or message types";
        return Err(Problems::one(Problem::new("unknown_name", "goal.when", "problem-not-there", accepted)));
    }
    for (delay, intervention) in interventions(solution) {
        run_until(&mut experiment, start.saturating_add(delay));
        if experiment.stop_conditions().goal_met_at().is_some() {
            break;
        }
        match intervention {
            Intervention::InjectFault(fault) => _ = experiment.inject(fault.clone())?,
            Intervention::PerformAction(action) => _ = experiment.edit().inject_action(action.clone())?,
            Intervention::HealAll => end_active_faults(&mut experiment),
        }
    }
    let end = experiment.duration();
    run_until(&mut experiment, end);
    let met_at = experiment.stop_conditions().goal_met_at();
    Ok(SolvedRun { experiment, goal_met_at: met_at })
}

/// A solution's interventions in time order, each with its delay from the start of the step.
fn interventions(solution: &Solution) -> Vec<(Nanos, Intervention<'_>)> {
    let faults = solution.faults.iter().map(|fault| (fault.at.0, Intervention::InjectFault(fault)));
    let actions = solution.actions.iter().map(|action| (action.at.0, Intervention::PerformAction(action)));
    let heal = solution.heal.iter().map(|delay| (delay.0, Intervention::HealAll));
    let mut interventions: Vec<_> = faults.chain(actions).chain(heal).collect();
    small::sort_by_key(&mut interventions, |(delay, _)| *delay);
    interventions
}

fn end_active_faults(experiment: &mut Experiment) {
    for fault in experiment.active_faults() {
        experiment.edit().end_fault(fault.index);
    }
}

fn run_until(experiment: &mut Experiment, time: u64) {
    let unlimited_budget = u64::MAX;
    while !experiment.advance(time, unlimited_budget).done {}
}

/// The scenario at the start of a step. If the step continues an earlier run, this applies the solutions of
/// the steps in between, and returns `None` if one of them does not reach its goal.
pub fn scenario_at_step(document: &Scenario, lesson: &Lesson, step_index: usize) -> Option<Scenario> {
    let opening_index = opening_step(lesson, step_index);
    let scenario = opening_scenario(document, lesson, opening_index)?;
    if opening_index == step_index {
        return Some(scenario);
    }
    let mut experiment = Experiment::open(&scenario).ok()?;
    experiment.seek_to_opening();
    for goal in lesson.steps.get(opening_index..step_index)?.iter().filter_map(|step| step.goal.as_ref()) {
        let Ok(SolvedRun { experiment: solved, goal_met_at: Some(_) }) =
            solve(experiment, goal, &goal.solution)
        else {
            return None;
        };
        experiment = solved;
    }
    Some(experiment.scenario())
}
