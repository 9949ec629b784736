//! What whoever writes a lesson wants to know: whether each step can be done, and only by doing something.

use netsplit_scenario::lesson::{Lesson, Solution};
use netsplit_scenario::{Problems, Scenario};

use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::teach::lesson::edits::learner_edits;
use crate::teach::lesson::solve::{scenario_at_step, solve};
use crate::teach::lesson::tools;

/// Most words of a step's text.
const WORDS: usize = 90;

/// What is known of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepReport {
    /// Where the run stands when the step begins (ns).
    pub opens: u64,
    /// When its solution reaches the goal (ns).
    pub reached: Option<u64>,
    /// What is wrong with it, each in a sentence.
    pub troubles: Vec<String>,
}

/// Does every step of a lesson as its solutions say.
#[must_use]
pub fn validate_lesson(file: &Scenario, lesson: &Lesson) -> Vec<StepReport> {
    (0..lesson.steps.len()).map(|step| checked(file, lesson, step)).collect()
}

fn checked(file: &Scenario, lesson: &Lesson, at: usize) -> StepReport {
    let mut checked = StepReport::default();
    let step = &lesson.steps[at];
    let words = step.text.split_whitespace().count();
    if words > WORDS {
        let args = [("count", words.to_string()), ("most", WORDS.to_string())];
        checked.troubles.push(translate("lesson-check-long", &args));
    }
    let Some(opened) = scenario_at_step(file, lesson, at) else {
        checked.troubles.push(translate("lesson-check-before", &[]));
        return checked;
    };
    if let Err(problems) = play(&mut checked, &opened, lesson, at) {
        checked.troubles.extend(problems.list.iter().map(ToString::to_string));
    }
    checked
}

fn play(checked: &mut StepReport, opened: &Scenario, lesson: &Lesson, at: usize) -> Result<(), Problems> {
    let open = || {
        let mut x = Experiment::open(opened)?;
        x.seek_to_opening();
        Ok::<_, Problems>(x)
    };
    let x = open()?;
    checked.opens = x.now();
    let Some(goal) = &lesson.steps[at].goal else { return Ok(()) };
    let begun = x.document().clone();
    let (x, reached) = solve(x, goal, &goal.solution)?;
    checked.reached = reached;
    if reached.is_none() {
        checked.troubles.push(translate("lesson-check-never", &[]));
    }
    let done = learner_edits(&begun, x.document());
    checked.troubles.extend(done.rule_violation(&tools(lesson, at).0, goal));
    if goal.solution != Solution::default() {
        // What comes true without a hand teaches nobody to use one.
        let (_, alone) = solve(open()?, goal, &Solution::default())?;
        if let Some(alone) = alone {
            checked.troubles.push(translate("lesson-check-alone", &[("time", format_time(alone))]));
        }
    } else if reached == Some(checked.opens) {
        checked.troubles.push(translate("lesson-check-already", &[]));
    }
    Ok(())
}
