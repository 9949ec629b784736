//! Draws a map of plain nodes for a thumbnail: a few named nodes that keep their relative places.

use netsplit_sim::declare::Role;
use netsplit_sim::math::sqrt;
use netsplit_sim::network::DirectedLink;
use netsplit_sim::view::Mark;

use super::crop::Axis;
use crate::drawing::Drawing;
use crate::geometry::{Point, Rect, point, rect};
use crate::map::draw_connections;
use crate::map::nodes::{draw_badge, draw_body};
use crate::metrics::{Font, bold};
use crate::painter::{Align, Painter, is_alarming, tone_color};
use crate::picture::{NodePlace, Picture, Ports};
use crate::poster::message_shapes;
use crate::shape::{Color, Shape};
use crate::snapshot::{Actor, InFlight, Snapshot};

/// The thumbnail's units in a pixel of the map.
const ZOOM: f64 = 2.1;
const MAX_RADIUS: f64 = 18.0;
/// The horizontal and vertical space around the nodes, for their crowns and states.
const LABEL_SPACE: (f64, f64) = (14.0, 9.0);
/// The size of a node outside the spotlight, relative to one in it.
const BYSTANDER_SIZE: f64 = 0.8;
/// The size of a square, relative to a circle, at which the two look equally large.
const SQUARE_SIZE: f64 = 0.85;
/// The width of the room divided by this is about the most nodes in it.
const WIDTH_PER_NODE: f64 = 50.0;
/// Longer distances between the nodes' rows or columns are shortened to this (px on the stage).
const MAX_DISTANCE: f64 = 70.0;
/// A taller map is turned on its side.
const MAX_TALLNESS: f64 = 1.3;
/// A node's radius, relative to the side of its share of the area.
const FILL: f64 = 0.28;
/// The least distance between two centers, relative to the sum of the radii. It leaves room for an arrow.
const SPACING: f64 = 1.8;
const SPREADING_ROUNDS: u32 = 40;
const MAX_NODES_PER_GROUP: usize = 4;
const NAME_FONT: Font = bold(12.0);
const MAX_MESSAGES: usize = 3;

/// Draws the nodes of `map` that matter most into `room`.
pub(super) fn draw(stage: &Painter<'_>, map: &Picture, messages: &[InFlight], room: Rect) -> Vec<Shape> {
    let (snapshot, mut painter) = (stage.snapshot, Painter::new(stage.snapshot, stage.spotlight));
    let room = rect(room.x / ZOOM, room.y / ZOOM, room.width / ZOOM, room.height / ZOOM);
    let selected = select(stage, map, (room.width / WIDTH_PER_NODE) as usize + 2);
    let nodes = place(snapshot, &selected, room.inset(LABEL_SPACE.0, LABEL_SPACE.1));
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
    let has_crown = |node: &NodePlace| snapshot.actor(node.id).is_some_and(Actor::has_crown);
    painter
        .taken
        .extend(nodes.iter().map(|node| node.body.trim_top(if has_crown(node) { -11.0 } else { 0.0 })));
    draw_connections(&mut painter, &mut picture);
    // The edges of a graph and the channels of a stream are neither links nor flows.
    for route in map
        .lines
        .iter()
        .filter(|line| !picture.has_line(line.from, line.to))
        .filter_map(|line| picture.route(line.from, line.to))
    {
        painter.line(route.points(), Color::STRONG_LINE.stroke(1.0).faded(0.55));
    }
    let mut visible: Vec<InFlight> = Vec::new();
    for message in messages.iter().filter(|message| message.kind.role != Role::Client) {
        let DirectedLink { from, to } = message.ends;
        let is_alone = visible.iter().all(|other| !other.ends.joins(from, to));
        let middle = picture.route(from, to).map(|route| Rect::around(route.point_at(0.5), 20.0, 20.0));
        let has_room = middle.is_some_and(|area| picture.nodes.iter().all(|node| !node.body.overlaps(area)));
        if is_alone && has_room && visible.len() < MAX_MESSAGES {
            visible.push(InFlight { progress: 0.5, ..message.clone() });
        }
    }
    painter.shapes.extend(message_shapes(snapshot, &picture, &visible));
    let actors: Vec<(Actor, &NodePlace)> = nodes
        .iter()
        .filter_map(|place| Some((named_after_box(snapshot.actor(place.id)?, map), place)))
        .collect();
    actors.iter().for_each(|(actor, place)| draw_node(&mut painter, actor, place));
    actors.iter().for_each(|(actor, place)| label_node(&mut painter, actor, place, bounds));
    let mut drawing = Drawing::default();
    drawing.scaled(super::BOUNDS, ZOOM, &mut |drawing, _| drawing.extend(&painter.shapes));
    drawing.shapes().to_vec()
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
    let is_linked = |id: u32| subjects.iter().any(|it| map.has_line(*it, id));

    let mut nodes: Vec<(&NodePlace, &Actor)> =
        map.nodes.iter().filter_map(|place| Some((place, snapshot.actor(place.id)?))).collect();
    let focus = nodes.iter().min_by_key(|(_, actor)| (!is_first(actor), !matters(actor), actor.is_client));
    let focus = focus.map_or(map.map_area.center(), |(place, _)| place.body.center());
    let is_graph = snapshot.scene.topology.is_some();
    nodes.sort_by_key(|(place, actor)| {
        let is_extra_client = actor.is_client && !is_first(actor);
        // A server that has a column to itself, such as a balancer, holds the picture together.
        let is_hub = snapshot.scene.columns.iter().any(|column| column.nodes == [actor.id]);
        let rank = (!matters(actor), is_extra_client, !is_hub, !is_graph && !is_linked(actor.id));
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

/// Gives a node that is alone in its box, such as a part of a design, the title of that box instead of a long name.
fn named_after_box(actor: &Actor, map: &Picture) -> Actor {
    let own_box = map
        .boxes
        .iter()
        .find(|group| group.nodes == [actor.id])
        .filter(|_| NAME_FONT.width(&actor.name) > MAX_RADIUS * 1.4);
    Actor { name: own_box.map_or(&actor.name, |group| &group.label).clone(), ..actor.clone() }
}

/// Draws a node with its name if that fits, and with its crown or the badge of its fault.
fn draw_node(painter: &mut Painter<'_>, actor: &Actor, place: &NodePlace) {
    let (body, center, radius) = (place.body, place.body.center(), place.body.width / 2.0);
    let color = draw_body(painter, actor, body, place.is_round);
    if NAME_FONT.width(&actor.name) < body.width {
        painter.text(center, Align::Center, NAME_FONT, Color::INK, &actor.name);
    }
    if actor.has_crown() {
        let at = point(center.x, body.y - 6.0);
        painter.crown(at, 0.65, color, actor.mark == Mark::LeaderInDoubt);
    }
    if actor.has_fault() {
        draw_badge(painter, actor, center.orbit(radius + 2.0, 0.125), 5.5);
    }
}

/// Writes a long name beside its node, or else the state of a node that matters.
fn label_node(painter: &mut Painter<'_>, actor: &Actor, place: &NodePlace, bounds: Rect) {
    let (body, center) = (place.body, place.body.center());
    let (text, color) = match actor.state.tone {
        tone if NAME_FONT.width(&actor.name) >= body.width => (&actor.name, tone_color(tone, Color::INK)),
        tone if is_alarming(tone) || painter.is_node_subject(actor.id) || actor.has_crown() => {
            (&actor.state.text, tone_color(tone, Color::MUTED))
        }
        _ => return,
    };
    let (below, above) = (body.bottom() + 8.0, body.y - 8.0);
    let places = [
        (point(center.x, below), Align::Center),
        (point(center.x, above), Align::Center),
        (point(body.right() + 6.0, center.y), Align::Left),
        (point(body.x - 6.0, center.y), Align::Right),
        (point(body.x - 8.0, below), Align::Left),
        (point(body.right() + 8.0, below), Align::Right),
        (point(body.x - 8.0, above), Align::Left),
        (point(body.right() + 8.0, above), Align::Right),
    ];
    painter.text_at_first_fit(bounds, &places, bold(11.0), color, text);
}
