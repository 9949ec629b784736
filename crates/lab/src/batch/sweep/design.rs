//! The metrics of a design's endpoints, over the requests of all its users since the warm-up.

use netsplit_protocols::systems::design::Category;

use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::recording::latency::Latency;

struct MetricKind {
    id_suffix: &'static str,
    label_id: &'static str,
    unit: &'static str,
}

const KINDS: [MetricKind; 4] = [
    MetricKind { id_suffix: "goodput_per_s", label_id: "endpoint-metric-goodput", unit: "/s" },
    MetricKind { id_suffix: "error_percent", label_id: "endpoint-metric-errors", unit: "%" },
    MetricKind { id_suffix: "ok_p50_ms", label_id: "endpoint-metric-p50", unit: "ms" },
    MetricKind { id_suffix: "ok_p99_ms", label_id: "endpoint-metric-p99", unit: "ms" },
];

/// A metric of one endpoint, with an id such as `endpoints.GET /cart.ok_p99_ms`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EndpointMetric<'a> {
    /// The endpoint's name.
    pub endpoint: &'a str,
    kind: usize,
}

impl<'a> EndpointMetric<'a> {
    /// An endpoint's goodput, its percentage of errors, and the p50 and p99 latency of its successes.
    pub fn all(endpoint: &'a str) -> [Self; 4] {
        std::array::from_fn(|kind| Self { endpoint, kind })
    }

    /// Returns `None` if `id` belongs to another kind of metric.
    pub fn from_id(id: &'a str) -> Option<Self> {
        let (endpoint, suffix) = id.strip_prefix("endpoints.")?.rsplit_once('.')?;
        Some(Self { endpoint, kind: KINDS.iter().position(|kind| kind.id_suffix == suffix)? })
    }

    /// The metric's id in sweeps and comparisons.
    pub fn id(self) -> String {
        format!("endpoints.{}.{}", self.endpoint, KINDS[self.kind].id_suffix)
    }

    /// The display name, without the unit.
    pub fn label(self) -> String {
        translate(KINDS[self.kind].label_id, &[("endpoint", self.endpoint.to_owned())])
    }

    /// `"/s"`, `"%"` or `"ms"`.
    pub fn unit(self) -> &'static str {
        KINDS[self.kind].unit
    }
}

/// Measures each endpoint that the users can reach. A value is `None` if there are no requests to compute it from.
pub(crate) fn measure_endpoints(experiment: &Experiment) -> Vec<(EndpointMetric<'_>, Option<f64>)> {
    let mut metrics: Vec<(EndpointMetric<'_>, Option<f64>)> = Vec::new();
    let Some(run) = experiment.design() else { return metrics };
    let design = run.design();
    let users = || (0..design.parts.len()).filter(|part| design.parts[*part].category == Category::Users);
    let seconds = run.now().saturating_sub(design.warm_up).max(1) as f64 / 1e9;
    for name in users().flat_map(|part| design.endpoints_of(part)) {
        if metrics.iter().any(|(metric, _)| metric.endpoint == name) {
            continue;
        }
        let successes = || users().flat_map(|part| run.endpoint_latencies(part, name));
        let succeeded = successes().count() as f64;
        let failed = users().flat_map(|part| run.endpoint_failure_latencies(part, name)).count() as f64;
        let latency = Latency::of_successes(successes());
        let values = [
            Some(succeeded / seconds),
            (succeeded + failed > 0.0).then(|| 100.0 * failed / (succeeded + failed)),
            latency.map(|latency| latency.p50),
            latency.map(|latency| latency.p99),
        ];
        metrics.extend(EndpointMetric::all(name).into_iter().zip(values));
    }
    metrics
}
