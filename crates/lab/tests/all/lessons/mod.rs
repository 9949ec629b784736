//! Tests of the built-in lessons and challenges, and the helpers that they share.

mod batch_and_stream;
mod claims;
mod deployments;
mod designs;
mod increases;
mod logical_time;
mod monitoring;
mod proof_of_work;
mod released;
mod searching;
mod solutions;
mod tools;
mod wrong_attempts;

use std::ops::RangeInclusive;

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::scenario::{Scenario, from_value, read, to_value};
use netsplit_lab::teach::lesson::{self, Goal, Lesson, Solution, SolvedRun, scenario_at_step, solve};
use netsplit_lab::{Experiment, gallery};
use netsplit_testkit::results;
use serde_json::{Value, json};

fn lessons() -> Vec<(&'static str, Scenario, Lesson)> {
    let catalog = owned_catalog();
    let load = |entry: &netsplit_lab::GalleryEntry| {
        let scenario = read(entry.json, &catalog).unwrap_or_else(|reason| panic!("{}: {reason}", entry.id));
        let lesson = lesson::from_scenario(&scenario).unwrap_or_else(|| panic!("{}: no lesson", entry.id));
        (entry.id, scenario, lesson)
    };
    gallery::lessons().iter().map(load).collect()
}

/// Loads the lesson or challenge with this id.
fn load(id: &str) -> (Scenario, Lesson) {
    let (_, document, lesson) = lessons().into_iter().find(|(other, ..)| *other == id).expect("a lesson");
    (document, lesson)
}

/// Opens the run at the start of a step.
fn open_step(document: &Scenario, lesson: &Lesson, step_index: usize) -> Experiment {
    let scenario = scenario_at_step(document, lesson, step_index).expect("the step is reachable");
    let mut experiment = Experiment::open(&scenario).expect("it runs");
    experiment.seek_to_opening();
    experiment
}

/// Plays a step's solution, and returns the run at the time when it reaches the goal.
fn solve_step(document: &Scenario, lesson: &Lesson, step_index: usize) -> Experiment {
    let goal = lesson.steps[step_index].goal.as_ref().expect("a goal");
    let SolvedRun { experiment, goal_met_at: reached_at } =
        solve(open_step(document, lesson, step_index), goal, &goal.solution).expect("the edits are valid");
    assert!(reached_at.is_some(), "step {} is not solved", step_index + 1);
    experiment
}

/// Asserts that each metric is within its range in the run that `run_of_step` returns, counting steps from 1.
fn assert_metrics(
    id: &str,
    run_of_step: fn(&Scenario, &Lesson, usize) -> Experiment,
    claims: &[(usize, &str, RangeInclusive<f64>)],
) {
    let (document, lesson) = &load(id);
    for (step, metric, range) in claims {
        let value = results::metric(&run_of_step(document, lesson, step - 1), metric);
        assert!(range.contains(&value), "step {step}: {metric} is {value}");
    }
}

/// Lists the settings that the solutions change, in the order of the steps. The page shows a control for each.
fn changed_settings(document: &Scenario, lesson: &Lesson) -> Vec<String> {
    let mut names = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        let Some(solved) = step.goal.as_ref().and_then(|goal| goal.solution.system.as_ref()) else {
            continue;
        };
        let initial = open_step(document, lesson, index).scenario().system;
        assert_eq!(initial.nodes, solved.nodes);
        let changed = solved.params.iter().filter(|(name, value)| initial.params.get(*name) != Some(*value));
        names.extend(changed.map(|(name, _)| name.clone()));
    }
    names
}

/// Applies `attempt` in a step. Returns whether it reaches the goal, and the rule that it violates, if any.
fn try_step(document: &Scenario, lesson: &Lesson, step: usize, attempt: &Value) -> (bool, Option<String>) {
    let goal: &Goal = lesson.steps[step].goal.as_ref().expect("there is something to do");
    let experiment = open_step(document, lesson, step);
    let initial = experiment.document().clone();
    let attempt: Solution = from_value(attempt).expect("a valid attempt");
    let SolvedRun { experiment, goal_met_at: reached } =
        solve(experiment, goal, &attempt).expect("the edits are valid");
    let edits = lesson::learner_edits(&initial, experiment.document());
    assert!(edits != lesson::LearnerEdits::default(), "nothing was done: {attempt:?}");
    (reached.is_some(), edits.rule_violation(&lesson::tools(lesson, step).unlocked, goal))
}

/// An attempt that changes these settings of the system or design in a step, counting steps from 1.
fn with_settings(id: &str, step: usize, settings: Value) -> Value {
    let (document, lesson) = load(id);
    let mut system = scenario_at_step(&document, &lesson, step - 1).expect("the step is reachable").system;
    system.params.extend(settings.as_object().expect("an object").clone());
    json!({"system": to_value(&system)})
}

fn fault(at: &str, kind: &str, node: &str) -> Value {
    json!({"at": at, "kind": kind, "node": node})
}

fn cut(at: &str, link: &str) -> Value {
    json!({"at": at, "kind": "cut", "link": link})
}

fn partition(at: &str, nodes: &[&str]) -> Value {
    json!({"at": at, "kind": "partition", "groups": [nodes]})
}
