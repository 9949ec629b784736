//! Two-phase commit: a transfer between accounts on different servers happens on all of them or on none.
//!
//! n1 is the coordinator, and the other servers hold the accounts. A transaction without a commit record is presumed aborted.
//! Cooperative termination, in which a participant in doubt also asks the other participants, is a setting.
//!
//! A read of all balances goes through the prepare phase too. Its locks must survive a crash, or it could see half of a transfer.
//! It needs no decision afterward.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod coordinator;
mod ledger;
mod message;
mod narration;
mod participant;
mod scene;
mod server;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Aspect, Condition, Promise, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use coordinator::Coordinator;
pub use ledger::Ledger;
pub use message::{Task, TwoPhase, Txn};
pub use participant::Participant;
pub use server::Server;
pub use watch::Watch;

use message::COORDINATOR;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, duration, switch};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::{NodeParams, Nodes};
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, Invariant, Leader, Needs, REPLICATION, ServerCount, Setup, Start, System, TRANSACTIONS,
};
use netsplit_parts::{build_on_demand, choices, parameters};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&TWO_PHASE_COMMIT],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// A transaction needs the coordinator and all of its participants.
static FAULT_MODEL: FaultModel =
    FaultModel { timers: &["timeout", "patience"], reply_timeout: Some("timeout"), ..FaultModel::DEFAULT };

pub static TWO_PHASE_COMMIT: Algorithm = Algorithm {
    id: "two_phase_commit",
    pattern: REPLICATION,
    other_patterns: &[TRANSACTIONS],
    nodes: ServerCount { min: 3, max: 15, default: 4 },
    params: Config::TABLE,
    leader: Leader::Marked("server"),
    operations: &[Object::ACCOUNTS],
    messages: &concat_kinds::<{ REQUESTS.len() + TwoPhase::KINDS.len() }>(&[REQUESTS, TwoPhase::KINDS]),
    series: server::Measured::SERIES,
    lanes: &["in_doubt"],
    promises: |_| PROMISES.to_vec(),
    invariants: &[
        Invariant::implied_by("linearizable", "one_outcome"),
        Invariant::equivalent_to("durable", "commit_kept").needs(Needs::Write),
    ],
    // With one transaction at a time, the map and the board show the same one.
    start: Start { rate: 0.0, params: &[("/workload/clients", Value::Int(1))] },
    node_params: &[
        NodeParams::only("server", "timeout patience service sync").on(Nodes::First),
        NodeParams::all_but("server", "timeout").on(Nodes::AllButFirst),
    ],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub struct Config {
        timeout: Nanos = duration(500 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        patience: Nanos = duration(300 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        cooperative: bool = switch(false),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    pub enum PlantedBug {
        Nothing = "none",
        /// A participant votes before its prepare record is on disk.
        VoteBeforeSync = "early",
        /// A prepared participant aborts on its own after a timeout.
        UnilateralAbort = "alone",
    }
}

static PROMISES: [Promise; 4] = [
    Promise::new("linearizable", Aspect::Consistency, &[Condition::NoDiskLost]),
    Promise::new("durable", Aspect::Durability, &[Condition::NoDiskLost]),
    Promise::new("live", Aspect::Liveness, &[Condition::AllReachable]),
    Promise::not_promised("nonblocking", Aspect::Liveness),
];

/// Builds the concrete cluster, so that tests can inspect its nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let participants = setup.nodes.saturating_sub(1);
    let nodes = (0..setup.nodes).map(NodeId).map(|me| {
        let name = server::name(me);
        let config = Arc::new(Config::of(setup.settings_of(&name)));
        let mut meta = setup.meta(name, 0);
        (meta.workers, meta.sync_time) = (1, config.sync.clone());
        let server = if me == COORDINATOR {
            Server::Coordinator(Coordinator::new(config, participants))
        } else {
            Server::Participant(Participant::new(config, me, participants, setup.workload.keys))
        };
        (meta, server)
    });
    let clients = ClientConfig::new(setup.workload.clone(), vec![COORDINATOR], Route::Sticky);
    let mut clients = clients.with_objects(TWO_PHASE_COMMIT.operations);
    // The coordinator does not deduplicate, so clients never retry a request whose outcome is unknown.
    clients.gives_up_on_unknown_write = true;
    hosted_cluster(setup, nodes.collect(), clients, 1)
}

#[cfg(test)]
mod tests;
