//! Scenario documents that test the bully algorithm under specific faults and settings.

use netsplit_lab::Grade;
use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn overload_breaks_the_assumption_that_delays_are_bounded() {
    let mut document = documents::leader_election("bully", &json!({"service": "20ms"}));
    document["workload"] = json!({"mode": "open", "rate": 20});
    document["faults"] = json!([{"at": "5s", "for": "5s", "kind": "traffic_spike", "factor": 10}]);
    assert_eq!(
        results::verdict(&documents::run(&document), "one_coordinator").verdict,
        Grade::AssumptionBroken
    );
}
