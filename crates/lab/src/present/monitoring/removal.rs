//! Takes Prometheus and Alertmanager out of a scenario.

use netsplit_scenario::monitoring::NODES;
use netsplit_scenario::{Fault, Scenario, Target};

/// Removes the `monitoring` field, and every reference to the nodes that it added. A fault that also affects other
/// nodes stays.
pub fn remove_monitoring(scenario: &mut Scenario) {
    scenario.set_monitoring(None);
    let is_kept = |node: &Option<String>| !node.as_deref().is_some_and(is_added);
    let branches = scenario
        .branches
        .iter_mut()
        .map(|branch| (&mut branch.faults, &mut branch.actions, &mut branch.operations));
    for (faults, actions, operations) in
        branches.chain([(&mut scenario.faults, &mut scenario.actions, &mut scenario.operations)])
    {
        faults.retain_mut(narrow_target);
        actions.retain(|action| is_kept(&action.node));
        operations
            .iter_mut()
            .for_each(|operation| operation.node = operation.node.take().filter(|node| !is_added(node)));
    }
    for zone in &mut scenario.topology.zones {
        zone.nodes.retain(|node| !is_added(node));
    }
    scenario.topology.links.retain(|link| !is_added(&link.from) && !is_added(&link.to));
    scenario.view.breakpoints.retain(|breakpoint| is_kept(&breakpoint.node));
    scenario.view.selection.take_if(|selection| is_added(selection));
}

fn is_added(node: &str) -> bool {
    NODES.contains(&node)
}

/// Removes the added nodes from a fault's target, and returns whether anything is left of it.
fn narrow_target(fault: &mut Fault) -> bool {
    let narrow = |nodes: &mut Vec<String>| {
        nodes.retain(|node| !is_added(node));
        !nodes.is_empty()
    };
    match &mut fault.target {
        Target::Node(node) => !is_added(node),
        Target::Nodes(nodes) => narrow(nodes),
        Target::Groups(groups) => {
            groups.retain_mut(narrow);
            !groups.is_empty()
        }
        Target::Link(link) => !is_added(&link.from) && !is_added(&link.to),
        Target::Message(message) => !is_added(&message.from) && !is_added(&message.to),
        Target::None | Target::Zone(_) | Target::Role(_) | Target::All => true,
    }
}
