//! The conditions under which the settings of steps, and of the parts that exist only in designs, have no effect. Other
//! systems declare theirs in their capabilities, in terms of the [`Fact`]s that this module evaluates.

use netsplit_protocols::parts::capabilities::ignored::Condition::{Because, Both, Is, Off};
use netsplit_protocols::parts::capabilities::ignored::{self, Fact};
use netsplit_scenario::Duration;
use netsplit_scenario::design::StepKind::{
    CheckMarker, Consume, Invalidate, LookAside, Mark, Outbox, Publish, Read, Write,
};
use netsplit_scenario::design::{Category, Step, is_write_endpoint};

use super::Settings;
use super::place::Place;
use crate::catalog::design::designs;

type Predicate = fn(Settings<'_>) -> bool;
type Rule = ignored::Rule<Predicate>;

/// A test of a part's settings and surroundings.
pub(super) trait Test: Copy + 'static {
    fn holds(self, settings: Settings<'_>) -> bool;
}

impl Test for Predicate {
    fn holds(self, settings: Settings<'_>) -> bool {
        self(settings)
    }
}

impl Test for Fact {
    fn holds(self, settings: Settings<'_>) -> bool {
        let place = settings.place;
        match self {
            Self::Always => true,
            Self::Not(fact) => !fact.holds(settings),
            Self::IsOn(id) => !settings.is_off(id),
            Self::NoneIs { settings: ids, value } => ids.split(' ').all(|id| settings.value(id) != value),
            Self::Runs(algorithms) => algorithms.split(' ').any(|id| id == place.part.system),
            Self::OneNode => place.nodes() == 1,
            Self::NoReads => !place.is_used_by(&[Read, LookAside, CheckMarker, Outbox]),
            Self::NoWrites => !place.is_used_by(&[Write, Outbox, LookAside, Invalidate, Mark]),
            Self::NoPublisher => !place.is_used_by(&[Publish, Outbox]),
            Self::NoConsumer => !place.is_used_by(&[Consume]),
            Self::NoWriterWith { setting: id, value } => {
                let writes_here = |job: &Place<'_>| job.part.writes_to.as_ref() == Some(&place.part.name);
                place.all().filter(writes_here).all(|job| job.value(id) != value)
            }
            Self::OnlyReads => place.gets_only_reads() && !is_asked_to_undo(place),
            Self::OnlyWrites => place.gets_only_writes(),
            Self::OneBackend => place.backends() == 1,
            Self::FewerBackendsThan(count) => place.backends() < count,
            Self::LessThanOneBackend(id) => {
                settings.value(id).as_u64().is_some_and(|percent| percent * u64::from(place.backends()) < 100)
            }
        }
    }
}

/// Returns the rules for a part that exists only in designs.
pub(super) fn of_category(category: Category) -> &'static [Rule] {
    match category {
        Category::Users => USERS,
        Category::Service => SERVICE,
        Category::Cache => CACHE,
        Category::Cdn => CDN,
        Category::Api => API,
        _ => &[],
    }
}

// Each rule has the ids of some settings, separated by spaces, and the condition under which they have no effect.
// `Because` holds the id of the warning and a test. `Both` reports only its first condition, so the second needs no id.
const USERS: &[Rule] = &[
    ("backoff", Off("retries")),
    ("keys skew", Because("design-ignored-keys", |it| !it.place.downstream().into_iter().any(uses_keys))),
    (
        "write_share",
        Because("design-ignored-methods", |it| {
            let names = it.place.design.endpoints_behind(&it.place.part.name);
            !names.is_empty() && names.iter().all(|name| is_write_endpoint(name).is_some())
        }),
    ),
    ("skew", Is { setting: "keys", values: "1" }),
    ("peak_factor peak_at peak_for", Is { setting: "traffic", values: "steady" }),
    ("peak_gap", Is { setting: "traffic", values: "steady flash_sale" }),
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
        Some(Category::Users | Category::Api | Category::Cluster | Category::GlobalBalancer) => false,
        Some(Category::Service) => place.part.leaf_steps().into_iter().any(is_keyed),
        Some(Category::Balancer) => place.value("hash_on") == "key",
        _ => true,
    }
}

const AUTOSCALING: &str = "max_instances target_load lag_threshold limit_to_partitions_with_lag scale_interval \
    startup_time scale_down_delay";

const SERVICE: &[Rule] = &[
    (
        AUTOSCALING,
        Because("design-ignored-scaled-by-cluster", |it| {
            it.place.design.cluster_of(designs(), &it.place.part.name).is_some()
        }),
    ),
    (
        "lag_threshold limit_to_partitions_with_lag",
        Because("design-ignored-no-lag", |it| it.place.part.consume_step().is_none()),
    ),
    ("target_load", Because("design-ignored-consumer-load", |it| it.place.part.consume_step().is_some())),
    (
        AUTOSCALING,
        Because("design-ignored-consumer-scaling", |it| {
            it.place.part.consume_step().is_some() && it.is_off("lag_threshold")
        }),
    ),
    (AUTOSCALING, Off("max_instances")),
    (
        AUTOSCALING,
        Because("design-ignored-no-room-to-scale", |it| {
            it.place.design.max_instances(designs(), it.place.part).is_none()
        }),
    ),
    (
        "queue_limit max_queue_wait rate_limit burst rate_limit_by",
        Because("design-ignored-consumer-queue", |it| it.place.part.consume_step().is_some()),
    ),
    ("burst", Off("rate_limit")),
    (
        "rate_limit_by",
        Both(
            &Off("rate_limit"),
            &Because("", |it| it.place.part.endpoints.iter().all(|it| !it.params.contains_key("rate_limit"))),
        ),
    ),
    ("pool_timeout", Off("pool_size")),
    (
        "pool_size pool_timeout pool_lifetime pool_write_test",
        Because("design-ignored-no-database", |it| {
            it.place.receivers().iter().all(|part| part.category() != Some(Category::Store))
        }),
    ),
    (
        "pool_lifetime pool_write_test",
        Because("design-ignored-no-primary", |it| {
            it.place.receivers().iter().all(|part| part.value("max_connections").is_null())
        }),
    ),
    (
        "pool_write_test",
        Because("design-ignored-no-open-connections", |it| {
            let has_lifetime = |part: Place<'_>| part.part.params.contains_key("pool_lifetime");
            !it.place.all().any(has_lifetime) && !it.place.receivers().into_iter().any(limits_connections)
        }),
    ),
    (
        "work",
        Because("design-ignored-own-work", |it| {
            let endpoints = &it.place.part.endpoints;
            !endpoints.is_empty() && endpoints.iter().all(|endpoint| endpoint.params.contains_key("work"))
        }),
    ),
];

pub(super) const ENDPOINT: &[Rule] = &[("burst", Off("rate_limit"))];

const CACHE: &[Rule] = &[
    ("capacity ttl warm", Because("design-ignored-no-reads", |it| Fact::NoReads.holds(it))),
    ("leases", Because("design-ignored-no-look-aside", |it| !it.place.is_used_by(&[LookAside]))),
];

const CDN: &[Rule] = &[
    (
        "capacity ttl collapse timeout",
        Because("design-ignored-no-origin", |it| it.place.part.calls.is_none()),
    ),
    (
        "capacity ttl collapse preposition",
        Because("design-ignored-only-writes", |it| it.place.gets_only_writes()),
    ),
];

const API: &[Rule] = &[
    ("burst", Off("rate_limit")),
    ("ship_within", Is { setting: "effect", values: "ship notify none" }),
    (
        "ship_within",
        Because("design-ignored-no-shipping", |it| it.place.all().all(|part| part.value("effect") != "ship")),
    ),
];

pub(super) const STEP: &[Rule] = &[
    (
        "* max_attempts retry_delay timeout",
        Because("design-ignored-consume", |it| it.step.is_some_and(|step| step.kind == Consume)),
    ),
    (
        "timeout",
        Because("design-ignored-no-dead-letters", |it| {
            it.step.is_some_and(|step| step.kind == Consume && step.queue.is_none())
        }),
    ),
    ("retry_delay", Is { setting: "max_attempts", values: "1" }),
    // A fallback gets one attempt, after the backoff, even without retries.
    (
        "backoff jitter",
        Both(&Off("retries"), &Because("", |it| it.step.is_some_and(|step| step.fallback.is_none()))),
    ),
    (
        "repeat_up_to",
        Because("design-ignored-fixed-repeats", |it| {
            it.step.is_some_and(|step| step.repeats().0 == step.repeats().1)
        }),
    ),
    (
        "on_failure",
        Both(
            &Is { setting: "background", values: "true" },
            &Because("", |it| it.step.is_some_and(|step| step.repeats().1 == 1)),
        ),
    ),
    ("transaction", Because("design-ignored-unlimited-connections", |it| !uses_limited_connection(it))),
    ("jitter", Off("backoff")),
    ("retry_budget", Off("retries")),
    ("breaker_pause", Off("breaker")),
    ("idempotency_key", Because("design-ignored-no-effects", |it| !has_side_effects(it))),
    (
        "compensate",
        Because("design-ignored-nothing-to-undo", |it| it.step.is_some_and(|step| step.kind.only_reads())),
    ),
    (
        "compensate",
        Both(&Is { setting: "two_phase", values: "true" }, &Because("", |it| !is_asked_to_undo(it.place))),
    ),
    (
        "on_failure",
        Because("design-ignored-lookup-failure", |it| it.step.is_some_and(|step| step.kind.is_lookup())),
    ),
    ("on_failure", Is { setting: "two_phase", values: "true" }),
];

fn limits_connections(store: Place<'_>) -> bool {
    store.number("max_connections") > 0.0
}

/// Returns whether a group queries a database to which the service cannot open any number of connections.
fn uses_limited_connection(settings: Settings<'_>) -> bool {
    fn queries(step: &Step, store: &String) -> bool {
        step.to == *store
            || step.fallback.as_ref() == Some(store)
            || step.steps.iter().any(|it| queries(it, store))
    }
    let service = settings.place;
    let stores = service.receivers().into_iter().filter(|part| part.category() == Some(Category::Store));
    stores
        .filter(|store| settings.step.is_some_and(|group| queries(group, &store.part.name)))
        .any(|store| service.number("pool_size") > 0.0 || limits_connections(store))
}

/// Returns whether a step's calls can reach an external API that has a side effect.
fn has_side_effects(settings: Settings<'_>) -> bool {
    let behind = settings.step.map(|step| settings.place.behind(step)).unwrap_or_default();
    behind.iter().any(|part| part.category() == Some(Category::Api) && part.value("effect") != "none")
}

/// Returns whether the compensation of another service's step can reach a part.
fn is_asked_to_undo(service: Place<'_>) -> bool {
    let steps = service.design.parts.iter().flat_map(|part| part.leaf_steps());
    let mut behind =
        steps.filter(|step| step.params.contains_key("compensate")).flat_map(|step| service.behind(step));
    behind.any(|other| other.part.name == service.part.name)
}
