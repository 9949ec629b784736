//! A MongoDB replica set. The primary records writes in its oplog, and secondaries pull it. Members elect the
//! primary by term and priority.
//!
//! Sources, assumptions and omissions are in `fidelity.json`. The defaults are write concern `majority` and
//! read concern `local`.
//!
//! - **Writes** (`serve`, `source`, `fetch`, `report`). The primary applies a write and sends the entry to
//!   its secondaries' cursors. Each secondary applies it, reports its position (`replSetUpdatePosition`),
//!   flushes its journal, and reports again. Only one report is in flight at a time, so a majority write
//!   costs two round trips if disks are fast. Once a majority has the entry on disk, the primary answers the
//!   client and sends the new commit point in an empty batch.
//! - **Failover** (`heartbeat`, `election`). A secondary that hears from no primary for the election timeout
//!   holds a dry run. It then starts a new term, persists its own vote and requests real votes. The winner
//!   sends heartbeats to all members, waits for each response or timeout, and catches up with any member that
//!   is ahead. It then writes a "new primary" entry and accepts writes. If a member is silent without
//!   refusing connections, this can take 10 s; `catchUpTimeoutMillis: 0` skips it. A primary steps down if it
//!   has had no direct or indirect contact with a majority for the election timeout.
//! - **Rollback** (`rollback`). An old primary finds that its sync source does not have its last entry. It
//!   reverts to the majority-committed snapshot, replays its oplog up to the common point, and becomes a
//!   secondary. It logs every write that it discards.
//! - **The journal** (`server`). Entries wait in a buffer inside the process until the next flush, which
//!   writes and syncs them. A flush happens every 100 ms, after each replicated batch, and when a write waits
//!   for one. If the disk is full, mongod aborts.
//! - **Clients** wait up to 30 s for a member that matches their read preference, and retry writes, which
//!   members deduplicate.

mod aliases;
mod capabilities;
mod deadline;
mod disk;
mod election;
mod fetch;
mod heartbeat;
mod message;
mod narration;
mod operator;
mod oplog;
mod params;
mod report;
mod rollback;
mod scene;
mod serve;
mod server;
mod set;
pub mod sharded;
mod source;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::core::{KeepaliveTimeout, NodeMeta};
use netsplit_sim::declare::ActionKind;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use disk::{Disk, Snapshot, Write};
pub use message::{Mongo, State};
pub use oplog::{Entry, Noop, Op, OpTime, Oplog};
pub use params::{Config, Member, PlantedBug, Preference, ReadConcern, WriteConcern};
pub use server::{Server, Timer};
pub use set::{MemberConfig, ReplicaSet};
pub use sharded::SHARDED;
pub use watch::Watch;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, NearestServers, REQUESTS, Readers, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel, Harm, HarmfulAction};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{Algorithm, Invariant, LEADER_ELECTION, Needs, Setup, System};

use params::Preferred;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&MONGODB, &SHARDED],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Routers store nothing. An initial sync begins by deleting the data of the member.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::disks(&["server", "mongod", "config"]),
        Dependency::liveness(&["server"]).tolerating(params::spare_members),
        Dependency::liveness(&["mongod", "config", "router"]),
    ],
    failure_timeout: &["election"],
    timers: &["silence", "heartbeat"],
    actions: &[HarmfulAction::new(RESYNC.id, Harm::Wipes)],
    heartbeat: Some("heartbeat"),
    ..FaultModel::DEFAULT
};

const RESYNC: ActionKind = ActionKind::on_roles("resync", &["server", "mongod", "config"]);
const INITIATE: ActionKind = ActionKind::on_roles("initiate", &["server", "mongod", "config"]);

/// A replica set.
pub static MONGODB: Algorithm = Algorithm {
    id: "mongodb",
    semantics: 4,
    other_patterns: &[LEADER_ELECTION],
    nodes: netsplit_parts::ranges::MONGODB_NODES,
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    leader: netsplit_parts::record::Leader::Marked("server"),
    presets: params::PRESETS,
    operations: &[Object::CAS_REGISTERS],
    messages: &concat_kinds::<{ REQUESTS.len() + Mongo::KINDS.len() }>(&[REQUESTS, Mongo::KINDS]),
    series: view::Measured::SERIES,
    lanes: &["primaries"],
    actions: &[ActionKind::on_system("step_down"), ActionKind::on_server("step_up"), RESYNC, INITIATE],
    promises: params::promises,
    invariants: &[Invariant::equivalent_to("reads_stay", "reads_stay").needs(Needs::Read)],
    warnings: |setup| operator::warnings(&replica_set(setup), &Config::of(&setup.settings)),
    node_params: &[NodeParams::all("server")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// Drivers read from members whose round-trip time is within this window of the fastest (`localThresholdMS`).
const LOCAL_THRESHOLD: Nanos = 15 * MILLISECOND;

/// How long a driver waits for a suitable server (`serverSelectionTimeoutMS`).
const SELECTION_TIMEOUT: Nanos = 30 * SECOND;

fn member_name(node: NodeId) -> String {
    format!("n{}", node.0 + 1)
}

fn replica_set(setup: &Setup) -> ReplicaSet {
    let member_config = |node: NodeId| {
        let config = Config::of(setup.settings_of(&member_name(node)));
        let (votes, arbiter) = (config.member != Member::NonVoting, config.member == Member::Arbiter);
        let priority = if config.member == Member::Voter { config.priority } else { 0 };
        MemberConfig { node, priority, votes, arbiter }
    };
    ReplicaSet((0..setup.nodes).map(NodeId).map(member_config).collect())
}

/// Creates the set's members, which occupy the first node ids.
fn members(setup: &Setup) -> Vec<(NodeMeta, Server)> {
    let set = Arc::new(replica_set(setup));
    let member = |node: NodeId| {
        let name = member_name(node);
        let config = Config::of(setup.settings_of(&name));
        let mut meta = setup.meta(name, 0);
        (meta.workers, meta.sync_time) = (1, config.sync.clone());
        // A connection times out together with its heartbeat.
        meta.keepalive_timeouts = vec![KeepaliveTimeout { peer_role: 0, timeout: config.silence }];
        let mut server = Server::new(node, Arc::new(config), Arc::clone(&set));
        server.preferred = Preferred::of(&setup.settings);
        (meta, server)
    };
    (0..setup.nodes).map(NodeId).map(member).collect()
}

/// Builds the cluster with its concrete type, so that tests can inspect the members.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let servers = members(setup);
    let data_members = servers.iter().filter(|(_, server)| !server.arbiter()).map(|(_, server)| server.id);
    let targets: Vec<NodeId> = data_members.collect();
    let config = Config::of(&setup.settings);
    let mut clients = ClientConfig::new(setup.workload.clone(), targets.clone(), Route::Leader)
        .with_objects(MONGODB.operations);
    clients.selection_timeout = SELECTION_TIMEOUT;
    let preferred = Preferred::of(&setup.settings);
    if config.read_preference != Preference::Primary || preferred.is_some() {
        clients.first_target = replica_set(setup).initial_primary();
        let includes_primary =
            config.read_preference == Preference::Nearest || preferred == Some(Preferred::Primary);
        let nearest = NearestServers::new(setup, setup.nodes, &targets, includes_primary, LOCAL_THRESHOLD);
        clients.readers =
            Some(Readers::Nearest(if preferred.is_some() { nearest.with_fallback() } else { nearest }));
    }
    hosted_cluster(setup, servers, clients, 1)
}
