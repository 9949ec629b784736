//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::ignored::Condition::Is;
use netsplit_parts::capabilities::ignored::{NO_READS, NO_WRITES, Rule};
use netsplit_parts::capabilities::{Capabilities, PartRules, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

/// The capabilities of all algorithms of this system.
pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    is_product: true,
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "reads partitions regions",
    as_part: &PartRules { ignored: IGNORED_PARAMS, ..PartRules::DEFAULT },
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-leader role-log-node role-memds role-replica role-router")
    .with_facts("dynamodb-capacity dynamodb-refused dynamodb-tokens dynamodb-used")
    .with_values(
        "index phrase-capacity-units phrase-deleted phrase-deleted-regional-version phrase-index \
         phrase-leader-and-copies phrase-leads phrase-log-of phrase-may-not-serve \
         phrase-part-of-total phrase-progress-copying phrase-progress-elected phrase-progress-leader \
         phrase-progress-no-copy phrase-progress-non-voter phrase-progress-on-disk \
         phrase-progress-voter phrase-regional-version phrase-replica-lag phrase-stream-progress \
         region",
    );

/// Each rule lists parameters and the condition under which they have no effect. One string can hold
/// several parameter ids, or several values, separated by spaces.
const IGNORED_PARAMS: &[Rule] = &[
    ("reads read_units", NO_READS),
    ("write_units", NO_WRITES),
    // Reading from the index creates it, whatever this switch says.
    ("index", Is { setting: "reads", values: "index" }),
];
