//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::ignored::Condition::{Because, Is, Off};
use netsplit_parts::capabilities::ignored::{Fact, NO_READS, NO_WRITES, Rule};
use netsplit_parts::capabilities::{Capabilities, KeyPrefix, PartRules, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

/// The capabilities of all algorithms of this system.
pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    is_product: true,
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "shard_key balancer write_concern read_concern read_preference journaled",
    key_prefixes: &[KeyPrefix { algorithm: "mongodb_sharded", prefix: "user" }],
    as_part: &PartRules { ignored: IGNORED_PARAMS, ..PartRules::DEFAULT },
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states(
        "role-arbiter role-candidate role-initial-sync role-primary role-primary-elect \
         role-recovering role-rollback role-router role-secondary",
    )
    .with_facts(
        "mongodb-committed mongodb-durable mongodb-lost mongodb-rollbacks mongodb-source \
         mongodb-waiting sharded-version",
    )
    .with_values(
        "MaxKey MinKey phrase-about-the-cluster phrase-initiating-set phrase-key-deleted \
         phrase-linearizable-read phrase-map-version phrase-new-primary phrase-nobody \
         phrase-node-term phrase-not-reachable phrase-nothing phrase-oplog-progress \
         phrase-part-of-total phrase-shard phrase-term sharded-all-waits sharded-copying \
         sharded-gives-up sharded-writes-wait",
    );

/// Each rule lists parameters and the condition under which they have no effect. One string can hold
/// several parameter ids, or several values, separated by spaces.
const IGNORED_PARAMS: &[Rule] = &[
    ("read_concern read_preference", NO_READS),
    ("write_concern journaled wtimeout same range document", NO_WRITES),
    ("priority", Because("design-ignored-same-for-all", Fact::IsOn("priority"))),
    ("rising", Because("design-ignored-own-keys", Fact::Always)),
    ("same", Is { setting: "shard_key", values: "hashed" }),
    ("round range orphans", Off("balancer")),
];
