//! Checks a lesson for its author: each solution must reach its goal within the rules, and must be necessary.

use netsplit_scenario::lesson::{Lesson, Solution};
use netsplit_scenario::{Problems, Scenario, json, to_value};
use netsplit_sim::time::Nanos;

use super::increasing_metric;
use crate::catalog::ids::StringId;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::run::breakpoints::PromiseOutcome;
use crate::run::breakpoints::evaluate::condition_holds;
use crate::run::breakpoints::goal::counted_from_cursor;
use crate::run::breakpoints::{from_specs, metric_value};
use crate::run::experiment::Experiment;
use crate::teach::lesson::edits::learner_edits;
use crate::teach::lesson::solve::{SolvedRun, scenario_at_step, solve};
use crate::teach::lesson::{Tools, tools};

const MAX_WORDS_PER_STEP: usize = 90;

/// The result of validating one step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepReport {
    /// The simulated time at which the step begins.
    pub opens: Nanos,
    /// The simulated time at which the solution reaches the goal, if it does.
    pub reached: Option<Nanos>,
    /// One sentence for each problem with the step. Empty if the step is valid.
    pub problems: Vec<String>,
}

/// Plays every step with its reference solution, and returns one report for each.
pub fn validate_lesson(document: &Scenario, lesson: &Lesson) -> Vec<StepReport> {
    (0..lesson.steps.len()).map(|step_index| validate_step(document, lesson, step_index)).collect()
}

/// Returns a warning for each of a step's conditions that already holds when the step begins. That is no error, because
/// the learner may have to keep it true.
pub fn step_warnings(document: &Scenario, lesson: &Lesson, step_index: usize) -> Vec<String> {
    let Some(goal) = lesson.steps.get(step_index).and_then(|step| step.goal.as_ref()) else {
        return Vec::new();
    };
    let Some(scenario) = scenario_at_step(document, lesson, step_index) else { return Vec::new() };
    let Ok(mut start) = Experiment::open(&scenario) else { return Vec::new() };
    start.seek_to_opening();
    let mut warnings = Vec::new();
    for (written, absolute) in goal.when.iter().zip(counted_from_cursor(&start, &goal.when)) {
        // These conditions are limits that the learner has to stay within, so they are meant to hold at the start.
        let is_limit = increasing_metric(written).is_some()
            || written.is.as_deref().and_then(PromiseOutcome::from_id) == Some(PromiseOutcome::Kept)
            || written.answered.is_some();
        let holds = written.at.is_some_and(|time| time.0 <= start.now())
            || from_specs(&start, &[absolute]).iter().any(|condition| condition_holds(&start, &condition.at));
        if holds && !is_limit {
            let mut args = vec![("condition", json::compact(&to_value(written)))];
            let id = match written.metric.as_ref().and_then(|id| Some((id, metric_value(&start, id)?))) {
                Some((id, value)) => {
                    args.extend([
                        ("metric", id.clone()),
                        ("value", ((value * 1e3).round() / 1e3).to_string()),
                    ]);
                    "lesson-check-holds-metric"
                }
                None => "lesson-check-holds",
            };
            warnings.push(translate(id, &args));
        }
    }
    warnings
}

fn validate_step(document: &Scenario, lesson: &Lesson, step_index: usize) -> StepReport {
    let mut report = StepReport::default();
    let word_count = lesson.steps[step_index].text.split_whitespace().count();
    if word_count > MAX_WORDS_PER_STEP {
        let args = [("count", word_count.to_string()), ("most", MAX_WORDS_PER_STEP.to_string())];
        report.problems.push(translate("lesson-check-long", &args));
    }
    let Some(scenario) = scenario_at_step(document, lesson, step_index) else {
        report.problems.push(translate("lesson-check-before", &[]));
        return report;
    };
    if let Err(problems) = play_step(&mut report, &scenario, lesson, step_index) {
        report.problems.extend(problems.list.iter().map(ToString::to_string));
    }
    report
}

/// Plays a step from its starting `scenario`, and adds the findings to `report`.
fn play_step(
    report: &mut StepReport,
    scenario: &Scenario,
    lesson: &Lesson,
    step_index: usize,
) -> Result<(), Problems> {
    let open_at_start = || -> Result<Experiment, Problems> {
        let mut experiment = Experiment::open(scenario)?;
        experiment.seek_to_opening();
        Ok(experiment)
    };
    let experiment = open_at_start()?;
    report.opens = experiment.now();
    let Some(goal) = &lesson.steps[step_index].goal else { return Ok(()) };

    let initial = experiment.document().clone();
    let SolvedRun { experiment: solved, goal_met_at: met_at } = solve(experiment, goal, &goal.solution)?;
    report.reached = met_at;
    if met_at.is_none() {
        report.problems.push(translate("lesson-check-never", &[]));
    }
    let Tools { unlocked: unlocked_tools, .. } = tools(lesson, step_index);
    report.problems.extend(learner_edits(&initial, solved.document()).rule_violation(&unlocked_tools, goal));

    let no_intervention = Solution::default();
    if goal.solution != no_intervention {
        // A goal that is met without the learner's help teaches nothing.
        if let SolvedRun { goal_met_at: Some(time), .. } = solve(open_at_start()?, goal, &no_intervention)? {
            report.problems.push(translate("lesson-check-alone", &[("time", format_time(time))]));
        }
    } else if met_at == Some(report.opens) {
        // The learner only has to watch, but there is nothing left to wait for.
        report.problems.push(translate("lesson-check-already", &[]));
    }
    Ok(())
}
