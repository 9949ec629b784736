//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "nodes check timeout",
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-coordinator role-electing role-member")
    .with_facts(
        "bully-elections bully-follows bully-jobs bully-sent-answer bully-sent-coordinator \
         bully-sent-election",
    )
    .with_values("phrase-asks phrase-follows phrase-follows-nobody phrase-nobody phrase-was-answered");
