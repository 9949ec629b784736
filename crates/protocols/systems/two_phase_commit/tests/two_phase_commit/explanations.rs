//! An explanation names the rule that decided the run.

use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_testkit::documents::validate;
use serde_json::json;

#[test]
fn a_crashed_coordinator_blocks_the_protocol() {
    let faults = json!([{"at": "1s", "kind": "crash", "node": "n1"}]);
    let scenario =
        validate(&json!({"version": 1, "duration": "3s", "system": "two_phase_commit", "faults": faults}));
    let rule = explain(&scenario, &Question::Fault(1)).expect("an explanation").rule;
    assert!(rule.contains("block") && rule.contains("coordinator"), "{rule}");
}

#[test]
fn a_shorter_vote_timeout_is_no_fix_for_a_paused_participant() {
    let faults = json!([{"at": "1s", "kind": "pause", "node": "n3", "for": "3s"}]);
    let scenario =
        validate(&json!({"version": 1, "duration": "6s", "system": "two_phase_commit", "faults": faults}));
    let text = explain(&scenario, &Question::Fault(1)).expect("an explanation").to_string();
    assert!(text.contains("no vote from n3") || text.contains("votes from n3"), "{text}");
    assert!(!text.contains("Vote timeout 500 ms → 250 ms"), "{text}");
}
