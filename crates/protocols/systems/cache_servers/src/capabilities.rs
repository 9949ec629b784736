//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{ActionRules, Capabilities, Vocabulary};

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .with_key_settings("placement virtual_nodes copies leases")
    .with_actions(&[ActionRules::on_roles(&["decommission"], &["cache"])]);

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-cache role-cache-source")
    .with_facts("cache-hits cache-list cache-misses cache-queries cache-writes")
    .with_values("phrase-keys phrase-writes");
