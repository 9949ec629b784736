//! An explanation names the rule that decided the run.

use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_testkit::documents::validate;
use serde_json::json;

#[test]
fn two_holders_are_explained_by_the_expired_session() {
    let params = json!({"contenders": 2, "hold": "0s", "tick": "500ms", "session": "2s"});
    let scenario = validate(&json!({
        "version": 1, "duration": "8s", "system": {"algorithm": "zookeeper", "nodes": 3, "params": params},
        "workload": {"clients": 1, "think": "1s"},
        "faults": [{"at": "3s", "kind": "pause", "node": "p1"}],
    }));
    let rule = explain(&scenario, &Question::Worst).expect("an explanation").rule;
    assert!(rule.contains("session expires"), "{rule}");
}
