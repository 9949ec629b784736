//! Peer selection, either uniform or biased toward nearby sites (section 3 of the paper). Sites fill a square
//! grid row by row.

use std::sync::Arc;

use netsplit_sim::draw;
use netsplit_sim::math;

/// The maximum number of draws to find a position inside the grid.
const TRIES: u64 = 64;

/// Picks a peer at distance d with a probability proportional to d^-a.
#[derive(Clone, Debug)]
pub struct Near {
    /// The number of sites per row.
    side: u32,
    sites: u32,
    /// The cumulative probability of each distance from 1. It is empty for uniform selection.
    within: Arc<[f64]>,
}

impl Near {
    /// Creates the distribution for the exponent `a`. An exponent of 0 is uniform.
    pub fn of(a: f64, sites: u32) -> Self {
        let mut side = 1;
        while side * side < sites {
            side += 1;
        }
        let mut within = Vec::new();
        if a > 0.0 {
            let mut sum = 0.0;
            for distance in 1..2 * side {
                // An infinite grid has 4d positions at Manhattan distance d.
                sum += 4.0 * f64::from(distance) * math::exp(-a * math::ln(f64::from(distance)));
                within.push(sum);
            }
            within.iter_mut().for_each(|share| *share /= sum);
        }
        Self { side, sites, within: within.into() }
    }

    /// Picks a peer for `me`. `word(n)` supplies the nth random draw.
    pub fn partner(&self, me: u32, word: impl Fn(u64) -> u64) -> u32 {
        if !self.within.is_empty() {
            for try_ in 0..TRIES {
                if let Some(found) = self.place(me, word(2 * try_ + 1), word(2 * try_ + 2)) {
                    return found;
                }
            }
        }
        let other = draw::below(word(0), self.sites - 1);
        if other >= me { other + 1 } else { other }
    }

    fn place(&self, me: u32, far: u64, where_: u64) -> Option<u32> {
        let far = draw::unit(far);
        let distance = self.within.partition_point(|share| *share < far) as i64 + 1;
        // Pick a position on one of the four edges of the diamond at this distance.
        let step = i64::from(draw::below(where_, 4 * distance as u32));
        let (edge, along) = (step / distance, step % distance);
        let (dx, dy) = match edge {
            0 => (distance - along, along),
            1 => (-along, distance - along),
            2 => (along - distance, -along),
            _ => (along, along - distance),
        };
        let side = i64::from(self.side);
        let (x, y) = (i64::from(me) % side + dx, i64::from(me) / side + dy);
        let at = y * side + x;
        ((0..side).contains(&x) && y >= 0 && at < i64::from(self.sites)).then_some(at as u32)
    }
}

#[cfg(test)]
mod tests {
    use super::Near;
    use netsplit_sim::draw;

    #[test]
    fn partners_are_others_and_the_nearer_the_more_often() {
        let mean = |a: f64| {
            let near = Near::of(a, 10_000);
            let me = 50 * 100 + 50;
            let apart = |at: u64| {
                let other = near.partner(me, |which| draw::keyed(at, which));
                assert!(other != me && other < 10_000);
                f64::from((other % 100).abs_diff(50) + (other / 100).abs_diff(50))
            };
            (0..2000).map(apart).sum::<f64>() / 2000.0
        };
        // From the center, a uniform peer is 50 away on average. With d^-3, most peers are close.
        let (anybody, near) = (mean(0.0), mean(3.0));
        assert!((48.0..52.0).contains(&anybody) && near < 4.0, "{anybody} {near}");
    }
}
