//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, FirstDifference, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .narrated_by(narrator_on_demand!(NARRATOR))
    .without_operations()
    .with_slow_events()
    .with_immune_clients()
    .with_final_phase()
    .in_real_time()
    .comparing(FirstDifference::Nodes)
    .with_fixed_workload()
    .without_assumptions()
    .with_verbatim_messages();

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-code-node role-code-service role-code-starting")
    .with_facts("code-node-received code-node-sent code-node-timers code-service-keys code-service-requests");
