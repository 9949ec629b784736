//! Declares this system's actions and capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, FeaturedAction, FirstDifference, Vocabulary};
use netsplit_parts::narrator_on_demand;
use netsplit_sim::declare::{ActionKind, ActionParam, ActionParamKind};

use crate::narration::NARRATOR;
use crate::{Config, identifiers};

pub(crate) const LOOKUP: &str = "lookup";
pub(crate) const STABILIZE: &str = "stabilize";
pub(crate) const REBUILD_RING: &str = "rebuild_ring";

pub(crate) const ACTIONS: &[ActionKind] = &[
    ActionKind::on_server(LOOKUP).with_params(&[KEY]),
    ActionKind::on_server(STABILIZE),
    ActionKind::on_system("add_node"),
    ActionKind::on_system(REBUILD_RING),
];

const KEY: ActionParam =
    ActionParam::new("key", "chord-key", ActionParamKind::Count((1 << identifiers::MAX_BITS) - 1));

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "nodes successors stabilize timeout",
    accepts_clients: false,
    accepts_operations: false,
    has_churn: true,
    plays_in_real_time: true,
    server_numbers: Some(|settings, nodes| identifiers::assign(&Config::of(settings), nodes)),
    featured_actions: &[
        FeaturedAction::new(LOOKUP),
        FeaturedAction::new(STABILIZE),
        FeaturedAction::new(REBUILD_RING).only_as_remedy(),
    ],
    first_difference: FirstDifference::Param("successors"),
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states and facts.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .with_states("role-chord-joining role-member")
    .with_facts("chord-predecessor chord-successors");
