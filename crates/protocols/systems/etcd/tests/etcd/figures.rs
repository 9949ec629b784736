//! Figures that were measured on the real etcd, and the runs that measure them in netsplit.
//!
//! The test that generates `docs/fidelity.md` compiles this file too, so it must not import its sibling
//! modules.

use netsplit_lab::Experiment;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::results::Completed;
use netsplit_testkit::{Figure, documents, results};
use serde_json::{Value, json};

/// When the faults of both scenarios begin.
pub const FAULT: u64 = 6844 * MILLISECOND;

/// When the majority is back in `etcd-majority-restart`.
pub const RESTART: u64 = FAULT + 10 * SECOND;

pub const FIGURES: &[Figure] = &[
    Figure {
        experiment: "etcd, leader killed, client timeout 1 s",
        quantity: "time until writes succeed again",
        unit: "s",
        real: 1.42,
        measure: |seed| outage_after_leader_kill(seed, "1s"),
    },
    Figure {
        experiment: "etcd, leader killed, client timeout 15 s",
        quantity: "time until writes succeed again",
        unit: "s",
        real: 7.1,
        measure: |seed| outage_after_leader_kill(seed, "15s"),
    },
    Figure {
        experiment: "etcd, two of three members down for 10 s",
        quantity: "time from the restart to the first write",
        unit: "s",
        real: 0.54,
        measure: |seed| {
            seconds_to_next_write(&documents::load("etcd", "etcd-majority-restart"), seed, RESTART)
        },
    },
];

pub fn run_seed_until(document: &Value, seed: u64, until: u64) -> Experiment {
    let mut document = document.clone();
    document["seed"] = json!(seed);
    documents::run_until(&document, until)
}

pub fn seconds_to_next_write(document: &Value, seed: u64, from: u64) -> f64 {
    let experiment = run_seed_until(document, seed, from + 9 * SECOND);
    // A reply that was already in flight does not count.
    let first =
        results::completed(&experiment, from + 5 * MILLISECOND..u64::MAX).into_iter().find(Completed::is_ok);
    first.map_or(f64::INFINITY, |write| (write.ended - from) as f64 / SECOND as f64)
}

/// The name of the member that leads when the faults begin.
pub fn leader(document: &Value, seed: u64) -> String {
    let nodes = run_seed_until(document, seed, FAULT - 1).frame().nodes;
    nodes.into_iter().find(|node| node.mark == "leader").expect("a leader").name
}

fn outage_after_leader_kill(seed: u64, client_timeout: &str) -> f64 {
    let mut document = documents::load("etcd", "etcd-patient-client");
    document["workload"]["timeout"] = json!(client_timeout);
    document["faults"][0]["nodes"] = json!([leader(&document, seed)]);
    seconds_to_next_write(&document, seed, FAULT)
}
