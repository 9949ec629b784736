//! Isolation levels: one SQL database with two or three sessions, as PostgreSQL and MySQL's InnoDB implement them.
//!
//! [`netsplit_sql`] is the database. This crate adds connections, timers, a disk and the picture. A statement is an
//! action on a session, so a script is an ordinary scenario. A session sends one statement at a time and queues the
//! rest, so the same script runs at every level, whether or not it blocks there.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod config;
mod examples;
mod findings;
mod member;
mod message;
mod naming;
mod narration;
mod outcome;
mod paste;
mod scene;
mod script;
mod server;
mod session;
mod syntax;
mod view;
mod watch;

use netsplit_parts::build_on_demand;
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::record::{Algorithm, Hues, ServerCount, Setup, System, TRANSACTIONS, Uses};
use netsplit_sim::core::KeepaliveTimeout;
use netsplit_sim::declare::{Layout, NodeRole};
use netsplit_sim::{Cluster, NodeId};

use capabilities::{CAPABILITIES, VOCABULARY};
use config::Config;
use member::Member;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&ISOLATION],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Only the database stores data.
static FAULT_MODEL: FaultModel =
    FaultModel { dependencies: &[Dependency::disks(&["database"])], ..FaultModel::DEFAULT };

static ISOLATION: Algorithm = Algorithm {
    id: "isolation",
    semantics: 5,
    pattern: TRANSACTIONS,
    nodes: ServerCount { min: 1, max: 1, default: 1 },
    params: Config::TABLE,
    aliases: config::ALIASES,
    roles: &[
        NodeRole { id: "database", prefix: "db", tier: 1, client: false },
        NodeRole { id: "session", prefix: "s", tier: 0, client: false },
    ],
    operations: &[],
    messages: message::Wire::KINDS,
    layout: Layout::Tiers,
    hues: Hues::Shards,
    uses: |_| Uses { clients: false, keys: false, work: false, ..Uses::DATA },
    series: view::Metrics::SERIES,
    actions: capabilities::ACTIONS,
    promises: watch::promises,
    invariants: watch::INVARIANTS,
    warnings: config::warnings,
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// The database's node. The sessions follow it.
const DATABASE: NodeId = NodeId(0);
const DATABASE_ROLE: u8 = 0;
const SESSION_ROLE: u8 = 1;

fn cluster(setup: &Setup) -> Cluster<Member> {
    let config = Config::of(&setup.settings);
    let mut meta = setup.meta("db1".to_owned(), DATABASE_ROLE);
    meta.keepalive_timeouts = vec![KeepaliveTimeout { peer_role: SESSION_ROLE, timeout: config.keepalive }];
    let mut nodes = vec![(meta, Member::Server(Box::new(server::Server::new(config.clone()))))];
    for id in 0..config.sessions as usize {
        let meta = setup.meta(format!("s{}", id + 1), SESSION_ROLE);
        nodes.push((meta, Member::Session(session::Session::new(id))));
    }
    Cluster::new(setup.seed, setup.network.clone(), nodes)
}
