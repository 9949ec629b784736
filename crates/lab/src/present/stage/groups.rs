//! Completes a scene's groups, so that they list every node that is present exactly once.

use netsplit_scenario::twins::identity;
use netsplit_scenario::{Scenario, Zone};
use netsplit_sim::core::NodeMeta;
use netsplit_sim::scene::Group;
use netsplit_sim::text;
use netsplit_stage::{Actor, Snapshot};

use crate::catalog::declarations::ADD_NODE;

/// Returns the spares that a scenario adds at some time, in ascending order.
pub(super) fn joining_nodes(scenario: &Scenario, nodes: &[NodeMeta]) -> Vec<u32> {
    let is_added = |name: &String| {
        scenario.actions.iter().any(|action| action.kind == ADD_NODE && action.node.as_ref() == Some(name))
    };
    (0..).zip(nodes).filter(|(_, node)| node.absent && is_added(&node.name)).map(|(id, _)| id).collect()
}

/// Removes absent nodes and empty groups, adds the nodes that the system did not list, and adds boxes for the
/// scenario's zones. The `joining` nodes get their places even while they are absent, so that no other node moves later.
pub(super) fn complete(snapshot: &mut Snapshot, zones: &[Zone], joining: &[u32]) {
    let Snapshot { scene, actors, .. } = snapshot;
    // The other kinds of map place their nodes by rules of their own.
    let has_groups = scene.machines.is_empty() && scene.stream.is_none() && scene.topology.is_none();
    let is_absent = |node: &u32| actors.binary_search_by_key(node, |actor| actor.id).is_err();
    let vacant: Vec<u32> =
        joining.iter().copied().filter(|node| has_groups && zones.is_empty() && is_absent(node)).collect();
    for &node in &vacant {
        reserve_place(&mut scene.columns, node);
    }
    // The actors by node number. The first list that names one claims it, and those that remain were never listed.
    let mut unlisted: Vec<Option<&Actor>> =
        vec![None; actors.last().map_or(0, |actor| actor.id as usize + 1)];
    for actor in actors.iter() {
        unlisted[actor.id as usize] = Some(actor);
    }
    let mut claim = |node: &u32| unlisted.get_mut(*node as usize).and_then(Option::take).is_some();
    scene.control.retain(&mut claim);
    prune(&mut scene.columns, &mut claim, &vacant);

    let (clients, servers): (Vec<&Actor>, Vec<&Actor>) =
        unlisted.into_iter().flatten().partition(|actor| actor.is_client);
    let ids = |actors: Vec<&Actor>| actors.iter().map(|actor| actor.id).collect::<Vec<u32>>();
    let mut clients = ids(clients);
    if !servers.is_empty() {
        scene.columns.push(Group::default().nodes(ids(servers)).circle());
    }
    let zone_of = |node: u32| {
        let actor = &actors[actors.binary_search_by_key(&node, |actor| actor.id).ok()?];
        zones.iter().position(|zone| zone.nodes.iter().any(|name| name == identity(&actor.name)))
    };
    if !zones.is_empty() {
        for column in &mut scene.columns {
            divide_by_zone(column, zones, &zone_of, &mut clients);
        }
    }
    if !clients.is_empty() {
        scene.columns.insert(0, Group::default().nodes(clients));
    }
}

/// Lists a node after the servers that precede it, unless the system has listed it. Spares follow the servers of their kind.
fn reserve_place(columns: &mut [Group], node: u32) {
    if columns.iter().any(|column| column.all_nodes().contains(&node)) {
        return;
    }
    let has_predecessor = |column: &&mut Group| column.nodes.iter().any(|other| other + 1 == node);
    if let Some(column) = columns.iter_mut().find(has_predecessor) {
        column.nodes.push(node);
    }
}

/// Removes the nodes that `keep` rejects, except for the `vacant` places, and then the groups that have no real member.
fn prune(groups: &mut Vec<Group>, keep: &mut dyn FnMut(&u32) -> bool, vacant: &[u32]) {
    for group in groups.iter_mut() {
        group.nodes.retain(|node| keep(node) || vacant.contains(node));
        prune(&mut group.groups, keep, vacant);
    }
    groups.retain(|group| group.nodes.iter().any(|node| !vacant.contains(node)) || !group.groups.is_empty());
}

/// Gives a flat group one box per zone if it spans several or makes up the only one, and moves each zone's
/// `clients` into its box.
fn divide_by_zone(
    group: &mut Group,
    zones: &[Zone],
    zone_of: &dyn Fn(u32) -> Option<usize>,
    clients: &mut Vec<u32>,
) {
    let spans_zones = group.nodes.windows(2).any(|pair| zone_of(pair[0]) != zone_of(pair[1]));
    let is_one_zone = matches!(zones, [zone] if zone.nodes.len() == group.nodes.len())
        && group.nodes.iter().all(|node| zone_of(*node).is_some());
    if !(spans_zones || is_one_zone) || !group.groups.is_empty() || !group.stripes.is_empty() {
        return;
    }
    for (index, zone) in zones.iter().enumerate() {
        let is_member = |node: &mut u32| zone_of(*node) == Some(index);
        let servers: Vec<u32> = group.nodes.extract_if(.., is_member).collect();
        if !servers.is_empty() {
            let zone_box = Group::boxed(&zone.name, text!("scene-zone", name = zone.name));
            group.groups.push(zone_box.nodes(clients.extract_if(.., is_member)).nodes(servers));
        }
    }
}
