//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, FirstDifference, Vocabulary};
use netsplit_parts::narrator_on_demand;
use netsplit_sim::time::SECOND;

use crate::narration::NARRATOR;

pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .narrated_by(narrator_on_demand!(NARRATOR))
    .with_key_settings("acknowledgments messengers capture")
    .without_clients()
    .checking_every_property()
    .comparing(FirstDifference::Param("messengers"))
    .lasting(60 * SECOND, 600 * SECOND);

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .with_states("role-two-generals-waiting role-two-generals-attacking role-two-generals-staying")
    .with_facts("two-generals-round two-generals-sent two-generals-received");
