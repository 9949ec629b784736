//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "nodes replicas hedge timeout",
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-search-leaf role-search-root")
    .with_facts(
        "search-copies search-documents search-errors search-open search-partial-answers \
         search-questions search-served search-stopped search-whole-answers",
    )
    .with_values("phrase-shard");
