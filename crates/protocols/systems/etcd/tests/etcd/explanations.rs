//! An explanation offers the change that helps.

use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_testkit::documents::validate;
use serde_json::json;

#[test]
fn distant_members_need_a_longer_election_timeout() {
    let params = json!({"contenders": 0, "watchers": 0, "election": "500ms"});
    let scenario = validate(&json!({
        "version": 1, "duration": "20s", "system": {"algorithm": "etcd", "nodes": 3, "params": params},
        "network": {"latency": "550ms"}, "workload": {"clients": 1, "timeout": "5s"},
    }));
    let text = explain(&scenario, &Question::Worst).expect("an explanation").to_string();
    assert!(text.contains("above the round trip") && text.contains("longer to replace a leader"), "{text}");
}
