//! Finds the fewest instances of each service for a target load.
//!
//! The utilization law gives the first candidate: the number of busy instances grows in proportion to the load. If
//! a candidate's runs fail, the service at fault grows. If they pass, their utilization may allow a smaller one.

use super::Options;
use super::job::{Case, Fixed, JobResult, Load, Usage};
use super::report::{ServiceSize, Sizing};
use super::results::{Lookup, Runs};
use super::saturation::mean_usages;
use super::services::Service;
use super::subject::{Subject, number_setting};
use super::text::{Sentence, message, millis, number, percent, share};
use crate::i18n::text::translate;

const MAX_CANDIDATES: usize = 12;
/// Below this utilization, requests hardly queue, so that another instance would not make them faster.
const MIN_QUEUEING_UTILIZATION: f64 = 0.1;

/// Returns each service's busiest resource.
fn busiest_resources(subject: &Subject, results: &[&JobResult]) -> Vec<Usage> {
    let usages = mean_usages(results);
    let busiest =
        |service: &Service| usages.iter().filter(|it| it.part == service.name).max_by_key(|it| it.mean);
    subject.services.iter().map(|service| busiest(service).cloned().unwrap_or_default()).collect()
}

/// Whether a service gets no traffic without a failure, so that its utilization says nothing about its size.
fn is_standby(subject: &Subject, service: &Service) -> bool {
    subject.flows_to(&service.name).next().is_none()
}

fn has_failed(result: &JobResult) -> bool {
    result.violation.is_some() || result.growing_queue().is_some()
}

/// Looks up a candidate's runs. The other seeds wait until the first has passed.
fn try_candidate<'a>(case: &Case, lookup: &mut Lookup<'a>) -> Runs<'a> {
    let mut seeds = lookup.seeds.clone();
    let first = lookup.runs(case, &mut seeds.next().into_iter());
    match first.finished[..] {
        [result] if !has_failed(result) => {
            let mut runs = lookup.runs(case, &mut seeds);
            runs.finished.insert(0, result);
            runs
        }
        _ => first,
    }
}

struct Search<'a> {
    subject: &'a Subject,
    max_utilization: f64,
    counts: Vec<u32>,
    /// For each service, the fewest instances that no run has ruled out.
    floors: Vec<u32>,
    /// The services that have made a run fail.
    grown: Vec<String>,
}

impl Search<'_> {
    /// Applies the utilization law to a load that is `factor` times the measured one.
    fn estimate(&self, usages: &[Usage], factor: f64) -> Vec<u32> {
        let needed =
            |usage: &Usage| usage.mean.get() * f64::from(usage.instances) * factor / self.max_utilization;
        usages
            .iter()
            .zip(&self.floors)
            .map(|(usage, floor)| (needed(usage).ceil() as u32).max(*floor))
            .collect()
    }

    /// Grows the service that made a run fail. Returns `None` if more instances would not help.
    fn grow(&mut self, failed: &JobResult, usages: &[Usage]) -> Option<()> {
        let index = match failed.cause.as_ref().and_then(|cause| Some((cause.part.as_ref()?, &cause.kind))) {
            Some((part, kind)) => {
                // A load balancer's limits apply to each instance behind it.
                let behind = self.subject.design.part(part)?.calls.as_ref().filter(|_| kind == "limit");
                self.subject.services.iter().position(|service| service.name == *behind.unwrap_or(part))?
            }
            None => (0..usages.len())
                .max_by_key(|index| usages[*index].mean)
                .filter(|index| usages[*index].mean.get() >= MIN_QUEUEING_UTILIZATION)?,
        };
        // The requests that failed are missing from the measured utilization.
        let factor = 1.0 / (1.0 - failed.error_percent.get() / 100.0).max(0.5);
        self.grown.push(self.subject.services[index].name.clone());
        self.floors[index] = self.counts[index] + 1;
        self.counts[index] =
            self.estimate(usages, factor)[index].max((f64::from(self.counts[index]) * factor) as u32);
        Some(())
    }
}

pub(super) fn find(
    subject: &Subject,
    options: &Options,
    today: &Runs<'_>,
    lookup: &mut Lookup<'_>,
) -> Sizing {
    let target = options.target_load.map_or(Load(2 * subject.load.0), Load::new);
    let (target_load, max_utilization) = (target.per_second(), options.max_utilization);
    let without_sizes = |id, why| {
        let summary = Sentence::new(id, &[("why", why)]);
        Sizing { target_load, max_utilization, summary, ..Sizing::default() }
    };
    if subject.services.is_empty() {
        return without_sizes("review-sizing-no-services", String::new());
    }
    let pending = without_sizes("review-sizing-pending", String::new());
    if !today.is_complete {
        lookup.foreseen += lookup.seed_count() as usize;
        return pending;
    }
    let floor =
        |service: &Service| if is_standby(subject, service) { service.instances } else { service.fewest };
    let floors = subject.services.iter().map(floor).collect();
    let mut search = Search { subject, max_utilization, counts: Vec::new(), floors, grown: Vec::new() };
    search.counts = search
        .estimate(&busiest_resources(subject, &today.finished), target_load / subject.load.per_second());
    if today.first_violation().is_some() {
        // Workers that wait for an overloaded part look busy, so today's utilization may be far too high.
        for (count, service) in search.counts.iter_mut().zip(&subject.services) {
            *count = (*count).min(2 * service.instances).max(service.fewest);
        }
    }

    let (mut best, mut best_total) = (None, u32::MAX);
    let (mut why, mut run) = (String::new(), None);
    for _ in 0..MAX_CANDIDATES {
        let total = search.counts.iter().sum();
        if total >= best_total {
            break;
        }
        let runs = try_candidate(&Case::Sized(target, search.counts.clone()), lookup);
        if !runs.is_complete {
            return pending;
        }
        if let Some(reason) = runs.refusal {
            why = format!("{why} {}", translate("review-refused", &[("why", reason.to_owned())]));
            break;
        }
        let usages = busiest_resources(subject, &runs.finished);
        if let Some(failed) = runs.finished.iter().find(|result| has_failed(result)) {
            (why, run) = (failed.explanation(), Some(failed.run.clone()));
            match search.grow(failed, &usages) {
                Some(()) => continue,
                None => break,
            }
        }
        let first = runs.finished[0];
        run = Some(first.run.clone());
        if subject.is_undecided(&first.undecided) {
            why = translate(
                "review-undecided",
                &[("name", first.undecided[0].clone()), ("load", number(target_load))],
            );
            break;
        }
        let too_busy: Vec<_> =
            (0..usages.len()).filter(|index| usages[*index].mean.get() > max_utilization).collect();
        if too_busy.is_empty() {
            let sizing = describe(&search, &usages, &runs);
            (best, best_total) =
                (Some(Sizing { target_load, max_utilization, run: run.clone(), ..sizing }), total);
        }
        for index in too_busy {
            search.floors[index] = search.counts[index] + 1;
            why = message("review-sizing-too-busy");
        }
        search.counts = search.estimate(&usages, 1.0);
    }
    best.unwrap_or_else(|| Sizing { run, ..without_sizes("review-sizing-failed", why.trim().to_owned()) })
}

fn describe(search: &Search<'_>, usages: &[Usage], runs: &Runs<'_>) -> Sizing {
    let Search { subject, counts, .. } = search;
    let median = |figure: fn(&JobResult) -> Option<Fixed>| {
        runs.spread(&|result| figure(result).map(Fixed::get)).unwrap_or_default().median
    };
    let args = [
        ("count", counts.iter().sum::<u32>().to_string()),
        ("latency", millis(median(|result| result.p99_ms))),
        ("errors", percent(median(|result| Some(result.error_percent)))),
    ];
    let sizes = subject.services.iter().zip(counts);
    Sizing {
        summary: Sentence::new("review-sizing-result", &args),
        overrides: sizes.clone().flat_map(|(service, count)| service.resized(*count)).collect(),
        services: sizes
            .zip(usages)
            .map(|((service, count), usage)| service_size(search, service, *count, usage))
            .collect(),
        ..Sizing::default()
    }
}

fn service_size(search: &Search<'_>, service: &Service, instances: u32, usage: &Usage) -> ServiceSize {
    let subject = search.subject;
    let setting = if usage.store.is_some() { "pool_size" } else { &usage.resource };
    let each = subject.design.part(&service.name).map_or(0.0, |part| number_setting(part, setting));
    let (total, utilization) = (each * f64::from(usage.instances), usage.mean.get());
    let scale = if total * utilization < 10.0 { 10.0 } else { 1.0 };
    let direction = match instances.cmp(&service.instances) {
        std::cmp::Ordering::Less => "fewer",
        std::cmp::Ordering::Equal => "same",
        std::cmp::Ordering::Greater => "more",
    };
    let args = [
        ("count", instances.to_string()),
        ("direction", direction.to_owned()),
        ("difference", instances.abs_diff(service.instances).to_string()),
        ("resource", usage.resource.clone()),
        ("busy", number((total * utilization * scale).round() / scale)),
        ("total", number(total)),
        ("share", share(utilization)),
    ];
    let has_spare = instances > 1
        && utilization * f64::from(instances) <= search.max_utilization * f64::from(instances - 1);
    let reason = if is_standby(subject, service) {
        Some("review-size-standby")
    } else if instances == service.fewest {
        has_spare.then_some("review-size-named")
    } else {
        (has_spare && search.grown.contains(&service.name)).then_some("review-size-grown")
    };
    let usage = translate("review-size-usage", &args);
    ServiceSize {
        part: service.name.clone(),
        label: subject.label(&service.name),
        current: service.instances,
        instances,
        utilization,
        change: Sentence::new("review-size-change", &args),
        usage: reason.map(|id| format!("{usage}. {}", message(id))).unwrap_or(usage),
    }
}
