//! Lessons on designs: which settings the learner may change, how they are graded, and what the texts claim.

use netsplit_lab::Experiment;
use netsplit_lab::present::breakpoint_choices::promise_outcome_label;
use netsplit_lab::run::breakpoints::PromiseOutcome;
use netsplit_lab::run::design::{Finding, SpanKind};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::lesson::{Attempt, SavedRun, StepGrade, grade, opening_scenario, rules_hash};
use serde_json::{Value, json};

use super::{load, open_step, try_step, with_settings};

const LESSON: &str = "lesson-cascading-failures";
const SALE: &str = "challenge-flash-sale";
/// The index of the payment provider among the lesson's parts.
const PAYMENTS: usize = 3;
const SECOND: u64 = 1_000_000_000;

#[test]
fn only_the_settings_that_the_solution_names_may_change() {
    let shortcuts = [
        (SALE, 1, "users.rate", json!(1)),
        (SALE, 1, "payments.work", json!("1ms")),
        (SALE, 1, "payments.effect", json!("none")),
        ("challenge-orders-failover", 1, "shop.1.on_failure", json!("continue")),
        (LESSON, 5, "payments.workers", json!(50)),
        (LESSON, 6, "shop.2.retries", json!(0)),
    ];
    for (id, step, name, value) in shortcuts {
        let (document, lesson) = load(id);
        let attempt = with_settings(id, step, json!({name: value}));
        let (_, violation) = try_step(&document, &lesson, step - 1, &attempt);
        assert!(violation.as_ref().is_some_and(|message| message.contains(name)), "{name}: {violation:?}");
    }
}

#[test]
fn steps_may_be_removed_only_if_the_solution_names_them() {
    let (document, mut lesson) = load(SALE);
    let attempt = with_settings(SALE, 1, json!({"shop.steps": []}));
    assert!(try_step(&document, &lesson, 0, &attempt).1.is_some());

    let solved = lesson.steps[0].goal.as_mut().and_then(|goal| goal.solution.system.as_mut());
    solved.expect("a solution").params.insert("shop.steps".to_owned(), json!([]));
    assert_eq!(try_step(&document, &lesson, 0, &attempt).1, None);
}

#[test]
fn a_saved_run_is_graded_with_its_settings() {
    let (document, lesson) = load(SALE);
    let opening = opening_scenario(&document, &lesson, 0).expect("a run");
    let solved = lesson.steps[0].goal.as_ref().and_then(|goal| goal.solution.system.clone());
    let solved = Scenario { system: solved.expect("a solution"), ..opening.clone() };
    let grade_with = |name: &str, value: Value| {
        let mut run = solved.clone();
        run.system.params.insert(name.to_owned(), value);
        let mut attempt = Attempt::new(&document, &lesson);
        attempt.steps[0].done = true;
        attempt.steps[0].end = Some(SavedRun::new(&opening, &run));
        grade(&document, &lesson, &attempt).remove(0)
    };
    assert!(matches!(grade_with("shop.workers", json!(60)), StepGrade::Solved { .. }));
    assert!(
        matches!(grade_with("users.rate", json!(1)), StepGrade::Failed(why) if why.contains("users.rate"))
    );
}

#[test]
fn the_design_is_part_of_the_rules() {
    let (document, lesson) = load(SALE);
    let mut changed = document.clone();
    changed.system.params.insert("users.rate".to_owned(), json!(1));
    assert_ne!(rules_hash(&changed, &lesson), rules_hash(&document, &lesson));
}

/// Plays a step of the lesson without any changes, counting steps from 1.
fn play(step: usize, seconds: u64) -> Experiment {
    let (document, lesson) = load(LESSON);
    let mut experiment = open_step(&document, &lesson, step - 1);
    experiment.seek(seconds * SECOND);
    experiment
}

#[test]
fn a_failed_order_calls_the_provider_nine_times() {
    let experiment = play(4, 12);
    let run = experiment.design().expect("a design");
    let (request, _) = run.ended_requests().find(|(_, span)| span.ending.is_failure()).expect("a failure");
    let spans = run.trace(request).expect("a trace").spans;
    let attempts = spans.iter().filter(|(_, span)| span.kind == SpanKind::Attempt);
    assert_eq!(attempts.filter(|(_, span)| usize::from(span.target) == PAYMENTS).count(), 9);
}

#[test]
fn the_retry_storm_outlasts_the_fault() {
    let [early, late] = [10, 20].map(|seconds| play(5, seconds).design().expect("a design").stats(PAYMENTS));
    assert!(late.queued > early.queued && late.errors == Some(1.0), "{early:?}, {late:?}");
}

#[test]
fn retries_save_the_orders_but_charge_twice() {
    let experiment = play(6, 10);
    assert_eq!(experiment.operation_counts().failed, 0);
    assert!(experiment.design().expect("a design").findings(Finding::ChargedTwice).count() > 1);
}

#[test]
fn a_goal_names_an_end_to_end_guarantee_in_words() {
    let experiment = play(6, 0);
    let label = |id: &str, grade| promise_outcome_label(&experiment, id, grade);
    assert_eq!(label("acknowledged_kept", PromiseOutcome::Kept), "No successful request is lost");
    for id in ["charged_once", "paid_shipped", "fresh_cache", "acknowledged_kept"] {
        assert_ne!(label(id, PromiseOutcome::Kept), label(id, PromiseOutcome::Violated), "{id}");
    }
}
