//! The conditions under which each setting of a part or a step has no effect.

use netsplit_scenario::Duration;
use netsplit_scenario::design::StepKind::{
    CheckMarker, Consume, Invalidate, LookAside, Mark, Outbox, Publish, Read, Write,
};
use netsplit_scenario::design::{Category, PartDecl, Step};

use self::Condition::{AllOff, Because, Both, Is, Off};
use super::Settings;
use super::place::{Place, is_lookup};

/// The ids of some settings, separated by spaces, and a condition under which they have no effect. If several
/// rules apply to a setting, the first one explains it.
pub(super) type Rule = (&'static str, Condition);

/// In place of a rule's ids, stands for every setting.
pub(super) const ANY: &str = "*";

/// A reason why a setting has no effect. Lists are separated by spaces.
pub(super) enum Condition {
    /// This other setting is 0 or false.
    Off(&'static str),
    /// All of these are.
    AllOff(&'static str),
    /// This other setting has one of these values.
    Is(&'static str, &'static str),
    /// Both conditions hold. The first is the explanation.
    Both(&'static Self, &'static Self),
    /// The function returns true. The message with this id is the explanation.
    Because(&'static str, fn(Settings<'_>) -> bool),
}

/// Returns the rules for a system's settings.
pub(super) fn of_part(decl: &PartDecl) -> &'static [Rule] {
    match decl.algorithm.id.as_str() {
        _ if decl.category == Category::Balancer => BALANCER,
        "users" => USERS,
        "service" => SERVICE,
        "cache" => CACHE,
        "cdn" => CDN,
        "api" => API,
        "single_leader" => SINGLE_LEADER,
        "mongodb" | "mongodb_sharded" => MONGODB,
        "cassandra" => CASSANDRA,
        "dynamodb" => DYNAMODB,
        "redis_cluster" => REDIS,
        "etcd" => ETCD,
        "kafka" => KAFKA,
        "rabbitmq" => RABBITMQ,
        "kubernetes" => KUBERNETES,
        "flink" => FLINK,
        _ => &[],
    }
}

const NO_READS: Condition =
    Because("design-ignored-no-reads", |it| !it.place.is_used_by(&[Read, LookAside, CheckMarker, Outbox]));
const NO_WRITES: Condition = Because("design-ignored-no-writes", |it| {
    !it.place.is_used_by(&[Write, Outbox, LookAside, Invalidate, Mark])
});
const NO_CONSUMER: Condition = Because("design-ignored-no-consumer", |it| !it.place.is_used_by(&[Consume]));
const ONLY_READS: Condition =
    Because("design-ignored-only-reads", |it| it.place.gets_only_reads() && !is_asked_to_undo(it.place));
const ONLY_WRITES: Condition = Because("design-ignored-only-writes", |it| it.place.gets_only_writes());
const ONE_NODE: Condition = Because("design-ignored-one-node", |it| it.place.nodes() == 1);

const USERS: &[Rule] = &[
    ("backoff", Off("retries")),
    ("keys skew", Because("design-ignored-keys", |it| !it.place.downstream().into_iter().any(uses_keys))),
    ("skew", Is("keys", "1")),
    ("peak_factor peak_at peak_for", Is("traffic", "steady")),
    ("peak_gap", Is("traffic", "steady flash_sale")),
    (
        "traffic peak_factor peak_for peak_gap",
        Because("design-ignored-late-peak", |it| {
            it.text("peak_at").parse::<Duration>().is_ok_and(|at| at >= it.place.duration)
        }),
    ),
];

/// Returns whether a part treats requests differently depending on their keys.
fn uses_keys(place: Place<'_>) -> bool {
    let is_keyed = |step: &Step| step.params.contains_key("shards") || step.params.contains_key("two_phase");
    match place.category() {
        Some(Category::Users | Category::Api | Category::Cluster) => false,
        Some(Category::Service) => place.part.steps.iter().any(is_keyed),
        Some(Category::Balancer) => place.value("hash_on") == "key",
        _ => true,
    }
}

const SERVICE: &[Rule] =
    &[("queue_limit", Because("design-ignored-consumer-queue", |it| it.place.part.consume_step().is_some()))];

const CACHE: &[Rule] = &[
    ("capacity ttl warm", NO_READS),
    ("leases", Because("design-ignored-no-look-aside", |it| !it.place.is_used_by(&[LookAside]))),
];

const CDN: &[Rule] = &[
    (
        "capacity ttl collapse timeout",
        Because("design-ignored-no-origin", |it| it.place.part.calls.is_none()),
    ),
    ("capacity ttl collapse preposition", ONLY_WRITES),
];

const API: &[Rule] = &[
    ("ship_within", Is("effect", "ship notify none")),
    (
        "ship_within",
        Because("design-ignored-no-shipping", |it| it.place.all().all(|part| part.value("effect") != "ship")),
    ),
];

pub(super) const STEP: &[Rule] = &[
    (ANY, Because("design-ignored-consume", |it| it.step.is_some_and(|step| step.kind == Consume))),
    // A fallback gets one attempt, after the backoff, even without retries.
    (
        "backoff jitter",
        Both(&Off("retries"), &Because("", |it| it.step.is_some_and(|step| step.fallback.is_none()))),
    ),
    ("jitter", Off("backoff")),
    ("retry_budget", Off("retries")),
    ("breaker_pause", Off("breaker")),
    ("idempotency_key", Because("design-ignored-no-effects", |it| !has_side_effects(it))),
    (
        "compensate",
        Because("design-ignored-nothing-to-undo", |it| {
            it.step.is_some_and(|step| step.kind == Read || is_lookup(step))
        }),
    ),
    ("compensate", Both(&Is("two_phase", "true"), &Because("", |it| !is_asked_to_undo(it.place)))),
    ("on_failure", Because("design-ignored-lookup-failure", |it| it.step.is_some_and(is_lookup))),
    ("on_failure", Is("two_phase", "true")),
];

/// Returns whether a step's calls can reach an external API that has a side effect.
fn has_side_effects(settings: Settings<'_>) -> bool {
    let behind = settings.step.map(|step| settings.place.behind(step)).unwrap_or_default();
    behind.iter().any(|part| part.category() == Some(Category::Api) && part.value("effect") != "none")
}

/// Returns whether the compensation of another service's step can reach a part.
fn is_asked_to_undo(service: Place<'_>) -> bool {
    let steps = service.design.parts.iter().flat_map(|part| &part.steps);
    let mut behind =
        steps.filter(|step| step.params.contains_key("compensate")).flat_map(|step| service.behind(step));
    behind.any(|other| other.part.name == service.part.name)
}

const NO_HEDGING: Condition = Is("hedge", "off");
const NO_HEALTH_CHECKS: Condition = AllOff("check_interval max_fails outlier_errors outlier_success");
/// The algorithms that do not lower a backend's share while it starts.
const WITHOUT_SLOW_START: [&str; 6] =
    ["round_robin", "random", "join_idle_queue", "source_hash", "bounded_hash", "maglev"];
/// The algorithms that compare the backends' active requests.
const WITH_LOAD_COUNTS: [&str; 5] =
    ["least_connections", "two_choices", "least_response_time", "peak_ewma", "bounded_hash"];

const BALANCER: &[Rule] = &[
    ("weight", Because("design-ignored-same-for-all", |_| true)),
    (
        "max_fails fail_timeout hedge hedge_after sticky ranking choices ewma_decay hash_on points table_size",
        Because("design-ignored-one-backend", |it| it.place.backends() == 1),
    ),
    ("check_kind check_timeout check_fall check_rise", Off("check_interval")),
    ("fail_timeout", Off("max_fails")),
    ("outlier_interval outlier_ejection outlier_max_percent", AllOff("outlier_errors outlier_success")),
    (
        "outlier_errors outlier_success outlier_interval outlier_ejection",
        Because("design-ignored-no-ejection", |it| {
            it.value("outlier_max_percent")
                .as_u64()
                .is_some_and(|percent| percent * u64::from(it.place.backends()) < 100)
        }),
    ),
    ("outlier_success", Because("design-ignored-few-backends", |it| it.place.backends() < 5)),
    (
        "slow_start slow_start_least",
        Because("design-ignored-algorithm", |it| WITHOUT_SLOW_START.contains(&&*it.place.part.system)),
    ),
    ("panic_threshold slow_start", NO_HEALTH_CHECKS),
    ("slow_start_least", Off("slow_start")),
    ("retry_on retry_elsewhere retry_once retry_backoff retry_pause retry_open retry_budget", Off("retries")),
    ("non_idempotent retry_non_idempotent", Both(&Off("retries"), &NO_HEDGING)),
    ("non_idempotent retry_non_idempotent", Both(&Is("retry_on", "connect"), &NO_HEDGING)),
    ("non_idempotent", Is("retry_non_idempotent", "true")),
    // Writes and compensations are never idempotent, and `non_idempotent` is the share of reads that are not either.
    ("retry_non_idempotent", Both(&ONLY_READS, &Off("non_idempotent"))),
    ("non_idempotent", ONLY_WRITES),
    ("hedge_after", NO_HEDGING),
    ("queue_max queue_timeout", Off("maxconn")),
    (
        "view_sync",
        Because("design-ignored-algorithm", |it| !WITH_LOAD_COUNTS.contains(&&*it.place.part.system)),
    ),
    ("spread front_check", Off("routers")),
    ("view_sync spread", Is("balancers", "1")),
];

const SINGLE_LEADER: &[Rule] = &[
    ("confirmations standbys wal_sender_timeout successor apply", ONE_NODE),
    ("reads", NO_READS),
    (
        "replication confirm tells own_disk wal_writer_delay commit cancel_on_timeout fallback apply",
        NO_WRITES,
    ),
    ("confirmations standbys wal_sender_timeout commit cancel_on_timeout", Is("replication", "asynchronous")),
    ("fallback", Is("replication", "asynchronous synchronous")),
    ("wal_sender_timeout", Is("standbys", "any")),
    ("wal_writer_delay", Is("own_disk", "true")),
];

const MONGODB: &[Rule] = &[
    ("read_concern read_preference", NO_READS),
    ("write_concern journaled wtimeout same range document", NO_WRITES),
    ("priority", Because("design-ignored-same-for-all", |it| !it.is_off("priority"))),
    ("rising", Because("design-ignored-own-keys", |_| true)),
    ("same", Is("shard_key", "hashed")),
    ("round range orphans", Off("balancer")),
];

const CASSANDRA: &[Rule] = &[
    ("read read_repair speculative_retry", NO_READS),
    ("write timestamps", NO_WRITES),
    // A SERIAL read runs Paxos, which writes to the commit log.
    (
        "hinted_handoff hint_window hint_throttle days gc_grace read_repair commitlog_sync",
        Both(&NO_WRITES, &Off("lwt")),
    ),
    ("replace", Because("design-ignored-no-new-nodes", |_| true)),
    // It also limits the lifetime of hints.
    ("gc_grace", Both(&Because("design-ignored-no-deletes", |_| true), &Off("hinted_handoff"))),
    ("hint_window hint_throttle days", Off("hinted_handoff")),
];

const DYNAMODB: &[Rule] =
    &[("reads read_units", NO_READS), ("write_units", NO_WRITES), ("index", Is("reads", "index"))];

const REDIS: &[Rule] = &[("validity", Off("replicas")), ("wait appendonly", NO_WRITES)];

const ETCD: &[Rule] = &[("reads", Both(&NO_READS, &Off("contenders"))), ("ttl hold", Off("contenders"))];

const KAFKA: &[Rule] = &[
    (
        "acks idempotence records",
        Because("design-ignored-no-publisher", |it| !it.place.is_used_by(&[Publish, Outbox])),
    ),
    ("idempotence", Is("acks", "0 1")),
    ("commits max_poll sharing join poll_interval member_session", NO_CONSUMER),
    ("join poll_interval member_session", Is("sharing", "assigned")),
    (
        "isolation transaction transaction_min_insync",
        Because("design-ignored-no-transactions", |it| {
            let writes_here = |job: &Place<'_>| job.part.writes_to.as_ref() == Some(&it.place.part.name);
            it.value("commits") != "transaction"
                && it.place.all().filter(writes_here).all(|job| job.value("sink") != "transactional")
        }),
    ),
];

const RABBITMQ: &[Rule] = &[
    (
        "prefetch join recovery answers poison trouble delivery_limit letters ack_timeout away_timeout",
        NO_CONSUMER,
    ),
    ("delivery_mode partitions", Is("kind", "quorum")),
    ("delivery_limit ack_timeout away_timeout", Is("kind", "classic")),
    ("trouble", Off("poison")),
    ("disk_free_limit message_size", Off("disk")),
];

const KUBERNETES: &[Rule] = &[
    ("min_replicas max_replicas target_utilization", Off("autoscaler")),
    ("max_surge max_unavailable progress_deadline", Is("kind", "stateful_set")),
    (
        "query_time",
        Because("design-ignored-no-database-probe", |it| {
            it.value("readiness_probe") != "database" && it.value("liveness_probe") != "database"
        }),
    ),
    (
        "probe_period probe_timeout failure_threshold",
        Both(&Is("readiness_probe", "none"), &Both(&Is("liveness_probe", "none"), &Off("startup_probe"))),
    ),
];

/// Flink itself warns about the settings of a restart strategy that is not in effect.
const FLINK: &[Rule] = &[
    ("window allowed_lateness out_of_orderness idle_timeout", Is("aggregation", "running")),
    ("unaligned checkpoint_timeout tolerable_failures snapshot_time", Off("checkpoint_interval")),
];
