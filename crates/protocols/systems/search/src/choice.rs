//! Replica selection and the hedge delay, both based on the response times that the root observes.

use std::ops::Range;

use netsplit_sim::math;
use netsplit_sim::time::{Nanos, nanos_from_f64};

use super::message::Found;
use netsplit_parts::choices;

choices! {
    /// The policy for picking a replica of a shard.
    pub(crate) enum Rule {
        /// Round robin.
        RoundRobin = "turn",
        /// Adaptive replica selection: the replica with the lowest C3 rank.
        Adaptive = "adaptive",
        /// Round robin, skipping replicas on probation.
        Probation = "probation",
    }
}

/// The weight of a new sample in Elasticsearch's moving averages.
const EWMA_WEIGHT: f64 = 0.3;
/// The latency ratio to the shard's fastest replica above which a leaf enters probation.
const ENTER_PROBATION_RATIO: f64 = 3.0;
/// The ratio at which it leaves probation again.
const LEAVE_PROBATION_RATIO: f64 = 1.5;

/// A streaming estimate of a latency quantile that stores no samples. A sample above the estimate raises it
/// and one below lowers it, in steps that balance at the true quantile.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Quantile {
    share: f64,
    step: f64,
    estimate: f64,
    samples: u32,
}

impl Quantile {
    /// The estimate starts as the minimum of this many samples, because it rises much faster than it falls.
    const MIN_SAMPLES: u32 = 20;
    /// Steps are five times as large until this many samples have arrived.
    const WARMUP_SAMPLES: u32 = 1000;

    /// Creates an estimator for the quantile `share`. `step` limits the relative change per sample.
    pub(crate) const fn new(share: f64, step: f64) -> Self {
        Self { share, step, estimate: 0.0, samples: 0 }
    }

    pub(crate) fn record(&mut self, sample: Nanos) {
        let sample = sample as f64;
        self.samples = self.samples.saturating_add(1);
        let step = if self.samples < Self::WARMUP_SAMPLES { 5.0 * self.step } else { self.step };
        self.estimate = match self.samples {
            1 => sample,
            2..=Self::MIN_SAMPLES => self.estimate.min(sample),
            _ if sample > self.estimate => self.estimate * math::exp(step * self.share),
            _ => self.estimate * math::exp(-step * (1.0 - self.share)),
        };
    }

    /// The estimate in nanoseconds, once there are enough samples.
    pub(crate) fn get(&self) -> Option<Nanos> {
        (self.samples >= Self::MIN_SAMPLES).then(|| nanos_from_f64(self.estimate))
    }
}

/// The root's statistics for one leaf.
#[derive(Clone, Copy, Debug)]
pub(super) struct LeafStats {
    pub outstanding: u32,
    /// Whether the leaf is on probation, during which it gets only shadow queries.
    pub on_probation: bool,
    /// The median of its response times.
    median_latency: Quantile,
    /// The moving average of its service time in nanoseconds, or 0 before the first response.
    service_time: f64,
    /// The moving average of its queue length.
    queue_length: f64,
}

impl LeafStats {
    /// The expected wait at this leaf, by Elasticsearch's version of the C3 formula.
    fn rank(&self) -> f64 {
        let queue = 1.0 + f64::from(self.outstanding) + self.queue_length;
        queue * queue * queue * self.service_time
    }

    fn update_averages(&mut self, service_time: f64, queue_length: f64) {
        let weight = if self.service_time > 0.0 { EWMA_WEIGHT } else { 1.0 };
        self.service_time += weight * (service_time - self.service_time);
        self.queue_length += weight * (queue_length - self.queue_length);
    }
}

/// The leaves selected for one shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Pick {
    /// The leaf whose response the root waits for.
    pub leaf: u32,
    /// A leaf on probation that gets a shadow query to measure its latency.
    pub shadow: Option<u32>,
}

/// The replica selector, with statistics for all leaves.
#[derive(Clone, Debug)]
pub(super) struct ReplicaSelector {
    rule: Rule,
    pub stats: Vec<LeafStats>,
    /// The round robin counter of each shard.
    turns: Vec<u32>,
}

impl ReplicaSelector {
    pub(super) fn new(rule: Rule, leaves: u32, shards: u32) -> Self {
        let median_latency = Quantile::new(0.5, 0.04);
        let initial = LeafStats {
            outstanding: 0,
            on_probation: false,
            median_latency,
            service_time: 0.0,
            queue_length: 0.0,
        };
        Self { rule, stats: vec![initial; leaves as usize], turns: (0..shards).collect() }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.stats.len() * size_of::<LeafStats>() + self.turns.len() * size_of::<u32>()
    }

    /// Picks the first leaf to query among a shard's replicas.
    pub(super) fn pick(&mut self, shard: u32, leaves: Range<u32>) -> Pick {
        let turn = &mut self.turns[shard as usize];
        *turn = turn.wrapping_add(1);
        let next_in_turn = leaves.start + *turn % leaves.len().max(1) as u32;
        let leaf = self.pick_among(shard, leaves.clone(), |_| true).unwrap_or(next_in_turn);
        if self.rule == Rule::Adaptive {
            self.adjust(leaf, leaves);
        }
        let shadow = Some(next_in_turn)
            .filter(|next_in_turn| *next_in_turn != leaf && self.stats[*next_in_turn as usize].on_probation);
        Pick { leaf, shadow }
    }

    /// Picks the best of the leaves that `is_eligible` allows.
    pub(super) fn pick_among(
        &self,
        shard: u32,
        leaves: Range<u32>,
        is_eligible: impl Fn(u32) -> bool,
    ) -> Option<u32> {
        let turn = self.turns[shard as usize];
        let count = leaves.len() as u32;
        let order = (0..count)
            .map(|offset| leaves.start + (turn % count + offset) % count)
            .filter(|leaf| is_eligible(*leaf));
        let stats = |leaf: &u32| &self.stats[*leaf as usize];
        match self.rule {
            Rule::RoundRobin => order.clone().next(),
            Rule::Probation => {
                order.clone().find(|leaf| !stats(leaf).on_probation).or_else(|| order.clone().next())
            }
            Rule::Adaptive => {
                let lower_ranked = |best: u32, other: u32| {
                    if stats(&other).rank() < stats(&best).rank() { other } else { best }
                };
                order.reduce(lower_ranked)
            }
        }
    }

    /// Moves the statistics of the other leaves toward the chosen one's, because otherwise they would never
    /// be tried again.
    fn adjust(&mut self, chosen: u32, leaves: Range<u32>) {
        let best = self.stats[chosen as usize];
        for other in leaves.filter(|other| *other != chosen) {
            let stats = &mut self.stats[other as usize];
            if best.service_time > 0.0 && stats.service_time > 0.0 {
                stats.update_averages(
                    (stats.service_time + best.service_time) / 2.0,
                    (stats.queue_length + best.queue_length) / 2.0,
                );
            }
        }
    }

    /// Records a response time. Returns `Some(true)` if the leaf enters probation, and `Some(false)` if it
    /// leaves it.
    pub(super) fn record(
        &mut self,
        leaf: u32,
        latency: Nanos,
        found: &Found,
        peers: Range<u32>,
    ) -> Option<bool> {
        let stats = &mut self.stats[leaf as usize];
        stats.median_latency.record(latency);
        stats.update_averages(found.service_time as f64, f64::from(found.waiting));
        if self.rule != Rule::Probation {
            return None;
        }
        let median = stats.median_latency.get()? as f64;
        let medians = peers.filter_map(|peer| self.stats[peer as usize].median_latency.get());
        let fastest = medians.min()? as f64;
        let stats = &mut self.stats[leaf as usize];
        let on_probation =
            median > fastest * if stats.on_probation { LEAVE_PROBATION_RATIO } else { ENTER_PROBATION_RATIO };
        let has_changed = on_probation != stats.on_probation;
        stats.on_probation = on_probation;
        has_changed.then_some(on_probation)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::distribution::Distribution;
    use netsplit_sim::draw;

    #[test]
    fn the_estimate_converges_to_the_true_quantile() {
        let distribution = Distribution::LogNormal { median: 10_000_000, sigma: 0.8 };
        for share in [0.5, 0.9, 0.95, 0.99] {
            let mut quantile = Quantile::new(share, 0.01);
            let mut above = 0.0;
            let mut total = 0.0;
            for n in 0..100_000 {
                let sample = distribution.sample(draw::keyed(3, n));
                // Let the estimate converge first.
                if let Some(estimate) = quantile.get().filter(|_| n > 10_000) {
                    above += f64::from(u8::from(sample > estimate));
                    total += 1.0;
                }
                quantile.record(sample);
            }
            let ratio = above / total / (1.0 - share);
            assert!((ratio - 1.0).abs() < 0.05, "{share}: {ratio}");
        }
    }
}
