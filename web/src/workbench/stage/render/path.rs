//! The paths of links and messages on the screen. Points are `(x, y)` in CSS pixels.

use netsplit_lab::stage::DirectedLink;
use netsplit_raster::Route;

use super::{Line, Renderer};
use crate::workbench::stage::hit;

/// The distance between the end of a path and its node in a crowd.
pub(super) const NODE_GAP: f64 = 6.0;
/// The sideways offset of messages, which keeps the two directions of a link apart.
pub(super) const LANE_OFFSET: f64 = 5.0;
const CURVE_STEPS: usize = 32;

/// A polyline of equally long steps. A straight path has only one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Path {
    points: [(f64, f64); CURVE_STEPS + 1],
    steps: usize,
    pub start: (f64, f64),
    pub end: (f64, f64),
    /// The length along the path, which is at least 1.
    pub length: f64,
}

impl Path {
    /// Samples a curve, which maps a fraction of its length to a point.
    fn new(steps: usize, point_at: &dyn Fn(f64) -> (f64, f64)) -> Self {
        let (start, mut length) = (point_at(0.0), 0.0);
        let mut points = [start; CURVE_STEPS + 1];
        for step in 1..=steps {
            points[step] = point_at(step as f64 / steps as f64);
            length += hit::distance(points[step - 1], points[step]);
        }
        Self { points, steps, start, end: points[steps], length: f64::max(length, 1.0) }
    }

    /// Returns the point at a `fraction` of the path, from 0 to 1.
    pub fn point_at(&self, fraction: f64) -> (f64, f64) {
        let position = fraction * self.steps as f64;
        let step = (position as usize).min(self.steps - 1);
        mix(self.points[step], self.points[step + 1], position - step as f64)
    }

    /// Returns the unit vector in the direction of travel at a `fraction` of the path.
    pub fn direction_at(&self, fraction: f64) -> (f64, f64) {
        let (behind, ahead) = (self.point_at(fraction - 0.01), self.point_at(fraction + 0.01));
        let length = hit::distance(behind, ahead).max(1e-9);
        ((ahead.0 - behind.0) / length, (ahead.1 - behind.1) / length)
    }

    pub fn points(&self) -> Vec<(f64, f64)> {
        self.points[..=self.steps].to_vec()
    }

    /// Returns the fraction of the path at which it first crosses a line.
    pub fn crossing(&self, line: Line) -> Option<f64> {
        (0..self.steps).find_map(|step| {
            let part = hit::crossing((self.points[step], self.points[step + 1]), line)?;
            Some((step as f64 + part) / self.steps as f64)
        })
    }

    /// Returns the path that messages take, to the right of this one.
    fn lane(self) -> Self {
        Self::new(self.steps, &|fraction| {
            let ((x, y), (dx, dy)) = (self.point_at(fraction), self.direction_at(fraction));
            (x - dy * LANE_OFFSET, y + dx * LANE_OFFSET)
        })
    }
}

fn mix(a: (f64, f64), b: (f64, f64), fraction: f64) -> (f64, f64) {
    (a.0 + (b.0 - a.0) * fraction, a.1 + (b.1 - a.1) * fraction)
}

impl Renderer {
    /// Returns the path of the link between two nodes.
    pub(super) fn link_path(&self, from: u32, to: u32) -> Option<Path> {
        if self.layout.is_crowd {
            let (source, target) = (self.layout.position_of(from)?, self.layout.position_of(to)?);
            let Route { from, to, .. } = Route::new(source.disc(), target.disc(), NODE_GAP, 0.0)?;
            return Some(Path::new(1, &|fraction| mix(from, to, fraction)));
        }
        let route = self.picture.route(from, to).filter(|_| from != to)?;
        Some(Path::new(if route.points().len() > 2 { CURVE_STEPS } else { 1 }, &|fraction| {
            let at = route.point_at(fraction);
            self.camera.to_screen((at.x, at.y))
        }))
    }

    /// Returns the path of the messages from one node to another.
    pub(super) fn lane(&mut self, from: u32, to: u32) -> Option<Path> {
        if let Some(lane) = self.lanes.get(&(from, to)) {
            return *lane;
        }
        let lane = self.link_path(from, to).map(Path::lane);
        // A crowd has too many pairs of nodes for a cache, and its paths need no search.
        if !self.layout.is_crowd {
            self.lanes.insert((from, to), lane);
        }
        lane
    }

    /// Returns the ends of the drawn link at a point.
    pub fn link_at(&self, x: f64, y: f64) -> Option<(u32, u32)> {
        let lines = self
            .drawn_links
            .iter()
            .filter_map(|&DirectedLink { from: a, to: b }| Some(((a, b), self.link_path(a, b)?.points())));
        hit::link_at(lines, x, y)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_follows_its_curve_and_its_lane_is_to_the_right() {
        let corner = |part: f64| if part < 0.5 { (part * 200.0, 0.0) } else { (100.0, part * 200.0 - 100.0) };
        let path = Path::new(CURVE_STEPS, &corner);
        assert_eq!([0.0, 0.5, 1.0].map(|at| path.point_at(at)), [(0.0, 0.0), (100.0, 0.0), (100.0, 100.0)]);
        assert!(hit::distance(path.lane().point_at(0.25), (50.0, LANE_OFFSET)) < 1e-6);
        let crossing = path.crossing(((0.0, 60.0), (200.0, 60.0)));
        assert!(crossing.is_some_and(|fraction| (fraction - 0.8).abs() < 1e-6));
    }
}
