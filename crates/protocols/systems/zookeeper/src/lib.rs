//! ZooKeeper: a tree of znodes, replicated by Zab, an atomic broadcast with one primary at a time.
//!
//! [`Watch`](watch::Watch) checks Zab's guarantees. Fast leader election picks the server with the latest history, so a leader never fetches
//! history. DIFF, TRUNC and SNAP synchronize its followers. The defaults are tickTime 2000 ms, initLimit 10, syncLimit 5,
//! commitLogCount 500, and a session timeout between 2 and 20 ticks.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod aliases;
mod broadcast;
mod capabilities;
mod contender;
mod disk;
mod election;
mod follower;
mod leader;
mod learner;
mod member;
mod message;
mod narration;
mod params;
mod recent;
mod recovery;
mod scene;
mod serve;
mod server;
mod session_message;
mod sessions;
mod tree;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::core::KeepaliveTimeout;
use netsplit_sim::declare::{ActionKind, NodeRole, Value};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::SECOND;

use capabilities::{CAPABILITIES, VOCABULARY};
pub use contender::{Contender, Step};
pub use member::Member;
pub use message::{Role, counter};
use message::{Txn, Zk, epoch};
use params::{Config, Reads, Recipe};
pub use server::Server;
pub use tree::Change;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel, minority};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::{CLIENT, SERVER};
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, Invariant, LEADER_ELECTION, Needs, REPLICATION, Setup, Start, System,
};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&ZOOKEEPER],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Lock contenders are applications, so no promise depends on them. A new leader waits up to `initLimit` ticks for
/// its followers.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::disks(&["server"]),
        Dependency::liveness(&["server"]).tolerating(minority).with_extra_recovery(|settings| {
            let config = Config::of(settings);
            config.tick * config.init_limit
        }),
    ],
    failure_timeout: &["tick"],
    ..FaultModel::DEFAULT
};

/// ZooKeeper, with clients that contend for a lock.
pub static ZOOKEEPER: Algorithm = Algorithm {
    id: "zookeeper",
    pattern: LEADER_ELECTION,
    other_patterns: &[REPLICATION],
    semantics: 6,
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    leader: netsplit_parts::record::Leader::Marked("server"),
    roles: &[SERVER, NodeRole { id: "contender", prefix: "p", tier: 0, client: false }, CLIENT],
    operations: &[Object::CAS_REGISTERS, Object { is_background: true, ..Object::LOCKS }],
    messages: &concat_kinds::<{ REQUESTS.len() + Zk::KINDS.len() }>(&[REQUESTS, Zk::KINDS]),
    series: view::Measured::SERIES,
    lanes: &["leaders", "holders"],
    actions: &[ActionKind::on_roles("close_session", &["contender"])],
    // Clients wait for the first election.
    start: Start { rate: 0.0, params: &[("/workload/start", Value::Duration(SECOND))] },
    promises: params::promises,
    invariants: &[Invariant::equivalent_to("sequential", "session_order").needs(Needs::Request)],
    node_params: &[NodeParams::all_but("server", "contenders recipe hold")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// Builds the cluster with its concrete node type, so that tests can inspect the servers.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let servers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let mut nodes: Vec<_> = Vec::new();
    for server in &servers {
        let name = format!("n{}", server.0 + 1);
        let config = Config::of(setup.settings_of(&name));
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.sync_time = config.sync.clone();
        // The socket read timeout after synchronization (`setSoTimeout` in Learner.java and
        // LearnerHandler.java).
        meta.keepalive_timeouts =
            vec![KeepaliveTimeout { peer_role: 0, timeout: config.sync_limit * config.tick }];
        let peers = servers.iter().copied().filter(|peer| peer != server).collect();
        nodes.push((meta, Member::Server(Box::new(Server::new(Arc::new(config), *server, peers)))));
    }
    let shared = Config::of(&setup.settings);
    let config = Arc::new(contender::Config {
        servers: servers.clone(),
        timeout: shared.session_timeout(),
        herd: shared.recipe == Recipe::Holder,
        hold: shared.hold,
    });
    for index in 0..shared.contenders as usize {
        let meta = setup.meta(format!("p{}", index + 1), 1);
        nodes.push((meta, Member::Contender(Contender::new(index, Arc::clone(&config)))));
    }
    let clients =
        ClientConfig::new(setup.workload.clone(), servers, Route::Leader).with_objects(ZOOKEEPER.operations);
    hosted_cluster(setup, nodes, clients, 2)
}
