//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "nodes reads patience",
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-head role-joining role-master role-middle role-only role-out role-tail")
    .with_facts("chain-asked chain-clean chain-epoch chain-last chain-order")
    .with_values("phrase-part-of-total");
