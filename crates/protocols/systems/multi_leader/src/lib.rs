//! Multi-leader replication: every site accepts writes, acknowledges them locally, and replicates them
//! asynchronously.
//!
//! Replication follows MySQL (`channel`). Each site streams its sources' logs from its current position and
//! sends no acknowledgments. It skips changes with its own server id (`--replicate-same-server-id`), so they
//! do not circle a ring forever. The center of a star is n1.
//!
//! A write is on disk before it is acknowledged. Its version vector records the writes to that key that the
//! site had seen, and two writes are concurrent if neither saw the other. There are three ways to resolve
//! conflicts:
//!
//! - **Last write wins** keeps the version with the later timestamp. A site applies its own clients' writes
//!   without comparing timestamps, so sites with clock skew may never converge.
//! - **Precedence** serves the concurrent write from the site with the higher number.
//! - **Keeping both** stores all concurrent versions and serves the one with the longest history, until a
//!   write that has seen them all replaces them.
//!
//! A site that loses a source reconnects immediately, and then at intervals (`SOURCE_CONNECT_RETRY`). A
//! source that is silent for too long (`replica_net_timeout`) counts as lost. An idle source sends two
//! heartbeats in that time (`SOURCE_HEARTBEAT_PERIOD`).
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod aliases;
mod capabilities;
mod channel;
mod narration;
mod scene;
mod site;
mod state;
mod view;
mod watch;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Aspect, Condition, Promise, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use site::{ReplicationMessage, Site, Timer};
pub use state::{Change, SiteState};

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, duration};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, EVENTUAL_CONSISTENCY, FormerMessage, Invariant, Leader, Needs, Preset, PresetValue,
    ServerCount, Setup, Start, System, Uses,
};
use netsplit_parts::{build_on_demand, choices, parameters};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&MULTI_LEADER],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Every promise depends on every server.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

pub static MULTI_LEADER: Algorithm = Algorithm {
    id: "multi_leader",
    semantics: 3,
    other_patterns: &[EVENTUAL_CONSISTENCY],
    nodes: ServerCount { min: 2, max: state::MAX_SITES as u32, default: 3 },
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    leader: Leader::InState(&["role-site"]),
    presets: &[MYSQL],
    operations: &[Object::CAS_REGISTERS],
    messages: &concat_kinds::<{ REQUESTS.len() + ReplicationMessage::KINDS.len() }>(&[
        REQUESTS,
        ReplicationMessage::KINDS,
    ]),
    former: &[FormerMessage { name: "Got", successor: None }],
    series: view::Measured::SERIES,
    lanes: &["agreement"],
    uses: |settings| Uses { clock: Config::of(settings).conflicts == Conflicts::LastWriteWins, ..Uses::DATA },
    // Writes are too far apart to conflict, until a fault delays their replication.
    start: Start {
        rate: 0.0,
        params: &[
            Start::SLOW_CLIENTS,
            Start::HALF_SPEED,
            ("/workload/keys", Value::Int(3)),
            ("/workload/read_share", Value::Real(0.25)),
        ],
    },
    promises,
    invariants: &[Invariant::equivalent_to("concurrent_kept", "no_write_dropped").needs(Needs::Write)],
    node_params: &[NodeParams::all("server")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        topology: Topology = Topology::OPTION,
        conflicts: Conflicts = Conflicts::OPTION,
        again: Nanos = duration(500 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        silence: Nanos = duration(5 * SECOND, MILLISECOND, 3600 * SECOND),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

impl Config {
    /// The heartbeat period, which is half the network timeout.
    fn heartbeat_period(&self) -> Nanos {
        (self.silence / 2).max(1)
    }
}

const fn duration_value(param: &'static str, duration_ns: Nanos, source: &'static str) -> PresetValue {
    PresetValue { param, value: Value::Duration(duration_ns), source }
}

/// MySQL's default timeouts.
const MYSQL: Preset = Preset {
    id: "mysql",
    values: &[
        duration_value(
            "again",
            60 * SECOND,
            "SOURCE_CONNECT_RETRY: 60; https://dev.mysql.com/doc/refman/8.4/en/change-replication-source-to.html",
        ),
        duration_value(
            "silence",
            60 * SECOND,
            "replica_net_timeout: 60; https://dev.mysql.com/doc/refman/8.4/en/replication-options-replica.html",
        ),
    ],
};

choices! {
    pub(crate) enum Topology {
        /// Each site sends to all others.
        AllToAll = "all_to_all",
        /// Each site sends to the next one, which forwards the changes.
        Ring = "ring",
        /// All changes pass through the first site.
        Star = "star",
    }
}

choices! {
    /// The policy for resolving concurrent writes.
    pub(crate) enum Conflicts {
        /// The later timestamp wins.
        LastWriteWins = "last_writer",
        /// The site with the higher number wins.
        Precedence = "precedence",
        /// All concurrent versions are kept.
        Merge = "merge",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// The last change to arrive wins, even if it is causally older.
        LastArrival = "last_arrival",
        /// Sites reapply changes that they already have.
        ReplicationLoop = "loop",
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let uses_timestamps = Config::of(settings).conflicts == Conflicts::LastWriteWins;
    let keeps_conflicts = Config::of(settings).conflicts == Conflicts::Merge;
    let convergence_conditions: &[Condition] = if uses_timestamps {
        &[Condition::WritesStop, Condition::AllReachable, Condition::ClocksNotSet, Condition::SameRate]
    } else {
        &[Condition::WritesStop, Condition::AllReachable]
    };
    vec![
        Promise {
            sentence: if uses_timestamps { "eventual-clocks" } else { "" },
            ..Promise::new("eventual", Aspect::Consistency, convergence_conditions)
        },
        Promise::not_promised("linearizable", Aspect::Consistency),
        Promise {
            promised: keeps_conflicts,
            sentence: if keeps_conflicts { "" } else { "concurrent-dropped" },
            ..Promise::new("concurrent_kept", Aspect::Durability, &[Condition::NoDiskLost])
        },
        Promise::new("available", Aspect::Liveness, &[Condition::OneReachable]),
    ]
}

/// Builds the cluster with its concrete type, so that tests can inspect sites.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Site>> {
    let nodes: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let sites = nodes.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let config = Config::of(setup.settings_of(&name));
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.sync_time = config.sync.clone();
        (meta, Site::new(config, *me, setup.nodes, setup.workload.timeout))
    });
    let sites = sites.collect();
    let mut clients = ClientConfig::new(setup.workload.clone(), nodes, Route::Session);
    clients.gives_up_on_unknown_write = true;
    hosted_cluster(setup, sites, clients.with_objects(MULTI_LEADER.operations), 1)
}
