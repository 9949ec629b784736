//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::ignored::Condition::{Because, Is, Off};
use netsplit_parts::capabilities::ignored::{Fact, NO_READS, NO_WRITES, Rule};
use netsplit_parts::capabilities::{Capabilities, PartRules, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;
use crate::presets::PART_VALUES;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "replication failover reads fencing",
    as_part: &PartRules { preset_values: PART_VALUES, ignored: IGNORED_PARAMS, ..PartRules::DEFAULT },
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-backup role-follower role-leader role-primary")
    .with_facts("sl-applied sl-awaited sl-lost sl-writes")
    .with_values("phrase-epoch phrase-no-longer-waits phrase-node-epoch phrase-part-of-total phrase-stored");

/// Each rule lists parameters and the condition under which they have no effect. One string can hold
/// several parameter ids, or several values, separated by spaces.
const IGNORED_PARAMS: &[Rule] = &[
    (
        "confirmations standbys wal_sender_timeout successor max_lag max_lag_time apply",
        Because("design-ignored-one-node", Fact::OneNode),
    ),
    ("product", Because("design-ignored-only-names", Fact::Always)),
    ("reads", NO_READS),
    ("superuser_reserved_connections", Off("max_connections")),
    (
        "replication confirm tells own_disk wal_writer_delay commit cancel_on_timeout fallback apply",
        NO_WRITES,
    ),
    (
        "confirmations standbys wal_sender_timeout commit cancel_on_timeout",
        Is { setting: "replication", values: "asynchronous" },
    ),
    ("fallback", Is { setting: "replication", values: "asynchronous synchronous" }),
    ("max_lag max_lag_time", Is { setting: "failover", values: "by_hand" }),
    ("wal_sender_timeout", Is { setting: "standbys", values: "any" }),
    ("wal_writer_delay", Is { setting: "own_disk", values: "true" }),
];
