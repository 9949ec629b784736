//! A replica's index of the transactions in its log. It tracks open transactions and the outcomes of finished
//! ones, which determine the last stable offset (`ProducerStateManager`).

use netsplit_sim::small::Map;

use super::log::Batch;
use netsplit_parts::chunked::Chunked;

/// A finished transaction in one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Ended {
    pub producer: u64,
    /// The offset of its first record.
    pub first: u64,
    /// The offset of its marker.
    pub marker: u64,
    pub commit: bool,
}

/// The transactions of a log.
#[derive(Clone, Debug, Default)]
pub(crate) struct Transactions {
    /// The open transactions by producer id: first offset and producer epoch.
    pub open: Map<u64, (u64, u32)>,
    /// The finished transactions, in the order of their markers.
    ended: Chunked<Ended>,
}

impl Transactions {
    /// Applies the next transactional batch or marker.
    pub(super) fn apply(&mut self, batch: &Batch) {
        let producer = batch.producer;
        let Some(commit) = batch.marker() else {
            self.open.get_or_insert_with(producer, || (batch.base, batch.producer_epoch));
            return;
        };
        if let Some((first, _)) = self.open.remove(&producer) {
            self.ended.push(Ended { producer, first, marker: batch.base, commit });
        }
    }

    /// The last stable offset for this high watermark.
    pub(super) fn last_stable_offset(&self, high: u64) -> u64 {
        let recent =
            self.ended.iter().rev().take_while(|ended| ended.marker >= high).map(|ended| ended.first);
        self.open.values().map(|(first, _)| *first).chain(recent).fold(high, u64::min)
    }

    /// Whether a producer's transaction of this epoch has records here that are still hidden from
    /// `read_committed` readers.
    pub(crate) fn withholds(&self, producer: u64, epoch: u32, high: u64) -> bool {
        let mut recent = self.ended.iter().rev().take_while(|ended| ended.marker >= high);
        self.open.get(&producer).is_some_and(|(_, open_epoch)| *open_epoch == epoch)
            || recent.any(|ended| ended.producer == producer)
    }

    /// The aborted transactions whose markers are at or after an offset.
    pub(crate) fn aborted(&self, from: u64) -> impl Iterator<Item = &Ended> {
        self.ended.iter().rev().take_while(move |ended| ended.marker >= from).filter(|ended| !ended.commit)
    }

    /// Whether a batch's transaction committed, or `None` while it is open. A batch outside any transaction
    /// counts as committed.
    pub(crate) fn is_committed(&self, batch: &Batch) -> Option<bool> {
        if !batch.transactional() {
            return Some(true);
        }
        let mut later = self.ended.iter().rev().take_while(|ended| ended.marker > batch.base);
        let transaction = later.find(|ended| ended.producer == batch.producer && ended.first <= batch.base);
        transaction.map(|ended| ended.commit)
    }

    /// The approximate size of a clone, in bytes.
    pub(super) fn heap_bytes(&self) -> usize {
        self.ended.heap_bytes() + 32 * self.open.len()
    }
}

#[cfg(test)]
mod tests {
    use super::super::log::{Log, TRANSACTIONAL};
    use super::*;

    #[test]
    fn readers_of_committed_records_stop_before_the_first_open_transaction() {
        let (one, two) = (TRANSACTIONAL | 1, TRANSACTIONAL | 2);
        let record =
            |producer, producer_epoch| Batch { count: 1, producer, producer_epoch, ..Batch::default() };
        let mut log = Log::default();
        let batches = [
            record(one, 1),
            record(two, 1),
            Batch::new_marker(two, 2, true),
            record(0, 0),
            Batch::new_marker(one, 2, false),
        ];
        let mut stable = Vec::new();
        for (base, batch) in (0..).zip(batches) {
            log.push(Batch { base, ..batch });
            log.high = log.end();
            stable.push(log.last_stable_offset());
        }
        assert_eq!(stable, [0, 0, 0, 0, 5]);
        let outcomes: Vec<_> = log.iter().map(|batch| log.transactions.is_committed(batch)).collect();
        assert_eq!((outcomes[0], outcomes[1], outcomes[3]), (Some(false), Some(true), Some(true)));
        assert!(log.transactions.aborted(0).map(|ended| (ended.producer, ended.first)).eq([(one, 0)]));
        // A transaction counts as open until its marker is below the high watermark.
        log.high = 4;
        assert_eq!(log.last_stable_offset(), 0);
        log.truncate(3);
        assert_eq!((log.last_stable_offset(), log.transactions.open.len()), (0, 1));
    }
}
