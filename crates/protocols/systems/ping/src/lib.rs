//! A distributed ping: machines ask each other for the time, and log each send and receive by their own clocks.
//!
//! Two logs side by side can show an impossible order. [`estimate`] computes what an exchange says about the other clock. A machine
//! keeps its last eight exchanges with each peer and trusts the one with the lowest delay, like NTP's clock filter.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod estimate;
mod narration;
mod protocol;
mod scene;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Aspect, Condition, NodeRole, Promise, Settings};
use netsplit_sim::network::Transport;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use protocol::Machine;
use protocol::PingMessage;

use netsplit_parts::declare::{count, duration};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{Algorithm, Invariant, ServerCount, Setup, System, TIME, Uses};
use netsplit_parts::{build_on_demand, choices, parameters};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&PING],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Every promise depends on every machine.
static FAULT_MODEL: FaultModel =
    FaultModel { reply_timeout: Some("timeout"), drift_bound: Some("drift"), ..FaultModel::DEFAULT };

pub static PING: Algorithm = Algorithm {
    id: "ping",
    pattern: TIME,
    nodes: ServerCount { min: 2, max: 12, default: 3 },
    params: Config::TABLE,
    roles: &[NodeRole { id: "machine", prefix: "n", tier: 1, client: false }],
    operations: &[Object::WORK],
    messages: PingMessage::KINDS,
    series: view::Measured::SERIES,
    transport: Transport::Datagram,
    uses: |_| Uses { clients: false, keys: false, work: false, disk: false, clock: true },
    promises,
    invariants: &[Invariant::equivalent_to("offset_within_bound", "ping_bound")],
    warnings,
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        interval: Nanos = duration(250 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        turnaround: Nanos = duration(0, 0, 10 * SECOND),
        least: Nanos = duration(0, 0, 10 * SECOND),
        /// The assumed maximum clock drift (ppm).
        drift: u64 = count(200, 0, 100_000),
        timeout: Nanos = duration(2 * SECOND, MILLISECOND, 3600 * SECOND),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// Skips NTP's origin timestamp check (RFC 5905, section 8), so every reply is matched to the latest
        /// ping.
        NoOriginCheck = "any_answer",
    }
}

fn promises(_: &Settings) -> Vec<Promise> {
    vec![
        Promise::new(
            "offset_within_bound",
            Aspect::Consistency,
            &[Condition::DriftBounded, Condition::NoJump],
        ),
        Promise::not_promised("logs_in_order", Aspect::Consistency),
    ]
}

fn warnings(setup: &Setup) -> Vec<Text> {
    let Config { turnaround, timeout, least, .. } = Config::of(&setup.settings);
    let fastest = setup.network.profiles.iter().map(|link| link.latency.sample(0)).min().unwrap_or(0);
    let warning = |id, setting, limit| {
        Text::new(id).with("setting", Arg::Time(setting)).with("limit", Arg::Time(limit))
    };
    let late = (turnaround >= timeout).then(|| warning("ping-warning-turnaround", turnaround, timeout));
    let too_high = (least > fastest).then(|| warning("ping-warning-least", least, fastest));
    late.into_iter().chain(too_high).collect()
}

/// Builds the concrete cluster, so that tests can inspect its nodes.
pub fn cluster(setup: &Setup) -> Cluster<Machine> {
    let config = Arc::new(Config::of(&setup.settings));
    let machine = |index: u32| {
        let machine = Machine::new(Arc::clone(&config), setup.nodes);
        (setup.meta(format!("n{}", index + 1), 0), machine)
    };
    Cluster::new(setup.seed, setup.network.clone(), (0..setup.nodes).map(machine).collect())
}
