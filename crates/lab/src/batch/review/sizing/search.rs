//! Tries sizes until it has the fewest instances that carry a load.
//!
//! The utilization law gives the first candidate: the number of busy instances grows in proportion to the load. If
//! a candidate's runs fail, the service at fault grows. If they pass, their utilization may allow a smaller one.

use crate::batch::review::job::{Case, JobResult, Load, RunId};
use crate::batch::review::results::{Lookup, Runs};
use crate::batch::review::saturation::mean_usages;
use crate::batch::review::services::Service;
use crate::batch::review::subject::Subject;
use crate::batch::review::text::{message, number};
use crate::batch::review::usage::Usage;
use crate::i18n::text::translate;

const MAX_CANDIDATES: usize = 12;
/// Below this utilization, requests hardly queue, so that another instance would not make them faster.
const MIN_QUEUEING_UTILIZATION: f64 = 0.1;

/// Returns each service's busiest resource. Rate limits do not count, because they may reject requests by design.
pub(super) fn busiest_resources(subject: &Subject, results: &[&JobResult]) -> Vec<Usage> {
    let usages = mean_usages(results);
    let busiest = |service: &Service| {
        usages.iter().filter(|it| it.part == service.name && !it.is_rate_limit()).max_by_key(|it| it.mean)
    };
    subject.services.iter().map(|service| busiest(service).cloned().unwrap_or_default()).collect()
}

fn has_failed(result: &JobResult) -> bool {
    result.violation.is_some() || result.growing_queue().is_some()
}

/// Sizes that have passed with every seed. The lists have one entry for each service.
pub(super) struct Confirmed<'a> {
    pub counts: Vec<u32>,
    pub usages: Vec<Usage>,
    pub runs: Runs<'a>,
}

/// The reason that no sizes have passed, and the last attempt.
#[derive(Default)]
pub(super) struct Unconfirmed {
    pub why: String,
    pub run: Option<RunId>,
}

#[derive(Clone)]
pub(super) struct Search<'a> {
    pub subject: &'a Subject,
    pub target: Load,
    pub max_utilization: f64,
    /// The next candidate.
    pub counts: Vec<u32>,
    /// For each service, the fewest instances that no run has ruled out.
    pub floors: Vec<u32>,
    /// The services that have made a run fail.
    pub grown: Vec<String>,
}

impl Search<'_> {
    /// Searches in normal operation or during a takeover. Returns `None` while it waits for a run.
    pub(crate) fn run<'a>(
        &mut self,
        takeover: Option<usize>,
        lookup: &mut Lookup<'a>,
    ) -> Option<Result<Confirmed<'a>, Unconfirmed>> {
        let mut best = None;
        let mut best_total = u32::MAX;
        let mut last = Unconfirmed::default();
        for _ in 0..MAX_CANDIDATES {
            let total = self.counts.iter().sum();
            if total >= best_total {
                break;
            }
            let case = match takeover {
                Some(index) => Case::Takeover(self.target, self.counts.clone(), index),
                None => Case::Sized(self.target, self.counts.clone()),
            };
            let runs = lookup.all_seeds_unless(&case, has_failed);
            if !runs.is_complete {
                return None;
            }
            if let Some(reason) = runs.refusal {
                last.why += if last.why.is_empty() { "" } else { " " };
                last.why += &translate("review-refused", &[("why", reason.to_owned())]);
                break;
            }
            let usages = busiest_resources(self.subject, &runs.finished);
            if let Some(failed) = runs.finished.iter().find(|result| has_failed(result)) {
                last = Unconfirmed { why: failed.explanation(), run: Some(failed.run.clone()) };
                let Some(index) = self.service_at_fault(failed, &usages) else { break };
                self.grow(index, failed, &usages);
                continue;
            }
            let first = runs.finished[0];
            last.run = Some(first.run.clone());
            if self.subject.is_undecided(&first.undecided) {
                let args = [("name", first.undecided[0].clone()), ("load", number(self.target.per_second()))];
                last.why = translate("review-undecided", &args);
                break;
            }
            let too_busy: Vec<_> =
                (0..usages.len()).filter(|index| usages[*index].mean.get() > self.max_utilization).collect();
            if too_busy.is_empty() {
                best = Some(Confirmed { counts: self.counts.clone(), usages: usages.clone(), runs });
                best_total = total;
            }
            for index in too_busy {
                self.floors[index] = self.counts[index] + 1;
                last.why = message("review-sizing-too-busy");
            }
            self.counts = self.estimate(&usages, 1.0);
        }
        Some(best.ok_or(last))
    }

    /// Applies the utilization law to a load that is `factor` times the measured one.
    pub(crate) fn estimate(&self, usages: &[Usage], factor: f64) -> Vec<u32> {
        let needed =
            |usage: &Usage| usage.mean.get() * f64::from(usage.instances) * factor / self.max_utilization;
        usages
            .iter()
            .zip(&self.floors)
            .map(|(usage, floor)| (needed(usage).ceil() as u32).max(*floor))
            .collect()
    }

    /// The index of the service that made a run fail. Returns `None` if more instances would not help.
    fn service_at_fault(&self, failed: &JobResult, usages: &[Usage]) -> Option<usize> {
        let Some((part, kind)) =
            failed.cause.as_ref().and_then(|cause| Some((cause.part.as_ref()?, &cause.kind)))
        else {
            let busiest = (0..usages.len()).max_by_key(|index| usages[*index].mean);
            return busiest.filter(|index| usages[*index].mean.get() >= MIN_QUEUEING_UTILIZATION);
        };
        // A load balancer's limits apply to each instance behind it, so the service behind it has to grow.
        let name = match &self.subject.design.part(part)?.calls {
            Some(behind) if kind == "limit" => behind,
            _ => part,
        };
        self.subject.services.iter().position(|service| service.name == *name)
    }

    /// Gives the service at `index` more instances in the next candidate.
    fn grow(&mut self, index: usize, failed: &JobResult, usages: &[Usage]) {
        // The requests that failed are missing from the measured utilization.
        let factor = 1.0 / (1.0 - failed.error_percent.get() / 100.0).max(0.5);
        self.grown.push(self.subject.services[index].name.clone());
        self.floors[index] = self.counts[index] + 1;
        self.counts[index] =
            self.estimate(usages, factor)[index].max((f64::from(self.counts[index]) * factor) as u32);
    }
}
