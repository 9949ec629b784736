//! The ReplicaSet controller, which creates or deletes pods until their number is right.
//!
//! See Kubernetes' `pkg/controller/replicaset/replica_set.go` and `pkg/controller/controller_utils.go` for
//! expectations and deletion order.

use std::cmp::Reverse;
use std::sync::Arc;

use netsplit_sim::small::{self, Map};

use super::{ControllerManager, Task};
use crate::member::Context;
use crate::message::Write;
use crate::objects::{DeletionCause, Key, Phase, Pod, ReplicaSet, ReplicaSetStatus};

impl ControllerManager {
    pub(super) fn sync_replica_set(&mut self, set: &ReplicaSet, ctx: &mut Context<'_>) {
        let key = set.meta.key;
        let status = self.replica_set_status(set);
        let text = |id, pod: &Pod| {
            pod.meta
                .text(id)
                .with("owner", &*set.meta.name)
                .with("count", status.pods)
                .with("desired", set.replicas)
        };
        let last_number = status.last_pod_number.max(self.last_pod_numbers.get(&key).copied().unwrap_or(0));
        for number in (last_number + 1..).take(set.replicas.saturating_sub(status.pods) as usize) {
            let pod = Pod::of_replica_set(set, number);
            ctx.note(|| text("kubernetes-creates-pod", &pod));
            self.last_pod_numbers.insert(key, number);
            self.client.write(Task::Sync(key), Write::Create(pod.into()), ctx);
        }
        if status.pods > set.replicas {
            for pod in self.deletion_order(set, ctx).iter().take((status.pods - set.replicas) as usize) {
                ctx.note(|| text("kubernetes-deletes-pod", pod));
                let deletion = Write::terminate(&pod.meta, DeletionCause::Controller);
                self.client.write(Task::Sync(key), deletion, ctx);
            }
        }
        self.queue.add(Task::ReportStatus(key));
    }

    /// Returns the active pods, least useful first: unscheduled, not running, not ready, on a crowded node, new.
    fn deletion_order(&self, set: &ReplicaSet, ctx: &Context<'_>) -> Vec<Arc<Pod>> {
        let mut pods: Vec<&Arc<Pod>> =
            self.client.cache.pods_of(set.meta.key).filter(|pod| pod.is_active()).collect();
        small::sort_by_key(&mut pods, |pod| pod.meta.uid);
        let mut pods_per_node = Map::new();
        let mut ranked = Map::new();
        for pod in pods {
            let crowding = pods_per_node.get_or_insert_with(pod.node, || 0_u32);
            *crowding += 1;
            let is_running = pod.status.phase == Phase::Running;
            let progress =
                [pod.node.is_some(), is_running, pod.status.is_ready, self.is_available(pod, ctx.elapsed())];
            ranked.insert((progress, Reverse((*crowding, pod.meta.uid))), Arc::clone(pod));
        }
        ranked.into_iter().map(|(_, pod)| pod).collect()
    }

    fn replica_set_status(&self, set: &ReplicaSet) -> ReplicaSetStatus {
        let mut status = ReplicaSetStatus { pods: 0, ready: 0, ..set.status };
        for pod in self.client.cache.pods_of(set.meta.key) {
            status.pods += u32::from(pod.is_active());
            status.ready += u32::from(pod.is_healthy());
            status.last_pod_number = status.last_pod_number.max(pod.number);
        }
        status
    }

    pub(super) fn report_replica_set(&mut self, key: Key, ctx: &mut Context<'_>) {
        let Some(set) = self.client.cache.replica_sets.get(&key) else { return };
        let status = self.replica_set_status(set);
        if status != set.status {
            self.update(Task::ReportStatus(key), ReplicaSet { status, ..ReplicaSet::clone(set) }, ctx);
        }
    }
}
