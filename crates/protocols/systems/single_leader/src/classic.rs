//! The two retired primary-backup algorithms. Documents and links that name them still open.
//!
//! In the asynchronous one, the next backup in line takes over without asking. The synchronous one promises durability through
//! partitions, so its successor polls the others, claims a new epoch from a quorum, and leads only if it has the most advanced log.

use netsplit_sim::Simulation;
use netsplit_sim::declare::{Aspect, Condition, Promise};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::message::ReplicationMessage;
use super::rules::Rules;
use super::server::Server;
use super::{PlantedBug, SINGLE_LEADER, view};
use netsplit_parts::client::{REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, duration};
use netsplit_parts::host::build_hosted;
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::record::{Algorithm, ServerCount, Setup};
use netsplit_parts::{build_on_demand, choices, parameters};

/// Asynchronous primary-backup: acknowledges a write once it is on the primary's disk.
pub(crate) static ASYNCHRONOUS: Algorithm = Algorithm {
    id: "async_primary_backup",
    // Leaves out the last two parameters, `acks` and `broken`.
    params: Config::TABLE.split_at(Config::TABLE.len() - 2).0,
    build: build_on_demand!(|setup| build(setup, false)),
    promises: |_| promises(false),
    ..SYNCHRONOUS
};

/// Synchronous primary-backup: acknowledges a write once it is also on the backups' disks.
pub(crate) static SYNCHRONOUS: Algorithm = Algorithm {
    id: "sync_primary_backup",
    semantics: 2,
    message_prefix: Some("primary_backup"),
    superseded_by: Some(SINGLE_LEADER.id),
    nodes: ServerCount { min: 1, max: 15, default: 3 },
    params: Config::TABLE,
    leader: netsplit_parts::record::Leader::Marked("server"),
    messages: &concat_kinds::<{ REQUESTS.len() + ReplicationMessage::KINDS.len() }>(&[
        REQUESTS,
        ReplicationMessage::KINDS,
    ]),
    series: view::Measured::SERIES,
    lanes: &["primaries"],
    promises: |_| promises(true),
    node_params: &[NodeParams::all("server")],
    build: build_on_demand!(|setup| build(setup, true)),
    ..Algorithm::DEFAULTS
};

parameters! {
    /// Settings of a server.
    pub(crate) struct Config {
        heartbeat: Nanos = duration(500 * MILLISECOND, MILLISECOND, 60 * SECOND),
        failover: Nanos = duration(3 * SECOND, MILLISECOND, 3600 * SECOND),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
        acks: Acks = Acks::OPTION,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// How many backups must have a write on disk before it is acknowledged.
    pub(crate) enum Acks {
        All = "all",
        /// Enough backups to form a majority with the primary.
        Majority = "majority",
        One = "one",
    }
}

fn promises(synchronous: bool) -> Vec<Promise> {
    vec![
        Promise {
            id: "durable",
            aspect: Aspect::Durability,
            promised: synchronous,
            assuming: &[Condition::BackupsAcknowledge, Condition::NoDiskLost],
            sentence: if synchronous { "durable-sync" } else { "durable-async" },
        },
        Promise::not_promised("linearizable", Aspect::Consistency),
        Promise {
            id: "live",
            aspect: Aspect::Liveness,
            promised: !synchronous,
            assuming: &[Condition::PrimaryUp],
            sentence: if synchronous { "live-sync" } else { "live-async" },
        },
    ]
}

fn build(setup: &Setup, synchronous: bool) -> Box<dyn Simulation> {
    let nodes: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let servers = nodes.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let config = Config::of(setup.settings_of(&name));
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.sync_time = config.sync.clone();
        (meta, Server::new(Rules::classic(&config, synchronous), *me, setup.nodes))
    });
    build_hosted(setup, servers.collect(), nodes.clone(), Route::Leader, 1)
}
