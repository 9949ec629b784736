//! Chooses objectives that leave room above the traced latency, so that a first review can find a capacity.

use crate::Model;
use netsplit_scenario::design::{Metric, Objective};

/// The highest limit that an objective accepts: an hour.
const MAX_MICROS: u64 = 3_600_000_000;

/// Limits the p99 to the first round number that is at least twice the traced one, and errors to 1%.
pub(super) fn starting(model: &Model) -> [Objective; 2] {
    // Users also wait for up to two round trips, through a load balancer, which no server span includes.
    let p99_micros = (model.user_latency.p99.nanos() + 4 * model.network_latency.nanos()) / 1000;
    let mut limits = (2..8)
        .flat_map(|power| [10, 15, 20, 25, 30, 40, 50, 60, 80].map(|digits| digits * 10_u64.pow(power)));
    let limit = limits.find(|limit| *limit >= 2 * p99_micros).unwrap_or(MAX_MICROS);
    [Objective::new(Metric::Latency(99.0), limit as f64 / 1000.0), Objective::new(Metric::Errors, 1.0)]
}
