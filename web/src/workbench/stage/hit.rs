//! Geometry for the stage: hit testing, and lines that separate nodes into two sides.
//!
//! Points are `(x, y)` in CSS pixels, with y pointing down. A node index is a position in `Frame::nodes`.

use std::f64::consts::PI;

use netsplit_lab::stage::Point;

use super::layout::{Layout, NodePosition};
use super::render::Line;
use crate::ui::util::math;

/// The distance by which a click may miss its target.
const HIT_TOLERANCE: f64 = 11.0;
/// The number of directions that [`separating_line`] tries.
const DIRECTION_COUNT: i32 = 72;
/// Vertical lines look best, so they win against a gap that is wider by up to this many pixels.
const VERTICAL_BONUS: f64 = 6.0;
const MIN_LINE_LENGTH: f64 = 20.0;
const EPSILON: f64 = 1e-9;

/// Returns the index of the message at a point, given the drawn messages as `(x, y, index)`.
pub fn message_at(positions: &[(f32, f32, u32)], x: f64, y: f64) -> Option<usize> {
    let distance = |&(message_x, message_y, _): &(f32, f32, u32)| {
        (f64::from(message_x) - x).hypot(f64::from(message_y) - y)
    };
    let nearest = positions.iter().min_by(|a, b| distance(a).total_cmp(&distance(b)))?;
    let (_, _, index) = *nearest;
    (distance(nearest) <= HIT_TOLERANCE).then_some(index as usize)
}

/// Returns the index of the node at a point.
pub fn node_at(layout: &Layout, x: f64, y: f64) -> Option<usize> {
    // Zooming can move nodes out of the map, where they are not drawn.
    if x > layout.width || y > layout.height {
        return None;
    }
    let distance = |node: &NodePosition| node.distance_to(Point { x, y });
    let placed = layout.positions.iter().enumerate().filter(|(_, node)| node.is_placed());
    let (index, nearest) = placed.min_by(|(_, a), (_, b)| distance(a).total_cmp(&distance(b)))?;
    (distance(nearest) <= HIT_TOLERANCE).then_some(index)
}

/// Returns the link at a point. Each link is a pair of node ids with the corners of its line.
pub fn link_at(
    links: impl Iterator<Item = ((u32, u32), Vec<(f64, f64)>)>,
    x: f64,
    y: f64,
) -> Option<(u32, u32)> {
    let mut nearest = None;
    let mut min_distance = HIT_TOLERANCE;
    for (ends, corners) in links {
        for (from, to) in corners.iter().zip(corners.iter().skip(1)) {
            let (dx, dy) = (to.0 - from.0, to.1 - from.1);
            // Project the point onto the segment.
            let fraction =
                (((x - from.0) * dx + (y - from.1) * dy) / (dx * dx + dy * dy).max(EPSILON)).clamp(0.0, 1.0);
            let distance = (from.0 + dx * fraction - x).hypot(from.1 + dy * fraction - y);
            if distance <= min_distance {
                (min_distance, nearest) = (distance, Some(ends));
            }
        }
    }
    nearest
}

pub fn distance(a: (f64, f64), b: (f64, f64)) -> f64 {
    let (dx, dy) = (a.0 - b.0, a.1 - b.1);
    (dx * dx + dy * dy).sqrt()
}

pub fn midpoint(a: (f64, f64), b: (f64, f64)) -> (f64, f64) {
    ((a.0 + b.0) / 2.0, (a.1 + b.1) / 2.0)
}

/// Returns a positive number if a node is on the left when looking from `a` to `b`.
pub fn side_of_line(a: (f64, f64), b: (f64, f64), node: &NodePosition) -> f64 {
    (b.1 - a.1) * (node.x - a.0) - (b.0 - a.0) * (node.y - a.1)
}

/// Returns the indices of the nodes on the side of a line that has fewer nodes, which may be none.
pub fn smaller_side(layout: &Layout, a: (f64, f64), b: (f64, f64)) -> Vec<usize> {
    let mut left = Vec::new();
    let mut right = Vec::new();
    for (index, node) in layout.positions.iter().enumerate().filter(|(_, node)| node.is_placed()) {
        if side_of_line(a, b, node) > 0.0 { left.push(index) } else { right.push(index) }
    }
    if left.len() <= right.len() { left } else { right }
}

/// Returns the fraction of `segment`, from 0 to 1, at which it crosses the infinite extension of `line`.
pub fn crossing(segment: Line, line: Line) -> Option<f64> {
    let vector = |(from, to): Line| (to.0 - from.0, to.1 - from.1);
    let cross_product = |a: (f64, f64), b: (f64, f64)| a.0 * b.1 - a.1 * b.0;
    let denominator = cross_product(vector(segment), vector(line));
    if denominator.abs() < EPSILON {
        // The two are parallel.
        return None;
    }
    let between_starts = vector((segment.0, line.0));
    let fraction = cross_product(between_starts, vector(line)) / denominator;
    (0.0..=1.0).contains(&fraction).then_some(fraction)
}

/// An infinite line, consisting of the points with `x * cos(angle) + y * sin(angle) = offset`.
#[derive(Clone, Copy)]
struct InfiniteLine {
    angle: f64,
    offset: f64,
}

/// Returns a line across the stage that separates the nodes marked `true` from those marked `false`, or `None`
/// if there is no such line.
///
/// Both groups are projected onto a number of axes. The line runs through the widest gap between them.
pub fn separating_line(nodes: &[(NodePosition, bool)], stage_size: (f64, f64)) -> Option<Line> {
    let mut best = None;
    let mut best_score = f64::NEG_INFINITY;
    for step in 0..DIRECTION_COUNT {
        let angle = f64::from(step) * PI / f64::from(DIRECTION_COUNT);
        let (axis_x, axis_y) = (math::cos(angle), math::sin(angle));
        let extent_on_axis = |side: bool| {
            let members = nodes.iter().filter(move |(_, node_side)| *node_side == side);
            members.fold((f64::MAX, f64::MIN), |(min, max), (node, _)| {
                let center = node.x * axis_x + node.y * axis_y;
                (min.min(center - node.radius), max.max(center + node.radius))
            })
        };
        let (a_min, a_max) = extent_on_axis(true);
        let (b_min, b_max) = extent_on_axis(false);
        let (gap_start, gap_end) = if a_max < b_min { (a_max, b_min) } else { (b_max, a_min) };
        let gap = gap_end - gap_start;
        let score = gap + VERTICAL_BONUS * axis_x.abs();
        if gap > 0.0 && score > best_score {
            best_score = score;
            best = Some(InfiniteLine { angle, offset: (gap_start + gap_end) / 2.0 });
        }
    }
    clip_to_stage(best?, stage_size)
}

/// Returns the part of a line that is inside the stage's margins, unless it is too short.
fn clip_to_stage(line: InfiniteLine, (width, height): (f64, f64)) -> Option<Line> {
    const MARGIN_X: f64 = 16.0;
    const MAX_MARGIN_Y: f64 = 56.0;
    let (left, right) = (MARGIN_X, width - MARGIN_X);
    let margin_y = MAX_MARGIN_Y.min(height * 0.1);
    let (top, bottom) = (margin_y, height - margin_y);

    let (normal_x, normal_y) = (math::cos(line.angle), math::sin(line.angle));
    let mut intersections: Vec<(f64, f64)> = Vec::new();
    if normal_x.abs() > EPSILON {
        for y in [top, bottom] {
            let x = (line.offset - y * normal_y) / normal_x;
            if (left..=right).contains(&x) {
                intersections.push((x, y));
            }
        }
    }
    if normal_y.abs() > EPSILON {
        for x in [left, right] {
            let y = (line.offset - x * normal_x) / normal_y;
            if (top..=bottom).contains(&y) {
                intersections.push((x, y));
            }
        }
    }
    // A line through a corner meets two edges there, so take the intersection farthest from the first.
    let start = *intersections.first()?;
    let distance = |(x, y): &(f64, f64)| (x - start.0).hypot(y - start.1);
    let end = *intersections.iter().max_by(|a, b| distance(a).total_cmp(&distance(b)))?;
    (distance(&end) > MIN_LINE_LENGTH).then_some((start, end))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(x: f64, y: f64) -> NodePosition {
        NodePosition { x, y, radius: 10.0, ..NodePosition::default() }
    }

    #[test]
    fn a_click_hits_the_nearest_message_within_the_tolerance() {
        let glyphs = [(10.0, 10.0, 0), (18.0, 10.0, 1)];
        assert_eq!(message_at(&glyphs, 17.0, 11.0), Some(1));
        assert_eq!(message_at(&glyphs, 60.0, 60.0), None);
        assert_eq!(message_at(&[], 0.0, 0.0), None);
    }

    #[test]
    fn the_smaller_side_does_not_depend_on_the_direction_of_the_line() {
        let layout = Layout {
            positions: vec![node(10.0, 50.0), node(90.0, 20.0), node(90.0, 80.0)],
            ..Layout::default()
        };
        assert_eq!(smaller_side(&layout, (50.0, 0.0), (50.0, 100.0)), [0]);
        assert_eq!(smaller_side(&layout, (50.0, 100.0), (50.0, 0.0)), [0]);
        assert!(smaller_side(&layout, (0.0, 0.0), (0.0, 100.0)).is_empty());
    }

    #[test]
    fn short_and_parallel_segments_do_not_cross_a_line() {
        let line = ((50.0, 0.0), (50.0, 100.0));
        assert!(
            crossing(((0.0, 50.0), (100.0, 50.0)), line)
                .is_some_and(|fraction| (fraction - 0.5).abs() < 1e-9)
        );
        assert_eq!(crossing(((0.0, 50.0), (40.0, 50.0)), line), None);
        assert_eq!(crossing(((0.0, 0.0), (0.0, 50.0)), line), None);
    }

    #[test]
    fn a_separating_line_is_found_if_one_exists() {
        let separable =
            [(node(100.0, 200.0), true), (node(300.0, 100.0), false), (node(300.0, 300.0), false)];
        let (a, b) = separating_line(&separable, (400.0, 400.0)).expect("the nodes are separable");
        for (position, group) in &separable {
            assert_eq!(
                side_of_line(a, b, position) > 0.0,
                (side_of_line(a, b, &separable[0].0) > 0.0) == *group
            );
        }
        let mixed = [
            (node(100.0, 100.0), true),
            (node(300.0, 300.0), true),
            (node(100.0, 300.0), false),
            (node(300.0, 100.0), false),
        ];
        assert_eq!(separating_line(&mixed, (400.0, 400.0)), None);
    }
}
