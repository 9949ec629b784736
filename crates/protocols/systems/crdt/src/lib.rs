//! Conflict-free replicated data types (CRDTs): data that every site can update without coordination.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.
//!
//! A site applies a client's update locally and acknowledges it once it is on disk. There are three
//! replication modes:
//!
//! - **State-based**: each replica periodically sends its full state to a random peer, which merges (joins)
//!   it without replying. Lost, duplicated and reordered messages are harmless, and one message catches up a
//!   site that was offline.
//! - **Delta-based** (algorithm 2 of "Delta state replicated data types"): a replica sends the join of the
//!   deltas that the peer has not acknowledged. A crash loses deltas and acknowledgments, so the next message
//!   to each peer is the full state.
//! - **Operation-based**: each update goes to all other replicas, which apply it once and in causal order.
//!   `cast` implements this delivery on an unreliable network.

mod capabilities;
mod cast;
mod clock;
mod counter;
mod deltas;
mod discarded;
mod durable;
mod history;
mod message;
mod narration;
mod plain;
mod replica;
mod scene;
mod settings;
mod spec;
mod state;
mod tagged;
mod text;
mod update;
mod value;
mod view;
mod watch;

#[cfg(test)]
mod laws;
#[cfg(test)]
mod tests;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{self, Aspect, Condition, Promise, Settings};
use netsplit_sim::history::Function;
use netsplit_sim::network::Transport;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::MILLISECOND;

use capabilities::{CAPABILITIES, VOCABULARY};
pub use message::Gossip;
pub use replica::Replica;
pub(crate) use settings::{Config, ReplicationMode};
pub use settings::{Kind, Rules};
pub use value::Value;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::{Model, Object, ReplicatedType};
use netsplit_parts::record::{
    Algorithm, EVENTUAL_CONSISTENCY, Hues, Invariant, Needs, REPLICATION, ServerCount, Setup, Start, System,
    Uses,
};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&TEXT, &COUNTER, &SET, &REGISTER],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Every promise depends on every server.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

const fn replicated_object(data: ReplicatedType, functions: &'static [(Function, u32)]) -> Object {
    Object { model: Model::Replicated(data), functions, promise: "linearizable", is_background: false }
}

static COUNTER_OPERATIONS: &[Object] = &[replicated_object(
    ReplicatedType::Counter,
    &[(Function::Add, 2), (Function::Remove, 1), (Function::Read, 1)],
)];
static GROW_ONLY_OPERATIONS: &[Object] =
    &[replicated_object(ReplicatedType::Counter, &[(Function::Add, 1), (Function::Read, 1)])];

const STRONG_CONVERGENCE: Invariant =
    Invariant::equivalent_to("strong_convergence", "same_updates_same_value").needs(Needs::Write);
const AS_SPECIFIED: Invariant =
    Invariant::equivalent_to("as_specified", "as_updates_say").needs(Needs::Write);
const LINEARIZABLE: Invariant = Invariant::equivalent_to("linearizable", "latest_seen").needs(Needs::Read);

/// The declarations that all four data types share.
const REPLICAS: Algorithm = Algorithm {
    pattern: EVENTUAL_CONSISTENCY,
    other_patterns: &[REPLICATION],
    message_prefix: Some("crdt"),
    nodes: ServerCount { min: 2, max: clock::SITES as u32, default: 3 },
    messages: &concat_kinds::<{ REQUESTS.len() + Gossip::KINDS.len() }>(&[REQUESTS, Gossip::KINDS]),
    hues: Hues::Shards,
    series: view::Measured::SERIES,
    lanes: &["agreement"],
    transport: Transport::Datagram,
    uses: |_| Uses::DATA,
    promises,
    invariants: &[STRONG_CONVERGENCE, AS_SPECIFIED, LINEARIZABLE],
    node_params: &[NodeParams::all("server")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

const CLOSED_LOOP: (&str, declare::Value) = ("/workload/mode", declare::Value::Choice("closed"));
const ONE_KEY: (&str, declare::Value) = ("/workload/keys", declare::Value::Int(1));
const ONLY_UPDATES: (&str, declare::Value) = ("/workload/read_share", declare::Value::Real(0.0));
const SHORT_INTERVAL: (&str, declare::Value) =
    ("/system/params/interval", declare::Value::Duration(200 * MILLISECOND));

/// In the workbench, the clients update one object, and the replicas agree between two updates. The board shows what a read
/// would return.
const START: Start = Start {
    rate: 12.0,
    params: &[Start::SLOW_CLIENTS, Start::HALF_SPEED, CLOSED_LOOP, ONE_KEY, ONLY_UPDATES, SHORT_INTERVAL],
};

static TEXT: Algorithm = Algorithm {
    id: "crdt_text",
    params: settings::TEXT,
    operations: &[replicated_object(
        ReplicatedType::Text,
        &[(Function::Insert, 3), (Function::Erase, 1), (Function::Poll, 1)],
    )],
    // Like a real editor, a new scenario sends only the edits that a peer lacks.
    start: Start {
        params: &[
            ("by", declare::Value::Choice("operations")),
            Start::SLOW_CLIENTS,
            Start::HALF_SPEED,
            CLOSED_LOOP,
            ONE_KEY,
            ONLY_UPDATES,
        ],
        ..START
    },
    ..REPLICAS
};

pub static COUNTER: Algorithm = Algorithm {
    id: "crdt_counter",
    params: settings::COUNTER,
    operations: COUNTER_OPERATIONS,
    invariants: &[
        STRONG_CONVERGENCE,
        AS_SPECIFIED,
        LINEARIZABLE,
        Invariant::equivalent_to("enough", "not_below_zero").needs(Needs::Write),
    ],
    start: START,
    ..REPLICAS
};

static SET: Algorithm = Algorithm {
    id: "crdt_set",
    params: settings::SET,
    operations: &[replicated_object(
        ReplicatedType::Set,
        &[(Function::Add, 1), (Function::Remove, 1), (Function::Poll, 1)],
    )],
    start: START,
    ..REPLICAS
};

static REGISTER: Algorithm = Algorithm {
    id: "crdt_register",
    params: settings::REGISTER,
    operations: &[Object::REGISTERS, replicated_object(ReplicatedType::Register, &[(Function::Poll, 0)])],
    start: START,
    ..REPLICAS
};

struct Guarantees {
    eventual: bool,
    strong: bool,
    specified: bool,
}

/// Whether a type guarantees eventual convergence, strong convergence and its specification in this mode.
const fn guarantees(kind: Kind, by: ReplicationMode) -> Guarantees {
    const ALL: Guarantees = Guarantees { eventual: true, strong: true, specified: true };
    const NONE: Guarantees = Guarantees { eventual: false, strong: false, specified: false };
    match (kind, by) {
        _ if !kind.is_plain() => ALL,
        // Additions commute, so exactly-once delivery is enough.
        (Kind::MaxCounter | Kind::SumCounter, ReplicationMode::Operations) => ALL,
        (Kind::SumCounter, _) => NONE,
        // Exchanging full states converges, but it can undo removals or lose new updates.
        (_, ReplicationMode::State) => Guarantees { eventual: true, ..NONE },
        _ => NONE,
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let kind = Rules::of(settings).kind;
    let Guarantees { eventual, strong, specified } = guarantees(kind, Config::of(settings).by);
    let promise = |id, promised, assuming, otherwise| Promise {
        id,
        aspect: Aspect::Consistency,
        promised,
        assuming,
        sentence: if promised { "" } else { otherwise },
    };
    let quiescence: &[Condition] = &[Condition::WritesStop, Condition::AllReachable];
    let no_disk_lost: &[Condition] = &[Condition::NoDiskLost];
    let mut promises = vec![
        promise("eventual", eventual, quiescence, "eventual-never"),
        promise("strong_convergence", strong, no_disk_lost, "strong-never"),
        promise("as_specified", specified, no_disk_lost, "specified-never"),
        promise("linearizable", false, &[], ""),
    ];
    if kind.data() == settings::Data::Counter {
        promises.push(promise("enough", false, &[], ""));
    }
    promises.push(Promise {
        aspect: Aspect::Liveness,
        ..promise("available", true, &[Condition::OneReachable], "")
    });
    promises
}

/// Builds the cluster with its concrete type, so that tests can inspect replicas.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Replica>> {
    let nodes: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let replicas = nodes.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let settings = setup.settings_of(&name);
        let config = Config::of(settings);
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.sync_time = config.sync.clone();
        (meta, Replica::new(config, Rules::of(settings), settings.bool("check"), *me, setup.nodes))
    });
    let replicas = replicas.collect();
    let operations = match Rules::of(&setup.settings).kind {
        Kind::GCounter => GROW_ONLY_OPERATIONS,
        kind => match kind.data() {
            settings::Data::Counter => COUNTER_OPERATIONS,
            settings::Data::Register => REGISTER.operations,
            settings::Data::Set => SET.operations,
            settings::Data::Text => TEXT.operations,
        },
    };
    let mut clients = ClientConfig::new(setup.workload.clone(), nodes, Route::Session);
    clients.gives_up_on_unknown_write = true;
    hosted_cluster(setup, replicas, clients.with_objects(operations), 1)
}
