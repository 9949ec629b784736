//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, FirstDifference, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .narrated_by(narrator_on_demand!(NARRATOR))
    .without_operations()
    .in_real_time()
    .comparing(FirstDifference::Param("workers"))
    .with_key_settings("idempotency_key leases compensate")
    .with_own_traffic()
    .checking_every_property()
    .tracing_requests()
    .mixing_transports()
    .showing_rates();

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY.including(&[&Vocabulary::CLIENT]).with_states(
    "role-design-api role-design-cache role-design-cdn role-design-global-balancer role-design-service",
);
