//! Dynamo (2007): a store that always accepts writes. Concurrent versions stay side by side until a client merges them.
//!
//! Sources, assumptions and omissions are in `fidelity.json`. Section numbers are those of the paper.
//!
//! - **A put** (4.4, 4.5 and 5) carries the context of an earlier get. A load balancer sends it to any node, which forwards it to the
//!   node that answered that get first, if that is among the first N healthy nodes of the preference list. This coordinator builds a
//!   vector clock from the context and its own counter, writes the new version to its disk, and sends it to the other N-1. It answers
//!   once W nodes have it.
//! - **A get** (4.5 and 5) goes to any node, which forwards it unless it is among the first N. The coordinator asks all N, waits for R
//!   answers, and returns all concurrent versions with a context that subsumes them. Then it waits for the others, and repairs the
//!   stale ones. The client merges the versions, and puts the result in their place.
//! - **Hinted handoff** (4.6 and 4.8.3): a node marks a silent peer as failed, for itself alone. The next healthy node of the list
//!   stores the replica separately, with a hint that names its owner. A failed peer is probed every second. Once it is back, the hinted
//!   replica is handed over, and deleted after it has arrived.
//! - **Anti-entropy** (4.7): a node sends another one the Merkle roots of all partitions that they share. If hashes differ, they
//!   descend level by level and exchange the objects that differ.
//! - **Membership** (4.8, 4.9 and 6.2): an operator adds or removes a node. The change is stored with its time, and spreads by gossip.
//!   There are Q partitions of equal size, and all nodes have equally many tokens. A node that loses a partition offers it to the new
//!   owners, sends what they lack, and drops it when all of them have it.
//!
//! The client library (`cart`) is the shopping cart service. Settings let clients coordinate their own requests (6.4), order versions
//! by timestamp, and acknowledge writes from a buffer (6.1).

mod capabilities;
mod cart;
mod coordinate;
mod members;
mod message;
mod narration;
mod params;
mod repair;
mod ring;
mod scene;
mod server;
mod store;
mod version;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{ActionKind, Layout, Value};
use netsplit_sim::node::NodeId;

use capabilities::{CAPABILITIES, VOCABULARY};
use message::Dynamo;
use params::Config;
pub use params::Versioning;
use ring::{Plan, Ring};
pub use server::Server;
pub use version::{
    Clock, ClockEntry, Version, Versions, WriterId, context, format_clock, merged, truncate_clock,
};

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel, Harm, HarmfulAction};
use netsplit_parts::host::{Hosted, library_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, Cap, EVENTUAL_CONSISTENCY, Hues, Invariant, Needs, REPLICATION, SHARDING, ServerCount, Setup,
    Start, System, Uses,
};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&DYNAMO],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// A request needs R or W of the N nodes that hold its key.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::disks(&["server"]).tolerating(params::spare_copies),
        Dependency::liveness(&["server"]).tolerating(params::spare_replicas),
    ],
    timers: &["patience"],
    actions: &[HarmfulAction::new("decommission", Harm::Removes)],
    ..FaultModel::DEFAULT
};

/// The declaration of Dynamo: its parameters, messages and promises.
static DYNAMO: Algorithm = Algorithm {
    id: "dynamo",
    semantics: 2,
    pattern: EVENTUAL_CONSISTENCY,
    other_patterns: &[REPLICATION, SHARDING],
    nodes: ServerCount { min: 1, max: 30, default: 6 },
    spares: 2,
    params: Config::TABLE,
    operations: &[Object::CARTS],
    messages: &concat_kinds::<{ REQUESTS.len() + Dynamo::KINDS.len() }>(&[REQUESTS, Dynamo::KINDS]),
    layout: Layout::Ring,
    hues: Hues::Shards,
    uses: |_| Uses { clock: true, ..Uses::DATA },
    series: view::Measured::SERIES,
    lanes: &["agreement"],
    actions: &[
        ActionKind::on_system("add_node"),
        ActionKind::on_server("decommission"),
        ActionKind::on_server("join"),
    ],
    // A single client creates no siblings while all nodes are reachable.
    start: Start {
        rate: 0.0,
        params: &[("/workload/clients", Value::Int(1)), ("/workload/keys", Value::Int(6))],
    },
    promises: params::promises,
    invariants: &[
        Invariant::equivalent_to("items", "items_stay").needs(Needs::Write),
        Invariant::equivalent_to("overlap", "gets_meet_puts").needs(Needs::ReadAndWrite),
        Invariant::equivalent_to("durable", "acknowledged_there").needs(Needs::Write),
    ],
    caps: |setup| {
        let copies = Config::of(&setup.settings).copies.min(setup.nodes);
        vec![Cap::new("copies", setup.nodes), Cap::new("read", copies), Cap::new("write", copies)]
    },
    node_params: &[NodeParams::all_but(
        "server",
        "partitions versioning clock_limit deletions coordination affinity",
    )],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// Builds the cluster with its concrete type, so that tests can inspect nodes.
fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let name = |node: u32| format!("n{}", node + 1);
    let node_ids = 0..setup.nodes + setup.spares;
    let config = Arc::new(Config::of(&setup.settings));
    let plan = Arc::new(Plan {
        config: Config::clone(&config),
        members: setup.nodes,
        zones: node_ids.clone().map(|node| setup.meta(name(node), 0).zone).collect(),
        seed: setup.seed,
    });
    let ring = Arc::new(Ring::of(&plan, &[]));
    let nodes = node_ids.map(|node| {
        let node_config = Config::of(setup.settings_of(&name(node)));
        let mut meta = setup.meta(name(node), 0);
        (meta.workers, meta.sync_time, meta.absent) = (1, node_config.sync.clone(), node >= setup.nodes);
        (meta, Server::new(Arc::clone(&plan), Arc::new(node_config), Arc::clone(&ring), NodeId(node), None))
    });
    let targets = (0..setup.nodes).map(NodeId).collect();
    let mut clients =
        ClientConfig::new(setup.workload.clone(), targets, Route::Library).with_objects(DYNAMO.operations);
    // A node that receives a scripted request passes it back to the client library.
    (clients.sends_timeout, clients.accepts_relayed_reply) = (true, true);
    library_cluster(setup, nodes.collect(), clients, 1, || {
        Server::new(Arc::clone(&plan), Arc::clone(&config), Arc::clone(&ring), NodeId(0), Some(0))
    })
}

#[cfg(test)]
mod tests;
