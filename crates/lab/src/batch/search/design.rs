//! Recognizes the faults that hit a design's users.
//!
//! No design can meet its objectives if its users are down or cannot reach it. So the search ignores a violated objective
//! if it has added such a fault.

use netsplit_scenario::design::Category;
use netsplit_scenario::{Fault, Target};
use netsplit_sim::fault::{self, FaultType};

use super::random_fault::clients;
use crate::run::experiment::Experiment;
use crate::run::timeline::faults::names_mut;

/// Whether a fault hits a user, or cuts users off from the whole part that they call. False unless the run is a design.
pub(super) fn hits_users(experiment: &Experiment, fault: &Fault) -> bool {
    let Some(run) = experiment.design() else { return false };
    let mut target = fault.target.clone();
    let named_nodes = names_mut(&mut target);
    let is_hit = |node: String| fault.target == Target::All || named_nodes.iter().any(|name| **name == node);
    if clients(experiment).into_iter().any(is_hit) {
        return true;
    }
    if !affects_all_links(fault) {
        return false;
    }
    let parts = &run.design().parts;
    let users = parts.iter().filter(|part| part.category == Category::Users);
    users.filter_map(|part| part.calls).any(|called| {
        // Calls to a cluster go straight to the service that it runs, and not through its control plane.
        let serving = match parts[called].calls {
            Some(service) if parts[called].category == Category::Cluster => service,
            _ => called,
        };
        run.present_nodes(serving).all(|(node, _)| is_hit(experiment.node_name(node)))
    })
}

/// Whether this is a network fault that names nodes instead of one link, and so affects all of their links.
fn affects_all_links(fault: &Fault) -> bool {
    let is_on_network = FaultType::from_id(&fault.kind)
        .is_some_and(|kind| matches!(kind.target(), fault::TargetKind::Groups | fault::TargetKind::Link));
    is_on_network && !matches!(fault.target, Target::Link(_))
}
