//! Checks the explanation of a stale read on a synchronous standby.

use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_testkit::documents::validate;
use serde_json::json;

#[test]
fn only_remote_apply_makes_a_synchronous_standby_fresh() {
    let params = json!({"synchronous_standby_names": "ANY 1 (*)", "synchronous_commit": "remote_write", "reads": "followers", "apply": "100ms"});
    let document = json!({
        "duration": "1s",
        "system": {"algorithm": "postgres", "nodes": 2, "params": params},
        "workload": {"clients": 2, "keys": 1},
    });
    let explanation = explain(&validate(&document), &Question::Worst).expect("an explanation");
    assert!(explanation.rule.contains("confirms a write before it has applied it"), "{explanation}");
    assert!(explanation.what_if.iter().any(|it| it.params.contains_key("confirm")), "{explanation}");
}
