//! A sharded MongoDB cluster: routers (mongos), shards that are replica sets, and config servers that store
//! the routing table and run the balancer.
//!
//! The replica sets come from the parent module. Sources, assumptions and omissions are in `fidelity.json`.
//!
//! - **Requests** (`router`, `shard`). A router uses its cached routing table to pick a shard, and attaches
//!   the shard version. The shard compares major versions. If its own is older, it refreshes from the config
//!   servers. If the router's is older, it answers `StaleConfig`, and the router refreshes and retries.
//! - **Migrations** (`config_server`, `donor`, `recipient`). Every 10 s the balancer compares the shards'
//!   data sizes. If two differ by three times the range size of 128 MB, it moves one range, split to that
//!   size. The donor and the recipient each record the migration with a majority write. The recipient clones
//!   the documents and then fetches later changes, while the donor polls its progress. The donor then blocks
//!   writes, lets the recipient fetch the rest, blocks reads, and asks the config servers to commit. Both
//!   shards resume once they have the new routing table. The donor deletes its orphaned documents 15 minutes
//!   later.
//! - **Failover during a migration.** The donor's new primary makes the config servers reject any commit that
//!   is still in flight, learns whether the range has moved, and completes or aborts the migration. The
//!   recipient's new primary knows only that a migration was running, so the donor aborts it and the copies
//!   are deleted.

mod aliases;
mod calls;
mod config_server;
mod data;
mod donor;
mod member;
mod message;
pub(crate) mod narration;
mod recipient;
mod router;
pub(crate) mod routing_table;
mod scene;
mod shard;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::core::{KeepaliveTimeout, NodeMeta};
use netsplit_sim::declare::{NodeRole, Promise, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

pub use config_server::ConfigServer;
pub(crate) use donor::Phase;
pub use message::{Command, Response, Sharded};
pub(crate) use recipient::Stage;
pub use router::Router;
pub use routing_table::{Chunk, KeyPosition, Move, RoutingTable, Version};
pub use shard::Shard;
pub use watch::Watch;

use super::disk::Disk;
use super::params::{ReadConcern, WriteConcern};
use super::server::{self, Server};
use super::set::{MemberConfig, ReplicaSet};
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, duration, switch};
use netsplit_parts::elections::{DURABLE, LINEARIZABLE, LIVE};
use netsplit_parts::host::{Envelope, Hosted, hosted_cluster};
use netsplit_parts::keyhash::{Bson, mongodb_hashed};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, Cap, Hues, Invariant, Leader, Needs, SHARDING, ServerCount, Setup, Start,
};
use netsplit_parts::{build_on_demand, choices, parameters, roles};

pub static SHARDED: Algorithm = Algorithm {
    id: "mongodb_sharded",
    semantics: 5,
    pattern: SHARDING,
    nodes: ServerCount { min: 1, max: 15, default: 6 },
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    leader: Leader::OfKey,
    roles: &[
        NodeRole { id: "mongod", prefix: "n", tier: 2, client: false },
        NodeRole { id: "config", prefix: "cfg", tier: 0, client: false },
        NodeRole { id: "router", prefix: "m", tier: 1, client: false },
        CLIENT,
    ],
    operations: &[Object::DELETABLE_REGISTERS],
    messages: &concat_kinds::<{ REQUESTS.len() + Sharded::KINDS.len() }>(&[REQUESTS, Sharded::KINDS]),
    hues: Hues::Shards,
    start: Start {
        rate: 0.0,
        params: &[
            ("shard_key", Value::Choice("hashed")),
            // In a closed loop, all clients would soon wait for a failed shard, and the others would seem to be down too.
            ("/workload/mode", Value::Choice("open")),
            ("/workload/rate", Value::Real(40.0)),
            // A figure keeps the usual traffic of figures.
            ("figure/workload/mode", Value::Choice("closed")),
            ("figure/workload/think", Value::Duration(300 * MILLISECOND)),
            ("figure/workload/read_share", Value::Real(0.25)),
            ("figure/workload/rate", Value::Real(100.0)),
        ],
    },
    series: view::Measured::SERIES,
    actions: &[super::RESYNC, super::INITIATE],
    promises,
    invariants: &[
        Invariant::implied_by("linearizable", "one_owner"),
        Invariant::implied_by("durable", "moved_whole"),
        // A write that a migration leaves behind is still in the donor's oplog, so only the invariant notices the loss.
        Invariant::equivalent_to("durable", "moved_whole").needs(Needs::Write),
    ],
    warnings,
    caps: |setup| vec![Cap::last_shard("members", setup)],
    node_params: &[
        NodeParams::only("mongod", "service sync"),
        NodeParams::only("config", "service sync"),
        NodeParams::only("router", "service"),
    ],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    /// Settings of the cluster.
    pub(crate) struct Config {
        members: u32 = count(3, 1, 7),
        configs: u32 = count(3, 1, 7),
        routers: u32 = count(2, 1, 10),
        shard_key: ShardKey = ShardKey::OPTION.in_group("keys"),
        rising: bool = switch(false).in_group("keys"),
        same: u64 = count(1, 1, 1000).in_group("keys"),
        balancer: bool = switch(true).in_group("moves"),
        range: u64 = count(128, 1, 1024).in_group("moves"),
        document: u64 = count(16, 1, 16).in_group("moves"),
        round: Nanos = duration(10 * SECOND, SECOND / 10, 3600 * SECOND).in_group("moves"),
        orphans: Nanos = duration(900 * SECOND, SECOND / 10, 36_000 * SECOND).in_group("moves"),
        write_concern: WriteConcern = WriteConcern::OPTION.in_group("concerns"),
        read_concern: ReadConcern = ReadConcern::OPTION.in_group("concerns"),
        election: Nanos = duration(10 * SECOND, SECOND / 100, 3600 * SECOND).in_group("elections"),
        heartbeat: Nanos = duration(2 * SECOND, SECOND / 1000, 3600 * SECOND).in_group("elections"),
        silence: Nanos = duration(10 * SECOND, SECOND / 100, 3600 * SECOND).in_group("elections"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The shard key, which determines a document's range.
    pub(crate) enum ShardKey {
        /// The document's key.
        Ranged = "ranged",
        /// A hash of the document's key.
        Hashed = "hashed",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// No bug.
        Nothing = "none",
        /// The donor commits the migration before cloning is complete.
        CommitsBeforeCloning = "early",
        /// A shard serves requests without checking the router's shard version.
        NoShardVersionCheck = "no_version",
        /// A split is off by one, so the remainder's first key goes to the migrated range.
        SplitOffByOne = "boundary",
        /// A range migrates to two shards at the same time.
        ConcurrentMigrations = "two_moves",
        /// Deletes during cloning are not sent to the recipient.
        DeletesNotTransferred = "deletes",
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A timer of the embedded replica set member.
    Member(server::Timer),
    RetryCall(u64),
    /// The donor polls the recipient's progress.
    Poll(u8),
    /// The recipient asks for more changes.
    TransferMods,
    /// Orphaned documents are due for deletion.
    RangeDeletion,
    BalancerRound,
    /// An extra balancer round is due after a migration.
    ExtraBalancerRound,
    /// A router retries a request.
    Resend(u64),
}

roles! {
    /// A node of the cluster.
    pub enum Member(message: Envelope<Sharded>, timer: Timer, disk: Disk, watch: Watch) {
        /// A shard member, which stores documents.
        shard: Shard(Shard) boxed,
        /// A config server, which stores the routing table.
        config_server: ConfigServer(ConfigServer) boxed,
        /// A router, which forwards requests.
        router: Router(Router),
    }
}

/// The cluster's topology, which all nodes share.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    pub config: Config,
    /// The members of each shard, followed by the config servers.
    pub sets: Vec<Vec<NodeId>>,
    pub routers: Vec<NodeId>,
}

impl Plan {
    fn shards(&self) -> usize {
        self.sets.len() - 1
    }

    /// The index of the config servers' replica set.
    fn config_set(&self) -> u8 {
        self.shards() as u8
    }

    fn set_of(&self, node: NodeId) -> Option<u8> {
        self.sets.iter().position(|set| set.contains(&node)).map(|set| set as u8)
    }

    fn nodes_outside(&self, set: u8) -> Vec<NodeId> {
        let sets = (0u8..).zip(&self.sets).filter(|(other, _)| *other != set);
        sets.flat_map(|(_, nodes)| nodes).chain(&self.routers).copied().collect()
    }

    /// A key's position in the shard key space.
    fn position_of(&self, key: u64) -> KeyPosition {
        match self.config.shard_key {
            ShardKey::Ranged => {
                (key / self.config.same).min(u64::from(routing_table::KEY_SPACE_END) - 1) as KeyPosition
            }
            ShardKey::Hashed => {
                let hash = mongodb_hashed(Bson::Number(key as i64)) as u64 ^ 1 << 63;
                (hash >> 40) as KeyPosition
            }
        }
    }

    /// The number of documents in a full range.
    fn documents_per_range(&self) -> u64 {
        (self.config.range / self.config.document).max(1)
    }

    /// The number of documents in one 16 MB message.
    fn documents_per_batch(&self) -> usize {
        (16 / self.config.document).max(1) as usize
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let majority = config.write_concern == WriteConcern::Majority;
    let linearizable = majority && config.read_concern == ReadConcern::Linearizable;
    vec![
        Promise {
            promised: linearizable,
            sentence: if linearizable { "" } else { "linearizable-weaker" },
            ..LINEARIZABLE
        },
        Promise { promised: majority, sentence: if majority { "" } else { "durable-number" }, ..DURABLE },
        LIVE,
    ]
}

fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let smallest_shard = ((setup.nodes - 1) % config.members + 1) as usize;
    match config.write_concern.number() {
        Some(needed) if needed > smallest_shard => {
            vec![Text::new("mongodb-warning-write-concern").with("w", needed as u64)]
        }
        _ => Vec::new(),
    }
}

/// Builds the cluster with its concrete type, so that tests can inspect the nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let config = Config::of(&setup.settings);
    let defaults = super::Config::of(&Settings::defaults(super::Config::TABLE));
    let mongod = Arc::new(super::Config {
        write_concern: config.write_concern,
        read_concern: config.read_concern,
        election: config.election,
        heartbeat: config.heartbeat,
        silence: config.silence,
        ..defaults
    });
    let node_ids: Vec<NodeId> = (0..setup.nodes + config.configs + config.routers).map(NodeId).collect();
    let (members, others) = node_ids.split_at(setup.nodes as usize);
    let (configs, routers) = others.split_at(config.configs as usize);
    let sets = members.chunks(config.members as usize).chain([configs]).map(<[NodeId]>::to_vec).collect();
    let plan = Arc::new(Plan { config, sets, routers: routers.to_vec() });
    let machine = |name: String, role: u8| {
        let plan =
            setup.config_of(&name, &plan, |own| Plan { config: Config::of(own), ..Plan::clone(&plan) });
        (meta(setup, &plan, name, role), plan)
    };
    let mut nodes = Vec::new();
    for (index, set) in plan.sets.iter().enumerate() {
        let member_config =
            |node: &NodeId| MemberConfig { node: *node, priority: 1, votes: true, arbiter: false };
        let replica_set = Arc::new(ReplicaSet(set.iter().map(member_config).collect()));
        for node in set {
            let server = Server::new(*node, Arc::clone(&mongod), Arc::clone(&replica_set));
            if index < plan.shards() {
                let (meta, plan) = machine(format!("n{}", node.0 + 1), 0);
                nodes.push((meta, Member::Shard(Box::new(Shard::new(plan, index as u8, server)))));
            } else {
                let (meta, plan) = machine(format!("cfg{}", node.0 + 1 - setup.nodes), 1);
                nodes.push((meta, Member::ConfigServer(Box::new(ConfigServer::new(plan, server)))));
            }
        }
    }
    for index in 0..plan.routers.len() {
        let (meta, plan) = machine(format!("m{}", index + 1), 2);
        nodes.push((meta, Member::Router(Router::new(plan))));
    }
    let mut clients = ClientConfig::new(setup.workload.clone(), plan.routers.clone(), Route::Leader)
        .with_objects(SHARDED.operations);
    (clients.gives_up_on_unknown_write, clients.sends_timeout, clients.has_rising_keys) =
        (true, true, plan.config.rising);
    clients.selection_timeout = super::SELECTION_TIMEOUT;
    hosted_cluster(setup, nodes, clients, 3)
}

fn meta(setup: &Setup, plan: &Plan, name: String, role: u8) -> NodeMeta {
    let mut meta = setup.meta(name, role);
    (meta.workers, meta.sync_time) = (1, plan.config.sync.clone());
    // A connection times out together with its heartbeat.
    meta.keepalive_timeouts =
        [0, 1, 2].map(|role| KeepaliveTimeout { peer_role: role, timeout: plan.config.silence }).to_vec();
    meta
}
