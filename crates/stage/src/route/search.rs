//! Finds a short, smooth curve that avoids the obstacles.

use super::Obstacle;
use crate::geometry::{Point, Rect};
use crate::picture::Picture;

/// How far a line keeps from obstacles, and whether reserved areas are among them.
#[derive(Clone, Copy)]
pub(super) struct Clearance {
    margin: f64,
    avoids_reserved: bool,
}

/// The clearance that is enough for a straight line, and the least that any line keeps.
const NORMAL: Clearance = Clearance { margin: 2.5, avoids_reserved: true };
pub(super) const TIGHT: Clearance = Clearance { margin: 0.7, avoids_reserved: false };
/// The searches in order, each with the length that it accepts, as a multiple of the direct distance.
const ATTEMPTS: [(Clearance, f64); 4] = [
    (Clearance { margin: 7.0, ..NORMAL }, 1.12),
    (NORMAL, 1.45),
    (Clearance { margin: 2.5, ..TIGHT }, 1.45),
    (TIGHT, 3.0),
];
/// The extra length that every search accepts, which lets a short line get around a label.
const SLACK: f64 = 20.0;
/// A search gives up after it has tested this many segments.
const MAX_STEPS: usize = 250;
/// The cost of a bend, as a length.
const BEND_COST: f64 = 6.0;
const MAX_BENDS: usize = 7;
const POINTS_PER_BEND: u32 = 7;
/// The ways to round the bends, smoothest first: the part of its segments that a bend takes, and how far it swings out.
const ROUNDINGS: [(f64, f64); 6] = [(1.0, 0.3), (1.0, 0.8), (0.6, 0.6), (0.35, 0.5), (0.2, 0.3), (0.08, 0.0)];

/// The surroundings of one route.
#[derive(Clone)]
pub(super) struct Search<'a> {
    pub obstacles: Vec<&'a Obstacle>,
    bounds: Rect,
}

/// A point of a path, with the path's cost so far.
#[derive(Clone, Copy)]
struct Step {
    at: Point,
    cost: f64,
    /// The cost if the rest of the way were straight.
    estimate: f64,
    /// The index of the previous step among those that have been reached.
    previous: usize,
    /// The index of the obstacle of which this is a corner.
    obstacle: Option<usize>,
}

impl<'a> Search<'a> {
    pub(crate) fn new(picture: &'a Picture, ends: [u32; 2]) -> Self {
        let is_in_the_way = |obstacle: &&Obstacle| obstacle.owner.is_none_or(|owner| !ends.contains(&owner));
        // Cards may fill the map's width, so lines can use the margins beside it.
        let bounds = picture.map_area.inset(-5.0, 0.0);
        Self { obstacles: picture.obstacles.iter().filter(is_in_the_way).collect(), bounds }
    }

    /// Returns a curve between two points. It is straight if nothing is in its way, or if there is no way around.
    pub(crate) fn curve(&self, from: Point, to: Point) -> Vec<Point> {
        let attempt = |(clearance, stretch): (Clearance, f64)| {
            let path = self.shortest_path(from, to, clearance, from.distance(to) * stretch + SLACK)?;
            let clearance = Clearance { margin: clearance.margin.min(NORMAL.margin) * 0.8, ..clearance };
            let mut curves = ROUNDINGS.into_iter().map(|(part, swing)| rounded(&path, part, swing));
            Some(curves.find(|curve| self.is_clear(curve, clearance)).unwrap_or(path))
        };
        if self.blocker(from, to, NORMAL).is_none() {
            return vec![from, to];
        }
        ATTEMPTS.into_iter().find_map(attempt).unwrap_or_else(|| vec![from, to])
    }

    pub(crate) fn is_clear(&self, points: &[Point], clearance: Clearance) -> bool {
        points.iter().all(|at| self.bounds.contains(*at))
            && points.windows(2).all(|pair| self.blocker(pair[0], pair[1], clearance).is_none())
    }

    /// Returns the index of the nearest obstacle that a segment crosses.
    fn blocker(&self, from: Point, to: Point, clearance: Clearance) -> Option<usize> {
        let (mut nearest, mut nearest_distance) = (None, f64::MAX);
        for (index, obstacle) in self.obstacles.iter().enumerate() {
            if (clearance.avoids_reserved || !obstacle.is_reserved)
                && obstacle.is_crossed_by(from, to, clearance.margin)
            {
                let distance = from.distance(obstacle.area.nearest(from));
                if distance < nearest_distance {
                    (nearest, nearest_distance) = (Some(index), distance);
                }
            }
        }
        nearest
    }

    /// Searches with A* among the corners of the obstacles. It considers only those obstacles that turn out to be in
    /// the way, so its time hardly depends on the number of the others.
    fn shortest_path(
        &self,
        from: Point,
        to: Point,
        clearance: Clearance,
        max_cost: f64,
    ) -> Option<Vec<Point>> {
        let start = Step { at: from, cost: 0.0, estimate: 0.0, previous: 0, obstacle: None };
        let (mut reached, mut open) = (vec![start], vec![Step { at: to, ..start }]);
        // The pairs of a reached step and an obstacle whose corners have been tried from there.
        let mut tried: Vec<(usize, usize)> = Vec::new();
        for _ in 0..MAX_STEPS {
            let best =
                (0..open.len()).reduce(|a, b| if open[b].estimate < open[a].estimate { b } else { a })?;
            let step = open.swap_remove(best);
            let (origin, obstacle) = match self.blocker(reached[step.previous].at, step.at, clearance) {
                Some(obstacle) => (step.previous, obstacle),
                None => {
                    let Some(obstacle) = step.obstacle else { return path_to(step, &reached) };
                    open.retain(|other| other.at != step.at);
                    open.push(Step { at: to, previous: reached.len(), obstacle: None, ..step });
                    reached.push(step);
                    (reached.len() - 1, obstacle)
                }
            };
            if tried.contains(&(origin, obstacle)) {
                continue;
            }
            tried.push((origin, obstacle));
            for at in self.obstacles[obstacle].corners(clearance.margin + 0.3) {
                // Of two equally long ways, the upper one wins, so that the lines along a row stay together.
                let cost = reached[origin].cost + reached[origin].at.distance(at) + BEND_COST + at.y * 1e-3;
                let estimate = cost + at.distance(to);
                if estimate <= max_cost && self.bounds.contains(at) && reached.iter().all(|it| it.at != at) {
                    open.push(Step { at, cost, estimate, previous: origin, obstacle: Some(obstacle) });
                }
            }
        }
        None
    }
}

/// Returns the points that lead to the last step, unless they are too many to follow.
fn path_to(last: Step, reached: &[Step]) -> Option<Vec<Point>> {
    let (mut path, mut index) = (vec![last.at], last.previous);
    while index > 0 {
        path.push(reached[index].at);
        index = reached[index].previous;
    }
    path.push(reached[0].at);
    path.reverse();
    (path.len() <= MAX_BENDS + 2).then_some(path)
}

/// Replaces each bend by a quadratic curve. Such a curve cuts the corner, so the bend first swings away from it.
fn rounded(path: &[Point], part: f64, swing: f64) -> Vec<Point> {
    let last = path.len() - 1;
    let curve_ends = |path: &[Point], index: usize| {
        // Two bends share the segment between them.
        let room = |other: usize| {
            path[index].distance(path[other]) * if other == 0 || other == last { part } else { part / 2.0 }
        };
        let limit = room(index - 1).min(room(index + 1)) * 2.0;
        [index - 1, index + 1]
            .map(|other| path[index].step(path[index].direction(path[other]), room(other).min(limit), 0.0))
    };
    let mut controls = path.to_vec();
    for index in 1..last {
        let [start, end] = curve_ends(path, index);
        let (before, after) = (path[index].distance(start), path[index].distance(end));
        controls[index] = path[index].mix(start.mix(end, before / (before + after).max(1e-9)), -swing);
    }
    let mut points = vec![path[0]];
    for index in 1..last {
        let ([start, end], control) = (curve_ends(&controls, index), controls[index]);
        for step in 0..POINTS_PER_BEND {
            let fraction = f64::from(step) / f64::from(POINTS_PER_BEND - 1);
            points.push(start.mix(control, fraction).mix(control.mix(end, fraction), fraction));
        }
    }
    points.push(path[last]);
    points
}
