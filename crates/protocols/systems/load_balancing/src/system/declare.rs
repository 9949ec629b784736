//! The declarations that all load balancing algorithms share.

use netsplit_sim::Simulation;
use netsplit_sim::declare::{ActionKind, Aspect, Condition, Layout, NodeRole, Promise, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::super::presets::PRESETS;
use super::super::rule::Make;
use super::balancer::outlier::{MAX_EJECTION_TIME, may_eject};
use super::balancer::view::Measured;
use super::message::MESSAGES;
use super::params::{BalancerSettings, TierSettings};
pub(crate) use super::params::{HOUR, SHARED, with};
use super::{cluster, cluster_with};
use netsplit_parts::build_on_demand;
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{Algorithm, Cap, Invariant, LOAD_BALANCING, ServerCount, Setup, Start, Uses};

// Indexes into `BASE.roles`.
pub(super) const BALANCER: u8 = 0;
pub(super) const BACKEND: u8 = 1;
pub(super) const CLIENT: u8 = 2;
pub(super) const ROUTER: u8 = 3;
pub(super) const DATABASE: u8 = 4;

/// The id of the promise that a failing backend is taken out of rotation, and of its invariant.
pub(super) const SURVIVES_BACKEND_FAILURE: &str = "survives_backend_failure";

pub(crate) fn build(setup: &Setup, rule: Make) -> Box<dyn Simulation> {
    Box::new(cluster(setup, rule))
}

/// Builds a run with this rule, in which backends report when they are idle.
pub(crate) fn build_with_idle_reports(setup: &Setup, rule: Make) -> Box<dyn Simulation> {
    Box::new(cluster_with(setup, rule, true))
}

/// What all algorithms here have in common.
pub(crate) const BASE: Algorithm = Algorithm {
    pattern: LOAD_BALANCING,
    message_prefix: Some("load_balancing"),
    semantics: 8,
    nodes: ServerCount { min: 1, max: 10_000, default: 4 },
    spares: 4,
    params: &with::<SHARED>(&[]),
    presets: PRESETS,
    aliases: super::super::aliases::ALIASES,
    roles: &[
        NodeRole { id: "balancer", prefix: "lb", tier: 2, client: false },
        NodeRole { id: "backend", prefix: "b", tier: 3, client: false },
        NodeRole { id: "client", prefix: "c", tier: 0, client: true },
        NodeRole { id: "router", prefix: "r", tier: 1, client: false },
        NodeRole { id: "database", prefix: "db", tier: 4, client: false },
    ],
    operations: &[Object::WORK],
    messages: MESSAGES,
    layout: Layout::Tiers,
    series: Measured::SERIES,
    lanes: &["ejected"],
    actions: &[ActionKind::on_system("add_node"), ActionKind::on_roles("decommission", &["backend"])],
    uses: |_| Uses { keys: false, ..Uses::WORK },
    // The load is 80% of the default backends' capacity, so queues visibly grow and shrink. The workbench starts at 50%,
    // where they stay short until something goes wrong.
    start: Start { rate: 160.0, params: &[SERVICE, ("/workload/rate", Value::Real(100.0))] },
    promises,
    invariants: &[Invariant::implied_by(SURVIVES_BACKEND_FAILURE, SURVIVES_BACKEND_FAILURE)],
    warnings,
    caps: |setup| vec![Cap::new("backups", setup.nodes - 1)],
    node_params: &[BACKEND_PARAMS, WEIGHT, SLOW_START, DATABASE_PARAMS],
    build: build_on_demand!(|setup| build(setup, super::super::round_robin::make)),
    ..Algorithm::DEFAULTS
};

/// The base of the rules that ignore weights.
pub(crate) const UNWEIGHTED: Algorithm =
    Algorithm { node_params: &[BACKEND_PARAMS, DATABASE_PARAMS], ..BASE };

/// The base of the rules that hash. They use weights, but have no slow start.
pub(crate) const HASHED: Algorithm =
    Algorithm { node_params: &[BACKEND_PARAMS, WEIGHT, DATABASE_PARAMS], ..BASE };

const BACKEND_PARAMS: NodeParams = NodeParams::only(
    "backend",
    "service workers queue_limit backup discipline warm_up cold_factor shed_wait error_from error_latency \
     maxconn check_interval check_fall check_rise max_fails fail_timeout",
);
const WEIGHT: NodeParams = NodeParams::only("backend", "weight");
const SLOW_START: NodeParams = NodeParams::only("backend", "slow_start");
const DATABASE_PARAMS: NodeParams = NodeParams::only("database", "database_service database_workers");

const SERVICE: (&str, Value) =
    ("service", Value::Distribution(Distribution::Exponential { mean: 20 * MILLISECOND }));

/// The workbench's settings for rules that hash. They spread the load unevenly, so they need less of it, and many clients and
/// keys. A health check removes a failed backend, which shows how many clients have to move.
const HASHED_PARAMS: &[(&str, Value)] = &[
    SERVICE,
    ("/workload/rate", Value::Real(60.0)),
    ("/workload/clients", Value::Int(24)),
    ("/workload/keys", Value::Int(1000)),
    ("/system/params/check_interval", Value::Duration(500 * MILLISECOND)),
    ("/system/params/hash_on", Value::Choice("client")),
];

/// The start for rules that hash.
pub(crate) const HASHED_START: Start = Start { params: HASHED_PARAMS, ..BASE.start };

fn warnings(setup: &Setup) -> Vec<Text> {
    let limit = BalancerSettings::of(&setup.settings).max_open;
    let parts = TierSettings::of(&setup.settings).fan_out;
    if limit == 0 || limit >= parts {
        return Vec::new();
    }
    vec![Text::new("lb-warning-fan-out").with("limit", limit).with("parts", parts)]
}

/// How long health checks can keep a backend out of rotation after it has recovered.
pub(crate) fn readmission_time(settings: &Settings) -> Nanos {
    let balancing = BalancerSettings::of(settings);
    let active = balancing.check_interval.saturating_mul(u64::from(balancing.check_rise) + 1);
    let passive = if balancing.max_fails > 0 { balancing.fail_timeout } else { 0 };
    // Each ejection of a backend lasts longer than the one before.
    let ejection = if balancing.detects_outliers() {
        balancing.outlier_ejection.max(MAX_EJECTION_TIME) + balancing.outlier_interval
    } else {
        0
    };
    active.max(passive).max(ejection)
}

/// Whether a few errors can take every backend out of rotation for longer than a brief outage.
fn can_eject_all(settings: &BalancerSettings) -> bool {
    let by_outliers = settings.detects_outliers() && settings.outlier_max_percent == 100;
    let by_failures = settings.max_fails > 0 && settings.fail_timeout > 10 * SECOND;
    settings.panic_threshold == 0 && (by_outliers || by_failures)
}

/// Whether health checks are meant to take a failing backend out of rotation, and leave the others in.
pub(super) fn promises_ejection(settings: &BalancerSettings) -> bool {
    let has_checks = settings.max_fails > 0 || settings.outlier_errors > 0 || settings.check_interval > 0;
    has_checks && !can_eject_all(settings)
}

/// Withdraws the promise of ejection if outlier detection is the only health check, and may not eject even one backend.
pub(crate) fn size_limits(settings: &Settings, backends: u32, promises: &mut [Promise]) {
    let balancing = BalancerSettings::of(settings);
    if !may_eject(0, backends as usize, balancing.outlier_max_percent)
        && !promises_ejection(&BalancerSettings { outlier_errors: 0, ..balancing })
        && let Some(promise) = promises.iter_mut().find(|it| it.promised && it.id == SURVIVES_BACKEND_FAILURE)
    {
        promise.promised = false;
        promise.sentence = "survives-small-pool";
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let balancing = BalancerSettings::of(settings);
    let ejects = promises_ejection(&balancing);
    let retries = balancing.retries_any_failure();
    let ejects_all = can_eject_all(&balancing);
    vec![
        Promise {
            id: "answers",
            aspect: Aspect::Liveness,
            promised: !ejects_all,
            assuming: &[Condition::LoadWithinCapacity, Condition::BackendsWork, Condition::BalancerUp],
            sentence: if ejects_all { "ejects-all" } else { "" },
        },
        Promise {
            id: SURVIVES_BACKEND_FAILURE,
            aspect: Aspect::Liveness,
            promised: ejects,
            assuming: &[Condition::OthersHaveCapacity, Condition::HealthChecksDetect],
            sentence: match ejects {
                _ if ejects_all => "survives-ejects-all",
                true => "survives-with-checks",
                false => "survives-without-checks",
            },
        },
        Promise {
            id: "no_request_lost",
            aspect: Aspect::Durability,
            promised: retries,
            assuming: &[Condition::AnotherBackendAnswers, Condition::Repeatable, Condition::RetryLeft],
            sentence: if retries { "tried-again" } else { "tried-once" },
        },
    ]
}
