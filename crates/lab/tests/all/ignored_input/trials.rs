//! The runs in which the tests look for a setting's effect, and the values that they try.

use std::env;

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::{Scenario, read, to_value, validate};
use netsplit_lab::{Experiment, Options, gallery};
use netsplit_protocols::registry::{self, Algorithm};
use netsplit_sim::declare::{Kind, Param};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::{documents, sample, stories};
use serde_json::{Value, json};

use crate::random_settings;

/// Bounds the runs in which a short interval floods the network.
const MAX_EVENTS: u64 = 30_000;
const RANDOM_TRIALS: u64 = 30;
/// How many times smaller or larger than its default a number is made.
const FACTOR: f64 = 16.0;

/// The built-in algorithms that this run of the tests covers.
pub(super) fn algorithms() -> Vec<&'static Algorithm> {
    let all = registry::algorithms();
    match env::var("NETSPLIT_SYSTEM") {
        Ok(ids) => all.filter(|algorithm| ids.split(',').any(|id| id == algorithm.id)).collect(),
        Err(_) => sample(sample(all)).collect(),
    }
}

/// A run without faults.
pub(super) fn calm(algorithm: &Algorithm) -> Value {
    let mut document = run_of(&stories::busy_scenario(algorithm.pattern.id, algorithm.id));
    document["duration"] = json!("4s");
    document
}

/// The calm run, those in `rare_effects.json`, the algorithm's stories, and then runs with random settings and faults.
pub(super) fn all(algorithm: &'static Algorithm) -> impl Iterator<Item = Value> {
    let stories = gallery::gallery().iter().filter(|entry| entry.algorithm == algorithm.id);
    let stories = stories.map(|entry| run_of(&read(entry.json, catalog()).expect("valid")));
    let random = (0..RANDOM_TRIALS).map(|seed| {
        let mut document = with_faults(calm(algorithm), seed);
        let params = random_settings::params(algorithm, seed);
        for (id, value) in params {
            document["system"]["params"][id] = value;
        }
        document
    });
    let rare: Value = serde_json::from_str(include_str!("rare_effects.json")).expect("JSON");
    let rare = rare[algorithm.id].as_array().cloned().unwrap_or_default();
    let rare = rare.into_iter().map(|document| run_of(&documents::validate(&document)));
    [calm(algorithm)].into_iter().chain(rare).chain(stories).chain(random)
}

/// Adds random faults, and the time to detect them.
pub(super) fn with_faults(mut document: Value, seed: u64) -> Value {
    let kinds = ["crash", "partition", "pause", "disk_lost", "unsynced_lost", "loss", "latency"];
    let each = ["1s", "5s", "20s"][seed as usize % 3];
    let chaos =
        json!({"at": "1s", "kind": "chaos", "kinds": kinds, "rate": 1, "each": each, "max_at_once": 2});
    document["faults"] = json!([chaos]);
    document["duration"] = json!("60s");
    document["seed"] = json!(seed);
    document
}

/// The fields of a scenario that decide its run.
fn run_of(scenario: &Scenario) -> Value {
    let fields = [
        "seed",
        "duration",
        "system",
        "workload",
        "network",
        "topology",
        "faults",
        "actions",
        "operations",
        "monitoring",
    ];
    let mut document = to_value(scenario);
    document.as_object_mut().expect("an object").retain(|field, _| fields.contains(&field.as_str()));
    document
}

/// Opens a document, unless it is invalid.
pub(super) fn open(document: &Value) -> Option<Experiment> {
    Experiment::open_with(&validate(document.clone(), catalog()).ok()?, Options::LIGHTWEIGHT).ok()
}

/// The outcome of a run.
#[derive(PartialEq)]
pub(super) struct Outcome {
    trace_hash: String,
    /// The number of events and the metrics. Unlike the hash, they do not depend on the contents of messages.
    pub measurements: Value,
    pub run_warnings: Vec<String>,
}

/// Runs a document, unless it is invalid.
pub(super) fn run(document: &Value) -> Option<Experiment> {
    let mut run = open(document)?;
    run.advance(run.duration(), MAX_EVENTS);
    Some(run)
}

pub(super) fn outcome(document: &Value) -> Option<Outcome> {
    let run = run(document)?;
    let measurements = json!([run.events(), run.report().metrics]);
    Some(Outcome {
        trace_hash: run.trace_hash(),
        measurements,
        run_warnings: run.diagnostics().run_warnings(),
    })
}

/// The values to try for a parameter: every option, or numbers on both sides of the default.
pub(super) fn values(param: &Param) -> Vec<Value> {
    let around =
        |default: f64, min: f64, max: f64| [default / FACTOR, default * FACTOR].map(|it| it.clamp(min, max));
    let time = |nanos: f64| json!(format!("{}ns", nanos as u64));
    match param.kind {
        Kind::Bool(default) => vec![json!(!default), json!(default)],
        Kind::Choice(options) => options.iter().rev().map(|id| json!(id)).collect(),
        Kind::Int { default, min, max } => {
            let numbers = around(default.max(1) as f64, min as f64, max as f64);
            numbers.map(|number| json!((number.ceil() as i64).min(max))).into()
        }
        Kind::Real { default, min, max } => around(default.max(0.05), min, max).map(Value::from).into(),
        Kind::Duration { default, min, max } => {
            let typical = if default == 0 { SECOND / 8 } else { default };
            around(typical as f64, min as f64, max as f64).map(time).into()
        }
        Kind::Distribution { max, .. } => vec![time(max.min(37 * MILLISECOND) as f64)],
    }
}
