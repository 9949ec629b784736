//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "nodes rumors k anti_entropy",
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-just-told role-not-told role-silent role-spreads")
    .with_facts("epidemics-sent epidemics-spreads")
    .with_values(
        "phrase-deleted phrase-deleted-version phrase-deleted-version-dormant \
         phrase-deleted-version-hot phrase-keys phrase-version phrase-version-dormant \
         phrase-version-hot",
    );
