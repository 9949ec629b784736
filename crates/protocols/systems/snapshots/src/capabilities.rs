//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{
    ActionParam, ActionParamKind, ActionRules, Capabilities, FeaturedAction, FirstDifference, Vocabulary,
};
use netsplit_parts::narrator_on_demand;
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

pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .narrated_by(narrator_on_demand!(NARRATOR))
    .with_key_settings("fifo nodes rate jitter")
    .without_clients()
    .checking_every_property()
    .with_actions(&[ActionRules::with_params(&[TRANSFER_ACTION], TRANSFER_PARAMS)])
    .featuring(&[FeaturedAction::new(TRANSFER_ACTION), FeaturedAction::new(SNAPSHOT_ACTION)])
    .comparing(FirstDifference::Param("fifo"))
    .lasting(60 * SECOND, 600 * SECOND);

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .with_states("role-snapshots-account role-snapshots-recording")
    .with_facts("snapshots-balance snapshots-latest snapshots-recorded-balance snapshots-recorded-channels snapshots-open-channels");
