//! Figures that were measured on the real MongoDB, and the runs that measure them in netsplit.
//!
//! The test that generates `docs/fidelity.md` compiles this file too, so it must not import its sibling
//! modules.

use netsplit_lab::Experiment;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_testkit::{Figure, documents, results};

/// When `mongodb-primary-killed` kills the primary.
const KILLED: Nanos = 7_689_000_000;

pub const FIGURES: &[Figure] = &[
    Figure {
        experiment: "MongoDB, primary killed",
        quantity: "time until writes succeed again",
        unit: "s",
        real: 10.8,
        measure: |seed| {
            let operations = results::completed(&primary_killed(seed), KILLED + SECOND / 10..u64::MAX);
            let first = operations.iter().find(|operation| operation.is_ok());
            first.map_or(f64::INFINITY, |operation| (operation.ended - KILLED) as f64 / 1e9)
        },
    },
    Figure {
        experiment: "MongoDB, primary killed, client timeout 1 s",
        quantity: "client errors",
        unit: "",
        real: 21.5,
        measure: |seed| results::successes_and_failures(&primary_killed(seed), 0..99).1 as f64,
    },
];

fn primary_killed(seed: u64) -> Experiment {
    documents::run_seed(&documents::load("mongodb", "mongodb-primary-killed"), seed)
}
