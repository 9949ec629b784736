//! Multi-Paxos: a replicated log in which a value that a majority accepts in one ballot is chosen forever.
//!
//! The `paxos` system shows a single decree, and [`netsplit_parts::paxos`] is the log. The leader runs phase 1 once for all slots
//! and fills the gaps that it finds with no-ops. After that it runs only phase 2, for several slots at once. It is also the
//! distinguished learner, and tells the others what is decided.
//!
//! With several proposals outstanding, the log has no primary order: a leader's first proposal may be lost while its second is
//! decided. Each such loss is counted.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod narration;
mod scene;
mod server;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Aspect, Condition, Promise, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::network::Transport;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use server::Server;
pub use watch::Watch;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, duration};
use netsplit_parts::elections::{DURABLE, LINEARIZABLE, LIVE, timing_warnings};
use netsplit_parts::fault_model::{Dependency, FaultModel, minority};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::parameters;
use netsplit_parts::paxos;
use netsplit_parts::paxos::{Paxos, PlantedBug, Replica, TimeoutRange};
use netsplit_parts::record::{
    Algorithm, Invariant, LEADER_ELECTION, Needs, REPLICATION, Setup, Start, System,
};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&MULTI_PAXOS],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Requests are answered while a majority of the servers is up.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[Dependency::liveness(&["server"]).tolerating(minority)],
    failure_timeout: &["election_min"],
    timers: &["election_max"],
    heartbeat: Some("heartbeat"),
    ..FaultModel::DEFAULT
};

/// Paxos with a stable leader and a replicated log.
pub static MULTI_PAXOS: Algorithm = Algorithm {
    id: "multi_paxos",
    pattern: LEADER_ELECTION,
    other_patterns: &[REPLICATION],
    semantics: 3,
    params: Config::TABLE,
    leader: netsplit_parts::record::Leader::Marked("server"),
    messages: &concat_kinds::<{ REQUESTS.len() + Paxos::KINDS.len() }>(&[REQUESTS, Paxos::KINDS]),
    series: server::Measured::SERIES,
    lanes: &["leaders"],
    transport: Transport::Datagram,
    // Clients wait for the first election.
    start: Start { rate: 0.0, params: &[("/workload/start", Value::Duration(SECOND))] },
    promises,
    invariants: &[Invariant::equivalent_to("primary_order", "primary_order").needs(Needs::Request)],
    warnings: |setup| {
        let config = Config::of(&setup.settings);
        timing_warnings(config.heartbeat, config.election_min, config.election_max)
    },
    node_params: &[NodeParams::all("server")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        election_min: Nanos = duration(300 * MILLISECOND, MILLISECOND, 60 * SECOND),
        election_max: Nanos = duration(600 * MILLISECOND, MILLISECOND, 60 * SECOND),
        heartbeat: Nanos = duration(100 * MILLISECOND, MILLISECOND, 10 * SECOND),
        window: u64 = count(16, 1, 1000),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

impl Config {
    /// The settings for the Paxos log.
    fn log(&self) -> paxos::Config {
        paxos::Config {
            election: Some(TimeoutRange {
                min: self.election_min,
                max: self.election_max.max(self.election_min),
            }),
            heartbeat: self.heartbeat,
            window: self.window,
            planted_bug: self.broken,
        }
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    vec![
        LINEARIZABLE,
        Promise {
            promised: Config::of(settings).window == 1,
            ..Promise::new("primary_order", Aspect::Consistency, &[])
        },
        Promise { assuming: &[Condition::NoDiskLost], ..DURABLE },
        Promise { assuming: &[Condition::MajorityConnected, Condition::DelaysBelowFailureTimeout], ..LIVE },
    ]
}

/// Builds the concrete cluster, so that tests can inspect its nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let servers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let nodes = servers.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let config = Config::of(setup.settings_of(&name));
        let peers = servers.iter().copied().filter(|peer| peer != me).collect();
        let replica = Replica::new(Arc::new(config.log()), *me, peers);
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.sync_time = config.sync;
        (meta, Server::new(replica, config.service))
    });
    let clients = ClientConfig::new(setup.workload.clone(), servers.clone(), Route::Leader);
    hosted_cluster(setup, nodes.collect(), clients, 1)
}
