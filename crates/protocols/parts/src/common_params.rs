//! Parameters that many systems share. Their texts already exist if you declare them under the ids given
//! here.

use netsplit_sim::declare::DefaultDistribution;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};

use crate::declare::{Parameter, distribution, duration};

/// The CPU time needed to handle one message, which the `slow` fault multiplies. Declare it as `service`.
pub const SERVICE_TIME: Parameter<Nanos> = duration(50 * MICROSECOND, 0, SECOND);

/// The latency of a disk sync. Declare it as `sync`.
pub const SYNC_TIME: Parameter<Distribution> =
    distribution(DefaultDistribution::Constant(MILLISECOND), 10 * SECOND);
