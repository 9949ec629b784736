//! [`ErrorHandler`]: what a consumer does with a message whose steps have failed.
//!
//! It follows Spring Kafka's `DefaultErrorHandler`, whose default is `FixedBackOff(0L, 9)`: 10 attempts without a
//! pause, after which the record is logged and skipped. With a `DeadLetterPublishingRecoverer`, the record is
//! published to a dead-letter topic before its offset is committed. If that fails, the record is delivered again and
//! its attempts start over (`resetStateOnRecoveryFailure`). Spring AMQP's stateless retry with a
//! `RepublishMessageRecovererWithConfirms` does the same for RabbitMQ.
//!
//! After each pause, Spring Kafka seeks back to the record and polls again (`SeekUtils.seekOrRecover`), so only one attempt
//! and one pause count toward `max.poll.interval.ms`.
//!
//! The message stays unacknowledged throughout, so a Kafka consumer takes no new ones, and a crash makes the queue
//! deliver it again. The count of attempts is only in memory. RabbitMQ's own `delivery-limit` (20 by default) counts
//! deliveries, and so does not see these attempts.
//!
//! A saga is compensated only after its last attempt, because an API refuses the idempotency key of an order that has
//! been undone. An earlier attempt or an earlier process may have gotten further than the last one, so every step with a
//! compensation is undone.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_parts::proxy::Notice;
use netsplit_sim::composite::JobId;
use netsplit_sim::time::Nanos;

use super::caller::{Call, Caller, Owner};
use super::pool::Pool;
use super::program::Program;
use super::task::ReplyTo;
use super::{Io, Timer};
use crate::ledger::Report;
use crate::message::{Ask, Order};
use crate::params::StepConfig;

/// Identifies a delivery within one process.
pub(crate) type DeliveryId = u32;

/// The purpose of a task that the handler has given to the service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stage {
    /// It runs the steps, after this many failed attempts.
    Attempt(u8),
    Compensation,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Event {
    TaskEnded { stage: Stage, span: u64, succeeded: bool },
    RetryDue,
}

/// A message that the queue has delivered, and that has not been acknowledged or returned.
#[derive(Clone, Copy, Debug)]
struct Delivery {
    job: JobId,
    order: Order,
    failures: u8,
    /// The span of the latest failed attempt.
    failed_span: u64,
}

#[derive(Clone, Debug)]
pub(crate) struct ErrorHandler {
    program: Arc<Program>,
    /// 0 means no limit.
    max_attempts: u32,
    retry_delay: Nanos,
    /// The caller's route to the dead-letter queue.
    dead_letter_route: Option<usize>,
    /// The queue's member, if that limits the time between two polls.
    polled_member: Option<u32>,
    deliveries: BTreeMap<DeliveryId, Delivery>,
    last_id: DeliveryId,
}

impl ErrorHandler {
    /// Returns the handler for a `consume` step, unless the step leaves failed messages to its queue.
    pub(crate) fn of(
        config: &StepConfig,
        program: &Arc<Program>,
        dead_letter_route: Option<usize>,
        polled_member: Option<u32>,
    ) -> Option<Self> {
        config.handles_errors().then(|| Self {
            program: Arc::clone(program),
            max_attempts: config.max_attempts,
            retry_delay: config.retry_delay,
            dead_letter_route,
            polled_member,
            deliveries: BTreeMap::new(),
            last_id: 0,
        })
    }

    /// Returns the number of messages that have failed, and that it is still dealing with.
    pub(crate) fn failing_messages(&self) -> usize {
        self.deliveries.values().filter(|delivery| delivery.failures > 0).count()
    }

    pub(super) fn receive(&mut self, job: JobId, order: Order, pool: &mut Pool, io: &mut Io<'_, '_>) {
        self.last_id += 1;
        self.deliveries.insert(self.last_id, Delivery { job, order, failures: 0, failed_span: 0 });
        self.attempt(self.last_id, pool, io);
    }

    /// Returns the step and the key of each call that it undoes if it gives up on a message.
    pub(super) fn compensations(&self, order: Order) -> Vec<(usize, u64)> {
        let mut calls = Vec::new();
        self.program.add_compensated(self.program.roots[0], self.program.scope_of(order), &mut calls);
        calls
    }

    fn attempt(&self, id: DeliveryId, pool: &mut Pool, io: &mut Io<'_, '_>) {
        let Delivery { order, failures, .. } = self.deliveries[&id];
        pool.admit(Ask::Call, order, ReplyTo::ErrorHandler(id, Stage::Attempt(failures)), io);
    }

    pub(super) fn handle(
        &mut self,
        id: DeliveryId,
        event: Event,
        pool: &mut Pool,
        caller: &mut Caller,
        io: &mut Io<'_, '_>,
    ) {
        let Event::TaskEnded { stage, span, succeeded } = event else {
            if let Some(member) = self.polled_member {
                io.ctx.signal_member(member, Notice::Polled.encode(), None);
            }
            return self.attempt(id, pool, io);
        };
        match (stage, succeeded) {
            (Stage::Attempt(_), true) => self.finish(id, true, io),
            (Stage::Attempt(_), false) => self.attempt_failed(id, span, pool, caller, io),
            (Stage::Compensation, true) => self.dead_letter(id, caller, io),
            (Stage::Compensation, false) => self.finish(id, false, io),
        }
    }

    fn attempt_failed(
        &mut self,
        id: DeliveryId,
        span: u64,
        pool: &mut Pool,
        caller: &mut Caller,
        io: &mut Io<'_, '_>,
    ) {
        let delivery = self.deliveries.get_mut(&id).expect("a delivery outlasts its tasks");
        (delivery.failures, delivery.failed_span) = (delivery.failures.saturating_add(1), span);
        let Delivery { order, failures, .. } = *delivery;
        if u32::from(failures) != self.max_attempts {
            io.ctx.set_timer(self.retry_delay, Timer::ErrorHandler(id, Event::RetryDue));
        } else if order.is_undo || self.compensations(order).is_empty() {
            self.dead_letter(id, caller, io);
        } else {
            let undo = Order { is_undo: true, parent: span, ..order };
            pool.admit(Ask::Call, undo, ReplyTo::ErrorHandler(id, Stage::Compensation), io);
        }
    }

    /// Publishes a message to the dead-letter queue, or drops it if there is none.
    fn dead_letter(&mut self, id: DeliveryId, caller: &mut Caller, io: &mut Io<'_, '_>) {
        let Some(route) = self.dead_letter_route else { return self.give_up(id, io) };
        let Delivery { order, failed_span, .. } = self.deliveries[&id];
        let order = Order { parent: failed_span, ..order };
        caller.start(Call::new(Owner::ErrorHandler(id), route, Ask::Publish, order), io);
    }

    /// Handles the dead-letter queue's answer.
    pub(super) fn published(&mut self, id: DeliveryId, succeeded: bool, io: &mut Io<'_, '_>) {
        if succeeded { self.give_up(id, io) } else { self.finish(id, false, io) }
    }

    fn give_up(&mut self, id: DeliveryId, io: &mut Io<'_, '_>) {
        io.report(Report::GaveUp { message: self.deliveries[&id].order.parent });
        self.finish(id, true, io);
    }

    /// Acknowledges a message, or else returns it to the queue.
    fn finish(&mut self, id: DeliveryId, acknowledges: bool, io: &mut Io<'_, '_>) {
        if let Some(delivery) = self.deliveries.remove(&id) {
            io.ctx.finish_job(delivery.job, acknowledges);
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.deliveries.len() * size_of::<(DeliveryId, Delivery)>()
    }
}
