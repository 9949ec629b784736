//! Counts how often each of a balancer's limits and timeouts has taken effect, as the products' statistics do.
//!
//! A design asks for these counts with a nonempty attachment in the settings, and uses them in its diagnosis.

use super::Balancer;

#[derive(Clone, Copy, Debug)]
pub(super) enum Limit {
    MaxOpen,
    /// A request had to wait for a backend.
    Maxconn,
    QueueMax,
    QueueTimeout,
    ConnectTimeout,
    ResponseTimeout,
    RequestTimeout,
    CheckTimeout,
    /// A request was rejected because no backend was in rotation.
    NoBackend,
}

/// The metric of each [`Limit`]. All but the last have the id of their parameter.
const METRICS: [&str; Limit::NoBackend as usize + 1] = [
    "max_open",
    "maxconn",
    "queue_max",
    "queue_timeout",
    "connect_timeout",
    "response_timeout",
    "request_timeout",
    "check_timeout",
    "no_backend",
];

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct LimitCounts([u64; METRICS.len()]);

impl LimitCounts {
    pub(super) fn add(&mut self, limit: Limit) {
        self.0[limit as usize] += 1;
    }
}

/// Iterates over the counts of all balancers together.
pub(super) fn metrics(balancers: &[&Balancer]) -> impl Iterator<Item = (&'static str, f64)> {
    let total = |index: usize| balancers.iter().map(|balancer| balancer.limits.0[index]).sum::<u64>();
    METRICS.into_iter().enumerate().map(move |(index, id)| (id, total(index) as f64))
}
