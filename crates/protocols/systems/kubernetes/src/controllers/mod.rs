//! kube-controller-manager: the controllers, and the cache and work queue that they share.
//!
//! A change to an object queues the tasks that depend on it. A task compares the desired state with the cached
//! state and makes one round of writes. It runs again once the cache shows the outcome of those writes.

mod autoscaler;
mod budget;
mod deployment;
mod endpoints;
mod nodes;
mod replica_set;
mod stateful_set;
mod status;

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

pub(crate) use budget::budget_status;
pub(crate) use endpoints::endpoints_of;

use crate::client::{ApiClient, Transition};
use crate::member::{Component, Context, LEADER_LEASE, Timer};
use crate::message::{Message, Write};
use crate::objects::{Key, Kind, Object, Scope};
use crate::params::PlantedBug;
use crate::rules::AUTOSCALER_PERIOD;
use crate::spec::Policy;
use crate::topology::Topology;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Task {
    /// Reconciles an object.
    Sync(Key),
    /// Updates the status of a ReplicaSet.
    ReportStatus(Key),
}

#[derive(Clone, Debug)]
pub(crate) struct ControllerManager {
    topology: Arc<Topology>,
    pub client: ApiClient<Task>,
    pub monitor: nodes::NodeMonitor,
    autoscaling: autoscaler::Autoscaling,
    queue: Set<Task>,
    /// The revision of the last change that queued a task.
    pub changed_at: u64,
    /// The earliest timer that is set for each task.
    requeue_at: Map<Task, Nanos>,
    /// When each pod became ready, by UID, if this process saw it happen.
    ready_since: Map<u64, Nanos>,
    /// When each rollout last made progress.
    progressed_at: Map<Key, Nanos>,
    /// The number of the latest pod that this process created for each ReplicaSet.
    last_pod_numbers: Map<Key, u32>,
}

impl ControllerManager {
    pub(crate) fn new(topology: &Arc<Topology>) -> Self {
        Self {
            topology: Arc::clone(topology),
            client: ApiClient::new(topology, Scope::Everything),
            monitor: nodes::NodeMonitor::default(),
            autoscaling: autoscaler::Autoscaling::default(),
            queue: Set::new(),
            changed_at: 0,
            requeue_at: Map::new(),
            ready_since: Map::new(),
            progressed_at: Map::new(),
            last_pod_numbers: Map::new(),
        }
    }

    /// Whether the controllers have nothing left to do about the objects in their cache.
    pub(crate) fn is_idle(&self) -> bool {
        self.queue.is_empty() && self.client.awaited_writes() == 0
    }

    fn lead(&mut self, ctx: &mut Context<'_>) {
        self.client.start(ctx);
        self.queue.extend(self.client.cache.workloads.keys().map(|key| (Task::Sync(*key), ())));
        ctx.set_timer(0, Timer::Tick);
        ctx.set_timer(AUTOSCALER_PERIOD, Timer::CollectMetrics);
    }

    fn update(&mut self, task: Task, object: impl Into<Object>, ctx: &mut Context<'_>) {
        let mut object = object.into();
        if self.topology.config.broken == PlantedBug::NoResourceVersion {
            object.meta_mut().version = 0;
        }
        self.client.write(task, Write::Update(object), ctx);
    }

    fn requeue_after(&mut self, task: Task, delay: Nanos, ctx: &mut Context<'_>) {
        let at = ctx.elapsed() + delay;
        if self.requeue_at.get(&task).is_none_or(|earliest| at < *earliest) {
            self.requeue_at.insert(task, at);
            ctx.set_timer(delay, Timer::Requeue(task, at));
        }
    }

    fn observe(&mut self, Transition { old, new }: Transition, now: Nanos) {
        match (&old, &new) {
            (_, Some(Object::Lease(lease))) if lease.meta.key.node() != self.topology.api => {
                self.record_heartbeat(lease.meta.key.node(), now);
            }
            (None, Some(Object::Node(node))) => self.record_heartbeat(node.id, now),
            (Some(Object::Node(old)), Some(Object::Node(node))) if node.is_ready && !old.is_ready => {
                self.record_heartbeat(node.id, now);
            }
            (Some(Object::Pod(old)), Some(Object::Pod(pod)))
                if pod.status.is_ready && !old.status.is_ready =>
            {
                self.ready_since.insert(pod.meta.uid, now);
            }
            (Some(Object::Pod(pod)), None) => {
                self.ready_since.remove(&pod.meta.uid);
            }
            _ => {}
        }
        for object in [old, new].iter().flatten() {
            self.queue_dependents(object);
        }
    }

    fn queue_dependents(&mut self, object: &Object) {
        let cache = &self.client.cache;
        let mut keys = Vec::new();
        match object {
            Object::Pod(pod) => {
                keys.extend([pod.owner, pod.workload]);
                keys.extend(pod.node.map(|node| Key::of_node(Kind::Node, node)));
                let services =
                    cache.services.values().filter(|service| service.selects(&pod.meta, &pod.template));
                keys.extend(services.map(|service| service.meta.key));
                keys.extend(
                    cache
                        .budgets
                        .values()
                        .filter(|budget| budget.protects(pod))
                        .map(|budget| budget.meta.key),
                );
            }
            Object::ReplicaSet(set) => keys.extend([set.meta.key, set.workload]),
            Object::Workload(workload) => keys.extend(cache.budgets.keys().chain([&workload.meta.key])),
            Object::Node(_) | Object::Service(_) | Object::Budget(_) => keys.push(object.meta().key),
            Object::Lease(_) | Object::Autoscaler(_) => {}
        }
        if !keys.is_empty() {
            self.changed_at = cache.revision;
        }
        self.queue.extend(keys.into_iter().map(|key| (Task::Sync(key), ())));
    }

    /// Whether a task has to wait for earlier writes. For a ReplicaSet, these are its *expectations*: if it did
    /// not wait, it would count pods in a cache that lacks the ones that it has just created.
    fn must_wait(&self, task: Task) -> bool {
        let ignores_expectations = self.topology.config.broken == PlantedBug::NoExpectations;
        match task {
            Task::Sync(key) if key.kind() == Kind::ReplicaSet && ignores_expectations => {
                self.client.is_writing(task)
            }
            Task::Sync(key) if key.kind() == Kind::Workload => {
                let mut sets = self.client.cache.replica_sets.values().filter(|set| set.workload == key);
                self.client.is_awaiting(task)
                    || sets.any(|set| self.client.is_awaiting(Task::Sync(set.meta.key)))
            }
            _ => self.client.is_awaiting(task),
        }
    }

    /// Runs the queued tasks in key order, which puts a ReplicaSet before its Deployment.
    fn run_tasks(&mut self, ctx: &mut Context<'_>) {
        while let Some(task) = self.next_task() {
            self.queue.remove(&task);
            match task {
                Task::ReportStatus(key) => self.report_replica_set(key, ctx),
                Task::Sync(key) => self.sync(key, ctx),
            }
        }
    }

    fn next_task(&self) -> Option<Task> {
        self.queue.keys().copied().find(|task| !self.must_wait(*task))
    }

    fn sync(&mut self, key: Key, ctx: &mut Context<'_>) {
        match self.client.cache.get(key) {
            Some(Object::Workload(workload)) => {
                match workload.policy {
                    Policy::Deployment { .. } => self.sync_deployment(&workload, ctx),
                    Policy::StatefulSet { is_parallel, update, .. } => {
                        self.sync_stateful_set(&workload, is_parallel, update, ctx)
                    }
                }
                self.report_workload(&workload, ctx);
            }
            Some(Object::ReplicaSet(set)) => self.sync_replica_set(&set, ctx),
            Some(Object::Service(service)) => self.sync_endpoints(&service, ctx),
            Some(Object::Budget(budget)) => self.sync_budget(&budget, ctx),
            Some(Object::Autoscaler(autoscaler)) => self.apply_recommendation(&autoscaler, ctx),
            _ if key.kind() == Kind::Node => self.sync_node(key, ctx),
            _ => {}
        }
    }
}

impl Component for ControllerManager {
    fn start(&mut self, ctx: &mut Context<'_>) {
        if ctx.incarnation() == 0 {
            self.lead(ctx);
        } else {
            ctx.note(|| Text::new("kubernetes-awaits-leadership"));
            ctx.set_timer(LEADER_LEASE, Timer::Elected);
        }
    }

    fn receive(&mut self, _: NodeId, message: Message, ctx: &mut Context<'_>) {
        if let Message::Metrics(usage) = message {
            self.autoscaling.usage.extend(usage);
        } else if let Some(done) = self.client.receive(message, ctx) {
            self.queue.add(done.tag);
            self.run_tasks(ctx);
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::Elected => self.lead(ctx),
            Timer::Client(timer) => {
                for transition in self.client.timer(timer, ctx) {
                    self.observe(transition, ctx.elapsed());
                }
            }
            Timer::Tick => {
                self.monitor_nodes(ctx);
                ctx.set_timer(nodes::MONITOR_PERIOD, Timer::Tick);
            }
            Timer::Requeue(task, at) if self.requeue_at.get(&task) == Some(&at) => {
                self.requeue_at.remove(&task);
                self.queue.add(task);
            }
            Timer::CollectMetrics => self.collect_metrics(ctx),
            Timer::Autoscale => self.autoscale(ctx),
            _ => {}
        }
        self.run_tasks(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        self.client.connection_lost(peer, ctx);
    }

    fn digest(&self) -> u64 {
        self.client.digest()
    }

    fn heap_bytes(&self) -> usize {
        let per_pod = (self.ready_since.len() + self.autoscaling.usage.len()) * size_of::<(u64, Nanos)>();
        self.client.heap_bytes() + per_pod + self.monitor.health.len() * size_of::<nodes::NodeHealth>()
    }
}
