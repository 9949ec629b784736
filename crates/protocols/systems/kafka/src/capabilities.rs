//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::ignored::Condition::{Because, Both, Is};
use netsplit_parts::capabilities::ignored::{Fact, NO_CONSUMER, Rule};
use netsplit_parts::capabilities::{Capabilities, PartRules, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

/// The capabilities of all algorithms of this system.
pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    is_product: true,
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "acks min_insync unclean",
    as_part: &PartRules {
        replaced_roles: &["consumer", "reader"],
        replaced_params: &["consumers", "processing", "readers"],
        has_connectors: true,
        has_consumer_groups: true,
        ignored: IGNORED_PARAMS,
        ..PartRules::DEFAULT
    },
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states(
        "role-kafka-active role-kafka-broker role-kafka-candidate role-kafka-consumer \
         role-kafka-controller role-kafka-fenced role-kafka-producer role-kafka-reader \
         role-kafka-reader-committed",
    )
    .with_facts(
        "kafka-connector-records kafka-generation kafka-metadata kafka-processed kafka-requests \
         kafka-results kafka-results-again kafka-truncated",
    )
    .with_values(
        "phrase-commits phrase-consumer-position phrase-consumer-reads phrase-epoch phrase-fenced \
         phrase-follower-log phrase-joins phrase-kafka-results phrase-leader-and-isr \
         phrase-leader-log phrase-leaderless-isr phrase-leaderless-log \
         phrase-leaderless-partition-epoch phrase-leads phrase-nobody-reads phrase-not-known-yet \
         phrase-part-of-total phrase-partition-epoch phrase-processed phrase-waits phrase-works \
         phrase-works-on",
    );

/// Each rule lists parameters and the condition under which they have no effect. One string can hold
/// several parameter ids, or several values, separated by spaces.
const IGNORED_PARAMS: &[Rule] = &[
    ("acks idempotence records", Because("design-ignored-no-publisher", Fact::NoPublisher)),
    ("idempotence", Is { setting: "acks", values: "0 1" }),
    ("commits offset_reset max_poll sharing join poll_interval member_session", NO_CONSUMER),
    ("join poll_interval member_session", Is { setting: "sharing", values: "assigned" }),
    ("member_heartbeat group_heartbeat", NO_CONSUMER),
    ("member_heartbeat", Is { setting: "sharing", values: "assigned consumer" }),
    ("group_heartbeat", Is { setting: "sharing", values: "assigned eager cooperative" }),
    (
        "isolation transaction transaction_min_insync transaction_replication",
        Both(
            &Because(
                "design-ignored-no-transactions",
                Fact::NoneIs { settings: "commits", value: "transaction" },
            ),
            &Because("", Fact::NoWriterWith { setting: "sink", value: "transactional" }),
        ),
    ),
];
