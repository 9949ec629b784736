//! Redis Cluster. Keys hash to 16,384 slots, which are divided among masters that replicate asynchronously.
//! Nodes detect failures by gossip, and the masters elect a replica to replace a failed master.
//!
//! - **Writes** (`serve`, `replicate`): the master of the key's slot executes the write, replies and sends it
//!   to its replicas. It does not wait for them unless the client uses WAIT. Any other server replies MOVED
//!   with the owner that it knows. With `min-replicas-to-write`, a master that has too few good replicas
//!   replies NOREPLICAS (`good_replicas`).
//! - **Clients** fetch the whole slot map when they start, and again after MOVED, CLUSTERDOWN, a reset connection
//!   or a timeout, as Jedis (`ClusterCommandExecutor`) and redis-py (`cluster.py`) do between them.
//! - **Failover** (`bus`, `failover`): each server pings one other every second, and any that it has not
//!   heard from for half the node timeout. A node that does not answer within the node timeout is flagged
//!   PFAIL, and becomes FAIL once a majority of the masters reports it. Each of its replicas waits 0.5 s to 1
//!   s, plus 1 s for every replica with newer data, and then requests votes. A master votes once per epoch.
//!   The winner claims the slots with the new epoch, and nodes with an older configuration learn of it by
//!   PONG or UPDATE.
//! - **Resharding** (`migrate`, `operator`): redis-cli, running on a server's machine, marks a slot as
//!   IMPORTING on the target and MIGRATING on the source, and has the source send ten keys at a time. It then
//!   assigns the slot on the target, the source and the other masters, in that order. Meanwhile, the source
//!   replies ASK for keys that it does not have, and the target serves only clients that send ASKING.
//! - **Persistence** (`persist`): a server blocks while it syncs `nodes.conf`, or the append-only file (AOF)
//!   with `appendfsync always`. With the default, `appendonly no`, a server that crashes comes back empty.
//!
//! `fidelity.json` lists the sources, assumptions and omissions.

mod aliases;
mod backlog;
mod bus;
mod capabilities;
mod disk;
mod failover;
mod good_replicas;
mod message;
mod migrate;
mod narration;
mod operator;
mod params;
mod persist;
mod remedy;
mod replicate;
mod scene;
mod serve;
mod server;
mod slots;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{ActionKind, Layout};
use netsplit_sim::node::NodeId;

use capabilities::{CAPABILITIES, VOCABULARY};
use message::Redis;
use params::{Append, Config};
use server::{Server, State};
use slots::{Slots, Span};
use watch::Watch;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::keyhash::redis_slot;
use netsplit_parts::names;
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::record::{
    Algorithm, Hues, Invariant, LEADER_ELECTION, Leader, Needs, ProductName, REPLICATION, SHARDING,
    ServerCount, Setup, System,
};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&REDIS_CLUSTER],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// A master stays marked as failed for two node timeouts, even if it is reachable again
/// (`CLUSTER_FAIL_UNDO_TIME_MULT` in Redis's source).
static FAULT_MODEL: FaultModel = FaultModel {
    failure_timeout: &["timeout"],
    reply_timeout: Some("timeout"),
    size_limits: params::size_limits,
    ..FaultModel::DEFAULT
};

static REDIS_CLUSTER: Algorithm = Algorithm {
    id: "redis_cluster",
    semantics: 5,
    pattern: SHARDING,
    other_patterns: &[REPLICATION, LEADER_ELECTION],
    nodes: ServerCount { min: 3, max: 30, default: 6 },
    spares: 2,
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    products: &[ProductName { name: "redis", preset: None }],
    leader: Leader::OfKey,
    messages: &concat_kinds::<{ REQUESTS.len() + Redis::KINDS.len() }>(&[REQUESTS, Redis::KINDS]),
    layout: Layout::Ring,
    hues: Hues::Shards,
    series: view::Measured::SERIES,
    lanes: &["masters"],
    actions: &[
        ActionKind::on_system("add_node"),
        ActionKind::on_server("reshard"),
        ActionKind::on_server("drain"),
        ActionKind::on_server(remedy::FORCE_FAILOVER),
        ActionKind::on_server(remedy::FIX_SLOTS),
    ],
    promises: params::promises,
    warnings: params::warnings,
    invariants: &[
        Invariant::equivalent_to("one_owner", "one_owner"),
        Invariant::equivalent_to("one_place", "one_place").needs(Needs::Write),
    ],
    caps: params::caps,
    node_params: &[NodeParams::only("server", "timeout validity service sync appendonly")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// The settings and initial layout, shared by all nodes.
#[derive(Debug)]
pub(crate) struct Plan {
    pub config: Config,
    /// The number of initial servers. The first `masters` of them are masters.
    pub first: u32,
    /// The number of initial masters.
    pub masters: u32,
    /// The total number of servers, including spares that may join.
    pub servers: u32,
}

impl Plan {
    fn slot_of(&self, key: u64) -> u16 {
        redis_slot(key_name(key, self.config.tags).as_bytes())
    }

    /// The initial slot assignment, as `redis-cli --cluster create` makes it.
    fn initial_slots(&self) -> Slots {
        let mut slots = Slots::none();
        let end =
            |master: u32| (f64::from(master + 1) * f64::from(slots::SLOTS) / f64::from(self.masters)).round();
        let mut from = 0;
        for master in 0..self.masters {
            let next = end(master) as u16;
            slots.set(Span { from, to: next - 1 }, Some(master));
            from = next;
        }
        slots
    }

    /// A server's initial master, if it starts as a replica.
    fn master_of(&self, server: u32) -> Option<u32> {
        (server >= self.masters && server < self.first).then(|| (server - self.masters) % self.masters)
    }
}

/// A key's name. With hash tags there are four groups of keys, each in one slot.
fn key_name(key: u64, tags: bool) -> String {
    if tags { format!("{{g{}}}:{}", key % 4, names::raw_key(key)) } else { names::raw_key(key) }
}

/// Names a key wherever its slot is shown. The slot comes from the name that the servers store, so that is included.
fn describe_key(key: u64, tags: bool) -> String {
    let name = names::format_key(key);
    let stored_name = key_name(key, tags);
    if stored_name.ends_with(&name) { stored_name } else { format!("{name} ({stored_name})") }
}

fn plain_slot(key: u64) -> u64 {
    redis_slot(key_name(key, false).as_bytes()).into()
}

fn tagged_slot(key: u64) -> u64 {
    redis_slot(key_name(key, true).as_bytes()).into()
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Timer {
    /// `clusterCron`, ten times a second.
    Cron,
    /// redis-cli's timeout for the command with this number.
    CommandTimeout(u64),
}

/// Builds the cluster with its concrete type, so that tests can inspect the servers.
fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let config = Config::of(&setup.settings);
    let masters = config.masters(setup.nodes);
    let plan = Arc::new(Plan { first: setup.nodes, masters, servers: setup.nodes + setup.spares, config });
    let mut nodes = Vec::new();
    for server in 0..plan.servers {
        let name = format!("n{}", server + 1);
        let plan = setup.config_of(&name, &plan, |own| Plan { config: Config::of(own), ..*plan });
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.absent = server >= plan.first;
        meta.sync_time = plan.config.sync.clone();
        nodes.push((meta, Server::new(plan, server)));
    }
    let targets = (0..plan.first).map(NodeId).collect();
    let mut clients = ClientConfig::new(setup.workload.clone(), targets, Route::SlotMap);
    clients.slot = if plan.config.tags { tagged_slot } else { plain_slot };
    clients.marks_asking = true;
    hosted_cluster(setup, nodes, clients, 1)
}

#[cfg(test)]
mod tests;
