//! The defaults of a figure, which draw less than those of a scenario: a small cluster, one client, one key, and a pause
//! between requests. A file with a `figure` section gets them wherever it is opened, so that one file is one run.

use netsplit_scenario::figure::{Control, Setting};
use netsplit_scenario::{Distribution, Duration, Mode, Problems, Scenario, from_value, json, to_value};
use serde_json::{Value, json};

use crate::catalog::declarations::{capabilities_of, catalog};
use crate::catalog::defaults::{default_scenario, hues_are_shards, with_start_fields, workbench_scenario};
use crate::catalog::import;
use crate::run::validation::validate;

/// Begins the ids of a system's starting parameters that apply only in a figure, such as `figure/system/nodes`.
const START_PREFIX: &str = "figure";
const NODES: u32 = 3;
const THINK: Duration = Duration::from_millis(300);
/// The requests per second that replace [`THINK`] if the author wants a rate.
const RATE: f64 = 3.0;
const MAX_SCRIPTED_CLIENTS: u32 = 20;
const READ_SHARE: f64 = 0.25;
/// The length of a run, and how long it goes on after its last scheduled fault, action or operation.
const DURATION: Duration = Duration::from_secs(20);
const AFTERMATH: Duration = Duration::from_secs(8);

/// Validates a figure's document, and fills in its defaults. `source` is the text that it was parsed from.
///
/// # Errors
/// Returns every problem in the document.
pub fn read(source: &str, document: &Value) -> Result<Scenario, Problems> {
    let read = |document: &Value| import::read(source, &json::compact(document));
    // A saved document has a version, and runs as it was saved.
    if document.get("version").is_some() {
        return read(document);
    }
    // The figure may add a node that the usual cluster already has.
    let scenario = read(document).or_else(|problems| match with_few_nodes(document).map(|it| read(&it)) {
        Some(Ok(scenario)) => Ok(scenario),
        Some(Err(others)) if others.list.len() < problems.list.len() => Err(others),
        _ => Err(problems),
    })?;
    Ok(calm(scenario, document))
}

/// Gives the fields that `document` leaves out a figure's defaults. `scenario` is that document with the usual ones.
fn calm(scenario: Scenario, document: &Value) -> Scenario {
    if capabilities_of(&scenario).has_own_traffic {
        return scenario;
    }
    let (mut defaults, mut calm) = (defaults(&scenario), scenario.clone());
    // Each of these fields has an effect in only one mode.
    let controls = scenario.figure.iter().flat_map(|figure| &figure.controls);
    let sets = |name: &'static str| {
        let is_field = |it: &Control| {
            Setting::find(&it.set, &scenario, catalog()) == Setting::Common("workload", name.into())
        };
        document["workload"].get(name).is_some() || controls.clone().any(is_field)
    };
    match (defaults.workload.mode, sets("rate"), sets("think")) {
        (Mode::Closed, true, false) => (defaults.workload.mode, defaults.workload.rate) = (Mode::Open, RATE),
        (Mode::Open, false, true) => defaults.workload.mode = Mode::Closed,
        _ => {}
    }
    let mut workload = to_value(&defaults.workload);
    for name in document["workload"].as_object().into_iter().flat_map(|fields| fields.keys()) {
        // A field that is missing from the written form has its usual default.
        match (to_value(&scenario.workload).get(name), workload.as_object_mut()) {
            (Some(value), _) => workload[name] = value.clone(),
            (None, fields) => drop(fields.and_then(|fields| fields.remove(name))),
        }
    }
    calm.workload = from_value(&workload).unwrap_or(calm.workload);
    for (id, value) in defaults.system.params {
        calm.system.params.entry(id).or_insert(value);
    }
    calm.system.nodes = calm.system.nodes.or(defaults.system.nodes);
    if document.get("actions").is_none() {
        calm.actions = defaults.actions;
    }
    if document.get("duration").is_none() {
        calm.duration = defaults.duration;
    }
    calm.view.speed = calm.view.speed.or(defaults.view.speed);
    calm.view.readable_names |= document["view"].get("readable_names").is_none();

    // The author may name a client or a server that the small cluster lacks.
    for (has_all_clients, has_all_nodes) in [(false, false), (true, false), (false, true), (true, true)] {
        let mut candidate = calm.clone();
        if has_all_clients {
            candidate.workload.clients = scenario.workload.clients;
        }
        if has_all_nodes {
            candidate.system.nodes = scenario.system.nodes;
        }
        if validate(&candidate).is_ok() {
            return candidate;
        }
    }
    scenario
}

/// Returns the document with a figure's number of nodes, unless it has a number of its own.
fn with_few_nodes(document: &Value) -> Option<Value> {
    let mut system = match document.get("system")? {
        Value::Object(fields) if !fields.contains_key("nodes") => document["system"].clone(),
        name @ Value::String(_) => json!({"algorithm": name}),
        _ => return None,
    };
    system["nodes"] = NODES.into();
    let mut document = document.clone();
    document["system"] = system;
    Some(document)
}

/// Simplifies the workbench's scenario for the same system, except where the system has chosen its own values.
pub(crate) fn defaults(scenario: &Scenario) -> Scenario {
    let (pattern, algorithm) = (&scenario.system.pattern, &scenario.system.algorithm);
    let (usual, mut calm) = (default_scenario(pattern, algorithm), workbench_scenario(pattern, algorithm));
    let (declaration, workload) = (catalog().algorithm(pattern, algorithm), &mut calm.workload);
    // With other operations, such as transfers or a partitioned log, one key would make no sense.
    let has_one_register =
        declaration.is_some_and(|it| it.operations.is_empty()) && !hues_are_shards(scenario);
    if workload.mode != Mode::Closed {
        workload.clients = if workload.clients == usual.workload.clients { 1 } else { workload.clients };
    } else if workload.think == usual.workload.think {
        (workload.clients, workload.think) = (1, Distribution::Constant(THINK));
        workload.read_share = workload.read_share.min(READ_SHARE);
        workload.keys =
            if workload.keys == usual.workload.keys && has_one_register { 1 } else { workload.keys };
    } else {
        // The system has slowed its clients down itself, because it needs several of them.
        workload.think = Distribution::Uniform { min: THINK, max: Duration(5 * THINK.0) };
    }
    if !scenario.operations.is_empty() {
        let is_named = |number: &u32| scenario.operations.iter().any(|it| it.client == format!("c{number}"));
        workload.clients = (1..=MAX_SCRIPTED_CLIENTS).rfind(is_named).unwrap_or(1);
        (workload.start, workload.stop) = (scenario.workload.start, Some(scenario.workload.start));
    }
    // A group of four may need them all, unless it is a pool that shares the load.
    let is_pool = workload.mode == Mode::Open;
    if let Some(nodes) = declaration.map(|it| it.nodes).filter(|_| calm.system.nodes.is_none())
        && nodes.min <= NODES
        && (nodes.default == 5 || (nodes.default == 4 && is_pool))
    {
        calm.system.nodes = Some(NODES);
        if is_pool && scenario.system.nodes.is_none() {
            workload.rate *= f64::from(NODES) / f64::from(nodes.default);
        }
    }
    if !capabilities_of(scenario).accepts_clients {
        calm.workload = scenario.workload.clone();
    }
    // A figure skips the pauses, so only a system that always plays at a fixed speed keeps it.
    calm.view.speed = usual.view.speed;
    if usual.view.speed.is_none() && capabilities_of(scenario).default_duration.is_none() {
        let ends = scenario.faults.iter().map(|fault| fault.at.0 + fault.lasts.unwrap_or_default().0);
        let ends = ends.chain(scenario.actions.iter().map(|action| action.at.0));
        let end = ends.chain(scenario.operations.iter().map(|operation| operation.at.0)).max();
        calm.duration = end.map_or(DURATION, |end| Duration(end + AFTERMATH.0));
    }
    with_start_fields(calm, START_PREFIX)
}
