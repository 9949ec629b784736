//! Every lesson and challenge can be completed, with its reference solutions and with other correct ones.

use netsplit_lab::Experiment;
use netsplit_lab::scenario::{Scenario, from_value};
use netsplit_lab::teach::lesson::{Solution, SolvedRun, solve, validate_lesson};
use netsplit_lab::teach::story::Lookahead;
use netsplit_testkit::sample;
use serde_json::json;

use super::{cut, fault, lessons, load, open_step, partition, try_step};

#[test]
fn every_step_is_completed_by_its_solution() {
    let mut problems = Vec::new();
    for (id, document, lesson) in lessons() {
        assert_eq!(id.starts_with("challenge-"), lesson.after.is_some(), "{id}");
        assert_eq!(id.starts_with("lesson-"), lesson.number.is_some(), "{id}");
        for (index, step) in validate_lesson(&document, &lesson).into_iter().enumerate() {
            println!("{id} {}: {step:?}", index + 1);
            problems
                .extend(step.problems.into_iter().map(|problem| format!("{id} {}: {problem}", index + 1)));
            let declared = &lesson.steps[index];
            let is_passive = declared.goal.is_none() && declared.question.is_none();
            problems.extend(is_passive.then(|| format!("{id} {}: there is nothing to do", index + 1)));
            problems.extend(declared.takeaway.is_empty().then(|| format!("{id} {}: no takeaway", index + 1)));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn lesson_numbers_are_unique() {
    let mut numbers: Vec<u32> = lessons().iter().filter_map(|(.., lesson)| lesson.number).collect();
    numbers.sort_unstable();
    let count = numbers.len();
    numbers.dedup();
    assert_eq!(numbers.len(), count);
}

/// Any partition of the five nodes that leaves no group of three completes the step.
#[test]
fn every_cut_without_a_majority_counts() {
    let (document, lesson) = &load("lesson-two-leaders");
    for (first, second) in [(["n1", "n5"], "n4"), (["n2", "n3"], "n1"), (["n3", "n5"], "n2")] {
        let cuts = json!({"faults": [partition("0s", &first), partition("1s", &[second])]});
        assert_eq!(try_step(document, lesson, 4, &cuts), (true, None), "{first:?} | {second}");
    }
}

/// A goal must not depend on the exact target or timing of its reference solution.
#[test]
fn other_correct_solutions_count() {
    let solutions = [
        ("lesson-cap", 4, json!({"faults": [partition("0s", &["n2", "n3"])]})),
        ("lesson-leader-crashes", 5, json!({"faults": [fault("3s", "crash", "n1")]})),
        ("lesson-leader-crashes", 5, json!({"faults": [fault("9s", "crash", "n1")]})),
        ("lesson-two-leaders", 4, json!({"heal": "5s"})),
        ("lesson-testing", 2, json!({"faults": [fault("4s", "crash", "n2")]})),
        ("lesson-testing", 6, json!({"faults": [cut("3s", "n1<>n2")]})),
        ("challenge-one-wire", 1, json!({"faults": [cut("0s", "n1<>n3")]})),
    ];
    for (id, step, attempt) in solutions {
        let (document, lesson) = load(id);
        assert_eq!(try_step(&document, &lesson, step - 1, &attempt), (true, None), "{id} {step}: {attempt}");
    }
}

/// Healing a fault rewrites the run, which must not forget that the goal's time has already passed.
#[test]
fn a_time_condition_still_holds_after_a_later_heal() {
    // The step opens at 4 s, so the fault is healed at 5 s.
    let (document, lesson) = load("lesson-on-call");
    let mut goal = lesson.steps[3].goal.clone().expect("a goal");
    goal.when.push(from_value(&json!({"at": "4500ms"})).expect("a condition"));
    let late_heal: Solution = from_value(&json!({"heal": "1s"})).expect("a solution");
    let SolvedRun { goal_met_at: reached_at, .. } =
        solve(open_step(&document, &lesson, 3), &goal, &late_heal).expect("the edits are valid");
    assert!(reached_at.is_some_and(|time| time >= 5_000_000_000), "{reached_at:?}");
}

/// Limits how long a learner has to watch a step, both after solving it and after doing nothing.
#[test]
fn no_step_takes_long_to_watch() {
    let mut problems = Vec::new();
    for (id, document, lesson) in sample(lessons()) {
        for (index, goal) in
            lesson.steps.iter().enumerate().filter_map(|(index, step)| Some((index, step.goal.as_ref()?)))
        {
            let experiment = open_step(&document, &lesson, index);
            let from = experiment.now();
            let viewing_seconds = |experiment: &Experiment, to: u64| {
                let run =
                    Scenario { view: experiment.document().view.cleared(), ..experiment.document().clone() };
                let mut lookahead = Lookahead::new(&run).expect("valid").with_goal(from, &goal.when);
                while !lookahead.advance(20_000) {}
                lookahead.plan().viewing_seconds(from, to)
            };
            let idle_seconds = viewing_seconds(&experiment, u64::MAX);
            let SolvedRun { experiment, goal_met_at: reached_at } =
                solve(experiment, goal, &goal.solution).expect("the edits are valid");
            let solved_seconds = viewing_seconds(&experiment, reached_at.expect("reached"));
            println!("{id} {}: {solved_seconds:.1} s, and {idle_seconds:.1} s when idle", index + 1);
            if solved_seconds > 11.0 || idle_seconds > 26.0 {
                problems.push(format!("{id} {}: {solved_seconds:.1} s, {idle_seconds:.1} s", index + 1));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
