//! The system that all balancing algorithms run in: clients, optional routers, balancers, backends with
//! queues, and an optional shared database. The algorithms differ only in the rule that picks a backend.
//!
//! A balancer sees only its own traffic and the messages that it receives. A request's service demand is
//! derived from the operation, so different rules face the same demands under the same traffic.

mod backend;
mod balancer;
pub(crate) mod declare;
mod message;
pub(crate) mod params;
mod rate;
mod router;
mod scene;
mod tier;
mod view;
pub(crate) mod waits;
mod watch;

use std::sync::Arc;

use netsplit_sim::core::{KeepaliveTimeout, NodeMeta};
use netsplit_sim::draw;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::{Cluster, NodeId};

use super::rule::Make;
use netsplit_parts::client::{ClientConfig, Route};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::record::Setup;

use backend::{Backend, BackendConfig};
pub use balancer::{Balancer, Ledger, Peer};
use balancer::{BalancerConfig, ServerOptions};
use params::{
    Abandoned, BackendSettings, BalancerSettings, Discipline, ResendSettings, Spread, TierSettings,
};
use router::{Router, RouterConfig};
pub use tier::Tier;

/// How long a backend's keepalive tolerates a silent database. Without it, a query that is lost in a power failure would block
/// its worker forever.
const DATABASE_KEEPALIVE: Nanos = 30 * SECOND;

/// Builds a cluster that uses this rule. The node order is balancers, backends (spares last), routers, the
/// database and clients.
pub fn cluster(setup: &Setup, rule: Make) -> Cluster<Hosted<Tier>> {
    cluster_with(setup, rule, false)
}

/// Like [`cluster`], but if `reports_idle` is set, backends report when they are idle.
pub fn cluster_with(setup: &Setup, rule: Make, reports_idle: bool) -> Cluster<Hosted<Tier>> {
    let settings = &setup.settings;
    let tiers = TierSettings::of(settings);
    let abandoned = BackendSettings::of(settings).abandoned;
    let balancer_count = tiers.balancers;
    let routers = tiers.routers;
    let backends = setup.nodes + setup.spares;
    let balancers: Arc<[NodeId]> = (0..balancer_count).map(NodeId).collect();
    let database = (tiers.databases > 0).then_some(NodeId(balancer_count + backends + routers));
    let first_client = balancer_count + backends + routers + u32::from(database.is_some());
    let clients = setup.workload.clients;
    let hash = |name: String| draw::mix(draw::hash_bytes(name.as_bytes()));
    let flows: Arc<Vec<u64>> = Arc::new((1..=clients).map(|n| hash(format!("c{n}"))).collect());
    let backend_name = |index: u32| format!("b{}", index + 1);
    let backups = setup.nodes.saturating_sub(BackendSettings::of(settings).backups).max(1)..setup.nodes;
    let overrides = |index: u32| {
        let own = BackendSettings::of(setup.settings_of(&backend_name(index)));
        BackendSettings { abandoned, backup: own.backup || backups.contains(&index), ..own }
    };
    let server_options =
        |index: u32| ServerOptions::new(setup.settings_of(&backend_name(index)), &overrides(index));
    let router_config = Arc::new(RouterConfig {
        balancers: Arc::clone(&balancers),
        maglev: tiers.spread == Spread::Maglev,
        check: tiers.front_check,
        flows: Arc::clone(&flows),
        first_client,
    });
    let config = Arc::new(BalancerConfig {
        settings: BalancerSettings::of(settings),
        tiers,
        abandoned,
        retries_non_idempotent: ResendSettings::of(settings).retry_non_idempotent,
        balancers: Arc::clone(&balancers),
        first: balancer_count,
        // A design whose service autoscales attaches the initial number of instances.
        present: settings.attachment().get(1).map_or(setup.nodes, |count| *count as u32),
        servers: (0..backends).map(server_options).collect(),
        flows,
        first_client,
        client_timeout: setup.workload.timeout,
        reports_limits: !settings.attachment().is_empty(),
    });
    let mut servers: Vec<(NodeMeta, Tier)> = Vec::new();
    for index in 0..balancer_count {
        let meta = setup.meta(format!("lb{}", index + 1), declare::BALANCER);
        servers.push((meta, Tier::Balancer(Balancer::new(Arc::clone(&config), rule(settings, backends)))));
    }
    for index in 0..backends {
        let config = BackendConfig {
            settings: overrides(index),
            balancers: Arc::clone(&balancers),
            registers: index >= setup.nodes,
            reports_idle,
            database,
            is_database: false,
        };
        servers.push(worker(setup, backend_name(index), declare::BACKEND, config));
    }
    for index in 0..routers {
        let meta = setup.meta(format!("r{}", index + 1), declare::ROUTER);
        servers.push((meta, Tier::Router(Router::new(Arc::clone(&router_config)))));
    }
    if database.is_some() {
        let overrides = TierSettings::of(setup.settings_of("db1"));
        let database_settings = BackendSettings {
            service: overrides.database_service,
            workers: overrides.database_workers,
            queue_limit: 0,
            weight: 1,
            backups: 0,
            backup: false,
            discipline: Discipline::Queue,
            warm_up: 0,
            cold_factor: 1.0,
            shed_wait: 0,
            abandoned,
            error_from: 0,
            error_latency: 0,
        };
        let config = BackendConfig {
            settings: database_settings,
            balancers: Arc::default(),
            registers: false,
            reports_idle: false,
            database: None,
            is_database: true,
        };
        servers.push(worker(setup, "db1".to_owned(), declare::DATABASE, config));
    }
    let entry_points = if routers > 0 {
        (balancer_count + backends..balancer_count + backends + routers).map(NodeId).collect()
    } else {
        balancers.to_vec()
    };
    let clients = ClientConfig::new(setup.workload.clone(), entry_points, Route::Session);
    let mut clients = clients.with_objects(declare::BASE.operations);
    clients.sends_cancel = abandoned == Abandoned::Cancel;
    clients.sends_timeout = abandoned == Abandoned::Deadline;
    clients.accepts_relayed_reply = routers > 0;
    hosted_cluster(setup, servers, clients, declare::CLIENT)
}

fn worker(setup: &Setup, name: String, role: u8, config: BackendConfig) -> (NodeMeta, Tier) {
    let mut meta = setup.meta(name, role);
    meta.workers = config.settings.workers;
    meta.queue_limit = config.settings.queue_limit;
    meta.cores = if config.sharing() { config.settings.workers } else { 0 };
    meta.absent = config.registers;
    if config.database.is_some() {
        meta.keepalive_timeouts
            .push(KeepaliveTimeout { peer_role: declare::DATABASE, timeout: DATABASE_KEEPALIVE });
    }
    (meta, Tier::Backend(Backend::new(Arc::new(config))))
}
