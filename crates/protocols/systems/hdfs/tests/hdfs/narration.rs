//! Checks how faults in HDFS are explained.

use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_testkit::documents::validate;
use serde_json::json;

#[test]
fn writes_that_keep_failing_are_not_reported_as_normal() {
    let faults = json!([{"at": "2s", "kind": "pause", "node": "n4"}]);
    let scenario = validate(&json!({"system": "hdfs", "duration": "10s", "faults": faults}));
    let explanation = explain(&scenario, &Question::Fault(1)).unwrap();
    let text = explanation.to_string();
    assert!(text.contains("still fail") && !text.contains("back to normal"), "{text}");
    assert!(explanation.what_if.iter().all(|it| !it.params.contains_key("replication")), "{text}");
}
