//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT.with_key_settings("nodes interval sync");

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-replica")
    .with_facts("lww-lost-here lww-rounds")
    .with_values("phrase-all-agree phrase-keys phrase-one-key phrase-replicas-differ phrase-version");
