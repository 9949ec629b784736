//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::ignored::Condition::{Is, Off};
use netsplit_parts::capabilities::ignored::{NO_CONSUMER, Rule};
use netsplit_parts::capabilities::{Capabilities, PartRules, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    is_product: true,
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "kind delivery_mode prefetch",
    as_part: &PartRules {
        replaced_roles: &["consumer"],
        replaced_params: &["consumers", "processing"],
        ignored: IGNORED_PARAMS,
        ..PartRules::DEFAULT
    },
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT, &Vocabulary::RAFT])
    .with_states("role-rabbitmq-broker role-rabbitmq-consumer role-rabbitmq-home role-rabbitmq-paused")
    .with_facts(
        "rabbitmq-broker rabbitmq-dead rabbitmq-disk rabbitmq-free rabbitmq-memory rabbitmq-pending \
         rabbitmq-processed rabbitmq-shut rabbitmq-unacknowledged rabbitmq-unread",
    )
    .with_values(
        "phrase-alive phrase-consumer-prefetch phrase-node-term phrase-not-connected phrase-ready \
         phrase-silent phrase-stored phrase-unreachable-consumer phrase-waits phrase-works-on",
    );

/// Each rule lists parameters and the condition under which they have no effect. One string can hold
/// several parameter ids, or several values, separated by spaces.
const IGNORED_PARAMS: &[Rule] = &[
    (
        "prefetch join recovery answers poison trouble delivery_limit letters ack_timeout away_timeout",
        NO_CONSUMER,
    ),
    ("delivery_mode partitions", Is { setting: "kind", values: "quorum" }),
    ("delivery_limit ack_timeout away_timeout", Is { setting: "kind", values: "classic" }),
    ("trouble", Off("poison")),
    ("disk_free_limit message_size", Off("disk")),
];
