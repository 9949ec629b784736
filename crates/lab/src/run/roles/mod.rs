//! Aims faults at the part that a node plays, so that the same fault fits different systems.
//!
//! A system's *servers* are the nodes that `system.nodes` counts. Its other nodes, apart from clients, are *helpers*, such as a
//! chain's master or a load balancer. `cast` gives a scorecard's roles their nodes, and `carry` moves one run's faults to
//! another system.

mod carry;
mod cast;

use netsplit_scenario::catalogue::RoleCount;
use netsplit_scenario::{Scenario, Target};

use crate::catalog::declarations::catalog;
use crate::run::experiment::{Experiment, Options};
use crate::run::timeline::leader::leader_at;
use crate::run::trace::advance_within;

pub(crate) use carry::carry_faults;
pub use carry::with_algorithm;
pub use cast::faults_by_role;
pub(crate) use cast::{Cast, request_counts};

/// After this many events, [`walk`] stops following the run, and later faults see the roles as they were then.
const MAX_EVENTS: u64 = 1_000_000;

/// Returns the names of the initial servers, and then those of the helpers.
pub(crate) fn servers_and_helpers(scenario: &Scenario) -> (Vec<String>, Vec<String>) {
    let algorithm = catalog().algorithm(&scenario.system.pattern, &scenario.system.algorithm);
    let role = algorithm.and_then(|it| it.roles.iter().find(|role| role.count == RoleCount::Nodes));
    let is_server = |name: &String| {
        role.is_none_or(|role| name.trim_end_matches(|it: char| it.is_ascii_digit()) == role.prefix)
    };
    catalog().node_names(scenario).unwrap_or_default().into_iter().partition(is_server)
}

/// Runs a scenario up to each of its faults in turn, and lets `aim` change the target of the fault with that index. `aim` also
/// gets the run and its leader. An invalid scenario is returned as it is.
pub(crate) fn walk(
    mut scenario: Scenario,
    aim: &mut dyn FnMut(usize, &mut Target, &Experiment, Option<String>),
) -> Scenario {
    let Ok(mut run) = Experiment::open_with(&scenario, Options::LIGHTWEIGHT) else { return scenario };
    let mut order = Vec::from_iter(0..scenario.faults.len());
    netsplit_sim::small::sort_by_key(&mut order, |index| scenario.faults[*index].at.0);
    let mut is_following = true;
    for index in order {
        let fault = &mut scenario.faults[index];
        if fault.at.0 > 0 && is_following {
            is_following = advance_within(&mut run, fault.at.0 - 1, MAX_EVENTS).is_some();
        }
        let leader = leader_at(fault.at.0, run.simulation.as_ref(), run.instance().algorithm());
        aim(index, &mut fault.target, &run, leader.map(|node| run.node_name(node.0)));
        if fault.target != run.scenario.faults[index].target && is_following {
            run.scenario.faults[index].target = fault.target.clone();
            run.rebuild_timeline();
        }
    }
    scenario
}

/// Puts the `extra` nodes that a partition does not name on its side with the most `servers`. They would otherwise form
/// another side.
pub(crate) fn join_largest_side(target: &mut Target, servers: &[String], extra: &[String]) {
    let Target::Groups(sides) = target else { return };
    let unnamed = |names: &[String]| {
        Vec::from_iter(names.iter().filter(|name| sides.iter().all(|side| !side.contains(name))).cloned())
    };
    let others = unnamed(servers);
    let extra = unnamed(extra);
    let size = |side: &[String]| side.iter().filter(|name| servers.contains(name)).count();
    let other_count = others.iter().filter(|name| !extra.contains(name)).count();
    let largest = sides.iter_mut().rev().max_by_key(|side| size(side));
    if let Some(side) = largest.filter(|side| size(side) > other_count) {
        side.extend(extra);
    }
}
