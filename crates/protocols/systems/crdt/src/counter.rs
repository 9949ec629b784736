//! A PN-counter: one G-counter for increments and one for decrements.

use super::clock::SITES;
use super::settings::Mistake;

/// The total increments and decrements of each site.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Counter([(u64, u64); SITES]);

fn whole(sum: u64) -> i64 {
    i64::try_from(sum).unwrap_or(i64::MAX)
}

impl Counter {
    /// One site's net contribution.
    #[must_use]
    pub fn of(&self, site: u32) -> i64 {
        let (up, down) = self.0[site as usize];
        whole(up).saturating_sub(whole(down))
    }

    /// One site's total increments and decrements.
    pub(crate) fn totals(&self, site: u32) -> (u64, u64) {
        self.0[site as usize]
    }

    /// The value of the counter.
    #[must_use]
    pub fn value(&self) -> i64 {
        (0..SITES as u32).fold(0, |sum, site| sum.saturating_add(self.of(site)))
    }

    /// Adds a positive or negative amount at a site.
    pub fn add(&mut self, site: u32, amount: i64) {
        let (up, down) = &mut self.0[site as usize];
        let side = if amount < 0 { down } else { up };
        *side = side.saturating_add(amount.unsigned_abs());
    }

    /// The delta for adding `amount`: only this site's new totals.
    #[must_use]
    pub fn delta(&self, site: u32, amount: i64) -> Self {
        let mut delta = Self::default();
        delta.0[site as usize] = self.0[site as usize];
        delta.add(site, amount);
        delta
    }

    /// Merges by taking the maximum of each total. Totals only grow, so the larger one includes the smaller.
    pub fn join(&mut self, other: &Self, broken: Mistake) {
        let joined = |mine: u64, theirs: u64| match broken {
            Mistake::Adds => mine.saturating_add(theirs),
            _ => mine.max(theirs),
        };
        for (mine, theirs) in self.0.iter_mut().zip(other.0) {
            *mine = (joined(mine.0, theirs.0), joined(mine.1, theirs.1));
        }
    }
}
