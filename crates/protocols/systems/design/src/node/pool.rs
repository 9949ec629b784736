//! A node's workers and their first-in, first-out queue.
//!
//! A node cannot tell that a caller has stopped waiting, so it processes every task that it has accepted, unless
//! a load balancer cancels it. On a Kubernetes worker node, each pod's container has its own workers and queue.

use std::collections::{BTreeMap, VecDeque};

use netsplit_parts::proxy::Notice;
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
    /// A load balancer's backend, a queue's consumer or a cluster's worker node.
    Member(JobId),
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Task {
    pub span: u64,
    pub ask: Ask,
    pub order: Order,
    reply_to: ReplyTo,
    /// The member that wants to know when the task gets a worker, and its number for the task.
    watcher: Option<(u32, u64)>,
}

impl Task {
    /// Returns the order for the calls that this task makes.
    pub(crate) fn child_order(&self) -> Order {
        Order { parent: self.span, ..self.order }
    }

    fn container(&self) -> Option<u64> {
        match self.reply_to {
            ReplyTo::Node(_) => None,
            ReplyTo::Member(job) => job.container(),
        }
    }

    fn report_start(&self, io: &mut Io<'_, '_>) {
        if let Some((member, number)) = self.watcher {
            io.ctx.signal_member(member, Notice::Started(number).encode(), None);
        }
    }

    fn reject(&self, ending: Ending, cause: Cause, io: &mut Io<'_, '_>) {
        io.end(self.span, ending);
        self.reply(Answer::Failed(cause), io);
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

/// One running copy of the application.
#[derive(Clone, Debug, Default)]
struct Instance {
    /// Its container's key, or `None` if it is the node's own process.
    container: Option<u64>,
    busy: u32,
    queue: VecDeque<Task>,
}

#[derive(Clone, Debug)]
pub(crate) struct Pool {
    /// The workers of each instance.
    workers: u32,
    /// 0 means no limit.
    queue_limit: u32,
    work: Distribution,
    /// Whether the tasks are messages from a queue.
    consumes: bool,
    /// The tasks that hold a worker, by span.
    running: BTreeMap<u64, Task>,
    instances: Vec<Instance>,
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
            instances: vec![Instance::default()],
            started: 0,
        }
    }

    /// Makes this the pool of a consumer. It rejects nothing, because the consumer limits what it fetches.
    pub(crate) fn consuming(self) -> Self {
        Self { consumes: true, queue_limit: 0, ..self }
    }

    /// Makes this the pool of a Kubernetes worker node, which has no workers until a container starts.
    pub(crate) fn in_containers(self) -> Self {
        Self { instances: Vec::new(), ..self }
    }

    pub(crate) fn add_container(&mut self, key: u64) {
        self.instances.push(Instance { container: Some(key), ..Instance::default() });
    }

    /// Fails the tasks of a container that has exited, and returns them.
    pub(crate) fn remove_container(&mut self, key: u64, io: &mut Io<'_, '_>) -> Vec<Task> {
        let Some(index) = self.instance_of(Some(key)) else { return Vec::new() };
        let mut lost: Vec<Task> =
            self.running.values().filter(|task| task.container() == Some(key)).copied().collect();
        lost.extend(self.instances.remove(index).queue);
        for task in &lost {
            self.running.remove(&task.span);
            task.reject(Ending::Crashed, Cause::Refused, io);
        }
        lost
    }

    fn instance_of(&self, container: Option<u64>) -> Option<usize> {
        self.instances.iter().position(|instance| instance.container == container)
    }

    pub(crate) fn consumes(&self) -> bool {
        self.consumes
    }

    pub(crate) fn instances(&self) -> u32 {
        self.instances.len() as u32
    }

    pub(crate) fn workers(&self) -> u32 {
        self.workers * self.instances()
    }

    /// Returns the distribution of a task's own processing time.
    pub(crate) fn work(&self) -> &Distribution {
        &self.work
    }

    pub(crate) fn busy(&self) -> u32 {
        self.running.len() as u32
    }

    pub(crate) fn queued(&self) -> u32 {
        self.instances.iter().map(|instance| instance.queue.len() as u32).sum()
    }

    pub(crate) fn queue_limit(&self) -> u32 {
        self.queue_limit * self.instances()
    }

    pub(crate) fn has_room(&self) -> bool {
        self.instances.iter().any(|instance| self.has_room_in(instance))
    }

    fn has_room_in(&self, instance: &Instance) -> bool {
        self.queue_limit == 0 || instance.queue.len() < self.queue_limit as usize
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
            watcher: None,
        };
        io.ctx.count_exchange(Exchange::Request(task.span));
        let Some(index) = self.instance_of(task.container()) else {
            return task.reject(Ending::Refused, Cause::Refused, io);
        };
        if self.instances[index].busy < self.workers {
            self.instances[index].busy += 1;
            self.start(task, io);
        } else if self.has_room_in(&self.instances[index]) {
            self.instances[index].queue.push_back(task);
        } else {
            task.reject(Ending::Overload, Cause::Overload, io);
        }
    }

    fn start(&mut self, task: Task, io: &mut Io<'_, '_>) {
        self.started += 1;
        task.report_start(io);
        io.report(Report::Dequeued(task.span));
        io.ctx.start_work(self.work.sample(io.ctx.draw(WORK, self.started)), Timer::Worked(task.span));
        self.running.insert(task.span, task);
    }

    /// Tells `member` when its latest task for `order` has a worker.
    pub(crate) fn watch(&mut self, order: Order, member: u32, number: u64, io: &mut Io<'_, '_>) {
        let watcher = Some((member, number));
        let mut queued = self.instances.iter_mut().flat_map(|instance| instance.queue.iter_mut().rev());
        if let Some(task) = queued.find(|task| task.order == order) {
            task.watcher = watcher;
        } else if let Some(task) = self.running.values().find(|task| task.order == order) {
            Task { watcher, ..*task }.report_start(io);
        }
    }

    /// Returns the spans of the tasks for `order` that hold a worker, oldest first.
    pub(crate) fn running_for(&self, order: Order) -> impl Iterator<Item = u64> {
        self.running.values().filter(move |task| task.order == order).map(|task| task.span)
    }

    /// Drops the oldest queued task for `order`, if there is one.
    pub(crate) fn cancel_queued(&mut self, order: Order, io: &mut Io<'_, '_>) {
        let task = self.instances.iter_mut().find_map(|instance| {
            let index = instance.queue.iter().position(|task| task.order == order)?;
            instance.queue.remove(index)
        });
        if let Some(task) = task {
            task.reject(Ending::Timeout, Cause::Timeout, io);
        }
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
        let index = self.instance_of(task.container()).expect("a running task has an instance");
        match self.instances[index].queue.pop_front() {
            Some(next) => self.start(next, io),
            None => self.instances[index].busy -= 1,
        }
    }

    pub(crate) fn heap(&self) -> usize {
        (self.busy() + self.queued()) as usize * size_of::<Task>()
            + self.instances.len() * size_of::<Instance>()
    }
}
