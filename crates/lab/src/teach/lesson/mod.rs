//! Plays lessons and challenges.
//!
//! A lesson is a scenario whose `lesson` field has steps; [`netsplit_scenario::lesson`] describes the format.
//! Each step either *opens* a fresh run or continues the run of the previous step. Functions here take the
//! scenario that contains the lesson as `document`.
//!
//! - [`opening_scenario`] and [`tools`]: the run that a step opens, and what the learner may do in it.
//! - [`learner_edits`]: what the learner has changed, and whether the rules allow it.
//! - [`solve()`] and [`scenario_at_step`]: apply the reference solutions as a learner would.
//! - [`Attempt`], [`Submission`] and [`grade()`]: save a learner's work, hand it in as a link, and replay it.
//! - [`scorm_package`]: packages a lesson for a learning platform.
//! - [`validate_lesson`] and [`alternative_solutions`]: checks for the author of a lesson.
//!
//! A *tool* is a kind of fault or action that the learner may use, or "heal" or "settings".

mod alternatives;
mod attempt;
mod conditions;
mod design;
mod edits;
mod grade;
mod identity;
mod saved_run;
mod scorm;
mod solve;
mod submission;
mod validate;

use netsplit_scenario::document::{Cursor, View};
use netsplit_scenario::{Scenario, from_value, lesson, to_value};
use serde_json::{Map, Value};

pub use crate::run::breakpoints::goal::increasing_metric;
pub use alternatives::alternative_solutions;
pub use attempt::{Attempt, FirstTryScore, StepRecord};
pub use conditions::absolute_conditions;
pub use edits::{LearnerEdits, learner_edits};
pub use grade::{StepGrade, grade};
pub use identity::{built_in, built_in_id, content_hash, rules_hash, text_hash};
pub use netsplit_scenario::lesson::{Answer, Goal, Lesson, Solution, Step, for_grading, from_scenario};
pub use saved_run::{SavedRun, earliest_goal_time};
pub use scorm::{scorm_package, scorm_package_for_page};
pub use solve::{SolvedRun, scenario_at_step, solve};
pub use submission::{RESULT_PARAMETER, Submission};
pub use validate::{step_warnings, validate_lesson};

/// The scenario that a step opens. Returns `None` if the step continues the run of the previous step.
pub fn opening_scenario(document: &Scenario, lesson: &Lesson, step_index: usize) -> Option<Scenario> {
    let step = lesson.steps.get(step_index)?;
    if step_index > 0 && !opens_run(step) {
        return None;
    }
    let Value::Object(fields) = to_value(document) else { return None };
    // A step's `run` stays in effect until a later step replaces it.
    let latest_run = lesson.steps[..=step_index].iter().map(|step| &step.run).rfind(|run| !run.is_empty());
    let overrides: Map<String, Value> = latest_run
        .map(|run| run.iter().map(|(name, value)| (name.clone(), value.clone())).collect())
        .unwrap_or_default();
    let mut scenario: Scenario =
        from_value(&Value::Object(lesson::step_document(&fields, &overrides))).ok()?;
    scenario.view =
        View { cursor: step.at.map(|time| Cursor { time, events: 0 }), ..document.view.cleared() };
    Some(scenario)
}

/// A run as JSON, with a design's parts under `system`, so that [`lesson::RUN_FIELDS`] covers them.
fn run_as_json(run: &Scenario) -> Map<String, Value> {
    let Value::Object(fields) = to_value(run) else { return Map::new() };
    lesson::step_document(&fields, &Map::new())
}

/// The index of the step that opened the run used by `step_index`, which may be that step itself.
pub fn opening_step(lesson: &Lesson, step_index: usize) -> usize {
    lesson.steps.iter().take(step_index + 1).rposition(opens_run).unwrap_or(0)
}

fn opens_run(step: &Step) -> bool {
    // `at` is the time at which the run opens, and `run` overrides fields of the document.
    step.at.is_some() || !step.run.is_empty()
}

/// The tools of a lesson's step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tools<'a> {
    /// All that are unlocked so far.
    pub unlocked: Vec<&'a str>,
    /// Those that this step unlocks.
    pub new: Vec<&'a str>,
}

/// The tools that the learner may use in a step. In
/// a lesson with a single step, no tool counts as new.
pub fn tools(lesson: &Lesson, step_index: usize) -> Tools<'_> {
    let mut unlocked: Vec<&str> = Vec::new();
    let mut newly_unlocked: Vec<&str> = Vec::new();
    for step in lesson.steps.iter().take(step_index + 1) {
        newly_unlocked.clear();
        for tool in &step.tools {
            if let Some(locked) = tool.strip_prefix(lesson::LOCK_PREFIX) {
                unlocked.retain(|other| *other != locked);
            } else if !unlocked.contains(&tool.as_str()) {
                unlocked.push(tool);
                newly_unlocked.push(tool);
            }
        }
    }
    if lesson.steps.len() == 1 {
        newly_unlocked.clear();
    }
    Tools { unlocked, new: newly_unlocked }
}
