//! A database whose automatic failover depends on etcd.
//!
//! The primary regularly reports its health by writing a key. A replica that reads no new report for the failover timeout
//! claims the primary's role with a compare-and-swap, which takes effect once etcd commits it. The replica cannot tell a
//! failed primary from an etcd that accepts no writes. Clients only send read queries, which any server can answer
//! unless it is being rebuilt.

mod database;
pub(crate) mod narration;
mod node;
mod scene;

use std::sync::Arc;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::{concat_kinds, count, duration, switch};
use netsplit_parts::etcd::{self, Consistency, Etcd, Server};
use netsplit_parts::host::hosted_cluster;
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::{CLIENT, SERVER};
use netsplit_parts::operations::Object;
use netsplit_parts::raft::Members;
use netsplit_parts::record::{Algorithm, LEADER_ELECTION, Leader, ServerCount, Setup, Uses};
use netsplit_parts::{build_on_demand, parameters};
use netsplit_sim::declare::{Aspect, NodeRole, Promise, Settings};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{NodeId, Simulation};

use database::Database;
use node::{Metrics, Node};

/// A database server rejects a query if this many are waiting.
const QUEUE_LIMIT: u32 = 20;
/// The name under which the scene counts those rejections.
const REJECTED_QUERIES: &str = "rejected_queries";

pub(crate) static FAILOVER: Algorithm = Algorithm {
    id: "etcd_failover",
    semantics: 2,
    pattern: LEADER_ELECTION,
    nodes: ServerCount { min: 1, max: 7, default: 3 },
    params: Config::TABLE,
    aliases: crate::aliases::ALIASES,
    leader: Leader::Marked("server"),
    roles: &[SERVER, NodeRole { id: "database", prefix: "d", tier: 0, client: false }, CLIENT],
    operations: &[Object::WORK],
    messages: &concat_kinds::<{ REQUESTS.len() + Etcd::KINDS.len() }>(&[REQUESTS, Etcd::KINDS]),
    series: Metrics::SERIES,
    lanes: &["leaders", "primaries"],
    uses: |_| Uses { keys: false, ..Uses::DATA },
    promises: |_| vec![Promise::not_promised("live", Aspect::Liveness)],
    node_params: &[
        NodeParams::only("server", "election pre_vote"),
        NodeParams::only("database", "query_time"),
    ],
    build: build_on_demand!(build),
    ..Algorithm::DEFAULTS
};

parameters! {
    /// The settings of the database and of its etcd cluster.
    struct Config {
        failover_timeout: Nanos = duration(5 * SECOND, SECOND, 3600 * SECOND),
        rebuild: Nanos = duration(0, 0, 60 * SECOND),
        databases: u32 = count(3, 2, 5),
        query_time: Nanos = duration(10 * MILLISECOND, 0, SECOND),
        election: Nanos = duration(SECOND, 500 * MILLISECOND, 50 * SECOND),
        pre_vote: bool = switch(true),
    }
}

fn build(setup: &Setup) -> Box<dyn Simulation> {
    let config = Config::of(&setup.settings);
    let members = Members::of((0..setup.nodes).map(NodeId));
    let defaults = etcd::Config::of(&Settings::defaults(etcd::Config::TABLE));
    let mut nodes = Vec::new();
    for index in 0..setup.nodes {
        let name = format!("n{}", index + 1);
        let Config { election, pre_vote, .. } = Config::of(setup.settings_of(&name));
        let settings =
            etcd::Config { election, pre_vote, reads: Consistency::Serializable, ..defaults.clone() };
        let server = Server::new(NodeId(index), Arc::new(settings), members);
        let mut meta = setup.meta(name, 0);
        server.configure(&mut meta, 0);
        nodes.push((meta, Node::Member(Box::new(server))));
    }
    for index in 0..config.databases {
        let mut meta = setup.meta(format!("d{}", index + 1), 1);
        (meta.workers, meta.queue_limit) = (1, QUEUE_LIMIT);
        let database = Database::new(Config::of(setup.settings_of(&meta.name)), index, setup.nodes);
        nodes.push((meta, Node::Database(database)));
    }
    let databases = (setup.nodes..setup.nodes + config.databases).map(NodeId).collect();
    let clients = ClientConfig::new(setup.workload.clone(), databases, Route::Any);
    Box::new(hosted_cluster(setup, nodes, clients.with_objects(FAILOVER.operations), 2))
}
