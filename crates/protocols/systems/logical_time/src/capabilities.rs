//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{
    ActionParam, ActionParamKind, ActionRules, Capabilities, FeaturedAction, FirstDifference, StartAction,
    Vocabulary,
};
use netsplit_parts::narrator_on_demand;
use netsplit_sim::time::{MILLISECOND, SECOND};

use crate::narration::NARRATOR;
use crate::{LOCAL_EVENT, SEND};

const RECEIVER: ActionParam = ActionParam::new("to", "logical-time-receiver", ActionParamKind::Node);

/// Ten events, which leave room on the board for the user's own.
const EXAMPLE: &[StartAction] = &[
    StartAction::new(100 * MILLISECOND, LOCAL_EVENT, "n2", ""),
    StartAction::new(150 * MILLISECOND, SEND, "n1", "n2"),
    StartAction::new(250 * MILLISECOND, LOCAL_EVENT, "n3", ""),
    StartAction::new(450 * MILLISECOND, LOCAL_EVENT, "n1", ""),
    StartAction::new(500 * MILLISECOND, SEND, "n2", "n3"),
    StartAction::new(750 * MILLISECOND, SEND, "n3", "n1"),
    StartAction::new(850 * MILLISECOND, LOCAL_EVENT, "n2", ""),
];

/// The capabilities of this system. A run is long, so that it does not end while the user adds events.
pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .narrated_by(narrator_on_demand!(NARRATOR))
    .without_clients()
    .in_real_time()
    .lasting(60 * SECOND, 3_600 * SECOND)
    .with_actions(&[ActionRules::with_params(&[SEND], &[RECEIVER])])
    .featuring(&[FeaturedAction::new(LOCAL_EVENT), FeaturedAction::new(SEND)])
    .starting_with(EXAMPLE)
    .with_key_settings("timestamps nodes rate jitter")
    .comparing(FirstDifference::Param("timestamps"));

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary =
    Vocabulary::EMPTY.with_states("role-server").with_facts("logical-time-lamport logical-time-vector");
