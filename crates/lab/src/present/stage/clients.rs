//! Places a story's clients beside the servers that they can still reach during its partition.
//!
//! The places hold for the whole run, so that nothing moves when the partition starts.

use netsplit_scenario::{Scenario, Target};
use netsplit_sim::scene::{Arrangement, Group};
use netsplit_stage::Snapshot;

/// Returns the node names on each side of a story's first partition into two sides.
pub(super) fn scripted_sides(scenario: &Scenario) -> Option<&[Vec<String>]> {
    let is_story = !scenario.moments.is_empty();
    if !is_story {
        return None;
    }
    scenario.faults.iter().find_map(|fault| match &fault.target {
        Target::Groups(sides) if sides.len() == 2 && !fault.target.names_leader() => Some(sides.as_slice()),
        _ => None,
    })
}

/// Sorts a leading column of clients by side. If the sides lie left and right of each other, the clients of the
/// right side get a column of their own there.
pub(super) fn place_by_side(snapshot: &mut Snapshot, sides: &[Vec<String>]) {
    let [clients, rest @ ..] = snapshot.scene.columns.as_slice() else { return };
    let is_client = |node: &u32| snapshot.actor(*node).is_some_and(|actor| actor.is_client);
    let others: Vec<u32> = rest.iter().flat_map(Group::all_nodes).collect();
    let is_plain_column = clients.label.is_empty() && clients.groups.is_empty();
    if !is_plain_column || !clients.nodes.iter().all(is_client) {
        return;
    }
    let Some(first) = others.first() else { return };
    let side = |node: u32| snapshot.actor(node).is_some_and(|actor| sides[0].contains(&actor.name));
    // The near side is that of the node just to the right of the clients.
    let is_near = |node: &u32| side(*node) == side(*first);
    let (mut near, far): (Vec<u32>, Vec<u32>) = clients.nodes.iter().copied().partition(is_near);
    let sides_are_contiguous = others.iter().skip_while(|node| is_near(node)).all(|node| !is_near(node));
    if sides_are_contiguous && !near.is_empty() && !far.is_empty() && rest.iter().all(runs_left_to_right) {
        snapshot.scene.columns.push(Group::default().nodes(far));
    } else {
        near.extend(far);
    }
    snapshot.scene.columns[0].nodes = near;
}

/// Returns whether a group's first members are at its left. Those of a circle are at its top.
fn runs_left_to_right(group: &Group) -> bool {
    match group.arrangement {
        Arrangement::Row => true,
        // Prometheus and Alertmanager are on the same side, so their order does not matter.
        Arrangement::Grid => !group.groups.is_empty() || group.id == "monitoring",
        _ => false,
    }
}
