//! The replication backlog: the most recent changes, from which a replica that reconnects can catch up.

use std::collections::VecDeque;
use std::sync::Arc;

use super::message::Change;

/// The approximate number of changes that fit in `repl-backlog-size` (1 MB).
const CAPACITY: usize = 20_000;
/// The number of changes per block. It divides [`CAPACITY`].
const BLOCK_LEN: usize = 100;

/// Holds up to twice [`CAPACITY`] changes, and drops the older half when it is full. Clones share the full blocks,
/// which keeps snapshots of a server small.
#[derive(Clone, Debug, Default)]
pub(super) struct Backlog {
    full_blocks: VecDeque<Arc<[Change]>>,
    /// The changes after the last full block.
    tail: Vec<Change>,
}

impl Backlog {
    fn len(&self) -> usize {
        self.full_blocks.len() * BLOCK_LEN + self.tail.len()
    }

    pub(super) fn push(&mut self, change: Change) {
        if self.len() == 2 * CAPACITY {
            self.full_blocks.drain(..CAPACITY / BLOCK_LEN);
        }
        self.tail.push(change);
        if self.tail.len() == BLOCK_LEN {
            self.full_blocks.push_back(self.tail.drain(..).collect());
        }
    }

    /// The last `count` changes, or `None` if the backlog has fewer.
    pub(super) fn last(&self, count: usize) -> Option<Arc<[Change]>> {
        let changes = self.full_blocks.iter().flat_map(|block| block.iter()).chain(&self.tail);
        Some(changes.skip(self.len().checked_sub(count)?).cloned().collect())
    }

    /// Estimates the heap bytes that a clone allocates.
    pub(super) fn heap_bytes(&self) -> usize {
        self.full_blocks.len() * size_of::<Arc<[Change]>>() + self.tail.len() * size_of::<Change>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_the_latest_changes_in_order() {
        let mut backlog = Backlog::default();
        let total = 2 * CAPACITY as u64 + 30;
        (0..total).for_each(|key| backlog.push(Change::Delete(key)));
        let expected: Arc<[Change]> = (total - 250..total).map(Change::Delete).collect();
        assert_eq!(backlog.last(250), Some(expected));
        assert!(backlog.last(CAPACITY + 30).is_some());
        assert_eq!(backlog.last(CAPACITY + 31), None);
    }
}
