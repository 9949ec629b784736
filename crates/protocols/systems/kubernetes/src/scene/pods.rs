//! The tiles on each worker, which show the real state of its pods.

use netsplit_sim::scene::{Fill, Machine, Note, Process, Tone};
use netsplit_sim::small::Map;
use netsplit_sim::{NodeId, text};

use super::{Cluster, version};
use crate::admin::Outcome;
use crate::command::Command;
use crate::objects::{Phase, Pod};
use crate::worker::Container;

/// A tile's fill, and the text and tone of its state.
type Look = (Fill, String, Tone);

impl Cluster<'_> {
    pub(super) fn machines(&self) -> Vec<Machine> {
        let mut tiles: Vec<Map<u64, Process>> = vec![Map::new(); self.components.workers.len()];
        for (node, container) in
            self.containers().filter(|(_, container)| container.status.phase != Phase::Completed)
        {
            let tile = self.tile(&container.pod, self.container_look(node, container));
            tiles[node.0 as usize].insert(container.pod.meta.uid, tile);
        }
        // A pod that no longer runs stays visible while requests are routed to it.
        for endpoint in self.components.service.proxy.endpoints.iter() {
            tiles[endpoint.node.0 as usize].get_or_insert_with(endpoint.uid, || {
                let chip = self.pod_chip(&endpoint.name, endpoint.revision).id(&*endpoint.name);
                Process::new(
                    chip.fill(Fill::Missing),
                    Note::new(text!("scene-kubernetes-stopped"), Tone::Bad),
                )
            });
        }
        for pod in self.objects.pods.values() {
            let Some(node) = pod.node else { continue };
            tiles[node.0 as usize].get_or_insert_with(pod.meta.uid, || {
                let look = if !pod.is_active() {
                    (Fill::Hatched, text!("scene-kubernetes-terminating"), Tone::Normal)
                } else if pod.status.phase == Phase::Pending {
                    (Fill::Pending, text!("scene-kubernetes-pending"), Tone::Normal)
                } else {
                    (Fill::Missing, text!("scene-kubernetes-stopped"), Tone::Normal)
                };
                self.tile(pod, look)
            });
        }
        let desired: usize = self.objects.workloads.values().map(|workload| workload.replicas as usize).sum();
        let slots = (desired.div_ceil(tiles.len().max(1)) + 1).min(self.objects.pods.len() + 1);
        let machine = |(node, tiles): (u32, Map<u64, Process>)| {
            Machine::new(node, tiles.into_iter().map(|(_, tile)| tile).collect()).slots(slots)
        };
        (0..).zip(tiles).map(machine).collect()
    }

    fn tile(&self, pod: &Pod, (fill, state, tone): Look) -> Process {
        let chip = self.pod_chip(&pod.meta.name, pod.revision).id(&*pod.meta.name);
        let revisions = self.objects.workload(pod.workload_name()).map(|workload| workload.templates());
        let version = version(pod.template.tags(&revisions.unwrap_or_default()));
        Process::new(chip.detail(version).fill(fill), Note::new(state, tone))
    }

    fn container_look(&self, node: NodeId, container: &Container) -> Look {
        let Container { status, liveness, readiness, .. } = container;
        let failures = liveness.failures.max(readiness.failures);
        match status.phase {
            _ if container.is_stopping => {
                (Fill::Hatched, text!("scene-kubernetes-terminating"), Tone::Normal)
            }
            Phase::ImagePullBackOff => (Fill::Pending, text!("scene-kubernetes-pull-failed"), Tone::Bad),
            Phase::CrashLoopBackOff => (Fill::Pending, text!("scene-kubernetes-crash-loop"), Tone::Bad),
            _ if self.has_twin(container) => (Fill::Tinted, text!("scene-kubernetes-duplicate"), Tone::Bad),
            _ if self.has_missed_deletion(node, container) => {
                (Fill::Tinted, text!("scene-kubernetes-still-running"), Tone::Warning)
            }
            _ if status.is_ready
                && container.is_listening
                && !self.can_serve(node, container.pod.meta.uid) =>
            {
                (Fill::Tinted, text!("scene-kubernetes-unreachable"), Tone::Bad)
            }
            _ if self.is_drain_blocked(node) => {
                (Fill::Tinted, text!("scene-kubernetes-not-evictable"), Tone::Warning)
            }
            _ if container.backlog() >= self.components.topology.request_timeout => {
                (Fill::Tinted, text!("scene-kubernetes-overloaded"), Tone::Bad)
            }
            _ if status.is_ready && failures > 0 => {
                (Fill::Tinted, text!("scene-kubernetes-probe-failed", count = failures), Tone::Warning)
            }
            _ if status.is_ready && container.is_listening => {
                (Fill::Tinted, text!("scene-kubernetes-ready"), Tone::Normal)
            }
            _ if readiness.has_passed => (Fill::Pending, text!("scene-kubernetes-not-ready"), Tone::Warning),
            _ if status.restarts > 0 => {
                (Fill::Pending, text!("scene-kubernetes-restarted", count = status.restarts), Tone::Bad)
            }
            _ => (Fill::Pending, text!("scene-kubernetes-starting"), Tone::Normal),
        }
    }

    fn is_drain_blocked(&self, node: NodeId) -> bool {
        let name = self.context.name(node.0);
        matches!(&self.components.admin.last, Some((Command::Drain(target), Outcome::Blocked)) if target == name)
    }

    /// Returns whether this container and another one are running with the same StatefulSet identity.
    fn has_twin(&self, container: &Container) -> bool {
        let meta = &container.pod.meta;
        let is_twin = |other: &Container| other.pod.meta.key == meta.key && other.pod.meta.uid != meta.uid;
        container.pod.is_stateful()
            && container.is_running()
            && self.containers().any(|(_, other)| is_twin(other) && other.is_running())
    }

    /// Returns whether a running pod has been deleted, and its kubelet has no way to find out.
    fn has_missed_deletion(&self, node: NodeId, container: &Container) -> bool {
        let meta = &container.pod.meta;
        container.is_running()
            && !self.are_connected(node, self.components.topology.api)
            && !self
                .objects
                .pods
                .get(&meta.key)
                .is_some_and(|pod| pod.meta.uid == meta.uid && pod.is_active())
    }
}
