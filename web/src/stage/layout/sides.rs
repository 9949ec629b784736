//! Clients stand on their own side of a partition, so that one line shows who reaches whom.

use netsplit_lab::Frame;

use super::{Area, Layout, NodePosition};
use crate::stage::hit;

/// The two sides of the one partition in force; nothing where there are more of either.
pub(super) fn partition_sides(frame: &Frame) -> &[Vec<u32>] {
    match frame.partitions.as_slice() {
        [only] if only.sides.len() == 2 => &only.sides,
        _ => &[],
    }
}

/// Moves clients (positions in the frame) to the other edge where only that lets a line part the sides. Servers stay.
pub(super) fn move_clients_to_their_side(
    layout: &mut Layout,
    frame: &Frame,
    clients: &[usize],
    area: Area,
    phone: bool,
) {
    let [first, second] = partition_sides(frame) else { return };
    // `size` 0 asks of the nodes' centres only, as a line that a hand has drawn does.
    let parted = |layout: &Layout, size: f64| {
        let both = first.iter().map(|id| (id, true)).chain(second.iter().map(|id| (id, false)));
        let places = both.filter_map(|(id, side)| {
            layout.position_of(*id).map(|at| (NodePosition { radius: at.radius * size, ..at }, side))
        });
        hit::separating_line(&places.collect::<Vec<_>>(), (layout.width, layout.height), layout.bottom_inset)
            .is_some()
    };
    // A lone client leaves no room at the other edge, and many need more than a column.
    if !(2..=area.client_rows()).contains(&clients.len()) || parted(layout, 0.0) {
        return;
    }
    for right in [second, first] {
        let mut moved = layout.clone();
        moved.place_clients(clients, &|order| right.contains(&frame.nodes[clients[order]].id), area, phone);
        if parted(&moved, 1.0) {
            *layout = moved;
            return;
        }
    }
}
