//! Counts the messages that each queue has accepted and that a consuming service has not taken. Each service that
//! consumes from a topic receives every message, so each has its own [`Backlog`].
//!
//! A broker's own figures mean different things: Kafka's lag includes records that were processed but not committed,
//! and RabbitMQ's ready messages exclude those that a consumer has prefetched. So the ledger follows each message,
//! which it identifies by the span that produced it. A message that consumers see only after its transaction's commit
//! counts from then on, and never if the transaction is aborted.
//!
//! Kafka delivers each partition in order. So a message has been *skipped*, and no longer waits, once a consumer takes
//! one that was sent to the same partition after it began to wait.

use netsplit_sim::chunked::Chunked;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use crate::sparse::Sparse;
use crate::spec::{Category, Design};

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
    is_given_up: bool,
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
    /// The number of messages that it has accepted.
    accepted: u32,
}

#[derive(Clone, Debug, Default)]
struct Counts {
    untaken: u32,
    /// How many of those the broker has lost or dropped.
    gone: u32,
    /// How many of the untaken messages are in each partition.
    untaken_by_partition: Map<u16, u32>,
    given_up: u32,
    skipped: u32,
    skipped_at_start: u32,
}

impl Counts {
    fn counter_for(&mut self, state: State) -> Option<&mut u32> {
        match state {
            State::Waiting => Some(&mut self.untaken),
            State::Skipped => Some(&mut self.skipped),
            State::SkippedAtStart => Some(&mut self.skipped_at_start),
            State::Unknown | State::Taken => None,
        }
    }

    fn set_state(&mut self, message: &mut Message, state: State) {
        if let Some((partition, _)) = message.place() {
            let untaken = self.untaken_by_partition.get_or_insert_with(partition, || 0);
            *untaken += u32::from(state == State::Waiting);
            *untaken -= u32::from(message.state == State::Waiting);
        }
        if let Some(count) = self.counter_for(message.state) {
            *count -= 1;
        }
        message.state = state;
        if let Some(count) = self.counter_for(state) {
            *count += 1;
        }
        self.gone = self.gone.min(self.untaken);
    }
}

/// One service's progress through its queue.
#[derive(Clone, Debug, Default)]
pub(crate) struct Backlog {
    queue: usize,
    /// `None` if nothing reads the queue, so that its messages pile up.
    consumer: Option<usize>,
    messages: Sparse<Message>,
    partitions: Map<u16, Partition>,
    counts: Counts,
}

impl Backlog {
    /// Returns the number of messages that wait for the service.
    pub(crate) fn waiting(&self) -> u32 {
        self.counts.untaken - self.counts.gone
    }

    /// Returns the number of messages that wait in each partition.
    pub(crate) fn waiting_by_partition(&self) -> &Map<u16, u32> {
        &self.counts.untaken_by_partition
    }

    pub(crate) fn partition_of(&self, message: u64) -> Option<u16> {
        self.messages.get(message).place().map(|(partition, _)| partition)
    }

    /// Returns the fraction of all messages that have gone to a partition.
    pub(crate) fn traffic_share(&self, partition: u16) -> f64 {
        let all: u32 = self.partitions.values().map(|it| it.accepted).sum();
        self.partitions.get(&partition).map_or(0.0, |it| f64::from(it.accepted) / f64::from(all))
    }

    /// Returns the number of messages that the service has dead-lettered or dropped.
    pub(crate) fn given_up(&self) -> u32 {
        self.counts.given_up
    }

    /// Returns the number of messages that the service has moved past without processing them.
    pub(crate) fn skipped(&self) -> u32 {
        self.counts.skipped + self.skipped_at_start()
    }

    /// Returns how many of those precede the first message that was taken from their partition.
    pub(crate) fn skipped_at_start(&self) -> u32 {
        self.counts.skipped_at_start
    }

    /// Notes that a queue has accepted a message. A consumer may have taken it before the producer learned that.
    fn accepted(&mut self, message: u64) {
        if self.messages.get(message).state == State::Unknown {
            self.counts.set_state(self.messages.get_mut(message), State::Waiting);
        }
    }

    /// Notes the partition of an accepted message, and when its producer sent it.
    fn appended(&mut self, message: u64, partition: u16, sent: Nanos, now: Nanos) {
        let before @ Message { state, .. } = self.messages.get(message);
        if state == State::Unknown {
            return;
        }
        let Partition { waits, accepted, .. } =
            self.partitions.get_or_insert_with(partition, Partition::default);
        if before.place().is_none() {
            *accepted += 1;
            *self.counts.untaken_by_partition.get_or_insert_with(partition, || 0) +=
                u32::from(state == State::Waiting);
        }
        waits.push(Wait { message, sent, since: now });
        *self.messages.get_mut(message) = Message { partition, wait: waits.len() as u32, ..before };
        if state == State::Taken {
            self.skip_before(message);
        }
    }

    /// Returns a message's partition, and its latest wait there.
    fn latest_wait(&self, message: u64) -> Option<(u16, Wait)> {
        let (partition, index) = self.messages.get(message).place()?;
        Some((partition, *self.partitions.get(&partition)?.waits.get(index as usize)?))
    }

    /// Marks the messages as skipped that a consumer would have taken before this one.
    fn skip_before(&mut self, taken: u64) {
        let Some((number, Wait { sent, since, .. })) = self.latest_wait(taken) else { return };
        let (partition, counts) =
            (self.partitions.get_or_insert_with(number, Partition::default), &mut self.counts);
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

    /// Notes that a consumer has failed to process a message, so that it waits again.
    pub(super) fn returned(&mut self, message: u64, now: Nanos) {
        self.counts.set_state(self.messages.get_mut(message), State::Waiting);
        if let Some((partition, Wait { sent, .. })) = self.latest_wait(message) {
            self.appended(message, partition, sent, now);
        }
    }

    pub(super) fn taken(&mut self, message: u64) {
        self.counts.set_state(self.messages.get_mut(message), State::Taken);
        self.skip_before(message);
    }

    /// Notes that a consumer has given up on a message. It counts once, even if a crash makes that happen again.
    pub(super) fn give_up(&mut self, message: u64) {
        let is_repeat = std::mem::replace(&mut self.messages.get_mut(message).is_given_up, true);
        // The messages that a queue starts with all have the id 0.
        self.counts.given_up += u32::from(!is_repeat || message == 0);
        self.taken(message);
    }

    fn heap_bytes(&self) -> usize {
        let waits: usize = self.partitions.values().map(|partition| partition.waits.heap_bytes()).sum();
        size_of::<Self>() + self.messages.heap_bytes() + waits
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Backlogs {
    /// A job has no entry, because it counts its own unread records.
    backlogs: Vec<Backlog>,
    /// The transaction that each sink has begun last, by node.
    current: Map<u32, u64>,
    /// The latest transaction with each id, until it is committed, as `(queue, messages)`.
    uncommitted: Map<u64, (usize, Chunked<u64>)>,
}

impl Backlogs {
    pub(super) fn new(design: &Design) -> Self {
        let backlog = |index: usize| match design.parts[index].consumes() {
            Some(queue) => Some(Backlog { queue, consumer: Some(index), ..Backlog::default() }),
            None => {
                let is_unread = design.parts[index].category == Category::Queue
                    && design.consumers_of(index).next().or(design.job_reading(index)).is_none();
                is_unread.then(|| Backlog { queue: index, ..Backlog::default() })
            }
        };
        let backlogs = (0..design.parts.len()).filter_map(backlog).collect();
        Self { backlogs, current: Map::new(), uncommitted: Map::new() }
    }

    /// Returns a part's backlog, if it is a consuming service.
    pub(crate) fn of_consumer(&self, part: usize) -> Option<&Backlog> {
        self.backlogs.iter().find(|backlog| backlog.consumer == Some(part))
    }

    pub(super) fn of_consumer_mut(&mut self, part: usize) -> Option<&mut Backlog> {
        self.backlogs.iter_mut().find(|backlog| backlog.consumer == Some(part))
    }

    fn of_queue_mut(&mut self, queue: usize) -> impl Iterator<Item = &mut Backlog> {
        self.backlogs.iter_mut().filter(move |backlog| backlog.queue == queue)
    }

    fn largest(&self, queue: usize, count: fn(&Backlog) -> u32) -> u32 {
        self.backlogs.iter().filter(|backlog| backlog.queue == queue).map(count).max().unwrap_or(0)
    }

    /// Returns the most messages that wait in a queue for any one service.
    pub(crate) fn waiting(&self, queue: usize) -> u32 {
        self.largest(queue, Backlog::waiting)
    }

    /// Returns the most messages of a queue that any one service has skipped.
    pub(crate) fn skipped(&self, queue: usize) -> u32 {
        self.largest(queue, Backlog::skipped)
    }

    /// Calls [`Backlog::accepted`] for each of a queue's backlogs.
    pub(super) fn accepted(&mut self, queue: usize, message: u64) {
        self.of_queue_mut(queue).for_each(|backlog| backlog.accepted(message));
    }

    /// Calls [`Backlog::appended`] for each of a queue's backlogs.
    pub(super) fn appended(&mut self, queue: usize, message: u64, partition: u16, sent: Nanos, now: Nanos) {
        self.of_queue_mut(queue).for_each(|backlog| backlog.appended(message, partition, sent, now));
    }

    /// Notes that a node has begun a transaction, which aborts any earlier one with the same id.
    pub(super) fn begin(&mut self, node: u32, transaction: u64) {
        self.current.insert(node, transaction);
        self.uncommitted.remove(&transaction);
    }

    /// Adds a message to a node's current transaction.
    pub(super) fn written(&mut self, node: u32, queue: usize, message: u64) {
        if let Some(transaction) = self.current.get(&node) {
            let (_, messages) =
                self.uncommitted.get_or_insert_with(*transaction, || (queue, Chunked::default()));
            messages.push(message);
        }
    }

    pub(super) fn commit(&mut self, transaction: u64) {
        if let Some((queue, messages)) = self.uncommitted.remove(&transaction) {
            messages.iter().for_each(|message| self.accepted(queue, *message));
        }
    }

    /// Writes off the messages beyond the number that the broker still holds for its slowest consumer.
    pub(crate) fn limit(&mut self, queue: usize, held: u32) {
        for Backlog { counts, .. } in self.of_queue_mut(queue) {
            counts.gone = counts.gone.max(counts.untaken.saturating_sub(held));
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        let uncommitted: usize = self.uncommitted.values().map(|(_, messages)| messages.heap_bytes()).sum();
        self.backlogs.iter().map(Backlog::heap_bytes).sum::<usize>() + uncommitted
    }
}
