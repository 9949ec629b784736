//! Amazon DynamoDB. Each partition has a leader and replicas in three zones. A global secondary index and
//! other regions receive writes asynchronously.
//!
//! Sources, assumptions and omissions are in `fidelity.json`. Section numbers refer to the USENIX ATC 2022
//! paper listed there.
//!
//! - Writes (3, `router`, `leader`): a request router takes capacity tokens and forwards the write to the
//!   leader of the partition that owns the key's hash. The leader replicates the record, and replies once a
//!   quorum has synced it.
//! - Reads: the leader serves strongly consistent reads locally while its lease is valid. Any replica serves
//!   eventually consistent reads, the default, from the records that it knows to be committed.
//! - Failover (3 and 6.2, `replica`): a follower that hears nothing from the leader asks the other replicas.
//!   It starts a Multi-Paxos election only if a majority cannot hear the leader. The new leader waits for the
//!   old lease to expire.
//! - Repair (5.1 and 6.1, `repair`): the leader replaces an unresponsive replica with a log replica, which
//!   takes seconds because it copies only the recent log. A full copy takes minutes, on the same node once it
//!   is back or on another node in its zone, and then replaces the log replica.
//! - The partition map (6.6, `router`, `directory`): leaders report their partitions to MemDS. Routers cache
//!   the map and refresh an entry whenever they use it. A node that does not lead a partition names the
//!   leader, if it knows it.
//! - Throughput (4, `tokens`): routers get tokens from global admission control, which enforces the table's
//!   capacity. Each partition is also limited to 1,000 write and 3,000 read units per second. Requests over a
//!   limit are throttled.
//! - The index and other regions (`stream`): leaders stream changes in order, and resume from the receiver's
//!   position. Of two versions of an item, the one with the later timestamp wins.

mod aliases;
mod capabilities;
mod data;
mod directory;
mod leader;
mod message;
mod narration;
mod params;
mod recent;
mod repair;
mod replica;
mod router;
mod scene;
mod server;
mod stream;
mod table;
mod tokens;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::core::NodeMeta;
use netsplit_sim::declare::{Condition, NodeRole};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use directory::Directory;
pub use leader::LeaderState;
pub use message::{Dynamo, Entry, Rpc};
pub(crate) use params::{Config, Layout, PlantedBug, Reads};
pub use replica::{MemberStatus, Replica};
pub use router::Router;
pub use server::{Member, Server, Timer};
pub use table::{Change, Table};
pub use watch::Watch;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, EVENTUAL_CONSISTENCY, Hues, Invariant, Needs, REPLICATION, SHARDING, Setup, Start, System,
    Uses,
};
use netsplit_sim::declare::Value;
use netsplit_sim::history::Function;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&DYNAMODB],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Routers store nothing, and a partition survives the crash of one replica if its region has three.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::disks(&["storage", "log_node", "region"]),
        Dependency::of(&[Condition::DriftBounded], &["storage", "log_node", "region"]),
        Dependency::liveness(&["storage"])
            .tolerating(|settings, nodes| u32::from(nodes / Config::of(settings).regions >= 3)),
        Dependency::liveness(&["log_node", "router", "region"]),
    ],
    timers: &["lease", "silence"],
    drift_bound: Some("drift"),
    ..FaultModel::DEFAULT
};

pub static DYNAMODB: Algorithm = Algorithm {
    id: "dynamodb",
    semantics: 6,
    pattern: EVENTUAL_CONSISTENCY,
    other_patterns: &[REPLICATION, SHARDING],
    nodes: netsplit_parts::ranges::DYNAMODB_NODES,
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    leader: netsplit_parts::record::Leader::OfKey,
    roles: &[
        NodeRole { id: "storage", prefix: "n", tier: 3, client: false },
        NodeRole { id: "log_node", prefix: "l", tier: 2, client: false },
        NodeRole { id: "router", prefix: "r", tier: 1, client: false },
        NodeRole { id: "region", prefix: "m", tier: 0, client: false },
        CLIENT,
    ],
    operations: &[Object {
        functions: &[(Function::Read, 1), (Function::Write, 1), (Function::Delete, 0), (Function::Cas, 0)],
        ..Object::REGISTERS
    }],
    messages: &concat_kinds::<{ REQUESTS.len() + Dynamo::KINDS.len() }>(&[REQUESTS, Dynamo::KINDS]),
    hues: Hues::Shards,
    uses: |settings| Uses { clock: Config::of(settings).regions > 1, ..Uses::DATA },
    start: Start {
        rate: 0.0,
        params: &[("partitions", Value::Int(2)), ("/system/params/reads", Value::Choice("strong"))],
    },
    series: view::Measured::SERIES,
    lanes: &["leaders"],
    promises: params::promises,
    invariants: &[
        Invariant::equivalent_to("strong_reads", "strong_reads_fresh").needs(Needs::Read),
        Invariant::implied_by("strong_reads", "one_leader_serves"),
        Invariant::implied_by("durable", "acknowledged_by_quorum"),
        Invariant::implied_by("durable", "paxos_agreement"),
        Invariant::equivalent_to("concurrent_kept", "no_write_dropped").needs(Needs::Write),
    ],
    warnings: params::warnings,
    node_params: &[
        NodeParams::only("storage", "service sync"),
        NodeParams::only("log_node", "service sync"),
        NodeParams::only("router", "service"),
        NodeParams::only("region", "service"),
        NodeParams::only("client", "reads"),
    ],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// How long a client retries while the service is unavailable, in place of an SDK's retries with backoff.
const RETRY_PERIOD: Nanos = 25 * SECOND;

/// Builds the concrete cluster, so that tests can inspect its nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let layout = Arc::new(Layout::new(setup));
    let mut nodes: Vec<(NodeMeta, Member)> = Vec::new();
    for index in 0..layout.nodes() {
        let (role, role_index) = layout.role(NodeId(index));
        let name = format!("{}{}", DYNAMODB.roles[usize::from(role)].prefix, role_index + 1);
        let layout = setup.config_of(&name, &layout, |own| layout.with_config(Config::of(own)));
        let mut meta = setup.meta(name, role);
        (meta.workers, meta.sync_time) = (1, layout.config.sync.clone());
        let node_id = NodeId(index);
        let node = match role {
            params::STORAGE_ROLE | params::LOG_ROLE => Member::Server(Box::new(Server::new(layout, node_id))),
            params::ROUTER_ROLE => Member::Router(Router::new(layout, node_id)),
            _ => Member::Directory(Directory::new(layout)),
        };
        nodes.push((meta, node));
    }
    // An application uses its own region, whose routers are interchangeable.
    let route = if layout.regions.len() == 1 { Route::Leader } else { Route::Sticky };
    let mut clients = ClientConfig::new(setup.workload.clone(), layout.routers(), route);
    (clients.gives_up_on_unknown_write, clients.sends_timeout) = (true, true);
    clients.selection_timeout = RETRY_PERIOD;
    hosted_cluster(setup, nodes, clients.with_objects(DYNAMODB.operations), params::CLIENT_ROLE)
}
