//! Scenario documents that test ZooKeeper under specific faults and settings.

use netsplit_sim::time::SECOND;
use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn a_zookeeper_server_exits_on_a_full_disk_and_is_restarted() {
    let mut document = documents::leader_election("zookeeper", &json!({}));
    document["faults"] = json!([{"at": "5s", "for": "3s", "kind": "disk_full", "node": "n1"}]);
    let mut experiment = documents::open(&document);
    for (second, status) in [(9, "crashed"), (12, "up")] {
        documents::advance(&mut experiment, second * SECOND);
        assert_eq!(experiment.frame().nodes[0].status, status);
    }
    assert!(results::successes(&experiment, 6..9) > 0, "the other servers carry on");
}

#[test]
fn transactions_stay_committed_when_every_server_crashes() {
    let mut experiment = documents::open(&json!({
        "duration": "6s", "system": {"algorithm": "zookeeper", "nodes": 3},
        "workload": {"clients": 2, "think": "200ms"},
        "faults": [{"at": "4s", "kind": "crash", "nodes": ["n1", "n2", "n3"]}],
    }));
    documents::advance(&mut experiment, 3 * SECOND);
    let before = results::counter(&experiment, "committed");
    documents::advance(&mut experiment, 5 * SECOND);
    assert!(before > 0 && results::counter(&experiment, "committed") >= before);
}
