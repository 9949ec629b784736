//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, FirstDifference, Vocabulary};
use netsplit_parts::narrator_on_demand;
use netsplit_sim::time::SECOND;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "acknowledgments messengers capture",
    accepts_clients: false,
    accepts_operations: false,
    checks_every_property: true,
    first_difference: FirstDifference::Param("messengers"),
    default_duration: Some(60 * SECOND),
    max_duration: 600 * SECOND,
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .with_states("role-two-generals-waiting role-two-generals-attacking role-two-generals-staying")
    .with_facts("two-generals-round two-generals-sent two-generals-received");
