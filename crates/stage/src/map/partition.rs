//! Draws a network partition as a zigzag line, without moving any node.
//!
//! The line is straight if the user has drawn it, or if one fits between the sides without touching a node or a label.
//! Otherwise a closed line, a `fence`, runs around each side but the largest.

use netsplit_sim::text;

use super::fence;
use super::sides::{quorum_label, sides};
use crate::PartitionLine;
use crate::geometry::{Point, Rect, point};
use crate::metrics::{Font, bold};
use crate::painter::{Align, Painter};
use crate::picture::{NodePlace, Options, Picture};
use crate::shape::{Color, Figure};

const DIRECTIONS: u32 = 48;
const TOOTH_HEIGHT: f64 = 7.0;
const TOOTH_LENGTH: f64 = 8.0;
/// The smallest gap between two sides in which a line is clearly between them.
const MIN_GAP: f64 = 6.0;
pub(super) const LABEL_FONT: Font = bold(11.5);

type Segment = [Point; 2];

/// A line that has one side of a partition to itself.
struct Cut {
    fault: usize,
    line: Segment,
}

/// Draws the partitions between `nodes` within `area`. Call it last, because the lines keep clear of the text so far.
pub(super) fn draw(
    painter: &mut Painter<'_>,
    options: &Options,
    picture: &mut Picture,
    nodes: &[NodePlace],
    area: Rect,
) {
    let sides = sides(painter.snapshot, nodes);
    if sides.len() < 2 {
        return;
    }
    painter.focus(true);
    let Some(cuts) = straight_cuts(painter, options, &sides, nodes, area) else {
        return fence::draw(painter, &sides, nodes, area);
    };
    label_sides(painter, &cuts, &sides, picture, area);
    for &Cut { fault, line } in &cuts {
        // A user can drag only the line of a partition into two sides.
        if cuts.iter().filter(|cut| cut.fault == fault).count() == 1 {
            picture.partition_lines.push(PartitionLine { fault, ends: line });
        }
        draw_zigzag(painter, &line, TOOTH_HEIGHT);
        painter.anchor("partition", Rect::around(line[0].mix(line[1], 0.5), 10.0, 10.0));
    }
}

/// Draws a zigzag along a path, with a gap wherever it would cross a text.
pub(super) fn draw_zigzag(painter: &mut Painter<'_>, path: &[Point], tooth_height: f64) {
    let mut corners: Vec<Point> = Vec::new();
    // The distance from the start of a segment to its first corner.
    let mut along = 0.0;
    for &[from, to] in path.array_windows() {
        while along <= from.distance(to) {
            let across = ((corners.len() % 2) as f64 - 0.5) * tooth_height;
            corners.push(from.step(from.direction(to), along, across));
            along += TOOTH_LENGTH * tooth_height / TOOTH_HEIGHT;
        }
        along -= from.distance(to);
        painter.cuts.push([from, to]);
    }
    let texts: Vec<Rect> = painter.text_areas().collect();
    let is_clear = |a: &Point, b: &Point| !texts.iter().any(|text| text.grow(1.5).is_crossed_by(*a, *b));
    let pieces = corners.chunk_by(is_clear).filter(|piece| piece.len() > 1).map(<[Point]>::to_vec).collect();
    painter.draw(Figure::Paths(pieces), None, Some(Color::BAD.stroke(1.0 + tooth_height / TOOTH_HEIGHT)));
}

/// Returns lines that separate all sides and divide none, if there are such lines.
fn straight_cuts(
    painter: &Painter<'_>,
    options: &Options,
    sides: &[Vec<u32>],
    nodes: &[NodePlace],
    area: Rect,
) -> Option<Vec<Cut>> {
    // The nodes' own texts keep changing, so their footprints stand in for them.
    let is_title = |text: &Rect| nodes.iter().all(|node| !node.cell.contains(text.center()));
    let titles: Vec<Rect> = painter.text_areas().filter(is_title).collect();
    let (mut rest, all) = (sides.to_vec(), sides.concat());
    let (mut behind, mut cuts): (Vec<u32>, Vec<Cut>) = Default::default();
    // Each line has one more side behind it than the previous one.
    while rest.len() > 1 {
        let (index, cut) = rest.iter().enumerate().find_map(|(index, side)| {
            let other = rest[usize::from(index == 0)][0];
            let fault = painter.snapshot.partitions.iter().find(|it| it.separates(side[0], other))?.fault;
            let placed = nodes.iter().filter(|node| all.contains(&node.id));
            let placed: Vec<_> =
                placed.map(|node| (node, behind.contains(&node.id) || side.contains(&node.id))).collect();
            let drawn = options
                .drawn_partitions
                .iter()
                .find(|PartitionLine { fault: it, ends: line }| *it == fault && separates(*line, &placed));
            let line = drawn.map(|line| line.ends).or_else(|| straight_line(&placed, &titles, area))?;
            cuts.iter().all(|cut| !intersect(cut.line, line)).then_some((index, Cut { fault, line }))
        })?;
        behind.extend(rest.remove(index));
        cuts.push(cut);
    }
    Some(cuts)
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

/// Returns whether a line has the centers of the marked nodes on one side, and those of the rest on the other.
fn separates(line: Segment, nodes: &[(&NodePlace, bool)]) -> bool {
    let is_left = |node: &NodePlace| is_left_of(line, node.body.center());
    nodes.windows(2).all(|pair| (is_left(pair[0].0) == is_left(pair[1].0)) == (pair[0].1 == pair[1].1))
}

/// Returns the line through the widest gap between the marked nodes and the rest that crosses none of the `titles`.
fn straight_line(nodes: &[(&NodePlace, bool)], titles: &[Rect], area: Rect) -> Option<Segment> {
    // A slanted line across the whole map would be out of proportion to one node.
    let marked = nodes.iter().filter(|(_, is_marked)| *is_marked).count();
    let allows_slant = (2..nodes.len() - 1).contains(&marked);
    let mut best: Option<(f64, Segment)> = None;
    for step in 0..DIRECTIONS * 2 {
        let is_upright = step % (DIRECTIONS / 2) == 0;
        if !is_upright && !allows_slant {
            continue;
        }
        let normal = point(0.0, 0.0).orbit(1.0, f64::from(step) / f64::from(DIRECTIONS * 2));
        let (mut near, mut far) = (f64::MIN, f64::MAX);
        for (node, is_marked) in nodes {
            let space = node.footprint();
            let center = dot(space.center(), normal);
            let reach = (space.width * normal.x.abs() + space.height * normal.y.abs()) / 2.0;
            if *is_marked { near = near.max(center + reach) } else { far = far.min(center - reach) }
        }
        // Vertical and horizontal lines look best.
        let score = (far - near).min(60.0) + if is_upright { 25.0 } else { 0.0 };
        if far - near >= MIN_GAP && best.is_none_or(|(best_score, _)| score > best_score) {
            let (origin, along) = (point(0.0, 0.0), (near + far) / 2.0);
            let line = area.clip(origin.step(normal, along, -1e4), origin.step(normal, along, 1e4));
            let is_clear = |[from, to]: &Segment| !titles.iter().any(|it| it.is_crossed_by(*from, *to));
            best = line.filter(is_clear).map(|line| (score, line)).or(best);
        }
    }
    best.map(|(_, line)| line)
}

/// Says on each side whether it has a quorum, or else names the line.
fn label_sides(painter: &mut Painter<'_>, cuts: &[Cut], sides: &[Vec<u32>], picture: &Picture, area: Rect) {
    let mut is_named = false;
    let label = |painter: &mut Painter<'_>, side: &[u32], text: String| {
        let Some(member) = picture.node(side[0]).map(|node| node.body.center()) else { return false };
        let is_on_side =
            |at: &Point| cuts.iter().all(|it| is_left_of(it.line, *at) == is_left_of(it.line, member));
        let mut places = Vec::new();
        for Cut { line: [from, to], .. } in cuts {
            let direction = from.direction(*to);
            let clearance = 12.0 + LABEL_FONT.width(&text) / 2.0 * direction.y.abs();
            for fraction in [0.05, 0.95, 0.2, 0.8, 0.35, 0.65, 0.5] {
                let spots =
                    [clearance, -clearance].map(|it| from.mix(*to, fraction).step(direction, 0.0, it));
                places.extend(spots.into_iter().filter(is_on_side).map(|spot| (spot, Align::Center)));
            }
        }
        painter.text_at_first_fit(area, &places, LABEL_FONT, Color::BAD, &text).is_some()
    };
    for side in sides {
        is_named |= quorum_label(painter, side).is_some_and(|text| label(painter, side, text));
    }
    let name = painter.translate(&text!("scene-partition"));
    let _ = is_named || sides.iter().any(|side| label(painter, side, name.clone()));
}
