//! etcd: a key-value store on Raft, with revisions, gapless watches and leases.
//!
//! The log is [`netsplit_parts::raft`] with etcd's defaults. Heartbeats go out every 100 ms, and each election timeout is drawn between
//! 1 and 2 s. PreVote (the default since 3.5) and CheckQuorum are on, and a member refuses votes while it hears a leader. At most 512
//! messages are in flight to a follower. As in 3.6, the log is compacted every 100 entries and keeps 5,000 for lagging members
//! (`DefaultSnapshotCatchUpEntries`); earlier versions compacted it only with each snapshot.
//!
//! The server is [`netsplit_parts::etcd`]. This crate adds the clients, the invariants and the display, and a
//! database whose failover depends on etcd.
//! Sources, assumptions and omissions are in `fidelity.json`.

mod aliases;
mod capabilities;
mod failover;
mod keepalive;
mod member;
mod narration;
mod promises;
mod scene;
mod session;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::core::KeepaliveTimeout;
use netsplit_sim::declare::{ActionKind, NodeRole, Param, Value};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::SECOND;

use capabilities::{CAPABILITIES, VOCABULARY};
pub use member::Member;
use netsplit_parts::etcd::{Config, Etcd};
pub use netsplit_parts::etcd::{LOCK, Server, is_lock_key};
pub use session::{Session, Step};

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::{concat, concat_kinds};
use netsplit_parts::fault_model::{Dependency, FaultModel, minority};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::{CLIENT, SERVER};
use netsplit_parts::operations::Object;
use netsplit_parts::raft::Members;
use netsplit_parts::record::{
    Algorithm, Invariant, LEADER_ELECTION, Needs, REPLICATION, Setup, Start, System,
};

use keepalive::Keepalive;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&ETCD, &failover::FAILOVER],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Watchers and lock contenders are applications, so no promise depends on them.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[Dependency::disks(&["server"]), Dependency::liveness(&["server"]).tolerating(minority)],
    failure_timeout: &["election"],
    heartbeat: Some("heartbeat"),
    ..FaultModel::DEFAULT
};

/// etcd, with clients that watch and lock.
pub static ETCD: Algorithm = Algorithm {
    id: "etcd",
    pattern: LEADER_ELECTION,
    other_patterns: &[REPLICATION],
    semantics: 7,
    nodes: netsplit_parts::ranges::ETCD_NODES,
    params: &concat::<Param, { Config::TABLE.len() + Keepalive::TABLE.len() }>(&[
        Config::TABLE,
        Keepalive::TABLE,
    ]),
    aliases: aliases::ALIASES,
    leader: netsplit_parts::record::Leader::Marked("server"),
    roles: &[
        SERVER,
        NodeRole { id: "watcher", prefix: "w", tier: 0, client: false },
        NodeRole { id: "contender", prefix: "p", tier: 0, client: false },
        CLIENT,
    ],
    operations: &[Object::CAS_REGISTERS, Object { is_background: true, ..Object::LOCKS }],
    messages: &concat_kinds::<{ REQUESTS.len() + Etcd::KINDS.len() }>(&[REQUESTS, Etcd::KINDS]),
    series: view::Measured::SERIES,
    lanes: &["leaders", "holders"],
    actions: &[ActionKind::on_system("transfer_leadership"), ActionKind::on_system("compact")],
    // Clients wait for the first election.
    start: Start { rate: 0.0, params: &[("/workload/start", Value::Duration(3 * SECOND))] },
    promises: promises::promises,
    invariants: &[
        Invariant::implied_by("linearizable", "fresh_reads"),
        Invariant::equivalent_to("watch_gapless", "watch_gapless").needs(Needs::Write),
    ],
    warnings: promises::warnings,
    node_params: &[NodeParams::all_but("server", "watchers contenders ttl hold keepalive keepalive_timeout")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// Builds the cluster with its concrete node type, so that tests can inspect the members.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let servers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let initial = Members::of(servers.iter().copied());
    let mut nodes = Vec::new();
    for node in &servers {
        let name = format!("n{}", node.0 + 1);
        let config = Config::of(setup.settings_of(&name));
        let mut meta = setup.meta(name, 0);
        let server = Server::new(*node, Arc::new(config), initial);
        server.configure(&mut meta, 0);
        nodes.push((meta, Member::Server(Box::new(server))));
    }
    let shared = Config::of(&setup.settings);
    let max_silence = Keepalive::of(&setup.settings).max_silence();
    let config = Arc::new(session::Config {
        servers: servers.clone(),
        ttl: shared.ttl,
        hold: shared.hold,
        max_silence,
    });
    for (role, prefix, count) in [(1, "w", shared.watchers), (2, "p", shared.contenders)] {
        for index in 0..count as usize {
            let mut meta = setup.meta(format!("{prefix}{}", index + 1), role);
            meta.keepalive_timeouts = Vec::from_iter(
                max_silence.map(|silence| KeepaliveTimeout { peer_role: 0, timeout: silence }),
            );
            let session = Session::new(index, role == 2, Arc::clone(&config));
            nodes.push((meta, Member::Session(Box::new(session))));
        }
    }
    let mut clients =
        ClientConfig::new(setup.workload.clone(), servers, Route::Leader).with_objects(ETCD.operations);
    clients.gives_up_on_unknown_write = true;
    // `defaultWaitForReady` in client/v3/options.go.
    clients.waits_for_ready = true;
    hosted_cluster(setup, nodes, clients, 3)
}
