//! Chooses the moment that the thumbnail of a story, a lesson or any other scenario shows.

use netsplit_scenario::lesson::{Lesson, Step};
use netsplit_scenario::{Problems, Scenario};
use netsplit_stage::svg::escape;

use super::stills::{Still, representative_run};
use crate::i18n::text::{invariant_name, translate};
use crate::present::design::outline;
use crate::present::export::card;
use crate::present::narration::{self, CaptionKind};
use crate::run::experiment::Experiment;
use crate::teach::lesson::SolvedRun;
use crate::teach::lesson::{from_scenario, scenario_at_step, solve};

/// The number of times that the search for a violation stops to check, and the checker's budget for each.
const SEARCH_STEPS: u64 = 20;
const CHECKER_STEPS: u64 = 200_000;
/// The number of characters in three lines of a card.
const MAX_OUTCOME_LENGTH: usize = 100;

/// Returns a scenario's thumbnail as an SVG `<symbol>` with the given id, on a line of its own. Its `<title>` is the outcome.
///
/// # Errors
/// Returns all validation problems if the scenario is invalid.
pub fn thumbnail_symbol(id: &str, scenario: &Scenario) -> Result<String, Problems> {
    let still = thumbnail_still(scenario)?;
    let thumbnail = card::thumbnail_of_subjects(&still.snapshot, &still.spotlight, &still.messages);
    let width = card::WIDTH;
    let height = card::HEIGHT;
    let outcome = escape(&still.caption);
    Ok(format!(
        "<symbol id=\"{id}\" viewBox=\"0 0 {width} {height}\"><title>{outcome}</title>{thumbnail}</symbol>\n"
    ))
}

/// Returns the stage that a thumbnail is cropped from: a lesson's decisive step, the first violation of a run without a story,
/// or else the [representative one](super::representative_still). Its caption is the outcome.
///
/// # Errors
/// Returns all validation problems if the scenario is invalid.
pub fn thumbnail_still(scenario: &Scenario) -> Result<Still, Problems> {
    let (experiment, mut still) =
        if let Some((experiment, subjects)) = decisive_step(scenario).or_else(|| first_violation(scenario)) {
            let mut still = Still::new(&experiment, None);
            still.spotlight.subjects = subjects;
            (experiment, still)
        } else {
            let (experiment, moment) = representative_run(scenario)?;
            let still = Still::new(&experiment, moment);
            (experiment, still)
        };
    outline::reduce_to_parts(&experiment, &mut still.snapshot, &still.spotlight, &mut still.messages);
    still.caption = match &scenario.ending {
        Some(ending) if !ending.headline.is_empty() => ending.headline.clone(),
        // The caption would give a challenge's solution away.
        _ if from_scenario(scenario).is_some_and(|lesson| lesson.after.is_some()) => {
            effect_on_clients(&experiment)
        }
        _ => outcome(&experiment),
    };
    Ok(still)
}

/// Returns the name of the latest violation, or else the state of the service.
fn effect_on_clients(experiment: &Experiment) -> String {
    let invariant = experiment.recorder.invariant_violations.last().map(|it| it.violation.invariant);
    let anomaly = experiment.checks().consistency().filter(|verdict| verdict.violations > 0);
    let violation = invariant.map(|id| translate("summary-violated", &[("what", invariant_name(id))]));
    violation.or(anomaly.map(|it| it.title)).unwrap_or_else(|| narration::service(experiment).detail)
}

/// Returns the first sentence of the live caption, or the name of the violation if that sentence is too long for a card.
fn outcome(experiment: &Experiment) -> String {
    let caption = narration::caption(experiment);
    let sentence = caption.statement.text.split(". ").next().unwrap_or_default().trim_end_matches('.');
    let is_long_violation =
        caption.kind == CaptionKind::Violation && sentence.chars().count() > MAX_OUTCOME_LENGTH;
    if is_long_violation { effect_on_clients(experiment) } else { sentence.to_owned() }
}

/// Returns a run that has no story at its first violation, and the nodes that violated an invariant.
fn first_violation(scenario: &Scenario) -> Option<(Experiment, Vec<String>)> {
    let is_plain = scenario.moments.is_empty() && from_scenario(scenario).is_none();
    let mut scenario = is_plain.then(|| scenario.clone())?;
    scenario.view.readable_names = true;
    let mut experiment = Experiment::open(&scenario).ok()?;
    let (time, nodes) = (1..=SEARCH_STEPS).find_map(|step| {
        experiment.seek(experiment.duration() / SEARCH_STEPS * step);
        experiment.run_checker(CHECKER_STEPS);
        let invariant = experiment.recorder.invariant_violations.first();
        let anomaly = || Some((experiment.checks().violations().first()?.time, Vec::new()));
        invariant.map(|it| (it.time, it.violation.nodes.clone())).or_else(anomaly)
    })?;
    experiment.seek(time);
    let subjects = nodes.iter().map(|node| experiment.node_name(node.0)).collect();
    Some((experiment, subjects))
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
    let SolvedRun { mut experiment, goal_met_at: reached_at } =
        solve(open_step(document, lesson, index)?, goal, &goal.solution).ok()?;
    experiment.seek(step.evidence_time().map(|time| time.0).or(reached_at)?);
    Some((step, experiment))
}

fn open_step(document: &Scenario, lesson: &Lesson, index: usize) -> Option<Experiment> {
    let mut experiment = Experiment::open(&scenario_at_step(document, lesson, index)?).ok()?;
    experiment.seek_to_opening();
    Some(experiment)
}
