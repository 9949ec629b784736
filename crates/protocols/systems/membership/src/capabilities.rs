//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "detector period suspicion lifeguard",
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-member")
    .with_facts("membership-incarnation membership-news membership-patience")
    .with_values(
        "phrase-accurate-views phrase-alive phrase-alive-incarnation phrase-alive-incarnation-phi \
         phrase-alive-phi phrase-all-alive phrase-dead phrase-dead-incarnation \
         phrase-dead-incarnation-phi phrase-dead-members phrase-dead-phi phrase-false-positive \
         phrase-suspect phrase-suspect-incarnation phrase-suspect-incarnation-phi phrase-suspect-phi \
         phrase-suspects phrase-undetected-failure",
    );
