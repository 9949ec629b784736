//! Figures that were measured on the real Redis Cluster, and the runs that measure them in netsplit.
//!
//! The test that generates `docs/fidelity.md` compiles this file too, so it must not import its sibling
//! modules.

use netsplit_checker::Outcome;
use netsplit_parts::keyhash::redis_slot;
use netsplit_sim::time::SECOND;
use netsplit_testkit::results::Completed;
use netsplit_testkit::{Figure, documents, results};
use serde_json::{Value, json};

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
        quantity: "fraction of its keys that are lost",
        unit: "",
        real: 1.0,
        measure: share_lost_in_quick_restart,
    },
];

/// Some keys in the slots of n1, the first of three masters.
pub fn keys_of_n1() -> Vec<String> {
    (0..30).map(|key| format!("k{key}")).filter(|key| redis_slot(key.as_bytes()) < 5_461).collect()
}

/// A cluster of six whose only client sends the operations that a test adds.
pub fn quiet_cluster(params: &Value, faults: &Value, seconds: u64) -> Value {
    json!({
        "version": 1, "seed": 1, "duration": format!("{seconds}s"), "faults": faults, "operations": [],
        "system": {"pattern": "sharding", "algorithm": "redis_cluster", "nodes": 6, "params": params},
        "network": {"latency": "200us"},
        "workload": {"clients": 1, "keys": 30, "start": "1h", "timeout": "1s"},
    })
}

pub fn add_operation(document: &mut Value, millisecond: u64, function: &str, key: &str) {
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
    let writes = results::completed(&documents::run_seed(&document, seed), 0..u64::MAX);
    writes.iter().find(|write| write.is_ok()).map_or(f64::INFINITY, |write| write.ended as f64 / 1e9 - 10.0)
}

/// Writes the keys of n1 at 4 s, and returns the share of them that reads find missing at 15 s.
pub fn share_lost(params: &Value, fault: &Value, seed: u64) -> f64 {
    let (mut document, keys) = (quiet_cluster(params, &json!([fault]), 20), keys_of_n1());
    for key in &keys {
        add_operation(&mut document, 4_000, "write", key);
        add_operation(&mut document, 15_000, "read", key);
    }
    let experiment = documents::run_seed(&document, seed);
    assert!(results::completed(&experiment, 0..u64::MAX).iter().all(Completed::is_ok));
    let reads = results::completed(&experiment, 15 * SECOND..u64::MAX);
    reads.iter().filter(|read| read.outcome == Outcome::Ok(None)).count() as f64 / keys.len() as f64
}

fn share_lost_in_quick_restart(seed: u64) -> f64 {
    share_lost(&json!({}), &json!({"at": "5s", "for": "2s", "kind": "crash", "node": "n1"}), seed)
}
