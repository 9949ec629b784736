//! Checks how faults in RabbitMQ are explained.

use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_testkit::documents::validate;
use serde_json::json;

#[test]
fn no_setting_of_the_consumers_is_offered_against_failed_publishes() {
    let faults = json!([{"at": "1s", "kind": "crash", "node": "n1", "host": true}]);
    let scenario = validate(&json!({"system": "rabbitmq", "duration": "6s", "faults": faults}));
    let explanation = explain(&scenario, &Question::Fault(1)).unwrap();
    assert!(
        explanation.rule.contains("leader") || explanation.rule.contains("failure detector"),
        "{explanation}"
    );
    assert!(explanation.what_if.iter().all(|it| !it.params.contains_key("prefetch")), "{explanation}");
}
