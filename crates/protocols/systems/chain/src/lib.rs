//! Chain replication: writes enter at the head, go down the chain and are acknowledged by the tail.
//!
//! Each server keeps the writes that it has passed on until the tail has them (the paper's `Sent`). The
//! master removes a failed server: its successor becomes the head, its predecessor becomes the tail, or its
//! two neighbors connect and resend what is missing. A new server joins at the end with a copy of the state.
//!
//! With `reads = any` this is CRAQ: every server answers reads, and one that has an uncommitted write to the key first asks the
//! tail which version is committed.
//!
//! Servers send the master a heartbeat every 100 ms, and each answer renews their lease for reads. The master removes a server
//! after 500 ms of silence, when its lease has expired.
//!
//! A *plan* is the list of members that the master has decided, and its *epoch* numbers it. A write is *clean* once it is
//! known to have reached the tail, and *dirty* until then.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod link;
mod master;
mod message;
mod narration;
mod reads;
mod scene;
mod server;
mod state;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Condition, NodeRole, Promise, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use master::Master;
pub use message::Chain;
pub use server::Server;
pub(crate) use state::Membership;
pub use state::{Disk, Plan, State};
pub use watch::Watch;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, duration};
use netsplit_parts::elections::{DURABLE, LINEARIZABLE, LIVE};
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::host::{Envelope, Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::{CLIENT, SERVER};
use netsplit_parts::record::{Algorithm, Invariant, ServerCount, Setup, Start, System};
use netsplit_parts::{build_on_demand, choices, parameters, roles};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&CHAIN],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// The master shortens the chain around servers that have crashed.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::liveness(&["server"]).tolerating(|_, nodes| nodes - 1),
        Dependency::liveness(&["master"]),
    ],
    timers: &["patience"],
    // A lease of four fifths of the master's timeout expires first, unless the master's clock is a quarter faster.
    drift_margin: 250_000,
    ..FaultModel::DEFAULT
};

pub static CHAIN: Algorithm = Algorithm {
    id: "chain",
    semantics: 2,
    nodes: ServerCount { min: 1, max: 15, default: 4 },
    params: Config::TABLE,
    leader: netsplit_parts::record::Leader::Marked("server"),
    roles: &[SERVER, MASTER, CLIENT],
    messages: &concat_kinds::<{ REQUESTS.len() + Chain::KINDS.len() }>(&[REQUESTS, Chain::KINDS]),
    series: view::Measured::SERIES,
    lanes: &["heads", "tails"],
    promises,
    invariants: &[
        // Only reads rely on leases, so the order of writes assumes nothing about clocks.
        Invariant::implied_by("durable", "chain_history"),
        Invariant::implied_by("durable", "chain_kept"),
    ],
    node_params: &[NodeParams::all("server"), NodeParams::only("master", "heartbeat patience sync")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    start: Start { rate: 0.0, params: &[("figure/system/nodes", Value::Int(3))] },
    ..Algorithm::DEFAULTS
};

/// The role of the master, m1.
const MASTER: NodeRole = NodeRole { id: "master", prefix: "m", tier: 0, client: false };

parameters! {
    pub(crate) struct Config {
        reads: Reads = Reads::OPTION,
        heartbeat: Nanos = duration(100 * MILLISECOND, MILLISECOND, 60 * SECOND),
        patience: Nanos = duration(500 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

impl Config {
    /// The length of a read lease, counted from when the heartbeat was sent. It is a fifth shorter than
    /// the master's failure timeout, so the lease expires first as long as clocks drift by less than that.
    fn lease_duration(&self) -> Nanos {
        self.patience / 5 * 4
    }
}

choices! {
    /// Which servers answer reads.
    pub(crate) enum Reads {
        /// Only the tail.
        Tail = "tail",
        /// Every server (CRAQ).
        Any = "any",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// After a server is removed, its predecessor does not resend the writes that its successor missed.
        NoResend = "no_resend",
        /// A server answers with its newest version, committed or not.
        DirtyReads = "dirty",
    }
}

roles! {
    /// A node of the system.
    pub enum Member(message: Envelope<Chain>, timer: (), disk: Disk, watch: Watch) {
        /// A server that is in the chain or waiting to join it.
        replica: Replica(Server) boxed,
        /// The master, which decides the chain's membership.
        master: Master(Master),
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    vec![
        Promise { assuming: &[Condition::NoDiskLost, Condition::DriftBounded], ..LINEARIZABLE },
        DURABLE,
        Promise {
            // If a lease expires before the next heartbeat renews it, reads are sometimes refused.
            promised: config.heartbeat < config.lease_duration(),
            assuming: &[Condition::ChainConnected],
            ..LIVE
        },
    ]
}

/// Builds the cluster with its concrete type, so that tests can inspect the servers.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let servers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let master = NodeId(setup.nodes);
    let plan = Arc::new(Plan::first(&servers));
    let mut nodes: Vec<_> = servers
        .iter()
        .map(|me| {
            let name = format!("n{}", me.0 + 1);
            let config = Config::of(setup.settings_of(&name));
            let mut meta = setup.meta(name, 0);
            meta.workers = 1;
            meta.sync_time = config.sync.clone();
            let server = Server::new(Arc::new(config), *me, master, Arc::clone(&plan));
            (meta, Member::Replica(Box::new(server)))
        })
        .collect();
    let config = Config::of(setup.settings_of("m1"));
    let mut meta = setup.meta("m1".to_owned(), 1);
    meta.sync_time = config.sync.clone();
    nodes.push((meta, Member::Master(Master::new(config, plan))));
    // Clients can contact any server, because it forwards the request to the head or the tail.
    let route = if setup.workload.sticky { Route::Leader } else { Route::Any };
    let mut clients =
        ClientConfig::new(setup.workload.clone(), servers, route).with_objects(CHAIN.operations);
    clients.accepts_relayed_reply = true;
    hosted_cluster(setup, nodes, clients, 2)
}

#[cfg(test)]
mod tests;
