//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::ignored::Condition::{Is, Off};
use netsplit_parts::capabilities::ignored::Rule;
use netsplit_parts::capabilities::{Capabilities, FeaturedAction, FirstDifference, PartRules, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

/// The capabilities of all algorithms of this system.
pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    is_product: true,
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "sink checkpoint_interval unaligned",
    accepts_clients: false,
    accepts_operations: false,
    featured_actions: &[FeaturedAction::new("submit_job").offered_by(&["jobmanager"]).only_as_remedy()],
    first_difference: FirstDifference::Param("sink"),
    as_part: &PartRules {
        replaced_roles: &["log", "store"],
        replaced_params: TOPIC_PARAMS,
        ignored: IGNORED_PARAMS,
        ..PartRules::DEFAULT
    },
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .with_states(
        "role-flink-counter role-flink-job-manager role-flink-log role-flink-sink role-flink-source \
         role-flink-store",
    )
    .with_facts(
        "flink-backpressured flink-busy flink-checksum flink-dropped flink-duplicates flink-lag \
         flink-last-barrier flink-last-checkpoint flink-pending flink-pre-committed flink-replayed \
         flink-restart-count flink-watermark",
    )
    .with_values(
        "CANCELED CANCELING CREATED DEPLOYING FAILED RESTARTING RUNNING phrase-flink-checkpoint \
         phrase-flink-partitions phrase-flink-results phrase-flink-unreachable",
    );

/// The parameters that describe the built-in input and output. In a design, two topics take their place.
const TOPIC_PARAMS: &[&str] = &[
    "rate",
    "pages",
    "partitions",
    "disorder",
    "straggler_every",
    "straggler_delay",
    "silent_partitions",
    "silent_from",
];

/// Each rule lists parameters and the condition under which they have no effect. One string can hold
/// several parameter ids, or several values, separated by spaces.
///
/// Flink itself warns about the settings of a restart strategy that is not in effect.
const IGNORED_PARAMS: &[Rule] = &[
    (
        "window allowed_lateness out_of_orderness idle_timeout",
        Is { setting: "aggregation", values: "running" },
    ),
    ("unaligned checkpoint_timeout tolerable_failures snapshot_time", Off("checkpoint_interval")),
];
