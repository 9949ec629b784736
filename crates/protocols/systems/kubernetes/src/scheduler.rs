//! kube-scheduler: binds each new pod to the node that [`crate::placement`] chooses.
//!
//! See Kubernetes' `pkg/scheduler/apis/config/v1/default_plugins.go` for the scheduler's plugins and their
//! weights.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::small::{self, Map, Set};
use netsplit_sim::view::Text;

use crate::client::ApiClient;
use crate::member::{Component, Context, LEADER_LEASE, Timer};
use crate::message::{Message, Status, Write};
use crate::objects::{Object, Pod, Scope};
use crate::placement::{Allocation, Obstacle};
use crate::topology::Topology;

#[derive(Clone, Debug)]
pub(crate) struct Scheduler {
    /// Writes are tagged with the pod's UID.
    pub client: ApiClient<u64>,
    /// Bindings that the cache does not show yet.
    assumed: Map<u64, NodeId>,
    /// The UIDs of the pods that fit on no node.
    pub unschedulable: Set<u64>,
}

impl Scheduler {
    pub(crate) fn new(topology: &Arc<Topology>) -> Self {
        Self {
            client: ApiClient::new(topology, Scope::Scheduling),
            assumed: Map::new(),
            unschedulable: Set::new(),
        }
    }

    fn schedule(&mut self, ctx: &mut Context<'_>) {
        self.assumed.retain(|uid, _| self.client.is_awaiting(*uid));
        let node_of = |pod: &Pod| pod.node.or_else(|| self.assumed.get(&pod.meta.uid).copied());
        let pods = self.client.cache.pods.values();
        let mut queue: Vec<Arc<Pod>> = pods.clone().filter(|pod| node_of(pod).is_none()).cloned().collect();
        let already_reported = std::mem::take(&mut self.unschedulable);
        if queue.is_empty() {
            return;
        }
        let mut allocation = Allocation::default();
        for (pod, node) in pods.filter_map(|pod| Some((pod, node_of(pod)?))) {
            allocation.add(pod, node);
        }
        small::sort_by_key(&mut queue, |pod| pod.meta.uid);
        for pod in queue {
            let uid = pod.meta.uid;
            let node = match allocation.choose(&pod, &self.client.cache) {
                Ok(node) => node,
                Err(obstacle) => {
                    self.unschedulable.add(uid);
                    if !already_reported.contains(&uid) {
                        ctx.notable(|| match obstacle {
                            Obstacle::NoRoom => pod.meta.text("kubernetes-unschedulable"),
                            Obstacle::Rules => pod.meta.text("kubernetes-unschedulable-rules"),
                        });
                    }
                    continue;
                }
            };
            allocation.add(&pod, node);
            self.assumed.insert(uid, node);
            self.client.write(uid, Write::Update(Pod { node: Some(node), ..Pod::clone(&pod) }.into()), ctx);
        }
    }
}

impl Component for Scheduler {
    fn start(&mut self, ctx: &mut Context<'_>) {
        if ctx.incarnation() == 0 {
            self.client.start(ctx);
        } else {
            ctx.note(|| Text::new("kubernetes-awaits-leadership"));
            ctx.set_timer(LEADER_LEASE, Timer::Elected);
        }
    }

    fn receive(&mut self, _: NodeId, message: Message, ctx: &mut Context<'_>) {
        let Some(done) = self.client.receive(message, ctx) else { return };
        if let (Status::Ok, Write::Update(Object::Pod(pod))) = (done.status, &done.write)
            && let Some(node) = pod.node
        {
            ctx.note(|| pod.meta.text("kubernetes-binds").with("node", node));
        }
        if !self.client.is_awaiting(done.tag) {
            self.schedule(ctx);
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::Elected => self.client.start(ctx),
            Timer::Client(timer) => {
                self.client.timer(timer, ctx);
                self.schedule(ctx);
            }
            _ => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        self.client.connection_lost(peer, ctx);
    }

    fn digest(&self) -> u64 {
        self.client.digest()
    }

    fn heap_bytes(&self) -> usize {
        self.client.heap_bytes()
    }
}
