//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT.with_key_settings("nodes virtual_nodes batch");

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-shard")
    .with_facts("ring-keys ring-orphans ring-requests")
    .with_values("phrase-keys phrase-shards ring-is-leaving ring-is-out");
