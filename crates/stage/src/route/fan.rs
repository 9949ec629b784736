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
const DIRECTIONS: [Point; 4] = [point(1.0, 0.0), point(-1.0, 0.0), point(0.0, 1.0), point(0.0, -1.0)];

/// The free space in front of one side of a card.
struct Lane<'a> {
    card: &'a NodePlace,
    target: &'a NodePlace,
    direction: Point,
    width: f64,
    /// The bounds of the centers of the equally wide cards that are in line with this one.
    stack: Rect,
}

/// Returns the smallest and the largest coordinate of an area along one of the [`DIRECTIONS`].
fn extent(area: Rect, direction: Point) -> (f64, f64) {
    let [a, b] = [point(area.x, area.y), point(area.right(), area.bottom())].map(|at| along(at, direction));
    (a.min(b), a.max(b))
}

fn along(at: Point, direction: Point) -> f64 {
    at.x * direction.x + at.y * direction.y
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
        let stack =
            nodes.iter().filter(is_in_line).fold(center(card), |stack, node| stack.union(center(node)));
        let across = point(direction.y, direction.x);
        let (low, high) = extent(stack.union(target.body), across);
        for obstacle in &search.obstacles {
            let (near, (start, end)) = (extent(obstacle.area, direction).0, extent(obstacle.area, across));
            if near > edge && start < high && end > low {
                width = width.min(near - edge);
            }
        }
        (width >= MIN_LANE_WIDTH).then_some(Self { card, target, direction, width, stack })
    }

    /// A lane beside a stack is better than any beside a single card, and a wide one is better than a narrow one.
    fn rank(&self) -> (bool, f64) {
        (self.stack.width + self.stack.height > 1.0, self.width)
    }

    /// Returns the curve from the card's side to the target's center, and the length of its branch.
    fn curve(&self, search: &Search<'_>) -> Option<(Vec<Point>, f64)> {
        let Self { card, target, direction, width, stack } = *self;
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
        let branch_point = |step: u32| {
            let t = f64::from(step) / f64::from(BRANCH_STEPS);
            let middle = controls[0].mix(controls[1], t);
            port.mix(controls[0], t).mix(middle, t).mix(middle.mix(controls[1].mix(junction, t), t), t)
        };
        let mut points: Vec<Point> = (0..BRANCH_STEPS).map(branch_point).collect();
        let branch_length = length(&points);
        points.append(&mut trunk);
        search.is_clear(&points, TIGHT).then_some((points, branch_length))
    }
}

/// Returns the curve between two nodes, if one of them is a card with a free lane that faces the other. The number is
/// the distance to the middle of the card's branch: from the start, or from the end if it is negative.
pub(super) fn curve(
    search: &Search<'_>,
    from: &NodePlace,
    to: &NodePlace,
    nodes: &[NodePlace],
) -> Option<(Vec<Point>, Option<f64>)> {
    let mut best: Option<Lane<'_>> = None;
    for ends in [[to, from], [from, to]] {
        for lane in DIRECTIONS.into_iter().filter_map(|direction| Lane::new(search, ends, direction, nodes)) {
            if best.as_ref().is_none_or(|best| lane.rank() > best.rank()) {
                best = Some(lane);
            }
        }
    }
    let lane = best?;
    let (mut points, mut branch_length) = lane.curve(search)?;
    if lane.card.id == to.id {
        points.reverse();
        branch_length = -branch_length;
    }
    Some((points, lane.rank().0.then_some(branch_length / 2.0)))
}
