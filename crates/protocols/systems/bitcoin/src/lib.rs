//! Bitcoin: proof of work on a peer-to-peer network, and the attacks on it.
//!
//! Every node follows the chain with the most work, and keeps the first that it saw if two are equal. Miners extend that
//! chain at random times, in proportion to their hash rates. Two more nodes take part: a shop, which ships its goods
//! after a number of confirmations, and its customer Alice, who is also the attacker.
//!
//! The rules and the messages follow Bitcoin Core: `net_processing.cpp` for relay and synchronization, `validation.cpp`
//! for reorganizations, and `pow.cpp` for the difficulty. `fidelity.json` lists the assumptions and omissions.

mod attack;
mod block;
mod capabilities;
mod chain;
mod difficulty;
mod invariants;
mod mempool;
mod message;
mod metrics;
mod mining;
mod narration;
mod node;
mod params;
mod peers;
mod scene;
mod sync;
mod topology;
mod transaction;
mod view;
mod wallet;

use std::rc::Rc;

use netsplit_parts::build_on_demand;
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::record::{
    Algorithm, EVENTUAL_CONSISTENCY, Hues, ServerCount, Setup, Start, System, Uses,
};
use netsplit_sim::declare::{Layout, NodeRole, Settings, Value};
use netsplit_sim::time::SECOND;
use netsplit_sim::{Cluster, NodeId, Simulation};

use capabilities::{CAPABILITIES, VOCABULARY};
use invariants::PAYMENT_FINAL;
use message::Message;
use node::FullNode;
use node::{PAY, START_MINING, STOP_MINING};
use params::Config;
use topology::Topology;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&BITCOIN],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Every promise depends on every node.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

/// The roles, in the order of the nodes.
const ROLES: &[NodeRole] = &[
    NodeRole { id: "miner", prefix: "m", tier: 2, client: false },
    NodeRole { id: "shop", prefix: "s", tier: 1, client: false },
    NodeRole { id: "customer", prefix: "a", tier: 0, client: false },
];

/// A Bitcoin network with a shop and its customer.
static BITCOIN: Algorithm = Algorithm {
    id: "bitcoin",
    pattern: EVENTUAL_CONSISTENCY,
    nodes: ServerCount { min: 1, max: 1000, default: 6 },
    params: Config::TABLE,
    aliases: params::ALIASES,
    roles: ROLES,
    operations: &[],
    messages: Message::KINDS,
    layout: Layout::Graph,
    hues: Hues::Shards,
    uses: |_| Uses { clients: false, keys: false, work: false, disk: true, clock: true },
    start: Start {
        rate: 0.0,
        params: &[
            ("hash_split", Value::Choice("pools")),
            ("propagation_delay", Value::Duration(10 * SECOND)),
            ("transactions", Value::Real(2.0)),
        ],
    },
    series: metrics::Metrics::SERIES,
    actions: node::ACTIONS,
    promises: invariants::promises,
    invariants: invariants::INVARIANTS,
    warnings: params::warnings,
    node_params: &[NodeParams::only("miner", "hash_rate")],
    build: build_on_demand!(build),
    ..Algorithm::DEFAULTS
};

/// Returns whether Alice's strategy makes her pay the shop at the start of the run.
fn pays_at_start(settings: &Settings) -> bool {
    Config::of(settings).attack.targets_shop()
}

fn build(setup: &Setup) -> Box<dyn Simulation> {
    let config = Rc::new(Config::of(&setup.settings));
    let topology = Rc::new(Topology::new(setup, &config));
    let node = |index: u32| {
        let role = (index + 1).saturating_sub(setup.nodes) as usize;
        let number = if role == 0 { index + 1 } else { 1 };
        let meta = setup.meta(format!("{}{number}", ROLES[role].prefix), role as u8);
        (meta, FullNode::new(NodeId(index), Rc::clone(&config), Rc::clone(&topology)))
    };
    Box::new(Cluster::new(setup.seed, setup.network.clone(), (0..=topology.alice.0).map(node).collect()))
}
