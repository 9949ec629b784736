//! Takes Prometheus and Alertmanager out of a scenario.

use netsplit_scenario::Scenario;
use netsplit_scenario::monitoring::NODES;

use crate::run::removed_nodes::forget_nodes;

/// Removes the `monitoring` field, and every reference to the nodes that it added. A fault that also affects other
/// nodes stays.
pub fn remove_monitoring(scenario: &mut Scenario) {
    scenario.monitoring = None;
    forget_nodes(scenario, &|node| NODES.contains(&node));
}
