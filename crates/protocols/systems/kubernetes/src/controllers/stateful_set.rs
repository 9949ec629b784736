//! The StatefulSet controller, which keeps at most one pod for each ordinal.
//!
//! A pod is replaced only after its object is gone, and normally only its kubelet removes that object. So a pod on
//! a silent node is not replaced until the node answers or an operator intervenes.
//!
//! See Kubernetes' `pkg/controller/statefulset/stateful_set_control.go` for ordered scaling and updates.

use std::sync::Arc;

use netsplit_sim::small::Map;

use super::{ControllerManager, Task};
use crate::member::Context;
use crate::message::Write;
use crate::objects::{DeletionCause, Pod, Workload};

impl ControllerManager {
    pub(super) fn sync_stateful_set(&mut self, set: &Workload, is_parallel: bool, ctx: &mut Context<'_>) {
        let task = Task::Sync(set.meta.key);
        let mut pods: Map<u32, Arc<Pod>> =
            self.client.cache.pods_of(set.meta.key).map(|pod| (pod.number, Arc::clone(pod))).collect();
        let surplus = pods.split_off(&set.replicas);

        for ordinal in 0..set.replicas {
            if !pods.contains_key(&ordinal) {
                let pod = Pod::of_stateful_set(set, ordinal);
                ctx.note(|| pod.meta.text("kubernetes-creates-stateful-pod"));
                self.client.write(task, Write::Create(pod.into()), ctx);
            }
            if !is_parallel && pods.get(&ordinal).is_none_or(|pod| !pod.is_healthy()) {
                return;
            }
        }
        let mut terminate = |pod: &Pod, reason| {
            if pod.is_active() {
                ctx.note(|| pod.meta.text(reason));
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
                Some(pod) if pod.template != set.template => {
                    return terminate(pod, "kubernetes-deletes-outdated-pod");
                }
                Some(pod) if pod.is_healthy() => {}
                _ => return,
            }
        }
    }
}
