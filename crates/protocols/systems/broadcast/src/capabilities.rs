//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, FeaturedAction, FirstDifference, Vocabulary};
use netsplit_parts::narrator_on_demand;
use netsplit_sim::time::SECOND;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "mode nodes rate jitter",
    accepts_clients: false,
    accepts_operations: false,
    checks_every_property: true,
    featured_actions: &[FeaturedAction::new(crate::BROADCAST_ACTION), FeaturedAction::new(crate::ASK_ACTION)],
    first_difference: FirstDifference::Param("mode"),
    default_duration: Some(60 * SECOND),
    max_duration: 600 * SECOND,
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .with_states("role-leader role-member")
    .with_facts("broadcast-delivered broadcast-held broadcast-vector broadcast-clock");
