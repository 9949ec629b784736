//! Spanner: transactions over several groups, each a log that a majority keeps, in an order that clocks decide.
//!
//! - Leases (`lease`, `replica`): a majority's timed votes make one replica the leader of its group, for 10 s by default.
//! - Read-write transactions (`library`, `leader`, `locks`, `wound_wait`): the client takes locks at the leaders under wound-wait, then
//!   starts two-phase commit. The coordinator picks the timestamp and waits until it is in the past on every clock.
//! - Read-only transactions (`reads`) take no locks. Any replica answers once its safe time has reached their timestamp.
//!
//! Sources, assumptions and omissions are in `fidelity.json`. Section numbers refer to the TOCS paper listed there.

mod capabilities;
mod leader;
mod lease;
mod library;
mod locks;
mod message;
mod narration;
mod reads;
mod recent;
mod replica;
mod scene;
mod server;
mod store;
mod view;
mod watch;
mod wound_wait;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use library::Library;
pub use message::{Rpc, Spanner, Txn};
pub use replica::Replica;
pub use server::{Member, Server};
pub use watch::Watch;

use message::GROUPS;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, duration, switch};
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::host::{Hosted, library_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, Hues, Invariant, Leader, Needs, REPLICATION, SHARDING, ServerCount, Setup, System,
    TRANSACTIONS, Uses,
};
use netsplit_parts::truetime::TrueTime;
use netsplit_parts::{build_on_demand, choices, parameters};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&SPANNER],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Each group survives the crash of one of its three replicas. A wrong clock stays wrong until its next poll of the
/// time masters, and the locks of a crashed client stay until they time out.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::liveness(&["server"]).tolerating(|_, _| 1),
        Dependency::liveness(&["client"]).tolerating(|_, nodes| nodes),
        // The client library takes the timestamp of a read-only transaction from its own TrueTime.
        Dependency::of(&[Condition::ClocksWithinUncertainty], &["server", "client"])
            .with_extra_recovery(|settings| Config::of(settings).poll),
    ],
    timers: &["lease", "timeout", "patience"],
    reply_timeout: Some("timeout"),
    drift_bound: Some("drift"),
    ..FaultModel::DEFAULT
};

pub static SPANNER: Algorithm = Algorithm {
    id: "spanner",
    semantics: 5,
    pattern: REPLICATION,
    other_patterns: &[SHARDING, TRANSACTIONS],
    nodes: ServerCount { min: 3, max: 9, default: 3 },
    params: Config::TABLE,
    leader: Leader::Marked("server"),
    operations: &[Object::LISTS],
    messages: &concat_kinds::<{ REQUESTS.len() + Spanner::KINDS.len() }>(&[REQUESTS, Spanner::KINDS]),
    hues: Hues::Shards,
    uses: |_| Uses { clock: true, ..Uses::DATA },
    series: server::Measured::SERIES,
    lanes: &["leaders", "commit_wait"],
    promises,
    invariants: &[
        Invariant::implied_by("strict_serializable", "timestamps_rise"),
        Invariant::implied_by("strict_serializable", "snapshot_final"),
        Invariant::implied_by("durable", "same_outcome"),
        Invariant::equivalent_to("durable", "paxos_agreement").needs(Needs::Write),
        Invariant::equivalent_to("durable", "log_survives").needs(Needs::Write),
    ],
    node_params: &[NodeParams::all_but("server", "staleness")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    /// Settings of a server.
    pub struct Config {
        groups: u32 = count(3, 1, GROUPS as u64),
        lease: Nanos = duration(10 * SECOND, 100 * MILLISECOND, 3600 * SECOND),
        advance: Nanos = duration(8 * SECOND, 10 * MILLISECOND, 3600 * SECOND),
        on_demand: bool = switch(true),
        staleness: Nanos = duration(0, 0, 3600 * SECOND),
        heartbeat: Nanos = duration(200 * MILLISECOND, MILLISECOND, 10 * SECOND),
        patience: Nanos = duration(500 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        timeout: Nanos = duration(5 * SECOND, MILLISECOND, 3600 * SECOND),
        poll: Nanos = duration(30 * SECOND, MILLISECOND, 3600 * SECOND).in_group("truetime"),
        drift: u64 = count(200, 0, 100_000).in_group("truetime"),
        master: Nanos = duration(MILLISECOND, 0, SECOND).in_group("truetime"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    pub enum PlantedBug {
        /// None.
        Nothing = "none",
        /// Leaders skip commit wait.
        NoCommitWait = "no_wait",
        /// n1 reports only half of its clock uncertainty.
        HalvedUncertainty = "halved",
    }
}

impl Config {
    /// A node's TrueTime settings. The `HalvedUncertainty` bug affects only n1.
    fn time(&self, node: NodeId) -> TrueTime {
        let halves_uncertainty = self.broken == PlantedBug::HalvedUncertainty && node == NodeId(0);
        TrueTime {
            poll_interval: self.poll,
            drift: self.drift,
            uncertainty_at_poll: self.master,
            halves_uncertainty,
        }
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let reads_latest = Config::of(settings).staleness == 0;
    let promise = |id, aspect, promised, assuming| Promise { id, aspect, promised, assuming, sentence: "" };
    vec![
        promise(
            "strict_serializable",
            Aspect::Consistency,
            reads_latest,
            &[Condition::ClocksWithinUncertainty, Condition::NoDiskLost],
        ),
        promise("durable", Aspect::Durability, true, &[Condition::NoDiskLost]),
        // Commit wait lasts until the timestamp is in the past, so a wrong clock delays commits by its error.
        promise(
            "live",
            Aspect::Liveness,
            true,
            &[Condition::MajorityConnected, Condition::ClocksWithinUncertainty],
        ),
        promise("available", Aspect::Liveness, false, &[]),
    ]
}

/// Builds the concrete cluster, so that tests can inspect its servers.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let servers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let nodes = servers.iter().map(|server| {
        let name = format!("n{}", server.0 + 1);
        let config = Arc::new(Config::of(setup.settings_of(&name)));
        let mut meta = setup.meta(name, 0);
        (meta.workers, meta.sync_time) = (1, config.sync.clone());
        (meta, Member::Server(Server::new(config, *server, setup.nodes)))
    });
    // A client reads from a server in its own zone, if there is one.
    let zone = |name: String| setup.zones.iter().find(|zone| zone.node == name).map(|zone| zone.zone);
    let home = |client: u32| {
        let client_zone = zone(format!("c{}", client + 1));
        let local_server = servers
            .iter()
            .find(|node| client_zone.is_some() && zone(format!("n{}", node.0 + 1)) == client_zone);
        local_server.copied().unwrap_or(NodeId(client % setup.nodes))
    };
    let homes: Arc<[NodeId]> = (0..setup.workload.clients).map(home).collect();
    let clients = ClientConfig::new(setup.workload.clone(), servers.clone(), Route::Library);
    let mut clients = clients.with_objects(SPANNER.operations);
    (clients.sends_timeout, clients.gives_up_on_unknown_write) = (true, true);
    let config = Arc::new(Config::of(&setup.settings));
    library_cluster(setup, nodes.collect(), clients, 1, || {
        Member::Library(Library::new(Arc::clone(&config), setup.nodes, Arc::clone(&homes)))
    })
}
