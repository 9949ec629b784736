//! Checks how faults in Flink are explained.

use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_testkit::documents::validate;
use serde_json::json;

#[test]
fn a_slow_task_of_a_stopped_job_is_not_blamed() {
    let faults = json!([{"at": "2s", "kind": "crash", "node": "counter2"}, {"at": "5s", "kind": "slow", "node": "sink1"}]);
    let system = json!({"algorithm": "flink", "params": {"rate": 50}});
    let scenario = validate(&json!({"system": system, "duration": "8s", "faults": faults}));
    let text = explain(&scenario, &Question::Fault(2)).unwrap().to_string();
    assert!(text.contains("Crash counter2") && !text.contains("too short"), "{text}");
}

#[test]
fn a_dropped_record_is_explained_by_the_watermark_and_not_by_the_sink() {
    let params = json!({"rate": 50, "window": "1s", "disorder": "1500ms", "out_of_orderness": "500ms"});
    let scenario = validate(&json!({"system": {"algorithm": "flink", "params": params}, "duration": "6s"}));
    let explanation = explain(&scenario, &Question::Worst).unwrap();
    assert!(explanation.rule.contains("The watermark stays"), "{explanation}");
    assert!(!explanation.what_if[0].trade_off.is_empty(), "{explanation}");
}
