//! Declares this system's actions and capabilities for shared code.

use netsplit_parts::capabilities::{
    ActionParam, ActionParamKind, ActionRules, Capabilities, FeaturedAction, FirstDifference, Vocabulary,
};
use netsplit_parts::narrator_on_demand;
use netsplit_sim::declare::ActionKind;

use crate::narration::NARRATOR;
use crate::{Config, identifiers};

pub(crate) const LOOKUP: &str = "lookup";
pub(crate) const STABILIZE: &str = "stabilize";
pub(crate) const REBUILD_RING: &str = "rebuild_ring";

pub(crate) const ACTIONS: &[ActionKind] = &[
    ActionKind { id: LOOKUP, label: "", on_node: true },
    ActionKind { id: STABILIZE, label: "", on_node: true },
    ActionKind { id: "add_node", label: "", on_node: false },
    ActionKind { id: REBUILD_RING, label: "", on_node: false },
];

const KEY: ActionParam =
    ActionParam::new("key", "chord-key", ActionParamKind::Count((1 << identifiers::MAX_BITS) - 1));

pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .narrated_by(narrator_on_demand!(NARRATOR))
    .with_key_settings("nodes successors stabilize timeout")
    .without_clients()
    .with_churn()
    .in_real_time()
    .with_server_numbers(|settings, nodes| identifiers::assign(&Config::of(settings), nodes))
    .with_actions(&[ActionRules::with_params(&[LOOKUP], &[KEY])])
    .featuring(&[
        FeaturedAction::new(LOOKUP),
        FeaturedAction::new(STABILIZE),
        FeaturedAction::new(REBUILD_RING).only_as_remedy(),
    ])
    .comparing(FirstDifference::Param("successors"));

/// The message ids of its nodes' states and facts.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .with_states("role-chord-joining role-member")
    .with_facts("chord-predecessor chord-successors");
