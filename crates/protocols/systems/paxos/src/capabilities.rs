//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT.with_key_settings("nodes backoff timeout");

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-acceptor role-proposer")
    .with_facts("decree-accepted decree-preempted decree-promised decree-waiting paxos-refused-writes")
    .with_values("phrase-decree phrase-node-decree-round phrase-none");
