//! Whom the root asks, and when it asks a second one: from what it has seen of their answers.

use std::ops::Range;

use netsplit_sim::math;
use netsplit_sim::time::{Nanos, nanos_from_f64};

use super::message::Found;
use netsplit_parts::choices;

choices! {
    /// Which replica of a shard is asked.
    pub enum Rule {
        /// Each in its turn.
        Turn = "turn",
        /// The one with the lowest rank.
        Adaptive = "adaptive",
        /// Each in its turn, but for those that are on probation.
        Probation = "probation",
    }
}

/// The weight of what is new in Elasticsearch's moving averages.
const NEW: f64 = 0.3;
/// Who is so many times as slow as the fastest replica of its shard is on probation, until it is less than so many times.
const SLOW: (f64, f64) = (3.0, 1.5);

/// A quantile of spans that come one by one, none of which is kept: a span above it raises it, one below it lowers it, in such
/// steps that they balance where it belongs.
#[derive(Clone, Copy, Debug)]
pub struct Quantile {
    share: f64,
    step: f64,
    at: f64,
    seen: u32,
}

impl Quantile {
    /// It begins with the least of so many: it rises much faster than it falls.
    const FIRST: u32 = 20;
    /// Until so many have come it moves five times as far.
    const EARLY: u32 = 1000;

    /// Of this share of the spans; `step` says how far one of them moves it at most.
    #[must_use]
    pub const fn new(share: f64, step: f64) -> Self {
        Self { share, step, at: 0.0, seen: 0 }
    }

    /// Another span.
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

    /// Where it is (ns), once enough spans have come.
    #[must_use]
    pub fn get(&self) -> Option<Nanos> {
        (self.seen >= Self::FIRST).then(|| nanos_from_f64(self.at))
    }
}

/// What the root knows of a leaf.
#[derive(Clone, Copy, Debug)]
pub(super) struct Known {
    /// Questions to which it has not answered.
    pub open: u32,
    /// It gets only copies of questions, until it is well again.
    pub out: bool,
    /// The median of its response times.
    typical: Quantile,
    /// Moving averages of its work on a question (ns) and of its queue; no work before the first answer.
    worked: f64,
    waiting: f64,
}

impl Known {
    /// How long somebody may have to wait there: the formula of C3, as Elasticsearch has it.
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

/// Whom to ask for a shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Pick {
    /// This leaf answers.
    pub leaf: u32,
    /// This one, which is on probation, gets a copy, to see how it does.
    pub tried: Option<u32>,
}

/// What the root knows of all leaves.
#[derive(Clone, Debug)]
pub(super) struct Choice {
    rule: Rule,
    pub known: Vec<Known>,
    /// For each shard, how often it was asked.
    turns: Vec<u32>,
}

impl Choice {
    pub(super) fn new(rule: Rule, leaves: u32, shards: u32) -> Self {
        let typical = Quantile::new(0.5, 0.04);
        let nothing = Known { open: 0, out: false, typical, worked: 0.0, waiting: 0.0 };
        Self { rule, known: vec![nothing; leaves as usize], turns: (0..shards).collect() }
    }

    /// About how many bytes a copy takes beyond its own size.
    pub(super) fn heap(&self) -> usize {
        self.known.len() * size_of::<Known>() + self.turns.len() * size_of::<u32>()
    }

    /// The leaf that is asked first for a shard that these have.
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

    /// The next one to ask of those that may be asked.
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

    /// Whoever was not chosen comes nearer to who was, or else it would never be asked again.
    fn adjust(&mut self, chosen: u32, leaves: Range<u32>) {
        let best = self.known[chosen as usize];
        for other in leaves.filter(|other| *other != chosen) {
            let known = &mut self.known[other as usize];
            if best.worked > 0.0 && known.worked > 0.0 {
                known.average((known.worked + best.worked) / 2.0, (known.waiting + best.waiting) / 2.0);
            }
        }
    }

    /// A leaf has answered after so long (ns). Whether it goes on probation (true) or leaves it (false), if it does.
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
                // It has to find its place first.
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
