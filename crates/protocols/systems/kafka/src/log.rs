//! One replica's log of a partition, with its leader epochs and producer state.

use netsplit_sim::small::Map;

use super::transaction_index::Transactions;
use netsplit_parts::chunked::Chunked;

/// The bit that marks a producer id as transactional.
pub(crate) const TRANSACTIONAL: u64 = 1 << 63;
/// Reserved sequence numbers that identify a commit marker and an abort marker.
const COMMIT_MARKER: u32 = u32::MAX;
const ABORT_MARKER: u32 = u32::MAX - 1;

/// The records of one client call, which have consecutive offsets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Batch {
    /// The offset of the first record.
    pub(crate) base: u64,
    pub(crate) count: u32,
    /// Epoch of the leader that appended them.
    pub(crate) epoch: u32,
    /// The producer id, or 0 for records that a broker wrote itself.
    pub(crate) producer: u64,
    pub(crate) producer_epoch: u32,
    /// The sequence number of the first record, counted per producer, partition and producer epoch.
    pub(crate) sequence: u32,
    pub(crate) key: u64,
    pub(crate) value: u64,
}

impl Batch {
    /// The offset after the last record.
    pub(crate) fn end(&self) -> u64 {
        self.base + u64::from(self.count)
    }

    /// One record that a broker writes to an internal partition.
    pub(super) fn internal(key: u64, value: u64) -> Self {
        Self { count: 1, key, value, ..Self::default() }
    }

    /// A marker that commits or aborts a producer's transaction and starts `producer_epoch`.
    pub(crate) fn new_marker(producer: u64, producer_epoch: u32, commit: bool) -> Self {
        let sequence = if commit { COMMIT_MARKER } else { ABORT_MARKER };
        Self { count: 1, producer, producer_epoch, sequence, ..Self::default() }
    }

    /// Whether it belongs to a transaction.
    pub(crate) fn transactional(&self) -> bool {
        self.producer & TRANSACTIONAL != 0
    }

    /// `Some(true)` for a commit marker, `Some(false)` for an abort marker, and `None` for data.
    pub(crate) fn marker(&self) -> Option<bool> {
        match self.sequence {
            COMMIT_MARKER => Some(true),
            ABORT_MARKER => Some(false),
            _ => None,
        }
    }
}

/// A producer's state, derived from its last batch in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ProducerState {
    pub epoch: u32,
    /// The lowest sequence number that the log has of this epoch. An unknown producer may start with any number.
    first_sequence: u32,
    /// The next expected sequence number.
    pub next_sequence: u32,
    /// The offset after its last record.
    pub end: u64,
}

/// The result of checking a batch's producer epoch and sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SequenceCheck {
    /// The batch is next in sequence.
    Next,
    /// The batch is a duplicate. The producer's last batch ends at this offset.
    Duplicate(u64),
    /// The batch is out of sequence.
    Gap,
    /// The producer has been fenced by a newer epoch.
    Fenced,
}

/// A replica's log.
#[derive(Clone, Debug, Default)]
pub struct Log {
    batches: Chunked<Batch>,
    /// Each leader epoch with its start offset.
    epochs: Vec<(u32, u64)>,
    producers: Map<u64, ProducerState>,
    /// The transactions that have written to this log.
    pub(crate) transactions: Transactions,
    end: u64,
    /// The high watermark. All records below it are committed.
    pub(crate) high: u64,
}

impl Log {
    /// The log end offset, which the next record will get.
    pub(crate) fn end(&self) -> u64 {
        self.end
    }

    /// The leader epoch of its last record.
    pub(crate) fn last_epoch(&self) -> Option<u32> {
        self.epochs.iter().rev().find(|(_, start)| *start < self.end).map(|(epoch, _)| *epoch)
    }

    /// Epochs with the offsets at which their records begin.
    pub(crate) fn epochs(&self) -> &[(u32, u64)] {
        &self.epochs
    }

    /// The leader epoch of the record at an offset.
    pub(crate) fn epoch_at(&self, offset: u64) -> Option<u32> {
        let entry = self.epochs.iter().rev().find(|(_, start)| *start <= offset);
        entry.filter(|_| offset < self.end).map(|(epoch, _)| *epoch)
    }

    /// The latest epoch that is not newer than `epoch`, and its end offset.
    pub(crate) fn end_of_epoch(&self, epoch: u32) -> (Option<u32>, u64) {
        let after = self.epochs.partition_point(|(other, _)| *other <= epoch);
        let end = self.epochs.get(after).map_or(self.end, |(_, start)| *start);
        (after.checked_sub(1).map(|index| self.epochs[index].0), end)
    }

    /// Starts a leader epoch at the end of the log.
    pub(crate) fn start_epoch(&mut self, epoch: u32) {
        if self.epochs.last().is_none_or(|(last, _)| *last < epoch) {
            self.epochs.push((epoch, self.end));
        }
    }

    /// The index of the batch that contains an offset.
    fn batch_index(&self, offset: u64) -> usize {
        let (mut low, mut high) = (0, self.batches.len());
        // If every batch has one record, the index equals the offset.
        if self.end == high as u64 {
            return high.min(offset as usize);
        }
        while low < high {
            let middle = low.midpoint(high);
            if self.batches.get(middle).is_some_and(|batch| batch.end() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// Appends a batch that already has its offset.
    pub(crate) fn push(&mut self, batch: Batch) {
        // An epoch in which this replica led without appending anything gives way to older records from the next leader.
        while self.epochs.last().is_some_and(|(epoch, start)| *epoch > batch.epoch && *start == self.end) {
            self.epochs.pop();
        }
        self.start_epoch(batch.epoch);
        self.end = batch.end();
        self.update_producer_state(&batch);
        self.batches.push(batch);
    }

    /// Updates the producer and transaction state from a batch.
    fn update_producer_state(&mut self, batch: &Batch) {
        if batch.producer > 0 {
            let next_sequence = if batch.marker().is_some() { 0 } else { batch.sequence + batch.count };
            let earlier =
                self.producers.get(&batch.producer).filter(|state| state.epoch == batch.producer_epoch);
            let first_sequence =
                earlier.map_or(batch.sequence, |state| state.first_sequence).min(next_sequence);
            self.producers.insert(
                batch.producer,
                ProducerState {
                    epoch: batch.producer_epoch,
                    first_sequence,
                    next_sequence,
                    end: batch.end(),
                },
            );
        }
        if batch.transactional() {
            self.transactions.apply(batch);
        }
    }

    /// A producer's state, if it has written to this log.
    pub(super) fn producer(&self, id: u64) -> Option<&ProducerState> {
        self.producers.get(&id)
    }

    /// Discards the producers' sequence numbers, for a planted bug.
    pub(crate) fn clear_producers(&mut self) {
        self.producers.clear();
    }

    /// The last stable offset: all transactions below are decided, and their markers committed.
    pub(crate) fn last_stable_offset(&self) -> u64 {
        self.transactions.last_stable_offset(self.high)
    }

    /// Checks a batch against its producer's epoch and sequence number (`ProducerAppendInfo.checkSequence`). Only a
    /// batch that the log has is a duplicate (`ProducerStateEntry.findDuplicateBatch`).
    pub(crate) fn check_sequence(&self, batch: &Batch) -> SequenceCheck {
        match self.producers.get(&batch.producer) {
            None => SequenceCheck::Next,
            Some(state) if batch.marker().is_some() => {
                if batch.producer_epoch > state.epoch {
                    SequenceCheck::Next
                } else {
                    SequenceCheck::Duplicate(state.end)
                }
            }
            Some(state) if batch.transactional() && batch.producer_epoch < state.epoch => {
                SequenceCheck::Fenced
            }
            Some(state) if batch.producer_epoch > state.epoch && batch.sequence == 0 => SequenceCheck::Next,
            Some(state)
                if batch.producer_epoch != state.epoch
                    || !(state.first_sequence..=state.next_sequence).contains(&batch.sequence) =>
            {
                SequenceCheck::Gap
            }
            Some(state) if batch.sequence == state.next_sequence => SequenceCheck::Next,
            Some(state) => SequenceCheck::Duplicate(state.end),
        }
    }

    /// Removes all records from an offset on, including the whole batch that contains it.
    pub(crate) fn truncate(&mut self, to: u64) {
        if to >= self.end {
            return;
        }
        let kept_batches = self.batch_index(to);
        self.batches.truncate(kept_batches);
        self.end = kept_batches.checked_sub(1).and_then(|last| self.batches.get(last)).map_or(0, Batch::end);
        let end = self.end;
        self.epochs.retain(|(_, start)| *start < end);
        self.high = self.high.min(end);
        // Rebuild the producer and transaction state from the remaining batches.
        self.producers.clear();
        self.transactions = Transactions::default();
        let batches = std::mem::take(&mut self.batches);
        batches.iter().for_each(|batch| self.update_producer_state(batch));
        self.batches = batches;
    }

    /// Up to `limit` batches between the offsets `from` and `until`.
    pub(crate) fn read(&self, from: u64, until: u64, limit: usize) -> impl Iterator<Item = &Batch> {
        let first = self.batch_index(from);
        let batches = (first..self.batches.len().min(first.saturating_add(limit)))
            .map_while(|index| self.batches.get(index));
        batches.take_while(move |batch| batch.end() <= until)
    }

    /// All batches, in order.
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &Batch> {
        self.batches.iter()
    }

    /// The approximate size of a clone, in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        self.batches.heap_bytes()
            + 16 * self.epochs.len()
            + 32 * self.producers.len()
            + self.transactions.heap_bytes()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn batch(base: u64, count: u32, epoch: u32, sequence: u32) -> Batch {
        Batch { base, count, epoch, producer: 1, sequence, ..Batch::default() }
    }

    #[test]
    fn looks_up_offsets_epochs_and_sequence_numbers() {
        let mut log = Log::default();
        for (index, epoch) in [(0, 0), (1, 0), (2, 1), (3, 3)] {
            log.push(batch(index * 5, 5, epoch, index as u32 * 5));
        }
        assert_eq!((log.end(), log.last_epoch()), (20, Some(3)));
        assert_eq!(
            (log.end_of_epoch(0), log.end_of_epoch(2), log.end_of_epoch(9)),
            ((Some(0), 10), (Some(1), 15), (Some(3), 20))
        );
        assert_eq!((log.epoch_at(9), log.epoch_at(10), log.epoch_at(20)), (Some(0), Some(1), None));
        let read =
            |log: &Log, from, until| log.read(from, until, 9).map(|batch| batch.base).collect::<Vec<_>>();
        assert_eq!((read(&log, 5, 15), read(&log, 20, 20)), (vec![5, 10], vec![]));
        assert_eq!(log.check_sequence(&batch(0, 5, 3, 20)), SequenceCheck::Next);
        assert_eq!(log.check_sequence(&batch(0, 5, 3, 15)), SequenceCheck::Duplicate(20));
        assert_eq!(log.check_sequence(&batch(0, 5, 3, 25)), SequenceCheck::Gap);
        log.high = 20;
        log.truncate(13);
        assert_eq!((log.end(), log.high, log.last_epoch()), (10, 10, Some(0)));
        assert_eq!(log.check_sequence(&batch(0, 5, 4, 10)), SequenceCheck::Next);
    }

    #[test]
    fn a_batch_from_before_the_producers_first_one_is_not_a_duplicate() {
        let mut log = Log::default();
        log.push(batch(0, 5, 0, 5));
        assert_eq!(
            [0, 5].map(|sequence| log.check_sequence(&batch(0, 5, 0, sequence))),
            [SequenceCheck::Gap, SequenceCheck::Duplicate(5)]
        );
    }
}
