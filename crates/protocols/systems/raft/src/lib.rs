//! Raft: one leader per term replicates a log, and an entry is committed once a majority stores it.
//!
//! The state machine is a key-value store with client sessions. The log itself is [`netsplit_parts::raft`].
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod narration;
mod params;
mod scene;
mod server;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{ActionKind, Value};
use netsplit_sim::network::Transport;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::SECOND;

use capabilities::{CAPABILITIES, VOCABULARY};
pub use netsplit_parts::store::Store;
pub use params::{Config, Reads};
pub use server::Server;
pub use watch::Watch;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel, Harm, HarmfulAction, minority};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::raft::{Members, Raft};
use netsplit_parts::record::{
    Algorithm, Invariant, LEADER_ELECTION, REPLICATION, ServerCount, Setup, Start, System,
};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&RAFT],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Requests are answered while a majority of the servers is up.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[Dependency::liveness(&["server"]).tolerating(minority)],
    failure_timeout: &["election_min"],
    timers: &["election_max"],
    actions: &[HarmfulAction::new("remove_node", Harm::Removes)],
    heartbeat: Some("heartbeat"),
    drift_bound: Some("drift"),
    ..FaultModel::DEFAULT
};

/// Raft, replicating a key-value store.
pub static RAFT: Algorithm = Algorithm {
    id: "raft",
    pattern: LEADER_ELECTION,
    other_patterns: &[REPLICATION],
    semantics: 6,
    nodes: ServerCount { min: 1, max: 100, default: 5 },
    spares: 4,
    params: Config::TABLE,
    leader: netsplit_parts::record::Leader::Marked("server"),
    messages: &concat_kinds::<{ REQUESTS.len() + Raft::KINDS.len() }>(&[REQUESTS, Raft::KINDS]),
    series: view::Measured::SERIES,
    lanes: &["leaders"],
    actions: &[
        ActionKind::on_system("transfer_leadership"),
        ActionKind::on_system("add_node"),
        ActionKind::on_server("remove_node"),
        ActionKind::on_system("remove_silent"),
    ],
    transport: Transport::Datagram,
    // Clients wait for the first election.
    start: Start { rate: 0.0, params: &[("/workload/start", Value::Duration(SECOND))] },
    promises: params::promises,
    invariants: &[Invariant::implied_by("linearizable", "fresh_reads")],
    warnings: params::warnings,
    node_params: &[NodeParams::all_but("server", "measure_from")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// Builds the cluster with its concrete node type, so that tests can inspect the servers.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let initial_nodes: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let initial = Members::of(initial_nodes.iter().copied());
    let servers = (0..setup.nodes + setup.spares).map(|index| {
        let name = format!("n{}", index + 1);
        let config = Config::of(setup.settings_of(&name));
        (NodeId(index), name, config)
    });
    let servers: Vec<(NodeId, String, Config)> = servers.collect();
    // A leader's lease must not outlast the shortest election timeout of any server.
    let shortest_timeout = servers.iter().map(|(.., config)| config.election_min).min().unwrap_or(0);
    let nodes = servers.into_iter().map(|(me, name, config)| {
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.absent = me.0 >= setup.nodes;
        meta.sync_time = config.sync.clone();
        let rules = Arc::new(config.rules(shortest_timeout));
        (meta, Server::new(me, Arc::new(config), rules, initial))
    });
    let clients = ClientConfig::new(setup.workload.clone(), initial_nodes.clone(), Route::Leader);
    hosted_cluster(setup, nodes.collect(), clients, 1)
}
