//! Parameters that many systems share. Their texts already exist if you declare them under the ids given
//! here.

use netsplit_sim::declare::{DefaultDistribution, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};

use crate::declare::{Parameter, distribution, duration};

/// The CPU time needed to handle one message, which the `slow` fault multiplies. Declare it as `service`.
pub const SERVICE_TIME: Parameter<Nanos> = duration(50 * MICROSECOND, 0, SECOND);

/// Returns the value of [`SERVICE_TIME`], or 0 if the algorithm does not declare it.
pub fn service_time(settings: &Settings) -> Nanos {
    settings.duration("service")
}

/// The latency of a disk sync. Declare it as `sync`.
pub const SYNC_TIME: Parameter<Distribution> =
    distribution(DefaultDistribution::Constant(MILLISECOND), 10 * SECOND);

/// Returns the value of [`SYNC_TIME`], or a constant 0 if the algorithm does not declare it.
pub fn sync_time(settings: &Settings) -> Distribution {
    settings.distribution("sync")
}
