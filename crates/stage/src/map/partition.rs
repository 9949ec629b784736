//! Draws a network partition as a zigzag line between its sides.
//!
//! The line is straight if one fits between the sides. Otherwise it follows the points that are equally far from
//! the nearest node of two different sides (the edges of a Voronoi diagram), so nodes never have to move.

use netsplit_sim::text;

use crate::geometry::{Point, Rect, point};
use crate::metrics::bold;
use crate::painter::{Align, Painter};
use crate::picture::{NodePlace, Options, Picture};
use crate::shape::{Color, Figure};
use crate::snapshot::Partition;

const DIRECTIONS: u32 = 48;
const TOOTH_HEIGHT: f64 = 7.0;
const FENCE_TOOTH_HEIGHT: f64 = 4.0;
const TOOTH_LENGTH: f64 = 8.0;
/// The Voronoi diagram takes cubic time, so a larger cluster gets no line unless a straight one fits.
const MAX_VORONOI_NODES: usize = 80;

type Segment = [Point; 2];

/// Draws every partition, and returns the segments of each.
pub(super) fn draw(
    painter: &mut Painter<'_>,
    options: &Options,
    picture: &mut Picture,
    area: Rect,
) -> Vec<Vec<Segment>> {
    painter.focus(true);
    let mut boundaries = Vec::new();
    for partition in &painter.snapshot.partitions {
        // The band has a fixed order, so it would only bend the line, unless a side has no other nodes.
        let is_in_band = |id: &u32| painter.snapshot.scene.control.contains(id);
        let needs_band = partition.sides.iter().any(|side| side.iter().all(is_in_band));
        let area = if needs_band { picture.map_area } else { area };
        let nodes = picture.nodes.iter().filter(|node| needs_band || !is_in_band(&node.id));
        let nodes: Vec<(&NodePlace, usize)> =
            nodes.filter_map(|node| Some((node, partition.side_of(node.id)?))).collect();
        let drawn = options
            .drawn_partitions
            .iter()
            .find(|(fault, _)| *fault == partition.fault)
            .map(|(_, line)| *line);
        let straight = drawn.filter(|line| separates(*line, &nodes)).or_else(|| straight_line(&nodes, area));
        let segments = match straight.filter(|_| partition.sides.len() == 2) {
            Some(line) => {
                picture.partition_lines.push((partition.fault, line));
                vec![line]
            }
            None if nodes.len() <= MAX_VORONOI_NODES => voronoi_edges(&nodes, area),
            None => Vec::new(),
        };
        painter.draw(
            Figure::Paths(segments.iter().map(|segment| zigzag(*segment, TOOTH_HEIGHT)).collect()),
            None,
            Some(Color::BAD.stroke(2.0)),
        );
        if let Some([from, to]) = longest(&segments) {
            painter.anchor("partition", Rect::around(from.mix(to, 0.5), 10.0, 10.0));
        }
        boundaries.push(segments);
    }
    boundaries
}

/// Draws a zigzag line around each node that is not on a partition's largest side, for a map whose cards
/// are too close together for a line across it.
pub(super) fn fence_off_smaller_sides(painter: &mut Painter<'_>, picture: &Picture) {
    for partition in &painter.snapshot.partitions {
        let largest = (0..partition.sides.len()).max_by_key(|side| partition.sides[*side].len());
        for node in &picture.nodes {
            if partition.side_of(node.id).is_none_or(|side| Some(side) == largest) {
                continue;
            }
            let Rect { x, y, .. } = node.body;
            let (right, bottom) = (node.body.right(), node.body.bottom());
            let corners = [point(x, y), point(right, y), point(right, bottom), point(x, bottom), point(x, y)];
            let edges = corners.windows(2).map(|ends| zigzag([ends[0], ends[1]], FENCE_TOOTH_HEIGHT));
            painter.draw(Figure::Paths(edges.collect()), None, Some(Color::BAD.stroke(1.6)));
            painter.anchor("partition", node.body);
        }
    }
}

fn longest(segments: &[Segment]) -> Option<Segment> {
    segments.iter().copied().reduce(|a, b| if b[0].distance(b[1]) > a[0].distance(a[1]) { b } else { a })
}

fn zigzag([from, to]: Segment, tooth_height: f64) -> Vec<Point> {
    let teeth = (from.distance(to) / TOOTH_LENGTH).ceil().max(1.0) as u32;
    let corner = |index: u32| {
        let across =
            if index == 0 || index == teeth { 0.0 } else { (f64::from(index % 2) - 0.5) * tooth_height };
        from.mix(to, f64::from(index) / f64::from(teeth)).step(from.direction(to), 0.0, across)
    };
    (0..=teeth).map(corner).collect()
}

fn dot(a: Point, b: Point) -> f64 {
    a.x * b.x + a.y * b.y
}

fn is_left_of([from, to]: Segment, at: Point) -> bool {
    let normal = point(to.y - from.y, from.x - to.x);
    dot(at, normal) > dot(from, normal)
}

fn intersect(a: Segment, b: Segment) -> bool {
    is_left_of(a, b[0]) != is_left_of(a, b[1]) && is_left_of(b, a[0]) != is_left_of(b, a[1])
}

fn separates(line: Segment, nodes: &[(&NodePlace, usize)]) -> bool {
    let is_left = |node: &NodePlace| is_left_of(line, node.body.center());
    nodes.windows(2).all(|pair| (is_left(pair[0].0) == is_left(pair[1].0)) == (pair[0].1 == pair[1].1))
}

/// Returns the line through the widest gap between side 0 and the rest, if there is a gap.
fn straight_line(nodes: &[(&NodePlace, usize)], area: Rect) -> Option<Segment> {
    let mut best: Option<(f64, Segment)> = None;
    for step in 0..DIRECTIONS * 2 {
        let normal = point(0.0, 0.0).orbit(1.0, f64::from(step) / f64::from(DIRECTIONS * 2));
        let (mut near, mut far) = (f64::MIN, f64::MAX);
        for (node, side) in nodes {
            let Rect { width, height, .. } = node.body;
            let reach =
                if node.is_round { width } else { width * normal.x.abs() + height * normal.y.abs() } / 2.0;
            let center = dot(node.body.center(), normal);
            // The line also has to pass below a circle's state, and above its crown.
            let [top, bottom] =
                [node.cell.y, node.cell.bottom()].map(|y| dot(point(node.body.center().x, y), normal));
            if *side == 0 {
                near = near.max(center + reach).max(top.max(bottom))
            } else {
                far = far.min(center - reach).min(top.min(bottom))
            }
        }
        // Vertical and horizontal lines look best.
        let score = (far - near).min(60.0) + if step % (DIRECTIONS / 2) == 0 { 25.0 } else { 0.0 };
        let has_gap = (2.0..area.width + area.height).contains(&(far - near));
        if has_gap && best.is_none_or(|(best_score, _)| score > best_score) {
            let (origin, along) = (point(0.0, 0.0), (near + far) / 2.0);
            let line = area.clip(origin.step(normal, along, -1e4), origin.step(normal, along, 1e4));
            best = line.map(|line| (score, line)).or(best);
        }
    }
    best.map(|(_, line)| line)
}

fn voronoi_edges(nodes: &[(&NodePlace, usize)], area: Rect) -> Vec<Segment> {
    let mut sites: Vec<(Point, usize)> = Vec::new();
    for (node, side) in nodes {
        // A card counts as one site near each end, which keeps the line from cutting through it.
        let reach = (node.body.width - node.body.height) / 2.0;
        let offsets: &[f64] = if reach > 10.0 { &[-reach, reach] } else { &[0.0] };
        sites.extend(offsets.iter().map(|dx| (node.cell.center().offset(*dx, 0.0), *side)));
    }
    let mut edges = Vec::new();
    for (index, (a, side)) in sites.iter().enumerate() {
        for (b, _) in sites[..index].iter().filter(|(_, other_side)| other_side != side) {
            // Walk along the bisector of a and b, and keep the stretch where no other site is closer.
            let (middle, direction) = (a.mix(*b, 0.5), a.direction(*b));
            let along = point(-direction.y, direction.x);
            let (mut start, mut end) = (-1e4_f64, 1e4_f64);
            for (other, _) in sites.iter().filter(|(other, _)| other != a && other != b) {
                let toward = point(other.x - a.x, other.y - a.y);
                let (slope, slack) =
                    (dot(along, toward), dot(a.mix(*other, 0.5), toward) - dot(middle, toward));
                match slope {
                    1e-9.. => end = end.min(slack / slope),
                    ..-1e-9 => start = start.max(slack / slope),
                    _ if slack < 0.0 => end = f64::MIN,
                    _ => {}
                }
            }
            if start < end {
                edges.extend(area.clip(middle.step(along, start, 0.0), middle.step(along, end, 0.0)));
            }
        }
    }
    edges
}

/// Labels each side with the number of its servers, close to the line.
pub(super) fn draw_labels(
    painter: &mut Painter<'_>,
    boundaries: &[Vec<Segment>],
    picture: &Picture,
    area: Rect,
) {
    painter.focus(true);
    let snapshot = painter.snapshot;
    for (partition, segments) in snapshot.partitions.iter().zip(boundaries) {
        let Some([from, to]) = longest(segments) else { continue };
        let mut is_named = false;
        for (side, label) in side_labels(painter, partition) {
            // A spot is on the side of the nearest node that no part of the line separates it from.
            let is_on_side = |at: Point| {
                let distance = |node: &&NodePlace| node.body.nearest(at).distance(at);
                let is_reachable = |node: &&NodePlace| {
                    !segments.iter().any(|segment| intersect(*segment, [at, node.body.center()]))
                };
                let nodes = picture.nodes.iter().filter(is_reachable);
                let nearest = nodes.reduce(|a, b| if distance(&b) < distance(&a) { b } else { a });
                nearest.is_some_and(|node| partition.side_of(node.id) == Some(side))
            };
            let (font, direction) = (bold(11.5), from.direction(to));
            let clearance = 12.0 + font.width(&label) / 2.0 * direction.y.abs();
            let spots = [0.08, 0.92, 0.2, 0.8, 0.35, 0.65, 0.5].into_iter().flat_map(|fraction| {
                [clearance, -clearance].map(|across| from.mix(to, fraction).step(direction, 0.0, across))
            });
            let places: Vec<_> =
                spots.filter(|spot| is_on_side(*spot)).map(|spot| (spot, Align::Center)).collect();
            is_named |= painter.placed(area, &places, font, Color::BAD, &label).is_some();
        }
        if !is_named {
            let places = [0.5, 0.3, 0.7, 0.1, 0.9].map(|fraction| (from.mix(to, fraction), Align::Center));
            let label = painter.translate(&text!("scene-partition"));
            painter.placed(area, &places, bold(11.5), Color::BAD, &label);
        }
    }
}

/// Returns "Majority, 3 of 5" and so on, if the partition divides a single group of peers.
fn side_labels(painter: &Painter<'_>, partition: &Partition) -> Vec<(usize, String)> {
    if painter.snapshot.partitions.len() > 1 {
        // Another partition may split this one's larger side, which is then no majority.
        return Vec::new();
    }
    let columns = &painter.snapshot.scene.columns;
    let mut circles =
        columns.iter().filter(|group| group.arrangement == netsplit_sim::scene::Arrangement::Circle);
    let (Some(peers), None) = (circles.next(), circles.next()) else { return Vec::new() };
    let all = peers
        .all_nodes()
        .into_iter()
        .filter(|id| painter.snapshot.actor(*id).is_some_and(|actor| !actor.is_client));
    let all: Vec<u32> = all.collect();
    let label = |(side, nodes): (usize, &Vec<u32>)| {
        let count = nodes.iter().filter(|node| all.contains(node)).count();
        let id = match (count * 2).cmp(&all.len()) {
            std::cmp::Ordering::Greater => "scene-side-majority",
            std::cmp::Ordering::Less => "scene-side-minority",
            std::cmp::Ordering::Equal => "scene-side-half",
        };
        (count > 0 && count < all.len())
            .then(|| (side, painter.translate(&text!(id, count = count, all = all.len()))))
    };
    partition.sides.iter().enumerate().filter_map(label).collect()
}
