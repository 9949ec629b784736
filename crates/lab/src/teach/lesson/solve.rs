//! A goal's solution, done as a hand would.

use netsplit_scenario::document::View;
use netsplit_scenario::lesson::{Goal, Lesson, Solution};
use netsplit_scenario::{Action, Fault, Problem, Problems, Scenario};
use netsplit_sim::small;

use crate::run::experiment::Experiment;
use crate::teach::lesson::{opening_scenario, opening_step};

/// What a hand does.
enum Deed<'a> {
    Break(&'a Fault),
    Act(&'a Action),
    Heal,
}

/// Does what a solution says, in a run that stands where the step opens, and goes on until the goal is reached or the run ends.
/// Gives the run, and when the goal was reached (ns).
///
/// # Errors
/// What of the solution cannot be done, and conditions that are about something that the run does not have.
pub fn solve(
    mut x: Experiment,
    goal: &Goal,
    solution: &Solution,
) -> Result<(Experiment, Option<u64>), Problems> {
    let from = x.now();
    if let Some(system) = &solution.system {
        let document = x.document().clone();
        x = Experiment::open(&Scenario { system: system.clone(), view: View::default(), ..document })?;
        x.seek(from);
    }
    if x.set_goal(&goal.when).is_none() {
        let accepted = "a number, a state, a kind of message of this system";
        return Err(Problems::one(Problem::new("unknown_name", "goal.when", "problem-not-there", accepted)));
    }
    let faults = solution.faults.iter().map(|fault| (fault.at.0, Deed::Break(fault)));
    let actions = solution.actions.iter().map(|action| (action.at.0, Deed::Act(action)));
    let heal = solution.heal.iter().map(|at| (at.0, Deed::Heal));
    let mut deeds: Vec<(u64, Deed<'_>)> = faults.chain(actions).chain(heal).collect();
    small::sort_by_key(&mut deeds, |deed| deed.0);
    for (after, deed) in deeds {
        go(&mut x, from.saturating_add(after));
        if x.stop_conditions().goal_met_at().is_some() {
            break;
        }
        match deed {
            Deed::Break(fault) => drop(x.inject(fault.clone())?),
            Deed::Act(action) => drop(x.inject_action(action.clone())?),
            Deed::Heal => {
                let now = x.now();
                let faults = x.document().faults.iter().enumerate();
                let lasts = |fault: &Fault| fault.lasts.is_none_or(|lasts| fault.at.0 + lasts.0 > now);
                let active = faults.filter(|(_, fault)| fault.at.0 <= now && lasts(fault));
                let active: Vec<usize> = active.map(|(index, _)| index).collect();
                active.into_iter().for_each(|index| x.end_fault(index));
            }
        }
    }
    let end = x.duration();
    go(&mut x, end);
    let came = x.stop_conditions().goal_met_at();
    Ok((x, came))
}

fn go(x: &mut Experiment, until: u64) {
    while !x.advance(until, u64::MAX).done {}
}

/// The run as a step finds it: its own, or the one that the steps before it have left, done as their solutions say. Nothing where
/// these do not lead there.
#[must_use]
pub fn scenario_at_step(file: &Scenario, lesson: &Lesson, step: usize) -> Option<Scenario> {
    let from = opening_step(lesson, step);
    let opened = opening_scenario(file, lesson, from)?;
    if from == step {
        return Some(opened);
    }
    let mut x = Experiment::open(&opened).ok()?;
    x.seek_to_opening();
    for goal in lesson.steps.get(from..step)?.iter().filter_map(|step| step.goal.as_ref()) {
        let (next, came) = solve(x, goal, &goal.solution).ok()?;
        came?;
        x = next;
    }
    Some(x.scenario())
}
