//! Cases for `redis_cluster`.

use netsplit_checker::Outcome;
use netsplit_lab::Experiment;
use netsplit_protocols::parts::keyhash::redis_slot;
use serde_json::{Value, json};

use crate::kit::{self, Completed, Figure, SECOND};

pub const FIGURES: &[Figure] = &[
    Figure {
        experiment: "Redis Cluster, master killed",
        quantity: "time until writes succeed again",
        unit: "s",
        real: 19.0,
        measure: failover_seconds,
    },
    Figure {
        experiment: "Redis Cluster, master killed and back after 2 s",
        quantity: "share of its keys that are lost (1 is all)",
        unit: "",
        real: 1.0,
        measure: share_lost_in_quick_restart,
    },
];

/// Some keys in the slots of n1, the first of three masters.
fn keys_of_n1() -> Vec<String> {
    (0..30).map(|key| format!("k{key}")).filter(|key| redis_slot(key.as_bytes()) < 5_461).collect()
}

/// A cluster of six whose only client sends the operations that a test adds.
fn quiet_cluster(params: &Value, faults: &Value, seconds: u64) -> Value {
    json!({
        "version": 1, "seed": 1, "duration": format!("{seconds}s"), "faults": faults, "operations": [],
        "system": {"pattern": "sharding", "algorithm": "redis_cluster", "nodes": 6, "params": params},
        "network": {"latency": "200us"},
        "workload": {"clients": 1, "keys": 30, "start": "1h", "timeout": "1s"},
    })
}

fn add_operation(document: &mut Value, millisecond: u64, function: &str, key: &str) {
    let mut operation = json!({"at": format!("{millisecond}ms"), "client": "c1", "f": function, "key": key});
    if function == "write" {
        operation["value"] = json!(millisecond);
    }
    document["operations"].as_array_mut().expect("a list").push(operation);
}

fn failover_seconds(seed: u64) -> f64 {
    let mut document = quiet_cluster(&json!({}), &json!([{"at": "10s", "kind": "crash", "node": "n1"}]), 40);
    let key = &keys_of_n1()[0];
    (20_000..40_000).step_by(60).for_each(|at| add_operation(&mut document, at, "write", key));
    let writes = kit::completed(&kit::run_seed(&document, seed), 0..u64::MAX);
    writes.iter().find(|write| write.is_ok()).map_or(f64::INFINITY, |write| write.ended as f64 / 1e9 - 10.0)
}

/// Writes the keys of n1 at 4 s, and returns the share of them that reads find missing at 15 s.
fn share_lost(params: &Value, fault: &Value, seed: u64) -> f64 {
    let (mut document, keys) = (quiet_cluster(params, &json!([fault]), 20), keys_of_n1());
    for key in &keys {
        add_operation(&mut document, 4_000, "write", key);
        add_operation(&mut document, 15_000, "read", key);
    }
    let x = kit::run_seed(&document, seed);
    assert!(kit::completed(&x, 0..u64::MAX).iter().all(Completed::is_ok));
    let reads = kit::completed(&x, 15 * SECOND..u64::MAX);
    reads.iter().filter(|read| read.outcome == Outcome::Ok(None)).count() as f64 / keys.len() as f64
}

fn share_lost_in_quick_restart(seed: u64) -> f64 {
    share_lost(&json!({}), &json!({"at": "5s", "for": "2s", "kind": "crash", "node": "n1"}), seed)
}

fn successes(x: &Experiment, from: u64, to: u64) -> usize {
    kit::completed(x, from * SECOND..to * SECOND).iter().filter(|operation| operation.is_ok()).count()
}

/// Whether nine in ten operations succeed. A client still fails once for each slot that it last saw on a dead server.
fn is_serving_after(x: &Experiment, second: u64) -> bool {
    let operations = kit::completed(x, second * SECOND..u64::MAX);
    operations.iter().filter(|operation| operation.is_ok()).count() * 10 > operations.len() * 9
}

/// Runs a document, and at one point takes the action that it asks for.
fn run_with_remedy(document: &Value, at: u64, action: &str, node: &str) -> Experiment {
    let mut x = kit::open(&kit::read(document));
    kit::advance(&mut x, at * SECOND);
    let remedy = x.remedy().expect("a remedy");
    assert_eq!((remedy.action.as_str(), remedy.node.as_deref()), (action, Some(node)));
    x.act(remedy.to_action()).expect("accepted");
    kit::advance(&mut x, u64::MAX);
    assert_eq!(x.remedy(), None);
    x
}

#[test]
fn figures_match_the_real_product() {
    FIGURES.iter().for_each(Figure::assert_within_a_quarter);
}

#[test]
fn a_restarted_replica_is_not_promoted_until_an_operator_forces_it() {
    for appendonly in ["no", "always"] {
        let mut document = kit::document("redis-restarted-replica");
        document["system"]["params"] = json!({"appendonly": appendonly});
        assert_eq!(successes(&kit::run(&document), 35, 70), 0, "{appendonly}");
        assert!(
            is_serving_after(&run_with_remedy(&document, 50, "force_failover", "n4"), 55),
            "{appendonly}"
        );
    }
}

#[test]
fn a_restarted_replica_is_promoted_if_it_has_synchronized_or_the_check_is_off() {
    let mut unchecked = kit::document("redis-restarted-replica");
    unchecked["system"]["params"] = json!({"validity": 0});
    let mut synchronized = kit::document("redis-restarted-replica");
    synchronized["faults"][0]["at"] = json!("12s");
    for document in [unchecked, synchronized] {
        let x = kit::run(&document);
        assert!(is_serving_after(&x, 50) && x.remedy().is_none(), "{document}");
    }
}

#[test]
fn an_interrupted_migration_is_finished_by_cluster_fix() {
    let mut document = kit::document("redis-restarted-replica");
    document["system"]["params"] = json!({"slots_at_once": 16_384});
    (document["workload"]["start"], document["operations"]) = (json!("1h"), json!([]));
    // The first half of the slots of n1 goes to n2. The source answers a read of a missing key with ASK.
    let keys = keys_of_n1();
    let key = keys.iter().find(|key| redis_slot(key.as_bytes()) < 2_730).expect("a key");
    (40_000..70_000).step_by(500).for_each(|at| add_operation(&mut document, at, "read", key));
    document["actions"] = json!([{"at": "5s", "kind": "drain", "node": "n1"}]);
    document["faults"] = json!([{"at": "5015ms", "kind": "crash", "node": "n2"}]);
    assert!(!is_serving_after(&kit::run(&document), 55));
    assert!(is_serving_after(&run_with_remedy(&document, 50, "fix_slots", "n1"), 55));
}

#[test]
fn the_append_only_file_survives_a_killed_process_and_only_always_survives_a_power_failure() {
    for (appendonly, host, loses) in
        [("everysec", false, false), ("everysec", true, true), ("always", true, false)]
    {
        let fault = json!({"at": "4060ms", "for": "2s", "kind": "crash", "node": "n1", "host": host});
        let lost = (0..5).any(|seed| share_lost(&json!({"appendonly": appendonly}), &fault, seed) > 0.0);
        assert_eq!(lost, loses, "{appendonly}, {host}");
    }
}

#[test]
fn full_and_hung_disks_stop_writes_as_the_fsync_policy_says() {
    // Whether writes succeed soon after the fault begins, and once a failover has had time.
    for (appendonly, kind, expected) in [
        ("no", "disk_full", (true, true)),
        ("everysec", "disk_full", (false, false)),
        ("everysec", "disk_stalled", (true, true)),
        ("always", "disk_stalled", (false, true)),
    ] {
        let fault = json!([{"at": "2s", "for": "38s", "kind": kind, "node": "n1"}]);
        let mut document = quiet_cluster(&json!({"appendonly": appendonly}), &fault, 55);
        let key = &keys_of_n1()[0];
        (1_000..54_000).step_by(250).for_each(|at| add_operation(&mut document, at, "write", key));
        let x = kit::run(&document);
        assert_eq!((successes(&x, 3, 12) > 0, successes(&x, 32, 40) > 0), expected, "{appendonly}, {kind}");
        assert!(is_serving_after(&x, 48), "{appendonly}, {kind}");
    }
}

#[test]
fn a_server_that_must_sync_exits_when_its_disk_is_full() {
    let fault = json!([{"at": "2s", "kind": "disk_full", "node": "n1"}]);
    let mut document = quiet_cluster(&json!({"appendonly": "always"}), &fault, 5);
    add_operation(&mut document, 3_000, "write", &keys_of_n1()[0]);
    let mut x = kit::open(&kit::read(&document));
    kit::advance(&mut x, 3_500_000_000);
    assert_eq!((successes(&x, 0, 5), x.frame().nodes[0].status.as_str()), (0, "crashed"));
}
