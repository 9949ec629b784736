//! The rule by which Kubernetes' Horizontal Pod Autoscaler chooses a number of replicas, following
//! `pkg/controller/podautoscaler/replica_calculator.go`. The services of a design scale by the same rule.

/// How far the utilization may deviate from its target without causing a change.
const TOLERANCE_PERCENT: u64 = 10;

/// The CPU metrics and readiness of a pod that has not failed and is not terminating.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PodMetric {
    /// The requested CPU in millicores.
    pub request: u32,
    /// The used CPU in millicores, or `None` if the metric is missing.
    pub usage: Option<u32>,
    pub is_ready: bool,
}

/// The result of [`recommend`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Recommendation {
    /// The number of replicas that would meet the target.
    pub replicas: u32,
    /// The CPU use of the ready pods, as a percentage of their requests.
    pub utilization: u32,
}

/// Returns the utilization in whole percent, and the number of pods that `usage` has a value for.
fn utilization(pods: &[PodMetric], usage: impl Fn(&PodMetric) -> Option<u64>) -> Option<(u64, u64)> {
    let (mut used, mut requested, mut count) = (0, 0, 0);
    for pod in pods {
        let Some(usage) = usage(pod) else { continue };
        used += usage;
        requested += u64::from(pod.request);
        count += 1;
    }
    Some(((100 * used).checked_div(requested)?, count))
}

/// Recommends a number of replicas for a `target` utilization in percent.
///
/// Returns `None` if no ready pod has a metric, or if a pod requests no CPU.
pub fn recommend(current: u32, target: u32, pods: &[PodMetric]) -> Option<Recommendation> {
    if target == 0 || pods.iter().any(|pod| pod.request == 0) {
        return None;
    }
    let target = u64::from(target);
    let measured_usage = |pod: &PodMetric| if pod.is_ready { pod.usage.map(u64::from) } else { None };
    let (measured, measured_pods) = utilization(pods, measured_usage)?;
    let direction = measured.cmp(&target);

    // The other pods count against the change: as idle when scaling up, and as busy when scaling down.
    let assumed_usage = |pod: &PodMetric| match direction.is_gt() {
        true => Some(0),
        false => pod.is_ready.then(|| u64::from(pod.request) * target.max(100) / 100),
    };
    let (adjusted, counted_pods) = utilization(pods, |pod| measured_usage(pod).or(assumed_usage(pod)))?;
    let replicas = u32::try_from((adjusted * counted_pods).div_ceil(target)).unwrap_or(u32::MAX);

    let is_tolerated = 100 * adjusted.abs_diff(target) <= TOLERANCE_PERCENT * target;
    let is_reversed = counted_pods > measured_pods
        && (adjusted.cmp(&target) != direction || replicas.cmp(&current) != direction);
    Some(Recommendation {
        replicas: if is_tolerated || is_reversed { current } else { replicas },
        utilization: u32::try_from(measured).unwrap_or(u32::MAX),
    })
}
