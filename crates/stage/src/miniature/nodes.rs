//! Draws a map of plain nodes for a thumbnail: a few large, solid nodes that keep their relative places.

use netsplit_sim::scene::Tone;
use netsplit_sim::view::Mark;

use super::BOUNDS;
use super::crop::{Axis, Projection};
use super::marks;
use crate::geometry::{Point, Rect, point, rect};
use crate::map::draw_connections;
use crate::painter::{Painter, tone_color};
use crate::picture::{NodePlace, Picture, Ports, Spotlight};
use crate::poster::message_shapes;
use crate::shape::{Color, Shape};
use crate::snapshot::{Actor, InFlight, Snapshot, Status};

/// The map is drawn this much smaller than the card, so that its symbols come out large.
const ZOOM: f64 = 2.8;
const MAX_RADIUS: f64 = 17.0;
/// The size of a node outside the spotlight, relative to one in it.
const BYSTANDER_SIZE: f64 = 0.62;
/// Nodes outside the spotlight are added until there are this many.
const MIN_NODES: usize = 4;
const MAX_NODES: usize = 9;
/// A graph of servers is a pattern that needs more nodes to be recognized.
const MAX_GRAPH_NODES: usize = 64;
const MAX_MESSAGES: usize = 5;

/// Returns the shapes of the thumbnail of `map`.
pub(super) fn draw(snapshot: &Snapshot, spotlight: &Spotlight, map: &Picture, messages: &[InFlight]) -> Vec<Shape> {
    let mut painter = Painter::new(snapshot, spotlight);
    let bounds = rect(0.0, 0.0, BOUNDS.width / ZOOM, BOUNDS.height / ZOOM);
    let nodes = place(&select(&painter, map), bounds.trim(12.0, 6.0, 12.0, 6.0));
    let stand_ins = map.stand_ins.clone();
    let mut picture = Picture { bounds, map_area: bounds, nodes, stand_ins, ..Picture::default() };

    for group in &map.boxes {
        let members = picture.nodes.iter().filter(|node| group.nodes.contains(&node.id));
        let Some(area) = members.map(|node| node.body).reduce(Rect::union) else { continue };
        if group.nodes.len() > 1 && snapshot.are_all_crashed(&group.nodes) {
            painter.fill(area.grow(4.0), 5.0, Color::BAD.at(0.1));
        } else if painter.is_subject(&group.id) {
            painter.fill(area.grow(4.0), 5.0, Color::INK.at(0.05));
        }
    }
    draw_connections(&mut painter, &mut picture);
    for place in &picture.nodes {
        snapshot.actor(place.id).into_iter().for_each(|actor| draw_node(&mut painter, actor, place));
    }
    let is_between_nodes = |message: &&InFlight| picture.route(message.ends.0, message.ends.1).is_some();
    let messages: Vec<InFlight> = messages.iter().filter(is_between_nodes).take(MAX_MESSAGES).cloned().collect();
    let shapes = [message_shapes(snapshot, &picture, &messages), painter.shapes].concat();
    Projection::enlarging(ZOOM).apply(&marks::of_shapes(&shapes))
}

/// Returns the nodes to show, each with its center on the map and its relative size.
fn select(painter: &Painter<'_>, map: &Picture) -> Vec<(NodePlace, f64)> {
    let snapshot = painter.snapshot;
    let boxes = map.boxes.iter().map(|group| (&group.id, &group.nodes));
    let groups = boxes.chain(snapshot.scene.outlines.iter().map(|outline| (&outline.id, &outline.nodes)));
    let mut named: Vec<u32> = groups.filter(|(id, _)| painter.is_subject(id)).flat_map(|it| it.1).copied().collect();
    let flows = snapshot.scene.flows.iter().filter(|flow| painter.is_subject(&flow.id));
    named.extend(flows.flat_map(|flow| [flow.from, flow.to]));
    let is_subject = |actor: &Actor| painter.is_subject(&actor.name) || named.contains(&actor.id);
    let mut nodes: Vec<(&NodePlace, &Actor)> =
        map.nodes.iter().filter_map(|place| Some((place, snapshot.actor(place.id)?))).collect();
    let subjects: Vec<u32> = nodes.iter().filter(|(_, it)| is_subject(it)).map(|(_, it)| it.id).collect();
    let matters = |actor: &Actor| subjects.contains(&actor.id) || actor.has_fault();

    let is_first = |actor: &Actor| painter.spotlight.subjects.first() == Some(&actor.name);
    let focus = nodes.iter().find(|(_, actor)| is_first(actor)).or(nodes.iter().find(|(_, actor)| matters(actor)));
    let focus = focus.map_or(map.map_area.center(), |(place, _)| place.body.center());
    let is_linked = |id: u32| subjects.iter().any(|it| map.lines.contains(&(*it, id)) || map.lines.contains(&(id, *it)));
    let is_graph = snapshot.scene.topology.is_some();
    nodes.sort_by_key(|(place, actor)| {
        let rank = (!matters(actor), actor.is_client && !is_first(actor), !is_graph && !is_linked(actor.id));
        (rank, place.body.center().distance(focus) as u64)
    });
    let servers = nodes.iter().filter(|(_, actor)| !actor.is_client).count();
    nodes.truncate(if is_graph {
        servers.clamp(MIN_NODES, MAX_GRAPH_NODES)
    } else if subjects.is_empty() || !snapshot.partitions.is_empty() {
        servers.clamp(MIN_NODES, MAX_NODES)
    } else {
        nodes.iter().filter(|(_, actor)| matters(actor)).count().clamp(MIN_NODES, MAX_NODES)
    });
    let size = |actor: &Actor| if subjects.is_empty() || matters(actor) { 1.0 } else { BYSTANDER_SIZE };
    nodes.into_iter().map(|(place, actor)| (*place, size(actor))).collect()
}

/// Spreads nodes over an area, and makes them as large as they can be while lines between them stay visible.
fn place(nodes: &[(NodePlace, f64)], area: Rect) -> Vec<NodePlace> {
    let axis = |coordinate: fn(Point) -> f64, max_gap: f64| {
        let centers = nodes.iter().map(|(node, _)| coordinate(node.body.center()));
        Axis::new(centers.map(|at| (at, at)).collect(), max_gap)
    };
    let with_radius = |radius: f64| {
        let (x, y, room) = (axis(|at| at.x, 150.0), axis(|at| at.y, 90.0), area.grow(-radius));
        // Nodes that are nearly in line stay so.
        let (scale_x, scale_y) = (room.width / x.length.max(130.0), room.height / y.length.max(70.0));
        let (x, y) = (x.fit(scale_x, room.center().x), y.fit(scale_y, room.center().y));
        let moved = |(node, size): &(NodePlace, f64)| {
            let center = point(x.map(node.body.center().x), y.map(node.body.center().y));
            let body = Rect::around(center, radius * size * 2.0, radius * size * 2.0);
            NodePlace { body, cell: body, ports: Ports::Direct, ..*node }
        };
        nodes.iter().map(moved).collect::<Vec<_>>()
    };
    let is_apart = |a: &NodePlace, b: &NodePlace| {
        a.id == b.id || a.body.center().distance(b.body.center()) >= (a.body.width + b.body.width) * 0.6
    };
    let radii = (4..=MAX_RADIUS as u32).rev().map(f64::from);
    let fitting = radii.map(with_radius).find(|all| all.iter().all(|a| all.iter().all(|b| is_apart(a, b))));
    fitting.unwrap_or_else(|| with_radius(3.0))
}

/// Draws a node in its color, with one symbol for its fault, its role or its news.
fn draw_node(painter: &mut Painter<'_>, actor: &Actor, place: &NodePlace) {
    let (body, center, radius) = (place.body, place.body.center(), place.body.width / 2.0);
    let corner = if place.is_round && !actor.is_client { radius } else { radius * 0.3 };
    if actor.status == Status::Crashed {
        painter.panel(body.grow(-0.7), corner, Color::STAGE, Color::BAD.stroke(1.4).dashed());
        return painter.cross(center, (radius * 0.38).min(7.0), Color::BAD);
    }
    let color = match actor.hue {
        _ if actor.has_fault() => Color::BAD,
        hue if hue == 0 || actor.is_client => tone_color(actor.state.tone, Color::FAINT),
        hue => painter.color(hue, Tone::Normal),
    };
    painter.fill(body, corner, color);
    let ink = color.contrast();
    if radius < 7.0 {
    } else if actor.status == Status::Paused {
        painter.pause_bars(center, radius * 0.42, ink);
    } else if actor.has_crown() {
        painter.crown(center, radius / 21.0, ink, false);
    } else if actor.mark == Mark::Candidate {
        painter.circle(center, radius * 0.66, None, Some(ink.stroke(1.3).dashed()));
    }
}
