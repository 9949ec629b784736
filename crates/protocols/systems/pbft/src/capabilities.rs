//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    allows_twins: true,
    key_settings: "nodes quorum view_change_timeout checkpoint_interval",
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-backup role-pbft-changing role-primary")
    .with_facts("pbft-executed pbft-high-watermark pbft-stable pbft-view pbft-waiting")
    .with_values("phrase-pbft-view");
