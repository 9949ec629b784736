//! The paths of links and messages on the screen. Points are `(x, y)` in CSS pixels.

use netsplit_raster::Route;

use super::Renderer;
use crate::workbench::stage::hit;

/// The distance between the end of a path and its node in a crowd.
pub(super) const NODE_GAP: f64 = 6.0;
/// The sideways offset of messages, which keeps the two directions of a link apart.
pub(super) const LANE_OFFSET: f64 = 5.0;
const POLYLINE_STEPS: u32 = 10;

/// A quadratic curve, which is usually straight.
#[derive(Clone, Copy, Debug)]
pub(super) struct Path {
    pub start: (f64, f64),
    pub control: (f64, f64),
    pub end: (f64, f64),
    /// The distance between the ends, which is at least 1.
    pub length: f64,
}

impl Path {
    /// Returns the path that passes through `middle` halfway.
    fn through(start: (f64, f64), middle: (f64, f64), end: (f64, f64)) -> Self {
        let halfway = hit::midpoint(start, end);
        let control = (middle.0 * 2.0 - halfway.0, middle.1 * 2.0 - halfway.1);
        Self { start, control, end, length: hit::distance(start, end).max(1.0) }
    }

    /// Returns the point at a `fraction` of the path, from 0 to 1.
    pub fn point_at(&self, fraction: f64) -> (f64, f64) {
        let mix = |a: (f64, f64), b: (f64, f64)| (a.0 + (b.0 - a.0) * fraction, a.1 + (b.1 - a.1) * fraction);
        mix(mix(self.start, self.control), mix(self.control, self.end))
    }

    /// Returns the unit vector in the direction of travel at a `fraction` of the path.
    pub fn direction_at(&self, fraction: f64) -> (f64, f64) {
        let (behind, ahead) = (self.point_at(fraction - 0.01), self.point_at(fraction + 0.01));
        let length = hit::distance(behind, ahead).max(1e-9);
        ((ahead.0 - behind.0) / length, (ahead.1 - behind.1) / length)
    }

    /// Approximates the path by a polyline.
    pub fn points(&self) -> Vec<(f64, f64)> {
        (0..=POLYLINE_STEPS).map(|step| self.point_at(f64::from(step) / f64::from(POLYLINE_STEPS))).collect()
    }

    /// Returns the path that messages take, to the right of this one.
    fn lane(self) -> Self {
        let (dx, dy) = self.direction_at(0.5);
        let shift = |(x, y): (f64, f64)| (x - dy * LANE_OFFSET, y + dx * LANE_OFFSET);
        Self { start: shift(self.start), control: shift(self.control), end: shift(self.end), ..self }
    }
}

impl Renderer {
    /// Returns the path of the link between two nodes.
    pub(super) fn link_path(&self, from: u32, to: u32) -> Option<Path> {
        if self.layout.is_crowd {
            let (source, target) = (self.layout.position_of(from)?, self.layout.position_of(to)?);
            let Route { from, to, .. } = Route::new(source.disc(), target.disc(), NODE_GAP, 0.0)?;
            return Some(Path::through(from, hit::midpoint(from, to), to));
        }
        let route = self.picture.route(from, to).filter(|_| from != to)?;
        let [start, middle, end] = [0.0, 0.5, 1.0]
            .map(|fraction| route.point_at(fraction))
            .map(|at| self.camera.to_screen((at.x, at.y)));
        Some(Path::through(start, middle, end))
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
        let lines =
            self.drawn_links.iter().filter_map(|&(a, b)| Some(((a, b), self.link_path(a, b)?.points())));
        hit::link_at(lines, x, y)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_passes_through_its_three_points_and_its_lane_is_to_the_right() {
        let path = Path::through((0.0, 0.0), (50.0, 20.0), (100.0, 0.0));
        assert_eq!([0.0, 0.5, 1.0].map(|at| path.point_at(at)), [(0.0, 0.0), (50.0, 20.0), (100.0, 0.0)]);
        assert!(hit::distance(path.lane().point_at(0.5), (50.0, 20.0 + LANE_OFFSET)) < 1e-6);
    }
}
