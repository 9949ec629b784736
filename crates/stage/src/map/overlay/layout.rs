//! Places nodes near their identifiers, far enough apart for an arrow between any two.

use std::f64::consts::TAU;

use netsplit_sim::scene::overlay::RingOverlay;

use crate::geometry::{Point, Rect};

/// A smaller node is a dot, with its name outside the ring.
const MIN_NAMED_RADIUS: f64 = 12.0;
const MAX_DOT_RADIUS: f64 = 6.0;
/// The space between two nodes that an arrow or a key needs.
const ARROW_LENGTH: f64 = 26.0;

/// Angles are in turns, clockwise from the top.
pub(super) struct Layout<'a> {
    pub area: Rect,
    pub center: Point,
    pub radius: f64,
    pub node_radius: f64,
    pub turns: Vec<f64>,
    ring: &'a RingOverlay,
}

/// The clockwise angle from one angle to another. Equal angles are a full turn apart.
pub(super) fn clockwise(from: f64, to: f64) -> f64 {
    1.0 - (from - to - (from - to).floor())
}

impl<'a> Layout<'a> {
    pub(crate) fn new(ring: &'a RingOverlay, area: Rect) -> Self {
        let outer = (area.height * 0.47 - 4.0).min(area.width / 2.0 - 26.0).max(20.0);
        let largest = (outer * 0.1).clamp(13.0, 20.0);
        let radius = outer - largest;
        let spacing = TAU * radius / ring.identifiers.len().max(1) as f64;
        let fitting = (spacing / 3.0).min(largest);
        // A name such as "n127" is wider than "n56".
        let needed = MIN_NAMED_RADIUS + 3.5 * f64::from(ring.size.max(10).ilog10() - 1);
        let node_radius = if fitting >= needed { fitting } else { (spacing / 4.5).min(MAX_DOT_RADIUS) };
        let gap = (node_radius * 2.0 + ARROW_LENGTH).min(spacing * 0.8).max(node_radius * 2.95);
        let exact: Vec<f64> =
            ring.identifiers.iter().map(|id| f64::from(*id) / f64::from(ring.size)).collect();
        Self {
            area,
            center: area.center(),
            radius,
            node_radius,
            turns: spread(&exact, gap / (TAU * radius)),
            ring,
        }
    }

    pub(crate) fn has_names(&self) -> bool {
        self.node_radius >= MIN_NAMED_RADIUS
    }

    pub(crate) fn node(&self, index: usize) -> Point {
        self.center.orbit(self.radius, self.turns[index])
    }

    /// The angle of a key, which stays between the same two nodes however far they have moved.
    pub(crate) fn key_turns(&self, key: u64) -> f64 {
        let (ids, size) = (&self.ring.identifiers, f64::from(self.ring.size));
        let Some(next) = ids.partition_point(|id| u64::from(*id) < key).checked_rem(ids.len()) else {
            return 0.0;
        };
        if u64::from(ids[next]) == key {
            return self.turns[next];
        }
        let previous = (next + ids.len() - 1) % ids.len();
        let distance = |id: f64| clockwise(f64::from(ids[previous]) / size, id / size);
        let angle = clockwise(self.turns[previous], self.turns[next]);
        let margin = ((self.node_radius + 6.0) / (TAU * self.radius)).min(angle / 2.0);
        self.turns[previous]
            + margin
            + (angle - 2.0 * margin) * distance(key as f64) / distance(ids[next].into())
    }
}

/// Moves ascending angles at least `gap` apart, by averaging a clockwise push and a counterclockwise one.
fn spread(exact: &[f64], gap: f64) -> Vec<f64> {
    let (mut ahead, mut behind) = (exact.to_vec(), exact.to_vec());
    let (mut earliest, mut latest) = (f64::MIN, f64::MAX);
    // The second lap carries a push across the top.
    for _ in 0..2 {
        for (forward, backward) in ahead.iter_mut().zip(behind.iter_mut().rev()) {
            (*forward, *backward) = (forward.max(earliest), backward.min(latest));
            (earliest, latest) = (*forward + gap, *backward - gap);
        }
        (earliest, latest) = (earliest - 1.0, latest + 1.0);
    }
    ahead.iter().zip(behind).map(|(ahead, behind)| (ahead + behind) / 2.0).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_crowded_nodes_move_even_across_the_top() {
        let turns = spread(&[0.0, 0.01, 0.5, 0.99], 0.1);
        let percent: Vec<i32> = turns.iter().map(|turns| (turns * 100.0).round() as i32).collect();
        assert_eq!(percent, [0, 10, 50, 90]);
    }
}
