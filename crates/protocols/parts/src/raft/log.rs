//! A replica's log, whose oldest entries may have been compacted into a snapshot.

use super::message::Entry;
use crate::chunked::Chunked;

/// The entries after [`Self::base_index`]. Indices start at 1, and index 0 stands for the empty log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Log {
    base: u64,
    base_term: u64,
    entries: Chunked<Entry>,
}

impl Log {
    /// Returns the index of the last compacted entry, or 0 if there is none.
    pub fn base_index(&self) -> u64 {
        self.base
    }

    /// Returns the index of the last entry, even if it has been compacted, or 0 if there is none.
    pub fn last_index(&self) -> u64 {
        self.base + self.entries.len() as u64
    }

    /// Returns the term of the last entry.
    pub fn last_term(&self) -> u64 {
        self.term_at(self.last_index())
    }

    /// Returns the term of the entry at `index`, or 0 if `index` is before the base or after the end.
    pub fn term_at(&self, index: u64) -> u64 {
        if index == self.base { self.base_term } else { self.get(index).map_or(0, |entry| entry.term) }
    }

    /// Returns the entry at `index`, unless it is compacted or does not exist.
    pub fn get(&self, index: u64) -> Option<&Entry> {
        self.entries.get(index.checked_sub(self.base + 1)? as usize)
    }

    /// Copies the available entries with indices in `after + 1..=through`.
    pub fn slice(&self, after: u64, through: u64) -> Vec<Entry> {
        let offset = |index: u64| index.saturating_sub(self.base) as usize;
        self.entries.slice(offset(after), offset(through))
    }

    /// Iterates over the uncompacted entries with their indices.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (u64, &Entry)> + ExactSizeIterator {
        let base = self.base;
        self.entries.iter().enumerate().map(move |(offset, entry)| (base + 1 + offset as u64, entry))
    }

    /// Estimates the heap bytes that a clone keeps alive. Once a log is being compacted, the original will drop the
    /// entries that the two share.
    pub fn heap_bytes(&self) -> usize {
        if self.base == 0 { self.entries.heap_bytes() } else { self.entries.len() * size_of::<Entry>() }
    }

    pub fn push(&mut self, entry: Entry) {
        self.entries.push(entry);
    }

    /// Truncates the log after index `keep`, then appends `entries`.
    pub fn replace(&mut self, keep: u64, entries: &[Entry]) {
        self.entries.truncate(keep.saturating_sub(self.base) as usize);
        self.entries.extend(entries);
    }

    /// Discards the entries up to `index`, which a snapshot covers. If the entry at `index` does not have
    /// this `term`, discards the whole log.
    pub(crate) fn compact(&mut self, index: u64, term: u64) {
        let kept = if self.last_index() > index && self.term_at(index) == term {
            self.slice(index, self.last_index())
        } else {
            Vec::new()
        };
        self.base = index;
        self.base_term = term;
        self.entries = Chunked::default();
        self.entries.extend(&kept);
    }
}
