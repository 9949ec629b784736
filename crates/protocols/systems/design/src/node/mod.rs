//! [`Process`]: a node of the front, which dispatches each event to its kind of part.
//!
//! `execution` runs the steps of a request's endpoint, and `slots` limits the workers, cores and connections.

pub(crate) mod api;
pub(crate) mod bridge;
pub(crate) mod cache;
pub(crate) mod caller;
pub(crate) mod cdn;
pub(crate) mod connections;
mod coordinator;
mod disk;
pub(crate) mod error_handler;
mod execution;
pub(crate) mod global_balancer;
mod guards;
pub(crate) mod listener;
mod lru;
pub(crate) mod outbox;
pub(crate) mod pool;
pub(crate) mod program;
mod rate_limit;
pub(crate) mod route;
pub(crate) mod service;
pub(crate) mod sessions;
pub(crate) mod slots;
mod task;
pub(crate) mod users;

use std::num::NonZeroU32;

use netsplit_parts::proxy::Notice;
use netsplit_sim::composite::{self, Composite, Host, Input, JobId, Words};
use netsplit_sim::core::Core;
use netsplit_sim::history::{Cause, Outcome};
use netsplit_sim::node::{Action, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Body, ClusterView, Detail, Item, NodeView, WorkQueue};
use netsplit_sim::watch::Violation;
use netsplit_sim::{Ctx, Node, NodeId, digest};

use crate::ledger::span::{Ending, Span};
use crate::ledger::{Ledger, Report};
use crate::message::{Answer, Ask, Order, Stored, Wire};
use crate::report::Run;
use crate::{PURGE, scene};
use caller::{Caller, IdleInTransaction};
use connections::PoolId;
use pool::Pool;
use service::Service;
use slots::Occupancy;
use task::ReplyTo;

/// The position of the node in the ids of requests and spans.
pub(crate) const NODE_SHIFT: u32 = 44;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Timer {
    /// The next request is due, unless the traffic has changed since the schedule with this number was made.
    Arrival(u32),
    /// The attempt with this ticket times out.
    Deadline(u64),
    /// The backoff with this span ends.
    Retry(u64),
    /// A worker has done its own work for the task with this span.
    WorkDone(u64),
    /// A core of the instance with this number is free again.
    CoreFree(u32),
    /// The task with this span is dropped unless its work has started.
    Expire(u64),
    /// The wait for a connection with this span times out.
    PoolTimeout(u64),
    /// A global balancer checks its regions.
    HealthCheck,
    /// The check with this ticket times out.
    HealthCheckTimeout(u64),
    /// An autoscaler is due. It runs after the event, so the node does nothing.
    Autoscale,
    /// A service that the node calls now has this many instances.
    Scaled {
        part: u8,
        instances: u32,
    },
    /// The same, for the node that this one hosts in a member: a load balancer, or a queue's consumer.
    BackendsScaled {
        member: u32,
        instances: u32,
    },
    /// The outbox relay tries again.
    Relay(outbox::Task),
    /// The coordinator repeats a decision.
    ResendDecision(coordinator::Decision),
    /// The lifetime of the database connection with this id is over.
    ConnectionMaxLifetime(u64),
    ErrorHandler(error_handler::DeliveryId, error_handler::Event),
}

/// A node's access to the simulator and the ledger while it handles an event.
pub(crate) struct Io<'a, 'b> {
    pub ctx: &'a mut Ctx<'b, Process>,
    reports: &'a mut Vec<Report>,
    spans: &'a mut u64,
}

impl Io<'_, '_> {
    /// Returns an id that is unique within the run, given a number that is unique within this process.
    pub(crate) fn unique(&self, number: u64) -> u64 {
        (u64::from(self.ctx.me().0) + 1) << NODE_SHIFT
            | u64::from(self.ctx.incarnation() & 0xfff) << 32
            | number
    }

    pub(crate) fn next_span_id(&mut self) -> u64 {
        *self.spans += 1;
        self.unique(*self.spans)
    }

    /// Opens a span and returns its id.
    pub(crate) fn begin(&mut self, span: Span) -> u64 {
        let id = self.next_span_id();
        self.report(Report::Begin(Span { id, ..span }));
        id
    }

    pub(crate) fn end(&mut self, span: u64, ending: Ending) {
        self.report(Report::End(span, ending));
    }

    pub(crate) fn report(&mut self, report: Report) {
        self.reports.push(report);
    }
}

#[derive(Clone, Debug)]
pub(crate) enum Role {
    Users(users::Users),
    Service(Service),
    Cache(cache::Cache),
    Cdn(cdn::Edge),
    Api(api::Api),
    GlobalBalancer(global_balancer::GlobalBalancer),
    /// The stand-in of a stream processor's source or sink.
    Bridge(bridge::Bridge),
    /// Represents a server of an existing system, so that faults and actions can name it.
    StandIn(listener::Listener),
}

impl Role {
    fn caller(&mut self) -> Option<&mut Caller> {
        match self {
            Self::Users(users) => Some(&mut users.caller),
            Self::Service(service) => Some(&mut service.caller),
            Self::Cdn(edge) => Some(&mut edge.caller),
            Self::GlobalBalancer(edge) => Some(&mut edge.caller),
            Self::Cache(_) | Self::Api(_) | Self::Bridge(_) | Self::StandIn(_) => None,
        }
    }

    pub(crate) fn pool(&self) -> Option<&Pool> {
        match self {
            Self::Service(service) => Some(&service.pool),
            Self::Cache(cache) => Some(&cache.pool),
            Self::Cdn(edge) => Some(&edge.pool),
            Self::GlobalBalancer(edge) => Some(&edge.pool),
            Self::Api(api) => Some(&api.pool),
            Self::Users(_) | Self::Bridge(_) | Self::StandIn(_) => None,
        }
    }

    fn pool_mut(&mut self) -> Option<&mut Pool> {
        match self {
            Self::Service(service) => Some(&mut service.pool),
            Self::Cache(cache) => Some(&mut cache.pool),
            Self::Cdn(edge) => Some(&mut edge.pool),
            Self::GlobalBalancer(edge) => Some(&mut edge.pool),
            Self::Api(api) => Some(&mut api.pool),
            Self::Users(_) | Self::Bridge(_) | Self::StandIn(_) => None,
        }
    }

    /// Returns each instance's pool of connections to `store`.
    pub(crate) fn connection_pools(&self, store: usize) -> Vec<Occupancy> {
        let Self::Service(service) = self else { return Vec::new() };
        let connections = &service.caller.connections;
        let containers = service.pool.containers().filter(|_| connections.size > 0);
        containers.map(|container| connections.occupancy(PoolId { container, store })).collect()
    }

    /// Counts the connections to `store` that transactions hold without using them, in the pool that has the most.
    pub(crate) fn idle_in_transaction(&self, store: usize) -> IdleInTransaction {
        let Self::Service(service) = self else { return IdleInTransaction::default() };
        let pools = service.pool.containers().map(|container| PoolId { container, store });
        pools.map(|pool| service.caller.idle_in_transaction(pool)).max().unwrap_or_default()
    }

    /// Returns true if a deep health check succeeds, which it does while there is room for a request.
    fn is_healthy(&self) -> bool {
        self.pool().is_some_and(Pool::has_room)
    }

    /// Handles a result that may belong to a health check.
    fn checked(&mut self, ticket: u64, has_passed: bool, io: &mut Io<'_, '_>) {
        if let Self::GlobalBalancer(edge) = self {
            edge.checked(ticket, has_passed, io);
        }
    }

    fn scale_routes(&mut self, part: usize, instances: u32) {
        if let Self::GlobalBalancer(edge) = self {
            edge.regions.iter_mut().for_each(|region| region.route.scale(part, instances));
        }
        if let Some(caller) = self.caller() {
            caller.routes.iter_mut().for_each(|route| route.scale(part, instances));
        }
    }

    fn admit(&mut self, ask: Ask, order: Order, reply_to: ReplyTo, io: &mut Io<'_, '_>) {
        if let Some(pool) = self.pool_mut() {
            pool.admit(ask, order, reply_to, io);
        }
    }

    /// Takes a request or a message from a member.
    fn admit_job(&mut self, job: JobId, order: Order, io: &mut Io<'_, '_>) {
        match self {
            Self::Service(Service { error_handler: Some(handler), pool, .. }) => {
                handler.receive(job, order, pool, io)
            }
            _ => self.admit(Ask::Call, order, ReplyTo::Member(job), io),
        }
    }

    fn worked(&mut self, span: u64, io: &mut Io<'_, '_>) {
        let Some(task) = self.pool_mut().and_then(|pool| pool.worked(span, io)) else { return };
        match self {
            Self::Service(service) => service.serve(task, io),
            Self::Cache(cache) => cache.serve(task, io),
            Self::Cdn(edge) => edge.serve(task, io),
            Self::GlobalBalancer(edge) => edge.serve(task, io),
            Self::Api(api) => api.serve(task, io),
            Self::Users(_) | Self::Bridge(_) | Self::StandIn(_) => {}
        }
    }

    /// Passes the calls that have ended to their owners, which may start further calls.
    fn finish_calls(&mut self, io: &mut Io<'_, '_>) {
        while let Some(ended) = self.caller().and_then(Caller::pop_ended) {
            match self {
                Self::Users(users) => users.call_ended(&ended, io),
                Self::Service(service) => service.call_ended(&ended, io),
                Self::Cdn(edge) => edge.call_ended(&ended, io),
                Self::GlobalBalancer(edge) => edge.call_ended(&ended, io),
                Self::Cache(_) | Self::Api(_) | Self::Bridge(_) | Self::StandIn(_) => {}
            }
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Process {
    pub role: Role,
    /// The node's reports during the current event.
    reports: Vec<Report>,
    /// The number of spans that this process has opened.
    spans: u64,
}

impl Process {
    pub(crate) fn new(role: Role) -> Self {
        Self { role, reports: Vec::new(), spans: 0 }
    }

    fn handle(&mut self, ctx: &mut Ctx<'_, Self>, handler: &mut dyn FnMut(&mut Role, &mut Io<'_, '_>)) {
        let mut io = Io { ctx, reports: &mut self.reports, spans: &mut self.spans };
        handler(&mut self.role, &mut io);
        self.role.finish_calls(&mut io);
        if let Some(pool) = self.role.pool() {
            ctx.report_load(pool.busy(), pool.queued());
        }
    }
}

impl Node for Process {
    type Message = Wire;
    type Timer = Timer;
    type Disk = disk::Disk;
    type Watch = ();

    fn start(&mut self, disk: &disk::Disk, ctx: &mut Ctx<'_, Self>) {
        self.handle(ctx, &mut |role, io| match role {
            Role::Users(users) => users.schedule(io),
            Role::Service(service) => service.start(disk, io),
            Role::Cache(cache) => cache.start(io),
            Role::Api(api) => api.start(disk),
            Role::GlobalBalancer(edge) => edge.check_regions(io),
            Role::Cdn(_) | Role::Bridge(_) | Role::StandIn(_) => {}
        });
    }

    fn receive(&mut self, from: NodeId, message: Wire, ctx: &mut Ctx<'_, Self>) {
        self.handle(ctx, &mut |role, io| match message {
            Wire::Request(ask, order) => role.admit(ask, order, ReplyTo::Node(from), io),
            Wire::Response { ticket, answer } => {
                role.checked(ticket, answer.is_ok(), io);
                role.caller().into_iter().for_each(|caller| caller.answered(ticket, answer, io));
            }
            Wire::HealthCheck(ticket) => {
                let answer = if role.is_healthy() { Answer::Done } else { Answer::Failed(Cause::Overload) };
                io.ctx.send(from, Wire::Response { ticket, answer });
            }
            Wire::Session(message) => match role {
                Role::StandIn(listener) => listener.receive(from, message, io),
                _ => role.caller().into_iter().for_each(|caller| caller.session_changed(from, message, io)),
            },
        });
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.handle(ctx, &mut |role, io| match (timer, role) {
            (Timer::WorkDone(span), role) => role.worked(span, io),
            (Timer::CoreFree(instance), Role::Service(service)) => service.pool.release_core(instance, io),
            (Timer::Expire(span), role) => role.pool_mut().into_iter().for_each(|pool| pool.expire(span, io)),
            (Timer::Autoscale, _) => {}
            (Timer::Scaled { part, instances }, role) => role.scale_routes(part.into(), instances),
            (Timer::BackendsScaled { member, instances }, _) => {
                io.ctx.signal_member(member, Notice::InService(instances).encode(), None);
            }
            (Timer::HealthCheck, Role::GlobalBalancer(edge)) => edge.check_regions(io),
            (Timer::HealthCheckTimeout(ticket), role) => role.checked(ticket, false, io),
            (Timer::Arrival(schedule), Role::Users(users)) => users.arrive(schedule, io),
            (Timer::Relay(task), Role::Service(service)) => service.relay_again(task, io),
            (Timer::ResendDecision(decision), Role::Service(service)) => {
                decision.send(&mut service.caller, io)
            }
            (
                Timer::ErrorHandler(id, event),
                Role::Service(Service { error_handler: Some(handler), pool, caller, .. }),
            ) => {
                handler.handle(id, event, pool, caller, io);
            }
            (_, role) => role.caller().into_iter().for_each(|caller| caller.timer(timer, io)),
        });
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        self.handle(ctx, &mut |role, io| {
            match role {
                Role::GlobalBalancer(edge) => edge.connection_lost(peer, io),
                Role::StandIn(listener) => listener.connection_lost(peer),
                _ => {}
            }
            role.caller().into_iter().for_each(|caller| caller.connection_lost(peer, io))
        });
    }

    fn traffic_changed(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.handle(ctx, &mut |role, io| {
            if let Role::Users(users) = role {
                users.schedule(io);
            }
        });
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        match &mut self.role {
            // The server that it stands for performs the action.
            Role::Bridge(_) | Role::StandIn(_) => return action.node.is_some(),
            Role::Cache(cache) if action.id == PURGE => cache.purge(),
            Role::Cdn(edge) if action.id == PURGE => edge.purge(),
            _ => return false,
        }
        ctx.notable(|| netsplit_sim::view::Text::new("design-purged"));
        true
    }

    fn digest(&self) -> u64 {
        let load = self.role.pool().map_or((0, 0), |pool| (pool.busy(), pool.queued()));
        digest::of(&[self.spans, u64::from(load.0), u64::from(load.1)])
    }

    fn heap_bytes(&self) -> usize {
        let own = match &self.role {
            Role::Users(users) => users.caller.heap_bytes(),
            Role::Service(service) => service.heap_bytes(),
            Role::Cache(cache) => cache.heap_bytes(),
            Role::Cdn(edge) => edge.heap_bytes(),
            Role::GlobalBalancer(edge) => edge.caller.heap_bytes(),
            Role::Api(api) => api.heap_bytes(),
            Role::StandIn(listener) => listener.heap_bytes(),
            Role::Bridge(_) => 0,
        };
        own + self.role.pool().map_or(0, Pool::heap_bytes)
    }

    fn observe(&self, _status: &NodeStatus, detail: Detail) -> NodeView {
        let mut view = match &self.role {
            Role::Users(_) => NodeView::new(Body::Client, "role-client"),
            Role::Service(_) => NodeView::new(Body::Backend, "role-design-service"),
            Role::Cache(_) => NodeView::new(Body::Backend, "role-design-cache"),
            Role::Cdn(_) => NodeView::new(Body::Backend, "role-design-cdn"),
            Role::GlobalBalancer(_) => NodeView::new(Body::Backend, "role-design-global-balancer"),
            Role::Api(_) | Role::Bridge(_) | Role::StandIn(_) => {
                NodeView::new(Body::Backend, "role-design-api")
            }
        };
        if let Some(pool) = self.role.pool().filter(|_| detail >= Detail::Card) {
            view.items.push(Item::Queue(WorkQueue {
                in_service: pool.busy(),
                waiting: pool.queued(),
                limit: NonZeroU32::new(pool.queue_limit()),
            }));
        }
        view
    }
}

impl Host for Process {
    type Journal = Ledger;

    fn input(&mut self, input: Input, ctx: &mut Ctx<'_, Self>) {
        self.handle(ctx, &mut |role, io| match input {
            Input::Returned { ticket, outcome, value } => {
                role.checked(ticket, matches!(outcome, Outcome::Ok(_)), io);
                role.caller().into_iter().for_each(|caller| caller.returned(ticket, outcome, value, io));
            }
            Input::Job { id, body } => match body.map(Stored::from) {
                Some(Stored::Order(order)) => role.admit_job(id, order, io),
                // A message that was in the queue when the run started, and so belongs to no user's request.
                _ if role.pool().is_some_and(Pool::consumes) => {
                    let order = Order { id: io.next_span_id(), is_write: true, ..Order::default() };
                    role.admit_job(id, order, io);
                }
                _ => io.ctx.finish_job(id, role.is_healthy()),
            },
        });
    }

    fn container_changed(&mut self, key: u64, is_running: bool, ctx: &mut Ctx<'_, Self>) {
        self.handle(ctx, &mut |role, io| match role {
            Role::Service(service) if is_running => service.pool.add_instance(Some(key)),
            Role::Service(service) => service.container_exited(key, io),
            _ => {}
        });
    }

    fn signaled(
        &mut self,
        member: u32,
        words: Words,
        body: Option<(composite::Body, Nanos)>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        self.handle(ctx, &mut |role, io| match (role, body.map(|(body, _)| Stored::from(body))) {
            (Role::Bridge(bridge), _) => bridge.pass(member, words, body, io),
            (Role::Service(service), Some(Stored::Order(order))) => {
                service.notified(member, Notice::decode(words), order, io);
            }
            _ => {}
        });
    }

    fn record(ledger: &mut Ledger, nodes: &mut [Self], core: &Core) -> Vec<Violation> {
        for (index, (node, state)) in (0..).zip(nodes.iter_mut().zip(&core.nodes)) {
            ledger.check_incarnation(index, state.incarnation, core.now);
            if !node.reports.is_empty() {
                node.reports.drain(..).for_each(|report| ledger.record(report, index, core.now));
            }
        }
        ledger.take_violations(core.now)
    }

    fn after_event(composite: &mut Composite<Self>) {
        crate::autoscaler::run_all(composite);
        listener::update_roles(composite);
        crate::report::NodeCpu::measure_all(composite);
        crate::report::observe(composite);
    }

    fn disable_tracing(ledger: &mut Ledger) {
        ledger.keeps_traces = false;
    }

    fn journal_heap(ledger: &Ledger) -> usize {
        ledger.heap_bytes()
    }

    fn overview_of(composite: &Composite<Self>) -> ClusterView {
        scene::overview(&Run::new(composite))
    }

    fn scene_of(composite: &Composite<Self>, _context: &SceneContext<'_>) -> Scene {
        let run = Run::new(composite);
        run.scene(&|part| run.stats(part))
    }
}
