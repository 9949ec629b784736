//! Bitcoin as a user observes it.

mod faults;
mod protocol;
mod scenarios;
mod stories;
mod theory;

use netsplit_lab::Experiment;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

const MINUTE: Nanos = 60 * SECOND;
const HOUR: Nanos = 60 * MINUTE;

fn document(miners: u32, duration: &str, params: Value) -> Value {
    json!({"seed": 1, "duration": duration, "system": {"algorithm": "bitcoin", "nodes": miners, "params": params}})
}

fn run(document: &Value) -> Experiment {
    let experiment = documents::run(document);
    results::assert_no_broken_promise(&experiment);
    experiment
}

/// Returns the time and the sentence of each log entry that contains `text`.
fn logged(experiment: &Experiment, text: &str) -> Vec<(Nanos, String)> {
    let entries = experiment.event_log().entries(0, usize::MAX).into_iter();
    entries.filter(|entry| entry.sentence.contains(text)).map(|entry| (entry.time, entry.sentence)).collect()
}
