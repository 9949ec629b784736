//! Events that are due soon, where many are pending: a ring of piles, each for a short span of time, so narrow that
//! most hold one event or none. Adding and taking cost the same however many there are.

use super::{SLOT_BITS, slot_of, time_of};
use crate::time::Nanos;

/// Fewest and most piles in the ring: powers of two.
const PILES: (usize, usize) = (1 << 12, 1 << 14);
/// A pile takes a key only where no more than so many would come before it.
const FEW: usize = 8;
/// No slot.
const NONE: u32 = (1 << SLOT_BITS) - 1;

/// The ring.
#[derive(Clone, Debug)]
pub(super) struct Ring {
    /// The key that comes first; `u128::MAX` where there is none.
    pub(super) first: u128,
    /// Nothing in it is due before this instant.
    now: Nanos,
    /// How far ahead of that the ring reaches (ns).
    reach: Nanos,
    /// A pile is so many nanoseconds wide, to the power of two.
    width: u32,
    /// How many keys it has.
    count: usize,
    /// Of each pile the slot that comes first.
    piles: Vec<u32>,
    /// By slot: its key, with the next slot of the pile in place of its own.
    keys: Vec<u128>,
    /// Which piles hold something, a bit each.
    filled: Vec<u64>,
}

impl Default for Ring {
    fn default() -> Self {
        let (piles, keys, filled) = (Vec::new(), Vec::new(), Vec::new());
        Self { first: u128::MAX, now: 0, reach: 0, width: 0, count: 0, piles, keys, filled }
    }
}

impl Ring {
    /// Begins at this instant; there must be nothing in it. So many keys are to come, which are due in two to the power of
    /// `bits` nanoseconds on average: a pile becomes as wide as it takes for one of them, about, and the ring reaches four
    /// times as far at least.
    pub(super) fn open(&mut self, now: Nanos, bits: u32, count: usize) {
        let piles = (4 * count).next_power_of_two().clamp(PILES.0, PILES.1);
        self.piles.resize(piles, NONE);
        self.filled.resize(piles / 64, 0);
        self.now = now;
        self.width = bits.saturating_sub(count.ilog2().min(piles.ilog2() - 2)).min(40);
        self.reach = (piles as Nanos - 1) << self.width;
    }

    fn pile_of(&self, key: u128) -> usize {
        (time_of(key) >> self.width) as usize & (self.piles.len() - 1)
    }

    /// Adds a key; false where it is out of reach, or its pile too high.
    #[inline(always)]
    pub(super) fn add(&mut self, key: u128) -> bool {
        if time_of(key).wrapping_sub(self.now) >= self.reach {
            return false;
        }
        let (slot, pile) = (slot_of(key), self.pile_of(key));
        let mut next = self.piles[pile];
        if next == NONE {
            self.piles[pile] = slot;
            self.filled[pile / 64] |= 1 << (pile % 64);
        } else if key < self.keys[next as usize] {
            self.piles[pile] = slot;
        } else {
            let mut before = next;
            let mut steps = 0;
            loop {
                next = slot_of(self.keys[before as usize]);
                if next == NONE || key < self.keys[next as usize] {
                    break;
                }
                steps += 1;
                if steps == FEW {
                    return false;
                }
                before = next;
            }
            self.keys[before as usize] ^= u128::from(next ^ slot);
        }
        let entry = key ^ u128::from(slot ^ next);
        match self.keys.get_mut(slot as usize) {
            Some(old) => *old = entry,
            None => self.add_last(slot, entry),
        }
        self.first = self.first.min(key);
        self.count += 1;
        true
    }

    #[cold]
    #[inline(never)]
    fn add_last(&mut self, slot: u32, entry: u128) {
        self.keys.resize(slot as usize, 0);
        self.keys.push(entry);
    }

    /// Takes the first key out; there must be one.
    #[inline(always)]
    pub(super) fn take(&mut self) -> u128 {
        let key = self.first;
        self.now = time_of(key);
        let pile = self.pile_of(key);
        let mut slot = slot_of(self.keys[slot_of(key) as usize]);
        self.piles[pile] = slot;
        self.count -= 1;
        if slot == NONE {
            let mut word = pile / 64;
            self.filled[word] &= !(1 << (pile % 64));
            if self.count == 0 {
                self.first = u128::MAX;
                return key;
            }
            // On in the same word, or in the next one that has something, once around.
            let mut bits = self.filled[word] & (u64::MAX << (pile % 64));
            while bits == 0 {
                word = (word + 1) & (self.filled.len() - 1);
                bits = self.filled[word];
            }
            slot = self.piles[word * 64 + bits.trailing_zeros() as usize];
        }
        let entry = self.keys[slot as usize];
        self.first = entry ^ u128::from(slot_of(entry) ^ slot);
        key
    }

    /// About how many bytes a copy takes.
    pub(super) fn footprint(&self) -> usize {
        self.keys.len() * size_of::<u128>() + self.piles.len() * size_of::<u32>() + self.filled.len() * 8
    }
}
