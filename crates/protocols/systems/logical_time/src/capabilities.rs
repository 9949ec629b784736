//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, FeaturedAction, FirstDifference, StartAction, Vocabulary};
use netsplit_parts::narrator_on_demand;
use netsplit_sim::declare::{ActionKind, ActionParam, ActionParamKind};
use netsplit_sim::time::{MILLISECOND, SECOND};

use crate::narration::NARRATOR;
use crate::{LOCAL_EVENT, SEND};

const RECEIVER: ActionParam = ActionParam::new("to", "logical-time-receiver", ActionParamKind::Node);

pub(crate) const ACTIONS: &[ActionKind] =
    &[ActionKind::on_server(LOCAL_EVENT), ActionKind::on_server(SEND).with_params(&[RECEIVER])];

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
pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    accepts_clients: false,
    accepts_operations: false,
    plays_in_real_time: true,
    default_duration: Some(60 * SECOND),
    max_duration: 3_600 * SECOND,
    featured_actions: &[FeaturedAction::new(LOCAL_EVENT), FeaturedAction::new(SEND)],
    start_actions: EXAMPLE,
    key_settings: "timestamps nodes rate jitter",
    first_difference: FirstDifference::Param("timestamps"),
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary =
    Vocabulary::EMPTY.with_states("role-server").with_facts("logical-time-lamport logical-time-vector");
