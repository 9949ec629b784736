//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, FirstDifference, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    accepts_operations: false,
    has_slow_events: true,
    has_immune_clients: true,
    has_final_phase: true,
    plays_in_real_time: true,
    first_difference: FirstDifference::Nodes,
    has_fixed_workload: true,
    lacks_assumptions: true,
    has_verbatim_messages: true,
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-code-node role-code-service role-code-starting")
    .with_facts("code-node-received code-node-sent code-node-timers code-service-keys code-service-requests");
