//! Anti-entropy with last-writer-wins: every node serves requests locally, and pairs of nodes reconcile
//! periodically.
//!
//! Each node regularly picks a random peer, and the two exchange their differences (push-pull). A version
//! consists of the accepting node's wall clock timestamp and its node id. The higher version wins regardless
//! of the real order of the writes, so an acknowledged write can be lost silently.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod narration;
mod protocol;
mod scene;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Simulation;
use netsplit_sim::declare::{Aspect, Condition, Layout, Promise, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::network::Transport;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
use protocol::{Gossip, Replica};

use netsplit_parts::client::{REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, duration};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::build_hosted;
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::record::{
    Algorithm, EVENTUAL_CONSISTENCY, REPLICATION, ServerCount, Setup, Start, System, Uses,
};
use netsplit_parts::{build_on_demand, choices, parameters};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&ANTI_ENTROPY],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Every promise depends on every server.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

pub static ANTI_ENTROPY: Algorithm = Algorithm {
    id: "anti_entropy_lww",
    semantics: 2,
    pattern: EVENTUAL_CONSISTENCY,
    other_patterns: &[REPLICATION],
    nodes: ServerCount { min: 2, max: 100, default: 5 },
    params: Config::TABLE,
    messages: &concat_kinds::<{ REQUESTS.len() + Gossip::KINDS.len() }>(&[REQUESTS, Gossip::KINDS]),
    layout: Layout::Graph,
    series: view::Measured::SERIES,
    lanes: &["agreement"],
    timeline_series: &["divergent_keys"],
    transport: Transport::Datagram,
    uses: |_| Uses { clock: true, ..Uses::DATA },
    // The replicas agree between writes, so a partition makes a visible difference.
    start: Start {
        rate: 0.0,
        params: &[
            Start::SLOW_CLIENTS,
            Start::HALF_SPEED,
            ("/workload/keys", Value::Int(4)),
            ("/system/params/interval", Value::Duration(250 * MILLISECOND)),
        ],
    },
    promises,
    node_params: &[NodeParams::all("server")],
    build: build_on_demand!(build),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        interval: Nanos = duration(500 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// The last version to arrive wins, regardless of its timestamp.
        LastArrival = "last_arrival",
    }
}

fn promises(_: &Settings) -> Vec<Promise> {
    vec![
        Promise::new("eventual", Aspect::Consistency, &[Condition::WritesStop, Condition::AllReachable]),
        Promise::not_promised("linearizable", Aspect::Consistency),
        Promise::new("available", Aspect::Liveness, &[Condition::OneReachable]),
    ]
}

fn build(setup: &Setup) -> Box<dyn Simulation> {
    let nodes: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let servers = nodes.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let config = Config::of(setup.settings_of(&name));
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.sync_time = config.sync.clone();
        let peers: Arc<[NodeId]> = nodes.iter().copied().filter(|peer| peer != me).collect();
        (meta, Replica::new(config, peers))
    });
    build_hosted(setup, servers.collect(), nodes.clone(), Route::Session, 1)
}
