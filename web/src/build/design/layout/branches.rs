//! Reroutes the wires of a service, so that they show one of its endpoints and its parallel groups.

use netsplit_lab::stage::Point;

use super::callout::{overlap, spanned_by};
use super::{LANE_WIDTH, Layout, PILL_ROOM, Wire};

/// The distance from the fork of a parallel group to its targets.
const FORK_OFFSET: f64 = 20.0;

impl Wire {
    pub fn end(&self) -> Point {
        self.points[self.points.len() - 1]
    }

    /// Replaces the wire up to the point at which it leaves its first lane, if `route` finds a way there.
    fn replace_start(&mut self, route: impl FnOnce(Point) -> Option<Vec<Point>>) {
        let exit = if (self.points[1].x - self.lane_x).abs() < 0.5 { 2 } else { 0 };
        if let Some(start) = route(Point { x: self.lane_x, y: self.points[exit].y }) {
            self.points = [&start, &self.points[exit + 1..]].concat();
        }
    }
}

impl Layout {
    /// Lets a wire leave the side of its card at the height `y`.
    pub fn start_wire_at(&mut self, wire: usize, y: f64) {
        let x = self.wires[wire].points[0].x;
        self.wires[wire].replace_start(|exit| Some(vec![Point { x, y }, Point { y, ..exit }, exit]));
    }

    /// Lets a wire leave the top or the bottom of its card, if no card is in the way.
    pub fn start_wire_aside(&mut self, wire: usize) {
        let (cards, from) = (&self.cards, self.wires[wire].edge.from);
        self.wires[wire].replace_start(|exit| {
            let corner = Point { x: cards[from].center().x, ..exit };
            let start = cards[from].nearest(corner);
            let nearby =
                cards.iter().filter(|card| overlap(spanned_by(start, exit), **card, LANE_WIDTH) > 0.0);
            (nearby.count() == 1 && start.distance(corner) > LANE_WIDTH).then(|| vec![start, corner])
        });
    }

    /// Joins wires from one card until just before their targets. Returns the height of the shared piece, or `None` if
    /// the targets are not neighbors in the next column.
    pub fn join_wires(&mut self, group: &[usize]) -> Option<f64> {
        let first = &self.wires[*group.first()?];
        let (start, lane_x, end_x) = (first.points[0], first.lane_x, first.end().x);
        let heights = || group.iter().map(|wire| self.wires[*wire].end().y);
        let (top, bottom) = (heights().reduce(f64::min)?, heights().reduce(f64::max)?);
        let area = spanned_by(Point { x: end_x - PILL_ROOM, y: top }, Point { x: end_x, y: bottom });
        let is_obstacle = |(index, wire): (usize, &Wire)| match group.contains(&index) {
            true => (wire.end().x - end_x).abs() > 0.5,
            false => {
                wire.points.windows(2).any(|ends| overlap(area, spanned_by(ends[0], ends[1]), 0.0) > 0.0)
            }
        };
        if self.cards.iter().any(|card| lane_x < card.x && card.x < end_x)
            || self.wires.iter().enumerate().any(is_obstacle)
        {
            return None;
        }
        let y = if (top..=bottom).contains(&start.y) { start.y } else { top.midpoint(bottom) };
        for &wire in group {
            let (end, fork_x) = (self.wires[wire].end(), end_x - FORK_OFFSET);
            let corners =
                [(lane_x, start.y), (lane_x, y), (fork_x, y), (fork_x, end.y)].map(|(x, y)| Point { x, y });
            self.wires[wire].points = [&[start][..], &corners, &[end]].concat();
        }
        Some(y)
    }
}
