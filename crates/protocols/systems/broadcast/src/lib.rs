//! Best-effort, reliable, FIFO, causal and total order broadcast.
//!
//! The algorithms follow Kleppmann's Cambridge lecture notes, "Distributed Systems", section 4.3. `member` spreads
//! messages, and `holdback` decides when they are delivered. `watch` checks every property in every mode, without using
//! the algorithms' own metadata. The reliable links come from [`netsplit_parts::process`].
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod holdback;
mod member;
mod message;
mod narration;
mod scene;
mod settled;
mod view;
mod watch;

use netsplit_parts::declare::{concat_kinds, duration, real};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::process::{self, LINK_KINDS, invariant, promise, promise_if};
use netsplit_parts::record::{Algorithm, Hues, ServerCount, Setup, Start, System};
use netsplit_parts::{build_on_demand, choices, parameters};
use netsplit_sim::Simulation;
use netsplit_sim::declare::{ActionKind, Promise, Settings, Value};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use capabilities::{CAPABILITIES, VOCABULARY};
use member::Member;
use message::Message;

const MAX_NODES: usize = 5;

const BROADCAST_ACTION: &str = "broadcast";
const ASK_ACTION: &str = "ask";

// Each property is both a promise and the invariant that decides it.
const INTEGRITY: &str = "delivery_integrity";
const VALIDITY: &str = "delivery_validity";
const AGREEMENT: &str = "delivery_agreement";
const FIFO_ORDER: &str = "fifo_delivery";
const CAUSAL_ORDER: &str = "causal_delivery";
const TOTAL_ORDER: &str = "total_order_delivery";

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&BROADCAST],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Every node takes part in every broadcast.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

/// Broadcast in a fixed group. The parameter `mode` selects the algorithm.
static BROADCAST: Algorithm = Algorithm {
    id: "broadcast",
    nodes: ServerCount { min: 2, max: MAX_NODES as u32, default: 3 },
    params: Config::TABLE,
    messages: &concat_kinds::<{ LINK_KINDS.len() + Message::KINDS.len() }>(&[LINK_KINDS, Message::KINDS]),
    hues: Hues::Shards,
    start: Start { rate: 0.0, params: &[("mode", Value::Choice("causal"))] },
    series: view::Metrics::SERIES,
    actions: &[ActionKind::on_server(BROADCAST_ACTION), ActionKind::on_server(ASK_ACTION)],
    promises,
    invariants: &[
        invariant(INTEGRITY),
        invariant(VALIDITY),
        invariant(AGREEMENT),
        invariant(FIFO_ORDER),
        invariant(CAUSAL_ORDER),
        invariant(TOTAL_ORDER),
    ],
    warnings,
    build: build_on_demand!(build),
    ..process::DEFAULTS
};

parameters! {
    /// The settings of the whole group.
    struct Config {
        mode: Mode = Mode::OPTION,
        rate: f64 = real(0.5, 0.0, 5.0).with_unit("1/s"),
        jitter: Nanos = duration(300 * MILLISECOND, 0, 2 * SECOND),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// A broadcast algorithm.
    #[derive(Hash)]
    enum Mode {
        /// Only the sender transmits a message.
        BestEffort = "best_effort",
        /// Each node relays a message when it first receives it.
        Reliable = "reliable",
        /// Reliable broadcast that delivers each sender's messages in order.
        Fifo = "fifo",
        /// Reliable broadcast that delivers a message after everything that its sender had delivered.
        Causal = "causal",
        /// A fixed leader passes all messages on with FIFO broadcast.
        TotalLeader = "total_leader",
        /// Nodes deliver in the order of Lamport timestamps.
        TotalLamport = "total_lamport",
    }
}

impl Mode {
    fn relays(self) -> bool {
        !matches!(self, Self::BestEffort | Self::TotalLamport)
    }

    fn is_total(self) -> bool {
        matches!(self, Self::TotalLeader | Self::TotalLamport)
    }
}

choices! {
    #[derive(Hash)]
    enum PlantedBug {
        /// The correct algorithms.
        Nothing = "none",
        /// Causal broadcast checks only the sender's entry of a message's dependencies.
        SenderEntryOnly = "sender_entry_only",
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let mode = Config::of(settings).mode;
    let is_causal = mode == Mode::Causal || mode.is_total();
    vec![
        promise_if(CAUSAL_ORDER, is_causal, "no_causal_delivery"),
        promise_if(TOTAL_ORDER, mode.is_total(), "no_total_order_delivery"),
        promise_if(FIFO_ORDER, is_causal || mode == Mode::Fifo, "no_fifo_delivery"),
        promise_if(AGREEMENT, mode.relays(), "no_delivery_agreement"),
        // One crash can stop either algorithm for total order.
        promise_if(VALIDITY, !mode.is_total(), "no_delivery_validity"),
        promise(INTEGRITY),
    ]
}

fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let is_bug_unused = config.broken == PlantedBug::SenderEntryOnly && config.mode != Mode::Causal;
    Vec::from_iter(is_bug_unused.then(|| Text::new("broadcast-warning-bug")))
}

fn build(setup: &Setup) -> Box<dyn Simulation> {
    let config = Config::of(&setup.settings);
    let member = |me| Member::new(&config, me, setup.nodes);
    Box::new(process::cluster(setup, Message::KINDS, config.rate, config.jitter, member))
}
