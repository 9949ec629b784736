//! Goals that count from the start of their step.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::read;
use netsplit_lab::teach::lesson::{built_in, from_scenario, rules_hash, step_warnings, validate_lesson};
use netsplit_sim::time::Nanos;
use serde_json::json;

/// Returns how long it takes to get `metric` above 10 in a step that starts at 5 s, and the step's warnings.
fn play(metric: &str) -> (Nanos, Vec<String>) {
    let step = json!({"text": "Watch.", "at": "5s", "goal": {"text": "Serve", "when": [{"metric": metric, "above": 10}]}});
    let document = json!({"system": {"algorithm": "raft"}, "lesson": {"steps": [step]}});
    let document = read(&document.to_string(), catalog()).expect("valid");
    let lesson = from_scenario(&document).expect("a lesson");
    let report = &validate_lesson(&document, &lesson)[0];
    (report.reached.expect("the goal is reached") - report.opens, step_warnings(&document, &lesson, 0))
}

#[test]
fn a_total_keeps_its_meaning_and_gets_a_warning() {
    let (time, warnings) = play("ok");
    assert!(time == 0 && warnings.concat().contains("increase(ok)"), "{time} {warnings:?}");
    let (time, warnings) = play("increase(ok)");
    assert!(time > 200_000_000 && warnings.is_empty(), "{time} {warnings:?}");
}

#[test]
fn restated_lessons_accept_the_results_that_students_have_saved() {
    for (id, released) in [
        ("challenge-heal-this-cluster", 0x8623_0329),
        ("lesson-latency", 0x263e_ee34),
        ("lesson-load-balancing", 0x9cd3_d01e),
        ("lesson-on-call", 0x4271_8113),
        ("lesson-two-leaders", 0x7553_94e8),
        ("lesson-what-happened", 0x4ded_587e),
    ] {
        let (document, lesson) = built_in(id).expect(id);
        assert_eq!(rules_hash(&document, &lesson), released, "{id}");
    }
}
