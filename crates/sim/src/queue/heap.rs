//! A binary heap of keys, the least on top. Which of two random instants comes first cannot be predicted, so a key sinks
//! without a branch: the processor goes on with the next event while the comparisons wait for their numbers.

use std::hint::select_unpredictable as pick;

#[derive(Clone, Debug, Default)]
pub(super) struct Heap(Vec<u128>);

impl Heap {
    /// All keys, in no order.
    pub(super) fn keys(&self) -> &[u128] {
        &self.0
    }

    /// The least key; `u128::MAX` where there is none.
    #[inline]
    pub(super) fn top(&self) -> u128 {
        self.0.first().copied().unwrap_or(u128::MAX)
    }

    pub(super) fn push(&mut self, key: u128) {
        let mut at = self.0.len();
        self.0.push(key);
        while at > 0 && key < self.0[(at - 1) / 2] {
            self.0[at] = self.0[(at - 1) / 2];
            at = (at - 1) / 2;
        }
        self.0[at] = key;
    }

    /// Takes the least key out.
    pub(super) fn pop(&mut self) {
        if let Some(last) = self.0.pop()
            && !self.0.is_empty()
        {
            self.replace_top(last);
        }
    }

    /// Puts a key in the place of the least one; there must be one.
    #[inline]
    pub(super) fn replace_top(&mut self, key: u128) {
        match &mut self.0[..] {
            [top, only] => (*top, *only) = ordered(key, *only),
            [top] => *top = key,
            _ => self.sink(key),
        }
    }

    #[inline(never)]
    fn sink(&mut self, mut key: u128) {
        let keys = &mut self.0[..];
        let mut at = 0;
        // Down to the bottom: once the key has its place, each child is put back where it was.
        while let Some(&[left, right]) = keys.get(2 * at + 1..2 * at + 3) {
            let (child, least) = (2 * at + 1 + usize::from(right < left), pick(right < left, right, left));
            (keys[at], key) = ordered(key, least);
            at = child;
        }
        match keys.get(2 * at + 1) {
            Some(&only) => (keys[at], keys[2 * at + 1]) = ordered(key, only),
            None => keys[at] = key,
        }
    }

    /// Keeps the keys that are wanted.
    pub(super) fn retain(&mut self, mut wanted: impl FnMut(u128) -> bool) {
        for key in std::mem::take(&mut self.0) {
            if wanted(key) {
                self.push(key);
            }
        }
    }
}

/// Two keys, the lesser first.
#[inline]
fn ordered(a: u128, b: u128) -> (u128, u128) {
    let lesser = pick(b < a, b, a);
    (lesser, a ^ b ^ lesser)
}
