//! Counts the messages that each queue has accepted and that no consumer has taken.
//!
//! A broker's own figures mean different things: Kafka's lag includes records that were processed but not committed,
//! and RabbitMQ's ready messages exclude those that a consumer has prefetched. So the ledger follows each message,
//! which it identifies by the span that produced it. A message that consumers see only after its transaction's commit
//! counts from then on, and never if the transaction is aborted.

use std::collections::BTreeMap;

use netsplit_sim::chunked::Chunked;

use crate::sparse::Sparse;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum State {
    #[default]
    Unknown,
    Waiting,
    Taken,
}

#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    untaken: u32,
    /// How many of those the broker has lost or dropped.
    gone: u32,
}

#[derive(Clone, Debug)]
pub(crate) struct Backlogs {
    messages: Sparse<State>,
    /// By part.
    queues: Vec<Counts>,
    /// The transaction that each sink has begun last, by node.
    current: BTreeMap<u32, u64>,
    /// The latest transaction with each id, until it is committed, as `(queue, messages)`.
    uncommitted: BTreeMap<u64, (usize, Chunked<u64>)>,
}

impl Backlogs {
    pub(super) fn new(parts: usize) -> Self {
        Self {
            messages: Sparse::default(),
            queues: vec![Counts::default(); parts],
            current: BTreeMap::new(),
            uncommitted: BTreeMap::new(),
        }
    }

    /// Returns the number of messages that wait in a queue.
    pub(crate) fn waiting(&self, queue: usize) -> u32 {
        self.queues[queue].untaken - self.queues[queue].gone
    }

    /// Notes that a queue has accepted a message. A consumer may have taken it before the producer learned that.
    pub(super) fn accepted(&mut self, queue: usize, message: u64) {
        if self.messages.get(message) == State::Unknown {
            self.returned(queue, message);
        }
    }

    /// Notes that a node has begun a transaction, which aborts any earlier one with the same id.
    pub(super) fn begin(&mut self, node: u32, transaction: u64) {
        self.current.insert(node, transaction);
        self.uncommitted.remove(&transaction);
    }

    /// Adds a message to a node's current transaction.
    pub(super) fn written(&mut self, node: u32, queue: usize, message: u64) {
        if let Some(transaction) = self.current.get(&node) {
            self.uncommitted
                .entry(*transaction)
                .or_insert_with(|| (queue, Chunked::default()))
                .1
                .push(message);
        }
    }

    pub(super) fn commit(&mut self, transaction: u64) {
        if let Some((queue, messages)) = self.uncommitted.remove(&transaction) {
            messages.iter().for_each(|message| self.accepted(queue, *message));
        }
    }

    /// Notes that a consumer has failed to process a message, so that it waits again.
    pub(super) fn returned(&mut self, queue: usize, message: u64) {
        let state = std::mem::replace(self.messages.get_mut(message), State::Waiting);
        self.queues[queue].untaken += u32::from(state != State::Waiting);
    }

    pub(super) fn taken(&mut self, queue: usize, message: u64) {
        let state = std::mem::replace(self.messages.get_mut(message), State::Taken);
        let counts = &mut self.queues[queue];
        counts.untaken -= u32::from(state == State::Waiting);
        counts.gone = counts.gone.min(counts.untaken);
    }

    /// Writes off the messages beyond the number that the broker still holds.
    pub(crate) fn limit(&mut self, queue: usize, held: u32) {
        let counts = &mut self.queues[queue];
        counts.gone = counts.gone.max(counts.untaken.saturating_sub(held));
    }

    pub(super) fn heap(&self) -> usize {
        let uncommitted: usize = self.uncommitted.values().map(|(_, messages)| messages.heap()).sum();
        self.messages.heap() + size_of_val(&self.queues[..]) + uncommitted
    }
}
