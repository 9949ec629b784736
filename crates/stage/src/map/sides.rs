//! The sides of a network partition, and what each can still decide.

use netsplit_sim::scene::{Arrangement, Quorum};
use netsplit_sim::{small, text};

use crate::painter::Painter;
use crate::picture::NodePlace;
use crate::snapshot::{Snapshot, Status};

/// Returns the sets of `nodes` that can still reach each other, smallest first. A node that reaches everyone is in none.
pub(super) fn sides(snapshot: &Snapshot, nodes: &[NodePlace]) -> Vec<Vec<u32>> {
    let partitions = &snapshot.partitions;
    let mut sides: Vec<Vec<u32>> = Vec::new();
    for node in nodes.iter().map(|node| node.id) {
        if partitions.iter().all(|partition| partition.side_of(node).is_none()) {
            continue;
        }
        match sides.iter_mut().find(|side| !partitions.iter().any(|it| it.separates(side[0], node))) {
            Some(side) => side.push(node),
            None => sides.push(vec![node]),
        }
    }
    small::sort_by_key(&mut sides, |side| side.len() as u64);
    sides
}

/// Returns "Majority, 3 of 5" and so on, if the partition divides a single group of peers that needs a quorum. Crashed
/// and paused peers count only toward the total.
pub(super) fn quorum_label(painter: &Painter<'_>, side: &[u32]) -> Option<String> {
    let snapshot = painter.snapshot;
    let mut circles = snapshot.scene.columns.iter().filter(|group| group.arrangement == Arrangement::Circle);
    let group = circles.next().filter(|_| circles.next().is_none())?;
    let mut peers = group.all_nodes();
    peers.retain(|id| snapshot.actor(*id).is_some_and(|actor| !actor.is_client && actor.identity == *id));
    // A Byzantine server counts once on each side that has a copy of it.
    let count_on = |side: &[u32]| {
        let running =
            side.iter().filter_map(|id| snapshot.actor(*id)).filter(|actor| actor.status == Status::Up);
        let identities: Vec<u32> = running.map(|actor| actor.identity).collect();
        peers.iter().filter(|peer| identities.contains(peer)).count()
    };
    let mut all_sides = snapshot.partitions.iter().flat_map(|partition| &partition.sides);
    let (count, has_majority) = (count_on(side), all_sides.any(|side| count_on(side) * 2 > peers.len()));
    let id = match group.quorum? {
        Quorum::Of(size) if count >= size as usize => "scene-side-quorum",
        Quorum::Of(_) => "scene-side-no-quorum",
        Quorum::Majority if count * 2 > peers.len() => "scene-side-majority",
        Quorum::Majority if has_majority => "scene-side-minority",
        Quorum::Majority => "scene-side-no-majority",
    };
    let divides_peers = count < peers.len() && peers.iter().any(|peer| !side.contains(peer));
    (count > 0 && divides_peers).then(|| painter.translate(&text!(id, count = count, all = peers.len())))
}
