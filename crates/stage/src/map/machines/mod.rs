//! The map of a system whose machines host processes.
//!
//! The control plane is a box of cards at the top. `layout` gives most of the remaining space to the machines,
//! `grid` divides that among them and their tiles, and the other modules draw.

mod cards;
mod control;
mod grid;
mod layout;
#[cfg(test)]
mod tests;
mod tiles;

use super::{lines, move_nodes, partition};
use crate::geometry::{Rect, shortfall};
use crate::painter::Painter;
use crate::picture::{Options, Picture};
use crate::snapshot::Snapshot;

/// In a smaller map, the cards around the machines start to lose their states.
const ROOMY_SIZE: (f64, f64) = (640.0, 260.0);

pub(super) fn lost_detail(snapshot: &Snapshot, area: Rect) -> f64 {
    layout::choose(snapshot, control::split(snapshot, area).1).lost_detail
        + 2.0 * shortfall(area.width, ROOMY_SIZE.0)
        + 4.0 * shortfall(area.height, ROOMY_SIZE.1)
}

pub(super) fn draw(painter: &mut Painter<'_>, options: &Options, picture: &mut Picture) {
    let (snapshot, area) = (painter.snapshot, picture.map_area);
    let (control_area, body_area) = control::split(snapshot, area);
    let mut layout = layout::choose(snapshot, body_area);
    move_nodes(&mut layout.nodes, options, area);
    let control = control_area.map(|area| control::ControlPlane::new(snapshot, area));
    picture.nodes.clone_from(&layout.nodes);
    picture.nodes.extend(control.iter().flat_map(control::ControlPlane::places));

    // Processes are compared with each other, so none is dimmed. The subjects get a stronger outline instead.
    painter.may_dim = false;
    picture.boxes.extend(control.iter().map(|control| control.draw_box(painter)));
    let first_foreground_shape = painter.shapes.len();
    if let Some(control) = &control {
        control.draw_nodes(painter);
    }
    for place in &layout.nodes {
        let Some(actor) = snapshot.actor(place.id) else { continue };
        match snapshot.machine(place.id) {
            Some(machine) => tiles::draw_machine(painter, actor, machine, place.body, &layout.grid),
            None => cards::draw(painter, actor, place.body),
        }
    }
    let foreground = lines::lift_foreground(painter, picture, first_foreground_shape);
    let lines = lines::draw(painter, picture, &[]);
    painter.shapes.extend(foreground);
    partition::draw(painter, options, picture, &picture.nodes.clone(), area);
    lines::draw_labels(painter, &lines, area);
}
