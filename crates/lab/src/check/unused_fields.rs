//! Warnings about the fields of `workload` and `network` that a run does not use.

use netsplit_protocols::parts::operations::{Model, Object};
use netsplit_scenario::{Mode, Scenario, to_value};
use netsplit_sim::history::Function;

use crate::catalog::declarations::capabilities_of;
use crate::catalog::defaults::{default_scenario, workbench_scenario};
use crate::catalog::no_op_faults::no_op_reason;
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::figure_defaults;

/// The fields that shape a fixed workload.
const FIXED_WORKLOAD_FIELDS: [&str; 5] = ["clients", "rate", "start", "stop", "warm_up"];

/// Why a field has no effect.
#[derive(Clone, Copy)]
enum Reason {
    NotModeled,
    NoClients,
    FixedWorkload,
    NoKeys,
    OneKindOfRequest,
    ClosedLoop,
    NoClosedLoop,
    NoRetries,
    Streams,
}

impl Reason {
    fn warning(self, path: String) -> String {
        let id = match self {
            Self::NotModeled => "warning-unused-not-modeled",
            Self::NoClients => "warning-unused-no-clients",
            Self::FixedWorkload => "warning-unused-fixed-workload",
            Self::NoKeys => "warning-unused-no-keys",
            Self::OneKindOfRequest => "warning-unused-one-kind",
            Self::ClosedLoop => "warning-unused-closed-loop",
            Self::NoClosedLoop => "warning-unused-no-closed-loop",
            Self::NoRetries => "warning-unused-no-retries",
            Self::Streams => "warning-unused-streams",
        };
        translate(id, &[("path", path)])
    }
}

pub(super) fn warnings(experiment: &Experiment) -> Vec<String> {
    [workload_warnings(experiment), network_warnings(&experiment.scenario)].concat()
}

fn workload_warnings(experiment: &Experiment) -> Vec<String> {
    let warning =
        |field: &String| Some(workload_reason(experiment, field)?.warning(format!("workload.{field}")));
    chosen_workload_fields(&experiment.scenario).iter().filter_map(warning).collect()
}

/// The fields whose values the author chose. A document that started as a new scenario or a figure also has netsplit's values.
fn chosen_workload_fields(scenario: &Scenario) -> Vec<String> {
    let pattern = &scenario.system.pattern;
    let algorithm = &scenario.system.algorithm;
    let mut starters = vec![default_scenario(pattern, algorithm), workbench_scenario(pattern, algorithm)];
    // A figure keeps the author's workload if the system has no clients.
    starters.extend(capabilities_of(scenario).accepts_clients.then(|| figure_defaults::defaults(scenario)));
    let suggestions: Vec<_> = starters.iter().map(|starter| to_value(&starter.workload)).collect();
    // This leaves out the fields that have their default values.
    let workload = to_value(&scenario.workload);
    let fields = workload.as_object().into_iter().flatten();
    let chosen = fields.filter(|(field, value)| suggestions.iter().all(|it| it.get(field) != Some(value)));
    chosen.map(|(field, _)| field.clone()).collect()
}

fn workload_reason(experiment: &Experiment, field: &str) -> Option<Reason> {
    let workload = &experiment.scenario.workload;
    let instance = experiment.instance();
    let uses = (instance.algorithm().uses)(instance.settings());
    let objects = instance.algorithm().operations;
    match field {
        "value_bytes" | "sessions" => Some(Reason::NotModeled),
        _ if has_variations(&experiment.scenario) => None,
        "clients" if workload.clients == 0 => None,
        // The warm-up also applies to the measurements of the servers' queues.
        "warm_up" if experiment.capabilities.accepts_clients => None,
        _ if !uses.clients || workload.clients == 0 => Some(Reason::NoClients),
        _ if experiment.capabilities.has_fixed_workload => {
            (!FIXED_WORKLOAD_FIELDS.contains(&field)).then_some(Reason::FixedWorkload)
        }
        "keys" | "skew" if !uses.keys && !objects.iter().any(has_keyed_messages) => Some(Reason::NoKeys),
        "read_share" if !has_reads_and_updates(objects) => Some(Reason::OneKindOfRequest),
        "rate" | "client_skew" if workload.mode == Mode::Closed => Some(Reason::ClosedLoop),
        "think" if workload.mode != Mode::Closed => Some(Reason::NoClosedLoop),
        // `backoff` does not need retries, because it is also the pause after a round of redirects.
        "retry_budget" if workload.retries == 0 => Some(Reason::NoRetries),
        _ => None,
    }
}

/// Whether the document describes further runs, which may use a field that this one does not.
fn has_variations(scenario: &Scenario) -> bool {
    let has_controls = scenario.figure.iter().any(|figure| !figure.controls.is_empty());
    has_controls || scenario.lesson.is_some() || scenario.compare.is_some()
}

/// Whether an object holds messages, whose order is measured for each key even if they share a queue.
fn has_keyed_messages(object: &Object) -> bool {
    matches!(object.model, Model::Queue | Model::Topic)
}

fn has_reads_and_updates(objects: &[Object]) -> bool {
    let functions = || objects.iter().flat_map(Object::generated_functions).map(|(function, _)| function);
    // The reads and updates of a transaction are its steps.
    functions().any(|function| function == Function::Transact)
        || functions().any(Object::counts_as_read) && !functions().all(Object::counts_as_read)
}

fn network_warnings(scenario: &Scenario) -> Vec<String> {
    let network = &scenario.network;
    // Each of these fields has the name and the effect of a fault.
    [("duplicate", network.duplicate), ("reorder", network.reorder)]
        .into_iter()
        .filter(|(fault, probability)| *probability > 0.0 && no_op_reason(scenario, fault).is_some())
        .map(|(fault, _)| Reason::Streams.warning(format!("network.{fault}")))
        .collect()
}
