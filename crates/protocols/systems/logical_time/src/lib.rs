//! Lamport clocks and vector clocks, kept side by side on a few nodes.
//!
//! An *event* is a local step, the sending of a message, or its receipt. The rules follow Kleppmann, "Distributed
//! Systems", Cambridge lecture notes, section 4.1. The nodes n1, n2, n3 are drawn as A, B, C, and B's third event is B3.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod clock;
mod event;
mod narration;
mod peer;
mod scene;
mod view;
mod watch;

use netsplit_parts::declare::{concat_kinds, duration, real};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::process::{self, Host, LINK_KINDS, invariant, promise};
use netsplit_parts::record::{Algorithm, Hues, ServerCount, Setup, Start, System};
use netsplit_parts::{build_on_demand, choices, parameters};
use netsplit_sim::Cluster;
use netsplit_sim::declare::Value;
use netsplit_sim::time::{Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use event::stamped_events;
use peer::{Payload, Peer};

/// The ids of the actions.
const LOCAL_EVENT: &str = "local_event";
const SEND: &str = "send";

/// The ids of the guarantees and of their invariants.
const CLOCK_CONDITION: &str = "clock_condition";
const VECTOR_ORDER: &str = "vector_order";

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&LOGICAL_TIME],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// The guarantees hold under every fault.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

static LOGICAL_TIME: Algorithm = Algorithm {
    id: "logical_time",
    nodes: ServerCount { min: 3, max: clock::MAX_NODES as u32, default: 3 },
    params: Config::TABLE,
    messages: &concat_kinds::<{ LINK_KINDS.len() + Payload::KINDS.len() }>(&[LINK_KINDS, Payload::KINDS]),
    hues: Hues::Shards,
    start: Start { rate: 0.0, params: &[("rate", Value::Real(0.0))] },
    series: view::Metrics::SERIES,
    actions: capabilities::ACTIONS,
    promises: |_| vec![promise(CLOCK_CONDITION), promise(VECTOR_ORDER)],
    invariants: &[invariant(CLOCK_CONDITION), invariant(VECTOR_ORDER)],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..process::DEFAULTS
};

parameters! {
    struct Config {
        timestamps: Timestamps = Timestamps::OPTION,
        rate: f64 = real(1.0, 0.0, 100.0).with_unit("1/s"),
        jitter: Nanos = duration(0, 0, 10 * SECOND),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The timestamps that the board shows.
    enum Timestamps {
        /// Both kinds.
        Both = "both",
        /// Only Lamport timestamps.
        Lamport = "lamport",
        /// Only vector timestamps.
        Vector = "vector",
        /// Only the events' names, so that a student can work out the timestamps.
        Hidden = "none",
    }
}

choices! {
    enum PlantedBug {
        /// The correct algorithm.
        Nothing = "none",
        /// A receiver increments its Lamport clock without first taking the maximum with the message's timestamp.
        SkipMaximum = "skip_maximum",
    }
}

fn cluster(setup: &Setup) -> Cluster<Host<Peer>> {
    let config = Config::of(&setup.settings);
    process::cluster(setup, Payload::KINDS, config.rate, config.jitter, |me| {
        Peer::new(me, setup.nodes, &config)
    })
}

#[cfg(test)]
mod tests;
