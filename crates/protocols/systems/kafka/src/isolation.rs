//! The effect of a client's isolation level on its fetches (`CompletedFetch`).

use std::sync::Arc;

use super::log::Batch;
use super::message::{FetchPosition, FetchedPartition, Kafka};
use super::params::Isolation;

/// An aborted transaction in a fetch response: partition, producer id, first offset.
pub(super) type Aborted = (u32, u64, u64);

impl Isolation {
    /// Returns the fetch request for these positions.
    pub(super) fn fetch(self, number: u64, positions: Arc<[FetchPosition]>) -> Kafka {
        match self {
            Self::ReadUncommitted => Kafka::ConsumerFetch(number, positions),
            Self::ReadCommitted => Kafka::ReadCommittedFetch(number, positions),
        }
    }
}

impl Kafka {
    /// Returns the request number and the contents of a response to a client's fetch, at either isolation level.
    pub(super) fn fetched_records(&self) -> Option<(u64, &[FetchedPartition], &[Aborted])> {
        match self {
            Self::ConsumerFetchResponse(number, responses) => Some((*number, responses, &[])),
            Self::ReadCommittedFetchResponse(number, responses, aborted) => {
                Some((*number, responses, aborted))
            }
            _ => None,
        }
    }
}

/// Returns the batches that the application gets: all except markers and those of the aborted transactions. The
/// fetch may have started in the middle of a transaction.
pub(super) fn visible_records(response: &FetchedPartition, aborted: &[Aborted]) -> Vec<Batch> {
    let mut aborted: Vec<&Aborted> =
        aborted.iter().filter(|(partition, ..)| *partition == response.partition).collect();
    let mut visible = Vec::new();
    for batch in response.batches.iter() {
        let aborted_index = aborted
            .iter()
            .position(|(_, producer, first)| *producer == batch.producer && *first <= batch.base);
        match (aborted_index, batch.marker()) {
            (Some(index), Some(_)) => _ = aborted.swap_remove(index),
            (None, None) => visible.push(*batch),
            _ => {}
        }
    }
    visible
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::log::TRANSACTIONAL;
    use crate::message::Code;

    #[test]
    fn a_fetch_from_the_middle_of_an_aborted_transaction_skips_its_rest() {
        let (one, two) = (TRANSACTIONAL | 1, TRANSACTIONAL | 2);
        let record = |producer| Batch { count: 1, producer, ..Batch::default() };
        let log = [
            record(one),
            record(two),
            Batch::new_marker(one, 2, false),
            record(one),
            Batch::new_marker(one, 3, true),
        ];
        let batches = (5..).zip(log).map(|(base, batch)| Batch { base, ..batch }).collect();
        let response = FetchedPartition {
            partition: 0,
            from: 5,
            code: Code::NoError,
            divergence: None,
            high: 10,
            batches,
        };
        let offsets = |aborted: &[Aborted]| {
            visible_records(&response, aborted).iter().map(|batch| batch.base).collect::<Vec<_>>()
        };
        assert_eq!(offsets(&[(0, one, 2), (1, two, 0)]), [6, 8]);
        assert_eq!(offsets(&[]), [5, 6, 8]);
    }
}
