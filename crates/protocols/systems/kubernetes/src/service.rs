//! The entry point through which users reach the Service.
//!
//! Like ingress-nginx with its default `retry-non-idempotent: false`, it does not resend a write that a pod may have
//! received.

use std::sync::Arc;

use netsplit_parts::client::{Answer, Request, next_number};
use netsplit_parts::host::Envelope;
use netsplit_parts::proxy::Header;
use netsplit_sim::history::Cause;
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, digest, draw};

use crate::client::ApiClient;
use crate::member::{Component, Context, Timer};
use crate::message::{Call, Message};
use crate::objects::Scope;
use crate::params::Entry;
use crate::proxy::Proxy;
use crate::topology::Topology;
use crate::worker::CONNECTION_REFUSED;

pub(crate) const HEALTH_CHECK_INTERVAL: Nanos = 5 * SECOND;
/// A worker gets no requests once it has missed this many health checks.
pub(crate) const UNHEALTHY_THRESHOLD: u32 = 2;

/// A request that is waiting for a pod's response.
#[derive(Clone, Copy, Debug)]
struct OpenRequest {
    request: Request,
    worker: NodeId,
    may_retry: bool,
    timeout: netsplit_sim::node::TimerId,
}

#[derive(Clone, Debug)]
pub(crate) struct ServiceEntry {
    topology: Arc<Topology>,
    pub client: ApiClient<()>,
    pub proxy: Proxy,
    pub succeeded: u64,
    /// The requests that were refused or timed out.
    pub failed: u64,
    open: Map<u64, OpenRequest>,
    last_call: u64,
    /// The number of health checks that each worker has not answered, with [`Entry::NodePort`].
    unanswered_checks: Map<NodeId, u32>,
    /// The workers that have sent nothing since their connection was lost, so that a request needs a new one.
    disconnected: Vec<NodeId>,
}

impl ServiceEntry {
    pub(crate) fn new(topology: &Arc<Topology>) -> Self {
        Self {
            topology: Arc::clone(topology),
            client: ApiClient::new(topology, Scope::Services),
            proxy: Proxy::default(),
            succeeded: 0,
            failed: 0,
            open: Map::new(),
            last_call: 0,
            unanswered_checks: Map::new(),
            disconnected: Vec::new(),
        }
    }

    /// Returns whether a worker still passes the health checks of [`Entry::NodePort`].
    pub(crate) fn is_in_rotation(&self, worker: NodeId) -> bool {
        self.unanswered_checks.get(&worker).is_some_and(|count| *count <= UNHEALTHY_THRESHOLD)
    }

    /// Chooses a worker and, unless its kube-proxy will do so, a pod. A retry avoids the worker that failed.
    fn route(&mut self, failed_worker: Option<NodeId>) -> Option<(NodeId, Option<u64>)> {
        let mut targets: Vec<_> = match (self.topology.config.entry, failed_worker) {
            (Entry::Ingress, None) => {
                return self.proxy.pick().map(|endpoint| (endpoint.node, Some(endpoint.uid)));
            }
            (Entry::Ingress, Some(_)) => {
                self.proxy.endpoints.iter().map(|endpoint| (endpoint.node, Some(endpoint.uid))).collect()
            }
            (Entry::NodePort, _) => {
                let healthy = self.unanswered_checks.keys().filter(|worker| self.is_in_rotation(**worker));
                healthy.map(|worker| (*worker, None)).collect()
            }
        };
        if targets.iter().any(|(worker, _)| Some(*worker) != failed_worker) {
            targets.retain(|(worker, _)| Some(*worker) != failed_worker);
        }
        targets.get(draw::below(draw::mix(self.last_call), targets.len() as u32) as usize).copied()
    }

    fn forward(&mut self, request: Request, failed_worker: Option<NodeId>, ctx: &mut Context<'_>) {
        let Some((worker, pod)) = self.route(failed_worker) else {
            ctx.note(|| Text::new("kubernetes-no-endpoints"));
            return self.reply(&request, Answer::Refused(Cause::Unavailable), ctx);
        };
        self.last_call = next_number(self.last_call, ctx.incarnation());
        let retry_after = self.topology.config.retry_after;
        let may_retry = retry_after > 0 && failed_worker.is_none();
        let is_write = Header::of(&request.operation).is_write;
        let limit = if may_retry && !is_write { retry_after } else { self.topology.request_timeout };
        let call = Call { id: self.last_call, operation: request.operation };
        ctx.send_within(worker, Envelope::Server(Message::PodRequest { call, pod }), limit);
        let timeout = ctx.set_timer(limit, Timer::CallTimeout(call.id));
        self.open.insert(call.id, OpenRequest { request, worker, may_retry, timeout });
    }

    /// Ends an attempt. `was_refused` says that no pod can have received it.
    fn finish(&mut self, call: u64, answer: Answer, was_refused: bool, ctx: &mut Context<'_>) {
        let Some(open) = self.open.remove(&call) else { return };
        ctx.cancel(open.timeout);
        let is_safe = was_refused || !Header::of(&open.request.operation).is_write;
        if open.may_retry && is_safe && !matches!(answer, Answer::Ok(_)) {
            self.forward(open.request, Some(open.worker), ctx);
        } else {
            self.reply(&open.request, answer, ctx);
        }
    }

    fn reply(&mut self, request: &Request, answer: Answer, ctx: &mut Context<'_>) {
        match answer {
            Answer::Ok(_) => self.succeeded += 1,
            _ => self.failed += 1,
        }
        request.reply(answer, ctx);
    }

    fn check_workers(&mut self, ctx: &mut Context<'_>) {
        for worker in self.topology.workers() {
            *self.unanswered_checks.get_or_insert_with(worker, || 0) += 1;
            ctx.send_within(worker, Envelope::Server(Message::HealthCheck), HEALTH_CHECK_INTERVAL);
        }
        ctx.set_timer(HEALTH_CHECK_INTERVAL, Timer::HealthCheck);
    }
}

impl Component for ServiceEntry {
    fn start(&mut self, ctx: &mut Context<'_>) {
        self.client.start(ctx);
        self.proxy = Proxy::new(&self.client.cache);
        if self.topology.config.entry == Entry::NodePort {
            self.check_workers(ctx);
        }
    }

    fn request(&mut self, request: Request, ctx: &mut Context<'_>) {
        self.forward(request, None, ctx);
    }

    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        self.disconnected.retain(|worker| *worker != from);
        match message {
            Message::PodResponse { call, answer } => {
                self.finish(call, answer, answer == CONNECTION_REFUSED, ctx)
            }
            Message::HealthCheck => {
                self.unanswered_checks.insert(from, 0);
            }
            message => {
                self.client.receive(message, ctx);
            }
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::Client(timer) => {
                self.client.timer(timer, ctx);
                self.proxy.observe(&self.client.cache, self.topology.config.proxy_delay, ctx);
            }
            Timer::ProxySync => {
                self.proxy.sync();
                ctx.note(|| Text::new("kubernetes-routes").with("count", self.proxy.endpoints.len() as u64));
            }
            Timer::CallTimeout(call) => self.finish(call, Answer::Unknown(Cause::Timeout), false, ctx),
            Timer::HealthCheck => self.check_workers(ctx),
            _ => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        self.client.connection_lost(peer, ctx);
        let was_refused = self.disconnected.contains(&peer);
        if !was_refused {
            self.disconnected.push(peer);
        }
        let calls: Vec<u64> =
            self.open.iter().filter(|(_, open)| open.worker == peer).map(|(call, _)| *call).collect();
        for call in calls {
            self.finish(call, Answer::Unknown(Cause::Refused), was_refused, ctx);
        }
    }

    fn digest(&self) -> u64 {
        digest::of(&[self.client.digest(), self.succeeded, self.failed, self.last_call])
    }

    fn heap_bytes(&self) -> usize {
        self.client.heap_bytes() + self.open.len() * size_of::<OpenRequest>()
    }
}
