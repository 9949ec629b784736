//! An explanation offers only changes that help.

use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_testkit::documents::validate;
use serde_json::json;

#[test]
fn no_timeout_restores_a_quorum() {
    let faults = json!([{"at": "1s", "kind": "crash", "nodes": ["n1", "n4"]}]);
    let scenario = validate(&json!({"version": 1, "duration": "3s", "system": "pbft", "faults": faults}));
    let text = explain(&scenario, &Question::Fault(1)).expect("an explanation").to_string();
    assert!(text.contains("a quorum is 3") && !text.contains("--set"), "{text}");
}
