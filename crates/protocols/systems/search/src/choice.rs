//! Replica selection and the hedge delay, both based on the response times that the root observes.

use std::ops::Range;

use netsplit_sim::math;
use netsplit_sim::time::{Nanos, nanos_from_f64};

use super::message::Found;
use netsplit_parts::choices;

choices! {
    /// The policy for picking a replica of a shard.
    pub enum Rule {
        /// Round robin.
        Turn = "turn",
        /// Adaptive replica selection: the replica with the lowest C3 rank.
        Adaptive = "adaptive",
        /// Round robin, skipping replicas on probation.
        Probation = "probation",
    }
}

/// The weight of a new sample in Elasticsearch's moving averages.
const NEW: f64 = 0.3;
/// The latency ratios to the shard's fastest replica at which a leaf enters and leaves probation.
const SLOW: (f64, f64) = (3.0, 1.5);

/// A streaming estimate of a latency quantile that stores no samples. A sample above the estimate raises it
/// and one below lowers it, in steps that balance at the true quantile.
#[derive(Clone, Copy, Debug)]
pub struct Quantile {
    share: f64,
    step: f64,
    at: f64,
    seen: u32,
}

impl Quantile {
    /// The estimate starts as the minimum of this many samples, because it rises much faster than it falls.
    const FIRST: u32 = 20;
    /// Steps are five times as large until this many samples have arrived.
    const EARLY: u32 = 1000;

    /// Creates an estimator for the quantile `share`. `step` limits the relative change per sample.
    #[must_use]
    pub const fn new(share: f64, step: f64) -> Self {
        Self { share, step, at: 0.0, seen: 0 }
    }

    /// Adds a sample.
    pub fn learn(&mut self, span: Nanos) {
        let span = span as f64;
        self.seen = self.seen.saturating_add(1);
        let step = if self.seen < Self::EARLY { 5.0 * self.step } else { self.step };
        self.at = match self.seen {
            1 => span,
            2..=Self::FIRST => self.at.min(span),
            _ if span > self.at => self.at * math::exp(step * self.share),
            _ => self.at * math::exp(-step * (1.0 - self.share)),
        };
    }

    /// The estimate in nanoseconds, once there are enough samples.
    #[must_use]
    pub fn get(&self) -> Option<Nanos> {
        (self.seen >= Self::FIRST).then(|| nanos_from_f64(self.at))
    }
}

/// The root's statistics for one leaf.
#[derive(Clone, Copy, Debug)]
pub(super) struct Known {
    /// The number of outstanding queries.
    pub open: u32,
    /// Whether the leaf is on probation, during which it gets only shadow queries.
    pub out: bool,
    /// The median of its response times.
    typical: Quantile,
    /// The moving average of its service time in nanoseconds, or 0 before the first response. `waiting`
    /// averages its queue length.
    worked: f64,
    waiting: f64,
}

impl Known {
    /// The expected wait at this leaf, by Elasticsearch's version of the C3 formula.
    fn rank(&self) -> f64 {
        let queue = 1.0 + f64::from(self.open) + self.waiting;
        queue * queue * queue * self.worked
    }

    fn average(&mut self, worked: f64, waiting: f64) {
        let new = if self.worked > 0.0 { NEW } else { 1.0 };
        self.worked += new * (worked - self.worked);
        self.waiting += new * (waiting - self.waiting);
    }
}

/// The leaves selected for one shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Pick {
    /// The leaf whose response the root waits for.
    pub leaf: u32,
    /// A leaf on probation that gets a shadow query to measure its latency.
    pub tried: Option<u32>,
}

/// The replica selector, with statistics for all leaves.
#[derive(Clone, Debug)]
pub(super) struct Choice {
    rule: Rule,
    pub known: Vec<Known>,
    /// The round robin counter of each shard.
    turns: Vec<u32>,
}

impl Choice {
    pub(super) fn new(rule: Rule, leaves: u32, shards: u32) -> Self {
        let typical = Quantile::new(0.5, 0.04);
        let nothing = Known { open: 0, out: false, typical, worked: 0.0, waiting: 0.0 };
        Self { rule, known: vec![nothing; leaves as usize], turns: (0..shards).collect() }
    }

    /// The approximate heap size in bytes.
    pub(super) fn heap(&self) -> usize {
        self.known.len() * size_of::<Known>() + self.turns.len() * size_of::<u32>()
    }

    /// Picks the first leaf to query among a shard's replicas.
    pub(super) fn first(&mut self, shard: u32, leaves: Range<u32>) -> Pick {
        let turn = &mut self.turns[shard as usize];
        *turn = turn.wrapping_add(1);
        let due = leaves.start + *turn % leaves.len().max(1) as u32;
        let leaf = self.another(shard, leaves.clone(), |_| true).unwrap_or(due);
        if self.rule == Rule::Adaptive {
            self.adjust(leaf, leaves);
        }
        let tried = Some(due).filter(|due| *due != leaf && self.known[*due as usize].out);
        Pick { leaf, tried }
    }

    /// Picks the best of the leaves that `may` allows.
    pub(super) fn another(&self, shard: u32, leaves: Range<u32>, may: impl Fn(u32) -> bool) -> Option<u32> {
        let (turn, count) = (self.turns[shard as usize], leaves.len() as u32);
        let order = (0..count).map(|at| leaves.start + (turn % count + at) % count).filter(|leaf| may(*leaf));
        let known = |leaf: &u32| &self.known[*leaf as usize];
        match self.rule {
            Rule::Turn => order.clone().next(),
            Rule::Probation => order.clone().find(|leaf| !known(leaf).out).or_else(|| order.clone().next()),
            Rule::Adaptive => {
                let lower = |best: u32, other: u32| {
                    if known(&other).rank() < known(&best).rank() { other } else { best }
                };
                order.reduce(lower)
            }
        }
    }

    /// Moves the statistics of the other leaves toward the chosen one's, because otherwise they would never
    /// be tried again.
    fn adjust(&mut self, chosen: u32, leaves: Range<u32>) {
        let best = self.known[chosen as usize];
        for other in leaves.filter(|other| *other != chosen) {
            let known = &mut self.known[other as usize];
            if best.worked > 0.0 && known.worked > 0.0 {
                known.average((known.worked + best.worked) / 2.0, (known.waiting + best.waiting) / 2.0);
            }
        }
    }

    /// Records a response time. Returns `Some(true)` if the leaf enters probation, and `Some(false)` if it
    /// leaves it.
    pub(super) fn learn(&mut self, leaf: u32, took: Nanos, found: &Found, peers: Range<u32>) -> Option<bool> {
        let known = &mut self.known[leaf as usize];
        known.typical.learn(took);
        known.average(found.worked as f64, f64::from(found.waiting));
        if self.rule != Rule::Probation {
            return None;
        }
        let own = known.typical.get()? as f64;
        let typical = peers.filter_map(|peer| self.known[peer as usize].typical.get());
        let fastest = typical.min()? as f64;
        let known = &mut self.known[leaf as usize];
        let out = own > fastest * if known.out { SLOW.1 } else { SLOW.0 };
        (out != std::mem::replace(&mut known.out, out)).then_some(out)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::distribution::Distribution;
    use netsplit_sim::draw;

    #[test]
    fn a_quantile_has_its_share_of_all_spans_above_it() {
        let law = Distribution::LogNormal { median: 10_000_000, sigma: 0.8 };
        for share in [0.5, 0.9, 0.95, 0.99] {
            let (mut quantile, mut above, mut all) = (Quantile::new(share, 0.01), 0.0, 0.0);
            for n in 0..100_000 {
                let span = law.sample(draw::keyed(3, n));
                // Let the estimate converge first.
                if let Some(at) = quantile.get().filter(|_| n > 10_000) {
                    above += f64::from(u8::from(span > at));
                    all += 1.0;
                }
                quantile.learn(span);
            }
            let ratio = above / all / (1.0 - share);
            assert!((ratio - 1.0).abs() < 0.05, "{share}: {ratio}");
        }
    }
}
