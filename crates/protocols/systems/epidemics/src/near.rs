//! Peer selection, either uniform or biased toward nearby sites (section 3 of the paper). Sites fill a square
//! grid row by row.

use std::sync::Arc;

use netsplit_sim::draw;
use netsplit_sim::math;

/// The maximum number of draws to find a position inside the grid.
const MAX_ATTEMPTS: u64 = 64;

/// Picks a peer at distance d with a probability proportional to d^-a.
#[derive(Clone, Debug)]
pub(crate) struct PeerSelector {
    /// The number of sites per row.
    side: u32,
    sites: u32,
    /// The cumulative probability of each distance from 1. It is empty for uniform selection.
    cumulative: Arc<[f64]>,
}

impl PeerSelector {
    /// Creates the distribution for the paper's exponent a. An exponent of 0 is uniform.
    pub(crate) fn of(exponent: f64, sites: u32) -> Self {
        let mut side = 1;
        while side * side < sites {
            side += 1;
        }
        let mut cumulative = Vec::new();
        if exponent > 0.0 {
            let mut sum = 0.0;
            for distance in 1..2 * side {
                // An infinite grid has 4d positions at Manhattan distance d.
                sum += 4.0 * f64::from(distance) * math::exp(-exponent * math::ln(f64::from(distance)));
                cumulative.push(sum);
            }
            cumulative.iter_mut().for_each(|share| *share /= sum);
        }
        Self { side, sites, cumulative: cumulative.into() }
    }

    /// Picks a peer for `me`. `random(n)` supplies the nth random draw.
    pub(crate) fn partner(&self, me: u32, random: impl Fn(u64) -> u64) -> u32 {
        if !self.cumulative.is_empty() {
            for attempt in 0..MAX_ATTEMPTS {
                if let Some(found) =
                    self.site_at_random_offset(me, random(2 * attempt + 1), random(2 * attempt + 2))
                {
                    return found;
                }
            }
        }
        let other = draw::below(random(0), self.sites - 1);
        if other >= me { other + 1 } else { other }
    }

    fn site_at_random_offset(&self, me: u32, distance_draw: u64, direction_draw: u64) -> Option<u32> {
        let distance_draw = draw::unit(distance_draw);
        let distance = self.cumulative.partition_point(|share| *share < distance_draw) as i64 + 1;
        // Pick a position on one of the four edges of the diamond at this distance.
        let step = i64::from(draw::below(direction_draw, 4 * distance as u32));
        let edge = step / distance;
        let along = step % distance;
        let (dx, dy) = match edge {
            0 => (distance - along, along),
            1 => (-along, distance - along),
            2 => (along - distance, -along),
            _ => (along, along - distance),
        };
        let side = i64::from(self.side);
        let x = i64::from(me) % side + dx;
        let y = i64::from(me) / side + dy;
        let index = y * side + x;
        ((0..side).contains(&x) && y >= 0 && index < i64::from(self.sites)).then_some(index as u32)
    }
}

#[cfg(test)]
mod tests {
    use super::PeerSelector;
    use netsplit_sim::draw;

    #[test]
    fn a_higher_exponent_picks_closer_peers() {
        let mean = |a: f64| {
            let peer_selector = PeerSelector::of(a, 10_000);
            let me = 50 * 100 + 50;
            let distance_of = |index: u64| {
                let other = peer_selector.partner(me, |n| draw::keyed(index, n));
                assert!(other != me && other < 10_000);
                f64::from((other % 100).abs_diff(50) + (other / 100).abs_diff(50))
            };
            (0..2000).map(distance_of).sum::<f64>() / 2000.0
        };
        // From the center, a uniform peer is 50 away on average. With d^-3, most peers are close.
        let uniform = mean(0.0);
        let biased = mean(3.0);
        assert!((48.0..52.0).contains(&uniform) && biased < 4.0, "{uniform} {biased}");
    }
}
