//! The waits for workers that have gone silent, and for containers that are not ready.

use netsplit_parts::narration::Reason;
use netsplit_sim::NodeId;
use netsplit_sim::view::Text;

use super::Cluster;
use crate::objects::{Key, Kind, Node, Phase, Pod};
use crate::worker::Container;

impl Cluster<'_> {
    pub(super) fn node_waits(&self) -> Vec<Reason> {
        let mut waits = Vec::new();
        if self.obstacle().is_none() {
            let mut workers = self.components.topology.workers();
            waits.extend(
                workers.find_map(|it| {
                    self.grace_period(it, Reason::tolerated, Text::new("why-kubernetes-silent"))
                }),
            );
            let mut nodes = self.components.controller.client.cache.nodes.values();
            waits.extend(nodes.find(|node| !node.is_ready).map(|node| self.eviction(node)));
        }
        waits.extend(self.unready_container());
        waits
    }

    /// Counts down to `NotReady`, if a worker that is still `Ready` cannot send heartbeats.
    pub(super) fn grace_period(
        &self,
        worker: NodeId,
        wait: fn(Text) -> Reason,
        text: Text,
    ) -> Option<Reason> {
        let (controller, topology) = (self.components.controller, self.components.topology);
        let node = controller.client.cache.nodes.get(&Key::of_node(Kind::Node, worker))?;
        if !node.is_ready || self.are_connected(worker, topology.api) {
            return None;
        }
        let silence =
            self.context.since(topology.controller.0, controller.monitor.health.get(&worker)?.heartbeat_at);
        let wait = wait(text).awaiting([worker.0]).adjustable("node_monitor_grace_period");
        Some(wait.timer(topology.controller.0, silence, self.config.node_monitor_grace_period))
    }

    /// Explains what happens to the pods of a `NotReady` node.
    fn eviction(&self, node: &Node) -> Reason {
        let (controller, controller_node) =
            (self.components.controller, self.components.topology.controller.0);
        let pods = || controller.client.cache.pods.values().filter(|pod| pod.node == Some(node.id));
        let health = controller.monitor.health.get(&node.id).copied().unwrap_or_default();
        let toleration = pods().filter(|pod| pod.is_active()).filter_map(|pod| pod.template.toleration).min();
        let is_irreplaceable = |pod: &Pod| pod.is_stateful() && !pod.is_active();
        let wait = |id| Reason::tolerated(Text::new(id)).awaiting([node.id.0]);
        if let Some((since, toleration)) = health.tainted_at.zip(toleration) {
            let elapsed = self.context.since(controller_node, since);
            wait("why-kubernetes-toleration")
                .timer(controller_node, elapsed, toleration)
                .adjustable("toleration")
        } else if let Some(pod) = pods().find(|pod| is_irreplaceable(pod)) {
            wait("why-kubernetes-stateful").with("name", &*pod.meta.name)
        } else if health.is_spared {
            wait("why-kubernetes-spared")
        } else {
            wait("why-kubernetes-not-ready")
        }
    }

    /// Describes a container that gets no requests. One that cannot start comes first.
    fn unready_container(&self) -> Option<Reason> {
        let workers = (0..).zip(&self.components.workers).filter(|(node, _)| self.context.is_running(*node));
        let containers =
            workers.flat_map(|(node, worker)| worker.containers.values().map(move |it| (node, it)));
        let is_failing =
            |it: &Container| matches!(it.status.phase, Phase::CrashLoopBackOff | Phase::ImagePullBackOff);
        let (node, container) = containers
            .filter(|(_, it)| !it.status.is_ready && !it.is_deleted)
            .min_by_key(|(_, it)| (!is_failing(it), it.pod.meta.uid))?;
        let id = match container.status.phase {
            Phase::CrashLoopBackOff => "why-kubernetes-crash-loop",
            Phase::ImagePullBackOff => "why-kubernetes-no-image",
            _ if container.is_listening => "why-kubernetes-unprobed",
            _ => "why-kubernetes-starting",
        };
        let wait = Reason::tolerated(container.pod.meta.text(id)).by([node]);
        Some(if id == "why-kubernetes-unprobed" { wait.adjustable("probe_period") } else { wait })
    }
}
