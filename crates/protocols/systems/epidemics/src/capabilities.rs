//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities =
    Capabilities::DEFAULT.with_key_settings("nodes rumors k anti_entropy");

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-just-told role-not-told role-silent role-spreads")
    .with_facts("epidemics-sent epidemics-spreads")
    .with_values(
        "phrase-deleted phrase-deleted-version phrase-deleted-version-dormant \
         phrase-deleted-version-hot phrase-keys phrase-version phrase-version-dormant \
         phrase-version-hot",
    );
