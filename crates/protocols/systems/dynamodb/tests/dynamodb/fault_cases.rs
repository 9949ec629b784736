//! Tests DynamoDB's throttling, retries, restarts and disk faults.

use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

fn table(params: &Value, faults: &Value) -> Value {
    let system = json!({"pattern": "eventual_consistency", "algorithm": "dynamodb", "params": params});
    json!({"version": 1, "seed": 1, "duration": "20s", "system": system, "faults": faults})
}

/// Successful operations per second between two instants (s).
fn throughput(x: &Experiment, from: u64, to: u64) -> f64 {
    results::successes(x, from..to) as f64 / (to - from) as f64
}

#[test]
fn throttled_requests_use_none_of_the_tables_capacity() {
    // The hot partition serves 10 writes a second, and the other three get 6 between them.
    let writes = documents::load("dynamodb", "dynamodb-hot-partition");
    // A strong read of 400 KB takes 100 units, so the hot partition serves 30 a second.
    let mut reads = writes.clone();
    reads["system"]["params"] = json!({"item": 400, "reads": "strong", "read_units": 6000});
    reads["workload"]["read_share"] = json!(1);
    for (document, expected) in [(writes, 16.0), (reads, 36.0)] {
        let served = throughput(&documents::run(&document), 10, 30);
        assert!((served - expected).abs() < 1.5, "{served} a second");
    }
}

#[test]
fn the_tables_limit_still_throttles_evenly_spread_writes() {
    let mut document = documents::load("dynamodb", "dynamodb-hot-partition");
    document["faults"] = json!([]);
    document["system"]["params"]["write_units"] = json!(2000);
    let served = throughput(&documents::run(&document), 10, 30);
    assert!((18.0..22.0).contains(&served), "{served} a second");
}

#[test]
fn clients_wait_through_a_failover() {
    for node in ["n1", "r1"] {
        let fault = json!([{"at": "5s", "for": "8s", "kind": "crash", "node": node}]);
        let mut document = table(&json!({"partitions": 1, "reads": "strong"}), &fault);
        document["workload"] = json!({"timeout": "10s"});
        let x = documents::run(&document);
        // Only a write that ran into the broken connection fails, because it may have been applied.
        let errors =
            results::completed(&x, 0..u64::MAX).iter().filter(|operation| !operation.is_ok()).count();
        assert!(errors <= 4, "{node}: {errors} errors");
        assert_eq!(results::verdict(&x, "linearizable").verdict, Grade::Kept);
    }
}

#[test]
fn a_restarted_router_ignores_replies_to_its_earlier_requests() {
    let faults = json!([
        {"at": "0s", "for": "20s", "kind": "latency", "link": "n1>r1", "add": "300ms"},
        {"at": "5s", "for": "10ms", "kind": "crash", "node": "r1"},
        {"at": "5.5s", "for": "10ms", "kind": "crash", "node": "r1"},
        {"at": "5.1s", "for": "600ms", "kind": "pause", "node": "n1"},
    ]);
    let mut document = table(&json!({"partitions": 1, "routers": 1, "reads": "strong"}), &faults);
    document["workload"] = json!({"mode": "open", "rate": 20});
    for seed in 1..=3 {
        assert_eq!(
            results::verdict(&documents::run_seed(&document, seed), "linearizable").verdict,
            Grade::Kept
        );
    }
}

#[test]
fn writes_stop_while_every_disk_is_full_or_hung() {
    for kind in ["disk_full", "disk_stalled"] {
        let faults = json!([
            {"at": "0s", "for": "6s", "kind": kind, "nodes": ["n1", "n2", "n3", "l1"]},
            {"at": "10s", "for": "1s", "kind": "crash", "role": "storage", "host": true},
        ]);
        let mut document = table(&json!({}), &faults);
        document["workload"] = json!({"read_share": 0});
        let x = documents::run(&document);
        assert!(throughput(&x, 0, 6) < 0.1, "{kind}");
        assert!(throughput(&x, 17, 20) > 10.0, "{kind}");
        assert_eq!(results::verdict(&x, "durable").verdict, Grade::Kept);
    }
}

#[test]
fn replicas_that_lose_power_just_after_they_are_created_still_vote() {
    let experiment = netsplit_testkit::documents::run(&serde_json::json!({
        "duration": "8s", "system": "dynamodb",
        "workload": {"clients": 1, "keys": 1, "read_share": 0},
        "faults": [{"at": "6ms", "for": "51ms", "kind": "crash", "nodes": ["n2", "n3"], "host": true}]}));
    assert!(netsplit_testkit::results::successes(&experiment, 6..8) > 0);
}

/// n1 is replaced and added back. It then restarts together with n2, which has only just been added back.
#[test]
fn a_replica_that_was_once_removed_keeps_its_vote_after_a_restart() {
    let x = documents::run(&json!({"seed": 4347, "duration": "16s", "system": "dynamodb",
        "workload": {"clients": 1, "read_share": 0.0, "keys": 1, "start": "12930ms"},
        "faults": [
            {"at": "200ms", "for": "6200ms", "kind": "partition", "groups": [["leader"]]},
            {"at": "6500ms", "for": "6s", "kind": "partition", "groups": [["leader"]]},
            {"at": "12800ms", "kind": "unsynced_lost", "nodes": ["n1", "n2"]}]}));
    assert!(results::successes(&x, 15..16) > 0);
}
