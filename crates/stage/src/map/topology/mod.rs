//! The map of servers that form a graph, such as a broadcast tree.
//!
//! A heading is above the servers, and an annotation below them. Clients and services appear in the gaps
//! between the servers, and are left out if there are none.

mod captions;
mod cards;
mod edges;
mod layout;
#[cfg(test)]
mod tests;

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::scene::{Tone, Topology};

use self::layout::{Layout, NAMED_RADIUS, STATE_HEIGHT};
use super::density::Density;
use super::{lines, nodes, overlay, partition};
use crate::describe::Words;
use crate::geometry::{Rect, point};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::picture::{NodePlace, Options, Picture, Ports};
use crate::shape::{Color, Figure};
use crate::snapshot::{Actor, Snapshot};

/// The opacity of a colored server's fill. It is stronger than on other maps, because here color is the message.
pub(super) const TINT: f64 = 0.32;

/// Returns 0 if the area has room for the servers with their names, states and clients, and otherwise 1.
pub(super) fn lost_detail(snapshot: &Snapshot, area: Rect) -> f64 {
    let count = snapshot.scene.topology.as_ref().map_or(0, |topology| topology.servers.len());
    let (width, height) = match count {
        0..=2 => (330.0, 200.0),
        3 => (330.0, 250.0),
        4..=7 => (440.0, 280.0),
        _ => (640.0, 340.0),
    };
    if area.width >= width && area.height >= height { 0.0 } else { 1.0 }
}

pub(super) fn draw(painter: &mut Painter<'_>, options: &Options, picture: &mut Picture) {
    let snapshot = painter.snapshot;
    let Some(topology) = &snapshot.scene.topology else { return };
    if let Some(ring) = &topology.ring {
        return on_demand!(part::BOARD_OVERLAY, overlay::draw(painter, topology, ring, options, picture));
    }
    let mut layout = Layout::new(topology, picture.map_area);
    for (id, center) in topology.servers.iter().zip(&layout.centers) {
        let body = Rect::around(*center, layout.radius * 2.0, layout.radius * 2.0);
        let cell = body.trim_bottom(if layout.radius > 19.0 { -STATE_HEIGHT } else { 0.0 });
        picture.nodes.push(NodePlace { id: *id, body, is_round: true, cell, ports: Ports::Any });
    }
    super::move_nodes(&mut picture.nodes, options, picture.map_area);
    layout.centers = picture.nodes.iter().map(|node| node.body.center()).collect();
    // Cards come and go, so a partition's line depends only on the servers.
    let servers = picture.nodes.clone();
    cards::place_services(topology, &layout, &mut picture.nodes);
    cards::place_clients(painter, topology, &layout, &mut picture.nodes);
    super::move_nodes(&mut picture.nodes, options, picture.map_area);

    let first_foreground_shape = painter.shapes.len();
    captions::draw_heading(painter, topology, layout.heading);
    draw_nodes(painter, topology, picture, &layout);

    let foreground = lines::lift_foreground(painter, picture, first_foreground_shape);
    let links = lines::draw_links(painter, picture, &[]);
    edges::draw(painter, topology, picture);
    edges::draw_flows(painter, picture);
    let mut strokes = Vec::new();
    for shape in &painter.shapes {
        if let Figure::Paths(paths) = &shape.figure {
            strokes.extend_from_slice(paths);
        }
    }
    let first_foreground_shape = painter.shapes.len();
    painter.shapes.extend(foreground);
    partition::draw(painter, options, picture, &servers, layout.body);
    edges::label_flows(painter, picture);
    lines::draw_labels(painter, &links, layout.body);
    let bodies: Vec<Rect> = picture.nodes.iter().map(|node| node.body).collect();
    painter.back_crossed_text(first_foreground_shape, &strokes, &bodies);
    if let Some(annotation) = &topology.annotation {
        captions::draw_annotation(painter, annotation, &layout, picture);
    }
}

fn draw_nodes(painter: &mut Painter<'_>, topology: &Topology, picture: &Picture, layout: &Layout) {
    let snapshot = painter.snapshot;
    let actors = || picture.nodes.iter().filter_map(|place| Some((snapshot.actor(place.id)?, place)));
    let density = Density { crown_height: layout.radius * 0.5, ..Density::dots(layout.radius) };
    for (actor, place) in actors() {
        if place.is_round {
            nodes::draw(painter, actor, place, density);
        } else {
            nodes::draw_body(painter, actor, place.body, false);
            let center = place.body.center();
            painter.fitted(center, Align::Center, place.body.width, bold(11.0), Color::INK, &actor.name);
            painter.taken.push(place.body);
            painter.anchor(&actor.name, place.body);
        }
    }
    if layout.radius < NAMED_RADIUS {
        return;
    }
    // States make way for the edges where they can, so that those stay straight.
    for [a, b] in edges::links(topology) {
        if let Some(route) = picture.route(a, b) {
            painter.record_link(picture, [a, b], &route.points());
        }
    }
    // Bad news gets the first choice of places.
    for is_bad in [true, false] {
        for (actor, place) in actors().filter(|(actor, _)| (actor.state.tone == Tone::Bad) == is_bad) {
            draw_state(painter, actor, place, picture, layout.body);
        }
    }
    painter.segments.clear();
}

/// Writes a node's state next to it, no wider than leaves room for the states of the servers beside it.
fn draw_state(painter: &mut Painter<'_>, actor: &Actor, place: &NodePlace, picture: &Picture, bounds: Rect) {
    if actor.state.text.is_empty() {
        return;
    }
    let (body, center, font) = (place.body, place.body.center(), regular(11.5));
    let competes = |other: &&NodePlace| {
        let has_state = painter.snapshot.actor(other.id).is_some_and(|other| !other.state.text.is_empty());
        other.id != place.id
            && other.is_round
            && (other.body.bottom() - body.bottom()).abs() < 12.0
            && has_state
    };
    let shares_room = place.is_round && !actor.has_fault();
    let rivals = picture.nodes.iter().filter(|other| shares_room && competes(other));
    let room = rivals.map(|other| (other.body.x - body.x).abs() - 4.0).fold(190.0, f64::min);
    let text = font.shorten(&actor.state.text, room).unwrap_or(&actor.state.text);
    let text = captions::truncate(text, font, room);
    let half_width = font.width(&text) / 2.0;
    let x = center.x.min(bounds.right() - half_width).max(bounds.x + half_width);
    let places = [
        (point(x, body.bottom() + 10.0), Align::Center),
        (point(body.x - 7.0, center.y), Align::Right),
        (point(body.right() + 7.0, center.y), Align::Left),
        (point(x, body.y - 10.0), Align::Center),
    ];
    let has_clear_place =
        painter.find_place(bounds, &places, font, &text).is_some_and(|place| place.1 == text);
    // If every place has an edge through it, the edges are ignored while the state is placed.
    let edges = if has_clear_place { Vec::new() } else { std::mem::take(&mut painter.segments) };
    painter.text_at_first_fit(bounds, &places, font, tone_color(actor.state.tone, Color::MUTED), &text);
    painter.segments.extend(edges);
}

/// Describes the heading, the servers of each color, and the annotation.
pub(crate) fn describe(words: &Words<'_>, lines: &mut Vec<String>) {
    let snapshot = words.snapshot;
    let Some(topology) = &snapshot.scene.topology else { return };
    let names = |nodes: &[u32], hue: Option<u32>| {
        let actors = nodes.iter().filter_map(|node| snapshot.actor(*node));
        let actors = actors.filter(|actor| hue.is_none_or(|hue| actor.hue == hue));
        words.list(&Vec::from_iter(actors.map(|actor| actor.name.clone())))
    };
    lines.push(words.sentence(&topology.title, &[&topology.subtitle]));
    for chip in &topology.legend {
        let names = names(&topology.servers, Some(chip.hue));
        if !names.is_empty() {
            lines.push(words.fact("speech-status", &names, &words.text(&chip.label)));
        }
    }
    if let Some(annotation) = &topology.annotation {
        lines.push(words.sentence(&annotation.title, &[&names(&annotation.nodes, None)]));
        lines.push(words.sentence(&annotation.detail, &[]));
    }
}
