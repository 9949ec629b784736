//! Leases and fencing tokens: the worker that holds the lease serves clients and writes to a store.
//!
//! The lock servers (three by default) keep the holder and the token counter in a replicated log ([`netsplit_parts::paxos`]), so tokens
//! keep rising across failovers. A holder counts its lease from when it asked, and the lock service from when it granted. A new
//! leader of the lock service gives the holder a full term again, never less.
//!
//! The holder reads the store's document when its lease begins, and writes it back whole after each change. A former holder
//! therefore overwrites its successor's work. Checking the clock first (`check`) does not help against a pause between the check and
//! the write, or against a slow message. A store that compares tokens (`fencing`) does: any read or write shuts out older tokens, and
//! the highest token is on disk before the store answers. A write with an old token is accepted if it arrives before any newer
//! token, because no successor has read the document yet.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod lock;
mod message;
mod narration;
mod node;
mod recent;
mod scene;
mod store;
mod view;
mod watch;
mod worker;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Aspect, Condition, NodeRole, Promise, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::network::Transport;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use capabilities::{CAPABILITIES, VOCABULARY};
use message::Lease;
pub use node::Node;
pub use watch::Watch;

use lock::Lock;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, duration};
use netsplit_parts::elections::LINEARIZABLE;
use netsplit_parts::fault_model::{Dependency, FaultModel, minority};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::paxos;
use netsplit_parts::record::{
    Algorithm, Invariant, LEADER_ELECTION, Needs, ServerCount, Setup, Start, System, Uses,
};
use netsplit_parts::{build_on_demand, choices, parameters};
use store::Store;
use worker::Worker;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&LEASES],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Workers store nothing, and any one of them can hold the lease. The store's clock plays no part in it.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::disks(&["lock", "store"]),
        Dependency::of(
            &[Condition::SameRate, Condition::ClocksNotSet, Condition::NoPauses],
            &["worker", "lock"],
        ),
        Dependency::liveness(&["worker"]).tolerating(|_, nodes| nodes - 1),
        Dependency::liveness(&["lock"]).tolerating(minority),
        Dependency::liveness(&["store"]),
    ],
    failure_timeout: &["poll"],
    timers: &["ttl"],
    ..FaultModel::DEFAULT
};

/// A lock service, the workers that compete for its lease, and the store that they write to.
pub static LEASES: Algorithm = Algorithm {
    id: "leases",
    pattern: LEADER_ELECTION,
    semantics: 4,
    nodes: ServerCount { min: 1, max: 9, default: 3 },
    params: Config::TABLE,
    leader: netsplit_parts::record::Leader::Marked("worker"),
    roles: &[
        NodeRole { id: "worker", prefix: "n", tier: 2, client: false },
        CLIENT,
        NodeRole { id: "lock", prefix: "l", tier: 1, client: false },
        NodeRole { id: "store", prefix: "s", tier: 1, client: false },
    ],
    messages: &concat_kinds::<{ REQUESTS.len() + Lease::KINDS.len() }>(&[REQUESTS, Lease::KINDS]),
    series: view::Measured::SERIES,
    lanes: &["holders"],
    transport: Transport::Datagram,
    uses: |settings| Uses { clock: Config::of(settings).clock == Clock::Wall, ..Uses::DATA },
    // Clients wait until a worker holds the lease.
    start: Start { rate: 0.0, params: &[("/workload/start", Value::Duration(SECOND))] },
    promises,
    invariants: &[
        Invariant::equivalent_to("one_holder", "one_holder"),
        Invariant::equivalent_to("fenced", "lease_fenced").needs(Needs::Write),
    ],
    warnings,
    node_params: &[
        NodeParams::only("worker", "poll join gap clock service"),
        NodeParams::only("lock", "sync"),
        NodeParams::only("store", "sync"),
    ],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        guard: Guard = Guard::OPTION,
        ttl: Nanos = duration(2 * SECOND, 10 * MILLISECOND, 3600 * SECOND),
        poll: Nanos = duration(300 * MILLISECOND, MILLISECOND, 60 * SECOND),
        join: Nanos = duration(0, 0, 3600 * SECOND),
        gap: Nanos = duration(10 * MILLISECOND, 0, 60 * SECOND),
        clock: Clock = Clock::OPTION,
        locks: u64 = count(3, 1, 5),
        first_token: u64 = count(1, 1, 1_000_000),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The mechanism that stops a former lease holder from writing.
    pub(crate) enum Guard {
        /// The store checks fencing tokens. The holder also stops when its clock says that the lease has
        /// expired.
        Fencing = "fencing",
        /// The holder checks its clock before it starts a write.
        ClockCheck = "check",
        /// Nothing: the holder continues until it learns that it has lost the lease.
        None = "none",
    }
}

choices! {
    /// The clock by which a holder measures its lease.
    pub(crate) enum Clock {
        /// It never jumps.
        Monotonic = "monotonic",
        /// It can be set.
        Wall = "wall",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// The store keeps no token on disk.
        TokenNotPersisted = "store_forgets",
        /// The lock service's leader counts tokens in memory instead of in the replicated log.
        TokensReused = "tokens_reused",
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let Config { guard, clock, .. } = Config::of(settings);
    let safe = guard == Guard::Fencing;
    let sentence = match guard {
        Guard::Fencing => "",
        Guard::ClockCheck => "linearizable-checked",
        Guard::None => "linearizable-unguarded",
    };
    vec![
        Promise { promised: safe, sentence, ..LINEARIZABLE },
        Promise { promised: safe, ..Promise::new("fenced", Aspect::Consistency, &[Condition::NoDiskLost]) },
        Promise {
            id: "one_holder",
            aspect: Aspect::Consistency,
            promised: guard != Guard::None,
            assuming: match clock {
                Clock::Wall => &[
                    Condition::SameRate,
                    Condition::ClocksNotSet,
                    Condition::NoPauses,
                    Condition::NoDiskLost,
                ],
                Clock::Monotonic => &[Condition::SameRate, Condition::NoPauses, Condition::NoDiskLost],
            },
            sentence: "",
        },
        // Progress needs a leader, and electing one takes randomness or real time (Lamport, "Paxos Made Simple",
        // section 2.4). The lock service uses timeouts. The paper gives no bound on delays.
        Promise::new(
            "live",
            Aspect::Liveness,
            &[Condition::LocksConnected, Condition::DelaysBelowFailureTimeout],
        ),
    ]
}

fn warnings(setup: &Setup) -> Vec<Text> {
    let Config { poll, ttl, .. } = Config::of(&setup.settings);
    let text = Text::new("lease-warning-poll").with("poll", Arg::Time(poll)).with("ttl", Arg::Time(ttl));
    if poll >= ttl { vec![text] } else { Vec::new() }
}

/// The Paxos settings of the lock service.
const LOG: paxos::Config = paxos::Config {
    election: Some(paxos::TimeoutRange { min: 300 * MILLISECOND, max: 600 * MILLISECOND }),
    heartbeat: 100 * MILLISECOND,
    window: 16,
    planted_bug: paxos::PlantedBug::Nothing,
};

/// Builds the concrete cluster, so that tests can inspect its nodes. Their order is workers, lock servers,
/// the store, clients.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Node>> {
    let shared = Arc::new(Config::of(&setup.settings));
    let workers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let count = shared.locks as u32;
    let locks: Arc<[NodeId]> = (setup.nodes..setup.nodes + count).map(NodeId).collect();
    let store = NodeId(setup.nodes + count);
    let mut nodes = Vec::new();
    for me in &workers {
        let name = format!("n{}", me.0 + 1);
        let config = Config::of(setup.settings_of(&name));
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        nodes.push((meta, Node::Worker(Worker::new(Arc::new(config), Arc::clone(&locks), store))));
    }
    for (index, me) in locks.iter().enumerate() {
        let mut meta = setup.meta(format!("l{}", index + 1), 2);
        meta.sync_time = Config::of(setup.settings_of(&meta.name)).sync;
        let peers = locks.iter().copied().filter(|peer| peer != me).collect();
        let replica = paxos::Replica::new(Arc::new(LOG), *me, peers);
        nodes.push((meta, Node::Lock(Box::new(Lock::new(replica, Arc::clone(&shared))))));
    }
    let mut meta = setup.meta("s1".to_owned(), 3);
    meta.sync_time = Config::of(setup.settings_of(&meta.name)).sync;
    nodes.push((meta, Node::Store(Store::new(Arc::clone(&shared)))));
    let clients = ClientConfig::new(setup.workload.clone(), workers, Route::Leader);
    hosted_cluster(setup, nodes, clients, 1)
}
