//! The random choices from which a problem's runs are built.

use std::ops::RangeInclusive;

use netsplit_sim::draw;

/// A sequence of draws that depends only on its seed. Changing their order changes the problems behind existing links.
pub(crate) struct Dice {
    key: u64,
    count: u64,
}

impl Dice {
    /// Starts a sequence. `purpose` keeps two users of the same seed apart.
    pub(crate) fn new(purpose: &str, seed: u64) -> Self {
        Self { key: draw::join(draw::hash_bytes(purpose.as_bytes()), seed), count: 0 }
    }

    /// Returns a uniformly distributed number from the range.
    pub(crate) fn roll(&mut self, range: RangeInclusive<u32>) -> u32 {
        self.count += 1;
        range.start() + draw::below(draw::keyed(self.key, self.count), range.end() - range.start() + 1)
    }

    /// Returns an index into a list of this length.
    pub(crate) fn index(&mut self, length: usize) -> usize {
        self.roll(0..=length as u32 - 1) as usize
    }

    pub(crate) fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.index(items.len())].clone()
    }

    /// Returns true in `wins` of `total` cases.
    pub(crate) fn chance(&mut self, wins: u32, total: u32) -> bool {
        self.roll(1..=total) <= wins
    }

    pub(crate) fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.index(last + 1));
        }
    }
}
