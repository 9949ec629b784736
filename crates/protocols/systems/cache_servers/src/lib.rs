//! Cache servers before a database: each client knows the list of servers and computes which of them has a key.
//!
//! The placement functions are those of [`netsplit_parts::placement`]. A client can eject a server after 2 failures in a row, for 30 s.
//!
//! - A read asks a cache server, and the database where that has nothing; then the client sets the value there. With a lease, which
//!   came with the miss, it may do so only if nobody has deleted the key meanwhile.
//! - A write goes to the database. When that has it on disk, the client deletes the key at its cache servers, waits for their
//!   answers, and is done.
//! - A server that joins or leaves tells all clients. They compute anew who has which key, each at its own moment, and look for keys
//!   that are elsewhere now in vain. With a warm-up they ask the server that had them before, and copy.
//!
//! Only the database is authoritative, so moving keys causes misses but loses no data.
//!
//! `fidelity.json` lists the sources, assumptions and omissions.

mod cache;
mod database;
mod library;
mod message;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::declare::{ActionKind, Aspect, Condition, Layout, NodeRole, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, Simulation};

pub use cache::Cache;
pub use database::{Database, Disk, Written};
pub use library::Library;
pub use message::Cached;
pub use watch::Watch;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, duration, switch};
use netsplit_parts::hashing::ring_position;
use netsplit_parts::host::{Envelope, Hosted, library_cluster};
use netsplit_parts::names;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::placement::{Placement, Strategy};
use netsplit_parts::record::{Algorithm, Hues, Invariant, SHARDING, Setup};
use netsplit_parts::{parameters, roles};

/// What the registry has of this folder.
pub static RECORDS: &[&Algorithm] = &[&CACHE_SERVERS];

/// Cache servers.
pub static CACHE_SERVERS: Algorithm = Algorithm {
    id: "cache_servers",
    semantics: 2,
    pattern: SHARDING,
    nodes: (1, 20, 4),
    spares: 8,
    params: Config::TABLE,
    roles: &[
        NodeRole { id: "cache", prefix: "n", tier: 2, client: false },
        NodeRole { id: "database", prefix: "d", tier: 1, client: false },
        CLIENT,
    ],
    messages: &concat_kinds::<{ REQUESTS.len() + Cached::KINDS.len() }>(&[REQUESTS, Cached::KINDS]),
    layout: Layout::Ring,
    hues: Hues::Shards,
    series: view::Measured::SERIES,
    actions: &[
        ActionKind { id: "add_node", label: "", on_node: false },
        ActionKind { id: "decommission", label: "", on_node: true },
    ],
    promises,
    invariants: &[Invariant::equivalent_to("fresh", "no_old_value")],
    build: |setup| Box::new(cluster(setup)) as Box<dyn Simulation>,
    ..Algorithm::DEFAULTS
};

parameters! {
    /// Settings of all nodes.
    pub struct Config {
        placement: Strategy = Strategy::OPTION,
        virtual_nodes: u32 = count(32, 1, 1000),
        copies: u32 = count(1, 1, 5),
        warm_up: bool = switch(false),
        leases: bool = switch(true),
        eject: bool = switch(false),
        silence: Nanos = duration(400 * MILLISECOND, MILLISECOND, 60 * SECOND),
        query: Nanos = duration(5 * MILLISECOND, 0, 10 * SECOND).in_group("database"),
        connections: u32 = count(1, 1, 1000).in_group("database"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
    }
}

/// What all nodes know from the start.
#[derive(Debug)]
pub struct Plan {
    /// Settings.
    pub config: Config,
    /// The database.
    pub database: NodeId,
    /// All cache servers: first those that are there, then those that may join.
    pub caches: Vec<NodeId>,
    /// How many are there from the start.
    pub first: usize,
    /// All clients.
    pub clients: Vec<NodeId>,
    /// Keys that the workload asks for.
    pub keys: u64,
    /// Who has what at first.
    pub placing: Arc<Placement>,
}

impl Plan {
    /// Keys on these servers.
    fn placing(&self, servers: &[u32]) -> Placement {
        placing(&self.config, servers)
    }

    /// The cache servers that are there from the start.
    fn there(&self) -> impl Iterator<Item = u32> {
        self.caches.iter().take(self.first).map(|cache| cache.0)
    }
}

/// A cache server's node number is its own number: the database comes first.
fn placing(config: &Config, servers: &[u32]) -> Placement {
    Placement::new(config.placement, servers, config.virtual_nodes, |server| format!("n{server}"))
}

/// The hash of a key's name.
fn hash(key: u64) -> u64 {
    ring_position(&names::format_key(key))
}

/// Timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Nothing came of this step of an operation.
    Silent(u64, u64),
    /// A server that was left out gets another chance.
    Back(u32),
}

roles! {
    /// A node.
    pub enum Member(message: Envelope<Cached>, timer: Timer, disk: Disk, watch: Watch) {
        /// Has values in its memory.
        cache: Cache(Cache),
        /// Has all values.
        database: Database(Database),
        /// A client's part.
        library: Library(Library),
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let never = |id, aspect| Promise { id, aspect, promised: false, assuming: &[], sentence: "" };
    vec![
        never("linearizable", Aspect::Consistency),
        Promise {
            promised: config.leases && !config.warm_up,
            // A miss is filled from the database, which is the authoritative copy ("Scaling Memcache at Facebook", section 2).
            assuming: &[Condition::NoDiskLost],
            sentence: match (config.leases, config.warm_up) {
                (false, _) => "fresh-without-leases",
                (_, true) => "fresh-with-copies",
                _ => "",
            },
            ..never("fresh", Aspect::Consistency)
        },
        Promise {
            promised: true,
            assuming: &[Condition::NoDiskLost],
            ..never("durable", Aspect::Durability)
        },
        never("live", Aspect::Liveness),
    ]
}

/// The cluster itself, for tests that look into nodes.
#[must_use]
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let config = Config::of(&setup.settings);
    let caches: Vec<NodeId> = (1..=setup.nodes + setup.spares).map(NodeId).collect();
    let clients = (0..setup.workload.clients).map(|client| NodeId(1 + caches.len() as u32 + client));
    let there: Vec<u32> = (1..=setup.nodes).collect();
    let plan = Arc::new(Plan {
        placing: Arc::new(placing(&config, &there)),
        database: NodeId(0),
        first: setup.nodes as usize,
        clients: clients.collect(),
        keys: setup.workload.keys,
        caches,
        config,
    });
    let meta = |name: String, role: u8| {
        let mut meta = setup.meta(name, role);
        (meta.workers, meta.sync) = (1, plan.config.sync.clone());
        meta
    };
    let mut database = meta("d1".to_owned(), 1);
    database.workers = plan.config.connections;
    let mut nodes = vec![(database, Member::Database(Database::new(Arc::clone(&plan))))];
    for (at, cache) in plan.caches.iter().enumerate() {
        let mut meta = meta(format!("n{}", cache.0), 0);
        meta.absent = at >= plan.first;
        nodes.push((meta, Member::Cache(Cache::new(Arc::clone(&plan), *cache))));
    }
    let mut clients = ClientConfig::new(setup.workload.clone(), plan.caches.clone(), Route::Own);
    (clients.careful, clients.tells_patience) = (true, true);
    library_cluster(setup, nodes, clients, 2, || Member::Library(Library::new(Arc::clone(&plan))))
}

#[cfg(test)]
mod tests;
