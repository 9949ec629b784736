//! The ground truth, measured at the clients and independent of Prometheus's scrapes.

use std::rc::Rc;

use netsplit_sim::time::Nanos;

use super::Dashboard;
use crate::run::experiment::statistics::ended_in_last_second;
use crate::run::recording::metrics::Bucket;

/// A point covers further buckets until it has this many requests, so that light traffic is not just noise.
const MIN_REQUESTS: u64 = 150;
/// A 99th percentile needs more requests than an average does.
const MIN_REQUESTS_FOR_P99: u64 = 500;
/// The most buckets that a point covers.
const MAX_BUCKETS: u64 = 5;
/// Buckets are not combined beyond this time, which would blur the start of an outage.
const MAX_WINDOW: Nanos = 6_000_000_000;

impl Dashboard<'_> {
    /// Returns the time between two points of a true series.
    pub fn truth_step(&self) -> Nanos {
        self.board_truth_step().unwrap_or(self.experiment.recorder.metrics().bucket_width)
    }

    /// Returns one of the [`TRUTHS`](netsplit_scenario::monitoring::TRUTHS) from the time `from` to the cursor.
    /// Rates are per second and latencies are in seconds. A ratio or a latency has a gap where no request ended.
    pub fn truth(&self, id: &str, from: Nanos) -> Vec<(Nanos, f64)> {
        // A board that draws the truth is on the same screen, so its series is used.
        if let Some(series) = self.board_truth(id, from) {
            return series;
        }
        let step = self.truth_step();
        let indices = from.div_ceil(step).max(1)..=self.experiment.now() / step;
        indices.filter_map(|index| Some((index * step, self.true_value(id, index as usize)?))).collect()
    }

    /// Returns the value of a true series in the [last second](crate::Experiment::last_second), if it has one.
    pub fn current_truth(&self, id: &str) -> Option<f64> {
        let second = self.experiment.last_second();
        let (total, failed) = (second.ok + second.unsuccessful(), second.unsuccessful());
        let per_request = |sum: u64| (total > 0).then(|| sum as f64 / total as f64);
        match id {
            "request_rate" => Some(second.rate(total)),
            "error_rate" => Some(second.rate(failed)),
            "error_ratio" => per_request(failed),
            "latency_p50" => Some(second.p50? / 1e3),
            "latency_p99" => Some(second.p99? / 1e3),
            "latency_mean" => {
                let requests = ended_in_last_second(self.experiment);
                Some(per_request(requests.iter().map(|request| request.latency).sum())? / 1e9)
            }
            "targets_up" => Some(f64::from(self.running_targets(self.experiment.now()))),
            _ => None,
        }
    }

    /// Returns the value at the start of the bucket with the index `end`.
    fn true_value(&self, id: &str, end: usize) -> Option<f64> {
        let recorder = &self.experiment.recorder;
        let buckets = &recorder.metrics().buckets;
        let last = |count: usize| &buckets[(end - count).min(buckets.len())..end.min(buckets.len())];
        let needed = if id == "latency_p99" { MIN_REQUESTS_FOR_P99 } else { MIN_REQUESTS };
        let max_count = end.min((MAX_WINDOW / self.truth_step()).clamp(1, MAX_BUCKETS) as usize);
        let count = (1..max_count).find(|count| requests(last(*count)) >= needed).unwrap_or(max_count);
        let window = last(count);
        let seconds = (count as u64 * self.truth_step()) as f64 / 1e9;
        let (total, failed) = (requests(window) as f64, failures(window) as f64);
        match id {
            "request_rate" => Some(total / seconds),
            "error_rate" => Some(failed / seconds),
            "error_ratio" => (total > 0.0).then(|| failed / total),
            "latency_p50" => Some(recorder.finished_latencies(end - count..end).quantile(0.5)? / 1e3),
            "latency_p99" => Some(recorder.p99(end - count..end)? / 1e3),
            "latency_mean" => Some(recorder.finished_latencies(end - count..end).mean()? / 1e3),
            "targets_up" => Some(f64::from(self.running_targets(end as u64 * self.truth_step()))),
            _ => None,
        }
    }
}

fn failures(buckets: &[Rc<Bucket>]) -> u64 {
    buckets.iter().map(|bucket| bucket.failed + bucket.timed_out).sum()
}

fn requests(buckets: &[Rc<Bucket>]) -> u64 {
    failures(buckets) + buckets.iter().map(|bucket| bucket.ok).sum::<u64>()
}
