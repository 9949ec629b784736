//! The bully algorithm: the running node with the highest ID becomes the coordinator.
//!
//! A node that times out on the coordinator sends Election to every higher node. A higher node answers and
//! holds its own election. A node that gets no answer sends Coordinator to every lower node. A restarted node
//! holds an election, and so displaces a lower coordinator. With `Check`, the coordinator periodically asks
//! all other nodes whom they follow.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod message;
mod narration;
mod scene;
mod server;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Promise, Settings};
use netsplit_sim::network::Transport;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
use message::Bully;
use server::Phase;
pub use server::Server;
pub use watch::Watch;

use netsplit_parts::client::{ClientConfig, JOBS, Route};
use netsplit_parts::common_params::SERVICE_TIME;
use netsplit_parts::declare::{concat_kinds, duration};
use netsplit_parts::elections::synchronous_promises;
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{Algorithm, Invariant, LEADER_ELECTION, Setup, System, Uses};
use netsplit_parts::{build_on_demand, choices, parameters};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&BULLY],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// An election involves every server.
static FAULT_MODEL: FaultModel = FaultModel {
    timers: &["patience", "timeout", "check"],
    reply_timeout: Some("timeout"),
    ..FaultModel::DEFAULT
};

pub static BULLY: Algorithm = Algorithm {
    id: "bully",
    pattern: LEADER_ELECTION,
    semantics: 2,
    params: Config::TABLE,
    leader: netsplit_parts::record::Leader::Marked("server"),
    operations: &[Object::WORK],
    messages: &concat_kinds::<{ JOBS.len() + Bully::KINDS.len() }>(&[JOBS, Bully::KINDS]),
    series: server::Measured::SERIES,
    lanes: &["coordinators"],
    transport: Transport::Datagram,
    uses: |_| Uses::WORK,
    promises,
    invariants: &[
        Invariant::equivalent_to("one_coordinator", "all_follow"),
        Invariant::implied_by("one_coordinator", "bully_highest"),
    ],
    node_params: &[NodeParams::all("server")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        /// How often the coordinator asks the others whether they follow it.
        check: Nanos = duration(300 * MILLISECOND, MILLISECOND, 60 * SECOND),
        /// How long the coordinator may be silent before a node starts an election.
        patience: Nanos = duration(SECOND, MILLISECOND, 3600 * SECOND),
        /// How long a candidate waits for an answer from a higher node.
        timeout: Nanos = duration(200 * MILLISECOND, MILLISECOND, 60 * SECOND),
        service: Nanos = SERVICE_TIME,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// The correct algorithm.
        Nothing = "none",
        /// A node that starts an election announces itself without waiting for answers.
        NoWait = "no_wait",
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    // If the coordinator timeout is too short for the check interval, nodes suspect a healthy coordinator.
    let config = Config::of(settings);
    let promised = config.patience >= config.check + config.timeout;
    synchronous_promises("").map(|promise| Promise { promised, ..promise }).to_vec()
}

/// The indexes of the default roles.
const SERVER_ROLE: u8 = 0;
const CLIENT_ROLE: u8 = 1;

/// Builds the cluster with its concrete node type, so that tests can inspect the servers.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let servers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let nodes = servers.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let config = Config::of(setup.settings_of(&name));
        let mut meta = setup.meta(name, SERVER_ROLE);
        meta.workers = 1;
        (meta, Server::new(Arc::new(config), *me, setup.nodes))
    });
    let clients = ClientConfig::new(setup.workload.clone(), servers.clone(), Route::Leader)
        .with_objects(BULLY.operations);
    hosted_cluster(setup, nodes.collect(), clients, CLIENT_ROLE)
}

#[cfg(test)]
mod tests;
