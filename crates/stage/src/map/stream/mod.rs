//! The map of a streaming job: a box of task cards for each operator, and the channels between them.
//!
//! Records flow to the right, or downward on a phone. `layout` places the boxes and the cards, and `lanes` the
//! channels between them. `channels` draws those, and `items` fills them.

mod cards;
mod channels;
mod describe;
mod items;
mod lanes;
mod layout;

use netsplit_sim::network::DirectedLink;
use netsplit_sim::scene::{Operator, StreamGraph};

pub(crate) use self::describe::describe;
use self::layout::Layout;
use super::{move_nodes, partition};
use crate::geometry::{Rect, point, shortfall};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter};
use crate::picture::{BoxPlace, Options, Picture};
use crate::route::find_obstacles;
use crate::shape::Color;
use crate::snapshot::LinkState;

pub(super) fn lost_detail(area: Rect) -> f64 {
    let (roomy_height, weight) = if layout::flows_down(area) { (340.0, 6.0) } else { (270.0, 3.0) };
    6.0 * shortfall(area.width, 1100.0) + weight * shortfall(area.height, roomy_height)
}

pub(super) fn draw(painter: &mut Painter<'_>, options: &Options, picture: &mut Picture) {
    let (snapshot, area) = (painter.snapshot, picture.map_area);
    let Some(graph) = &snapshot.scene.stream else { return };
    let mut layout = Layout::new(snapshot, graph, area);
    move_nodes(&mut layout.nodes, options, area);
    picture.nodes.clone_from(&layout.nodes);

    painter.may_dim = false;
    for (operator, frame) in graph.operators.iter().zip(&layout.boxes) {
        picture.boxes.push(draw_box(painter, operator, *frame, layout.header_height));
    }
    draw_input_and_output(painter, graph, &layout);
    picture.obstacles = find_obstacles(painter, &picture.nodes);
    draw_faulty_links(painter, graph, picture);

    painter.may_dim = graph.channels.iter().any(|channel| painter.is_subject(&channel.id));
    let lanes = channels::draw(painter, graph, &layout);
    for lane in &lanes {
        painter.record_link(picture, [lane.channel.from, lane.channel.to], &lane.entry);
    }
    picture.lines.extend(graph.channels.iter().map(|channel| DirectedLink::new(channel.from, channel.to)));
    painter.focus(true);
    for place in &layout.nodes {
        let Some(actor) = snapshot.actor(place.id) else { continue };
        let mut tasks = graph.operators.iter().flat_map(|operator| &operator.tasks);
        match tasks.find(|task| task.node == place.id) {
            Some(task) => cards::draw_task(painter, actor, task, place.body),
            None => cards::draw_other(painter, actor, place.body),
        }
    }
    partition::draw(painter, options, picture, &picture.nodes.clone(), area);
    channels::draw_labels(painter, graph, &layout, &lanes);
}

fn draw_box(painter: &mut Painter<'_>, operator: &Operator, area: Rect, header_height: f64) -> BoxPlace {
    let id = operator.header.id.clone();
    let border = if painter.is_subject(&id) { Color::INK } else { Color::LINE };
    painter.panel(area, 9.0, Color::SURFACE, border.stroke(1.0));
    let (label, header) = (painter.translate(&operator.header.label), Rect { height: header_height, ..area });
    let at = point(area.x + 10.0, header.center().y + 1.0);
    if header_height > 0.0
        && let Some(title) =
            painter.fitted(at, Align::Left, area.width - 14.0, bold(12.5), Color::INK, &label)
    {
        let (at, note) = (point(title.right() + 5.0, at.y), painter.translate(&operator.header.note.text));
        painter.fitted(at, Align::Left, area.right() - at.x - 4.0, regular(11.0), Color::MUTED, &note);
    }
    painter.anchor(&id, area);
    BoxPlace { id, label, area, header, nodes: operator.tasks.iter().map(|task| task.node).collect() }
}

/// Draws an arrow from the input's card to the first box, and one from the last box to the output's card.
fn draw_input_and_output(painter: &mut Painter<'_>, graph: &StreamGraph, layout: &Layout) {
    for (node, frame) in [(graph.input, layout.boxes.first()), (graph.output, layout.boxes.last())] {
        let (Some(card), Some(frame)) = (node.and_then(|node| layout.body(node)), frame) else { continue };
        let on_card = card.inset(30.0, 0.0).nearest(frame.center());
        let mut ends = vec![on_card, frame.nearest(on_card)];
        if node == graph.output {
            ends.reverse();
        }
        painter.arrow(ends, 1.4, Color::STRONG_LINE);
    }
}

/// Draws the links that a fault affects, except those that have a channel.
fn draw_faulty_links(painter: &mut Painter<'_>, graph: &StreamGraph, picture: &mut Picture) {
    for link in &painter.snapshot.links {
        let is_faulty = link.state.is_fault();
        if !is_faulty || graph.channels.iter().any(|channel| link.joins(channel.from, channel.to)) {
            continue;
        }
        let Some(route) = picture.route(link.ends.from, link.ends.to) else { continue };
        if link.state == LinkState::OneWayCut {
            super::lines::draw_one_way_cut(painter, &route, picture);
        } else if link.state == LinkState::Cut {
            painter.line(route.points(), Color::BAD.stroke(1.3).dotted());
            painter.cross(route.point_at(route.middle), 4.5, Color::BAD);
        } else {
            painter.line(route.points(), Color::BAD.stroke(1.0).faded(0.5).dashed());
        }
        painter.record_link(picture, [link.ends.from, link.ends.to], &route.points());
        picture.lines.push(link.ends);
    }
}
