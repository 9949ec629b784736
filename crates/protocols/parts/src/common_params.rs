//! Parameters that several systems have.

use netsplit_sim::declare::Law;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};

use crate::declare::{Parameter, law, span};

/// What a message costs its receiver (ns): processor time, which the slow fault multiplies. Its id is `service`.
pub const WORK: Parameter<Nanos> = span(50 * MICROSECOND, 0, SECOND);

/// What a sync of the disk costs. Its id is `sync`.
pub const DISK: Parameter<Distribution> = law(Law::Constant(MILLISECOND), 10 * SECOND);
