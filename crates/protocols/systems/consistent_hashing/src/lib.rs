//! Consistent hashing: keys and nodes are hashed onto one ring, and each key belongs to the next node
//! clockwise. A joining node takes over only the ranges that end at its points, while the ring keeps serving
//! requests.
//!
//! Each node has several points on the ring (virtual nodes), and any node forwards a request to the key's
//! owner.
//!
//! Ownership moves in one handover per old owner:
//!
//! 1. The new owner copies the keys, while the old owner keeps serving them and tracks new writes.
//! 2. The new owner requests the handover.
//! 3. The old owner permanently stops serving those keys, and sends the writes that it tracked.
//! 4. The new owner starts to serve them.
//!
//! Each request is repeated until it is answered, so message loss delays a move but loses no data.
//!
//! A node leaves by handing its ranges to its successors in the same way. A join, several leaves and crashes
//! may overlap, because each range has one owner and only that owner can give it away.
//!
//! `fidelity.json` lists the sources, assumptions and omissions.

mod capabilities;
mod message;
mod moves;
mod narration;
mod ownership;
mod scene;
mod server;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{ActionKind, Aspect, Condition, Layout, Promise, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
use message::Move;
pub use server::Shard;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, duration, switch};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::record::{
    Algorithm, FormerMessage, Hues, Invariant, SHARDING, ServerCount, Setup, Start, System,
};
use netsplit_parts::{build_on_demand, choices, parameters};
use ownership::Rings;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&CONSISTENT_HASHING],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Every promise depends on every server.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

pub static CONSISTENT_HASHING: Algorithm = Algorithm {
    id: "consistent_hashing",
    semantics: 3,
    pattern: SHARDING,
    nodes: ServerCount { min: 1, max: 50, default: 5 },
    spares: 1,
    params: Config::TABLE,
    messages: &concat_kinds::<{ REQUESTS.len() + Move::KINDS.len() }>(&[REQUESTS, Move::KINDS]),
    former: &[
        FormerMessage { name: "Hand over", successor: Some("Handover request") },
        FormerMessage { name: "Handed over", successor: Some("Handover") },
        FormerMessage { name: "New map", successor: Some("Ring update") },
        FormerMessage { name: "Who leaves", successor: Some("Leave notice") },
    ],
    layout: Layout::Ring,
    series: view::Measured::SERIES,
    lanes: &["members"],
    actions: &[ActionKind::on_system("add_node"), ActionKind::on_server("decommission")],
    hues: Hues::Shards,
    // In an open loop, a request that waits for a failed owner does not hold up those for other keys.
    start: Start {
        rate: 0.0,
        params: &[
            ("/system/params/client_failover", Value::Bool(true)),
            ("/workload/mode", Value::Choice("open")),
            ("/workload/rate", Value::Real(60.0)),
            ("/workload/keys", Value::Int(20)),
            // A fourth node copies a quarter of the keys. With the usual batches, requests time out meanwhile.
            ("figure/system/params/batch", Value::Int(100)),
        ],
    },
    promises: |_| {
        vec![
            Promise::new("durable", Aspect::Durability, &[Condition::NoDiskLost]),
            // Each key has a single copy. Surviving a lost disk takes replication ("Dynamo", section 4.3).
            Promise::new("linearizable", Aspect::Consistency, &[Condition::NoDiskLost]),
            Promise::new("live", Aspect::Liveness, &[Condition::OwnerReachable]),
        ]
    },
    invariants: &[Invariant::implied_by("linearizable", "one_owner")],
    node_params: &[NodeParams::all_but("server", "virtual_nodes stock client_failover")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        virtual_nodes: u64 = count(8, 1, 256),
        stock: u64 = count(2_000, 0, 100_000),
        batch: u64 = count(20, 1, 10_000),
        pace: Nanos = duration(100 * MILLISECOND, MILLISECOND, 60 * SECOND),
        client_failover: bool = switch(false),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// The joiner serves keys as soon as it has copied them, before the old owner has stopped.
        ServesBeforeHandover = "early",
        /// The handover omits the writes made since the copy.
        HandoverOmitsWrites = "no_latest",
        /// The joiner never serves the keys that it got from the first server.
        RangeNeverServed = "unclaimed",
    }
}

/// Builds the cluster with its concrete type, so that tests can inspect nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Shard>> {
    let shared = Config::of(&setup.settings);
    let name = |node: u32| format!("n{}", node + 1);
    let rings = Arc::new(Rings::new(setup.nodes, shared.virtual_nodes as u32, shared.stock));
    let servers = (0..setup.nodes + setup.spares.min(1)).map(|me| {
        let config = Config::of(setup.settings_of(&name(me)));
        let mut meta = setup.meta(name(me), 0);
        meta.workers = 1;
        meta.absent = me >= setup.nodes;
        meta.sync_time = config.sync.clone();
        (meta, Shard::new(Arc::clone(&rings), me, config))
    });
    let targets = (0..setup.nodes).map(NodeId).collect();
    let route = if shared.client_failover { Route::Leader } else { Route::Session };
    let mut clients = ClientConfig::new(setup.workload.clone(), targets, route);
    clients.waits_for_ready = shared.client_failover;
    clients.keeps_working_server = shared.client_failover;
    // The owner answers a forwarded request, and it would apply a repeated write twice.
    clients.accepts_relayed_reply = true;
    clients.gives_up_on_unknown_write = true;
    hosted_cluster(setup, servers.collect(), clients, 1)
}
