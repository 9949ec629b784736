//! A calendar queue for events in the near future.
//!
//! Time is divided into a circular array of buckets, each narrow enough that it usually holds at most one
//! event. A bucket is a sorted linked list, and a bitmap finds the next nonempty one. Inserting and popping
//! therefore take constant time.
//!
//! A *key* is a `u128` that packs an event's time, its order and its *slot*, the index at which the event's
//! data is stored. See the parent module for the layout.

use super::{NO_KEY, SLOT_BITS, slot_of, time_of};
use crate::time::Nanos;

const MIN_BUCKETS: usize = 1 << 12;
const MAX_BUCKETS: usize = 1 << 14;
/// A bucket rejects a key if more than this many keys would precede it.
const MAX_SCAN: usize = 8;
/// Marks the end of a bucket's list.
const NO_SLOT: u32 = (1 << SLOT_BITS) - 1;

#[derive(Clone, Debug)]
pub(super) struct Calendar {
    /// The smallest key, or `NO_KEY` if the calendar is empty.
    pub(super) first: u128,
    /// A lower bound on the times of all keys.
    now: Nanos,
    /// How far beyond `now` the buckets extend.
    horizon: Nanos,
    /// Each bucket covers `1 << width_bits` nanoseconds.
    width_bits: u32,
    len: usize,
    /// The first slot in each bucket. The number of buckets is a power of two.
    heads: Vec<u32>,
    /// The list entries, indexed by slot. An entry is the slot's key, with the slot bits replaced by the next
    /// slot in the list. XORing with `old ^ new` changes those bits from `old` to `new`.
    entries: Vec<u128>,
    /// One bit per bucket, set if the bucket is not empty.
    occupied: Vec<u64>,
}

impl Default for Calendar {
    fn default() -> Self {
        Self {
            first: NO_KEY,
            now: 0,
            horizon: 0,
            width_bits: 0,
            len: 0,
            heads: Vec::new(),
            entries: Vec::new(),
            occupied: Vec::new(),
        }
    }
}

impl Calendar {
    /// Sizes an empty calendar for `count` keys that are typically due about `1 << delay_bits` nanoseconds
    /// after `now`.
    ///
    /// The result has roughly one key per bucket, and a horizon of about four times the typical delay or
    /// more.
    pub(super) fn reset(&mut self, now: Nanos, delay_bits: u32, count: usize) {
        assert!(self.len == 0, "the calendar must be empty");
        let buckets = (4 * count).next_power_of_two().clamp(MIN_BUCKETS, MAX_BUCKETS);
        self.heads.resize(buckets, NO_SLOT);
        self.occupied.resize(buckets / 64, 0);
        self.now = now;
        let buckets_per_delay_bits = count.ilog2().min(buckets.ilog2() - 2);
        self.width_bits = delay_bits.saturating_sub(buckets_per_delay_bits).min(40);
        self.horizon = (buckets as Nanos - 1) << self.width_bits;
    }

    fn bucket_of(&self, key: u128) -> usize {
        (time_of(key) >> self.width_bits) as usize & (self.heads.len() - 1)
    }

    /// Inserts a key. Returns false if the key is beyond the horizon or its bucket is too crowded.
    #[inline(always)]
    pub(super) fn try_insert(&mut self, key: u128) -> bool {
        if time_of(key).wrapping_sub(self.now) >= self.horizon {
            return false;
        }
        let slot = slot_of(key);
        let bucket = self.bucket_of(key);
        let mut next = self.heads[bucket];
        if next == NO_SLOT {
            self.heads[bucket] = slot;
            self.occupied[bucket / 64] |= 1 << (bucket % 64);
        } else if key < self.entries[next as usize] {
            self.heads[bucket] = slot;
        } else {
            let mut previous = next;
            let mut scanned = 0;
            loop {
                next = slot_of(self.entries[previous as usize]);
                if next == NO_SLOT || key < self.entries[next as usize] {
                    break;
                }
                scanned += 1;
                if scanned == MAX_SCAN {
                    return false;
                }
                previous = next;
            }
            // Make the previous entry point to `slot` instead of `next`.
            self.entries[previous as usize] ^= u128::from(next ^ slot);
        }
        // The new entry is the key, pointing to `next`.
        let entry = key ^ u128::from(slot ^ next);
        match self.entries.get_mut(slot as usize) {
            Some(old) => *old = entry,
            None => self.append_entry(slot, entry),
        }
        self.first = self.first.min(key);
        self.len += 1;
        true
    }

    #[cold]
    #[inline(never)]
    fn append_entry(&mut self, slot: u32, entry: u128) {
        self.entries.resize(slot as usize, 0);
        self.entries.push(entry);
    }

    /// Removes and returns the smallest key. The calendar must not be empty.
    #[inline(always)]
    pub(super) fn pop(&mut self) -> u128 {
        let key = self.first;
        self.now = time_of(key);
        let bucket = self.bucket_of(key);
        let mut next = slot_of(self.entries[slot_of(key) as usize]);
        self.heads[bucket] = next;
        self.len -= 1;
        if next == NO_SLOT {
            let mut chunk = bucket / 64;
            self.occupied[chunk] &= !(1 << (bucket % 64));
            if self.len == 0 {
                self.first = NO_KEY;
                return key;
            }
            // Scan the bitmap for the next nonempty bucket, wrapping around at the end.
            let mut bits = self.occupied[chunk] & (u64::MAX << (bucket % 64));
            while bits == 0 {
                chunk = (chunk + 1) & (self.occupied.len() - 1);
                bits = self.occupied[chunk];
            }
            next = self.heads[chunk * 64 + bits.trailing_zeros() as usize];
        }
        let entry = self.entries[next as usize];
        // Turn the entry back into a key by restoring its own slot.
        self.first = entry ^ u128::from(slot_of(entry) ^ next);
        key
    }

    /// Estimates the heap bytes that a clone allocates.
    pub(super) fn heap_bytes(&self) -> usize {
        self.entries.len() * size_of::<u128>()
            + self.heads.len() * size_of::<u32>()
            + self.occupied.len() * size_of::<u64>()
    }
}
