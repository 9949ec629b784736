//! A binary min-heap of event keys.
//!
//! Comparisons between random times defeat the branch predictor, so sifting down is branchless. The CPU can
//! then start on the next event while the sift is still in progress.

use std::hint::select_unpredictable;

use super::NO_KEY;

#[derive(Clone, Debug, Default)]
pub(super) struct Heap(Vec<u128>);

impl Heap {
    /// Returns all keys. The smallest is first, and the rest are not sorted.
    pub(super) fn keys(&self) -> &[u128] {
        &self.0
    }

    /// Returns the smallest key, or `NO_KEY` if the heap is empty.
    #[inline]
    pub(super) fn top(&self) -> u128 {
        self.0.first().copied().unwrap_or(NO_KEY)
    }

    pub(super) fn push(&mut self, key: u128) {
        let mut index = self.0.len();
        self.0.push(key);
        while index > 0 && key < self.0[(index - 1) / 2] {
            let parent = (index - 1) / 2;
            self.0[index] = self.0[parent];
            index = parent;
        }
        self.0[index] = key;
    }

    /// Removes the smallest key.
    pub(super) fn pop(&mut self) {
        if let Some(last) = self.0.pop()
            && !self.0.is_empty()
        {
            self.replace_top(last);
        }
    }

    /// Replaces the smallest key. The heap must not be empty.
    #[inline]
    pub(super) fn replace_top(&mut self, key: u128) {
        match &mut self.0[..] {
            [top, child] => (*top, *child) = min_max(key, *child),
            [top] => *top = key,
            _ => self.sift_down(key),
        }
    }

    #[inline(never)]
    fn sift_down(&mut self, mut key: u128) {
        let keys = &mut self.0[..];
        let mut index = 0;
        // An early exit would be a branch, so the loop always descends to a leaf. After the new key has been
        // placed, each remaining step writes a child back to where it already was.
        while let Some(&[left, right]) = keys.get(2 * index + 1..2 * index + 3) {
            let child_index = 2 * index + 1 + usize::from(right < left);
            let child = select_unpredictable(right < left, right, left);
            (keys[index], key) = min_max(key, child);
            index = child_index;
        }
        match keys.get(2 * index + 1) {
            Some(&only_child) => (keys[index], keys[2 * index + 1]) = min_max(key, only_child),
            None => keys[index] = key,
        }
    }

    /// Removes the keys for which `keep` returns false.
    pub(super) fn retain(&mut self, mut keep: impl FnMut(u128) -> bool) {
        for key in std::mem::take(&mut self.0) {
            if keep(key) {
                self.push(key);
            }
        }
    }
}

/// Returns `(min, max)` without branching.
#[inline]
fn min_max(a: u128, b: u128) -> (u128, u128) {
    let min = select_unpredictable(b < a, b, a);
    (min, a ^ b ^ min)
}
