//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "type by interval",
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-editor role-replica")
    .with_facts("crdt-deltas crdt-early crdt-seen crdt-sent")
    .with_values(
        "phrase-all-agree phrase-either-value phrase-elements phrase-empty phrase-erased-letter \
         phrase-letter phrase-nothing phrase-part-of-total phrase-replicas-differ",
    );
