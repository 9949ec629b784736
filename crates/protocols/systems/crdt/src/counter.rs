//! A PN-counter: one G-counter for increments and one for decrements.

use super::clock::SITES;
use super::settings::PlantedBug;

/// The total increments and decrements of each site.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Counter([(u64, u64); SITES]);

fn to_signed(sum: u64) -> i64 {
    i64::try_from(sum).unwrap_or(i64::MAX)
}

impl Counter {
    /// One site's net contribution.
    pub(crate) fn of(&self, site: u32) -> i64 {
        let (increments, decrements) = self.0[site as usize];
        to_signed(increments).saturating_sub(to_signed(decrements))
    }

    /// One site's total increments and decrements.
    pub(crate) fn totals(&self, site: u32) -> (u64, u64) {
        self.0[site as usize]
    }

    pub(crate) fn value(&self) -> i64 {
        (0..SITES as u32).fold(0, |sum, site| sum.saturating_add(self.of(site)))
    }

    /// Adds a positive or negative amount at a site.
    pub(crate) fn add(&mut self, site: u32, amount: i64) {
        let (increments, decrements) = &mut self.0[site as usize];
        let total = if amount < 0 { decrements } else { increments };
        *total = total.saturating_add(amount.unsigned_abs());
    }

    /// The delta for adding `amount`: only this site's new totals.
    #[must_use]
    pub(crate) fn delta(&self, site: u32, amount: i64) -> Self {
        let mut delta = Self::default();
        delta.0[site as usize] = self.0[site as usize];
        delta.add(site, amount);
        delta
    }

    /// Merges by taking the maximum of each total. Totals only grow, so the larger one includes the smaller.
    pub(crate) fn join(&mut self, other: &Self, bug: PlantedBug) {
        let joined = |ours: u64, theirs: u64| match bug {
            PlantedBug::MergeAddsCounts => ours.saturating_add(theirs),
            _ => ours.max(theirs),
        };
        for (ours, theirs) in self.0.iter_mut().zip(other.0) {
            *ours = (joined(ours.0, theirs.0), joined(ours.1, theirs.1));
        }
    }
}
