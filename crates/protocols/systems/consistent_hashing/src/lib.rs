//! Consistent hashing: keys and nodes hash onto one ring, and a joining node takes over only what is next to its
//! points, while the ring serves traffic.
//!
//! Each node has several points on the ring (virtual nodes), and any node forwards a request to the key's owner.
//!
//! Authority moves once for each old owner: the joiner pulls copies while the owner goes on serving and marks what
//! is written meanwhile; then the joiner asks for the hand-over, the owner stops answering for those keys for good
//! and sends what it marked, and only then the joiner answers. Every step is asked for again until it is answered,
//! so lost messages delay a move and lose nothing.
//!
//! A node leaves by the reverse process: the next servers on the ring
//! copy its arcs while it serves them, each takes over by the same hand-over, and then it is out. A joiner, several that
//! leave at once and crashes may come between: an arc has one owner, who alone can give it away.
//!
//! `fidelity.json` lists the sources, assumptions and omissions.

mod chart;
mod message;
mod moves;
mod server;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::declare::{ActionKind, Aspect, Condition, Layout, Promise};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, Simulation};

pub use message::Move;
pub use server::Shard;

use chart::Rings;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, duration};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::record::{Algorithm, Hues, Invariant, SHARDING, Setup};
use netsplit_parts::{choices, parameters};

/// What the registry has of this folder.
pub static RECORDS: &[&Algorithm] = &[&CONSISTENT_HASHING];

/// Consistent hashing.
pub static CONSISTENT_HASHING: Algorithm = Algorithm {
    id: "consistent_hashing",
    semantics: 2,
    pattern: SHARDING,
    nodes: (1, 50, 5),
    spares: 1,
    params: Config::TABLE,
    messages: &concat_kinds::<{ REQUESTS.len() + Move::KINDS.len() }>(&[REQUESTS, Move::KINDS]),
    layout: Layout::Ring,
    series: view::Measured::SERIES,
    lanes: &[("members", "")],
    actions: &[
        ActionKind { id: "add_node", label: "", on_node: false },
        ActionKind { id: "decommission", label: "", on_node: true },
    ],
    hues: Hues::Shards,
    promises: |_| {
        vec![
            Promise {
                id: "durable",
                aspect: Aspect::Durability,
                promised: true,
                assuming: &[Condition::NoDiskLost],
                sentence: "",
            },
            Promise {
                id: "linearizable",
                aspect: Aspect::Consistency,
                promised: true,
                // Each key has a single copy. Surviving a lost disk takes replication ("Dynamo", section 4.3).
                assuming: &[Condition::NoCrashInMove, Condition::NoDiskLost],
                sentence: "",
            },
            Promise {
                id: "live",
                aspect: Aspect::Liveness,
                promised: true,
                assuming: &[Condition::OwnerReachable],
                sentence: "",
            },
        ]
    },
    invariants: &[Invariant::implied_by("linearizable", "one_owner")],
    build,
    ..Algorithm::DEFAULTS
};

parameters! {
    /// Settings of a server.
    pub struct Config {
        virtual_nodes: u64 = count(8, 1, 256),
        stock: u64 = count(2_000, 0, 100_000),
        batch: u64 = count(20, 1, 10_000),
        pace: Nanos = duration(100 * MILLISECOND, MILLISECOND, 60 * SECOND),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
        broken: Mistake = Mistake::OPTION.in_group("broken"),
    }
}

choices! {
    /// A mistake to find.
    pub enum Mistake {
        /// None.
        Nothing = "none",
        /// A joiner answers once it has the copies, before the old owner has stopped.
        Early = "early",
        /// Who hands over does not send what was written since it was copied.
        NoLatest = "no_latest",
        /// A joiner never answers for what it got from the first old owner.
        Unclaimed = "unclaimed",
    }
}

fn build(setup: &Setup) -> Box<dyn Simulation> {
    Box::new(cluster(setup))
}

/// A run with its type: for tests that look into it.
#[must_use]
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Shard>> {
    let all = Config::of(&setup.settings);
    let name = |node: u32| format!("n{}", node + 1);
    let rings = Arc::new(Rings::new(setup.nodes, all.virtual_nodes as u32, all.stock));
    let servers = (0..setup.nodes + setup.spares.min(1)).map(|me| {
        let own = Config::of(setup.settings_of(&name(me)));
        let mut meta = setup.meta(name(me), 0);
        meta.workers = 1;
        meta.absent = me >= setup.nodes;
        meta.sync = own.sync.clone();
        // The ring and what is on it are the same for all.
        let config = Config { virtual_nodes: all.virtual_nodes, stock: all.stock, ..own };
        (meta, Shard::new(Arc::clone(&rings), me, config))
    });
    let targets = (0..setup.nodes).map(NodeId).collect();
    let mut clients = ClientConfig::new(setup.workload.clone(), targets, Route::Session);
    // The owner answers a forwarded request, and it would apply a repeated write twice.
    (clients.relayed, clients.careful) = (true, true);
    hosted_cluster(setup, servers.collect(), clients, 1)
}
