//! Moves the sides of a network partition apart, if no straight line separates them where they are.

use netsplit_sim::scene::Group;
use netsplit_sim::{small, text};

use super::{band, partition, place, plan};
use crate::geometry::Rect;
use crate::picture::Options;
use crate::snapshot::Snapshot;

/// Returns the sets of nodes that can still reach each other, in the order in which the map has their first servers.
/// A node that reaches everyone is in none of them.
pub(super) fn sides(snapshot: &Snapshot) -> Vec<Vec<u32>> {
    let mut nodes: Vec<u32> = snapshot.scene.columns.iter().flat_map(Group::all_nodes).collect();
    small::sort_by_key(&mut nodes, |id| u64::from(snapshot.is_client(*id)));
    nodes.extend(&snapshot.scene.control);
    nodes.retain(|node| snapshot.partitions.iter().any(|partition| partition.side_of(*node).is_some()));
    let mut sides: Vec<Vec<u32>> = Vec::new();
    for node in nodes {
        match sides.iter_mut().find(|side| !snapshot.partitions.iter().any(|it| it.separates(side[0], node)))
        {
            Some(side) => side.push(node),
            None => sides.push(vec![node]),
        }
    }
    sides
}

/// Returns the snapshot with its own columns for each side, or `None` if the map in `area` needs no change.
pub(crate) fn moved_apart(snapshot: &Snapshot, options: &Options, area: Rect) -> Option<Snapshot> {
    let (scene, mut sides) = (&snapshot.scene, sides(snapshot));
    if sides.len() < 2 || !scene.machines.is_empty() || scene.stream.is_some() || scene.topology.is_some() {
        return None;
    }
    let (band_area, body) = band::split(snapshot, area);
    let mut nodes = place::place(snapshot, &plan::choose(snapshot, body), body).nodes;
    nodes.extend(band_area.map(|area| band::Band::new(snapshot, area)).iter().flat_map(band::Band::places));
    if partition::cuts(snapshot, options, &nodes, area, partition::ROOMY_GAP).is_some() {
        return None;
    }
    // Clients are usually at the left, so a side without any goes to the right.
    let has_clients = |side: &[u32]| side.iter().any(|id| snapshot.is_client(*id));
    // A twin follows its original, as it does on the boards.
    let is_twin = |id: u32| snapshot.actor(id).is_some_and(|actor| actor.identity != id);
    small::sort_by_key(&mut sides, |side| {
        small::sort_key([!has_clients(side), is_twin(side[0])].map(u32::from))
    });
    let mut columns = restrict(&scene.columns, &|node| snapshot.actor(*node).is_some());
    columns.push(Group::boxed("control-plane", text!("scene-control-plane")).nodes(scene.control.clone()));
    let mut moved = snapshot.clone();
    (moved.scene.control, moved.scene.columns) = Default::default();
    for index in 0..sides.len() {
        let is_member = |node: &u32| sides.iter().position(|side| side.contains(node)).unwrap_or(0) == index;
        let mut own = restrict(&columns, &is_member);
        // The servers of the last side face the cut.
        if index + 1 == sides.len() && own.first().is_some_and(|first| has_clients(&first.nodes)) {
            own.reverse();
        }
        moved.scene.columns.append(&mut own);
    }
    Some(moved)
}

/// Copies the groups with only some of their nodes, and leaves out those that have none.
fn restrict(groups: &[Group], keeps: &dyn Fn(&u32) -> bool) -> Vec<Group> {
    let mut groups = groups.to_vec();
    for group in &mut groups {
        group.nodes.retain(keeps);
        group.groups = restrict(&group.groups, keeps);
        group.stripes.iter_mut().for_each(|stripe| stripe.cells.retain(|cell| keeps(&cell.node)));
    }
    groups.retain(|group| !group.nodes.is_empty() || !group.groups.is_empty());
    groups
}
