//! The system that all balancing algorithms run in: clients, optional routers, balancers, backends with
//! queues, and an optional shared database. The algorithms differ only in the rule that picks a backend.
//!
//! A balancer sees only its own traffic and the messages that it receives. A request's service demand is
//! derived from the operation, so different rules face the same demands under the same traffic.

mod backend;
mod balancer;
pub mod declare;
mod message;
pub mod params;
mod rate;
mod router;
mod scene;
mod tier;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::core::NodeMeta;
use netsplit_sim::draw;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::{Cluster, NodeId};

use super::rule::Make;
use netsplit_parts::client::{ClientConfig, Route};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::record::Setup;

use backend::{Backend, BackendConfig};
use balancer::BalancerConfig;
pub use balancer::{Balancer, Ledger, Peer};
use params::{Abandoned, Balancing, Discipline, Resending, Spread, Tiers, Working};
use router::{Router, RouterConfig};
pub use tier::Tier;

/// How long a backend's keepalive tolerates a silent database. Without it, a query that is lost in a power failure would block
/// its worker forever.
const DATABASE_KEEPALIVE: Nanos = 30 * SECOND;

/// Builds a cluster that uses this rule. The node order is balancers, backends (spares last), routers, the
/// database and clients.
#[must_use]
pub fn cluster(setup: &Setup, rule: Make) -> Cluster<Hosted<Tier>> {
    cluster_with(setup, rule, false)
}

/// Like [`cluster`], but if `tells_idle` is set, backends report when they are idle.
#[must_use]
pub fn cluster_with(setup: &Setup, rule: Make, tells_idle: bool) -> Cluster<Hosted<Tier>> {
    let settings = &setup.settings;
    let (tiers, abandoned) = (Tiers::of(settings), Working::of(settings).abandoned);
    let (fronts, routers) = (tiers.balancers, tiers.routers);
    let backends = setup.nodes + setup.spares;
    let balancers: Arc<[NodeId]> = (0..fronts).map(NodeId).collect();
    let database = (tiers.databases > 0).then_some(NodeId(fronts + backends + routers));
    let first_client = fronts + backends + routers + u32::from(database.is_some());
    let clients = setup.workload.clients;
    let hash = |name: String| draw::mix(draw::hash_bytes(name.as_bytes()));
    let flows: Arc<Vec<u64>> = Arc::new((1..=clients).map(|n| hash(format!("c{n}"))).collect());
    let backend_name = |at: u32| format!("b{}", at + 1);
    let own = |name: &str| Working { abandoned, ..Working::of(setup.settings_of(name)) };
    let front = Arc::new(RouterConfig {
        balancers: Arc::clone(&balancers),
        maglev: tiers.spread == Spread::Maglev,
        check: tiers.front_check,
        flows: Arc::clone(&flows),
        first_client,
    });
    let config = Arc::new(BalancerConfig {
        set: Balancing::of(settings),
        tiers,
        abandoned,
        retries_non_idempotent: Resending::of(settings).retry_non_idempotent,
        balancers: Arc::clone(&balancers),
        first: fronts,
        present: setup.nodes,
        weights: (0..backends).map(|at| own(&backend_name(at)).weight).collect(),
        flows,
        first_client,
        client_timeout: setup.workload.timeout,
        reports_limits: !settings.attachment().is_empty(),
    });
    let mut servers: Vec<(NodeMeta, Tier)> = Vec::new();
    for at in 0..fronts {
        let meta = setup.meta(format!("lb{}", at + 1), declare::BALANCER);
        servers.push((meta, Tier::Balancer(Balancer::new(Arc::clone(&config), rule(settings, backends)))));
    }
    for at in 0..backends {
        let config = BackendConfig {
            set: own(&backend_name(at)),
            balancers: Arc::clone(&balancers),
            registers: at >= setup.nodes,
            tells_idle,
            database,
            is_database: false,
        };
        servers.push(worker(setup, backend_name(at), declare::BACKEND, config));
    }
    for at in 0..routers {
        let meta = setup.meta(format!("r{}", at + 1), declare::ROUTER);
        servers.push((meta, Tier::Router(Router::new(Arc::clone(&front)))));
    }
    if database.is_some() {
        let own = Tiers::of(setup.settings_of("db1"));
        let set = Working {
            service: own.database_service,
            workers: own.database_workers,
            queue_limit: 0,
            weight: 1,
            discipline: Discipline::Queue,
            warm_up: 0,
            cold_factor: 1.0,
            shed_wait: 0,
            abandoned,
            error_from: 0,
            error_latency: 0,
        };
        let config = BackendConfig {
            set,
            balancers: Arc::default(),
            registers: false,
            tells_idle: false,
            database: None,
            is_database: true,
        };
        servers.push(worker(setup, "db1".to_owned(), declare::DATABASE, config));
    }
    let asked = if routers > 0 {
        (fronts + backends..fronts + backends + routers).map(NodeId).collect()
    } else {
        balancers.to_vec()
    };
    let clients = ClientConfig::new(setup.workload.clone(), asked, Route::Session);
    let mut clients = clients.with_objects(declare::BASE.operations);
    clients.cancels = abandoned == Abandoned::Cancel;
    clients.tells_patience = abandoned == Abandoned::Deadline;
    clients.relayed = routers > 0;
    hosted_cluster(setup, servers, clients, declare::CLIENT)
}

fn worker(setup: &Setup, name: String, role: u8, config: BackendConfig) -> (NodeMeta, Tier) {
    let mut meta = setup.meta(name, role);
    (meta.workers, meta.queue_limit) = (config.set.workers, config.set.queue_limit);
    meta.cores = if config.sharing() { config.set.workers } else { 0 };
    meta.absent = config.registers;
    if config.database.is_some() {
        meta.patience.push((declare::DATABASE, DATABASE_KEEPALIVE));
    }
    (meta, Tier::Backend(Backend::new(Arc::new(config))))
}
