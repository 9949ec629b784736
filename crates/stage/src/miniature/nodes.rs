//! Draws a map of plain nodes for a thumbnail: a few large, solid nodes that keep their relative places.

use netsplit_sim::declare::Role;
use netsplit_sim::scene::Tone;
use netsplit_sim::view::Mark;

use super::crop::{Axis, Projection};
use super::marks;
use crate::geometry::{Point, Rect, point, rect};
use crate::map::draw_connections;
use crate::painter::{Painter, tone_color};
use crate::picture::{NodePlace, Picture, Ports};
use crate::poster::message_shapes;
use crate::shape::{Color, Shape};
use crate::snapshot::{Actor, InFlight, Status};

/// The map is drawn this much smaller than the card, so that its symbols come out large.
const ZOOM: f64 = 2.8;
const MAX_RADIUS: u32 = 16;
const MIN_RADIUS_FOR_SYMBOL: f64 = 6.5;
/// The size of a node outside the spotlight, relative to one in it.
const BYSTANDER_SIZE: f64 = 0.62;
/// The size of a square, relative to a circle, at which the two look equally large.
const SQUARE_SIZE: f64 = 0.85;
/// The width of the room divided by this is about the number of nodes in it.
const WIDTH_PER_NODE: f64 = 26.0;
/// Longer distances between the nodes' rows or columns are shortened to this (px on the stage).
const MAX_DISTANCE: f64 = 70.0;
/// A graph of servers is a pattern that needs more nodes to be recognized.
const MAX_GRAPH_NODES: usize = 64;
const MAX_MESSAGES: usize = 5;

/// Draws the nodes of `map` that matter most into `room`.
pub(super) fn draw(stage: &Painter<'_>, map: &Picture, messages: &[InFlight], room: Rect) -> Vec<Shape> {
    let (snapshot, mut painter) = (stage.snapshot, Painter::new(stage.snapshot, stage.spotlight));
    let room = rect(room.x / ZOOM, room.y / ZOOM, room.width / ZOOM, room.height / ZOOM);
    let (nodes, bounds) = (place(&select(stage, map, room.width), room), room.grow(7.0));
    let stand_ins = map.stand_ins.clone();
    let mut picture = Picture { bounds, map_area: bounds, nodes, stand_ins, ..Picture::default() };

    for group in map.boxes.iter().filter(|it| it.nodes.len() > 1 && snapshot.are_all_crashed(&it.nodes)) {
        let members = picture.nodes.iter().filter(|node| group.nodes.contains(&node.id));
        if let Some(area) = members.map(|node| node.body).reduce(Rect::union) {
            painter.fill(area.grow(4.0), 5.0, Color::BAD.at(0.1));
        }
    }
    draw_connections(&mut painter, &mut picture);
    let mut visible: Vec<InFlight> = Vec::new();
    for message in messages.iter().filter(|message| message.kind.role != Role::Client) {
        let (from, to) = message.ends;
        let is_alone = visible.iter().all(|other| other.ends != (from, to) && other.ends != (to, from));
        let middle = picture.route(from, to).map(|route| Rect::around(route.point_at(0.5), 20.0, 20.0));
        let has_room = middle.is_some_and(|area| picture.nodes.iter().all(|node| !node.body.overlaps(area)));
        if is_alone && has_room && visible.len() < MAX_MESSAGES {
            visible.push(InFlight { progress: 0.5, ..message.clone() });
        }
    }
    painter.shapes.extend(message_shapes(snapshot, &picture, &visible));
    for place in &picture.nodes {
        let Some(actor) = snapshot.actor(place.id) else { continue };
        // Without their titles, only a color tells apart the boxes of a design, whose nodes have none of their own.
        let box_index = map.boxes.iter().rposition(|group| group.nodes.contains(&place.id));
        let neutral = box_index.map_or(Color::FAINT, |index| Color::of_hue(index as u32 + 1, true));
        draw_node(&mut painter, actor, place, neutral);
    }
    Projection::enlarging(ZOOM).apply(&marks::of_shapes(&painter.shapes))
}

/// Returns the nodes to show, each with its center on the map and its relative size.
fn select(painter: &Painter<'_>, map: &Picture, width: f64) -> Vec<(NodePlace, f64)> {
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
    let wanted = if is_graph || subjects.is_empty() || !snapshot.partitions.is_empty() {
        servers
    } else {
        nodes.iter().filter(|(_, actor)| matters(actor)).count()
    };
    let capacity = (width / WIDTH_PER_NODE) as usize;
    nodes.truncate(if is_graph { wanted.min(MAX_GRAPH_NODES) } else { wanted.max(capacity * 2 / 3 + 1).min(capacity + 1) });
    let size = |actor: &Actor| match subjects.is_empty() || matters(actor) {
        false => BYSTANDER_SIZE,
        true if actor.is_client || actor.is_card => SQUARE_SIZE,
        true => 1.0,
    };
    nodes.into_iter().map(|(place, actor)| (*place, size(actor))).collect()
}

/// Spreads nodes over an area, and makes them as large as they can be while lines between them stay visible. A map
/// that is taller than it is wide is turned on its side.
fn place(nodes: &[(NodePlace, f64)], area: Rect) -> Vec<NodePlace> {
    let arrange = |radius: f64, is_turned: bool| {
        let position = |node: &NodePlace| {
            let center = node.body.center();
            if is_turned { point(center.y, center.x) } else { center }
        };
        let axis = |coordinate: fn(Point) -> f64, length: f64, center: f64| {
            let centers = nodes.iter().map(|(node, _)| coordinate(position(node)));
            let axis = Axis::new(centers.map(|at| (at, at)).collect(), MAX_DISTANCE);
            // Nodes that are nearly in line stay so.
            let scale = (length - radius * 2.0) / axis.length.max(MAX_DISTANCE);
            axis.fit(scale, center)
        };
        let (x, y) = (axis(|at| at.x, area.width, area.center().x), axis(|at| at.y, area.height, area.center().y));
        let moved = |(node, size): &(NodePlace, f64)| {
            let center = point(x.map(position(node).x), y.map(position(node).y));
            let body = Rect::around(center, radius * size * 2.0, radius * size * 2.0);
            NodePlace { body, cell: body, ports: Ports::Direct, ..*node }
        };
        nodes.iter().map(moved).collect::<Vec<_>>()
    };
    let is_apart = |a: &NodePlace, b: &NodePlace| {
        a.id == b.id || a.body.center().distance(b.body.center()) >= (a.body.width + b.body.width) * 0.64
    };
    // Turning has to gain a few steps of size.
    let sizes = (4..=MAX_RADIUS).rev().map(f64::from).flat_map(|radius| [(radius, false), (radius + 3.0, true)]);
    let mut candidates = sizes.filter(|(radius, _)| *radius <= f64::from(MAX_RADIUS)).map(|it| arrange(it.0, it.1));
    let fitting = candidates.find(|all| all.iter().all(|a| all.iter().all(|b| is_apart(a, b))));
    fitting.unwrap_or_else(|| arrange(3.0, false))
}

/// Draws a node in its color, with one symbol for its fault, its role or its news.
fn draw_node(painter: &mut Painter<'_>, actor: &Actor, place: &NodePlace, neutral: Color) {
    let (body, center, radius) = (place.body, place.body.center(), place.body.width / 2.0);
    let corner = if place.is_round && !actor.is_client { radius } else { radius * 0.3 };
    if actor.status == Status::Crashed {
        painter.panel(body.grow(-0.7), corner, Color::STAGE, Color::BAD.stroke(1.4).dashed());
        return painter.cross(center, (radius * 0.38).min(7.0), Color::BAD);
    }
    let color = match actor.hue {
        _ if actor.has_fault() => Color::BAD,
        _ if actor.is_client => tone_color(actor.state.tone, Color::FAINT),
        0 => tone_color(actor.state.tone, neutral),
        hue => painter.color(hue, Tone::Normal),
    };
    painter.fill(body, corner, color);
    let ink = color.contrast();
    match actor.status {
        _ if radius < MIN_RADIUS_FOR_SYMBOL => {}
        Status::Paused => painter.pause_bars(center, radius * 0.42, ink),
        _ if actor.has_crown() => painter.crown(center, radius / 21.0, ink, false),
        _ if actor.mark == Mark::Candidate => {
            painter.circle(center, radius * 0.66, None, Some(ink.stroke(1.3).dashed()));
        }
        _ if actor.is_client => {
            let corners: &[(f64, f64)] = match actor.state.tone {
                Tone::Bad => return painter.cross(center, radius * 0.38, ink),
                Tone::Good => &[(-0.45, 0.0), (-0.15, 0.32), (0.45, -0.36)],
                Tone::Waiting | Tone::Warning => &[(-0.1, -0.5), (-0.1, 0.1), (0.4, 0.35)],
                _ => return,
            };
            let points = corners.iter().map(|(dx, dy)| center.offset(dx * radius, dy * radius));
            painter.line(points.collect(), ink.stroke(1.6));
        }
        _ => {}
    }
}
