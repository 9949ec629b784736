//! Prometheus and Alertmanager, monitoring the instances of a web application.
//!
//! Prometheus *scrapes* each instance's counters at a fixed interval and stores the samples. Rates, percentiles
//! and alerts are computed from those samples, so they can differ from what the clients experienced.
//!
//! [`monitoring`] has the two servers, and can also attach them to any other system. The rest of this crate is the
//! application and its picture. Sources, assumptions and omissions are in `fidelity.json`.

mod app;
mod capabilities;
mod invariants;
pub mod monitoring;
mod narration;
mod reality;
mod scene;

use netsplit_parts::client::REQUESTS;
use netsplit_parts::declare::{concat, distribution, duration, real};
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{Algorithm, Hues, Invariant, OPERATIONS, ServerCount, Start, System, Uses};
use netsplit_parts::{build_on_demand, choices, parameters};
use netsplit_sim::declare::{Aspect, DefaultDistribution, NodeRole, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&PROMETHEUS],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Only Prometheus stores anything.
static FAULT_MODEL: FaultModel =
    FaultModel { dependencies: &[Dependency::disks(&["prometheus"])], ..FaultModel::DEFAULT };

/// A monitored application. `build` has no access to a document's rules; [`monitoring::standalone`] takes them.
pub static PROMETHEUS: Algorithm = Algorithm {
    id: "prometheus",
    pattern: OPERATIONS,
    semantics: 3,
    nodes: ServerCount { min: 1, max: 20, default: 3 },
    params: Params::TABLE,
    roles: &[
        NodeRole { id: "app", prefix: "app", tier: 2, client: false },
        NodeRole { id: "prometheus", prefix: "prom", tier: 1, client: false },
        NodeRole { id: "alertmanager", prefix: "am", tier: 1, client: false },
        CLIENT,
    ],
    operations: &[Object::WORK],
    messages: &concat::<_, 5>(&[REQUESTS, monitoring::MESSAGES]),
    hues: Hues::Shards,
    uses: |_| Uses { keys: false, clock: true, ..Uses::DATA },
    start: Start { rate: 60.0, params: &[] },
    series: monitoring::view::Totals::SERIES,
    promises,
    invariants: &[
        Invariant::equivalent_to("resets_handled", invariants::COUNTER_RESETS),
        Invariant::equivalent_to("stale_series_end", invariants::STALENESS),
        Invariant::equivalent_to("alerts_wait", invariants::PENDING_PERIOD),
    ],
    node_params: &[NodeParams::only("app", "latency error_share error_from error_until")],
    build: build_on_demand!(|setup| monitoring::standalone(setup, monitoring::Config::every(SECOND))),
    ..Algorithm::DEFAULTS
};

const DAY: Nanos = 24 * 3600 * SECOND;

parameters! {
    /// The behavior of an application instance, and the bug planted in Prometheus.
    struct Params {
        latency: Distribution = distribution(DefaultDistribution::Exponential(20 * MILLISECOND), 60 * SECOND),
        error_share: f64 = real(0.0, 0.0, 1.0),
        error_from: Nanos = duration(0, 0, DAY),
        error_until: Nanos = duration(DAY, 0, DAY),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    enum PlantedBug {
        None = "none",
        /// `rate` does not compensate for counter resets.
        IgnoresResets = "ignores_resets",
        /// Queries keep returning a series after it was marked stale.
        IgnoresStaleness = "ignores_staleness",
        /// A pending alert keeps its start time while its condition is false.
        KeepsPending = "keeps_pending",
    }
}

fn promises(_: &Settings) -> Vec<Promise> {
    let promise =
        |id, promised| Promise { id, aspect: Aspect::Consistency, promised, assuming: &[], sentence: "" };
    vec![
        promise("resets_handled", true),
        promise("stale_series_end", true),
        promise("alerts_wait", true),
        promise("sees_everything", false),
    ]
}
