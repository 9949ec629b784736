//! A partition's log, as one replica has it.

use netsplit_sim::small::Map;

use super::stable::Transactions;
use netsplit_parts::chunked::Chunked;

/// In the ids of those who write in transactions.
pub const TRANSACTIONAL: u64 = 1 << 63;
/// In the place of a sequence number: this is a marker, which commits its producer's transaction, or aborts it.
const COMMIT: u32 = u32::MAX;
const ABORT: u32 = u32::MAX - 1;

/// Records that a producer put into a partition by one call. They have consecutive offsets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Batch {
    /// Offset of the first one.
    pub base: u64,
    /// How many there are.
    pub count: u32,
    /// Epoch of the leader that appended them.
    pub epoch: u32,
    /// Who published them; 0 for a broker's own.
    pub producer: u64,
    /// The producer's epoch.
    pub life: u32,
    /// Which of the producer's records in this partition and epoch the first one is.
    pub sequence: u32,
    /// Their key.
    pub key: u64,
    /// Their content.
    pub value: u64,
}

impl Batch {
    /// The offset after the last one.
    #[must_use]
    pub fn end(&self) -> u64 {
        self.base + u64::from(self.count)
    }

    /// The marker that ends the transaction of a producer, of which this epoch begins.
    #[must_use]
    pub fn marks(producer: u64, life: u32, commit: bool) -> Self {
        let sequence = if commit { COMMIT } else { ABORT };
        Self { count: 1, producer, life, sequence, ..Self::default() }
    }

    /// Whether it belongs to a transaction.
    #[must_use]
    pub fn transactional(&self) -> bool {
        self.producer & TRANSACTIONAL != 0
    }

    /// Whether a marker commits; nothing where it is no marker.
    #[must_use]
    pub fn marker(&self) -> Option<bool> {
        match self.sequence {
            COMMIT => Some(true),
            ABORT => Some(false),
            _ => None,
        }
    }
}

/// What a log tells of a producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seen {
    /// Its epoch.
    pub life: u32,
    /// The sequence number that comes next.
    pub next: u32,
    /// The offset after its last record.
    pub end: u64,
}

/// How a batch fits what a log has of its producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fits {
    /// It comes next.
    Next,
    /// It is there, before this offset.
    Again(u64),
    /// One before it is missing.
    Gap,
    /// A newer epoch of its producer has begun.
    Old,
}

/// A log.
#[derive(Clone, Debug, Default)]
pub struct Log {
    batches: Chunked<Batch>,
    /// Where the records of each leader epoch begin.
    epochs: Vec<(u32, u64)>,
    producers: Map<u64, Seen>,
    /// Transactions that have written here.
    pub transactions: Transactions,
    end: u64,
    /// The high watermark: what is below is committed.
    pub high: u64,
}

impl Log {
    /// The offset of the next record.
    #[must_use]
    pub fn end(&self) -> u64 {
        self.end
    }

    /// The leader epoch of its last record.
    #[must_use]
    pub fn last_epoch(&self) -> Option<u32> {
        self.epochs.iter().rev().find(|(_, start)| *start < self.end).map(|(epoch, _)| *epoch)
    }

    /// Epochs with the offsets at which their records begin.
    #[must_use]
    pub fn epochs(&self) -> &[(u32, u64)] {
        &self.epochs
    }

    /// The leader epoch of the record at an offset.
    #[must_use]
    pub fn epoch_at(&self, offset: u64) -> Option<u32> {
        let of = self.epochs.iter().rev().find(|(_, start)| *start <= offset);
        of.filter(|_| offset < self.end).map(|(epoch, _)| *epoch)
    }

    /// The last epoch up to this one, and where its records end.
    #[must_use]
    pub fn end_of(&self, epoch: u32) -> (Option<u32>, u64) {
        let after = self.epochs.partition_point(|(known, _)| *known <= epoch);
        let end = self.epochs.get(after).map_or(self.end, |(_, start)| *start);
        (after.checked_sub(1).map(|at| self.epochs[at].0), end)
    }

    /// A leader's records begin here.
    pub fn assign(&mut self, epoch: u32) {
        if self.epochs.last().is_none_or(|(last, _)| *last < epoch) {
            self.epochs.push((epoch, self.end));
        }
    }

    /// The place of the batch with the record at an offset.
    fn place(&self, offset: u64) -> usize {
        let (mut low, mut high) = (0, self.batches.len());
        // Where each batch has one record, that is its place.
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

    /// Puts a batch behind all others, at the offset that it has.
    pub fn push(&mut self, batch: Batch) {
        // An epoch in which this replica led without appending anything gives way to older records from the next leader.
        while self.epochs.last().is_some_and(|(epoch, start)| *epoch > batch.epoch && *start == self.end) {
            self.epochs.pop();
        }
        self.assign(batch.epoch);
        self.end = batch.end();
        self.learn(&batch);
        self.batches.push(batch);
    }

    /// Takes in what a batch tells of its producer.
    fn learn(&mut self, batch: &Batch) {
        if batch.producer > 0 {
            let next = if batch.marker().is_some() { 0 } else { batch.sequence + batch.count };
            self.producers.insert(batch.producer, Seen { life: batch.life, next, end: batch.end() });
        }
        if batch.transactional() {
            self.transactions.learn(batch);
        }
    }

    /// Forgets how far each producer is.
    pub fn forget(&mut self) {
        self.producers.clear();
    }

    /// The last stable offset: all transactions below are decided, and their markers committed.
    #[must_use]
    pub fn stable(&self) -> u64 {
        self.transactions.stable(self.high)
    }

    /// How a batch fits.
    #[must_use]
    pub fn fits(&self, batch: &Batch) -> Fits {
        match self.producers.get(&batch.producer) {
            None => Fits::Next,
            Some(seen) if batch.marker().is_some() => {
                if batch.life > seen.life {
                    Fits::Next
                } else {
                    Fits::Again(seen.end)
                }
            }
            Some(seen) if batch.transactional() && batch.life < seen.life => Fits::Old,
            Some(seen) if batch.life > seen.life && batch.sequence == 0 => Fits::Next,
            Some(seen) if batch.life != seen.life || batch.sequence > seen.next => Fits::Gap,
            Some(seen) if batch.sequence == seen.next => Fits::Next,
            Some(seen) => Fits::Again(seen.end),
        }
    }

    /// Forgets all records from an offset on.
    pub fn truncate(&mut self, to: u64) {
        if to >= self.end {
            return;
        }
        let keep = self.place(to);
        self.batches.truncate(keep);
        self.end = keep.checked_sub(1).and_then(|last| self.batches.get(last)).map_or(0, Batch::end);
        let end = self.end;
        self.epochs.retain(|(_, start)| *start < end);
        self.high = self.high.min(end);
        // What is known of producers is what is left of them.
        self.producers.clear();
        self.transactions = Transactions::default();
        let all = std::mem::take(&mut self.batches);
        all.iter().for_each(|batch| self.learn(batch));
        self.batches = all;
    }

    /// Batches from an offset on, up to another one, at most so many.
    pub fn read(&self, from: u64, until: u64, most: usize) -> impl Iterator<Item = &Batch> {
        let first = self.place(from);
        let some =
            (first..self.batches.len().min(first.saturating_add(most))).map_while(|at| self.batches.get(at));
        some.take_while(move |batch| batch.end() <= until)
    }

    /// All batches, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Batch> {
        self.batches.iter()
    }

    /// About how many bytes a copy takes.
    #[must_use]
    pub fn heap(&self) -> usize {
        self.batches.heap() + 16 * self.epochs.len() + 32 * self.producers.len() + self.transactions.heap()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn batch(base: u64, count: u32, epoch: u32, sequence: u32) -> Batch {
        Batch { base, count, epoch, producer: 1, sequence, ..Batch::default() }
    }

    #[test]
    fn offsets_epochs_and_sequence_numbers_are_found_again() {
        let mut log = Log::default();
        for (at, epoch) in [(0, 0), (1, 0), (2, 1), (3, 3)] {
            log.push(batch(at * 5, 5, epoch, at as u32 * 5));
        }
        assert_eq!((log.end(), log.last_epoch()), (20, Some(3)));
        assert_eq!(
            (log.end_of(0), log.end_of(2), log.end_of(9)),
            ((Some(0), 10), (Some(1), 15), (Some(3), 20))
        );
        assert_eq!((log.epoch_at(9), log.epoch_at(10), log.epoch_at(20)), (Some(0), Some(1), None));
        let read = |log: &Log, from, until| log.read(from, until, 9).map(|it| it.base).collect::<Vec<_>>();
        assert_eq!((read(&log, 5, 15), read(&log, 20, 20)), (vec![5, 10], vec![]));
        assert_eq!(log.fits(&batch(0, 5, 3, 20)), Fits::Next);
        assert_eq!(log.fits(&batch(0, 5, 3, 15)), Fits::Again(20));
        assert_eq!(log.fits(&batch(0, 5, 3, 25)), Fits::Gap);
        log.high = 20;
        log.truncate(13);
        assert_eq!((log.end(), log.high, log.last_epoch()), (10, 10, Some(0)));
        assert_eq!(log.fits(&batch(0, 5, 4, 10)), Fits::Next);
    }
}
