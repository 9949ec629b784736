//! A list stored in reference-counted chunks, so that forks of an experiment share the common part of their
//! event logs.

use std::collections::VecDeque;
use std::rc::Rc;

const CHUNK_LEN: usize = 128;

/// A list that grows at the back and can shrink at both ends. Clones share chunks, which are copied on write.
#[derive(Clone, Debug)]
pub(crate) struct ChunkedList<T> {
    /// Every chunk except the last is full.
    chunks: VecDeque<Rc<Vec<T>>>,
    /// The number of items at the start of the first chunk that have been removed.
    popped: usize,
    len: usize,
}

impl<T: Clone> ChunkedList<T> {
    pub(crate) fn new() -> Self {
        Self { chunks: VecDeque::new(), popped: 0, len: 0 }
    }

    pub(crate) fn len(&self) -> usize {
        self.len
    }

    pub(crate) fn get(&self, index: usize) -> Option<&T> {
        let index = index + self.popped;
        self.chunks.get(index / CHUNK_LEN)?.get(index % CHUNK_LEN)
    }

    pub(crate) fn push(&mut self, item: T) {
        if self.chunks.back().is_none_or(|last| last.len() == CHUNK_LEN) {
            self.chunks.push_back(Rc::new(Vec::with_capacity(CHUNK_LEN)));
        }
        if let Some(last) = self.chunks.back_mut() {
            Rc::make_mut(last).push(item);
            self.len += 1;
        }
    }

    pub(crate) fn pop_front(&mut self) {
        if self.len > 0 {
            self.popped += 1;
            self.len -= 1;
            if self.popped == CHUNK_LEN {
                self.chunks.pop_front();
                self.popped = 0;
            }
        }
    }

    pub(crate) fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }
        self.len = len;
        let end = len + self.popped;
        self.chunks.truncate(end.div_ceil(CHUNK_LEN));
        if !end.is_multiple_of(CHUNK_LEN)
            && let Some(last) = self.chunks.back_mut()
        {
            Rc::make_mut(last).truncate(end % CHUNK_LEN);
        }
    }

    /// The items with indices in `from..to`.
    pub(crate) fn range(&self, from: usize, to: usize) -> impl DoubleEndedIterator<Item = &T> {
        (from..to.min(self.len)).filter_map(|index| self.get(index))
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.range(0, self.len)
    }

    /// Like [`slice::partition_point`]: the number of leading items that satisfy `condition`.
    pub(crate) fn partition_point(&self, condition: impl Fn(&T) -> bool) -> usize {
        let (mut low, mut high) = (0, self.len);
        while low < high {
            let middle = low.midpoint(high);
            if self.get(middle).is_some_and(&condition) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// The number of items in chunks that are not shared with any of `others`.
    pub(crate) fn unshared_len<'a>(&'a self, others: impl Iterator<Item = &'a Self> + Clone) -> usize {
        let is_shared = |chunk: &Rc<Vec<T>>| {
            others.clone().any(|other| other.chunks.iter().any(|other_chunk| Rc::ptr_eq(chunk, other_chunk)))
        };
        self.chunks.iter().filter(|chunk| !is_shared(chunk)).map(|chunk| chunk.len()).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn behaves_like_a_vec_deque() {
        let mut list = ChunkedList::new();
        let mut model = VecDeque::new();
        let mut clones = Vec::new();
        let mut random = 1u64;
        for step in 0..20_000u64 {
            random = netsplit_sim::draw::mix(random);
            match random >> 60 {
                0 if step % 50 == 0 => {
                    let len = (random % 1000) as usize;
                    list.truncate(len);
                    model.truncate(len);
                }
                1 | 2 => {
                    list.pop_front();
                    model.pop_front();
                }
                3 if step % 1000 == 3 => clones.push((list.clone(), model.clone())),
                _ => {
                    list.push(step);
                    model.push_back(step);
                }
            }
            assert_eq!((list.len(), list.get(7), list.get(list.len())), (model.len(), model.get(7), None));
        }
        clones.push((list, model));
        for (list, model) in &clones {
            assert!(list.iter().eq(model.iter()));
            assert_eq!(
                list.partition_point(|item| *item < 9_000),
                model.partition_point(|item| *item < 9_000)
            );
        }
    }

    #[test]
    fn clones_share_their_common_chunks() {
        let mut original = ChunkedList::new();
        (0..10_000).for_each(|index| original.push(index));
        let mut other = original.clone();
        other.truncate(5_000);
        (0..1_000).for_each(|index| other.push(index));
        assert_eq!(other.unshared_len([&original].into_iter()), 6_000 - 5_000 / CHUNK_LEN * CHUNK_LEN);
    }
}
