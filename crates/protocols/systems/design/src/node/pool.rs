//! A node's workers and cores, and the limits that decide which tasks get them.
//!
//! A node cannot tell that a caller has stopped waiting, so it processes every task that it has accepted, unless a load
//! balancer cancels it or it has a deadline. On a Kubernetes worker node, each pod's container is an instance.
//!
//! A fractional CPU limit works like a CFS quota: work runs at full speed, and its core is then throttled for as long
//! as it takes to keep the average.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_parts::proxy::Notice;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw::Purpose;
use netsplit_sim::history::Cause;
use netsplit_sim::telemetry::Exchange;
use netsplit_sim::time::{Nanos, nanos_from_f64};

use super::rate_limit::{Buckets, RateLimit};
use super::slots::{Occupancy, Slots};
use super::task::{ReplyTo, Task};
use super::{Io, Timer};
use crate::endpoint::{Endpoint, EndpointId, EndpointNames};
use crate::ledger::span::{Action, Ending, Span, SpanKind};
use crate::ledger::{Gauged, Report};
use crate::message::{Answer, Ask, DEADLINE_UNIT, Order};
use crate::params::{RateLimitBy, ServiceConfig};

const WORK: Purpose = Purpose::named("design.work");

/// The settings for the tasks of one endpoint.
#[derive(Clone, Debug)]
struct Handler {
    endpoint: EndpointId,
    work: Distribution,
    /// The endpoint's own limit, and under the id 0 the one that all endpoints share.
    rate_limits: Vec<(EndpointId, RateLimit)>,
}

/// One running copy of the application.
#[derive(Clone, Debug)]
struct Instance {
    /// Tells it from an earlier container with the same key.
    number: u32,
    /// Its container's key, or `None` if it is the node's own process.
    container: Option<u64>,
    workers: Slots<Task>,
    /// Its queue has the spans of tasks that hold a worker. Both queues are sorted by span.
    cores: Slots<u64>,
    buckets: Buckets,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Pool {
    /// The workers of each instance.
    workers: u32,
    /// For this and the next two, 0 means no limit.
    queue_limit: u32,
    max_queue_wait: Nanos,
    cpu: f64,
    /// The first one also gets the tasks that name no endpoint of this part.
    handlers: Arc<[Handler]>,
    limits_each_client: bool,
    /// Whether the tasks are messages from a queue.
    consumes: bool,
    /// The tasks that hold a worker, by span.
    running: BTreeMap<u64, Task>,
    instances: Vec<Instance>,
    instances_started: u32,
    tasks_started: u64,
    /// The sum of those tasks' processing times.
    total_work: Nanos,
    /// The member to which containers report their CPU time.
    reports_cpu_to: Option<u32>,
}

impl Pool {
    pub(crate) fn new(workers: u32, queue_limit: u32, work: Distribution) -> Self {
        let handlers = Arc::new([Handler { endpoint: 0, work, rate_limits: Vec::new() }]);
        let mut pool = Self { workers, queue_limit, handlers, ..Self::default() };
        pool.add_instance(None);
        pool
    }

    pub(crate) fn of_service(config: &ServiceConfig, endpoints: &[Endpoint], names: &EndpointNames) -> Self {
        let handler = |Endpoint { name, config, .. }: &Endpoint| {
            let (endpoint, limit) = (names.id(name), RateLimit::new(config.rate_limit, config.burst));
            let rate_limits = limit.map(|limit| (endpoint, limit)).into_iter().collect();
            Handler { endpoint, work: config.work.clone(), rate_limits }
        };
        let ServiceConfig { workers, queue_limit, max_queue_wait, cpu, .. } = *config;
        let mut pool = Self { workers, queue_limit, max_queue_wait, cpu, ..Self::default() };
        pool.handlers = endpoints.iter().map(handler).collect();
        pool.limits_each_client = config.rate_limit_by == RateLimitBy::Client;
        pool.add_instance(None);
        pool.with_rate_limit(RateLimit::new(config.rate_limit, config.burst))
    }

    /// Adds a limit that all endpoints share.
    pub(super) fn with_rate_limit(mut self, limit: Option<RateLimit>) -> Self {
        for handler in Arc::make_mut(&mut self.handlers) {
            handler.rate_limits.extend(limit.map(|limit| (0, limit)));
        }
        self
    }

    /// Makes this the pool of a consumer. It rejects nothing, because the consumer limits what it fetches.
    pub(crate) fn consuming(self) -> Self {
        Self { consumes: true, queue_limit: 0, max_queue_wait: 0, ..self }
    }

    /// Makes this the pool of a Kubernetes worker node, which has no workers until a container starts.
    pub(crate) fn in_containers(self, reports_cpu_to: Option<u32>) -> Self {
        Self { instances: Vec::new(), reports_cpu_to, ..self }
    }

    pub(crate) fn add_instance(&mut self, container: Option<u64>) {
        self.instances_started += 1;
        let (workers, cores) = (Slots::new(self.workers), Slots::new(self.cpu.ceil() as u32));
        let number = self.instances_started;
        self.instances.push(Instance { number, container, workers, cores, buckets: Buckets::default() });
    }

    /// Fails the tasks of a container that has exited.
    pub(crate) fn remove_container(&mut self, key: u64, io: &mut Io<'_, '_>) {
        let Some(index) = self.instance_of(Some(key)) else { return };
        let mut lost: Vec<Task> =
            self.running.values().filter(|task| task.container() == Some(key)).copied().collect();
        lost.extend(self.instances.remove(index).workers.queue);
        for task in &lost {
            self.running.remove(&task.span);
            task.reject(Ending::Crashed, Cause::Refused, io);
        }
        self.report_cores(io);
    }

    pub(super) fn containers(&self) -> impl Iterator<Item = Option<u64>> {
        self.instances.iter().map(|instance| instance.container)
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
        &self.handlers[0].work
    }

    pub(crate) fn total_work(&self) -> Nanos {
        self.total_work
    }

    pub(crate) fn cores(&self) -> Occupancy {
        self.instances.iter().map(|instance| instance.cores.occupancy()).sum()
    }

    /// Visits each token bucket that has been used, with its client and its endpoint. Either is 0 if all share the bucket.
    pub(crate) fn visit_buckets(&self, now: Nanos, visit: &mut dyn FnMut(u64, EndpointId, Occupancy)) {
        for (index, handler) in self.handlers.iter().enumerate() {
            for limit in handler.rate_limits.iter().filter(|(endpoint, _)| index == 0 || *endpoint != 0) {
                for instance in &self.instances {
                    for (client, level) in instance.buckets.levels(*limit, now) {
                        visit(client, limit.0, level);
                    }
                }
            }
        }
    }

    pub(crate) fn busy(&self) -> u32 {
        self.running.len() as u32
    }

    pub(crate) fn queued(&self) -> u32 {
        self.instances.iter().map(|instance| instance.workers.queue.len() as u32).sum()
    }

    pub(crate) fn queue_limit(&self) -> u32 {
        self.queue_limit * self.instances()
    }

    pub(crate) fn has_room(&self) -> bool {
        self.instances.iter().any(|instance| self.has_room_in(instance))
    }

    fn has_room_in(&self, instance: &Instance) -> bool {
        self.queue_limit == 0 || instance.workers.queue.len() < self.queue_limit as usize
    }

    pub(crate) fn admit(&mut self, ask: Ask, order: Order, reply_to: ReplyTo, io: &mut Io<'_, '_>) {
        let (is_delegated, attempt) = (reply_to.is_delegated(), reply_to.failed_attempts());
        let action =
            if self.consumes && is_delegated { Action::Consume } else { Action::of(ask, order.is_undo) };
        let span = Span { attempt, ..Span::new(SpanKind::Serve, action, order.id, order.parent) };
        let handler = self.handlers.iter().position(|it| it.endpoint == order.endpoint).unwrap_or(0);
        let (Handler { endpoint, rate_limits, .. }, now) = (&self.handlers[handler], io.ctx.elapsed());
        let span = io.begin(Span { is_background: self.consumes, is_delegated, endpoint: *endpoint, ..span });
        let time_left = u64::from(order.time_left) * DEADLINE_UNIT;
        let deadline = (time_left > 0).then_some(now + time_left);
        let task = Task { span, ask, order, handler, deadline, reply_to, watcher: None };
        io.ctx.count_exchange(Exchange::Request { request: span });
        let Some(index) = self.instance_of(task.container()) else {
            return task.reject(Ending::Refused, Cause::Refused, io);
        };
        let client = if self.limits_each_client { order.client() } else { 0 };
        if !self.consumes && !self.instances[index].buckets.admit(rate_limits, client, now) {
            return task.reject(Ending::RateLimited, Cause::Overload, io);
        }
        let is_waiting = if self.instances[index].workers.try_acquire() {
            !self.start(task, index, io)
        } else if self.has_room_in(&self.instances[index]) {
            self.instances[index].workers.queue.push_back(task);
            true
        } else {
            return task.reject(Ending::Overload, Cause::Overload, io);
        };
        if is_waiting
            && let Some(limit) = [self.max_queue_wait, time_left].into_iter().filter(|it| *it > 0).min()
        {
            io.ctx.set_timer(limit, Timer::Expire(span));
        }
    }

    /// Drops a task if it is still waiting for a worker or a core.
    pub(crate) fn expire(&mut self, span: u64, io: &mut Io<'_, '_>) {
        let has_no_core =
            self.instances.iter().any(|instance| instance.cores.queue.binary_search(&span).is_ok());
        let queued = self.instances.iter_mut().find_map(|instance| {
            let queue = &mut instance.workers.queue;
            queue.remove(queue.binary_search_by_key(&span, |task| task.span).ok()?)
        });
        let Some(task) = queued.or(self.running.get(&span).copied().filter(|_| has_no_core)) else { return };
        let (cause, ending) = if task.has_expired(io) {
            (Cause::Timeout, Ending::DeadlineExceeded)
        } else {
            (Cause::Overload, Ending::Shed)
        };
        if has_no_core {
            self.finish(span, Answer::Failed(cause), ending, io)
        } else {
            task.reject(ending, cause, io)
        }
    }

    /// Gives a task a worker of the instance at `index`. Returns false if it has to wait for a core.
    fn start(&mut self, task: Task, index: usize, io: &mut Io<'_, '_>) -> bool {
        task.report_start(io);
        self.running.insert(task.span, task);
        let cores = &mut self.instances[index].cores;
        let has_core = self.cpu <= 0.0 || cores.try_acquire();
        if has_core {
            self.start_work(&task, index, io)
        } else {
            cores.queue.push_back(task.span)
        }
        has_core
    }

    fn start_work(&mut self, task: &Task, index: usize, io: &mut Io<'_, '_>) {
        self.tasks_started += 1;
        io.report(Report::Dequeued(task.span));
        let work = self.handlers[task.handler].work.sample(io.ctx.draw(WORK, self.tasks_started));
        self.total_work = self.total_work.saturating_add(work);
        if let Some((member, container)) = self.reports_cpu_to.zip(task.container()) {
            io.ctx.signal_member(member, Notice::CpuUsed { container, time: work }.encode(), None);
        }
        if self.cpu > 0.0 {
            let with_throttling = nanos_from_f64(work as f64 * self.cpu.ceil() / self.cpu);
            io.ctx.start_work(with_throttling, Timer::CoreFree(self.instances[index].number));
        }
        io.ctx.start_work(work, Timer::WorkDone(task.span));
        self.report_cores(io);
    }

    pub(crate) fn release_core(&mut self, instance: u32, io: &mut Io<'_, '_>) {
        let Some(index) = self.instances.iter().position(|other| other.number == instance) else { return };
        match self.instances[index].cores.release().map(|span| self.running[&span]) {
            Some(next) => self.start_work(&next, index, io),
            None => self.report_cores(io),
        }
    }

    fn report_cores(&self, io: &mut Io<'_, '_>) {
        if self.cpu > 0.0 {
            io.report(Report::Busy(Gauged::Cores, self.cores().busy));
        }
    }

    /// Tells `member` when its latest task for `order` has a worker.
    pub(crate) fn watch(&mut self, order: Order, member: u32, number: u64, io: &mut Io<'_, '_>) {
        let watcher = Some((member, number));
        let mut queued =
            self.instances.iter_mut().flat_map(|instance| instance.workers.queue.iter_mut().rev());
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
        let mut queues = self.instances.iter_mut().map(|instance| &mut instance.workers);
        if let Some(task) = queues.find_map(|queue| queue.withdraw(|task| task.order == order)) {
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
        task.finish(answer, ending, io);
        let index = self.instance_of(task.container()).expect("a running task has an instance");
        let Instance { workers, cores, .. } = &mut self.instances[index];
        if let Ok(position) = cores.queue.binary_search(&span) {
            cores.queue.remove(position);
        }
        if let Some(next) = workers.release() {
            self.start(next, index, io);
        }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        (self.busy() + self.queued()) as usize * size_of::<Task>()
            + self.instances.len() * size_of::<Instance>()
    }
}
