//! The lesson on testing describes what the search and the shrinker really find.

use netsplit_lab::batch::search::{Query, Search, Violation, goals, shrink};
use netsplit_lab::check::promises::{DEFAULT_STEP_BUDGET, check_one};
use netsplit_lab::run::marks::EventMark;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::counterexample::explain;
use netsplit_lab::teach::lesson::scenario_at_step;
use netsplit_lab::{Experiment, Grade};

use super::load;

/// The lesson says that the run with eight faults has a stale read just before this time.
pub(super) const STALE_READ_BEFORE_MS: u32 = 5400;

/// The number of runs after which the student stops searching the fixed cluster.
const SHORT_SEARCH_RUNS: u64 = 100;

/// The guarantee that the lesson is about.
const PROMISE: &str = "linearizable";

/// The run of a step. Steps are numbered from 1.
fn step_run(step: usize) -> Scenario {
    let (document, lesson) = load("lesson-testing");
    scenario_at_step(&document, &lesson, step - 1).expect("the step opens a run")
}

/// Searches as the page does by default: from the start, against the first declared guarantee.
/// `extra_fault` allows one more kind of fault, even if it is outside the assumptions.
fn search(scenario: &Scenario, extra_fault: Option<&str>, runs: u64) -> Option<Violation> {
    let goal = goals(scenario).expect("valid").into_iter().find(|goal| goal.declared).expect("a guarantee");
    assert_eq!(goal.id, PROMISE);
    let mut query = Query { promise: Some(goal.id), from: Some(0), ..Query::default() };
    if let Some(kind) = extra_fault {
        let mut kinds = goal.faults;
        kinds.push(kind.to_owned());
        query.faults = Some(kinds);
        query.outside_assumptions = true;
    }
    let search = Search::new(scenario, &query).expect("a valid query");
    (0..runs).find_map(|seed| search.attempt(seed).violation())
}

#[test]
fn a_short_search_finds_a_counterexample_with_a_new_leader() {
    let violation = search(&step_run(3), None, SHORT_SEARCH_RUNS).expect("the search finds the bug");
    assert_eq!(violation.grade, Grade::Broken);
    let shrunk = shrink(&violation.scenario, Some(PROMISE)).expect("the run fails");
    assert!(shrunk.scenario.faults.iter().all(|fault| fault.kind != "disk_lost"));
    let steps = explain(&shrunk.scenario, PROMISE).expect("the run fails").steps;
    let mut sentences = steps.iter().map(|step| format!("{} {}", step.lead, step.rest));
    assert!(sentences.any(|sentence| sentence.contains("becomes the leader")), "{steps:#?}");
}

#[test]
fn the_run_with_eight_faults_has_a_stale_read_at_the_stated_time() {
    let mut experiment = Experiment::open(&step_run(4)).expect("it runs");
    while !experiment.advance(experiment.duration(), u64::MAX).done {}
    let result = check_one(&experiment, PROMISE, DEFAULT_STEP_BUDGET).expect("it is checked");
    let EventMark { time, .. } = result.first.expect("a violation");
    assert_eq!(time.div_ceil(100_000_000) * 100, u64::from(STALE_READ_BEFORE_MS));
}

#[test]
fn shrinking_keeps_only_the_cut_link() {
    let scenario = step_run(5);
    assert_eq!(scenario.faults.len(), 8);
    let shrunk = shrink(&scenario, None).expect("the run fails");
    assert_eq!(shrunk.promise, PROMISE);
    let kinds: Vec<&str> = shrunk.scenario.faults.iter().map(|fault| fault.kind.as_str()).collect();
    assert_eq!(kinds, ["cut"]);
    let counterexample = explain(&shrunk.scenario, PROMISE).expect("the run fails");
    assert!(counterexample.headline.contains("stale read"), "{}", counterexample.headline);
}

#[test]
fn a_short_search_of_the_fixed_cluster_finds_nothing() {
    assert_eq!(search(&step_run(8), None, SHORT_SEARCH_RUNS), None);
}

#[test]
fn disk_loss_causes_a_violation_outside_the_assumptions() {
    let violation = search(&step_run(9), Some("disk_lost"), 1000).expect("wiped disks lose writes");
    assert_eq!(violation.grade, Grade::AssumptionBroken);
}
