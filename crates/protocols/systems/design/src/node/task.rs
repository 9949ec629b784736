//! [`Task`]: a call or a message that a node has received and not yet answered.

use netsplit_parts::proxy::Notice;
use netsplit_sim::NodeId;
use netsplit_sim::composite::JobId;
use netsplit_sim::history::Cause;
use netsplit_sim::telemetry::{Exchange, status_of};
use netsplit_sim::time::Nanos;

use super::caller::{Call, Owner};
use super::error_handler::{DeliveryId, Event, Stage};
use super::{Io, Timer};
use crate::ledger::span::Ending;
use crate::message::{Answer, Ask, Order, Wire};

#[derive(Clone, Copy, Debug)]
pub(crate) enum ReplyTo {
    Node(NodeId),
    /// A load balancer's backend, a queue's consumer or a cluster's worker node.
    Member(JobId),
    /// The error handler of a consumer, which answers the queue.
    ErrorHandler(DeliveryId, Stage),
}

impl ReplyTo {
    /// Returns true if the task is a request or a message from a member.
    pub(super) fn is_delegated(self) -> bool {
        matches!(self, Self::Member(_) | Self::ErrorHandler(_, Stage::Attempt(_)))
    }

    /// Returns how often an error handler has already tried the task.
    pub(super) fn failed_attempts(self) -> u8 {
        if let Self::ErrorHandler(_, Stage::Attempt(failures)) = self { failures } else { 0 }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Task {
    pub span: u64,
    pub ask: Ask,
    pub order: Order,
    /// The index of its endpoint in the service.
    pub handler: usize,
    /// The caller's deadline, on this node's monotonic clock.
    pub deadline: Option<Nanos>,
    pub(super) reply_to: ReplyTo,
    /// The member that wants to know when the task gets a worker, and its number for the task.
    pub(super) watcher: Option<(u32, u64)>,
}

impl Task {
    /// Returns the order for the calls that this task makes.
    pub(crate) fn child_order(&self) -> Order {
        Order { parent: self.span, endpoint: 0, time_left: 0, ..self.order }
    }

    /// Returns the call with which a proxy passes the task on.
    pub(super) fn forward(&self, route: usize) -> Call {
        let order = Order { endpoint: self.order.endpoint, ..self.child_order() };
        let mut call = Call::new(Owner::Parent, route, Ask::Call, order);
        call.deadline = self.deadline;
        call
    }

    pub(super) fn has_expired(&self, io: &Io<'_, '_>) -> bool {
        self.deadline.is_some_and(|deadline| deadline <= io.ctx.elapsed())
    }

    pub(super) fn container(&self) -> Option<u64> {
        match self.reply_to {
            ReplyTo::Node(_) | ReplyTo::ErrorHandler(..) => None,
            ReplyTo::Member(job) => job.container(),
        }
    }

    pub(super) fn report_start(&self, io: &mut Io<'_, '_>) {
        if let Some((member, number)) = self.watcher {
            io.ctx.signal_member(member, Notice::Started(number).encode(), None);
        }
    }

    pub(super) fn reject(&self, ending: Ending, cause: Cause, io: &mut Io<'_, '_>) {
        self.finish(Answer::Failed(cause), ending, io);
    }

    pub(super) fn finish(&self, answer: Answer, ending: Ending, io: &mut Io<'_, '_>) {
        io.end(self.span, ending);
        let status = match answer {
            _ if ending == Ending::RateLimited => 429,
            Answer::Failed(cause) => status_of(cause),
            _ if answer.is_ok() => 200,
            _ => 500,
        };
        io.ctx.count_exchange(Exchange::Response { request: self.span, status });
        match self.reply_to {
            ReplyTo::Node(node) => io.ctx.send(node, Wire::Response { ticket: self.order.parent, answer }),
            ReplyTo::Member(job) if ending == Ending::RateLimited => io.ctx.throttle_job(job),
            ReplyTo::Member(job) => io.ctx.finish_job(job, answer.is_ok()),
            ReplyTo::ErrorHandler(id, stage) => {
                let event = Event::TaskEnded { stage, span: self.span, succeeded: answer.is_ok() };
                io.ctx.set_timer(0, Timer::ErrorHandler(id, event));
            }
        }
    }
}
