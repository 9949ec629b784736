//! Spark as a user observes it: through scenarios, metrics, the event log and the inspector.

mod displays;
mod figures;
mod narration;
mod results;
mod steps;

use netsplit_lab::Experiment;
use netsplit_lab::present::frame::{FactFrame, inspect_node};
use netsplit_testkit::documents;
use netsplit_testkit::results::assert_no_broken_promise;
use serde_json::{Value, json};

/// Returns a document whose network is so fast that only the tasks take noticeable time.
fn cluster(hosts: u32, seconds: u64, params: Value) -> Value {
    json!({
        "system": {"pattern": "data_processing", "algorithm": "spark", "nodes": hosts, "params": params},
        "duration": format!("{seconds}s"), "network": {"latency": "1ms"}, "faults": [], "actions": [],
    })
}

fn with(mut document: Value, list: &str, entry: Value) -> Value {
    document[list].as_array_mut().expect("a list").push(entry);
    document
}

fn with_kill(document: Value, host: &str, millis: u64) -> Value {
    with(document, "actions", json!({"at": format!("{millis}ms"), "kind": "kill_executor", "node": host}))
}

fn run(document: &Value) -> Experiment {
    let experiment = documents::run(document);
    assert_no_broken_promise(&experiment);
    experiment
}

/// Returns the times, in seconds, of the log entries that contain `text`.
fn times(experiment: &Experiment, text: &str) -> Vec<f64> {
    let entries = experiment.event_log().entries(0, usize::MAX);
    entries
        .iter()
        .filter(|entry| entry.sentence.contains(text))
        .map(|entry| entry.time as f64 / 1e9)
        .collect()
}

/// Returns a fact about the output store.
fn output_fact(experiment: &Experiment, label: &str) -> Option<String> {
    let store = experiment.frame().nodes.into_iter().find(|node| node.name == "store1").expect("a store");
    inspect_node(experiment, store.id)
        .facts
        .into_iter()
        .find(|FactFrame { label: name, .. }| name == label)
        .map(|FactFrame { value, .. }| value)
}

fn checksum(experiment: &Experiment) -> Option<String> {
    output_fact(experiment, "Checksum of the result")
}
