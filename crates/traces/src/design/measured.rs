//! The measurements that a frontend shows beside the simulation.

use crate::Caveat;
use crate::infer::PartModel;
use netsplit_scenario::Duration;
use std::collections::BTreeSet;

/// A traced part. Users and load balancers are not traced.
#[derive(Clone, Debug, PartialEq)]
pub struct MeasuredPart {
    /// Its name in the design.
    pub name: String,
    /// Its calls per second, scaled to the users' rate.
    pub rate: f64,
    /// The fraction of lookups that hit, for a look-aside cache.
    pub hit_rate: Option<f64>,
    /// Its simplifications and possible inaccuracies.
    pub caveats: BTreeSet<Caveat>,
}

/// The server spans of one endpoint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MeasuredEndpoint {
    /// The service's name in the design.
    pub part: String,
    /// The endpoint's name, or `None` for a consumer.
    pub name: Option<String>,
    pub calls: usize,
    /// The number of those that failed.
    pub errors: usize,
    /// The number of requests from users, including those in skipped traces.
    pub user_requests: usize,
    /// The median duration of the successful calls, or of all if none succeeded.
    pub p50: Duration,
    /// Their 99th percentile.
    pub p99: Duration,
}

impl PartModel {
    pub(super) fn measured(&self, scale: f64) -> MeasuredPart {
        MeasuredPart {
            name: self.part.name.clone(),
            rate: self.usage.handled.count as f64 * scale,
            hit_rate: self.usage.lookups.hit_rate(),
            caveats: self.caveats.clone(),
        }
    }

    pub(super) fn measured_endpoints(&self) -> impl Iterator<Item = MeasuredEndpoint> {
        self.endpoints.iter().map(|endpoint| MeasuredEndpoint {
            part: self.part.name.clone(),
            name: endpoint.name.clone(),
            calls: endpoint.latency.count,
            errors: endpoint.latency.errors,
            user_requests: endpoint.user_requests,
            p50: endpoint.latency.p50,
            p99: endpoint.latency.p99,
        })
    }
}
