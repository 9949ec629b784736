//! Checks how faults in Spark are explained.

use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_testkit::documents::validate;
use serde_json::json;

#[test]
fn a_straggler_is_a_harm_even_if_the_job_is_already_degraded() {
    let faults = json!([{"at": "1s", "kind": "crash", "node": "host3"}, {"at": "2s", "kind": "slow", "node": "host1"}]);
    let system = json!({"algorithm": "spark", "params": {"map_tasks": 12, "map_time": "2s", "repeat": true}});
    let scenario = validate(&json!({"system": system, "duration": "25s", "faults": faults}));
    let text = explain(&scenario, &Question::Fault(2)).unwrap().to_string();
    assert!(text.contains("less work done") && text.contains("Finished tasks"), "{text}");
    assert!(text.contains("Tasks stay on a slow host"), "{text}");
}
