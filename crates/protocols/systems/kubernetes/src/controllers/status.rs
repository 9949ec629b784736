//! The status of Deployments and StatefulSets: how many pods are available, and whether a rollout has stalled.

use netsplit_sim::time::Nanos;
use netsplit_sim::view::Arg;

use super::{ControllerManager, Task};
use crate::member::Context;
use crate::objects::{Pod, Rollout, Workload, WorkloadStatus};
use crate::spec::Policy;

impl ControllerManager {
    /// Returns when a healthy pod has been ready for `minReadySeconds`.
    fn available_at(&self, pod: &Pod) -> Option<Nanos> {
        let policy = self.client.cache.workloads.get(&pod.workload)?.policy;
        let (Policy::Deployment { min_ready, .. } | Policy::StatefulSet { min_ready, .. }) = policy;
        match self.ready_since.get(&pod.meta.uid) {
            _ if !pod.is_healthy() => None,
            Some(since) if min_ready > 0 => Some(since + min_ready),
            _ => Some(0),
        }
    }

    pub(super) fn is_available(&self, pod: &Pod, now: Nanos) -> bool {
        self.available_at(pod).is_some_and(|at| at <= now)
    }

    pub(super) fn report_workload(&mut self, workload: &Workload, ctx: &mut Context<'_>) {
        let (task, now) = (Task::Sync(workload.meta.key), ctx.elapsed());
        let mut status = WorkloadStatus {
            observed_generation: workload.meta.generation,
            observed_revision: workload.revision,
            ..WorkloadStatus::default()
        };
        let pods = self.client.cache.pods_of(workload.meta.key).filter(|pod| pod.is_active());
        for pod in pods.clone() {
            status.pods += 1;
            status.updated += u32::from(pod.template == workload.template);
            status.ready += u32::from(pod.status.is_ready);
            status.available += u32::from(self.is_available(pod, now));
        }
        let has_outdated_pod = pods.clone().any(|pod| workload.is_outdated(pod));
        if let Some(at) = pods.filter_map(|pod| self.available_at(pod)).filter(|at| *at > now).min() {
            self.requeue_after(task, at - now, ctx);
        }
        status.is_settled = status.pods == workload.replicas
            && status.available == workload.replicas
            && !has_outdated_pod
            && !self.client.is_writing(task);
        status.rollout = self.track_rollout(workload, &status, ctx);
        if status != workload.status {
            let is_rolled_out = [status.pods, status.updated, status.ready] == [workload.replicas; 3];
            let settled = if is_rolled_out { workload.latest_revision() } else { workload.settled.clone() };
            self.update(task, Workload { status, settled, ..workload.clone() }, ctx);
        }
    }

    fn track_rollout(
        &mut self,
        workload: &Workload,
        status: &WorkloadStatus,
        ctx: &mut Context<'_>,
    ) -> Rollout {
        let (key, before, now) = (workload.meta.key, &workload.status, ctx.elapsed());
        let is_new = before.observed_revision != workload.revision;
        if before.rollout == Rollout::Complete && !is_new {
            return Rollout::Complete;
        }
        if status.is_settled {
            ctx.notable(|| workload.meta.text("kubernetes-rollout-complete"));
            return Rollout::Complete;
        }
        let Policy::Deployment { progress_deadline, .. } = workload.policy else {
            return Rollout::Progressing;
        };
        let has_progressed = is_new
            || status.updated > before.updated
            || status.ready > before.ready
            || status.available > before.available
            || status.pods - status.updated < before.pods - before.updated;
        if has_progressed {
            self.progressed_at.insert(key, now);
        } else if before.rollout == Rollout::DeadlineExceeded {
            return Rollout::DeadlineExceeded;
        }
        let deadline = *self.progressed_at.get_or_insert_with(key, || now) + progress_deadline;
        if now < deadline {
            self.requeue_after(Task::Sync(key), deadline - now, ctx);
            return Rollout::Progressing;
        }
        ctx.notable(|| {
            workload.meta.text("kubernetes-rollout-stalled").with("deadline", Arg::Time(progress_deadline))
        });
        Rollout::DeadlineExceeded
    }
}
