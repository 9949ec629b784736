//! Recognizes the faults that hit a design's users. No design could meet its objectives under those.

use netsplit_scenario::design::Category;
use netsplit_scenario::{Fault, Target};
use netsplit_sim::fault::{self, FaultType};

use super::random_fault::clients;
use crate::run::design::Run;
use crate::run::experiment::Experiment;
use crate::run::timeline::faults::names_mut;

/// Whether a fault that the search has made hits a user, or all links between users and the part that they call.
pub(super) fn hits_users(experiment: &Experiment, fault: &Fault) -> bool {
    let Some(run) = Run::of(experiment.simulation.as_ref()) else { return false };
    let mut target = fault.target.clone();
    let names = names_mut(&mut target);
    let is_hit = |node: String| fault.target == Target::All || names.iter().any(|name| **name == node);
    let is_on_network = FaultType::from_id(&fault.kind)
        .is_some_and(|kind| matches!(kind.target(), fault::Target::Groups | fault::Target::Link));
    let hits_all_links = is_on_network && !matches!(fault.target, Target::Link(_));
    let parts = &run.design().parts;
    let is_cut_off = |entry: usize| {
        // A cluster's calls go straight to the workers of its service, and not through its control plane.
        let entry =
            parts[entry].calls.filter(|_| parts[entry].category == Category::Cluster).unwrap_or(entry);
        run.present_nodes(entry).all(|(node, _)| is_hit(experiment.node_name(node)))
    };
    let mut entries =
        parts.iter().filter(|part| part.category == Category::Users).filter_map(|part| part.calls);
    clients(experiment).into_iter().any(is_hit) || (hits_all_links && entries.any(is_cut_off))
}
