//! Single-decree Paxos: every proposer runs both phases for every decree, so proposers can duel.
//!
//! A server proposes a client's command for the lowest decree that it does not know to be decided. If another command wins, it tries
//! the next decree. Without a distinguished proposer, two proposers can preempt each other forever (section 2.4 of the paper): a
//! refused proposer tries a higher ballot, at once or after a pause (`backoff`). Safety does not depend on any of that.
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
use netsplit_sim::declare::{Condition, Promise, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::network::Transport;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
use message::Decree;
pub use server::Server;
pub use watch::Watch;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, duration};
use netsplit_parts::elections::{DURABLE, LINEARIZABLE, LIVE};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::paxos::PlantedBug;
use netsplit_parts::record::{Algorithm, LEADER_ELECTION, Setup, Start, System};
use netsplit_parts::{build_on_demand, choices, parameters};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&PAXOS],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Each client stays with one proposer, so every server counts.
static FAULT_MODEL: FaultModel = FaultModel {
    failure_timeout: &["timeout"],
    timers: &["pause"],
    reply_timeout: Some("timeout"),
    ..FaultModel::DEFAULT
};

pub static PAXOS: Algorithm = Algorithm {
    id: "paxos",
    pattern: LEADER_ELECTION,
    semantics: 3,
    params: Config::TABLE,
    messages: &concat_kinds::<{ REQUESTS.len() + Decree::KINDS.len() }>(&[REQUESTS, Decree::KINDS]),
    series: view::Measured::SERIES,
    lanes: &["proposers"],
    transport: Transport::Datagram,
    // Busier clients make proposers duel until requests time out.
    start: Start {
        rate: 0.0,
        params: &[(
            "/workload/think",
            Value::Distribution(Distribution::Exponential { mean: 200 * MILLISECOND }),
        )],
    },
    promises,
    node_params: &[NodeParams::all("server")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        backoff: Backoff = Backoff::OPTION,
        pause: Nanos = duration(50 * MILLISECOND, MILLISECOND, 10 * SECOND),
        timeout: Nanos = duration(500 * MILLISECOND, MILLISECOND, 60 * SECOND),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// How a rejected proposer waits before it tries a higher ballot.
    pub(crate) enum Backoff {
        /// A random pause, whose maximum doubles with each rejection.
        Random = "random",
        /// A fixed pause.
        Fixed = "fixed",
        /// No pause.
        Nothing = "none",
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let promised = Config::of(settings).backoff == Backoff::Random;
    let sentence = if promised { "" } else { "live-duel" };
    let assuming = &[Condition::MajorityConnected, Condition::DelaysBelowFailureTimeout];
    vec![
        LINEARIZABLE,
        Promise { assuming: &[Condition::NoDiskLost], ..DURABLE },
        Promise { promised, sentence, assuming, ..LIVE },
    ]
}

/// Builds the concrete cluster, so that tests can inspect its nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let servers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let nodes = servers.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let config = Config::of(setup.settings_of(&name));
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.sync_time = config.sync.clone();
        let peers = servers.iter().copied().filter(|peer| peer != me).collect();
        let server = Server::new(Arc::new(config), *me, peers);
        (meta, server)
    });
    let mut clients = ClientConfig::new(setup.workload.clone(), servers.clone(), Route::Sticky);
    clients.sends_timeout = true;
    hosted_cluster(setup, nodes.collect(), clients, 1)
}
