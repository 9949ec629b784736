//! Ranks the parts, connection pools and rate limits by their utilization.

use super::job::{Fixed, JobResult, Load};
use super::report::Saturation;
use super::subject::Subject;
use super::usage::Usage;
use crate::i18n::text::translate;

/// The utilization from which a resource counts as saturated.
pub(super) const SATURATED: f64 = 0.85;
/// The utilizations that can be extrapolated. Below them a resource is idle, and above them its demand is unknown.
pub(super) const MEASURABLE: std::ops::Range<f64> = 0.001..0.98;

/// Averages each resource's utilization over some runs of one case.
pub(super) fn mean_usages(results: &[&JobResult]) -> Vec<Usage> {
    let average = |usage: &Usage| {
        let all = results.iter().flat_map(|result| &result.usages);
        let same = all.filter(|it| it.is_same_resource(usage));
        let mean = |figure: fn(&Usage) -> f64| {
            Fixed::new(same.clone().map(figure).sum::<f64>() / same.clone().count() as f64)
        };
        Usage {
            mean: mean(|it| it.mean.get()),
            busiest_node: mean(|it| it.busiest_node.get()),
            ..usage.clone()
        }
    };
    results.iter().take(1).flat_map(|first| &first.usages).map(average).collect()
}

/// Lists each part's busiest resource, each pool and each rate limit, from the runs at today's load.
pub(super) fn rank(subject: &Subject, today: &[&JobResult]) -> Vec<Saturation> {
    let mut usages = mean_usages(today);
    netsplit_sim::small::sort_by_key(&mut usages, |usage| ((1.0 - usage.busiest_node.get()) * 1e6) as u64);
    let mut rows = Vec::new();
    for (index, usage) in usages.iter().enumerate() {
        if usages[..index].iter().any(|busier| busier.row() == usage.row()) {
            continue;
        }
        let label = subject.label(&usage.part);
        let utilization = usage.busiest_node.get();
        let extrapolate = || Load::new(subject.load.per_second() / utilization).rounded().per_second();
        rows.push(Saturation {
            part: usage.part.clone(),
            label: match &usage.store {
                Some(store) => translate("review-pool", &[("part", label), ("store", subject.label(store))]),
                None if usage.is_rate_limit() => {
                    let owner =
                        usage.endpoint.as_ref().map(|name| format!("{label} {name}")).unwrap_or(label);
                    translate("review-rate-limit", &[("part", owner)])
                }
                None => label,
            },
            resource: usage.resource.clone(),
            utilization,
            saturates_at: MEASURABLE.contains(&utilization).then(extrapolate),
            is_saturated: utilization >= MEASURABLE.end,
        });
    }
    rows
}
