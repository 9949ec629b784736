//! Draws a map of plain nodes for a thumbnail: a few large, solid nodes that keep their relative places.

use netsplit_sim::declare::Role;
use netsplit_sim::math::sqrt;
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
use crate::snapshot::{Actor, InFlight, Snapshot, Status};

/// The map is drawn this much smaller than the card, so that its symbols come out large.
const ZOOM: f64 = 2.8;
const MAX_RADIUS: f64 = 21.0;
const MIN_RADIUS_FOR_SYMBOL: f64 = 6.5;
/// The size of a node outside the spotlight, relative to one in it.
const BYSTANDER_SIZE: f64 = 0.7;
/// The size of a square, relative to a circle, at which the two look equally large.
const SQUARE_SIZE: f64 = 0.85;
/// The width of the room divided by this is about the most nodes in it.
const WIDTH_PER_NODE: f64 = 26.0;
/// Longer distances between the nodes' rows or columns are shortened to this (px on the stage).
const MAX_DISTANCE: f64 = 70.0;
/// A taller map is turned on its side.
const MAX_TALLNESS: f64 = 1.3;
/// A node's radius, relative to the side of its share of the area.
const FILL: f64 = 0.28;
/// The least distance between two centers, relative to the sum of the radii. It leaves room for an arrow.
const SPACING: f64 = 1.5;
const SPREADING_ROUNDS: u32 = 40;
const MAX_NODES_PER_GROUP: usize = 4;
/// The number of colors for boxes. The palette's later ones are dull in large areas.
const BOX_HUES: u32 = 4;
const MAX_MESSAGES: usize = 5;

/// Draws the nodes of `map` that matter most into `room`.
pub(super) fn draw(stage: &Painter<'_>, map: &Picture, messages: &[InFlight], room: Rect) -> Vec<Shape> {
    let (snapshot, mut painter) = (stage.snapshot, Painter::new(stage.snapshot, stage.spotlight));
    let room = rect(room.x / ZOOM, room.y / ZOOM, room.width / ZOOM, room.height / ZOOM);
    let nodes = place(snapshot, &select(stage, map, (room.width / WIDTH_PER_NODE) as usize + 2), room);
    let (bounds, stand_ins) = (room.grow(7.0), map.stand_ins.clone());
    // Lines aim at the centers of squares too.
    let circles = nodes.iter().map(|node| NodePlace { is_round: true, ..*node }).collect();
    let mut picture = Picture { bounds, map_area: bounds, nodes: circles, stand_ins, ..Picture::default() };

    for group in map.boxes.iter().filter(|it| it.nodes.len() > 1 && snapshot.are_all_crashed(&it.nodes)) {
        let members = picture.nodes.iter().filter(|node| group.nodes.contains(&node.id));
        if let Some(area) = members.map(|node| node.body).reduce(Rect::union) {
            painter.fill(area.grow(4.0), 5.0, Color::BAD.at(0.1));
        }
    }
    draw_connections(&mut painter, &mut picture);
    // The edges of a graph and the channels of a stream are neither links nor flows.
    let is_drawn = |(a, b): (u32, u32)| picture.lines.contains(&(a, b)) || picture.lines.contains(&(b, a));
    for route in map.lines.iter().filter(|ends| !is_drawn(**ends)).filter_map(|(a, b)| picture.route(*a, *b))
    {
        painter.line(route.points(), Color::STRONG_LINE.stroke(1.0).faded(0.55));
    }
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
    for place in &nodes {
        let Some(actor) = snapshot.actor(place.id) else { continue };
        // The nodes of a design have no colors. A box's id picks one, so that equal parts look alike on all cards.
        let group = map.boxes.iter().rfind(|group| group.nodes.contains(&place.id) && !group.id.is_empty());
        let hue = group.map(|group| group.id.bytes().map(u32::from).sum::<u32>() % BOX_HUES + 1);
        let neutral = hue.map_or(Color::FAINT, |hue| Color::of_hue(hue, true));
        draw_node(&mut painter, actor, place, neutral);
    }
    Projection::enlarging(ZOOM).apply(&marks::of_shapes(&painter.shapes))
}

/// Returns up to `capacity` nodes to show, each with its relative size: the subjects, the faulty nodes, and then their
/// neighbors. A graph of servers keeps more.
fn select(painter: &Painter<'_>, map: &Picture, capacity: usize) -> Vec<(NodePlace, f64)> {
    let snapshot = painter.snapshot;
    let boxes = map.boxes.iter().map(|group| (&group.id, &group.nodes));
    let groups = boxes.chain(snapshot.scene.outlines.iter().map(|outline| (&outline.id, &outline.nodes)));
    let groups = groups.filter(|(id, _)| painter.is_subject(id));
    let mut subjects: Vec<u32> =
        groups.flat_map(|(_, nodes)| nodes.iter().take(MAX_NODES_PER_GROUP)).copied().collect();
    let flows = snapshot.scene.flows.iter().filter(|flow| painter.is_subject(&flow.id));
    subjects.extend(flows.flat_map(|flow| [flow.from, flow.to]));
    subjects.extend(map.nodes.iter().map(|node| node.id).filter(|id| painter.is_node_subject(*id)));
    let sides = snapshot.partitions.iter().flat_map(|partition| &partition.sides);
    let cut_off = sides.min_by_key(|side| side.len()).map_or(&[][..], |side| side);
    let matters = |actor: &Actor| {
        subjects.contains(&actor.id) || actor.has_fault() || !actor.is_client && cut_off.contains(&actor.id)
    };
    let is_first = |actor: &Actor| painter.spotlight.subjects.first() == Some(&actor.name);
    let is_linked =
        |id: u32| subjects.iter().any(|it| map.lines.contains(&(*it, id)) || map.lines.contains(&(id, *it)));

    let mut nodes: Vec<(&NodePlace, &Actor)> =
        map.nodes.iter().filter_map(|place| Some((place, snapshot.actor(place.id)?))).collect();
    let focus = nodes.iter().min_by_key(|(_, actor)| (!is_first(actor), !matters(actor), actor.is_client));
    let focus = focus.map_or(map.map_area.center(), |(place, _)| place.body.center());
    let is_graph = snapshot.scene.topology.is_some();
    nodes.sort_by_key(|(place, actor)| {
        let is_extra_client = actor.is_client && !is_first(actor);
        let rank = (!matters(actor), is_extra_client, !is_graph && !is_linked(actor.id));
        (rank, place.body.center().distance(focus) as u64)
    });
    let shows_all_servers = is_graph || subjects.is_empty() || !snapshot.partitions.is_empty();
    let wanted =
        nodes.iter().filter(|(_, actor)| matters(actor) || shows_all_servers && !actor.is_client).count();
    nodes.truncate(
        wanted.clamp(capacity.div_ceil(2) + 1, if is_graph { capacity * capacity } else { capacity }),
    );
    let size = |(place, actor): (&NodePlace, &Actor)| {
        let is_round = place.is_round && !actor.is_client;
        let emphasis = if subjects.is_empty() || matters(actor) { 1.0 } else { BYSTANDER_SIZE };
        (NodePlace { is_round, ..*place }, emphasis * if is_round { 1.0 } else { SQUARE_SIZE })
    };
    nodes.into_iter().map(size).collect()
}

/// Spreads nodes over an area, at a size that depends on their number.
fn place(snapshot: &Snapshot, nodes: &[(NodePlace, f64)], area: Rect) -> Vec<NodePlace> {
    let axes = |centers: &[Point]| {
        let axis = |of: fn(&Point) -> f64| {
            Axis::new(centers.iter().map(|at| (of(at), of(at))).collect(), MAX_DISTANCE)
        };
        (axis(|at| at.x), axis(|at| at.y))
    };
    let mut centers: Vec<Point> = nodes.iter().map(|(node, _)| node.body.center()).collect();
    let (x, y) = axes(&centers);
    let is_tall = y.length > x.length * MAX_TALLNESS;
    let side =
        |node: &NodePlace| snapshot.partitions.first().and_then(|partition| partition.side_of(node.id));
    for (center, (node, _)) in centers.iter_mut().zip(nodes) {
        // The card is wide, so a tall map lies on its side, and the sides of a partition stand beside each other.
        let turned = if is_tall { point(center.y, center.x) } else { *center };
        *center = turned.offset(side(node).map_or(0.0, |side| (side + 1) as f64 * 1e4), 0.0);
    }
    let radius = (sqrt(area.width * area.height / nodes.len().max(1) as f64) * FILL).min(MAX_RADIUS);
    // Nodes that are nearly in line stay so.
    let fit = |axis: Axis, length: f64, center: f64| {
        let scale = (length - radius * 2.0) / axis.length.max(MAX_DISTANCE);
        axis.fit(scale, center)
    };
    let (x, y) = axes(&centers);
    let (x, y) = (fit(x, area.width, area.center().x), fit(y, area.height, area.center().y));
    centers.iter_mut().for_each(|center| *center = point(x.map(center.x), y.map(center.y)));

    for _ in 0..SPREADING_ROUNDS {
        for (a, b) in (0..nodes.len()).flat_map(|a| (0..a).map(move |b| (a, b))) {
            let (from, to) = (centers[b], centers[a]);
            let (distance, away) = match side(&nodes[a].0).zip(side(&nodes[b].0)) {
                // A partition's line needs a free column.
                Some((side_a, side_b)) if side_a != side_b => {
                    let sign = if side_a > side_b { 1.0 } else { -1.0 };
                    ((to.x - from.x) * sign, point(sign, 0.0))
                }
                // The slant lets a crowded row or column give way to the sides.
                _ => {
                    let slant = if to.x + to.y > from.x + from.y { 0.5 } else { -0.5 };
                    let aim = to.offset(slant, if a % 2 == 0 { slant } else { -slant });
                    (from.distance(to), from.direction(aim))
                }
            };
            let shortfall = (nodes[a].1 + nodes[b].1) * radius * SPACING - distance;
            for (index, sign) in [(a, 0.5), (b, -0.5)] {
                let moved = centers[index].step(away, shortfall.max(0.0) * sign, 0.0);
                centers[index] = area.grow(-radius * nodes[index].1).nearest(moved);
            }
        }
    }
    let moved = |((node, size), center): (&(NodePlace, f64), Point)| {
        let body = Rect::around(center, radius * size * 2.0, radius * size * 2.0);
        NodePlace { body, cell: body, ports: Ports::Any, ..*node }
    };
    nodes.iter().zip(centers).map(moved).collect()
}

/// Draws a node in its color, with one symbol for its fault, its role or its news.
fn draw_node(painter: &mut Painter<'_>, actor: &Actor, place: &NodePlace, neutral: Color) {
    let (body, center, radius) = (place.body, place.body.center(), place.body.width / 2.0);
    let corner = if place.is_round { radius } else { radius * 0.3 };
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
            painter.circle(center, radius * 0.66, Some(color.into()), Some(ink.stroke(1.3).dashed()));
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
