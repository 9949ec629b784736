//! Grades an attempt by replaying each step's run under the lesson's rules.
//!
//! The attempt comes from a student, so its claims about goals, faults and times are ignored. Messages are in
//! English, because only the command line shows them.

use netsplit_scenario::lesson::{Goal, Lesson, Solution};
use netsplit_scenario::{Cursor, Duration, Scenario};
use netsplit_sim::time::Nanos;

use crate::catalog::declarations::catalog;
use crate::run::experiment::Experiment;
use crate::teach::lesson::identity::released_document;
use crate::teach::lesson::solve::SolvedRun;
use crate::teach::lesson::{
    Attempt, SavedRun, StepRecord, earliest_goal_time, learner_edits, opening_scenario, opening_step, solve,
    tools,
};

/// The outcome of replaying one step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepGrade {
    /// The step has no goal to replay, and the student reports it as completed.
    Completed,
    /// The student's run reaches the goal within the rules.
    Solved {
        /// The number of faults that the student injected.
        faults: usize,
        /// The simulated time from the start of the step to the goal.
        time: Nanos,
    },
    /// The student has not completed the step.
    NotCompleted,
    /// The student reports the step as completed, but the attempt does not contain its run.
    RunMissing,
    /// The replay contradicts the student's claim, for this reason.
    Failed(String),
}

/// Replays `attempt` in the lesson, and returns a grade for each of the lesson's steps.
pub fn grade(document: &Scenario, lesson: &Lesson, attempt: &Attempt) -> Vec<StepGrade> {
    let grade_step = |index: usize| {
        let Some(record) = attempt.steps.get(index).filter(|record| record.done) else {
            return StepGrade::NotCompleted;
        };
        match (&lesson.steps[index].goal, &record.end) {
            (None, _) => StepGrade::Completed,
            (Some(_), None) => StepGrade::RunMissing,
            (Some(goal), Some(end)) => {
                let replay = |document: &Scenario| replay_step(document, lesson, index, goal, record, end);
                replay(document)
                    .or_else(|reason| {
                        released_document(document, lesson).and_then(|it| replay(&it).ok()).ok_or(reason)
                    })
                    .unwrap_or_else(StepGrade::Failed)
            }
        }
    };
    (0..lesson.steps.len()).map(grade_step).collect()
}

fn replay_step(
    document: &Scenario,
    lesson: &Lesson,
    index: usize,
    goal: &Goal,
    record: &StepRecord,
    end: &SavedRun,
) -> Result<StepGrade, String> {
    let opening_index = opening_step(lesson, index);
    let opening = opening_scenario(document, lesson, opening_index).ok_or("the lesson's run is invalid")?;
    let opening = without_defaults(open(&opening)?.scenario());
    let restore =
        |saved: &SavedRun| saved.restore(&opening).map(without_defaults).ok_or("the run is invalid");
    let start = if opening_index == index {
        opening.clone()
    } else {
        let start = restore(record.start.as_ref().ok_or("the link does not say where the step started")?)?;
        check_continued_run(lesson, opening_index, index, &opening, &start)?;
        start
    };

    let run = restore(end)?;
    let faults = check_rules(&start, &run, &tools(lesson, index).unlocked, goal)?;
    let start_cursor = start.view.cursor.unwrap_or_default();
    let earliest = earliest_goal_time(&start, &run, goal);
    let rewound = (earliest < start_cursor.time.0).then_some(Cursor { time: Duration(earliest), events: 0 });
    let goal = &Goal { when: super::absolute_conditions(goal, &start, &run), ..goal.clone() };
    let reached_at =
        goal_time(run, rewound.unwrap_or(start_cursor), goal)?.ok_or("the run does not reach the goal")?;
    Ok(StepGrade::Solved { faults, time: reached_at.saturating_sub(start_cursor.time.0) })
}

/// Checks that the steps from `opening_index` up to `index` can have turned the `opening` run into `start`.
///
/// `start` need not be the run that is recorded for the previous step: after a break, the page continues from
/// the reference solution.
fn check_continued_run(
    lesson: &Lesson,
    opening_index: usize,
    index: usize,
    opening: &Scenario,
    start: &Scenario,
) -> Result<(), String> {
    let earlier_steps = opening_index..index;
    let earlier_tools: Vec<&str> =
        earlier_steps.clone().flat_map(|step| tools(lesson, step).unlocked).collect();
    let fault_limit = lesson.steps[earlier_steps.clone()]
        .iter()
        .try_fold(0, |sum: u32, step| Some(sum.saturating_add(step.goal.as_ref()?.faults?)));
    // The learner may have changed any setting that one of the earlier solutions names.
    let earlier_systems =
        lesson.steps[earlier_steps].iter().filter_map(|step| step.goal.as_ref()?.solution.system.clone());
    let system = earlier_systems.reduce(|mut merged, system| {
        merged.params.extend(system.params);
        merged
    });
    let solution = Solution { system, ..Solution::default() };
    check_rules(opening, start, &earlier_tools, &Goal { faults: fault_limit, solution, ..Goal::default() })?;

    let Some(previous_goal) = &lesson.steps[index - 1].goal else { return Ok(()) };
    // The link does not say where that step started, so an upper limit on an increase cannot be checked.
    let previous_goal = &mut previous_goal.clone();
    for condition in previous_goal.when.iter_mut().filter(|it| super::increasing_metric(it).is_some()) {
        condition.below = condition.below.map(|_| f64::MAX);
    }
    let start_time = start.view.cursor.map_or(0, |cursor| cursor.time.0);
    match goal_time(start.clone(), Cursor::default(), previous_goal)? {
        Some(time) if time <= start_time => Ok(()),
        _ => Err("the step starts before the previous step's goal is reached".to_owned()),
    }
}

/// Checks the edits that turn `before` into `after`, and returns the number of faults that they inject.
fn check_rules(before: &Scenario, after: &Scenario, tools: &[&str], goal: &Goal) -> Result<usize, String> {
    let mut edits = learner_edits(before, after);
    edits.removed |= !before.operations.iter().all(|operation| after.operations.contains(operation));
    match edits.rule_violation(tools, goal) {
        Some(message) => Err(format!("the run breaks the lesson's rules (\"{message}\")")),
        None => Ok(edits.fault_count()),
    }
}

/// Plays `run` from the cursor `from`, and returns the time at which it reaches `goal`, if it does.
fn goal_time(mut run: Scenario, from: Cursor, goal: &Goal) -> Result<Option<Nanos>, String> {
    run.view.cursor = Some(from);
    let outcome = solve(open(&run)?, goal, &Solution::default());
    outcome
        .map(|SolvedRun { goal_met_at: time, .. }| time)
        .map_err(|_| "the goal does not apply to this run".to_owned())
}

fn open(run: &Scenario) -> Result<Experiment, String> {
    let mut experiment = Experiment::open(run).map_err(|_| "the run is invalid")?;
    experiment.seek_to_opening();
    Ok(experiment)
}

/// Omits defaults, which the lesson's file may spell out although the student's link did not.
fn without_defaults(mut run: Scenario) -> Scenario {
    catalog().leave_out_defaults(&mut run);
    run
}
