//! Faults and requests are displayed in words, and keep the notation of documents in JSON.

use netsplit_lab::present::titles::described_faults;
use netsplit_testkit::documents::run;
use serde_json::{Value, json};

fn log(document: &Value) -> Vec<String> {
    run(document).event_log().entries(0, usize::MAX).into_iter().map(|entry| entry.sentence).collect()
}

#[test]
fn requests_are_sentences() {
    for (system, mut operation, expected) in [
        (
            "two_phase_commit",
            json!({"f": "transfer", "key": "k0", "value": ["k1", 20]}),
            "c1 sends a request to transfer 20 from k0 to k1",
        ),
        (
            "raft",
            json!({"f": "write", "key": "a-long-name", "value": "x", "node": "n2"}),
            "c1 asks n2 to write a-long-name = x",
        ),
        ("raft", json!({"f": "read", "key": "x"}), "c1 sends a request to read x"),
        (
            "etcd",
            json!({"f": "cas", "key": "x", "value": [1, 2]}),
            "c1 sends a request to change x from 1 to 2",
        ),
        (
            "spanner",
            json!({"f": "txn", "value": [["r", "x"], ["append", "y", 1]]}),
            "c1 sends a request to run a transaction (read x, append 1 to y)",
        ),
    ] {
        (operation["at"], operation["client"]) = (json!("10ms"), json!("c1"));
        let log = log(&json!({"system": system, "duration": "20ms", "operations": [operation]}));
        assert!(log.iter().any(|sentence| sentence == expected), "{log:?}");
    }
}

#[test]
fn faults_are_described_in_words() {
    let run = run(&json!({"system": "raft", "duration": "20ms", "faults": [
        {"at": "10ms", "kind": "cut", "link": "n1<>n3"},
        {"at": "10ms", "kind": "crash", "nodes": ["n4", "n5"], "host": true},
        {"at": "10ms", "kind": "partition", "groups": [["n1"], ["n2", "n3"]]},
    ]}));
    let labels =
        |faults: Vec<netsplit_lab::FaultBlock>| Vec::from_iter(faults.into_iter().map(|it| it.label));
    assert_eq!(labels(run.faults()), ["Cut link n1<>n3", "Power cut n4 n5", "Partition n1 | n2 n3"]);
    assert_eq!(
        labels(described_faults(&run)),
        ["Cut link between n1 and n3", "Power cut n4 and n5", "Partition (n1 is cut off from n2 and n3)"]
    );
}
