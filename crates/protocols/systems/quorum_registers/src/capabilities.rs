//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT.with_key_settings("copies r w write_back");

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-copy role-no-copy")
    .with_facts("quorum-answers quorum-hints")
    .with_values("phrase-answers phrase-keys phrase-tagged-value phrase-write-acks");
