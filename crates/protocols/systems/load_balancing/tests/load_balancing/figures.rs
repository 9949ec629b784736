//! Figures that were measured on the real HAProxy and NGINX, and the runs that measure them in netsplit.
//!
//! The test that generates `docs/fidelity.md` compiles this file too, so it must not import its sibling
//! modules.

use netsplit_checker::{Cause, Outcome};
use netsplit_lab::Experiment;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::results::Completed;
use netsplit_testkit::{Figure, documents, results};
use serde_json::{Value, json};

pub const FIGURES: &[Figure] = &[
    Figure {
        experiment: "HAProxy, backend killed",
        quantity: "time until it is marked down",
        unit: "s",
        real: 4.7,
        measure: |seed| seconds_until_down(&trial(killed_backend(), seed)),
    },
    Figure {
        experiment: "HAProxy, backend killed",
        quantity: "failed requests",
        unit: "",
        real: 19.0,
        measure: |seed| failures(&trial(killed_backend(), seed)) as f64,
    },
    Figure {
        experiment: "HAProxy, backend frozen for 20 s",
        quantity: "time until it is marked down",
        unit: "s",
        real: f64::INFINITY,
        measure: |seed| {
            seconds_until_down(&trial(documents::load("load_balancing", "haproxy-frozen-backend"), seed))
        },
    },
    Figure {
        experiment: "HAProxy with option httpchk, backend frozen for 20 s",
        quantity: "time until it is marked down",
        unit: "s",
        real: 10.1,
        measure: |seed| seconds_until_down(&trial(with_check("haproxy-frozen-backend", "shallow"), seed)),
    },
    Figure {
        experiment: "HAProxy, host silent for 20 s",
        quantity: "time until it is marked down",
        unit: "s",
        real: 11.0,
        measure: |seed| {
            seconds_until_down(&trial(documents::load("load_balancing", "haproxy-silent-host"), seed))
        },
    },
    Figure {
        experiment: "HAProxy, host silent for 20 s",
        quantity: "client timeouts",
        unit: "",
        real: 44.0,
        measure: |seed| {
            timeouts(&trial(documents::load("load_balancing", "haproxy-silent-host"), seed)) as f64
        },
    },
    Figure {
        experiment: "NGINX, backend frozen for 20 s",
        quantity: "client timeouts",
        unit: "",
        real: 43.5,
        measure: |seed| {
            timeouts(&trial(with_fault("nginx-silent-host", json!({"kind": "pause"})), seed)) as f64
        },
    },
    Figure {
        experiment: "NGINX, silent host returns",
        quantity: "largest burst of late responses in 100 ms",
        unit: "",
        real: 5.0,
        measure: |seed| {
            largest_burst(&trial(documents::load("load_balancing", "nginx-silent-host"), seed)) as f64
        },
    },
];

pub fn with_check(case: &str, kind: &str) -> Value {
    let mut document = documents::load("load_balancing", case);
    document["system"]["params"]["check_kind"] = json!(kind);
    document
}

/// A case with another fault at the same node and time.
pub fn with_fault(case: &str, mut fault: Value) -> Value {
    let mut document = documents::load("load_balancing", case);
    for field in ["at", "for", "node"] {
        fault[field] = document["faults"][0][field].clone();
    }
    document["faults"][0] = fault;
    document
}

fn killed_backend() -> Value {
    with_fault("haproxy-silent-host", json!({"kind": "crash"}))
}

/// Runs one trial. The seeds spread the start of the fault evenly over a check interval.
fn trial(mut document: Value, seed: u64) -> Experiment {
    document["faults"][0]["at"] = json!(format!("{}ms", 4050 + seed * 1950 / Figure::SEEDS));
    documents::run_seed(&document, seed)
}

/// The time from the start of the fault until b2 is marked down, or infinity.
pub fn seconds_until_down(x: &Experiment) -> f64 {
    let rows = x.event_log().page(Some("notable"), 100, 0).rows;
    let down = rows.iter().find(|row| row.sentence.contains("b2 is down"));
    down.map_or(f64::INFINITY, |row| (row.time - x.faults()[0].from) as f64 / SECOND as f64)
}

pub fn operations(x: &Experiment) -> impl Iterator<Item = Completed> {
    results::completed(x, 0..u64::MAX).into_iter()
}

fn failures(x: &Experiment) -> usize {
    operations(x).filter(|operation| !operation.is_ok()).count()
}

pub fn timeouts(x: &Experiment) -> usize {
    let timed_out =
        |outcome| matches!(outcome, Outcome::Fail(Cause::Timeout) | Outcome::Unknown(Cause::Timeout));
    operations(x).filter(|operation| timed_out(operation.outcome)).count()
}

/// When the requests that took over half a second were answered.
pub fn late_answers(x: &Experiment) -> Vec<u64> {
    let late =
        operations(x).filter(|operation| operation.is_ok() && operation.ended - operation.began > SECOND / 2);
    late.map(|operation| operation.ended).collect()
}

pub fn largest_burst(x: &Experiment) -> usize {
    let times = late_answers(x);
    let burst =
        |start: &u64| times.iter().filter(|time| (*start..start + 100 * MILLISECOND).contains(time)).count();
    times.iter().map(burst).max().unwrap_or(0)
}
