//! Cassandra: any node coordinates reads and writes of any row, and each row has replicas on several nodes of a ring.
//!
//! Defaults are those of `cassandra.yaml` and of cqlsh, whose consistency level is ONE. Sources, assumptions and omissions are in
//! `fidelity.json`.
//!
//! - A write (`write`) carries the client's timestamp. The coordinator refuses it if too few replicas are up. Otherwise it sends it to
//!   all current and pending replicas, through one node in each other datacenter, and answers once the consistency level is met. A
//!   replica that is down, or silent for 2 s, gets a hint. If responses are still missing then, the outcome is unknown.
//! - A read (`read`) asks the nearest replica for data and others for digests, as many as the level needs. If they differ, all of
//!   them send data. The newest version goes to the stale replicas, and the client is answered once enough replicas have it. If a
//!   replica takes longer than 99% of recent reads (`speculation`), the coordinator asks one more.
//! - A replica acknowledges a write before its commit log is synced (`commitlog`). A full disk stops the node (`halt`).
//! - A new node (`moves`) listens to gossip, announces its tokens, waits 30 s until all coordinators send it writes, and streams each
//!   range from the node that loses it. It refuses to start while another node joins or leaves. A node that leaves does the
//!   reverse, and hands over its hints.
//! - In a repair (`repair`), all replicas of a node's ranges build Merkle trees, and exchange the rows where the trees differ.
//!   Tombstones are purged after `gc_grace_seconds`, so every replica has to get them before that.
//! - A lightweight transaction (`lwt`) runs Paxos among the replicas of a row: prepare, read, propose, commit. A read at SERIAL
//!   proposes an empty update, and then reads.
//! - Gossip (`gossip`) exchanges three messages with a random node every second. A node marks another one as down after about 18
//!   mean intervals without a new heartbeat.

mod aliases;
mod capabilities;
mod cells;
mod commitlog;
mod gossip;
mod halt;
mod hints;
mod lwt;
mod message;
mod moves;
mod narration;
mod params;
mod quota;
mod read;
mod repair;
mod replica;
mod ring;
mod scene;
mod server;
mod speculation;
mod view;
mod watch;
mod write;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{ActionKind, Layout, Value};
use netsplit_sim::draw::Purpose;
use netsplit_sim::history::Function;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use capabilities::{CAPABILITIES, VOCABULARY};
pub use cells::{Cell, Change, Hint, Store};
pub use gossip::{State, Status};
pub use lwt::{Ballot, Paxos};
pub use message::{Cassandra, Gossip, Lwt, Repair, Row, Stream};
pub use moves::Moves;
pub(crate) use params::{Config, Strategy, Timestamps, Zones};
pub(crate) use ring::Plan;
pub use ring::{Ring, Tokens, ring_position};
pub use server::{Server, Timer};
pub use watch::Watch;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel, Harm, HarmfulAction};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, EVENTUAL_CONSISTENCY, Hues, Invariant, Needs, REPLICATION, SHARDING, Setup, Start, System,
    Uses,
};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&CASSANDRA],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// A replacement node streams from the other replicas, so whatever only the dead node had is lost.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::disks(&["server"]).tolerating(params::spare_copies),
        Dependency::liveness(&["server"])
            .tolerating(params::spare_replicas)
            .with_extra_recovery(params::detection_time),
    ],
    actions: &[
        HarmfulAction::new("add_node", Harm::Replaces).only_if(|settings| Config::of(settings).replace),
        HarmfulAction::new("decommission", Harm::Removes),
    ],
    ..FaultModel::DEFAULT
};

/// The declaration of Cassandra: its parameters, messages and promises.
pub static CASSANDRA: Algorithm = Algorithm {
    id: "cassandra",
    semantics: 5,
    pattern: SHARDING,
    other_patterns: &[REPLICATION, EVENTUAL_CONSISTENCY],
    nodes: netsplit_parts::ranges::CASSANDRA_NODES,
    spares: 2,
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    operations: &[Object {
        functions: &[(Function::Read, 1), (Function::Write, 1), (Function::Delete, 0), (Function::Cas, 0)],
        ..Object::REGISTERS
    }],
    messages: &concat_kinds::<{ REQUESTS.len() + Cassandra::KINDS.len() }>(&[REQUESTS, Cassandra::KINDS]),
    layout: Layout::Ring,
    hues: Hues::Shards,
    uses: |_| Uses { clock: true, ..Uses::DATA },
    series: view::Measured::SERIES,
    lanes: &["members"],
    actions: &[
        ActionKind::on_system("add_node"),
        ActionKind::on_server("decommission"),
        ActionKind::on_server("repair"),
        ActionKind::on_server(halt::RESTART),
    ],
    // With the default level ONE, even a healthy cluster returns stale values.
    start: Start {
        rate: 0.0,
        params: &[
            ("/workload/clients", Value::Int(1)),
            ("/workload/keys", Value::Int(6)),
            ("figure/workload/keys", Value::Int(1)),
            ("/system/params/write", Value::Choice("quorum")),
            ("/system/params/read", Value::Choice("quorum")),
        ],
    },
    promises: params::promises,
    invariants: &[
        Invariant::equivalent_to("overlap", "reads_meet_writes").needs(Needs::Read),
        Invariant::equivalent_to("no_way_back", "reads_go_on").needs(Needs::Read),
        Invariant::implied_by("linearizable", "transactions_rise"),
    ],
    warnings,
    node_params: &[NodeParams::all_but("server", "timestamps replication strategy zones")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

const FIRST: Purpose = Purpose::named("cassandra.first");

/// Draws a random phase for a periodic task, so that nodes don't run it in lockstep (ns).
fn draw_phase(period: Nanos, timer_index: u64, ctx: &Ctx<'_, Server>) -> Nanos {
    ctx.draw(FIRST, timer_index) % period.max(1)
}

/// Replication settings that the nodes cannot satisfy.
fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let datacenter = |node: u32| match config.zones {
        Zones::Datacenters => setup.meta(format!("n{}", node + 1), 0).zone,
        Zones::Racks => 0,
    };
    let mut sizes: Map<u16, u32> = Map::new();
    for node in 0..setup.nodes {
        *sizes.get_or_insert_with(datacenter(node), || 0) += 1;
    }
    let nodes = match config.strategy {
        Strategy::NetworkTopology => sizes.values().copied().min().unwrap_or(0),
        Strategy::Simple => setup.nodes,
    };
    let mut warnings = Vec::new();
    if config.replication > nodes {
        warnings.push(
            Text::new("cassandra-warning-replication")
                .with("factor", config.replication)
                .with("nodes", nodes),
        );
    }
    let is_local = config.read.is_local() || config.write.is_local();
    if config.strategy == Strategy::Simple && sizes.len() > 1 && is_local {
        warnings.push(Text::new("cassandra-warning-simple-strategy"));
    }
    warnings
}

/// Builds the cluster with its concrete type, so that tests can inspect nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let name = |node: u32| format!("n{}", node + 1);
    let node_ids = 0..setup.nodes + setup.spares;
    let zones = node_ids.clone().map(|node| setup.meta(name(node), 0).zone).collect();
    let config = Arc::new(Config::of(&setup.settings));
    let configs: Vec<_> =
        node_ids.clone().map(|node| setup.config_of(&name(node), &config, Config::of)).collect();
    let plan = Arc::new(Plan::new(Config::clone(&config), &configs, setup.nodes, zones, setup.seed));
    let normal = |node| (node, State { generation: 1, heartbeat: 0, status: Status::Normal, tokens: node });
    let ring = Arc::new(Ring::of(&plan, &(0..setup.nodes).map(normal).collect::<Vec<_>>()));
    let nodes = node_ids.zip(configs).map(|(node, node_config)| {
        let mut meta = setup.meta(name(node), 0);
        (meta.workers, meta.sync_time, meta.absent) = (1, node_config.sync.clone(), node >= setup.nodes);
        let mut server = Server::new(Arc::clone(&plan), node_config, Arc::clone(&ring), NodeId(node));
        if !meta.absent {
            server.read_latencies =
                speculation::ReadLatencies::of_earlier_reads(&server, &setup.network, setup.seed);
        }
        (meta, server)
    });
    let targets = (0..setup.nodes).map(NodeId).collect();
    let route = if setup.workload.sticky { Route::Leader } else { Route::Any };
    let mut clients =
        ClientConfig::new(setup.workload.clone(), targets, route).with_objects(CASSANDRA.operations);
    // Drivers don't retry a write whose outcome is unknown, unless the application marks it as idempotent.
    clients.gives_up_on_unknown_write = true;
    clients.sends_timestamps = plan.config.timestamps == Timestamps::Client;
    hosted_cluster(setup, nodes.collect(), clients, 1)
}

#[cfg(test)]
mod tests;
