//! Chooses the moment that the thumbnail of a story, a lesson or any other scenario shows.

use netsplit_scenario::lesson::{Lesson, Step};
use netsplit_scenario::{Problems, Scenario};

use super::stills::{Still, representative_run};
use crate::present::design::outline;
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

/// Returns the stage that a thumbnail is cropped from: a lesson's decisive step, or else the
/// [representative one](super::representative_still).
///
/// # Errors
/// Returns all validation problems if the scenario is invalid.
pub fn thumbnail_still(scenario: &Scenario) -> Result<Still, Problems> {
    let (experiment, mut still) = if let Some((experiment, subjects)) = decisive_step(scenario) {
        let mut still = Still::new(&experiment, None);
        still.spotlight.subjects = subjects;
        (experiment, still)
    } else {
        let (experiment, moment) = representative_run(scenario)?;
        let still = Still::new(&experiment, moment);
        (experiment, still)
    };
    outline::reduce_to_parts(&experiment, &mut still.snapshot, &still.spotlight, &mut still.messages);
    Ok(still)
}

/// Returns the run at a lesson's decisive step, and the step's subjects.
fn decisive_step(document: &Scenario) -> Option<(Experiment, Vec<String>)> {
    let lesson = from_scenario(document)?;
    let (step, experiment) =
        opening_incident(document, &lesson).or_else(|| last_intervention(document, &lesson))?;
    // A step can point only at nodes, but it may be about their data, so the board joins its subjects.
    let board = (!step.look_at.is_empty()).then(|| "board".to_owned());
    Some((experiment, step.look_at.iter().cloned().chain(board).collect()))
}

/// Returns the first step and its opening, if a fault has occurred by then.
fn opening_incident<'a>(document: &Scenario, lesson: &'a Lesson) -> Option<(&'a Step, Experiment)> {
    let step = lesson.steps.first()?;
    let is_incident = step.run.is_empty() && document.faults.iter().any(|fault| Some(fault.at) < step.at);
    if !is_incident {
        return None;
    }
    Some((step, open_step(document, lesson, 0)?))
}

/// Returns the last step that is solved with a fault or an action, or else the last one with a goal, and the run at that
/// goal. Many lessons open with the same healthy cluster, and differ in what the learner does to it.
fn last_intervention<'a>(document: &Scenario, lesson: &'a Lesson) -> Option<(&'a Step, Experiment)> {
    let intervenes = |step: &Step| {
        step.goal
            .as_ref()
            .is_some_and(|goal| !goal.solution.faults.is_empty() || !goal.solution.actions.is_empty())
    };
    let steps = || lesson.steps.iter();
    let index = steps().rposition(intervenes).or_else(|| steps().rposition(|step| step.goal.is_some()))?;
    let step = &lesson.steps[index];
    let goal = step.goal.as_ref()?;
    let (mut experiment, reached_at) =
        solve(open_step(document, lesson, index)?, goal, &goal.solution).ok()?;
    experiment.seek(step.evidence_time().map(|time| time.0).or(reached_at)?);
    Some((step, experiment))
}

fn open_step(document: &Scenario, lesson: &Lesson, index: usize) -> Option<Experiment> {
    let mut experiment = Experiment::open(&scenario_at_step(document, lesson, index)?).ok()?;
    experiment.seek_to_opening();
    Some(experiment)
}
