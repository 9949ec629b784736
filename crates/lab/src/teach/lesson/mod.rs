//! Plays lessons and challenges. A lesson is a scenario whose `lesson` has steps; [`netsplit_scenario::lesson`] describes its fields.
//!
//! - [`opening_scenario`] and [`tools`]: the run that a step opens, and what the learner may do in it.
//! - [`learner_edits`]: what the learner has changed, and whether the rules allow it.
//! - [`solve()`] and [`scenario_at_step`]: apply the solutions of goals as a learner would.
//! - [`validate_lesson`]: checks for the author of a lesson.

mod edits;
mod solve;
mod validate;

use netsplit_scenario::document::{Cursor, View};
use netsplit_scenario::{Params, Scenario, from_value, lesson, to_value};
use serde_json::{Map, Value};

pub use edits::{LearnerEdits, learner_edits};
pub use netsplit_scenario::lesson::{Answer, Goal, Lesson, Question, Solution, Step, from_scenario};
pub use solve::{scenario_at_step, solve};
pub use validate::{StepReport, validate_lesson};

/// The run that a step opens; nothing where it goes on with the run of the step before. `file` is the lesson's document.
#[must_use]
pub fn opening_scenario(file: &Scenario, lesson: &Lesson, step: usize) -> Option<Scenario> {
    let here = lesson.steps.get(step)?;
    if step > 0 && here.at.is_none() && here.run.is_empty() {
        return None;
    }
    let Value::Object(document) = to_value(file) else { return None };
    let object = |run: &Params| run.iter().map(|(name, value)| (name.clone(), value.clone())).collect();
    let run: Map<String, Value> = last_run(lesson, step).map(object).unwrap_or_default();
    let mut scenario: Scenario = from_value(&Value::Object(lesson::step_document(&document, &run))).ok()?;
    scenario.view = View { cursor: here.at.map(|time| Cursor { time, events: 0 }), ..View::default() };
    Some(scenario)
}

/// What the latest step up to this one has changed of the file's run.
fn last_run(lesson: &Lesson, step: usize) -> Option<&Params> {
    lesson.steps.iter().take(step + 1).rev().map(|step| &step.run).find(|run| !run.is_empty())
}

/// The step that opened the run of this one.
#[must_use]
pub fn opening_step(lesson: &Lesson, step: usize) -> usize {
    let opens = |step: &Step| step.at.is_some() || !step.run.is_empty();
    let before = lesson.steps.iter().take(step + 1).collect::<Vec<_>>();
    before.into_iter().rposition(opens).unwrap_or(0)
}

/// The tools of a step: its own, and those of the steps before it. The second list has those that are new in it.
#[must_use]
pub fn tools(lesson: &Lesson, step: usize) -> (Vec<&str>, Vec<&str>) {
    let (mut all, mut new): (Vec<&str>, Vec<&str>) = Default::default();
    for (at, step) in lesson.steps.iter().take(step + 1).enumerate() {
        new.clear();
        for tool in &step.tools {
            if !all.contains(&tool.as_str()) {
                all.push(tool);
                new.push(tool);
            }
        }
        if at == 0 && lesson.steps.len() == 1 {
            new.clear();
        }
    }
    (all, new)
}
