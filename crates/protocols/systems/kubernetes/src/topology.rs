//! The cluster's nodes, and the facts about them that never change during a run.

use std::sync::Arc;

use netsplit_parts::client::{ClientConfig, Route};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::record::Setup;
use netsplit_sim::core::{KeepaliveTimeout, NodeMeta};
use netsplit_sim::declare::NodeRole;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::{Cluster, NodeId};

use crate::admin::Admin;
use crate::api::ApiServer;
use crate::bootstrap::Bootstrap;
use crate::client::CONNECTION_TIMEOUT;
use crate::controllers::ControllerManager;
use crate::database::Database;
use crate::etcd::{Contents, EtcdMember, Store};
use crate::member::Member;
use crate::objects::Objects;
use crate::params::{Config, DatabaseWrites};
use crate::scheduler::Scheduler;
use crate::service::ServiceEntry;
use crate::worker::Worker;

const fn role(id: &'static str, prefix: &'static str, tier: u8) -> NodeRole {
    NodeRole { id, prefix, tier, client: false }
}

pub(crate) const ROLES: &[NodeRole] = &[
    role("worker", "worker", 4),
    role("api_server", "api", 3),
    role("controller", "controller", 2),
    role("scheduler", "scheduler", 2),
    role("etcd_member", "etcd", 2),
    role("service", "service", 1),
    role("database", "db", 3),
    role("admin", "admin", 1),
    CLIENT,
];
// Indices into `ROLES`.
const WORKER: u8 = 0;
const API_SERVER: u8 = 1;
const CONTROLLER: u8 = 2;
const SCHEDULER: u8 = 3;
const ETCD: u8 = 4;
const SERVICE: u8 = 5;
const DATABASE: u8 = 6;
const ADMIN: u8 = 7;
const USER: u8 = 8;

/// How long the entry point waits for a pod if the users have no timeout.
const DEFAULT_REQUEST_TIMEOUT: Nanos = 60 * SECOND;
/// How long a connection to an etcd member may be silent.
const ETCD_KEEPALIVE: Nanos = 5 * SECOND;

#[derive(Debug)]
pub(crate) struct Topology {
    pub config: Config,
    pub api: NodeId,
    pub controller: NodeId,
    pub scheduler: NodeId,
    pub etcd: Vec<NodeId>,
    pub service: NodeId,
    pub database: NodeId,
    /// Whether the initial pods use the database. Otherwise its node is absent.
    pub has_database: bool,
    pub admin: NodeId,
    pub request_timeout: Nanos,
    /// The objects that exist when the run begins.
    pub initial: Objects,
    pub initial_store: Store,
    pub contents: Contents,
    names: Vec<String>,
}

impl Topology {
    pub(crate) fn workers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.api.0).map(NodeId)
    }

    pub(crate) fn name(&self, node: NodeId) -> &str {
        &self.names[node.index()]
    }
}

fn node_meta(setup: &Setup, role: u8, number: u32) -> NodeMeta {
    let mut meta = setup.meta(format!("{}{number}", ROLES[usize::from(role)].prefix), role);
    meta.keepalive_timeouts = vec![
        KeepaliveTimeout { peer_role: API_SERVER, timeout: CONNECTION_TIMEOUT },
        KeepaliveTimeout { peer_role: ETCD, timeout: ETCD_KEEPALIVE },
    ];
    // One thread keeps a stream's messages in order when the node's speed changes.
    meta.workers = if role == DATABASE { 0 } else { 1 };
    meta
}

pub(crate) fn build(setup: &Setup) -> Cluster<Hosted<Member>> {
    let config = Config::of(&setup.settings);
    let count = |role| match role {
        WORKER => setup.nodes,
        ETCD => config.etcd_members,
        _ => 1,
    };
    let mut metas: Vec<NodeMeta> = (WORKER..USER)
        .flat_map(|role| (1..=count(role)).map(move |number| node_meta(setup, role, number)))
        .collect();
    let first = |role| NodeId((WORKER..role).map(count).sum());
    let Bootstrap { objects, store, contents } =
        Bootstrap::run(setup, &config, &metas[..setup.nodes as usize]);
    let templates = objects.workloads.values().map(|workload| &workload.template);
    let probes = templates
        .flat_map(|template| [template.startup_probe, template.liveness_probe, template.readiness_probe]);
    let is_probed = probes.flatten().any(|probe| probe.checks_database);
    let has_database = config.database_writes != DatabaseWrites::Off || is_probed;
    metas[first(DATABASE).index()].absent = !has_database;
    let topology = Arc::new(Topology {
        api: first(API_SERVER),
        controller: first(CONTROLLER),
        scheduler: first(SCHEDULER),
        etcd: (first(ETCD).0..first(ETCD + 1).0).map(NodeId).collect(),
        service: first(SERVICE),
        database: first(DATABASE),
        has_database,
        admin: first(ADMIN),
        request_timeout: if setup.workload.timeout > 0 {
            setup.workload.timeout
        } else {
            DEFAULT_REQUEST_TIMEOUT
        },
        initial: objects,
        initial_store: store,
        contents,
        names: metas.iter().map(|meta| meta.name.clone()).collect(),
        config,
    });
    let nodes = (0..).map(NodeId).zip(metas).map(|(id, meta)| {
        let member = match meta.role {
            WORKER => {
                Member::Worker(Worker::new(id, &topology, Config::of(setup.settings_of(&meta.name))).into())
            }
            API_SERVER => Member::Api(ApiServer::new(&topology).into()),
            CONTROLLER => Member::Controller(ControllerManager::new(&topology).into()),
            SCHEDULER => Member::Scheduler(Scheduler::new(&topology).into()),
            ETCD => Member::Etcd(EtcdMember::new(id, &topology).into()),
            SERVICE => Member::Service(ServiceEntry::new(&topology).into()),
            DATABASE => Member::Database(Database::new(&topology).into()),
            _ => Member::Admin(Admin::new(&topology).into()),
        };
        (meta, member)
    });
    let users = ClientConfig::new(setup.workload.clone(), vec![topology.service], Route::Sticky);
    hosted_cluster(setup, nodes.collect(), users.with_objects(crate::KUBERNETES.operations), USER)
}
