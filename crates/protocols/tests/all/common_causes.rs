//! The causes of harm that many systems share are named, with the run's own numbers, and only where they apply.

use netsplit_lab::present::narration::caption;
use netsplit_sim::time::MILLISECOND;
use netsplit_testkit::documents::{advance, open};
use serde_json::{Value, json};

/// Returns the captions of a run, one for every 100 ms.
fn captions(mut document: Value, seconds: u64) -> String {
    document["version"] = json!(1);
    let mut run = open(&document);
    let caption_at = |step: u64| {
        advance(&mut run, step * 100 * MILLISECOND);
        caption(&run).statement.text + "\n"
    };
    (1..=seconds * 10).map(caption_at).collect()
}

#[track_caller]
fn assert_says(captions: &str, words: &str) {
    assert!(captions.contains(words), "no caption says “{words}”:\n{captions}");
}

#[test]
fn a_timeout_below_the_round_trip_is_named() {
    let cases = [
        ("raft", json!({}), "longer than the minimum election timeout of 150 ms"),
        ("etcd", json!({"election": "600ms"}), "longer than the minimum election timeout of 600 ms"),
        ("multi_paxos", json!({}), "longer than the minimum election timeout of 300 ms"),
        ("paxos", json!({}), "longer than the proposal timeout of 500 ms"),
        ("zookeeper", json!({"tick": "100ms"}), "cannot synchronize within initLimit"),
        ("chain", json!({}), "takes 700 ms, which is longer than the read lease"),
        ("two_phase_commit", json!({}), "takes 700 ms, which is longer than the vote timeout of 500 ms"),
    ];
    for (algorithm, params, words) in cases {
        let system = json!({"algorithm": algorithm, "params": params});
        assert_says(&captions(json!({"system": system, "network": {"latency": "350ms"}}), 2), words);
    }
}

#[test]
fn a_latency_fault_counts_toward_the_round_trip() {
    let faults = json!([{"at": "0s", "kind": "latency", "all": true, "add": "200ms"}]);
    let slow = captions(json!({"system": "raft", "network": {"latency": "5ms"}, "faults": faults}), 1);
    assert_says(&slow, "round trip to a majority takes 41");
    assert!(!captions(json!({"system": "raft"}), 1).contains("round trip"));
}

#[test]
fn paxos_proposers_contend_despite_a_random_pause() {
    let busy = json!({"system": "paxos", "workload": {"clients": 6, "think": "1ms"}});
    assert_says(&captions(busy, 2), "compete for the same decrees");
}

#[test]
fn only_the_client_on_the_wrong_side_is_stranded() {
    let faults = json!([{"at": "1s", "kind": "partition", "nodes": ["n3", "c2"]}]);
    let system = json!({"algorithm": "chain", "nodes": 3});
    let text = captions(json!({"system": system, "workload": {"clients": 2}, "faults": faults}), 5);
    assert_says(&text, "c2 can reach only n3");
    assert!(!text.contains("c1 can reach"), "{text}");
}

#[test]
fn a_client_timeout_below_the_round_trip_is_named() {
    let document =
        json!({"system": "chain", "network": {"latency": "40ms"}, "workload": {"timeout": "60ms"}});
    assert_says(
        &captions(document, 1),
        "time out after 60 ms, and a single round trip to the nearest server already takes about 80 ms",
    );
}

#[test]
fn a_backlog_is_blamed_on_a_hot_key_only_if_there_is_one() {
    let with = |skew: f64, rate: u32| {
        let system = json!({"algorithm": "redis_cluster", "nodes": 6, "params": {"service": "20ms"}});
        let workload = json!({"mode": "open", "rate": rate, "keys": 50, "skew": skew, "timeout": "500ms"});
        captions(json!({"system": system, "workload": workload}), 3)
    };
    assert_says(&with(3.0, 80), "k0 is a hot key: it gets about 83% of the requests");
    let uniform = with(0.0, 250);
    assert_says(&uniform, "has fallen behind");
    assert!(!uniform.contains("hot key"), "{uniform}");
}
