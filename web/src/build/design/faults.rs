//! Finds the active faults that the map marks on its cards and wires.

use netsplit_lab::present::frame::BadgeFrame;
use netsplit_lab::run::design::Run;
use netsplit_lab::scenario::design::{Category, Design};
use netsplit_lab::{FaultType, Frame};

use super::graph::Edge;
use super::kinds::category_of;

/// Returns a node's faults as `(kind, amount)`. A partition counts for the nodes that are cut off from the users. If the
/// users are alone on their side, it counts for all sides but the one with the most parts.
pub(super) fn node_faults(frame: &Frame, run: &Run<'_>, design: &Design, node: u32) -> Vec<BadgeFrame> {
    let badges = frame.nodes.iter().filter(|other| other.id == node).flat_map(|node| &node.badges);
    let mut faults: Vec<_> =
        badges.filter(|BadgeFrame { kind, .. }| FaultType::from_id(kind).is_some()).cloned().collect();
    let is_cut_off = frame.partitions.iter().any(|partition| {
        // Prefer a side that has both users and another part, then the one with the most parts, then the most nodes.
        let rank = |side: &&Vec<u32>| {
            let parts = design.parts.iter().enumerate();
            let present = parts.filter(|(part, _)| run.nodes(*part).any(|node| side.contains(&node)));
            let users = present.clone().filter(|(_, part)| category_of(part) == Category::Users).count();
            let count = present.count();
            (users > 0 && count > users, count, side.len())
        };
        let main_side = partition.sides.iter().rev().max_by_key(rank);
        partition.sides.iter().any(|side| side.contains(&node) && Some(side) != main_side)
    });
    if is_cut_off {
        faults.push(BadgeFrame { kind: FaultType::Partition.id().to_owned(), amount: String::new() });
    }
    faults
}

/// Returns true if a partition separates the two ends of an edge, or any link between them has a fault.
pub(super) fn is_faulty(frame: &Frame, run: &Run<'_>, edge: &Edge) -> bool {
    let [from, to] =
        [edge.from, edge.to].map(|part| run.present_nodes(part).map(|(node, _)| node).collect::<Vec<_>>());
    let joins =
        |a: &u32, b: &u32| (from.contains(a) && to.contains(b)) || (from.contains(b) && to.contains(a));
    let is_split = frame.partitions.iter().any(|partition| {
        let side_of = |node: u32| partition.sides.iter().position(|side| side.contains(&node));
        let is_apart = |a: u32, b: u32| side_of(a).zip(side_of(b)).is_some_and(|(a, b)| a != b);
        from.iter().all(|a| to.iter().all(|b| is_apart(*a, *b)))
    });
    is_split || frame.links.iter().any(|link| joins(&link.from, &link.to))
}
