//! Look-aside cache servers in front of a database. Each client has the server list and hashes a key to find
//! its server.
//!
//! The placement schemes are in [`netsplit_parts::placement`]. A client can eject a server for a while after
//! consecutive failures, with the defaults of twemproxy.
//!
//! - A read asks a cache server. On a miss, the client queries the database and stores the value in the
//!   cache. With leases, the store succeeds only if the key has not been invalidated since the miss.
//! - A write goes to the database. Once it is durable, the client deletes the key from its cache servers and
//!   waits for their acknowledgments.
//! - A server that joins or leaves notifies all clients. Each client rehashes when it gets the message, and
//!   keys that moved become misses. With warm-up, a client copies such a value from its previous server.
//!
//! Only the database is authoritative, so moving keys causes misses but loses no data.
//!
//! `fidelity.json` lists the sources, assumptions and omissions.

mod cache;
mod capabilities;
mod database;
mod library;
mod message;
mod moved_keys;
mod narration;
mod scene;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{ActionKind, Aspect, Condition, Layout, NodeRole, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

pub use cache::Cache;
use capabilities::{CAPABILITIES, VOCABULARY};
pub use database::{Database, Disk, Written};
pub use library::Library;
pub use message::Cached;
pub use watch::Watch;

use netsplit_parts::aliases::{Alias, alias};
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, duration, switch};
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::host::{Envelope, Hosted, library_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::placement::{Placement, Strategy};
use netsplit_parts::record::{Algorithm, Cap, Hues, Invariant, Needs, SHARDING, ServerCount, Setup, System};
use netsplit_parts::{build_on_demand, parameters, roles};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&CACHE_SERVERS],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Only the database stores anything that must survive.
static FAULT_MODEL: FaultModel =
    FaultModel { dependencies: &[Dependency::disks(&["database"])], ..FaultModel::DEFAULT };

/// Client-sharded cache servers in front of a database.
pub static CACHE_SERVERS: Algorithm = Algorithm {
    id: "cache_servers",
    semantics: 3,
    pattern: SHARDING,
    nodes: ServerCount { min: 1, max: 20, default: 4 },
    spares: 8,
    params: Config::TABLE,
    aliases: ALIASES,
    roles: &[
        NodeRole { id: "cache", prefix: "n", tier: 2, client: false },
        NodeRole { id: "database", prefix: "d", tier: 1, client: false },
        CLIENT,
    ],
    messages: &concat_kinds::<{ REQUESTS.len() + Cached::KINDS.len() }>(&[REQUESTS, Cached::KINDS]),
    layout: Layout::Ring,
    hues: Hues::Shards,
    series: view::Measured::SERIES,
    actions: &[ActionKind::on_system("add_node"), ActionKind::on_roles("decommission", &["cache"])],
    promises,
    invariants: &[Invariant::equivalent_to("fresh", "no_old_value").needs(Needs::ReadAndWrite)],
    caps: |setup| vec![Cap::new("copies", setup.nodes)],
    node_params: &[
        NodeParams::only("cache", "service"),
        NodeParams::only("database", "query connections sync"),
    ],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// The keys of a pool in twemproxy.
pub const DIRECTIVES: &str = include_str!("../directives.json");

/// The names of these settings in twemproxy.
const ALIASES: &[Alias] = &[
    alias("auto_eject_hosts", "eject"),
    alias("server_failure_limit", "failure_limit"),
    alias("server_retry_timeout", "retry_timeout").unit("ms"),
];

parameters! {
    pub(crate) struct Config {
        placement: Strategy = Strategy::OPTION,
        virtual_nodes: u32 = count(32, 1, 1000),
        copies: u32 = count(1, 1, 5),
        rising: bool = switch(false),
        warm_up: bool = switch(false),
        leases: bool = switch(true),
        eject: bool = switch(false),
        failure_limit: u32 = count(2, 1, 1000),
        retry_timeout: Nanos = duration(30 * SECOND, MILLISECOND, 3600 * SECOND),
        silence: Nanos = duration(400 * MILLISECOND, MILLISECOND, 60 * SECOND),
        query: Nanos = duration(5 * MILLISECOND, 0, 10 * SECOND).in_group("database"),
        connections: u32 = count(1, 1, 1000).in_group("database"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
    }
}

/// The static configuration that all nodes share.
#[derive(Clone, Debug)]
pub(crate) struct SharedConfig {
    pub config: Config,
    pub database: NodeId,
    /// All cache servers: the initial ones, followed by the spares.
    pub caches: Vec<NodeId>,
    /// The number of initial cache servers.
    pub initial_count: usize,
    pub clients: Vec<NodeId>,
    /// The number of keys in the workload.
    pub keys: u64,
    /// The initial placement of keys.
    pub placement: Arc<Placement>,
}

impl SharedConfig {
    /// Computes the placement of keys on these servers.
    fn placement(&self, servers: &[u32]) -> Placement {
        placement(&self.config, servers, self.keys, self.initial_count as u32)
    }

    /// The node ids of the initial cache servers.
    fn initial_caches(&self) -> impl Iterator<Item = u32> {
        self.caches.iter().take(self.initial_count).map(|cache| cache.0)
    }
}

/// Computes a placement. The database is node 0, so the cache server with node id 1 is n1.
fn placement(config: &Config, servers: &[u32], key_count: u64, initial_count: u32) -> Placement {
    Placement::new(config.placement, servers, config.virtual_nodes, |server| format!("n{server}"))
        .with_ranges(key_count, initial_count)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A cache request has timed out. The fields are the operation and its step.
    CacheTimeout(u64, u64),
    /// This server's ejection has expired.
    EjectionExpired(u32),
}

roles! {
    /// A cache server, the database or a client library.
    pub enum Member(message: Envelope<Cached>, timer: Timer, disk: Disk, watch: Watch) {
        /// A cache server.
        cache: Cache(Cache),
        database: Database(Database),
        /// The caching library inside a client.
        library: Library(Library),
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    vec![
        Promise::not_promised("linearizable", Aspect::Consistency),
        Promise {
            promised: config.leases && !config.warm_up,
            // A miss is filled from the database, which is the authoritative copy ("Scaling Memcache at Facebook", section 2).
            assuming: &[Condition::NoDiskLost],
            sentence: match (config.leases, config.warm_up) {
                (false, _) => "fresh-without-leases",
                (_, true) => "fresh-with-copies",
                _ => "",
            },
            ..Promise::not_promised("fresh", Aspect::Consistency)
        },
        Promise::new("durable", Aspect::Durability, &[Condition::NoDiskLost]),
        Promise::not_promised("live", Aspect::Liveness),
    ]
}

/// Builds the cluster with its concrete type, so that tests can inspect nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let config = Config::of(&setup.settings);
    let caches: Vec<NodeId> = (1..=setup.nodes + setup.spares).map(NodeId).collect();
    let clients = (0..setup.workload.clients).map(|client| NodeId(1 + caches.len() as u32 + client));
    let initial_caches: Vec<u32> = (1..=setup.nodes).collect();
    let shared = Arc::new(SharedConfig {
        placement: Arc::new(placement(&config, &initial_caches, setup.workload.keys, setup.nodes)),
        database: NodeId(0),
        initial_count: setup.nodes as usize,
        clients: clients.collect(),
        keys: setup.workload.keys,
        caches,
        config,
    });
    let machine = |name: String, role: u8| {
        let own = setup.config_of(&name, &shared, |own| SharedConfig {
            config: Config::of(own),
            ..SharedConfig::clone(&shared)
        });
        let mut meta = setup.meta(name, role);
        meta.workers = 1;
        meta.sync_time = own.config.sync.clone();
        (meta, own)
    };
    let (mut database, own) = machine("d1".to_owned(), 1);
    database.workers = own.config.connections;
    let mut nodes = vec![(database, Member::Database(Database::new(own)))];
    for (index, cache) in shared.caches.iter().enumerate() {
        let (mut meta, own) = machine(format!("n{}", cache.0), 0);
        meta.absent = index >= shared.initial_count;
        nodes.push((meta, Member::Cache(Cache::new(own, *cache))));
    }
    let mut clients = ClientConfig::new(setup.workload.clone(), shared.caches.clone(), Route::Library);
    clients.gives_up_on_unknown_write = true;
    clients.sends_timeout = true;
    clients.has_rising_keys = shared.config.rising;
    library_cluster(setup, nodes, clients, 2, || Member::Library(Library::new(Arc::clone(&shared))))
}

#[cfg(test)]
mod tests;
