//! A node's workers and their first-in, first-out queue.
//!
//! A node cannot tell that a caller has stopped waiting, so it processes every task that it has accepted.

use std::collections::{BTreeMap, VecDeque};

use netsplit_sim::NodeId;
use netsplit_sim::composite::JobId;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw::Purpose;
use netsplit_sim::history::Cause;
use netsplit_sim::telemetry::{Exchange, status_of};

use super::{Io, Timer};
use crate::ledger::Report;
use crate::ledger::span::{Action, Ending, Span, SpanKind};
use crate::message::{Answer, Ask, Order, Wire};

const WORK: Purpose = Purpose::named("design.work");

#[derive(Clone, Copy, Debug)]
pub(crate) enum ReplyTo {
    Node(NodeId),
    /// A load balancer's backend or a queue's consumer.
    Member(JobId),
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Task {
    pub span: u64,
    pub ask: Ask,
    pub order: Order,
    reply_to: ReplyTo,
}

impl Task {
    /// Returns the order for the calls that this task makes.
    pub(crate) fn child_order(&self) -> Order {
        Order { parent: self.span, ..self.order }
    }

    fn reply(&self, answer: Answer, io: &mut Io<'_, '_>) {
        let status = match answer {
            Answer::Failed(cause) => status_of(cause),
            _ if answer.is_ok() => 200,
            _ => 500,
        };
        io.ctx.count_exchange(Exchange::Response(self.span, status));
        match self.reply_to {
            ReplyTo::Node(node) => io.ctx.send(node, Wire::Answer { ticket: self.order.parent, answer }),
            ReplyTo::Member(job) => io.ctx.finish_job(job, answer.is_ok()),
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Pool {
    workers: u32,
    /// 0 means no limit.
    queue_limit: u32,
    work: Distribution,
    /// Whether the tasks are messages from a queue.
    consumes: bool,
    /// The tasks that hold a worker, by span.
    running: BTreeMap<u64, Task>,
    queue: VecDeque<Task>,
    started: u64,
}

impl Pool {
    pub(crate) fn new(workers: u32, queue_limit: u32, work: Distribution) -> Self {
        Self {
            workers,
            queue_limit,
            work,
            consumes: false,
            running: BTreeMap::new(),
            queue: VecDeque::new(),
            started: 0,
        }
    }

    /// Makes this the pool of a consumer. It rejects nothing, because the consumer limits what it fetches.
    pub(crate) fn consuming(self) -> Self {
        Self { consumes: true, queue_limit: 0, ..self }
    }

    pub(crate) fn workers(&self) -> u32 {
        self.workers
    }

    pub(crate) fn busy(&self) -> u32 {
        self.running.len() as u32
    }

    pub(crate) fn queued(&self) -> u32 {
        self.queue.len() as u32
    }

    pub(crate) fn queue_limit(&self) -> u32 {
        self.queue_limit
    }

    pub(crate) fn has_room(&self) -> bool {
        self.queue_limit == 0 || self.queued() < self.queue_limit
    }

    pub(crate) fn admit(&mut self, ask: Ask, order: Order, reply_to: ReplyTo, io: &mut Io<'_, '_>) {
        let action = if self.consumes { Action::Consume } else { Action::of(ask, order.is_undo) };
        let span = Span::new(SpanKind::Serve, action, order.id, order.parent);
        let is_delegated = matches!(reply_to, ReplyTo::Member(_));
        let task = Task {
            span: io.begin(Span { is_background: self.consumes, is_delegated, ..span }),
            ask,
            order,
            reply_to,
        };
        io.ctx.count_exchange(Exchange::Request(task.span));
        if self.busy() < self.workers {
            self.start(task, io);
        } else if self.has_room() {
            self.queue.push_back(task);
        } else {
            io.end(task.span, Ending::Overload);
            task.reply(Answer::Failed(Cause::Overload), io);
        }
    }

    fn start(&mut self, task: Task, io: &mut Io<'_, '_>) {
        self.started += 1;
        io.report(Report::Dequeued(task.span));
        io.ctx.start_work(self.work.sample(io.ctx.draw(WORK, self.started)), Timer::Worked(task.span));
        self.running.insert(task.span, task);
    }

    /// Returns the task whose own work is done. It keeps its worker until [`Self::finish`].
    pub(crate) fn worked(&mut self, span: u64, io: &mut Io<'_, '_>) -> Option<Task> {
        io.report(Report::Worked(span));
        self.running.get(&span).copied()
    }

    /// Answers a task and gives its worker to the next one.
    pub(crate) fn finish(&mut self, span: u64, answer: Answer, ending: Ending, io: &mut Io<'_, '_>) {
        let Some(task) = self.running.remove(&span) else { return };
        io.end(span, ending);
        task.reply(answer, io);
        if let Some(next) = self.queue.pop_front() {
            self.start(next, io);
        }
    }

    pub(crate) fn heap(&self) -> usize {
        (self.running.len() + self.queue.len()) * size_of::<Task>()
    }
}
