//! A list that is cheap to clone, for logs that are copied with every fork of a simulation.

use std::sync::Arc;

const CHUNK_LEN: usize = 64;

/// A list that grows and shrinks at its end. Clones share all full chunks and copy only the partial last one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chunked<T> {
    full_chunks: Vec<Arc<[T]>>,
    /// The items after the last full chunk; always fewer than [`CHUNK_LEN`].
    tail: Vec<T>,
}

impl<T> Default for Chunked<T> {
    fn default() -> Self {
        Self { full_chunks: Vec::new(), tail: Vec::new() }
    }
}

impl<T: Copy> Chunked<T> {
    /// Returns the number of items.
    #[must_use]
    pub fn len(&self) -> usize {
        self.full_chunks.len() * CHUNK_LEN + self.tail.len()
    }

    /// Returns whether the list has no items.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Estimates the heap bytes that a clone allocates. Shared chunks do not count.
    #[must_use]
    pub fn heap(&self) -> usize {
        self.full_chunks.len() * size_of::<Arc<[T]>>() + self.tail.len() * size_of::<T>()
    }

    /// Returns the item at `index`, or `None` if it is out of bounds.
    #[must_use]
    pub fn get(&self, index: usize) -> Option<&T> {
        match self.full_chunks.get(index / CHUNK_LEN) {
            Some(chunk) => chunk.get(index % CHUNK_LEN),
            None => self.tail.get(index - self.full_chunks.len() * CHUNK_LEN),
        }
    }

    /// Copies the items in `start..end`, ignoring any part of the range that is out of bounds.
    #[must_use]
    pub fn slice(&self, start: usize, end: usize) -> Vec<T> {
        (start..end.min(self.len())).filter_map(|index| self.get(index).copied()).collect()
    }

    /// Iterates over the items in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator {
        (0..self.len()).map(|index| self.get(index).unwrap_or_else(|| unreachable!()))
    }

    /// Appends an item.
    pub fn push(&mut self, item: T) {
        if self.tail.capacity() == 0 {
            self.tail.reserve_exact(CHUNK_LEN);
        }
        self.tail.push(item);
        if self.tail.len() == CHUNK_LEN {
            self.full_chunks.push(self.tail.as_slice().into());
            self.tail.clear();
        }
    }

    /// Appends all of `items`.
    pub fn extend(&mut self, items: &[T]) {
        items.iter().for_each(|item| self.push(*item));
    }

    /// Shortens the list to `len` items. Does nothing if it is already that short.
    pub fn truncate(&mut self, len: usize) {
        let kept_chunks = len / CHUNK_LEN;
        if kept_chunks < self.full_chunks.len() {
            self.tail.clear();
            self.tail.extend_from_slice(&self.full_chunks[kept_chunks][..len % CHUNK_LEN]);
            self.full_chunks.truncate(kept_chunks);
        } else {
            self.tail.truncate(len - self.full_chunks.len() * CHUNK_LEN);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn behaves_like_a_vec() {
        let mut chunked = Chunked::default();
        let mut expected = Vec::new();
        for round in 0..400usize {
            let items: Vec<usize> = (0..round % 37).map(|index| round * 100 + index).collect();
            chunked.extend(&items);
            expected.extend(&items);
            let clone = chunked.clone();
            if round % 3 == 0 {
                let len = expected.len().saturating_sub(round % 131);
                chunked.truncate(len);
                assert!(clone.iter().eq(&expected), "truncating must not affect a clone");
                expected.truncate(len);
            }
            assert_eq!(chunked.len(), expected.len());
            assert!(chunked.iter().eq(&expected));
            assert!(chunked.iter().rev().eq(expected.iter().rev()));
            assert_eq!(chunked.get(0), expected.first());
            assert_eq!(chunked.get(expected.len()), None);
        }
    }
}
