//! Moves a scenario to another system, with the same machines, traffic and faults.

use netsplit_protocols::registry::{self, Leader};
use netsplit_scenario::{LEADER, ParamDecl, ParamKind, Scenario, Target, Workload};
use serde_json::Value;

use super::{join_largest_side, servers_and_helpers, walk};
use crate::catalog::declarations::{capabilities_of, catalog, message_labels};
use crate::catalog::defaults::default_scenario;
use crate::run::timeline::faults::names_mut;

/// Replaces the algorithm, and drops the settings that the new one does not have. Servers keep their numbers, so `n2` may
/// become `b2`. [`carry_faults`] then aims the faults.
pub fn with_algorithm(original: &Scenario, id: &str) -> Scenario {
    let mut scenario = original.clone();
    let system = &mut scenario.system;
    let old = &original.system;
    id.clone_into(&mut system.algorithm);
    let Some(algorithm) = registry::index().find(|entry| entry.id == id).map(|entry| entry.record()) else {
        return scenario;
    };
    algorithm.pattern.id.clone_into(&mut system.pattern);
    // The count is kept even if it was a default, because the other algorithm's default may differ.
    let old_count = catalog().algorithm(&old.pattern, &old.algorithm).map(|it| it.node_count(original));
    system.nodes = old_count.map(|count| count.clamp(algorithm.nodes.min, algorithm.nodes.max));
    // In another pattern, a setting with the same id means something else.
    let declared = catalog().algorithm(&old.pattern, id).map_or(&[][..], |it| &it.params);
    for params in system.overrides.values_mut().chain([&mut system.params]) {
        params.retain(|id, value| declared.iter().any(|param| param.id == *id && accepts(param, value)));
    }
    system.overrides.retain(|_, params| !params.is_empty());
    system.remove_manifest();
    scenario.retain_message_latencies(&message_labels(algorithm));
    if scenario.system.pattern != old.pattern {
        let defaults = default_scenario(&scenario.system.pattern, id);
        scenario = Scenario { figure: None, lesson: None, expect: Vec::new(), ..scenario.without_story() };
        scenario.system.params = defaults.system.params;
        scenario.system.code = None;
        scenario.actions.splice(..0, defaults.actions);
    }
    if !capabilities_of(&scenario).accepts_clients {
        scenario.workload = Workload::default();
    }
    rename_servers(&mut scenario, original);
    scenario
}

fn accepts(param: &ParamDecl, value: &Value) -> bool {
    match &param.kind {
        ParamKind::Choice { options } => options.iter().any(|(id, _)| *value == **id),
        _ => param.read(value).is_some(),
    }
}

/// Gives each of the `original`'s servers the name that it has in `scenario`.
fn rename_servers(scenario: &mut Scenario, original: &Scenario) {
    let old = servers_and_helpers(original).0;
    let new = servers_and_helpers(scenario).0;
    let rename = |name: &mut String| {
        if let Some((_, new)) = old.iter().zip(&new).find(|(old, _)| *old == name) {
            name.clone_from(new);
        }
    };
    let Scenario { faults, actions, operations, topology, system, .. } = scenario;
    faults.iter_mut().flat_map(|fault| names_mut(&mut fault.target)).for_each(rename);
    actions.iter_mut().filter_map(|action| action.node.as_mut()).for_each(rename);
    operations.iter_mut().filter_map(|operation| operation.node.as_mut()).for_each(rename);
    topology.zones.iter_mut().flat_map(|zone| &mut zone.nodes).for_each(rename);
    topology.links.iter_mut().flat_map(|link| [&mut link.from, &mut link.to]).for_each(rename);
    let mut overrides = Vec::from_iter(std::mem::take(&mut system.overrides));
    overrides.iter_mut().map(|(name, _)| name).for_each(rename);
    system.overrides.extend(overrides);
}

fn elects_leader(scenario: &Scenario) -> bool {
    let algorithm = registry::find(&scenario.system.pattern, &scenario.system.algorithm);
    algorithm.is_some_and(|algorithm| algorithm.leader != Leader::None)
}

/// Aims the faults of `second`, which are those of `first`, at the nodes that play the same parts there.
///
/// A fault on the first run's leader hits the second run's, and one on a follower hits a follower. To that end two servers
/// swap their names, also in later faults, so that a restart still finds its node. A partition keeps its number of sides.
pub(crate) fn carry_faults(first: &Scenario, mut second: Scenario) -> Scenario {
    let [(old_servers, old_helpers), (servers, helpers)] = [first, &second].map(servers_and_helpers);
    let old_helpers_gone = Vec::from_iter(old_helpers.iter().filter(|name| !helpers.contains(name)));
    let new_helpers = helpers.iter().filter(|name| !old_helpers.contains(name));
    let extra = Vec::from_iter(new_helpers.chain(servers.iter().skip(old_servers.len())).cloned());
    for fault in &mut second.faults {
        if let Target::Groups(sides) = &mut fault.target {
            let is_gone = |name: &String| {
                old_helpers_gone.contains(&name)
                    || old_servers.iter().skip(servers.len()).any(|it| it == name)
            };
            sides.iter_mut().for_each(|side| side.retain(|name| !is_gone(name)));
            sides.retain(|side| !side.is_empty());
        }
        join_largest_side(&mut fault.target, &servers, &extra);
    }
    if !elects_leader(first) || first.faults.is_empty() || first.has_twins() {
        return second;
    }
    // The position among the servers of the first run's leader, at each fault.
    let mut leaders = vec![None; first.faults.len()];
    walk(first.clone(), &mut |index, _, _, leader| {
        leaders[index] = old_servers.iter().position(|name| Some(name) == leader.as_ref());
    });
    if !elects_leader(&second) {
        for (fault, leader) in second.faults.iter_mut().zip(leaders) {
            let stand_in = leader.and_then(|position| servers.get(position));
            fault.target =
                stand_in.and_then(|it| fault.target.with_leader(it)).unwrap_or(fault.target.clone());
        }
        return second;
    }
    // The node that stands for each server.
    let mut nodes = servers.clone();
    walk(second, &mut |index, target, _, leader| {
        let named = Vec::from_iter(names_mut(target).into_iter().filter(|name| *name != LEADER));
        let positions = Vec::from_iter(named.iter().map(|name| servers.iter().position(|it| it == *name)));
        let current = nodes.iter().position(|name| Some(name) == leader.as_ref());
        if let (Some(wanted), Some(current)) = (leaders[index].filter(|it| *it < nodes.len()), current)
            && [wanted, current].iter().any(|position| positions.contains(&Some(*position)))
        {
            nodes.swap(wanted, current);
        }
        for (name, position) in named.into_iter().zip(positions) {
            *name = position.map_or(name.clone(), |position| nodes[position].clone());
        }
    })
}
