//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, FeaturedAction, FirstDifference, Vocabulary};
use netsplit_parts::narrator_on_demand;
use netsplit_sim::declare::{ActionKind, ActionParam, ActionParamKind};
use netsplit_sim::time::SECOND;

use crate::account::DEFAULT_AMOUNT;
use crate::narration::NARRATOR;
use crate::{MAX_NODES, OPENING_BALANCE, SNAPSHOT_ACTION, TRANSFER_ACTION};

const TRANSFER_PARAMS: &[ActionParam] = &[
    ActionParam::new("to", "snapshots-transfer-to", ActionParamKind::Node),
    ActionParam::new(
        "amount",
        "snapshots-transfer-amount",
        ActionParamKind::Count(MAX_NODES as u32 * OPENING_BALANCE),
    )
    .suggesting(DEFAULT_AMOUNT),
];

pub(crate) const ACTIONS: &[ActionKind] = &[
    ActionKind::on_server(TRANSFER_ACTION).with_params(TRANSFER_PARAMS),
    ActionKind::on_server(SNAPSHOT_ACTION),
];

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "fifo nodes rate jitter",
    accepts_clients: false,
    accepts_operations: false,
    checks_every_property: true,
    featured_actions: &[FeaturedAction::new(TRANSFER_ACTION), FeaturedAction::new(SNAPSHOT_ACTION)],
    first_difference: FirstDifference::Param("fifo"),
    default_duration: Some(60 * SECOND),
    max_duration: 600 * SECOND,
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .with_states("role-snapshots-account role-snapshots-recording")
    .with_facts("snapshots-balance snapshots-latest snapshots-recorded-balance snapshots-recorded-channels snapshots-open-channels");
