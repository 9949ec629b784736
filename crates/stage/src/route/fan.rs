//! Leads the lines from a stack of cards, such as the clients, into one line for each destination.
//!
//! The shared line, or trunk, starts beside the stack. Each card's branch joins it in an S-shaped curve, within the
//! free lane between the stack and whatever comes next.

use super::search::{Search, TIGHT};
use super::{NODE_GAP, length, trim_start};
use crate::geometry::{Point, Rect, point};
use crate::picture::NodePlace;

/// A narrower lane has no room for a curve.
const MIN_LANE_WIDTH: f64 = 12.0;
/// The part of the lane after which the branches have joined the trunk.
const BRANCH_SHARE: f64 = 0.8;
const BRANCH_STEPS: u32 = 12;
const MAX_BRACKET_HEIGHT: f64 = 44.0;
const DIRECTIONS: [Point; 4] = [point(1.0, 0.0), point(-1.0, 0.0), point(0.0, 1.0), point(0.0, -1.0)];

/// The free space in front of one side of a card.
struct Lane<'a> {
    card: &'a NodePlace,
    target: &'a NodePlace,
    direction: Point,
    width: f64,
    /// The bounds of the centers of the equally wide cards that are in line with this one.
    stack: Rect,
    /// The number of those cards.
    count: usize,
}

/// Returns the smallest and the largest coordinate of an area along one of the [`DIRECTIONS`].
fn extent(area: Rect, direction: Point) -> (f64, f64) {
    let [a, b] = [point(area.x, area.y), point(area.right(), area.bottom())].map(|at| along(at, direction));
    (a.min(b), a.max(b))
}

fn along(at: Point, direction: Point) -> f64 {
    at.x * direction.x + at.y * direction.y
}

/// Approximates a cubic Bézier curve by a polyline.
fn cubic(start: Point, [first, second]: [Point; 2], end: Point) -> Vec<Point> {
    let at = |step: u32| {
        let t = f64::from(step) / f64::from(BRANCH_STEPS);
        let middle = first.mix(second, t);
        start.mix(first, t).mix(middle, t).mix(middle.mix(second.mix(end, t), t), t)
    };
    (0..=BRANCH_STEPS).map(at).collect()
}

/// Returns an arc along the side of a stack, if the nodes are two of its cards with others between them.
fn bracket(search: &Search<'_>, from: &NodePlace, to: &NodePlace) -> Option<Vec<Point>> {
    let centers = [from.body.center(), to.body.center()];
    if from.is_round || to.is_round || search.is_clear(&centers, TIGHT) {
        return None;
    }
    let height = (centers[0].distance(centers[1]) * 0.2).min(MAX_BRACKET_HEIGHT);
    let arc = |direction: Point, height: f64| {
        let edge = extent(from.body, direction).1;
        let ports = centers.map(|at| at.step(direction, edge + NODE_GAP - along(at, direction), 0.0));
        let points = cubic(ports[0], ports.map(|at| at.step(direction, height, 0.0)), ports[1]);
        ((extent(to.body, direction).1 - edge).abs() < 1.0 && search.is_clear(&points, TIGHT))
            .then_some(points)
    };
    [height, height / 3.0]
        .into_iter()
        .find_map(|height| DIRECTIONS.into_iter().find_map(|it| arc(it, height)))
}

impl<'a> Lane<'a> {
    fn new(
        search: &Search<'_>,
        [card, target]: [&'a NodePlace; 2],
        direction: Point,
        nodes: &[NodePlace],
    ) -> Option<Self> {
        let edge = extent(card.body, direction).1;
        let mut width = extent(target.body, direction).0 - edge;
        if card.is_round || width < MIN_LANE_WIDTH {
            return None;
        }
        let center = |node: &NodePlace| Rect::around(node.body.center(), 0.0, 0.0);
        let is_in_line = |node: &&NodePlace| {
            let differences = [extent(node.body, direction).1 - edge, node.body.width - card.body.width];
            !node.is_round && differences.iter().all(|difference| difference.abs() < 1.0)
        };
        let (mut stack, mut count) = (center(card), 0);
        for node in nodes.iter().filter(is_in_line) {
            (stack, count) = (stack.union(center(node)), count + 1);
        }
        let across = point(direction.y, direction.x);
        let (low, high) = extent(stack.union(target.body), across);
        for obstacle in &search.obstacles {
            let (near, (start, end)) = (extent(obstacle.area, direction).0, extent(obstacle.area, across));
            if near > edge && start < high && end > low {
                width = width.min(near - edge);
            }
        }
        (width >= MIN_LANE_WIDTH).then_some(Self { card, target, direction, width, stack, count })
    }

    /// Returns the curve from the card's side to the target's center, and the length of its branch.
    fn curve(&self, search: &Search<'_>) -> Option<(Vec<Point>, f64)> {
        let Self { card, target, direction, width, stack, .. } = *self;
        let start = extent(card.body, direction).1 + NODE_GAP;
        let on_side = |at: Point| at.step(direction, start - along(at, direction), 0.0);
        let (port, end) = (on_side(card.body.center()), target.body.center());
        // The trunk is the same for all cards, so it must not depend on which of them count as obstacles.
        let mut ahead = search.clone();
        ahead.obstacles.retain(|obstacle| extent(obstacle.area, direction).1 > start);
        // A line meets a card at a right angle, and a circle at any angle.
        let mut trunk = ahead.curve(on_side(if target.is_round { stack.nearest(end) } else { end }), end);
        if trunk.len() > 2 {
            // A trunk that has to go around something starts in line with the gap through which it leaves the lane.
            trim_start(&mut trunk, &|at| along(at, direction) < start + width - NODE_GAP);
            trunk = ahead.curve(on_side(trunk[0]), end);
        }
        let reach = (width - NODE_GAP * 2.0) * BRANCH_SHARE;
        trim_start(&mut trunk, &|at| along(at, direction) < start + reach);
        let junction = trunk[0];
        let heading = junction.direction(trunk[1]);
        let controls = [port.step(direction, reach * 0.55, 0.0), junction.step(heading, reach * -0.55, 0.0)];
        let mut points = cubic(port, controls, junction);
        points.pop();
        let branch_length = length(&points);
        points.append(&mut trunk);
        search.is_clear(&points, TIGHT).then_some((points, branch_length))
    }
}

/// Returns the curve between two nodes, if one is a card with a free lane that faces the other, or both are in one
/// stack. The number is the distance to the middle of a branch: from the start, or from the end if it is negative.
pub(super) fn curve(
    search: &Search<'_>,
    from: &NodePlace,
    to: &NodePlace,
    nodes: &[NodePlace],
) -> Option<(Vec<Point>, Option<f64>)> {
    // The larger stack wins, and then the wider lane.
    let mut best: Option<Lane<'_>> = None;
    for ends in [[to, from], [from, to]] {
        for lane in DIRECTIONS.into_iter().filter_map(|direction| Lane::new(search, ends, direction, nodes)) {
            if best.as_ref().is_none_or(|best| (lane.count, lane.width) > (best.count, best.width)) {
                best = Some(lane);
            }
        }
    }
    let Some(lane) = best else { return Some((bracket(search, from, to)?, None)) };
    let (mut points, mut branch_length) = lane.curve(search)?;
    if lane.card.id == to.id {
        points.reverse();
        branch_length = -branch_length;
    }
    Some((points, (lane.count > 1).then_some(branch_length / 2.0)))
}
