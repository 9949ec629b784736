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
    pub fn len(&self) -> usize {
        self.full_chunks.len() * CHUNK_LEN + self.tail.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Estimates the heap bytes that a clone allocates. Shared chunks do not count.
    pub fn heap_bytes(&self) -> usize {
        self.full_chunks.len() * size_of::<Arc<[T]>>() + self.tail.len() * size_of::<T>()
    }

    /// Returns the item at `index`, or `None` if it is out of bounds.
    pub fn get(&self, index: usize) -> Option<&T> {
        match self.full_chunks.get(index / CHUNK_LEN) {
            Some(chunk) => chunk.get(index % CHUNK_LEN),
            None => self.tail.get(index - self.full_chunks.len() * CHUNK_LEN),
        }
    }

    /// Copies the items in `start..end`, ignoring any part of the range that is out of bounds.
    pub fn slice(&self, start: usize, end: usize) -> Vec<T> {
        let end = end.min(self.len());
        let mut items = Vec::with_capacity(end.saturating_sub(start));
        let mut index = start;
        while index < end {
            let chunk = self.full_chunks.get(index / CHUNK_LEN).map_or(&self.tail[..], |chunk| chunk);
            let rest = &chunk[index % CHUNK_LEN..];
            let count = rest.len().min(end - index);
            items.extend_from_slice(&rest[..count]);
            index += count;
        }
        items
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator {
        (0..self.len()).map(|index| self.get(index).unwrap_or_else(|| unreachable!()))
    }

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

    pub fn extend(&mut self, mut items: &[T]) {
        while let Some((first, rest)) = items.split_first() {
            if self.tail.is_empty() && items.len() >= CHUNK_LEN {
                self.full_chunks.push(items[..CHUNK_LEN].into());
                items = &items[CHUNK_LEN..];
            } else {
                self.push(*first);
                items = rest;
            }
        }
    }

    /// Replaces the contents with `items`. Leading chunks that do not change stay shared with clones.
    pub fn replace(&mut self, items: &[T])
    where
        T: PartialEq,
    {
        let pairs = self.full_chunks.iter().zip(items.chunks(CHUNK_LEN));
        let kept = CHUNK_LEN * pairs.take_while(|(old, new)| old[..] == **new).count();
        self.truncate(kept);
        self.extend(&items[kept..]);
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
            let items: Vec<usize> = (0..round * 7 % 150).map(|index| round * 100 + index).collect();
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
            let start = round.min(expected.len());
            let end = (start + round % 200).min(expected.len());
            assert_eq!(chunked.slice(round, round + round % 200), expected[start..end]);
        }
    }

    #[test]
    fn replace_keeps_the_unchanged_chunks() {
        let old: Vec<usize> = (0..200).collect();
        let mut original = Chunked::default();
        original.extend(&old);
        for (common, added) in [(0, 0), (0, 70), (64, 0), (100, 0), (100, 150), (200, 0), (200, 100)] {
            let new: Vec<usize> = (0..common).chain(1_000..1_000 + added).collect();
            let mut replaced = original.clone();
            replaced.replace(&new);
            assert!(replaced.iter().eq(&new));
            let pairs = replaced.full_chunks.iter().zip(&original.full_chunks);
            assert_eq!(pairs.filter(|(new, old)| Arc::ptr_eq(new, old)).count(), common / CHUNK_LEN);
        }
    }
}
