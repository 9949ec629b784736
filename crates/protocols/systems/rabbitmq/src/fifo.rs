//! A queue's state machine (`rabbit_fifo`). Every replica applies the same commands in the same order, and so
//! reaches the same state.
//!
//! Requeued messages are delivered first. Consumers that are below their prefetch limit receive messages in
//! round-robin order.

use std::collections::VecDeque;

use netsplit_sim::digest;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;

use super::command::{CommandKind, Settlement};
use super::params::{Config, DeadLetterStrategy};
use netsplit_parts::raft::Command;

/// The prefetch that a quorum queue uses for a consumer without a limit (`UNLIMITED_PREFETCH_COUNT`).
pub(crate) const UNLIMITED_PREFETCH: u32 = 2_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// The message's id: its position in arrival order, starting at 1.
    pub(crate) place: u64,
    pub(crate) key: u64,
    pub(crate) value: u64,
    /// The number of failed deliveries (`x-delivery-count`).
    pub(crate) failed: u32,
    /// The redelivered flag.
    pub(crate) again: bool,
}

/// The queue's state for one consumer.
#[derive(Clone, Debug)]
pub struct Consumer {
    pub(crate) broker: u32,
    broker_incarnation: u32,
    /// The maximum number of unacknowledged messages.
    pub(crate) prefetch: u32,
    /// The unacknowledged messages by id, with their delivery times (ns of the leader's wall clock).
    pub(crate) held: Map<u64, (Message, Nanos)>,
    /// When the consumer's broker became unreachable (ns of the leader's wall clock).
    pub(crate) away: Option<Nanos>,
    /// Whether a timeout has canceled the consumer. It then gets no more messages, but can still acknowledge
    /// those that it holds.
    pub(crate) canceled: bool,
}

impl Consumer {
    fn is_ready(&self) -> bool {
        self.away.is_none() && !self.canceled && self.held.len() < self.prefetch as usize
    }
}

/// An effect of applying a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// A message was enqueued.
    Enqueued(Message),
    /// A message is delivered to this session.
    Deliver(u64, Message),
    /// A message was dead-lettered.
    DeadLettered(Message),
    /// A message was dropped without being processed.
    Dropped(Message),
    /// An unprocessed transient message was lost in a broker restart.
    Lost(Message),
    /// A dead letter was removed because the dead-letter queue has confirmed it.
    DeadLetterRemoved(Message),
    /// This session was canceled, and gets no more deliveries.
    Cancel(u64),
}

/// The message numbers seen from one publisher. Used only to count duplicates; a real queue does not track
/// this.
#[derive(Clone, Debug, Default)]
struct SeenNumbers {
    next: u64,
    missing: Set<u64>,
}

impl SeenNumbers {
    /// The longest gap that is tracked. Values that jump further are not taken to be sequence numbers.
    const MAX_GAP: u64 = 10_000;

    /// Records a number, and returns whether it is new.
    fn add(&mut self, number: u64) -> bool {
        if number < self.next {
            return self.missing.remove(&number).is_some();
        }
        if number - self.next < Self::MAX_GAP {
            (self.next..number).for_each(|skipped| _ = self.missing.add(skipped));
        }
        self.next = number + 1;
        true
    }
}

/// A queue's counters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Counts {
    /// Messages enqueued.
    pub entered: u64,
    /// Enqueued messages that were duplicates from a publisher's retry.
    pub repeated: u64,
    pub delivered: u64,
    /// Deliveries of messages that had been delivered before.
    pub redelivered: u64,
    /// Deliveries that came after a later message with the same key.
    pub disordered: u64,
    /// Messages that consumers have acknowledged.
    pub done: u64,
    /// Messages that became dead letters.
    pub dead: u64,
    /// Messages that were dropped.
    pub dropped: u64,
    /// Transient messages lost in a broker restart.
    pub lost: u64,
}

/// The state of a queue.
#[derive(Clone, Debug)]
pub struct Fifo {
    delivery_limit: Option<u32>,
    unlimited_prefetch: u32,
    ack_timeout: Nanos,
    dead_letter_strategy: DeadLetterStrategy,
    /// Messages awaiting their first delivery, in order.
    pub(crate) ready: VecDeque<Message>,
    /// Requeued messages, which are delivered before `ready`.
    pub(crate) returned: VecDeque<Message>,
    /// The consumers, by session.
    pub consumers: Map<u64, Consumer>,
    /// The sessions that can take another message, in round-robin order.
    service_queue: VecDeque<u64>,
    /// Dead letters that stay here until the dead-letter queue confirms them, by id.
    pub(crate) unconfirmed_dead_letters: Map<u64, Message>,
    /// The next expected command number, by broker and incarnation.
    next_command_numbers: Map<(u32, u32), u64>,
    /// Whether a broker's first command is accepted with any number, because a recovered classic queue does
    /// not know the earlier ones.
    accepts_any_first_number: bool,
    seen_by_publisher: Map<u64, SeenNumbers>,
    /// The highest message id delivered, by key.
    last_delivered_by_key: Map<u64, u64>,
    /// The key and value of each lost transient message.
    pub(crate) lost: Set<(u64, u64)>,
    pub(crate) counts: Counts,
    /// The effects of the latest command.
    pub(crate) effects: Vec<Effect>,
    /// A running digest of all effects, for comparing replicas.
    pub(crate) effects_digest: u64,
}

impl Fifo {
    /// A queue that starts with `waiting` messages.
    pub(crate) fn new(config: &Config, waiting: u32, keys: u64) -> Self {
        let message = |message_id: u64| Message {
            place: message_id,
            key: (message_id - 1) % keys.max(1),
            value: message_id,
            failed: 0,
            again: false,
        };
        Self {
            delivery_limit: config.failure_limit(),
            unlimited_prefetch: config.unlimited_prefetch(),
            ack_timeout: config.ack_timeout,
            dead_letter_strategy: config.dead_lettering(),
            ready: (1..=u64::from(waiting)).map(message).collect(),
            returned: VecDeque::new(),
            consumers: Map::new(),
            service_queue: VecDeque::new(),
            unconfirmed_dead_letters: Map::new(),
            next_command_numbers: Map::new(),
            accepts_any_first_number: false,
            seen_by_publisher: Map::new(),
            last_delivered_by_key: Map::new(),
            lost: Set::new(),
            counts: Counts { entered: u64::from(waiting), ..Counts::default() },
            effects: Vec::new(),
            effects_digest: 0,
        }
    }

    /// The number of messages that are ready for delivery.
    pub(crate) fn waiting(&self) -> usize {
        self.ready.len() + self.returned.len()
    }

    /// The number of delivered but unacknowledged messages.
    pub(crate) fn unacknowledged(&self) -> usize {
        self.consumers.values().map(|consumer| consumer.held.len()).sum()
    }

    /// The number of stored messages: ready, unacknowledged, or waiting to be dead-lettered.
    pub(crate) fn stored_count(&self) -> usize {
        self.waiting() + self.unacknowledged() + self.unconfirmed_dead_letters.len()
    }

    /// The id of the newest message that is ready or unacknowledged.
    pub(super) fn newest_unsettled(&self) -> Option<u64> {
        let held = self.consumers.values().filter_map(|consumer| consumer.held.keys().last().copied());
        let waiting = self.returned.iter().chain(self.ready.back()).map(|message| message.place);
        held.chain(waiting).max()
    }

    /// The number of the last command applied for this incarnation of a broker.
    pub(crate) fn last_applied_command(&self, broker: u32, incarnation: u32) -> u64 {
        self.next_command_numbers.get(&(broker, incarnation)).map_or(0, |next| next - 1)
    }

    /// Applies a command, and adds its effects to `effects`. Duplicate and out-of-order commands are ignored.
    pub(crate) fn apply(&mut self, command: &Command) {
        let (command_kind, sender) = CommandKind::decode(command);
        if sender.number > 0 {
            let first_number = if self.accepts_any_first_number { sender.number } else { 1 };
            let next_number = self
                .next_command_numbers
                .get_or_insert_with((sender.broker, sender.incarnation), || first_number);
            if sender.number != *next_number {
                return;
            }
            *next_number += 1;
        }
        // `Broker::propose` puts the leader's clock into this otherwise unused field.
        let now = command.operation.expected;
        match command_kind {
            CommandKind::Enqueue { key, value } => self.enqueue(key, value),
            CommandKind::Checkout { session, prefetch } => {
                let prefetch = if prefetch == 0 { self.unlimited_prefetch } else { prefetch };
                let consumer = Consumer {
                    broker: sender.broker,
                    broker_incarnation: sender.incarnation,
                    prefetch,
                    held: Map::new(),
                    away: None,
                    canceled: false,
                };
                self.consumers.insert(session, consumer);
                self.enqueue_if_ready(session);
            }
            CommandKind::Settle { session, message_id, verdict } => self.settle(session, message_id, verdict),
            CommandKind::Down(session) => self.remove_consumer(session, true),
            CommandKind::BrokerRestarted => {
                let is_gone = |consumer: &Consumer| {
                    consumer.broker == sender.broker && consumer.broker_incarnation < sender.incarnation
                };
                self.remove_consumers(is_gone, true);
                self.next_command_numbers.retain(|(broker, incarnation), _| {
                    *broker != sender.broker || *incarnation >= sender.incarnation
                });
            }
            CommandKind::NodeDown(broker) => self.set_unreachable_since(broker, Some(now)),
            CommandKind::NodeUp(broker) => self.set_unreachable_since(broker, None),
            CommandKind::Expire(session) => {
                self.cancel(session);
                self.remove_consumer(session, false);
            }
            CommandKind::Timeout(session) => self.time_out(session, now),
            CommandKind::DeadLetterConfirmed(message_id) => {
                if let Some(message) = self.unconfirmed_dead_letters.remove(&message_id) {
                    self.emit(Effect::DeadLetterRemoved(message));
                }
            }
            CommandKind::DropTransient => self.lose_all(),
            CommandKind::DiskLost => self.ready.clear(),
            CommandKind::Recover => {
                self.accepts_any_first_number = true;
                self.next_command_numbers.clear();
                self.remove_consumers(|_| true, true);
            }
            CommandKind::NoOp => {}
        }
        self.deliver(now);
    }

    fn emit(&mut self, effect: Effect) {
        let fields = match effect {
            Effect::Enqueued(message) => [1, 0, message.place],
            Effect::Deliver(session, message) => [2, session, message.place],
            Effect::DeadLettered(message) => [3, 0, message.place],
            Effect::Dropped(message) => [4, 0, message.place],
            Effect::DeadLetterRemoved(message) => [5, 0, message.place],
            Effect::Cancel(session) => [6, session, 0],
            Effect::Lost(message) => [8, 0, message.place],
        };
        self.effects_digest = digest::of(&[self.effects_digest, fields[0], fields[1], fields[2]]);
        self.effects.push(effect);
    }

    fn enqueue(&mut self, key: u64, value: u64) {
        self.counts.entered += 1;
        // A value holds its publisher's id, followed by a 24-bit sequence number.
        let is_new = self
            .seen_by_publisher
            .get_or_insert_with(value >> 24, SeenNumbers::default)
            .add(value & 0xff_ffff);
        self.counts.repeated += u64::from(!is_new);
        let message = Message { place: self.counts.entered, key, value, failed: 0, again: false };
        self.lost.remove(&(key, value));
        self.ready.push_back(message);
        self.emit(Effect::Enqueued(message));
    }

    fn settle(&mut self, session: u64, message_id: u64, verdict: Settlement) {
        let held = self.consumers.get_mut(&session).and_then(|consumer| consumer.held.remove(&message_id));
        let Some((message, _)) = held else { return };
        match verdict {
            Settlement::Ack => {
                self.counts.done += 1;
                self.effects_digest = digest::of(&[self.effects_digest, 7, session, message_id]);
            }
            Settlement::Requeue => self.requeue(message, false),
            Settlement::Failed => self.requeue(message, true),
            Settlement::Reject => self.discard(message),
        }
        self.enqueue_if_ready(session);
        self.remove_if_drained(session);
    }

    fn cancel(&mut self, session: u64) {
        if let Some(consumer) = self.consumers.get_mut(&session).filter(|consumer| !consumer.canceled) {
            consumer.canceled = true;
            self.emit(Effect::Cancel(session));
        }
    }

    /// Returns a consumer's overdue messages to the queue. The others stay with it until they are acknowledged or overdue too.
    fn time_out(&mut self, session: u64, now: Nanos) {
        let Some(consumer) = self.consumers.get_mut(&session) else { return };
        let is_overdue = |delivered_at: Nanos| now >= delivered_at.saturating_add(self.ack_timeout);
        let overdue = consumer.held.values().filter(|(_, delivered_at)| is_overdue(*delivered_at));
        let overdue: Vec<Message> = overdue.map(|(message, _)| *message).collect();
        if overdue.is_empty() {
            return;
        }
        consumer.held.retain(|_, (_, delivered_at)| !is_overdue(*delivered_at));
        self.cancel(session);
        overdue.into_iter().for_each(|message| self.requeue(message, false));
        self.remove_if_drained(session);
    }

    fn remove_if_drained(&mut self, session: u64) {
        if self.consumers.get(&session).is_some_and(|consumer| consumer.canceled && consumer.held.is_empty())
        {
            self.remove_consumer(session, false);
        }
    }

    /// Removes a consumer and requeues its messages. `failed` says whether that counts toward the delivery
    /// limit.
    fn remove_consumer(&mut self, session: u64, failed: bool) {
        let Some(consumer) = self.consumers.remove(&session) else { return };
        self.service_queue.retain(|other| *other != session);
        for (_, (message, _)) in consumer.held {
            self.requeue(message, failed);
        }
    }

    fn remove_consumers(&mut self, is_gone: impl Fn(&Consumer) -> bool, failed: bool) {
        let sessions = self.consumers.iter().filter(|(_, consumer)| is_gone(consumer));
        let sessions: Vec<u64> = sessions.map(|(session, _)| *session).collect();
        sessions.into_iter().for_each(|session| self.remove_consumer(session, failed));
    }

    fn requeue(&mut self, message: Message, failed: bool) {
        let message = Message { failed: message.failed + u32::from(failed), again: true, ..message };
        if self.delivery_limit.is_some_and(|limit| message.failed > limit) {
            self.discard(message);
        } else {
            self.returned.push_back(message);
        }
    }

    /// Discards all messages. This follows `CommandKind::Recover`, so no consumer holds any.
    fn lose_all(&mut self) {
        let mut messages: Vec<Message> = self.returned.drain(..).chain(self.ready.drain(..)).collect();
        messages.extend(
            std::mem::take(&mut self.unconfirmed_dead_letters).into_iter().map(|(_, message)| message),
        );
        self.counts.lost += messages.len() as u64;
        for message in messages {
            self.lost.add((message.key, message.value));
            self.emit(Effect::Lost(message));
        }
    }

    fn discard(&mut self, message: Message) {
        match self.dead_letter_strategy {
            DeadLetterStrategy::Dropped => {
                self.counts.dropped += 1;
                return self.emit(Effect::Dropped(message));
            }
            DeadLetterStrategy::AtMostOnce => {}
            DeadLetterStrategy::AtLeastOnce => {
                _ = self.unconfirmed_dead_letters.insert(message.place, message)
            }
        }
        self.counts.dead += 1;
        self.emit(Effect::DeadLettered(message));
    }

    fn set_unreachable_since(&mut self, broker: u32, since: Option<Nanos>) {
        let consumers = self.consumers.iter_mut().filter(|(_, consumer)| consumer.broker == broker);
        let sessions: Vec<u64> = consumers
            .map(|(session, consumer)| {
                consumer.away = since;
                *session
            })
            .collect();
        sessions.into_iter().for_each(|session| self.enqueue_if_ready(session));
    }

    /// Puts a consumer back into the rotation if it can take another message.
    fn enqueue_if_ready(&mut self, session: u64) {
        if self.consumers.get(&session).is_some_and(Consumer::is_ready)
            && !self.service_queue.contains(&session)
        {
            self.service_queue.push_back(session);
        }
    }

    /// Delivers ready messages to the consumers that can take them.
    fn deliver(&mut self, now: Nanos) {
        while self.waiting() > 0
            && let Some(session) = self.service_queue.pop_front()
        {
            let Some(consumer) = self.consumers.get_mut(&session) else { continue };
            if !consumer.is_ready() {
                continue;
            }
            let Some(message) = self.returned.pop_front().or_else(|| self.ready.pop_front()) else { return };
            consumer.held.insert(message.place, (message, now));
            if consumer.held.len() < consumer.prefetch as usize {
                self.service_queue.push_back(session);
            }
            let last_delivered = self.last_delivered_by_key.get_or_insert_with(message.key, || 0);
            self.counts.disordered += u64::from(message.place < *last_delivered);
            *last_delivered = message.place.max(*last_delivered);
            self.counts.delivered += 1;
            self.counts.redelivered += u64::from(message.again);
            self.emit(Effect::Deliver(session, message));
        }
    }

    /// The approximate heap size of a clone, in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        let message = size_of::<Message>();
        let consumers = self.consumers.len() * size_of::<(u64, Consumer)>();
        let held = self.unacknowledged() * (message + 16);
        let seen_size =
            self.seen_by_publisher.values().map(|seen| 64 + 8 * seen.missing.len()).sum::<usize>();
        self.waiting() * message
            + consumers
            + held
            + seen_size
            + 16 * (self.last_delivered_by_key.len() + self.lost.len())
    }
}
