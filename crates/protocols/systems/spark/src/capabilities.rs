//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::{ActionRules, Capabilities, FeaturedAction, FirstDifference, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .narrated_by(narrator_on_demand!(NARRATOR))
    .with_key_settings("job shuffle_service speculation")
    .without_clients()
    .featuring(&[
        FeaturedAction::new(crate::KILL_EXECUTOR),
        FeaturedAction::new("submit_job").offered_by(&["driver"]).only_as_remedy(),
    ])
    .comparing(FirstDifference::Param("shuffle_service"))
    .with_actions(&[ActionRules::on_roles(&[crate::KILL_EXECUTOR], &["host"])]);

/// The message ids of its nodes' states, facts and values.
pub static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .with_states("role-spark-driver role-spark-host role-spark-store")
    .with_facts(
        "spark-checksum spark-committed-files spark-epoch spark-executors spark-map-files \
         spark-on-disk spark-result-files spark-result-rows spark-served-files spark-tasks-finished \
         spark-tasks-redone",
    )
    .with_values(
        "phrase-spark-amount phrase-spark-asking phrase-spark-correct phrase-spark-fetching \
         phrase-spark-files phrase-spark-job phrase-spark-job-log phrase-spark-log-only \
         phrase-spark-no-executor phrase-spark-percent phrase-spark-region phrase-spark-tasks \
         phrase-spark-writing phrase-spark-wrong",
    );
