//! Storage for operation arguments and results that do not fit in a `u64`.
//!
//! Operations and their results are copied into every message, log and disk, so they refer to a list by a
//! 64-bit handle. A stored list is immutable, lasts as long as the run, and is shared between snapshots.

use std::sync::Arc;

use crate::digest;

/// Lists are grouped into blocks of this size, so that a snapshot clones one `Arc` per block.
const BLOCK_LEN: usize = 64;
/// The bits of a handle that hold the list's position, counted from 1.
const POSITION_MASK: u64 = 0xffff_ffff;

/// An append-only store of lists. Nodes add to it with [`Context::store_list`](crate::Context::store_list).
#[derive(Clone, Debug, Default)]
pub struct Lists {
    full_blocks: Vec<Arc<[Arc<[u64]>]>>,
    open_block: Vec<Arc<[u64]>>,
}

impl Lists {
    /// Stores a list and returns its handle.
    ///
    /// The handle's upper 32 bits come from a digest of the list, so hashing a handle also covers the
    /// contents.
    pub(crate) fn store(&mut self, values: &[u64]) -> u64 {
        self.open_block.push(values.into());
        let position = self.full_blocks.len() * BLOCK_LEN + self.open_block.len();
        if self.open_block.len() == BLOCK_LEN {
            self.full_blocks.push(self.open_block.drain(..).collect());
        }
        (digest::of(values) << 32) | (position as u64 & POSITION_MASK)
    }

    /// Returns the list with this handle, or an empty list if the handle is unknown.
    pub fn get(&self, handle: u64) -> Arc<[u64]> {
        let list = (handle & POSITION_MASK).checked_sub(1).and_then(|index| {
            let index = index as usize;
            match self.full_blocks.get(index / BLOCK_LEN) {
                Some(block) => block.get(index % BLOCK_LEN),
                None => self.open_block.get(index - self.full_blocks.len() * BLOCK_LEN),
            }
        });
        list.cloned().unwrap_or_default()
    }

    /// Estimates the heap bytes that a clone allocates.
    pub(crate) fn heap_bytes(&self) -> usize {
        (self.full_blocks.len() + self.open_block.len()) * size_of::<Arc<[u64]>>()
    }
}

#[cfg(test)]
mod tests {
    use super::Lists;

    #[test]
    fn stored_lists_are_readable_in_clones() {
        let sample = |index: u64| vec![index; index as usize % 7];
        let mut lists = Lists::default();
        let handles: Vec<u64> = (0..300).map(|index| lists.store(&sample(index))).collect();
        let mut clone = lists.clone();
        assert_ne!(clone.store(&[1]), lists.store(&[2]), "a handle depends on the contents");
        for (index, handle) in (0..300).zip(handles) {
            assert_eq!(lists.get(handle)[..], sample(index));
            assert_eq!(clone.get(handle)[..], sample(index));
        }
        assert!(lists.get(0).is_empty() && lists.get(u64::MAX).is_empty());
    }
}
