//! The path that a line or a message takes between two nodes.
//!
//! A route depends only on its ends and on the map's obstacles, so it does not move when other lines come and go.
//! `search` finds a curve around the obstacles, and `fan` joins the lines from a stack of cards into one.

mod fan;
mod obstacle;
mod search;
#[cfg(test)]
mod tests;

pub(crate) use self::obstacle::{Obstacle, find_obstacles};
use crate::geometry::{Point, Rect};
use crate::picture::{NodePlace, Picture, Ports};

/// In a map with more nodes, routes are straight. Curves would take too long to find, and be too many to follow.
const MAX_ROUTED_NODES: usize = 30;
/// The distance between a node's outline and the end of a route.
const NODE_GAP: f64 = 4.0;
const MAX_POINTS: usize = 64;

/// A straight line, or a curve around the nodes and labels in its way.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Route {
    points: [Point; MAX_POINTS],
    count: usize,
    length: f64,
    /// The fraction that is in the middle of the part that no other route shares.
    pub(crate) middle: f64,
}

impl Route {
    /// Finds the route between two nodes of a picture. It is the same in both directions.
    pub(crate) fn between(from: &NodePlace, to: &NodePlace, picture: &Picture) -> Self {
        if from.id > to.id {
            let mut route = Self::between(to, from, picture);
            route.points[..route.count].reverse();
            return Self { middle: 1.0 - route.middle, ..route };
        }
        let [from, to] = &[from, to].map(|node| match node.ports {
            Ports::Tile(exit) => NodePlace { body: Rect::around(exit, 0.0, 0.0), is_round: true, ..*node },
            _ => *node,
        });
        let search = search::Search::new(picture, [from.id, to.id]);
        let fanned =
            if picture.obstacles.is_empty() { None } else { fan::curve(&search, from, to, &picture.nodes) };
        let (mut points, branch_middle) =
            fanned.unwrap_or_else(|| (search.curve(from.body.center(), to.body.center()), None));
        for node in [from, to] {
            let is_own = |it: &&Obstacle| it.owner == Some(node.id) && !it.is_reserved;
            let (body, parts) =
                (Obstacle::node(node), Vec::from_iter(picture.obstacles.iter().filter(is_own)));
            trim_start(&mut points, &|at| {
                parts.iter().chain([&&body]).any(|part| part.is_crossed_by(at, at, NODE_GAP))
            });
            points.reverse();
        }
        let mut route =
            Self { points: [Point::default(); MAX_POINTS], count: 0, length: length(&points), middle: 0.5 };
        route.count = points.len().min(MAX_POINTS);
        route.points[..route.count].copy_from_slice(&points[..route.count]);
        if let Some(distance) = branch_middle {
            // A negative distance counts from the end.
            route.middle = (distance / route.length.max(1.0)).rem_euclid(1.0);
        }
        route
    }

    /// Returns the position at a `fraction` of the route's length, from 0 to 1.
    pub fn point_at(&self, fraction: f64) -> Point {
        let (mut index, mut rest) = (1, fraction * self.length);
        loop {
            let (from, to) = (self.points[index - 1], self.points[index]);
            let length = from.distance(to);
            if rest <= length || index + 1 == self.count {
                return from.step(from.direction(to), rest, 0.0);
            }
            (index, rest) = (index + 1, rest - length);
        }
    }

    /// Returns the unit vector in the direction of travel at a `fraction` of the route.
    pub(crate) fn direction_at(&self, fraction: f64) -> Point {
        self.point_at(fraction - 0.01).direction(self.point_at(fraction + 0.01))
    }

    /// Approximates the route by a polyline.
    pub fn points(&self) -> Vec<Point> {
        self.points[..self.count].to_vec()
    }

    /// Returns whether the route has to go around a node that is directly between its ends.
    pub(crate) fn passes_node(&self, picture: &Picture) -> bool {
        let (start, end) = (self.points[0], self.points[self.count - 1]);
        self.count > 2 && picture.nodes.iter().any(|node| Obstacle::node(node).is_crossed_by(start, end, 0.0))
    }

    pub(crate) fn length(&self) -> f64 {
        self.length
    }
}

/// Returns whether a map is small enough for its lines to avoid obstacles. Tiles do not count, as they share a line.
pub(crate) fn has_detours(nodes: &[NodePlace]) -> bool {
    nodes.iter().filter(|node| !matches!(node.ports, Ports::Tile(_))).nth(MAX_ROUTED_NODES).is_none()
}

fn length(points: &[Point]) -> f64 {
    points.windows(2).map(|pair| pair[0].distance(pair[1])).sum()
}

/// Removes the start of a polyline, up to the point at which it stops being hidden. At least two points remain.
fn trim_start(points: &mut Vec<Point>, is_hidden: &dyn Fn(Point) -> bool) {
    let first_visible = points.iter().position(|at| !is_hidden(*at)).unwrap_or(points.len() - 1);
    if first_visible > 0 {
        points.drain(..first_visible - 1);
        let mut visible = points[1];
        for _ in 0..12 {
            let middle = points[0].mix(visible, 0.5);
            if is_hidden(middle) { points[0] = middle } else { visible = middle }
        }
    }
}
