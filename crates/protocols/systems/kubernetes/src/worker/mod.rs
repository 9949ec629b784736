//! A worker node: its kubelet, its containers and its kube-proxy.
//!
//! The kubelet runs the pods that its cache assigns to this node. It needs the API server only to learn about
//! changes and to report status, so containers keep running, and are still restarted, while it is cut off.
//!
//! See Kubernetes' `pkg/kubelet/kubelet.go` and `pkg/kubelet/apis/config/v1beta1/defaults.go` for the lease
//! interval and back-off limits.

mod container;
mod probes;
mod requests;

use std::sync::Arc;

use netsplit_parts::host::Envelope;
use netsplit_parts::proxy::Notice;
use netsplit_sim::draw::Purpose;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, digest};

pub(crate) use container::{Container, ContainerTimer, RunId};
pub(crate) use probes::ProbeId;
use probes::ProbeResult;

pub(crate) use self::requests::CONNECTION_REFUSED;
use crate::client::ApiClient;
use crate::member::{Component, Context, Timer};
use crate::message::{Call, Message, Write, send};
use crate::objects::{Key, Kind, Node, Phase, Pod, Scope};
use crate::params::Config;
use crate::proxy::Proxy;
use crate::topology::Topology;

const LEASE_OFFSET: Purpose = Purpose::named("lease offset");
const PROXY_DELAY: Purpose = Purpose::named("proxy delay");

/// The object that one of the kubelet's writes is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    Lease,
    Node,
    Pod(u64),
}

#[derive(Clone, Debug)]
pub(crate) struct Worker {
    topology: Arc<Topology>,
    /// The settings, including this node's overrides.
    config: Arc<Config>,
    pub client: ApiClient<Subject>,
    pub proxy: Proxy,
    /// The container of each pod, by the pod's UID.
    pub containers: Map<u64, Container>,
    /// When the API server last confirmed a lease renewal, on this node's monotonic clock.
    pub lease_renewed_at: Nanos,
    is_registered: bool,
}

impl Worker {
    pub(crate) fn new(id: NodeId, topology: &Arc<Topology>, config: Config) -> Self {
        Self {
            topology: Arc::clone(topology),
            config: Arc::new(config),
            client: ApiClient::new(topology, Scope::Worker(id)),
            proxy: Proxy::default(),
            containers: Map::new(),
            lease_renewed_at: 0,
            is_registered: false,
        }
    }

    /// Starts and stops containers to match the cached pods, and reports their status.
    fn sync_pods(&mut self, ctx: &mut Context<'_>) {
        for pod in self.client.cache.pods.values() {
            self.containers.get_or_insert_with(pod.meta.uid, || {
                Container::create(pod, &self.topology, &self.config, ctx)
            });
        }
        self.containers.retain(|uid, container| {
            let pod = self.client.cache.pods.get(&container.pod.meta.key).filter(|pod| pod.meta.uid == *uid);
            if pod.is_none_or(|pod| !pod.is_active()) {
                container.delete(ctx);
            }
            let is_finished = container.status.phase == Phase::Completed;
            let Some(pod) = pod else { return !is_finished };
            let is_outdated = pod.is_active() && pod.status != container.status;
            if (is_finished || is_outdated) && !self.client.is_awaiting(Subject::Pod(*uid)) {
                let write = if is_finished {
                    Write::remove(&pod.meta)
                } else {
                    Write::Update(Pod { status: container.status, ..Pod::clone(pod) }.into())
                };
                self.client.write(Subject::Pod(*uid), write, ctx);
            }
            true
        });
    }

    /// Registers the node once after each start, and corrects a `Ready` condition that says `Unknown`.
    fn sync_node(&mut self, ctx: &mut Context<'_>) {
        if !self.client.is_synced || self.client.is_awaiting(Subject::Node) {
            return;
        }
        let key = Key::of_node(Kind::Node, ctx.me());
        let was_registered = std::mem::replace(&mut self.is_registered, true);
        let write = match self.client.cache.nodes.get(&key) {
            Some(node) if !node.is_ready => {
                ctx.notable(|| Text::new("kubernetes-node-ready").with("node", node.id));
                Some(Write::Update(Node { is_ready: true, ..Node::clone(node) }.into()))
            }
            None if !was_registered => self.topology.initial.get(key).map(Write::Create),
            _ => None,
        };
        if let Some(write) = write {
            self.client.write(Subject::Node, write, ctx);
        }
    }

    /// Passes an event to a container, unless it is meant for an earlier run.
    fn with_container(
        &mut self,
        run: RunId,
        ctx: &mut Context<'_>,
        handle: impl FnOnce(&mut Container, &mut Context<'_>),
    ) {
        let Some(container) = self.containers.get_mut(&run.pod).filter(|container| container.run == run)
        else {
            return;
        };
        let before = container.status;
        handle(container, ctx);
        if container.status != before {
            self.sync_pods(ctx);
        }
    }

    fn forward(&mut self, call: Call, pod: Option<u64>, ctx: &mut Context<'_>) {
        let local = pod.map(|uid| (ctx.me(), uid));
        let target = local.or_else(|| self.proxy.pick().map(|endpoint| (endpoint.node, endpoint.uid)));
        if let Some((node, uid)) = target {
            if node != ctx.me() && !ctx.is_refused_by(node) {
                let message = Envelope::Server(Message::PodRequest { call, pod: Some(uid) });
                return ctx.send_within(node, message, self.topology.request_timeout);
            }
            if let Some(container) = self.containers.get_mut(&uid).filter(|container| container.is_listening)
            {
                return container.accept(call, ctx);
            }
        }
        ctx.note(|| Text::new("kubernetes-refuses"));
        send(self.topology.service, Message::PodResponse { call: call.id, answer: CONNECTION_REFUSED }, ctx);
    }
}

impl Component for Worker {
    fn start(&mut self, ctx: &mut Context<'_>) {
        self.client.start(ctx);
        self.proxy = Proxy::new(&self.client.cache);
        for pod in self.client.cache.pods.values().filter(|pod| pod.status.is_ready) {
            self.containers
                .insert(pod.meta.uid, Container::already_running(pod, &self.topology, &self.config, ctx));
        }
        self.sync_pods(ctx);
        let offset =
            if ctx.incarnation() == 0 { ctx.draw(LEASE_OFFSET, 0) % self.config.lease_interval } else { 0 };
        ctx.set_timer(offset, Timer::Tick);
    }

    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match message {
            Message::PodRequest { call, pod } => self.forward(call, pod, ctx),
            Message::HealthCheck => send(from, Message::HealthCheck, ctx),
            Message::MetricsRequest => {
                let now = ctx.elapsed();
                let usage = self
                    .containers
                    .iter_mut()
                    .filter_map(|(uid, container)| Some((*uid, container.sample_cpu(now)?)));
                send(from, Message::Metrics(usage.collect()), ctx);
            }
            Message::QueryResult(probe) => {
                self.with_container(probe.run, ctx, |container, ctx| {
                    container.finish_probe(probe.kind, probe.check, ProbeResult::Passed, ctx)
                });
            }
            message => match self.client.receive(message, ctx).map(|done| done.tag) {
                Some(Subject::Lease) => self.lease_renewed_at = ctx.elapsed(),
                Some(Subject::Node) => self.sync_node(ctx),
                Some(Subject::Pod(_)) => self.sync_pods(ctx),
                None => {}
            },
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::Client(timer) => {
                self.client.timer(timer, ctx);
                // Each kube-proxy takes between half of the delay and all of it.
                let delay =
                    self.config.proxy_delay - ctx.draw(PROXY_DELAY, 0) % (self.config.proxy_delay / 2 + 1);
                self.proxy.observe(&self.client.cache, delay, ctx);
                self.sync_node(ctx);
                self.sync_pods(ctx);
            }
            Timer::Tick => {
                if !self.client.is_writing(Subject::Lease) {
                    self.client.write(Subject::Lease, Write::RenewLease, ctx);
                }
                ctx.set_timer(self.config.lease_interval, Timer::Tick);
            }
            Timer::ProxySync => self.proxy.sync(),
            Timer::Container(run, timer) => {
                self.with_container(run, ctx, |container, ctx| container.timer(timer, ctx))
            }
            _ => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        self.client.connection_lost(peer, ctx);
    }

    fn notified(&mut self, notice: Notice) {
        if let Notice::CpuUsed { container: pod, time } = notice
            && let Some(container) = self.containers.get_mut(&pod)
        {
            container.requests.cpu_time += time;
        }
    }

    fn digest(&self) -> u64 {
        let containers =
            self.containers.values().map(|container| digest::hashed(&(container.run, container.status)));
        digest::Digest::new().add(self.client.digest()).all(containers).end()
    }

    fn heap_bytes(&self) -> usize {
        let container = |container: &Container| size_of::<Container>() + container.requests.heap_bytes();
        self.client.heap_bytes() + self.containers.values().map(container).sum::<usize>()
    }
}
