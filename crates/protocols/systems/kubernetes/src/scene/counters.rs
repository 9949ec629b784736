//! The headline numbers.

use netsplit_sim::scene::{Counter, Tone};
use netsplit_sim::text;

use super::{Cluster, Routes};

fn percentage(label: String, percent: u64) -> Counter {
    Counter::new(label, text!("scene-kubernetes-percent", percent = percent))
}

/// Returns "3 of 4", or "5 (4 desired)" if there are more pods than desired.
fn pod_count(label: String, count: u64, desired: u64) -> Counter {
    let counter = Counter::part(label, count, desired);
    if count > desired { counter.unit(text!("scene-kubernetes-surplus", desired = desired)) } else { counter }
}

impl Cluster<'_> {
    pub(super) fn counters(&self, routes: &Routes) -> Vec<Counter> {
        // Background jobs run in every pod, whereas only those behind the Service can serve.
        let is_counted = |meta, template| self.has_writers() || self.gets_requests(meta, template);
        let workloads =
            self.objects.workloads.values().filter(|workload| is_counted(&workload.meta, &workload.template));
        let desired: u64 = workloads.map(|workload| u64::from(workload.replicas)).sum();
        if self.has_writers() {
            let [stale, rejected] =
                [super::STALE_WRITES, super::REJECTED_WRITES].map(|name| self.context.total(name));
            let running = self.containers().filter(|(_, container)| container.is_running()).count() as u64;
            return vec![
                pod_count(text!("scene-kubernetes-pods-running"), running, desired),
                Counter::problem(text!("scene-kubernetes-stale-writes"), stale, Tone::Bad),
                Counter::count(text!("scene-kubernetes-rejected-writes"), rejected),
            ];
        }
        let ready = self.containers().filter(|(_, container)| {
            container.status.is_ready
                && !container.is_stopping
                && is_counted(&container.pod.meta, &container.pod.template)
        });
        let serving =
            ready.filter(|(node, container)| self.can_serve(*node, container.pod.meta.uid)).count() as u64;
        let tone = if serving >= desired.max(1) { Tone::Good } else { Tone::Warning };
        vec![
            pod_count(text!("scene-kubernetes-pods-serving"), serving, desired).tone(tone),
            Counter::failed(self.components.service.failed, Tone::Bad),
            self.utilization()
                .or_else(|| self.restarts())
                .or_else(|| self.evictions())
                .unwrap_or_else(|| self.dead_endpoints(routes)),
        ]
    }

    fn utilization(&self) -> Option<Counter> {
        let autoscaler = self.objects.featured_autoscaler().filter(|autoscaler| {
            autoscaler.spec.target_utilization > 0
                && self.objects.target_of(autoscaler).is_some_and(|target| self.objects.gets_requests(target))
        })?;
        let label = text!("scene-kubernetes-cpu");
        let Some(percent) = autoscaler.utilization else {
            return Some(Counter::new(label, "–".to_owned()));
        };
        let tone = if percent > autoscaler.spec.target_utilization { Tone::Warning } else { Tone::Good };
        Some(percentage(label, percent.into()).tone(tone))
    }

    fn evictions(&self) -> Option<Counter> {
        let allowed = self.objects.featured_budget()?.status.disruptions_allowed;
        let tone = if allowed == 0 { Tone::Warning } else { Tone::Good };
        Some(Counter::count(text!("scene-kubernetes-may-evict"), allowed.into()).tone(tone))
    }

    fn restarts(&self) -> Option<Counter> {
        let restarts = self.context.total(super::CONTAINER_RESTARTS);
        self.components
            .topology
            .has_database
            .then(|| Counter::problem(text!("scene-kubernetes-restarts"), restarts, Tone::Bad))
    }

    /// Returns the share of the endpoints in use that cannot answer. An overloaded pod is not among them.
    fn dead_endpoints(&self, routes: &Routes) -> Counter {
        let label = text!("scene-kubernetes-dead-endpoints");
        if routes.all.iter().all(|count| *count == 0) {
            return Counter::new(label, "–".to_owned());
        }
        let percent = routes.percent(routes.dead.iter().sum());
        let tone = match percent {
            0 => Tone::Normal,
            // A second attempt can reach a working endpoint.
            1..100 if self.config.retry_after > 0 => Tone::Warning,
            _ => Tone::Bad,
        };
        percentage(label, percent).tone(tone)
    }
}
