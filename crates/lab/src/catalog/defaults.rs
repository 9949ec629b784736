//! Default scenarios, and other properties that follow from the choice of system.

use netsplit_protocols::parts::record::Start;
use netsplit_protocols::registry::{self, Algorithm, Hues};
use netsplit_scenario::{
    Action, Distribution, Duration, Mode, Scenario, Transport, design, from_value, to_value,
};
use netsplit_sim::network;
use netsplit_sim::time::Nanos;

use crate::catalog::action_params::params_of;
use crate::catalog::declarations::capabilities_of;
use crate::catalog::params::{resolve_settings, value_to_json};

/// The separator in the path of a document's field. Starting parameters whose ids begin with it apply only in the workbench
/// and in figures.
const PATH_SEPARATOR: char = '/';
/// The id of the starting parameter that sets a fixed playback speed.
const SPEED: &str = "view.speed";

/// The load and parameters that an algorithm suggests. A rate of 0 means a closed loop.
fn start_of(pattern: &str, algorithm: &str) -> Start {
    registry::find(pattern, algorithm).map_or(Algorithm::DEFAULTS.start, |algorithm| algorithm.start)
}

/// A starter scenario for an algorithm, with its default settings and a workload that shows it in action.
pub fn default_scenario(pattern: &str, algorithm: &str) -> Scenario {
    let mut scenario = Scenario::new(pattern, algorithm);
    // A design starts empty, and its traffic comes from the users that it is given.
    if scenario.is_design() {
        scenario.system.params.insert(design::SYSTEMS.to_owned(), serde_json::json!([]));
        return scenario;
    }
    let start = start_of(pattern, algorithm);
    for (param, value) in start.params.iter().filter(|(id, _)| !id.contains(PATH_SEPARATOR)) {
        if *param == SPEED {
            scenario.view.speed = value_to_json(value).as_f64();
        } else {
            scenario.system.params.insert((*param).to_owned(), value_to_json(value));
        }
    }
    // Rollouts, tasks and checkpoints take many seconds, so slowing down for single messages would hide them.
    if [registry::OPERATIONS.id, registry::DATA_PROCESSING.id].contains(&pattern) {
        scenario.view.speed = Some(1.0);
    }
    scenario.duration = capabilities_of(&scenario).default_duration.map_or(scenario.duration, Duration);
    add_start_actions(&mut scenario);
    if start.rate > 0.0 {
        scenario.workload.mode = Mode::Open;
        scenario.workload.rate = start.rate;
    } else {
        scenario.workload.think = Distribution::Exponential { mean: Duration(20_000_000) };
    }
    scenario
}

fn add_start_actions(scenario: &mut Scenario) {
    for start in capabilities_of(scenario).start_actions {
        let (kind, node) = (start.id.to_owned(), Some(start.node.to_owned()));
        let mut action = Action { at: Duration(start.at), kind, node, ..Action::default() };
        if !start.argument.is_empty()
            && let Some(param) = params_of(scenario, start.id).first()
        {
            action.params.insert(param.id.to_owned(), start.argument.into());
        }
        scenario.actions.push(action);
    }
}

/// The scenario that the workbench opens for an algorithm: the [`default_scenario`], at a size and pace that a person can
/// follow, and in which nothing goes wrong before the first fault. For example, the clients wait for the first election.
///
/// An algorithm declares the differences among its starting parameters, with paths such as `/workload/start` as their ids.
pub fn workbench_scenario(pattern: &str, algorithm: &str) -> Scenario {
    let mut scenario = with_start_fields(default_scenario(pattern, algorithm), "");
    scenario.view.readable_names = true;
    scenario
}

/// Applies the starting parameters whose ids are `prefix` followed by the path of a field.
pub(crate) fn with_start_fields(scenario: Scenario, prefix: &str) -> Scenario {
    let mut document = to_value(&scenario);
    for (id, value) in start_of(&scenario.system.pattern, &scenario.system.algorithm).params {
        if let Some(path) = id.strip_prefix(prefix).and_then(|path| path.strip_prefix(PATH_SEPARATOR)) {
            let field = path.split(PATH_SEPARATOR).fold(&mut document, |object, name| &mut object[name]);
            *field = value_to_json(value);
        }
    }
    from_value(&document).unwrap_or(scenario)
}

/// The mean time between the steps of a system that takes minutes for each, or 0 for any other system.
pub fn step_interval(scenario: &Scenario) -> Nanos {
    let system = &scenario.system;
    let Some(param) = capabilities_of(scenario).step_interval_param else { return 0 };
    let algorithm = registry::find(&system.pattern, &system.algorithm);
    algorithm.map_or(0, |algorithm| resolve_settings(algorithm.params, &[&system.params]).duration(param))
}

/// The transport that `auto` means for an algorithm.
pub(crate) fn default_transport(algorithm: &Algorithm) -> Transport {
    match algorithm.transport {
        network::Transport::Datagram => Transport::Datagram,
        network::Transport::Stream => Transport::Stream,
    }
}

/// Whether node colors identify shards in this scenario, instead of terms.
pub fn hues_are_shards(scenario: &Scenario) -> bool {
    let system = &scenario.system;
    registry::find(&system.pattern, &system.algorithm).is_some_and(|algorithm| algorithm.hues == Hues::Shards)
}
