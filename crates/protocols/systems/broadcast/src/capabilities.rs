//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, FeaturedAction, FirstDifference, Vocabulary};
use netsplit_parts::narrator_on_demand;
use netsplit_sim::time::SECOND;

use crate::narration::NARRATOR;

pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .narrated_by(narrator_on_demand!(NARRATOR))
    .with_key_settings("mode nodes rate jitter")
    .without_clients()
    .checking_every_property()
    .featuring(&[FeaturedAction::new(crate::BROADCAST_ACTION), FeaturedAction::new(crate::ASK_ACTION)])
    .comparing(FirstDifference::Param("mode"))
    .lasting(60 * SECOND, 600 * SECOND);

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .with_states("role-leader role-member")
    .with_facts("broadcast-delivered broadcast-held broadcast-vector broadcast-clock");
