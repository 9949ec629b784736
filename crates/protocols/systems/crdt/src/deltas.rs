//! What a replica remembers of its neighbours by deltas: the volatile part of algorithm 2 of "Delta state replicated data types".
//!
//! It keeps the latest deltas by consecutive numbers, and of each neighbour up to which it has them. A neighbour gets all from
//! there on, joined into one; or the whole state, where some of them are gone, as after a crash.

use std::sync::Arc;

use super::clock::SITES;
use super::kept::Kept;
use super::settings::Rules;
use super::state::State;

/// Deltas, and who has them.
#[derive(Clone, Debug, Default)]
pub struct Deltas {
    /// The number of the first one.
    first: u64,
    all: Vec<Arc<State>>,
    /// Of each site: it has all before this number.
    acks: [u64; SITES],
}

impl Deltas {
    /// After a start: none is left, and nobody is known to have any.
    #[must_use]
    pub fn since(count: u64) -> Self {
        Self { first: count, ..Self::default() }
    }

    /// One more.
    pub fn push(&mut self, delta: Arc<State>) {
        self.all.push(delta);
    }

    /// How many are kept.
    #[must_use]
    pub fn len(&self) -> usize {
        self.all.len()
    }

    /// Up to which number a site has them.
    #[must_use]
    pub fn has(&self, site: u32) -> u64 {
        self.acks[site as usize]
    }

    /// A site has all before this number.
    pub fn ack(&mut self, site: u32, number: u64) {
        let known = &mut self.acks[site as usize];
        *known = number.max(*known);
    }

    /// What a site lacks; nothing where it has everything.
    #[must_use]
    pub fn lacks(&self, site: u32, kept: &Kept, rules: Rules) -> Option<Arc<State>> {
        let from = self.acks[site as usize];
        if from >= kept.count {
            return None;
        }
        let Some(skip) = from.checked_sub(self.first).filter(|_| !self.all.is_empty()) else {
            return Some(Arc::clone(&kept.state));
        };
        let mut group = self.all[skip as usize..].iter();
        let mut joined = Arc::clone(group.next()?);
        for delta in group {
            Arc::make_mut(&mut joined).join(delta, rules, &mut Vec::new());
        }
        Some(joined)
    }

    /// Forgets those that all of these sites have.
    pub fn trim(&mut self, neighbours: impl Iterator<Item = u32>) {
        let least = neighbours.map(|site| self.acks[site as usize]).min().unwrap_or(0);
        let gone = least.saturating_sub(self.first).min(self.all.len() as u64);
        self.all.drain(..gone as usize);
        self.first += gone;
    }
}
