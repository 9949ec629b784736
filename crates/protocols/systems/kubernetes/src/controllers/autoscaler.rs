//! The horizontal pod autoscaler, which collects CPU usage from the kubelets and applies [`crate::rules`] to it.
//!
//! See Kubernetes' `pkg/controller/podautoscaler/horizontal.go` and
//! `pkg/controller/podautoscaler/config/v1alpha1/defaults.go` for stabilization, scaling limits and timing.

use netsplit_parts::host::Envelope;
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::{ControllerManager, Task};
use crate::member::{Context, Timer};
use crate::message::Message;
use crate::objects::{Autoscaler, Key, Phase, Pod};
use crate::rules::{AUTOSCALER_PERIOD, PodMetric, Stabilizer, recommend};
use crate::spec::CpuBasis;

/// How long the kubelets have to report. The pods of a slower one have no metric.
const METRICS_TIMEOUT: Nanos = SECOND;

#[derive(Clone, Debug, Default)]
pub(super) struct Autoscaling {
    /// The CPU usage in millicores, by pod UID.
    pub usage: Map<u64, u32>,
    stabilizers: Map<Key, Stabilizer>,
    /// Each autoscaler's decision that has not been stored yet, as `(current, desired)` replicas and its note.
    decisions: Map<Key, (u32, u32, Text)>,
}

impl Autoscaling {
    fn metric(&self, pod: &Pod, basis: &CpuBasis) -> PodMetric {
        let usage = self.usage.get(&pod.meta.uid).copied();
        // A started pod without a metric counts as missing instead of unready, so that losing a node
        // does not cause a scale-down.
        let has_started = matches!(pod.status.phase, Phase::Running | Phase::CrashLoopBackOff);
        let is_ready = pod.status.is_ready || (has_started && usage.is_none());
        PodMetric { request: pod.template.cpu_basis(basis), usage, is_ready }
    }
}

impl ControllerManager {
    pub(super) fn collect_metrics(&mut self, ctx: &mut Context<'_>) {
        ctx.set_timer(AUTOSCALER_PERIOD, Timer::CollectMetrics);
        if self.client.cache.autoscalers.is_empty() {
            return;
        }
        self.autoscaling.usage.clear();
        for node in self.client.cache.nodes.values() {
            ctx.send_within(node.id, Envelope::Server(Message::MetricsRequest), METRICS_TIMEOUT);
        }
        ctx.set_timer(METRICS_TIMEOUT, Timer::Autoscale);
    }

    pub(super) fn autoscale(&mut self, ctx: &mut Context<'_>) {
        for (key, autoscaler) in self.client.cache.autoscalers.clone() {
            let (cache, spec, task) = (&self.client.cache, &autoscaler.spec, Task::Sync(key));
            // Scaling a workload to zero switches its autoscaler off.
            let Some(workload) = cache.target_of(&autoscaler) else { continue };
            if workload.replicas == 0 || self.client.is_awaiting(task) {
                continue;
            }
            let pods = cache.pods_of(workload.meta.key).filter(|pod| pod.is_active());
            let metrics: Vec<PodMetric> =
                pods.map(|pod| self.autoscaling.metric(pod, &spec.cpu_basis)).collect();
            let text = |id| workload.meta.text(id).with("owner", &*autoscaler.meta.name);
            if spec.target_utilization > 0 && metrics.iter().any(|metric| metric.request == 0) {
                ctx.note(|| text("kubernetes-autoscaler-no-request"));
            }
            let current = workload.replicas;
            let recommendation = recommend(current, spec.target_utilization, &metrics);
            let recommended =
                recommendation.as_ref().map_or(current, |recommendation| recommendation.replicas);
            let utilization = recommendation.map(|recommendation| recommendation.utilization);
            let stabilizer = self.autoscaling.stabilizers.get_or_insert_with(key, Stabilizer::default);
            // Replicas outside the limits go straight to the nearest limit, whatever the metrics say.
            let limited = current.min(spec.max_replicas).max(spec.min_replicas);
            let desired = match &spec.behavior {
                _ if utilization.is_none() || limited != current => limited,
                Some(behavior) => {
                    stabilizer.next_with_behavior(ctx.elapsed(), current, recommended, spec, behavior)
                }
                None => stabilizer.next(ctx.elapsed(), current, recommended, spec),
            };
            if desired != current {
                let text = |id| text(id).with("from", current).with("to", desired);
                let note = match utilization {
                    Some(usage) if limited == current => text("kubernetes-autoscales")
                        .with("usage", usage)
                        .with("target", spec.target_utilization),
                    _ => text("kubernetes-autoscales-to-limit"),
                };
                self.autoscaling.decisions.insert(key, (current, desired, note));
                self.queue.add(task);
            }
            if utilization != autoscaler.utilization {
                self.update(task, Autoscaler { utilization, ..Autoscaler::clone(&autoscaler) }, ctx);
            }
        }
    }

    /// Stores an autoscaler's decision. This is repeated after a conflict, unless the replicas have changed.
    pub(super) fn apply_recommendation(&mut self, autoscaler: &Autoscaler, ctx: &mut Context<'_>) {
        let key = autoscaler.meta.key;
        let Some((current, desired, note)) = self.autoscaling.decisions.get(&key).cloned() else { return };
        match self.client.cache.target_of(autoscaler) {
            Some(workload) if workload.replicas == current => {
                self.update(Task::Sync(key), workload.scaled(desired), ctx);
                self.client.note_on_success([note]);
            }
            _ => {
                self.autoscaling.decisions.remove(&key);
            }
        }
    }
}
