//! Single-leader replication: one server orders all writes and streams them to its followers. If it fails, a follower takes over.
//!
//! - **A write.** The leader syncs the write to its disk and only then sends it. A follower writes, syncs and applies it. The
//!   client gets its answer after the leader's sync (asynchronous, the default) or once enough followers have confirmed. Other
//!   clients see the write at that point (MySQL's `AFTER_SYNC`), or right after the leader's sync (`AFTER_COMMIT`).
//!   Semi-synchronous replication falls back to asynchronous after 10 s, until the followers have caught up.
//! - **Acknowledgments.** Followers report their position once per write, or as the products do: a PostgreSQL standby reports
//!   each step, and a MySQL replica replies only if the source is waiting.
//! - **Asynchronous commit** (`own_disk` off). The write stays in the leader's memory until the WAL writer flushes it (`wal`).
//! - **Automatic failover.** A follower that has not heard from the leader for 3 s polls the others. More than half of the followers
//!   must answer, and enough of them that one has every confirmed write. The most advanced one leads in a new epoch. A follower
//!   cancels its poll if it hears from the leader, as repmgr does. The poll is not a vote, so an unlucky partition can leave two
//!   leaders. The higher epoch wins. Without fencing, an operator has to demote the other leader.
//! - **A limit on lag** (`max_lag`, `max_lag_time`) keeps a follower that is too far behind from taking over on its own (`lag`).
//! - **Manual failover.** A promotion always succeeds. A leader that can be reached steps down first. An operator can also demote
//!   the leader.
//! - **The old leader** comes back in its old epoch. Once it learns of the new one, it discards the writes that the new leader lacks.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod aliases;
mod capabilities;
mod classic;
mod failover;
mod follower;
mod lag;
mod leader;
mod message;
mod narration;
mod presets;
mod rules;
mod scene;
mod server;
mod view;
mod wal;
mod watch;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{ActionKind, Aspect, Condition, MessageKind, Promise, Role, Settings, Shape};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use message::{Entry, LogStatus, ReplicationMessage};
pub(crate) use rules::Rules;
pub use server::{Server, Timer};

use netsplit_parts::client::{ClientConfig, REQUESTS, Readers, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, duration, switch};
use netsplit_parts::fault_model::{Dependency, FaultModel, minority};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::record::{Algorithm, Cap, Invariant, Needs, ProductName, Setup, System};
use netsplit_parts::{build_on_demand, choices, parameters};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&SINGLE_LEADER, &classic::ASYNCHRONOUS, &classic::SYNCHRONOUS],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// A failover starts only after the failure detection timeout (`ttl` in Patroni's "Dynamic Configuration
/// Settings"), and a semi-synchronous leader waits for its followers until it falls back.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[Dependency::liveness(&["server"])
        .tolerating(minority)
        .with_extra_recovery(fallback_time)],
    failure_timeout: &["patience", "failover"],
    heartbeat: Some("heartbeat"),
    ..FaultModel::DEFAULT
};

pub static SINGLE_LEADER: Algorithm = Algorithm {
    id: "single_leader",
    semantics: 5,
    nodes: netsplit_parts::ranges::SINGLE_LEADER_NODES,
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    products: &[
        ProductName { name: "postgres", preset: Some("postgres_local") },
        ProductName { name: "postgresql", preset: Some("postgres_local") },
        ProductName { name: "mysql", preset: Some("alone") },
    ],
    leader: netsplit_parts::record::Leader::Marked("server"),
    presets: presets::PRESETS,
    messages: &concat_kinds::<{ REQUESTS.len() + ReplicationMessage::KINDS.len() + 1 }>(&[
        REQUESTS,
        ReplicationMessage::KINDS,
        &[CANCEL],
    ]),
    series: view::Measured::SERIES,
    lanes: &["primaries"],
    actions: &[ActionKind::on_server("promote"), ActionKind::on_server("demote")],
    promises,
    invariants: &[
        Invariant::equivalent_to("acknowledged_is_copied", "acknowledged_is_copied").needs(Needs::Write),
        // With settings that do not make writes durable, it is not promised either.
        Invariant::implied_by("durable", "acknowledged_is_copied"),
        Invariant::equivalent_to("read_lasts", "read_is_kept").needs(Needs::Read),
    ],
    // One node needs no confirmation, but the setting cannot be 0.
    caps: |setup| vec![Cap::new("confirmations", (setup.nodes - 1).max(1))],
    node_params: &[NodeParams::all_but("server", "cancel_on_timeout product")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// The appearance of a client's cancel request.
const CANCEL: MessageKind = MessageKind::new("Cancel", Role::Client, Shape::HollowTriangle);

parameters! {
    /// Settings of a server.
    pub(crate) struct Config {
        replication: Replication = Replication::OPTION,
        confirmations: u32 = count(1, 1, 14),
        confirm: Confirm = Confirm::OPTION,
        tells: AckPolicy = AckPolicy::OPTION,
        standbys: Standbys = Standbys::OPTION,
        wal_sender_timeout: Nanos = duration(60 * SECOND, 0, 3600 * SECOND),
        fallback: Nanos = duration(10 * SECOND, 0, 3600 * SECOND),
        commit: Commit = Commit::OPTION,
        cancel_on_timeout: bool = switch(false),
        own_disk: bool = switch(true),
        wal_writer_delay: Nanos = duration(200 * MILLISECOND, MILLISECOND, 10 * SECOND),
        failover: Failover = Failover::OPTION.in_group("failover"),
        patience: Nanos = duration(3 * SECOND, MILLISECOND, 3600 * SECOND).in_group("failover"),
        heartbeat: Nanos = duration(500 * MILLISECOND, MILLISECOND, 60 * SECOND).in_group("failover"),
        successor: Successor = Successor::OPTION.in_group("failover"),
        max_lag: u64 = count(0, 0, 1 << 30).in_group("failover"),
        max_lag_time: Nanos = duration(0, 0, 86_400 * SECOND).in_group("failover"),
        fencing: Fencing = Fencing::OPTION.in_group("failover"),
        reads: Reads = Reads::OPTION.in_group("reads"),
        apply: Nanos = duration(0, 0, 60 * SECOND).in_group("reads"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        full_disk: FullDisk = FullDisk::OPTION.in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        product: Product = Product::OPTION.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The product whose names for settings explanations use. Its presets set this.
    pub(crate) enum Product {
        Generic = "generic",
        Postgresql = "postgresql",
        Mysql = "mysql",
    }
}

choices! {
    /// Whether the leader waits for followers before it acknowledges a write.
    pub(crate) enum Replication {
        /// The leader does not wait.
        Asynchronous = "asynchronous",
        /// The leader waits, but falls back to asynchronous replication after a timeout.
        SemiSynchronous = "semi_synchronous",
        /// The leader waits indefinitely.
        Synchronous = "synchronous",
    }
}

choices! {
    /// The point at which a follower confirms a write.
    pub(crate) enum Confirm {
        /// After syncing it to disk.
        Durable = "durable",
        /// After receiving it.
        Received = "received",
        /// After applying it, so that reads see it.
        Applied = "applied",
    }
}

choices! {
    /// How often a follower reports its position.
    pub(crate) enum AckPolicy {
        /// Once per write, at the step that the leader waits for.
        OncePerWrite = "awaited",
        /// After receiving a write and again after syncing it, as in PostgreSQL.
        EachStep = "each_step",
        /// Only if the leader waits for confirmations, as in MySQL.
        OnRequest = "asked",
    }
}

choices! {
    /// Which followers' confirmations count.
    pub(crate) enum Standbys {
        /// The fastest followers.
        Any = "any",
        /// The first followers in priority order that are connected and have caught up.
        First = "first",
    }
}

choices! {
    /// When a write becomes visible to other clients on the leader.
    pub(crate) enum Commit {
        /// When it is acknowledged.
        AfterReplication = "after_copies",
        /// When it is on the leader's disk.
        BeforeReplication = "before_copies",
    }
}

choices! {
    /// The trigger for a failover.
    pub(crate) enum Failover {
        /// A follower, after the leader times out.
        Timeout = "timeout",
        /// An operator.
        Manual = "by_hand",
    }
}

choices! {
    /// Which follower becomes the next leader.
    pub(crate) enum Successor {
        /// The follower with the most advanced log.
        MostAdvanced = "most_advanced",
        /// The next follower in line, however far behind it is.
        Any = "any",
    }
}

choices! {
    /// Which nodes reject a leader with an outdated epoch.
    pub(crate) enum Fencing {
        Followers = "followers",
        /// The followers, and clients that have written to a newer leader.
        Clients = "clients",
        /// There is no fencing.
        Nothing = "none",
    }
}

choices! {
    /// Which servers answer reads.
    pub(crate) enum Reads {
        Leader = "leader",
        /// Followers, from possibly stale data.
        Followers = "followers",
        /// Followers, once they have applied the client's last write.
        Position = "position",
    }
}

choices! {
    /// A server's reaction to a full disk.
    pub(crate) enum FullDisk {
        /// The write fails with an error.
        Reject = "reject",
        /// The process exits, as PostgreSQL does when it cannot write its WAL.
        Panic = "panic",
        /// The write waits for free space, as in MySQL's binary log.
        Wait = "wait",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// The leader counts a write as replicated as soon as it is sent.
        ReplicatedWhenSent = "early",
        /// A follower appends entries without checking that the preceding entry matches.
        NoLogMatchCheck = "no_check",
    }
}

/// A failover loses nothing if a silent server is really down and no operator forces a promotion. A manual failover can lose
/// commits even with synchronous replication (Patroni documentation, "Replication modes", "Synchronous mode").
const SAFE_FAILOVER: &[Condition] = &[
    Condition::NoDiskLost,
    Condition::DelaysBounded,
    Condition::NoMessageLost,
    Condition::OnlyCrashes,
    Condition::NoForcedPromotion,
];

/// Reads also need a primary that does not restart, because recovery exposes the commits that were still waiting for a standby
/// (PostgreSQL manual, "Synchronous Replication", "Planning for High Availability").
const SAFE_FAILOVER_WITHOUT_RESTART: &[Condition] = &[
    Condition::NoDiskLost,
    Condition::DelaysBounded,
    Condition::NoMessageLost,
    Condition::OnlyCrashes,
    Condition::NoForcedPromotion,
    Condition::NoRestart,
];

/// How long a leader waits for its followers before it acknowledges writes without them.
fn fallback_time(settings: &Settings) -> Nanos {
    let config = Config::of(settings);
    if config.replication == Replication::SemiSynchronous { config.fallback } else { 0 }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let waits_for_followers = config.replication != Replication::Asynchronous;
    let never_falls_back =
        waits_for_followers && (config.replication == Replication::Synchronous || config.fallback == 0);
    let promotes_most_advanced = config.successor == Successor::MostAdvanced;
    let syncs_to_disks = config.own_disk && config.confirm != Confirm::Received;
    let durable_sentence = match config.replication {
        Replication::Asynchronous => "durable-asynchronous",
        _ if !never_falls_back => "durable-fallback",
        _ if !promotes_most_advanced => "durable-any",
        _ if !syncs_to_disks => "durable-received",
        _ => "durable",
    };
    let survives = never_falls_back && promotes_most_advanced && syncs_to_disks;
    let durable = Promise {
        id: "durable",
        aspect: Aspect::Durability,
        promised: survives,
        assuming: if survives { SAFE_FAILOVER } else { &[] },
        sentence: durable_sentence,
    };
    let is_visible_early = !waits_for_followers || config.commit == Commit::BeforeReplication;
    // A canceled wait leaves the transaction committed locally (`SyncRepWaitForLSN` in `syncrep.c`). With `successor: any`, the
    // promoted standby may lack commits (Patroni documentation, "Replication modes", "PostgreSQL synchronous replication").
    let reads_survive =
        never_falls_back && !is_visible_early && promotes_most_advanced && !config.cancel_on_timeout;
    let read = Promise {
        id: "read_lasts",
        aspect: Aspect::Durability,
        promised: reads_survive,
        assuming: if reads_survive { SAFE_FAILOVER_WITHOUT_RESTART } else { &[] },
        sentence: match never_falls_back {
            _ if is_visible_early => "read-lasts-early",
            false => "read-lasts-fallback",
            true if config.cancel_on_timeout => "read-lasts-cancel",
            true if !promotes_most_advanced => "read-lasts-any",
            true => "",
        },
    };
    let read_your_writes = Promise {
        id: "read_your_writes",
        aspect: Aspect::Consistency,
        promised: config.reads != Reads::Followers,
        assuming: &[Condition::LeaderStays],
        sentence: match config.reads {
            Reads::Leader => "",
            Reads::Followers => "read-your-writes-followers",
            Reads::Position => "read-your-writes-position",
        },
    };
    let linearizable = Promise {
        id: "linearizable",
        aspect: Aspect::Consistency,
        promised: false,
        assuming: &[],
        sentence: if config.reads == Reads::Leader { "" } else { "linearizable-followers" },
    };
    let live = Promise {
        id: "live",
        aspect: Aspect::Liveness,
        promised: !never_falls_back,
        assuming: &[Condition::PrimaryUp],
        sentence: if never_falls_back { "live-synchronous" } else { "" },
    };
    // Unlike a failover, waiting for followers does not depend on timing or on messages arriving.
    let acknowledged_is_copied = survives.then_some(Promise::new(
        "acknowledged_is_copied",
        Aspect::Durability,
        &[Condition::NoDiskLost],
    ));
    [linearizable, read_your_writes, read, durable, live].into_iter().chain(acknowledged_is_copied).collect()
}

/// Builds the cluster with its concrete type, so that tests can inspect the servers.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let nodes: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let servers = nodes.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let config = Config::of(setup.settings_of(&name));
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.sync_time = config.sync.clone();
        (meta, Server::new(Rules::new(&config), *me, setup.nodes))
    });
    let servers = servers.collect();
    let Config { reads, cancel_on_timeout, .. } = Config::of(&setup.settings);
    let mut clients = ClientConfig::new(setup.workload.clone(), nodes, Route::Leader);
    clients.gives_up_on_unknown_write = true;
    clients.sends_cancel = cancel_on_timeout;
    clients.readers = (reads != Reads::Leader).then_some(Readers::Others);
    clients.sends_timeout = reads == Reads::Position;
    hosted_cluster(setup, servers, clients, 1)
}

#[cfg(test)]
mod tests;
