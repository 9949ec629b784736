//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .narrated_by(narrator_on_demand!(NARRATOR))
    .with_key_settings("restart depends_on health_check live_restore")
    .with_containers();

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-docker-host")
    .with_facts("docker-restarts")
    .with_values(
        "Created Exited Restarting health healthy phrase-docker-down phrase-docker-hung \
         phrase-docker-running starting unhealthy",
    );
