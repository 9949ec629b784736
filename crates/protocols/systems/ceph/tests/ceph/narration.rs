//! Checks how faults in Ceph are explained.

use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_testkit::documents::validate;
use serde_json::json;

#[test]
fn a_report_follows_an_outage_past_an_unrelated_fault() {
    let faults = json!([
        {"at": "1s", "kind": "pause", "node": "n2", "for": "4s"},
        {"at": "3s", "kind": "slow", "node": "mon1", "for": "1s"},
    ]);
    let system = json!({"algorithm": "ceph", "nodes": 6, "params": {"pgs": 8, "objects": 0}});
    let scenario = validate(&json!({"system": system, "duration": "10s", "faults": faults}));
    let text = explain(&scenario, &Question::Worst).unwrap().to_string();
    assert!(text.contains("back to normal") && !text.contains("still fail"), "{text}");
    assert!(text.contains("osd_heartbeat_grace"), "{text}");
}
