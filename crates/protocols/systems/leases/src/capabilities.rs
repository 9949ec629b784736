//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "guard ttl clock",
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT, &Vocabulary::PAXOS])
    .with_states("role-holder role-store role-waiter")
    .with_facts(
        "lease-fenced-count lease-holder lease-jobs lease-rejected lease-stale-count lease-token \
         lease-writes",
    )
    .with_values("phrase-nobody phrase-node-token phrase-token phrase-unknown");
