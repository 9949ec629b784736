//! A consumer, which subscribes at a broker, processes one message at a time and acknowledges each.
//!
//! If its connection breaks, it finishes the current message, discards the prefetched ones and connects to
//! the next broker. If it is canceled after a consumer timeout, it subscribes again. It cannot tell which
//! messages timed out, so it still processes all that it has received.
//!
//! In a design, it rejects and requeues a message that its service fails to process, so that the delivery limit applies.
//! Spring AMQP's listener containers do the same (spring-amqp#3559).

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function, Operation, Outcome};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::command::Settlement;
use super::fifo::Message;
use super::message::{BrokerMessage, Rabbit};
use super::params::{Answers, Config, Kind, PoisonReaction};
use super::{Disk, Member, Plan, Timer, envelope, view};
use netsplit_parts::chunked::Chunked;
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::names;

/// Settings that can differ between consumers.
#[derive(Clone, Copy, Debug)]
struct ConsumerSettings {
    processing_time: Nanos,
    prefetch: u32,
    join_delay: Nanos,
}

#[derive(Clone, Debug)]
pub struct Consumer {
    plan: Arc<Plan>,
    settings: ConsumerSettings,
    pub(crate) broker: u32,
    /// The number of sessions (subscriptions) opened since this process started.
    session_count: u64,
    pub session: Option<u64>,
    /// Prefetched messages that are waiting to be processed.
    pub(crate) held: VecDeque<Message>,
    /// Prefetched messages from canceled sessions, which are processed before `held`.
    pub(super) canceled_prefetch: VecDeque<(u64, Message)>,
    /// The first session of the current connection. Deliveries of earlier sessions cannot be acknowledged.
    first_session: Option<u64>,
    /// The key and value of each message from a classic queue that was processed. A power failure at the
    /// broker cannot lose these.
    pub(super) processed_messages: Chunked<(u64, u64)>,
    /// The message being processed, with the session that delivered it.
    pub(crate) work: Option<(u64, Message)>,
    /// Whether a message arrived in the latest event.
    pub(crate) has_new_delivery: bool,
    /// The number of messages processed since this process started.
    pub(crate) processed: u64,
    /// The message that crashed the consumer, until it subscribes again.
    pub(super) crashed_on: DisplayOnly<Option<u64>>,
    /// When it last lost its connection (ns of elapsed time).
    pub(crate) disconnected_at: DisplayOnly<Option<Nanos>>,
}

impl Consumer {
    pub(super) fn new(plan: Arc<Plan>, config: &Config, index: u32) -> Self {
        Self {
            settings: ConsumerSettings {
                processing_time: config.processing,
                prefetch: config.prefetch,
                join_delay: config.join,
            },
            broker: index % plan.brokers,
            session_count: 0,
            session: None,
            held: VecDeque::new(),
            canceled_prefetch: VecDeque::new(),
            first_session: None,
            processed_messages: Chunked::default(),
            work: None,
            has_new_delivery: false,
            processed: 0,
            crashed_on: DisplayOnly::new(None),
            disconnected_at: DisplayOnly::new(None),
            plan,
        }
    }

    /// The number of unacknowledged messages in the current session.
    pub(crate) fn unacknowledged(&self) -> usize {
        self.held.len() + usize::from(self.work.is_some_and(|(session, _)| self.session == Some(session)))
    }

    /// The prefetch limit that the consumer asks for, or 0 for none.
    pub(super) fn prefetch(&self) -> u32 {
        self.settings.prefetch
    }

    /// How long the consumer waits before it first subscribes.
    pub(super) fn join_delay(&self) -> Nanos {
        self.settings.join_delay
    }

    /// The effective prefetch limit.
    pub(crate) fn prefetch_limit(&self) -> usize {
        (if self.settings.prefetch == 0 {
            self.plan.config.unlimited_prefetch()
        } else {
            self.settings.prefetch
        }) as usize
    }

    /// Whether the consumer holds this message unacknowledged in its current session.
    pub(crate) fn holds_message(&self, message_id: u64) -> bool {
        let is_processing = self
            .work
            .is_some_and(|(session, message)| self.session == Some(session) && message.place == message_id);
        is_processing || self.held.iter().any(|message| message.place == message_id)
    }

    /// How long the consumer needs for one message.
    pub(super) fn processing_time(&self) -> Nanos {
        self.settings.processing_time
    }

    fn send_to_broker(&self, message: BrokerMessage, ctx: &mut Ctx<'_, Member>) {
        ctx.send(NodeId(self.broker), envelope(Rabbit::Broker(message)));
    }

    fn subscribe(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.session.is_some() {
            return;
        }
        self.session_count += 1;
        *self.crashed_on = None;
        let incarnation = u64::from(ctx.incarnation() & 0xff);
        let session = u64::from(ctx.me().0) << 32 | incarnation << 24 | self.session_count;
        self.session = Some(session);
        self.first_session.get_or_insert(session);
        self.send_to_broker(BrokerMessage::Consume(session, self.settings.prefetch), ctx);
    }

    fn operation_id(&self, ctx: &Ctx<'_, Member>) -> u64 {
        Operation::FIRST_BACKGROUND | u64::from(ctx.incarnation() & 0xff) << 32 | self.processed
    }

    /// Starts processing the next message, unless the consumer is busy or disconnected.
    fn process_next(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (None, Some(session)) = (self.work, self.session) else { return };
        let next = self.canceled_prefetch.pop_front().or_else(|| Some((session, self.held.pop_front()?)));
        let Some((session, message)) = next else { return };
        self.work = Some((session, message));
        let (number, key) = (self.operation_id(ctx), names::pack("queue").unwrap_or_default());
        let operation =
            Operation { number, function: Function::Deliver, key, value: 1, expected: message.place };
        ctx.invoke(operation, ctx.elapsed());
        if ctx.is_attached() {
            ctx.delegate(message.value, Timer::Processed);
        } else {
            ctx.start_work(self.settings.processing_time, Timer::Processed);
        }
    }

    fn finish_processing(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some((session, message)) = self.work.take() else { return };
        let (number, message_id) = (self.operation_id(ctx), message.place);
        self.processed += 1;
        let config = &self.plan.config;
        let is_poison = u64::from(config.poison) == message_id;
        // In a design, the service that processes the message can fail.
        let service_failed = ctx.finished_job().is_some_and(|job| !job.succeeded);
        let failed = is_poison || service_failed;
        let verdict = match config.trouble {
            _ if service_failed && config.failure_limit().is_some() => Settlement::Failed,
            _ if service_failed => Settlement::Requeue,
            PoisonReaction::Crashes if is_poison => {
                ctx.complete(number, Outcome::Fail(Cause::ClientCrash), 1);
                return self.crash(message_id, ctx);
            }
            PoisonReaction::Requeues if is_poison => Settlement::Requeue,
            PoisonReaction::Rejects if is_poison => Settlement::Reject,
            _ => Settlement::Ack,
        };
        ctx.complete(number, if failed { Outcome::Fail(Cause::Error) } else { Outcome::Ok(None) }, 1);
        if config.kind == Kind::Classic && !failed {
            self.processed_messages.push((message.key, message.value));
        }
        if config.answers != Answers::Never {
            self.send_to_broker(BrokerMessage::Publish(config.answers == Answers::SharedConnection), ctx);
        }
        if self.first_session.is_some_and(|first| first <= session) {
            self.send_to_broker(BrokerMessage::Settle(session, message_id, verdict), ctx);
        } else {
            ctx.note(|| Text::new("rabbitmq-too-late").with("place", message_id));
        }
        self.process_next(ctx);
    }

    /// Simulates a crash on the poison message: closes the connection, and reconnects later.
    fn crash(&mut self, message_id: u64, ctx: &mut Ctx<'_, Member>) {
        *self.crashed_on = Some(message_id);
        let lost = (self.canceled_prefetch.len() + self.held.len()) as u64;
        ctx.notable(|| Text::new("rabbitmq-crashes").with("place", message_id).with("count", lost));
        if let Some(session) = self.session {
            self.send_to_broker(BrokerMessage::Close(session), ctx);
        }
        self.handle_disconnect(ctx);
    }

    /// Discards the prefetched messages, and schedules a reconnect.
    fn handle_disconnect(&mut self, ctx: &mut Ctx<'_, Member>) {
        (self.session, self.first_session) = (None, None);
        *self.disconnected_at = Some(ctx.elapsed());
        self.held.clear();
        self.canceled_prefetch.clear();
        ctx.set_timer(self.plan.config.recovery, Timer::Subscribe);
    }
}

impl Role<Member> for Consumer {
    fn start(&mut self, _: &Disk, ctx: &mut Ctx<'_, Member>) {
        let delay = if ctx.incarnation() == 0 { self.settings.join_delay } else { 0 };
        ctx.set_timer(delay, Timer::Subscribe);
    }

    fn receive(&mut self, _: NodeId, message: Envelope<Rabbit>, ctx: &mut Ctx<'_, Member>) {
        self.has_new_delivery = false;
        match message {
            Envelope::Server(Rabbit::Broker(BrokerMessage::Deliver(session, message)))
                if self.session == Some(session) =>
            {
                self.has_new_delivery = true;
                self.held.push_back(message);
                self.process_next(ctx);
            }
            Envelope::Server(Rabbit::Broker(BrokerMessage::Cancel(session)))
                if self.session == Some(session) =>
            {
                ctx.notable(|| Text::new("rabbitmq-cancelled").with("broker", NodeId(self.broker)));
                self.session = None;
                self.canceled_prefetch.extend(self.held.drain(..).map(|message| (session, message)));
                self.subscribe(ctx);
            }
            Envelope::Server(Rabbit::Broker(BrokerMessage::Close(session)))
                if self.session == Some(session) =>
            {
                self.handle_disconnect(ctx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.has_new_delivery = false;
        match timer {
            Timer::Subscribe => self.subscribe(ctx),
            Timer::Processed => self.finish_processing(ctx),
            Timer::Raft(..) | Timer::Heartbeat | Timer::Housekeeping | Timer::PollFailureDetector => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.has_new_delivery = false;
        if peer.0 == self.broker && self.session.is_some() {
            self.broker = (self.broker + 1) % self.plan.brokers;
            self.handle_disconnect(ctx);
        }
    }

    fn digest(&self) -> u64 {
        let held = self.held.iter().map(|message| message.place);
        Digest::new().all(held).add(self.session.unwrap_or(0)).add(self.processed).end()
    }

    fn heap_bytes(&self) -> usize {
        let messages = self.held.len() + self.canceled_prefetch.len();
        size_of::<Self>() + messages * size_of::<Message>() + self.processed_messages.heap_bytes()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::consumer(self, detail)
    }
}
