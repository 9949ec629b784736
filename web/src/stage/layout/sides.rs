//! Moves clients to their own side of a partition, so that one straight line can show the partition.

use netsplit_lab::Frame;

use super::{Area, Layout, NodePosition};
use crate::stage::hit;

/// Returns the node ids on each side if there is exactly one partition, with two sides. Otherwise returns an
/// empty slice.
pub(super) fn partition_sides(frame: &Frame) -> &[Vec<u32>] {
    match frame.partitions.as_slice() {
        [partition] if partition.sides.len() == 2 => &partition.sides,
        _ => &[],
    }
}

/// Gathers each side's clients at one edge of the stage, if that is necessary and sufficient for a line to
/// separate the sides. `clients` holds node indices. Servers never move.
pub(super) fn move_clients_to_their_side(layout: &mut Layout, frame: &Frame, clients: &[usize], area: Area) {
    let [first, second] = partition_sides(frame) else { return };
    // A `radius_factor` of 0 treats the nodes as points, and 1 requires the line to clear their outlines.
    let is_separable = |layout: &Layout, radius_factor: f64| {
        let members = first.iter().map(|id| (id, true)).chain(second.iter().map(|id| (id, false)));
        let nodes = members.filter_map(|(id, on_first_side)| {
            let position = layout.position_of(*id)?;
            Some((NodePosition { radius: position.radius * radius_factor, ..position }, on_first_side))
        });
        hit::separating_line(&nodes.collect::<Vec<_>>(), (layout.width, layout.height), layout.bottom_inset)
            .is_some()
    };
    // With one client, no space is reserved at the other edge. With many, one column is not enough.
    if !(2..=area.clients_per_column()).contains(&clients.len()) {
        return;
    }
    // A line that the user drew only has to separate the nodes' centers, so ignore their radii here.
    if is_separable(layout, 0.0) {
        return;
    }
    for right_side in [second, first] {
        let mut candidate = layout.clone();
        candidate.place_clients(clients, &|order| right_side.contains(&frame.nodes[clients[order]].id), area);
        if is_separable(&candidate, 1.0) {
            *layout = candidate;
            return;
        }
    }
}
