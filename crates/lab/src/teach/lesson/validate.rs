//! What whoever writes a lesson wants to know: whether each step can be done, and only by doing something.

use netsplit_scenario::{Problems, Scenario};

use super::deeds::deeds;
use super::{Lesson, Solution, arrives, solve, tools};
use crate::experiment::Experiment;
use crate::text::{instant, say};

/// Most words of a step's text.
const WORDS: usize = 90;

/// What is known of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Checked {
    /// Where the run stands when the step begins (ns).
    pub opens: u64,
    /// When its solution reaches the goal (ns).
    pub reached: Option<u64>,
    /// What is wrong with it, each in a sentence.
    pub troubles: Vec<String>,
}

/// Does every step of a lesson as its solutions say.
#[must_use]
pub fn check(file: &Scenario, lesson: &Lesson) -> Vec<Checked> {
    (0..lesson.steps.len()).map(|step| checked(file, lesson, step)).collect()
}

fn checked(file: &Scenario, lesson: &Lesson, at: usize) -> Checked {
    let mut checked = Checked::default();
    let step = &lesson.steps[at];
    let words = step.text.split_whitespace().count();
    if words > WORDS {
        let args = [("count", words.to_string()), ("most", WORDS.to_string())];
        checked.troubles.push(say("lesson-check-long", &args));
    }
    let Some(opened) = arrives(file, lesson, at) else {
        checked.troubles.push(say("lesson-check-before", &[]));
        return checked;
    };
    if let Err(problems) = play(&mut checked, &opened, lesson, at) {
        checked.troubles.extend(problems.list.iter().map(ToString::to_string));
    }
    checked
}

fn play(checked: &mut Checked, opened: &Scenario, lesson: &Lesson, at: usize) -> Result<(), Problems> {
    let open = || {
        let mut x = Experiment::open(opened)?;
        x.begin();
        Ok::<_, Problems>(x)
    };
    let x = open()?;
    checked.opens = x.now();
    let Some(goal) = &lesson.steps[at].goal else { return Ok(()) };
    let begun = x.document().clone();
    let (x, reached) = solve(x, goal, &goal.solution)?;
    checked.reached = reached;
    if reached.is_none() {
        checked.troubles.push(say("lesson-check-never", &[]));
    }
    let done = deeds(&begun, x.document());
    checked.troubles.extend(done.objection(&tools(lesson, at).0, goal));
    if goal.solution != Solution::default() {
        // What comes true without a hand teaches nobody to use one.
        let (_, alone) = solve(open()?, goal, &Solution::default())?;
        if let Some(alone) = alone {
            checked.troubles.push(say("lesson-check-alone", &[("time", instant(alone))]));
        }
    } else if reached == Some(checked.opens) {
        checked.troubles.push(say("lesson-check-already", &[]));
    }
    Ok(())
}
