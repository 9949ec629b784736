//! Invariants that the lab watches in every system, because no single node can observe them.
//!
//! A monitor is polled when a sample is taken, and reports a violation in the same way as a system's own
//! invariants. `loss_log` and `past_orders` keep the evidence that a later fault could destroy.

pub(crate) mod loss_log;
pub(crate) mod lost_writes;
pub(crate) mod overtaken_writes;
pub(crate) mod past_orders;
pub(crate) mod survivors;
pub(crate) mod unreachable_keys;

pub use lost_writes::{ACKED_WRITES_SURVIVE, DURABLE};
