//! The StatefulSet controller, which keeps at most one pod for each ordinal.
//!
//! A pod is replaced only after its object is gone, and normally only its kubelet removes that object. So a pod on
//! a silent node is not replaced until the node answers or an operator intervenes.
//!
//! See Kubernetes' `pkg/controller/statefulset/stateful_set_control.go` for ordered scaling and updates, and
//! `newVersionedStatefulSetPod` in `stateful_set_utils.go` for the revision that a new pod gets.

use std::sync::Arc;

use netsplit_sim::small::{Map, Set};

use super::{ControllerManager, Task};
use crate::member::Context;
use crate::message::Write;
use crate::objects::{DeletionCause, Pod, Workload};
use crate::spec::StatefulUpdate;

impl ControllerManager {
    pub(super) fn sync_stateful_set(
        &mut self,
        set: &Workload,
        is_parallel: bool,
        update: StatefulUpdate,
        ctx: &mut Context<'_>,
    ) {
        let task = Task::Sync(set.meta.key);
        let mut pods: Map<u32, Arc<Pod>> =
            self.client.cache.pods_of(set.meta.key).map(|pod| (pod.number, Arc::clone(pod))).collect();
        let first_updated = match update {
            StatefulUpdate::Partition(ordinal) => ordinal,
            StatefulUpdate::Unpartitioned => {
                pods.values().filter(|pod| pod.is_active() && pod.template == set.settled.template).count()
                    as u32
            }
            StatefulUpdate::OnDelete => 0,
        };
        let surplus = pods.split_off(&set.replicas);
        let available = pods.iter().filter(|(_, pod)| self.is_available(pod, ctx.elapsed()));
        let available: Set<u32> = available.map(|(ordinal, _)| (*ordinal, ())).collect();
        let text = |pod: &Pod, id| pod.meta.text(id).with("owner", &*set.meta.name);

        for ordinal in 0..set.replicas {
            if !pods.contains_key(&ordinal) {
                let revision =
                    if ordinal < first_updated { set.settled.clone() } else { set.latest_revision() };
                let pod = Pod::of_stateful_set(set, ordinal, &revision);
                ctx.note(|| text(&pod, "kubernetes-creates-stateful-pod"));
                self.client.write(task, Write::Create(pod.into()), ctx);
            }
            if !is_parallel && !available.contains(&ordinal) {
                return;
            }
        }
        let mut terminate = |pod: &Pod, reason| {
            if pod.is_active() {
                ctx.note(|| text(pod, reason));
                self.client.write(task, Write::terminate(&pod.meta, DeletionCause::Controller), ctx);
            }
        };
        for pod in surplus.values().rev() {
            terminate(pod, "kubernetes-deletes-surplus-pod");
            if !is_parallel {
                return;
            }
        }
        for ordinal in (0..set.replicas).rev() {
            match pods.get(&ordinal) {
                Some(pod) if set.is_outdated(pod) => {
                    return terminate(pod, "kubernetes-deletes-outdated-pod");
                }
                Some(_) if available.contains(&ordinal) => {}
                _ => return,
            }
        }
    }
}
