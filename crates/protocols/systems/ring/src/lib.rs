//! Election on a ring: numbers travel around the ring, and only the highest one completes the lap.
//!
//! A node starts an election by sending its number to its neighbor. Nodes with a lower number forward it, and nodes with a higher
//! number drop it. The number that returns has won, and goes around once more to announce that. If all n nodes start, the election
//! takes 2n-1 messages at best, n(n+1)/2 at worst and n(1 + 1/2 + ... + 1/n) on average, plus n for the announcement.
//!
//! Each node checks its neighbor and skips it if it does not answer. A node starts an election when it skips the coordinator, when it
//! restarts, and when it has heard no result for `retry`.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod message;
mod narration;
mod scene;
mod server;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Promise, Value};
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::network::Transport;
use netsplit_sim::node::NodeId;
use netsplit_sim::small;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use capabilities::{CAPABILITIES, VOCABULARY};
use message::Ring;
pub use server::Server;
pub use watch::Watch;

use netsplit_parts::client::{ClientConfig, JOBS, Route};
use netsplit_parts::common_params::SERVICE_TIME;
use netsplit_parts::declare::{concat_kinds, duration};
use netsplit_parts::elections::synchronous_promises;
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, Invariant, LEADER_ELECTION, ServerCount, Setup, Start, System, Uses,
};
use netsplit_parts::{build_on_demand, choices, parameters};

const ORDER: Purpose = Purpose::named("ring.order");

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&RING],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// An election involves every server.
static FAULT_MODEL: FaultModel = FaultModel {
    timers: &["retry", "timeout", "check"],
    reply_timeout: Some("timeout"),
    ..FaultModel::DEFAULT
};

/// The Chang-Roberts ring election.
pub static RING: Algorithm = Algorithm {
    id: "ring",
    pattern: LEADER_ELECTION,
    semantics: 3,
    nodes: ServerCount { min: 1, max: 32, default: 6 },
    params: Config::TABLE,
    leader: netsplit_parts::record::Leader::Marked("server"),
    operations: &[Object::WORK],
    messages: &concat_kinds::<{ JOBS.len() + Ring::KINDS.len() }>(&[JOBS, Ring::KINDS]),
    series: view::Measured::SERIES,
    lanes: &["coordinators"],
    transport: Transport::Datagram,
    uses: |_| Uses::WORK,
    // Clients wait for the first election.
    start: Start { rate: 0.0, params: &[("/workload/start", Value::Duration(500 * MILLISECOND))] },
    promises: |_| PROMISES.to_vec(),
    invariants: &[
        Invariant::equivalent_to("one_coordinator", "all_follow"),
        Invariant::implied_by("one_coordinator", "ring_highest"),
    ],
    warnings,
    node_params: &[NodeParams::all_but("server", "order")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        order: Order = Order::OPTION,
        check: Nanos = duration(300 * MILLISECOND, MILLISECOND, 60 * SECOND),
        timeout: Nanos = duration(200 * MILLISECOND, MILLISECOND, 60 * SECOND),
        retry: Nanos = duration(2 * SECOND, MILLISECOND, 3600 * SECOND),
        service: Nanos = SERVICE_TIME,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The order of the IDs along the ring.
    pub(crate) enum Order {
        /// A random order.
        Shuffled = "shuffled",
        /// The best case: the next node discards every ID but the highest.
        Ascending = "rising",
        /// The worst case: each ID travels as far as possible.
        Descending = "falling",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// The correct algorithm.
        Nothing = "none",
        /// Nodes forward IDs that are lower than their own.
        ForwardsLowerIds = "passes_all",
    }
}

static PROMISES: [Promise; 2] = synchronous_promises("");

/// A node that restarts its election before its number has gone around the ring can never win.
fn warnings(setup: &Setup) -> Vec<Text> {
    let retry = Config::of(&setup.settings).retry;
    let median_latency = setup.network.profiles.first().map_or(0, |link| link.latency.sample(1 << 63));
    let lap = median_latency.saturating_mul(setup.nodes.into());
    let text = Text::new("ring-warning-retry").with("retry", Arg::Time(retry)).with("lap", Arg::Time(lap));
    if retry <= lap { vec![text] } else { Vec::new() }
}

/// Returns each node's ID in ring order. IDs start at 1.
fn numbers(setup: &Setup) -> Vec<u32> {
    let count = setup.nodes;
    match Config::of(&setup.settings).order {
        Order::Ascending => (1..=count).collect(),
        Order::Descending => (1..=count).rev().collect(),
        Order::Shuffled => {
            let key = draw::join(draw::mix(setup.seed), ORDER.0);
            let mut ids: Vec<u32> = (1..=count).collect();
            small::sort_by_key(&mut ids, |number| draw::keyed(key, u64::from(*number)));
            ids
        }
    }
}

/// Builds the cluster with its concrete node type, so that tests can inspect the servers.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let servers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let numbers: Arc<[u32]> = numbers(setup).into();
    let nodes = servers.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let config = Config::of(setup.settings_of(&name));
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        (meta, Server::new(Arc::new(config), Arc::clone(&numbers), *me))
    });
    let clients = ClientConfig::new(setup.workload.clone(), servers.clone(), Route::Leader)
        .with_objects(RING.operations);
    hosted_cluster(setup, nodes.collect(), clients, 1)
}
