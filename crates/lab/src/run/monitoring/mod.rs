//! Adds Prometheus and Alertmanager to the simulation of a scenario that has `monitoring`.

mod rules;
mod warnings;

use netsplit_protocols::systems::prometheus::PROMETHEUS;
use netsplit_protocols::systems::prometheus::monitoring::{self, Config, Panel};
use netsplit_scenario::Scenario;
use netsplit_scenario::monitoring::{Monitoring, NODES, SYSTEM};
use netsplit_sim::NodeId;
pub use rules::explain_query_error;
pub(crate) use rules::{check_rules, invalid_expressions};
pub use warnings::RuleWarning;
pub(crate) use warnings::{Inspector, query_warnings};

use super::experiment::MAIN_INSTANCE;
use crate::catalog::params::resolve_settings;
use crate::run::instance::Instance;
use crate::run::runner::Assembly;
use crate::run::setup::{build_network, node_index, system_setup};

/// Returns the settings that the panel's query depends on.
fn panel_config(document: &Monitoring) -> Config {
    let mut config = Config::every(document.scrape_interval.0);
    config.variables.clone_from(&document.panel.variables);
    config
}

fn config(scenario: &Scenario) -> Config {
    let document = &*scenario.monitoring_settings();
    let mut config = panel_config(document);
    config.scrape_timeout = document.timeout().0;
    config.evaluation_interval = document.evaluation_interval.0;
    config.buckets = document.buckets.iter().map(|bound| bound.0).collect();
    rules::add_rules(&mut config, document, scenario.duration);
    config.group_wait = document.group_wait.0;
    config.group_interval = document.group_interval.0;
    config.panel = Panel {
        query: document.panel.query.clone(),
        step: document.panel.step.map(|step| step.0),
        truth: document.panel.truth.clone(),
        run_length: scenario.duration.0,
    };
    config
}

/// Adds monitoring to a run that has not started.
pub(super) fn add_to(run: Assembly, scenario: &Scenario) -> Assembly {
    let Assembly { simulation: system, mut instances, groups } = run;
    let algorithm = instances[MAIN_INSTANCE].algorithm();
    let node_count = system.core().nodes.len() as u32;
    let added_index =
        |name: &str| (node_count..).zip(NODES).find_map(|(index, node)| (node == name).then_some(index));
    let mut setup = system_setup(scenario, algorithm);
    setup.network =
        build_network(scenario, &|name| node_index(system.as_ref(), name).or_else(|| added_index(name)));
    if algorithm.id != SYSTEM {
        let nodes = node_count..node_count + NODES.len() as u32;
        let instance = Instance::new(&PROMETHEUS, resolve_settings(PROMETHEUS.params, &[]), nodes);
        let instance = instances.push_mut(instance.with_promises(Vec::new()));
        // The first kinds of message belong to the demo application, which Prometheus has only when it runs on its own.
        instance.numbering.unused_kinds = PROMETHEUS.messages.len() - monitoring::MESSAGES.len();
        let simulation = monitoring::attach(system, algorithm, &setup, config(scenario));
        return Assembly { simulation, instances, groups };
    }
    // The scenario's system is Prometheus itself. It was built without the `monitoring` settings, so build it again.
    let mut rebuilt = monitoring::standalone(&setup, config(scenario));
    (0..node_count)
        .map(NodeId)
        .for_each(|node| rebuilt.set_restart_time(node, system.core().restart_time(node)));
    Assembly { simulation: rebuilt, instances, groups }
}
