//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{Capabilities, KeyPrefix, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

/// The capabilities of all algorithms of this system.
pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    is_product: true,
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "replication hsync namenodes",
    key_prefixes: &[KeyPrefix { algorithm: "hdfs", prefix: "log" }],
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states(
        "role-active role-datanode role-ended role-journal role-safe-mode role-standby \
         role-takes-over",
    )
    .with_facts("hdfs-edits hdfs-files hdfs-pipelines hdfs-promised")
    .with_values(
        "phrase-block-locations phrase-blocks phrase-dead phrase-edits phrase-epoch phrase-live \
         phrase-stale",
    );
