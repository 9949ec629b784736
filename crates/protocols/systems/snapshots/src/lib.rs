//! Chandy–Lamport snapshots of accounts that send each other money.
//!
//! The marker rules follow Chandy and Lamport, "Distributed Snapshots", 1985. The channels are the reliable links of
//! [`netsplit_parts::process`].
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod account;
mod capabilities;
mod narration;
mod scene;
mod view;
mod watch;

use netsplit_parts::declare::{concat_kinds, duration, real, switch};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::process::{self, LINK_KINDS, invariant, promise_if};
use netsplit_parts::record::{Algorithm, ServerCount, Setup, System};
use netsplit_parts::{build_on_demand, choices, parameters};
use netsplit_sim::Simulation;
use netsplit_sim::declare::{Promise, Settings};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use account::{Account, Message};
use capabilities::{CAPABILITIES, VOCABULARY};

const MAX_NODES: usize = 5;
/// Each account's money at the start, in dollars.
const OPENING_BALANCE: u32 = 100;

const TRANSFER_ACTION: &str = "transfer";
const SNAPSHOT_ACTION: &str = "snapshot";

// Each property is both a promise and the invariant that decides it.
const SNAPSHOT_TOTAL: &str = "snapshot_total";
const CONSISTENT_CUT: &str = "consistent_cut";

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&CHANDY_LAMPORT],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Every node takes part in every snapshot.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

static CHANDY_LAMPORT: Algorithm = Algorithm {
    id: "snapshots",
    semantics: 2,
    nodes: ServerCount { min: 2, max: MAX_NODES as u32, default: 3 },
    params: Config::TABLE,
    messages: &concat_kinds::<{ LINK_KINDS.len() + Message::KINDS.len() }>(&[LINK_KINDS, Message::KINDS]),
    series: view::Metrics::SERIES,
    actions: capabilities::ACTIONS,
    promises,
    invariants: &[invariant(SNAPSHOT_TOTAL), invariant(CONSISTENT_CUT)],
    build: build_on_demand!(build),
    ..process::DEFAULTS
};

parameters! {
    struct Config {
        fifo: bool = switch(true),
        rate: f64 = real(0.4, 0.0, 2.0).with_unit("1/s"),
        jitter: Nanos = duration(300 * MILLISECOND, 0, 2 * SECOND),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    #[derive(Hash)]
    enum PlantedBug {
        /// The correct algorithm.
        Nothing = "none",
        /// A node records its balance, but no messages.
        IgnoreChannels = "ignore_channels",
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let is_fifo = Config::of(settings).fifo;
    vec![
        promise_if(SNAPSHOT_TOTAL, is_fifo, "no_snapshot_total"),
        promise_if(CONSISTENT_CUT, is_fifo, "no_consistent_cut"),
    ]
}

fn build(setup: &Setup) -> Box<dyn Simulation> {
    let config = Config::of(&setup.settings);
    let account = |me| Account::new(&config, me, setup.nodes);
    Box::new(process::cluster(setup, Message::KINDS, config.rate, config.jitter, account))
}
