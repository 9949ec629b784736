//! Loads and runs scenario documents as JSON values, which a test can edit first.
//!
//! These runs record every client operation, and keep no snapshots for rewinding. All functions panic if the
//! document is invalid.

use std::path::Path;

use netsplit_lab::Experiment;
use netsplit_lab::batch::sweep;
use netsplit_lab::catalog::declarations;
use netsplit_lab::scenario::{self, Scenario};
use netsplit_sim::time::Nanos;
use serde_json::{Value, json};

/// Loads `tests/scenarios/NAME.json` from a system's folder.
pub fn load(system: &str, name: &str) -> Value {
    let systems = Path::new(env!("CARGO_MANIFEST_DIR")).join("../protocols/systems");
    let file = systems.join(format!("{system}/tests/scenarios/{name}.json"));
    let text = std::fs::read_to_string(&file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    serde_json::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}

/// Returns a document that runs an election algorithm for 25 s with these parameters, and defaults for the rest.
pub fn leader_election(algorithm: &str, params: &Value) -> Value {
    let system = json!({"pattern": "leader_election", "algorithm": algorithm, "params": params});
    json!({"version": 1, "duration": "25s", "system": system})
}

/// Returns a document that sends 20 writes per second to a replication algorithm for 20 s, under these faults.
pub fn replicated_writes(algorithm: &str, faults: &Value) -> Value {
    json!({
        "version": 1, "seed": 1, "duration": "20s",
        "system": {"pattern": "replication", "algorithm": algorithm},
        "workload": {"mode": "open", "rate": 20, "read_share": 0, "timeout": "1s"},
        "faults": faults,
    })
}

/// Returns a document in which three eventually consistent nodes take writes, and `fault` hits all of them at 3 s.
pub fn eventual_writes(algorithm: &str, params: &Value, mut fault: Value) -> Value {
    fault["at"] = json!("3s");
    fault["nodes"] = json!(["n1", "n2", "n3"]);
    json!({
        "version": 1, "seed": 1, "duration": "10s",
        "system": {"pattern": "eventual_consistency", "algorithm": algorithm, "nodes": 3, "params": params},
        "network": {"latency": "1ms"},
        "workload": {"clients": 2, "mode": "open", "rate": 20, "keys": 1_000, "read_share": 0, "timeout": "1s"},
        "faults": [fault],
    })
}

/// Returns a document for a sharding algorithm whose two clients send only these operations.
pub fn scripted_sharding(algorithm: &str, nodes: u32, faults: &Value, operations: &Value) -> Value {
    json!({
        "version": 1, "seed": 1, "duration": "10s", "faults": faults, "operations": operations,
        "system": {"pattern": "sharding", "algorithm": algorithm, "nodes": nodes},
        "network": {"latency": "10ms"},
        "workload": {"clients": 2, "start": "1h", "timeout": "5s"},
    })
}

/// Sets the system parameters in the JSON object `params`, and keeps the document's other parameters.
pub fn with_params(mut document: Value, params: &Value) -> Value {
    for (id, value) in params.as_object().expect("parameters are a JSON object") {
        document["system"]["params"][id] = value.clone();
    }
    document
}

/// Converts a document to a scenario.
pub fn validate(document: &Value) -> Scenario {
    scenario::validate(document.clone(), declarations::catalog())
        .unwrap_or_else(|problems| panic!("{problems}\n{document}"))
}

/// Opens a document without running it.
pub fn open(document: &Value) -> Experiment {
    open_scenario(&validate(document))
}

/// Like [`open`], for a document that has been validated.
pub fn open_scenario(scenario: &Scenario) -> Experiment {
    let mut experiment = crate::stories::open(scenario);
    experiment.disable_snapshots();
    // Otherwise the history omits requests that carry no data, which is all of load balancing.
    experiment.record_calls();
    experiment
}

/// Continues a run up to the time `until`, or to its end if that comes first.
pub fn advance(experiment: &mut Experiment, until: Nanos) {
    while !experiment.advance(until, u64::MAX).done {}
}

/// Runs a document up to the time `until`.
pub fn run_until(document: &Value, until: Nanos) -> Experiment {
    let mut experiment = open(document);
    advance(&mut experiment, until);
    experiment
}

/// Runs a document to its end.
pub fn run(document: &Value) -> Experiment {
    run_seed(document, validate(document).seed.value())
}

/// Runs a document to its end with another seed.
pub fn run_seed(document: &Value, seed: u64) -> Experiment {
    let mut experiment = open_scenario(&sweep::with_seed(&validate(document), seed));
    advance(&mut experiment, u64::MAX);
    experiment
}
