//! The map: where the nodes are, and what flows between them.
//!
//! `plan` chooses a level of detail and a grid for each group, `place` turns that plan into positions, and the
//! other modules draw. Positions depend only on the groups and on the kinds of their nodes, so nodes stay where
//! they are under every fault. Scenes with machines, a streaming job or a topology have their own
//! layouts, in `machines`, `stream` and `topology`.
//!
//! *Lost detail* is the cost by which layouts are compared. It is 0 if everything fits at full size, and grows as nodes
//! shrink and texts are left out.
//!
//! The *subjects* are the elements that the spotlight points at. `bright_nodes` lists the nodes that are subjects, or
//! are inside a box or outline that is one. If there are any, `Painter::focus(false)` dims the shapes that follow.

mod band;
mod boxes;
mod circle;
mod density;
mod fence;
mod lines;
mod machines;
pub(crate) mod nodes;
mod outlines;
pub(crate) mod overlay;
mod partition;
mod place;
mod plan;
mod queues;
mod sides;
pub(crate) mod stream;
pub(crate) mod topology;

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::scene::{Arrangement, Group};

use crate::MovedNode;
use crate::geometry::{Rect, point};
use crate::painter::Painter;
use crate::picture::{NodePlace, Options, Picture};
use crate::snapshot::Snapshot;

/// Returns how many steps of detail the map has to give up to fit into `area`.
pub(crate) fn lost_detail(snapshot: &Snapshot, area: Rect) -> f64 {
    if !snapshot.scene.machines.is_empty() {
        return on_demand!(part::BOARD_MACHINES, machines::lost_detail(snapshot, area));
    }
    if snapshot.scene.stream.is_some() {
        return on_demand!(part::BOARD_STREAM, stream::lost_detail(area));
    }
    if snapshot.scene.topology.is_some() {
        return on_demand!(part::BOARD_TOPOLOGY, topology::lost_detail(snapshot, area));
    }
    plan::choose(snapshot, band::split(snapshot, area).1).lost_detail
}

/// Returns how much the map gains from having the whole height, from 0 to 1. A circle or a box of tiles needs it. A
/// pool of a few servers or shards can then stand in one column, in which no member hides another from the clients.
pub(crate) fn need_for_height(snapshot: &Snapshot) -> f64 {
    let scene = &snapshot.scene;
    let is_high = |group| plan::is_circle(snapshot, group) || plan::has_tiles(snapshot, group);
    let is_pool = |group: &Group| {
        let count = group.nodes.len() + group.groups.len();
        group.arrangement != Arrangement::Row && group.stripes.is_empty() && (3..=5).contains(&count)
    };
    if !scene.machines.is_empty() || scene.stream.is_some() {
        0.0
    } else if scene.columns.iter().any(is_high) {
        1.0
    } else {
        let pool = scene.columns.iter().skip(1).find(|group| scene.control.is_empty() && is_pool(group));
        pool.map_or(0.0, |pool| if pool.groups.is_empty() { 0.2 } else { 0.6 })
    }
}

/// Puts the nodes that the user has moved in their new places.
fn move_nodes(nodes: &mut [NodePlace], options: &Options, area: Rect) {
    for MovedNode { node: id, center: fraction } in &options.moved_nodes {
        if let Some(node) = nodes.iter_mut().find(|node| node.id == *id) {
            let center = point(area.x + fraction.x * area.width, area.y + fraction.y * area.height);
            let (dx, dy) = (center.x - node.body.center().x, center.y - node.body.center().y);
            (node.body, node.cell) = (node.body.trim(dx, dy, -dx, -dy), node.cell.trim(dx, dy, -dx, -dy));
        }
    }
}

/// Draws the map into `picture.map_area`, and records the positions of its parts in the picture.
pub(crate) fn draw(painter: &mut Painter<'_>, options: &Options, picture: &mut Picture) {
    let scene = &painter.snapshot.scene;
    if !scene.machines.is_empty() {
        on_demand!(part::BOARD_MACHINES, machines::draw(painter, options, picture,));
    } else if scene.stream.is_some() {
        on_demand!(part::BOARD_STREAM, stream::draw(painter, options, picture,));
    } else if scene.topology.is_some() {
        on_demand!(part::BOARD_TOPOLOGY, topology::draw(painter, options, picture,));
    } else {
        draw_groups(painter, options, picture);
    }
    picture.segments = std::mem::take(&mut painter.segments);
    picture.cuts = std::mem::take(&mut painter.cuts);
}

/// Draws the usual map, whose nodes stand in columns and boxes.
fn draw_groups(painter: &mut Painter<'_>, options: &Options, picture: &mut Picture) {
    let (snapshot, area) = (painter.snapshot, picture.map_area);
    let (band_area, body_area) = band::split(snapshot, area);
    let plan = plan::choose(snapshot, body_area);
    let mut layout = place::place(snapshot, &plan, body_area);
    move_nodes(&mut layout.nodes, options, area);
    let band = band_area.map(|area| band::Band::new(snapshot, area));
    picture.stand_ins.clone_from(&snapshot.stand_ins);
    picture.nodes = layout.nodes.clone();
    picture.nodes.extend(band.iter().flat_map(band::Band::places));

    let mut bright_nodes: Vec<u32> = Vec::new();
    for placed in layout.boxes.iter().filter(|placed| painter.is_subject(&placed.group.id)) {
        bright_nodes.extend(placed.group.all_nodes());
    }
    for outline in snapshot.scene.outlines.iter().filter(|outline| painter.is_subject(&outline.id)) {
        bright_nodes.extend(&outline.nodes);
    }
    bright_nodes
        .extend(snapshot.actors.iter().filter(|actor| painter.is_subject(&actor.name)).map(|actor| actor.id));
    painter.may_dim = !bright_nodes.is_empty();

    picture.boxes = boxes::draw_frames(painter, &layout.boxes, &bright_nodes);
    if let Some(band) = &band {
        band.draw_backdrop(painter);
    }
    let outlines = outlines::draw(painter, &layout.nodes);
    let mut strokes: Vec<_> = outlines.iter().map(|(_, hull)| hull.clone()).collect();

    let first_foreground_shape = painter.shapes.len();
    boxes::draw_titles(painter, &layout.boxes, &plan, &bright_nodes);
    for stripes in &layout.stripes {
        boxes::draw_stripes(painter, stripes, &layout.nodes);
    }
    if let Some(band) = &band {
        band.draw_nodes(painter, &bright_nodes);
    }
    for place in &layout.nodes {
        let shared_card = snapshot.shared_cards.iter().find(|card| card.id == place.id);
        if let Some(actor) = shared_card.or(snapshot.actor(place.id)) {
            painter.focus(bright_nodes.contains(&place.id) || actor.has_fault());
            if shared_card.is_some() {
                nodes::draw_cards_behind(painter, place.body);
            }
            nodes::draw(painter, actor, place, plan.density);
        }
    }
    queues::draw(painter, &layout.nodes, area);
    outlines::draw_labels(painter, &outlines, area);

    let foreground = lines::lift_foreground(painter, picture, first_foreground_shape);
    let lines = lines::draw(painter, picture, &bright_nodes);
    let first_foreground_shape = painter.shapes.len();
    painter.shapes.extend(foreground);
    partition::draw(painter, options, picture, &picture.nodes.clone(), area);
    lines::draw_labels(painter, &lines, area);
    strokes.extend(lines.iter().map(|line| line.route.points()));
    let bodies: Vec<Rect> = layout.nodes.iter().map(|node| node.body).collect();
    painter.back_crossed_text(first_foreground_shape, &strokes, &bodies);
}

/// Draws the lines and partitions between nodes that the caller has placed in `picture`, without their labels.
pub(crate) fn draw_connections(painter: &mut Painter<'_>, picture: &mut Picture) {
    picture.obstacles = crate::route::find_obstacles(painter, &picture.nodes);
    lines::draw(painter, picture, &[]);
    partition::draw(painter, &Options::default(), picture, &picture.nodes.clone(), picture.map_area);
}
