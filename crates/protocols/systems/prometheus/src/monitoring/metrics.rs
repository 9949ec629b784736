//! The counters that a target keeps in memory, as Prometheus's client libraries do.

use std::rc::Rc;

use netsplit_promql::{Labels, METRIC_NAME, format_bound};
use netsplit_sim::time::Nanos;

use super::seconds;

pub(crate) const REQUESTS: &str = "http_requests_total";
/// The metric in which Prometheus records its pending and firing alerts.
pub const ALERTS: &str = "ALERTS";

/// The HTTP statuses with which simulated servers respond.
const STATUSES: [u16; 6] = [200, 307, 500, 502, 503, 504];

/// Exposing these statuses before they occur makes an error ratio 0 instead of absent.
const INITIAL_RESPONSES: [(u16, u64); 2] = [(200, 0), (500, 0)];

/// The contents of a target's `/metrics` page.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Metrics {
    pub started_at: Nanos,
    /// The 99th percentile of a target that computes its own, as a summary does.
    pub p99: Option<Nanos>,
    /// The number of responses with each HTTP status. While it is empty, no metrics of requests are exposed.
    responses: Vec<(u16, u64)>,
    bounds: Rc<[Nanos]>,
    /// The number of responses in each bucket, not cumulative. The last bucket has no bound.
    buckets: Vec<u64>,
    total_latency: Nanos,
}

impl Metrics {
    pub(crate) fn new(bounds: &Rc<[Nanos]>) -> Self {
        Self {
            started_at: 0,
            p99: None,
            responses: INITIAL_RESPONSES.into(),
            bounds: Rc::clone(bounds),
            buckets: vec![0; bounds.len() + 1],
            total_latency: 0,
        }
    }

    /// Returns metrics that say nothing about requests until the first response has been counted.
    pub(super) fn lazy(bounds: &Rc<[Nanos]>) -> Self {
        Self { responses: Vec::new(), ..Self::new(bounds) }
    }

    /// Returns a page with every series that a target can expose.
    pub(super) fn complete(bounds: &Rc<[Nanos]>, has_p99: bool) -> Self {
        Self {
            responses: STATUSES.map(|status| (status, 0)).into(),
            p99: has_p99.then_some(0),
            ..Self::new(bounds)
        }
    }

    pub(crate) fn count(&mut self, status: u16, latency: Option<Nanos>) {
        if self.responses.is_empty() {
            self.responses.extend(INITIAL_RESPONSES);
        }
        match self.responses.iter_mut().find(|(other, _)| *other == status) {
            Some((_, count)) => *count += 1,
            None => self.responses.push((status, 1)),
        }
        if let Some(latency) = latency {
            self.buckets[self.bounds.partition_point(|bound| *bound < latency)] += 1;
            self.total_latency = self.total_latency.saturating_add(latency);
        }
    }

    pub(crate) fn requests(&self) -> u64 {
        self.responses.iter().map(|(_, count)| count).sum()
    }

    /// Returns each series on the page with its value. `target` has the labels that Prometheus adds.
    fn samples(&self, target: &Labels) -> Vec<(Labels, f64)> {
        let metric = |name: &str| target.with(METRIC_NAME, name);
        let mut samples = vec![(metric("process_start_time_seconds"), seconds(self.started_at))];
        if self.responses.is_empty() {
            return samples;
        }
        for (status, count) in &self.responses {
            samples.push((metric(REQUESTS).with("code", &status.to_string()), *count as f64));
        }
        let bucket = metric("http_request_duration_seconds_bucket");
        let bounds = self.bounds.iter().map(|bound| seconds(*bound)).chain([f64::INFINITY]);
        let mut total = 0.0;
        for (bound, count) in bounds.zip(&self.buckets) {
            total += *count as f64;
            samples.push((bucket.with("le", &format_bound(bound)), total));
        }
        samples.push((metric("http_request_duration_seconds_count"), total));
        samples.push((metric("http_request_duration_seconds_sum"), seconds(self.total_latency)));
        if let Some(p99) = self.p99 {
            samples.push((metric("http_request_latency_seconds").with("quantile", "0.99"), seconds(p99)));
        }
        samples
    }
}

/// Returns the samples of one scrape, including those that Prometheus adds. `page` is `None` if the scrape failed.
pub(super) fn scrape_samples(target: &Labels, page: Option<&Metrics>, duration: Nanos) -> Vec<(Labels, f64)> {
    let mut samples = page.map(|page| page.samples(target)).unwrap_or_default();
    samples.push((target.with(METRIC_NAME, "up"), f64::from(page.is_some())));
    samples.push((target.with(METRIC_NAME, "scrape_duration_seconds"), seconds(duration)));
    samples
}
