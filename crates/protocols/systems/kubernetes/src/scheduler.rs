//! kube-scheduler: binds each new pod to a node.
//!
//! A node is feasible if it is ready, is not cordoned, and has room for the pod's requests. Actual usage plays
//! no part. Among those nodes, the scheduler spreads the pods of one owner, and then prefers the least allocated.
//!
//! See Kubernetes' `pkg/scheduler/apis/config/v1/default_plugins.go` for the scheduler's plugins and their
//! weights.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::small::{self, Map, Set};
use netsplit_sim::view::Text;

use crate::client::ApiClient;
use crate::member::{Component, Context, LEADER_LEASE, Timer};
use crate::message::{Message, Write};
use crate::objects::{Key, Objects, Pod, Scope};
use crate::topology::Topology;

/// The default of a kubelet's `maxPods`.
const MAX_PODS: u32 = 110;

#[derive(Clone, Copy, Default)]
struct Load {
    pods: u32,
    cpu: u64,
    memory: u64,
}

/// The pod counts and requested resources on each node.
#[derive(Default)]
pub(crate) struct Allocation {
    loads: Map<NodeId, Load>,
    /// The number of active pods, by their owner and their node.
    siblings: Map<(Key, NodeId), u32>,
}

impl Allocation {
    pub fn add(&mut self, pod: &Pod, node: NodeId) {
        let load = self.loads.get_or_insert_with(node, Load::default);
        load.pods += 1;
        load.cpu += u64::from(pod.template.cpu_request);
        load.memory += u64::from(pod.template.memory_request);
        *self.siblings.get_or_insert_with((pod.owner, node), || 0) += u32::from(pod.is_active());
    }

    /// Returns the best node for `pod`, if it fits on any.
    pub fn choose(&self, pod: &Pod, objects: &Objects) -> Option<NodeId> {
        let scores = objects.nodes.values().filter(|node| node.is_schedulable()).filter_map(|node| {
            let load = self.loads.get(&node.id).copied().unwrap_or_default();
            let fits = load.pods < MAX_PODS
                && load.cpu + u64::from(pod.template.cpu_request) <= u64::from(node.cpu)
                && load.memory + u64::from(pod.template.memory_request) <= u64::from(node.memory);
            let siblings = self.siblings.get(&(pod.owner, node.id)).copied().unwrap_or(0);
            fits.then_some((siblings, load.cpu, node.id))
        });
        scores.min().map(|(.., node)| node)
    }
}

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
    pub fn new(topology: &Arc<Topology>) -> Self {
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
            let Some(node) = allocation.choose(&pod, &self.client.cache) else {
                self.unschedulable.add(uid);
                if !already_reported.contains(&uid) {
                    ctx.notable(|| pod.meta.text("kubernetes-unschedulable"));
                }
                continue;
            };
            ctx.note(|| pod.meta.text("kubernetes-binds").with("node", node));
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
        if self.client.receive(message, ctx).is_some_and(|done| !self.client.is_awaiting(done.tag)) {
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

    fn heap(&self) -> usize {
        self.client.heap()
    }
}
