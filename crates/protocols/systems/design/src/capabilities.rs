//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, FirstDifference, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

/// The capabilities of all algorithms of this system.
pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    accepts_operations: false,
    plays_in_real_time: true,
    first_difference: FirstDifference::Param("workers"),
    key_settings: "idempotency_key leases compensate",
    has_own_traffic: true,
    checks_every_property: true,
    traces_requests: true,
    mixes_transports: true,
    shows_rates: true,
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY.including(&[&Vocabulary::CLIENT]).with_states(
    "role-design-api role-design-cache role-design-cdn role-design-global-balancer role-design-service",
);
