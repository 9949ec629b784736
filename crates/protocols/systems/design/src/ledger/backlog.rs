//! Counts the messages that each queue has accepted and that no consumer has taken.
//!
//! A broker's own figures mean different things: Kafka's lag includes records that were processed but not committed,
//! and RabbitMQ's ready messages exclude those that a consumer has prefetched. So the ledger follows each message,
//! which it identifies by the span that produced it. A message that consumers see only after its transaction's commit
//! counts from then on, and never if the transaction is aborted.
//!
//! Kafka delivers each partition in order. So a message has been *skipped*, and no longer waits, once a consumer takes
//! one that was sent to the same partition after it began to wait.

use std::collections::BTreeMap;

use netsplit_sim::chunked::Chunked;
use netsplit_sim::time::Nanos;

use crate::sparse::Sparse;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum State {
    #[default]
    Unknown,
    Waiting,
    Taken,
    Skipped,
    /// Skipped before any message of its partition was taken.
    SkippedAtStart,
}

#[derive(Clone, Copy, Debug, Default)]
struct Message {
    state: State,
    partition: u16,
    /// The position of its latest wait in that partition, counted from 1, or 0 if it has none.
    wait: u32,
}

impl Message {
    /// Returns its partition, and the index of its latest wait there.
    fn place(self) -> Option<(u16, u32)> {
        Some((self.partition, self.wait.checked_sub(1)?))
    }
}

/// A message's wait for a consumer. It waits again each time that its processing fails.
#[derive(Clone, Copy, Debug)]
struct Wait {
    message: u64,
    sent: Nanos,
    since: Nanos,
}

#[derive(Clone, Debug, Default)]
struct Partition {
    /// In the order in which they began.
    waits: Chunked<Wait>,
    /// How many of them the consumers have moved past.
    passed: u32,
    /// When the first message that was taken from it had been acknowledged.
    first_taken: Option<Nanos>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    untaken: u32,
    /// How many of those the broker has lost or dropped.
    gone: u32,
    skipped: u32,
    skipped_at_start: u32,
}

impl Counts {
    fn of(&mut self, state: State) -> Option<&mut u32> {
        match state {
            State::Waiting => Some(&mut self.untaken),
            State::Skipped => Some(&mut self.skipped),
            State::SkippedAtStart => Some(&mut self.skipped_at_start),
            State::Unknown | State::Taken => None,
        }
    }

    fn set_state(&mut self, message: &mut Message, state: State) {
        if let Some(count) = self.of(std::mem::replace(&mut message.state, state)) {
            *count -= 1;
        }
        if let Some(count) = self.of(state) {
            *count += 1;
        }
        self.gone = self.gone.min(self.untaken);
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Backlogs {
    messages: Sparse<Message>,
    /// By part and partition number.
    partitions: BTreeMap<(usize, u16), Partition>,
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
            partitions: BTreeMap::new(),
            queues: vec![Counts::default(); parts],
            current: BTreeMap::new(),
            uncommitted: BTreeMap::new(),
        }
    }

    /// Returns the number of messages that wait in a queue.
    pub(crate) fn waiting(&self, queue: usize) -> u32 {
        self.queues[queue].untaken - self.queues[queue].gone
    }

    /// Returns the number of messages that a queue's consumers have moved past without processing them.
    pub(crate) fn skipped(&self, queue: usize) -> u32 {
        self.queues[queue].skipped + self.skipped_at_start(queue)
    }

    /// Returns how many of those precede the first message that was taken from their partition.
    pub(crate) fn skipped_at_start(&self, queue: usize) -> u32 {
        self.queues[queue].skipped_at_start
    }

    /// Notes that a queue has accepted a message. A consumer may have taken it before the producer learned that.
    pub(super) fn accepted(&mut self, queue: usize, message: u64) {
        if self.messages.get(message).state == State::Unknown {
            self.queues[queue].set_state(self.messages.get_mut(message), State::Waiting);
        }
    }

    /// Notes the partition of an accepted message, and when its producer sent it.
    pub(super) fn appended(&mut self, queue: usize, message: u64, partition: u16, sent: Nanos, now: Nanos) {
        let state = self.messages.get(message).state;
        if state == State::Unknown {
            return;
        }
        let waits = &mut self.partitions.entry((queue, partition)).or_default().waits;
        waits.push(Wait { message, sent, since: now });
        *self.messages.get_mut(message) = Message { state, partition, wait: waits.len() as u32 };
        if state == State::Taken {
            self.skip_before(queue, message);
        }
    }

    /// Returns a message's partition, and its latest wait there.
    fn latest_wait(&self, queue: usize, message: u64) -> Option<(u16, Wait)> {
        let (partition, index) = self.messages.get(message).place()?;
        Some((partition, *self.partitions.get(&(queue, partition))?.waits.get(index as usize)?))
    }

    /// Marks the messages as skipped that a consumer would have taken before this one.
    fn skip_before(&mut self, queue: usize, taken: u64) {
        let Some((number, Wait { sent, since, .. })) = self.latest_wait(queue, taken) else { return };
        let (partition, counts) =
            (self.partitions.entry((queue, number)).or_default(), &mut self.queues[queue]);
        let first_taken = *partition.first_taken.get_or_insert(since);
        while let Some(wait) = partition.waits.get(partition.passed as usize).filter(|wait| wait.since < sent)
        {
            let message = self.messages.get(wait.message);
            if message.state == State::Waiting && message.place() == Some((number, partition.passed)) {
                let state = if wait.sent < first_taken { State::SkippedAtStart } else { State::Skipped };
                // It may have been written off already.
                counts.gone = counts.gone.saturating_sub(1);
                counts.set_state(self.messages.get_mut(wait.message), state);
            }
            partition.passed += 1;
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
    pub(super) fn returned(&mut self, queue: usize, message: u64, now: Nanos) {
        self.queues[queue].set_state(self.messages.get_mut(message), State::Waiting);
        if let Some((partition, Wait { sent, .. })) = self.latest_wait(queue, message) {
            self.appended(queue, message, partition, sent, now);
        }
    }

    pub(super) fn taken(&mut self, queue: usize, message: u64) {
        self.queues[queue].set_state(self.messages.get_mut(message), State::Taken);
        self.skip_before(queue, message);
    }

    /// Writes off the messages beyond the number that the broker still holds.
    pub(crate) fn limit(&mut self, queue: usize, held: u32) {
        let counts = &mut self.queues[queue];
        counts.gone = counts.gone.max(counts.untaken.saturating_sub(held));
    }

    pub(super) fn heap(&self) -> usize {
        let uncommitted: usize = self.uncommitted.values().map(|(_, messages)| messages.heap()).sum();
        let waits: usize = self.partitions.values().map(|partition| partition.waits.heap()).sum();
        self.messages.heap() + waits + size_of_val(&self.queues[..]) + uncommitted
    }
}
