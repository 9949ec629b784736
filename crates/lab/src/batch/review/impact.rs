//! Measures the share of requests that a failure makes fail, in all and for each endpoint.

use netsplit_scenario::design::{Metric, Objective};
use serde::{Deserialize, Serialize};

use super::job::Fixed;
use super::report::EndpointImpact;
use super::text::{millis, percent};
use super::violations::{Count, Tally};
use crate::check::objectives::measure;
use crate::i18n::text::translate;
use crate::run::design::endpoints::compared_endpoints;
use crate::run::design::{Run, Span};
use crate::run::experiment::Experiment;

/// The effect of a failure on the users' requests.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Impact {
    pub failed_percent: Option<Fixed>,
    /// Each endpoint's name, its share of failed requests (percent), and its p99 latency (ms).
    endpoints: Vec<(String, Option<Fixed>, Option<Fixed>)>,
}

impl Impact {
    pub(crate) fn endpoints(&self) -> Vec<EndpointImpact> {
        let describe = |(name, failed, p99): &(String, Option<Fixed>, Option<Fixed>)| {
            let failed_percent = failed.map(Fixed::get);
            let p99_ms = p99.map(Fixed::get);
            let args = [("share", failed_percent.map(percent)), ("latency", p99_ms.map(millis))];
            let args = args.map(|(name, value)| (name, value.unwrap_or_else(|| "–".to_owned())));
            let text = translate("review-endpoint-impact", &args);
            EndpointImpact { name: name.clone(), failed_percent, p99_ms, text }
        };
        self.endpoints.iter().map(describe).collect()
    }
}

/// Lists the groups of users that the objectives are about. `None` stands for all users.
pub(super) fn covered_groups(objectives: &[Objective]) -> Vec<Option<String>> {
    let mut groups = Vec::new();
    for objective in objectives.iter().filter(|it| it.metric != Metric::Lag) {
        if !groups.contains(&objective.part) {
            groups.push(objective.part.clone());
        }
    }
    if groups.is_empty() || groups.contains(&None) { vec![None] } else { groups }
}

/// Counts the errors of the [`covered_groups`], because the others' requests may be rejected on purpose.
#[derive(Default)]
pub(super) struct ImpactMeter(Vec<Tally>);

impl ImpactMeter {
    pub(crate) fn new(run: Run<'_>, objectives: &[Objective]) -> Self {
        let mut tallies = Vec::new();
        for group in covered_groups(objectives) {
            for endpoint in compared_endpoints(run).into_iter().map(Some).chain([None]) {
                let mut objective = Objective::new(Metric::Errors, 1.0);
                objective.part = group.clone();
                objective.endpoint = endpoint.map(str::to_owned);
                tallies.push(Tally::new(objective));
            }
        }
        Self(tallies)
    }

    pub(crate) fn record_second(&mut self, run: Run<'_>, requests: &[&Span]) {
        self.0.iter_mut().for_each(|tally| tally.record_second(run, requests));
    }

    /// Counts the requests that started in the `violated` seconds, or all requests if there are none.
    pub(crate) fn impact(&self, experiment: &Experiment, run: Run<'_>, violated: &[usize]) -> Impact {
        if self.0.is_empty() {
            return Impact::default();
        }
        let failed_percent = |endpoint: Option<&str>| {
            let mut counts = Vec::new();
            for tally in self.0.iter().filter(|tally| tally.objective.endpoint.as_deref() == endpoint) {
                let seconds = tally.counts(run).0.into_iter().enumerate();
                counts.extend(
                    seconds.filter(|(at, _)| violated.is_empty() || violated.contains(at)).map(|it| it.1),
                );
            }
            let total: Count = counts.iter().sum();
            (total != Count::default()).then(|| Fixed::new(100.0 * total.bad_share()))
        };
        let endpoint = |name: &str| {
            let mut p99 = Objective::new(Metric::Latency(99.0), 1.0);
            p99.endpoint = Some(name.to_owned());
            (name.to_owned(), failed_percent(Some(name)), measure(experiment, &p99).value.map(Fixed::new))
        };
        Impact {
            failed_percent: failed_percent(None),
            endpoints: compared_endpoints(run).into_iter().map(endpoint).collect(),
        }
    }
}
