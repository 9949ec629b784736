//! The path that a line or a message takes between two nodes.

use crate::geometry::{Point, Rect, point};
use crate::picture::{NodePlace, Ports};

/// The distance between a node's outline and the end of a route.
const NODE_GAP: f64 = 4.0;
/// The distances from the straight line at which a curve is tried, in order.
const DETOURS: [f64; 6] = [22.0, -22.0, 44.0, -44.0, 64.0, -64.0];
const CURVE_STEPS: u32 = 14;

/// A straight line, or a quadratic curve around the nodes in its way.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Route {
    start: Point,
    control: Option<Point>,
    end: Point,
}

impl Route {
    /// Finds the route between two nodes. It is the same in both directions.
    pub(crate) fn between(from: &NodePlace, to: &NodePlace, nodes: &[NodePlace], bounds: Rect) -> Self {
        if from.id > to.id {
            let Self { start, control, end } = Self::between(to, from, nodes, bounds);
            return Self { start: end, control, end: start };
        }
        let (a, b) = (from.body.center(), to.body.center());
        let straight = Self { start: exit(from, b), control: None, end: exit(to, a) };
        if to.ports == Ports::Direct {
            return straight;
        }
        let upright = Self { start: vertical_exit(from, b), control: None, end: vertical_exit(to, a) };
        let others = || nodes.iter().filter(|node| node.id != from.id && node.id != to.id);
        let is_clear = |route: &Self| {
            let points = route.points();
            points.iter().all(|at| bounds.contains(*at))
                && !others().any(|node| {
                    // The corners of a circle's bounding box are empty.
                    let body = node.body.grow(if node.is_round { node.body.width * -0.05 } else { 2.0 });
                    points.windows(2).any(|segment| body.is_crossed_by(segment[0], segment[1]))
                })
        };
        let curve = |detour: f64| {
            let control = a.mix(b, 0.5).step(a.direction(b), 0.0, detour * 2.0);
            Self { start: exit(from, control), control: Some(control), end: exit(to, control) }
        };
        let is_above = |route: &Self| route.control.is_some_and(|control| control.y < a.mix(b, 0.5).y);
        let preferred = DETOURS.into_iter().filter(|_| from.ports == Ports::Top).map(curve).filter(is_above);
        [straight, upright]
            .into_iter()
            .chain(preferred)
            .chain(DETOURS.into_iter().map(curve))
            .find(is_clear)
            .unwrap_or(straight)
    }

    /// Returns the position at a `fraction` of the route, from 0 to 1.
    pub fn point_at(&self, fraction: f64) -> Point {
        match self.control {
            Some(control) => self.start.mix(control, fraction).mix(control.mix(self.end, fraction), fraction),
            None => self.start.mix(self.end, fraction),
        }
    }

    /// Returns the unit vector in the direction of travel at a `fraction` of the route.
    pub fn direction_at(&self, fraction: f64) -> Point {
        self.point_at(fraction - 0.01).direction(self.point_at(fraction + 0.01))
    }

    /// Approximates the route by a polyline.
    pub fn points(&self) -> Vec<Point> {
        let steps = if self.control.is_some() { CURVE_STEPS } else { 1 };
        (0..=steps).map(|step| self.point_at(f64::from(step) / f64::from(steps))).collect()
    }
}

/// Returns the point at which a route toward `target` leaves a node.
fn exit(node: &NodePlace, target: Point) -> Point {
    let (center, body) = (node.body.center(), node.body.grow(NODE_GAP));
    if let Ports::Tile(exit) = node.ports {
        return exit;
    }
    if node.is_round {
        return center.step(center.direction(target), body.width / 2.0, 0.0);
    }
    // Cards are stacked closely, so a route leaves through the middle of a side.
    let is_beside = match node.ports {
        Ports::Direct => (target.x - center.x).abs() > (target.y - center.y).abs(),
        Ports::Any => (target.x - center.x).abs() > body.width,
        Ports::LeftAndRight => (target.x - center.x).abs() > body.width / 2.0,
        Ports::TopAndBottom | Ports::Top | Ports::Tile(_) => false,
    };
    if is_beside || (body.y..=body.bottom()).contains(&target.y) {
        point(body.nearest(target).x, center.y)
    } else {
        vertical_exit(node, target)
    }
}

/// Like [`exit`], but a route leaves a card through its top or bottom if it can. That suits cards in a row.
fn vertical_exit(node: &NodePlace, target: Point) -> Point {
    let body = node.body.grow(NODE_GAP);
    if node.is_round || (body.y..=body.bottom()).contains(&target.y) {
        return exit(node, target);
    }
    point(body.center().x, body.nearest(target).y)
}
