//! PBFT: 3f + 1 replicas agree on the order of requests, although f of them may be Byzantine.
//!
//! The model follows section 4 of Castro and Liskov, "Practical Byzantine Fault Tolerance" (OSDI 1999), which is the
//! version with signatures. Section numbers in this crate refer to that paper. The state machine is a key-value store.
//!
//! A Byzantine replica is a pair of [twins](netsplit_sim::twins). Twins contradict each other but forge nothing, so a
//! message that the paper accompanies with signed proof carries only the proven fact here.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod client;
mod log;
mod member;
mod message;
mod narration;
mod params;
mod quorums;
mod replica;
mod scene;
mod transcript;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{self as workload, ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::record::{
    Algorithm, Hues, Invariant, LEADER_ELECTION, Leader, Needs, REPLICATION, ServerCount, Setup, System,
};
use netsplit_sim::network::Transport;
use netsplit_sim::{Cluster, NodeId, Simulation};

use capabilities::{CAPABILITIES, VOCABULARY};
use client::Client;
use member::Member;
use message::Pbft;
use params::Config;
use quorums::Quorums;
use replica::Replica;

// Indices into the record's roles.
const SERVER_ROLE: u8 = 0;
const CLIENT_ROLE: u8 = 1;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&PBFT],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Safety needs at most f Byzantine replicas, and progress needs a quorum of correct ones.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[Dependency::liveness(&["server"])
        .tolerating(|settings, replicas| replicas.saturating_sub(Quorums::of(settings, replicas).size))],
    tolerated_byzantine: |settings, replicas| Quorums::of(settings, replicas).faulty,
    quorum: Some(|settings, replicas| Quorums::of(settings, replicas).size),
    failure_timeout: &["view_change_timeout"],
    timers: &["resend_interval", "status_interval"],
    ..FaultModel::DEFAULT
};

/// PBFT, replicating a key-value store.
pub static PBFT: Algorithm = Algorithm {
    id: "pbft",
    pattern: LEADER_ELECTION,
    other_patterns: &[REPLICATION],
    nodes: ServerCount { min: 1, max: 13, default: 4 },
    params: Config::TABLE,
    leader: Leader::Marked("server"),
    messages: &concat_kinds::<{ REQUESTS.len() + Pbft::KINDS.len() }>(&[REQUESTS, Pbft::KINDS]),
    hues: Hues::Shards,
    transport: Transport::Datagram,
    series: view::Metrics::SERIES,
    lanes: &["leaders"],
    promises: params::promises,
    invariants: &[
        Invariant::equivalent_to("execution_order", "execution_order").needs(Needs::Request),
        Invariant::implied_by("execution_order", "unique_prepare"),
    ],
    warnings: params::warnings,
    node_params: &[
        NodeParams::all_but("server", "quorum checkpoint_interval resend_interval"),
        NodeParams::only("client", "resend_interval"),
    ],
    build: build_on_demand!(build),
    ..Algorithm::DEFAULTS
};

fn build(setup: &Setup) -> Box<dyn Simulation> {
    let quorums = Quorums::of(&setup.settings, setup.nodes);
    let mut nodes = Vec::new();
    for me in quorums.all() {
        let mut meta = setup.meta(replica_name(me), SERVER_ROLE);
        let config = Config::of(setup.settings_of(&meta.name));
        meta.workers = 1;
        meta.sync_time = config.sync.clone();
        nodes.push((meta, Member::Replica(Box::new(Replica::new(me, config, quorums)))));
    }
    let config = ClientConfig::new(setup.workload.clone(), quorums.all().collect(), Route::Leader);
    let config = Arc::new(config.with_network(&setup.network));
    for index in 0..setup.workload.clients {
        let meta = setup.meta(format!("c{}", index + 1), CLIENT_ROLE);
        let driver = workload::Client::new(index, Arc::clone(&config));
        let client = Client::new(driver, quorums, Config::of(setup.settings_of(&meta.name)).resend_interval);
        nodes.push((meta, Member::Client(Box::new(client))));
    }
    Box::new(Cluster::new(setup.seed, setup.network.clone(), nodes))
}

fn replica_name(replica: NodeId) -> String {
    format!("n{}", replica.0 + 1)
}
