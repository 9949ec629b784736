//! The servers, the network, the document format, and netsplit's general features applied to a program.

mod documents;
mod network;
mod plans;
mod replay;
mod search;
mod servers;

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::code;
use netsplit_scenario::Scenario;
use serde_json::{Value, json};

const RELAY: &str = include_str!("../nodes/relay.js");
const ECHO: &str = "node.on('echo', (message) => node.reply(message, { echo: message.body.echo }));";

/// Three nodes, whose clients send requests for two seconds.
fn document(algorithm: &str, code: &str, faults: Value) -> Value {
    json!({
        "duration": "14s",
        "system": {"algorithm": algorithm, "nodes": 3, "code": code},
        "network": {"latency": "20ms"},
        "workload": {"rate": 10, "stop": "2s"},
        "faults": faults,
    })
}

fn scenario(document: Value) -> Scenario {
    netsplit_scenario::validate(document, catalog()).unwrap_or_else(|problems| panic!("{problems}"))
}

fn open(document: Value) -> Experiment {
    Experiment::open(&scenario(document)).unwrap_or_else(|problems| panic!("{problems}"))
}

fn finish(mut experiment: Experiment) -> Experiment {
    experiment.seek(experiment.duration());
    experiment
}

fn console(experiment: &Experiment, node: u32) -> Vec<String> {
    code::console(experiment, Some(node), usize::MAX).into_iter().map(|line| line.text).collect()
}
