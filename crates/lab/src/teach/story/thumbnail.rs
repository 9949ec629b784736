//! Chooses the moment that the thumbnail of a story, a lesson or any other scenario shows.

use netsplit_scenario::lesson::Step;
use netsplit_scenario::{Problems, Scenario};

use super::stills::{Still, representative_still};
use crate::present::export::card;
use crate::run::experiment::Experiment;
use crate::teach::lesson::{from_scenario, scenario_at_step, solve};

/// Returns a scenario's thumbnail as an SVG `<symbol>` with the given id, on a line of its own.
///
/// # Errors
/// Returns all validation problems if the scenario is invalid.
pub fn thumbnail_symbol(id: &str, scenario: &Scenario) -> Result<String, Problems> {
    let still = thumbnail_still(scenario)?;
    let thumbnail = card::thumbnail_of_subjects(&still.snapshot, &still.spotlight, &still.messages);
    Ok(format!("<symbol id=\"{id}\" viewBox=\"0 0 {} {}\">{thumbnail}</symbol>\n", card::WIDTH, card::HEIGHT))
}

/// Returns the stage that a thumbnail is cropped from: a lesson's decisive step, or else the [`representative_still`].
///
/// # Errors
/// Returns all validation problems if the scenario is invalid.
pub fn thumbnail_still(scenario: &Scenario) -> Result<Still, Problems> {
    decisive_step(scenario).map_or_else(|| representative_still(scenario), Ok)
}

/// Returns the stage at the goal of a lesson's decisive step, with the spotlight on the nodes that the step points out.
///
/// Many lessons open with the same healthy cluster, and differ in what the learner does to it. The decisive step is
/// therefore the last one that is solved with a fault or an action, or else the last one with a goal.
fn decisive_step(document: &Scenario) -> Option<Still> {
    let lesson = from_scenario(document)?;
    let intervenes = |step: &Step| {
        step.goal.as_ref().is_some_and(|goal| !goal.solution.faults.is_empty() || !goal.solution.actions.is_empty())
    };
    let steps = || lesson.steps.iter();
    let index = steps().rposition(intervenes).or_else(|| steps().rposition(|step| step.goal.is_some()))?;
    let (step, mut experiment) =
        (&lesson.steps[index], Experiment::open(&scenario_at_step(document, &lesson, index)?).ok()?);
    experiment.seek_to_opening();
    let goal = step.goal.as_ref()?;
    let (mut experiment, reached_at) = solve(experiment, goal, &goal.solution).ok()?;
    experiment.seek(step.evidence_time().map(|time| time.0).or(reached_at)?);
    let mut still = Still::new(&experiment, None);
    still.spotlight.subjects.clone_from(&step.look_at);
    Some(still)
}
