//! The node lifecycle and taint eviction controllers.
//!
//! This follows `pkg/controller/nodelifecycle/node_lifecycle_controller.go`. A node whose lease has not changed for
//! the grace period becomes `Unknown`, and its pods are marked as not ready. The node is then tainted as
//! unreachable, at a limited rate per zone. Each pod is evicted when its toleration of that taint runs out.
//!
//! See Kubernetes' `pkg/controller/nodelifecycle/config/v1alpha1/defaults.go` for the node monitor's defaults.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use super::{ControllerManager, Task};
use crate::member::Context;
use crate::message::Write;
use crate::objects::{DeletionCause, Key, Node, Pod};
use crate::params::PlantedBug;

/// `--node-monitor-period`.
pub(super) const MONITOR_PERIOD: Nanos = 5 * SECOND;
/// The inverse of `--node-eviction-rate`.
const TAINT_INTERVAL: Nanos = 10 * SECOND;
/// The inverse of `--secondary-node-eviction-rate`.
const SLOW_TAINT_INTERVAL: Nanos = 100 * SECOND;
/// `--unhealthy-zone-threshold`.
const UNHEALTHY_ZONE_PERCENT: usize = 55;
/// `--large-cluster-size-threshold`.
const LARGE_ZONE: usize = 50;

/// The controller's record of a node's health. Times are on the controller's monotonic clock.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct NodeHealth {
    pub heartbeat_at: Nanos,
    /// When the controller first saw the unreachable taint, from which tolerations count.
    pub tainted_at: Option<Nanos>,
    /// Whether the taint is being withheld because too many nodes are silent.
    pub is_spared: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct NodeMonitor {
    pub health: Map<NodeId, NodeHealth>,
    last_taint_by_zone: Map<u16, Nanos>,
}

/// Returns the minimum time between two taints in a zone, or `None` if evictions have stopped there.
fn taint_interval(zone_size: usize, unready: usize) -> Option<Nanos> {
    let is_partially_disrupted =
        unready > 2 && unready < zone_size && unready * 100 >= zone_size * UNHEALTHY_ZONE_PERCENT;
    if is_partially_disrupted {
        (zone_size > LARGE_ZONE).then_some(SLOW_TAINT_INTERVAL)
    } else {
        Some(TAINT_INTERVAL)
    }
}

impl ControllerManager {
    pub(super) fn record_heartbeat(&mut self, node: NodeId, now: Nanos) {
        self.monitor.health.get_or_insert_with(node, NodeHealth::default).heartbeat_at = now;
    }

    /// Checks the heartbeat of every node, and adds or removes the unreachable taint.
    pub(super) fn monitor_nodes(&mut self, ctx: &mut Context<'_>) {
        let now = ctx.elapsed();
        let mut nodes = Vec::new();
        for cached in self.client.cache.nodes.values() {
            let fresh = || NodeHealth { heartbeat_at: now, ..NodeHealth::default() };
            let silence = now - self.monitor.health.get_or_insert_with(cached.id, fresh).heartbeat_at;
            let is_ready = cached.is_ready && silence <= self.topology.config.node_monitor_grace_period;
            nodes.push((Arc::clone(cached), is_ready, silence));
        }
        // If every node is silent, the fault is probably in the control plane's own network.
        let is_any_ready = nodes.iter().any(|(_, is_ready, _)| *is_ready);
        for &(ref cached, is_ready, silence) in &nodes {
            let task = Task::Sync(cached.meta.key);
            if self.client.is_awaiting(task) {
                continue;
            }
            let text = |id| Text::new(id).with("node", cached.id);
            let mut notes = Vec::new();
            if cached.is_ready && !is_ready {
                notes.push(text("kubernetes-node-unknown").with("silence", Arg::Time(silence)));
            }
            let mut is_tainted = cached.is_tainted && !is_ready && is_any_ready;
            let mut is_spared = false;
            if !is_ready && !is_tainted {
                let zone = nodes.iter().filter(|(other, ..)| other.zone == cached.zone);
                let unready = zone.clone().filter(|(_, is_ready, _)| !is_ready).count();
                let interval = if is_any_ready { taint_interval(zone.count(), unready) } else { None };
                let last_taint = self.monitor.last_taint_by_zone.get(&cached.zone);
                is_spared = interval.is_none();
                is_tainted =
                    interval.is_some_and(|interval| last_taint.is_none_or(|last| now >= last + interval));
                if is_tainted {
                    self.monitor.last_taint_by_zone.insert(cached.zone, now);
                    ctx.note(|| text("kubernetes-taints"));
                }
            }
            let health = self.monitor.health.get_or_insert_with(cached.id, NodeHealth::default);
            if is_spared && !health.is_spared {
                notes.push(text("kubernetes-evictions-stopped"));
            }
            health.is_spared = is_spared;
            if (is_ready, is_tainted) != (cached.is_ready, cached.is_tainted) {
                self.update(task, Node { is_ready, is_tainted, ..Node::clone(cached) }, ctx);
                self.client.note_on_success(notes);
            } else if !is_ready {
                notes.into_iter().for_each(|note| ctx.notable(|| note));
                self.queue.add(task);
            }
        }
    }

    /// Marks the pods of a silent node as not ready, and evicts those whose toleration has run out.
    pub(super) fn sync_node(&mut self, key: Key, ctx: &mut Context<'_>) {
        let (task, id, now) = (Task::Sync(key), key.node(), ctx.elapsed());
        let node = self.client.cache.nodes.get(&key).cloned();
        let health = self.monitor.health.get_or_insert_with(id, NodeHealth::default);
        let is_tainted = node.as_ref().is_some_and(|node| node.is_tainted);
        health.tainted_at = is_tainted.then(|| health.tainted_at.unwrap_or(now));
        let tainted_at = health.tainted_at;
        if node.as_ref().is_some_and(|node| node.is_ready && !node.is_out_of_service) {
            return;
        }
        let pods: Vec<Arc<Pod>> =
            self.client.cache.pods.values().filter(|pod| pod.node == Some(id)).cloned().collect();
        for pod in pods {
            // If the node is deleted, or is silent and out of service, no kubelet will remove the pod.
            let Some(node) = node.as_ref().filter(|node| node.is_ready || !node.is_out_of_service) else {
                self.client.write(task, Write::force_remove(&pod.meta), ctx);
                self.client.note_on_success([pod.meta.text("kubernetes-collects-pod").with("node", id)]);
                continue;
            };
            if !pod.is_active() {
                continue;
            }
            let evict_at = tainted_at
                .zip(pod.template.toleration)
                .map(|(since, toleration)| since.saturating_add(toleration));
            if node.is_out_of_service {
                self.client.write(task, Write::terminate(&pod.meta, DeletionCause::Operator), ctx);
            } else if pod.status.is_ready {
                let mut pod = Pod::clone(&pod);
                pod.status.is_ready = false;
                self.update(task, pod, ctx);
            } else if evict_at.is_some_and(|at| at <= now) {
                let skips_kubelet =
                    self.topology.config.broken == PlantedBug::StatefulPodReplaced && pod.is_stateful();
                let write = if skips_kubelet {
                    Write::remove(&pod.meta)
                } else {
                    Write::terminate(&pod.meta, DeletionCause::NodeLost)
                };
                self.client.write(task, write, ctx);
                self.client.note_on_success([pod.meta.text("kubernetes-evicts").with("node", id)]);
            } else if let Some(at) = evict_at {
                self.requeue_after(task, at - now, ctx);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn evictions_slow_down_in_a_large_zone_and_stop_in_a_small_one() {
        assert_eq!(taint_interval(100, 54), Some(10 * SECOND));
        assert_eq!(taint_interval(100, 55), Some(100 * SECOND));
        assert_eq!(taint_interval(50, 28), None);
        assert_eq!(taint_interval(3, 2), Some(10 * SECOND), "two nodes are never a disruption");
        assert_eq!(taint_interval(5, 5), Some(10 * SECOND), "pods leave a zone that is entirely down");
    }
}
