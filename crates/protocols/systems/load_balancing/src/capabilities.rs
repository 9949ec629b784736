//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::ignored::Condition::{AllOff, Because, Both, Is, Off};
use netsplit_parts::capabilities::ignored::{Condition, Fact, Rule};
use netsplit_parts::capabilities::{Capabilities, FirstDifference, PartRules, Vocabulary};
use netsplit_parts::narrator_on_demand;

use crate::narration::NARRATOR;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "nodes service retries check_interval",
    first_difference: FirstDifference::Algorithm(Some("two_choices")),
    as_part: &PartRules {
        replaced_roles: &["backend", "database"],
        replaced_params: BACKEND_PARAMS,
        ignored: IGNORED_PARAMS,
        ..PartRules::DEFAULT
    },
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT])
    .with_states("role-backend role-balancer role-database role-front-router")
    .with_facts(
        "lb-errors lb-failed lb-flows-moved lb-forwarded lb-given-up lb-late lb-open lb-requests \
         lb-retries lb-retries-forbidden lb-second-copies lb-served lb-shed lb-stopped lb-tries \
         lb-turned-away lb-waiting lb-waits-for-database",
    )
    .with_values("phrase-lb-failing");

/// The parameters that describe the backends and their database. In a design, a service takes their place.
const BACKEND_PARAMS: &[&str] = &[
    "service",
    "workers",
    "queue_limit",
    "backups",
    "backup",
    "discipline",
    "warm_up",
    "cold_factor",
    "shed_wait",
    "error_from",
    "error_latency",
    "fan_out",
    "databases",
    "database_service",
    "database_workers",
];

const NO_HEDGING: Condition = Is { setting: "hedge", values: "off" };
const NO_HEALTH_CHECKS: Condition = AllOff("check_interval max_fails outlier_errors outlier_success");
const ONLY_READS: Condition = Because("design-ignored-only-reads", Fact::OnlyReads);
const ONLY_WRITES: Condition = Because("design-ignored-only-writes", Fact::OnlyWrites);
/// The algorithms that do not lower a backend's share while it starts.
const WITHOUT_SLOW_START: Fact =
    Fact::Runs("round_robin random join_idle_queue source_hash bounded_hash maglev");
const HASHING: Fact = Fact::Runs("source_hash bounded_hash maglev");
/// The algorithms that compare the backends' active requests.
const WITH_LOAD_COUNTS: Fact =
    Fact::Runs("least_connections two_choices least_response_time peak_ewma bounded_hash");

/// Each rule lists parameters and the condition under which they have no effect. One string can hold
/// several parameter ids, or several values, separated by spaces.
const IGNORED_PARAMS: &[Rule] = &[
    ("product", Because("design-ignored-only-names", Fact::Always)),
    ("weight backup_policy", Because("design-ignored-same-for-all", Fact::Always)),
    (
        "max_fails fail_timeout hedge hedge_after sticky ranking choices ewma_decay hash_on points table_size",
        Because("design-ignored-one-backend", Fact::OneBackend),
    ),
    ("check_kind check_timeout check_fall check_rise", Off("check_interval")),
    ("fail_timeout", Off("max_fails")),
    ("outlier_interval outlier_ejection outlier_max_percent", AllOff("outlier_errors outlier_success")),
    (
        "outlier_errors outlier_success outlier_interval outlier_ejection",
        Because("design-ignored-no-ejection", Fact::LessThanOneBackend("outlier_max_percent")),
    ),
    ("outlier_success", Because("design-ignored-few-backends", Fact::FewerBackendsThan(5))),
    ("slow_start slow_start_least", Because("design-ignored-algorithm", WITHOUT_SLOW_START)),
    ("panic_threshold slow_start", NO_HEALTH_CHECKS),
    ("slow_start_least", Off("slow_start")),
    ("retry_on retry_elsewhere retry_once retry_backoff retry_pause retry_open retry_budget", Off("retries")),
    ("retry_pick redispatch_every", Off("retries")),
    ("retry_pick redispatch_every", Off("retry_elsewhere")),
    ("redispatch_every", Is { setting: "retry_pick", values: "untried any" }),
    ("retry_refused retry_connect_timeout retry_reset retry_response_timeout", Off("retries")),
    ("retry_refused retry_connect_timeout", Off("connect_timeout")),
    ("retry_reset retry_response_timeout", Is { setting: "retry_on", values: "connect" }),
    ("non_idempotent retry_non_idempotent", Both(&Off("retries"), &NO_HEDGING)),
    (
        "non_idempotent retry_non_idempotent",
        Both(&Is { setting: "retry_on", values: "connect" }, &NO_HEDGING),
    ),
    ("non_idempotent", Is { setting: "retry_non_idempotent", values: "true" }),
    // Writes and compensations are never idempotent, and `non_idempotent` is the share of reads that are not either.
    ("retry_non_idempotent", Both(&ONLY_READS, &Off("non_idempotent"))),
    ("non_idempotent", ONLY_WRITES),
    ("hedge_after", NO_HEDGING),
    ("queue_max queue_timeout preserve_affinity", Off("maxconn")),
    (
        "preserve_affinity redispatch_every",
        Both(
            &Is { setting: "sticky", values: "off" },
            &Because("design-ignored-algorithm", Fact::Not(&HASHING)),
        ),
    ),
    ("view_sync", Because("design-ignored-algorithm", Fact::Not(&WITH_LOAD_COUNTS))),
    ("spread front_check", Off("routers")),
    ("view_sync spread", Is { setting: "balancers", values: "1" }),
];
