//! Maelstrom's ten workloads: the requests that clients send, and the replies that they accept.
//!
//! The messages follow `doc/workloads.md` in jepsen-io/maelstrom, and the mix of requests follows
//! `src/maelstrom/workload`. `netsplit-lab` judges the [`Exchange`]s that the clients record.

mod config;
mod exchange;
pub(crate) mod generator;
pub(crate) mod schema;

use netsplit_parts::operations::{Model, Object, ReplicatedType};
use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::history::Function;
use netsplit_sim::time::{Nanos, SECOND};

pub use config::{CONSISTENCY_PARAMS, Config};
pub use exchange::{Exchange, Json, Reply, Request, Response};

/// The default time between the last regular request and the final reads.
pub const FINAL_READ_DELAY: Nanos = 10 * SECOND;
/// How long a client waits for a reply, except in `lin-kv`.
const TIMEOUT: Nanos = 5 * SECOND;

/// The promise that every node starts, keeps running and prints only messages.
pub const NODES_RUN: &str = "nodes_run";
/// The promise that replies to clients have the documented format.
pub const VALID_REPLIES: &str = "valid_replies";
/// The promise that enough requests succeed.
pub const AVAILABLE: &str = "requests_succeed";

/// A problem for the user's nodes to solve.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Workload {
    /// Send a payload back.
    Echo,
    /// Generate IDs that are unique across the cluster.
    UniqueIds,
    /// Spread values to every node.
    Broadcast,
    /// A grow-only set.
    GSet,
    /// A grow-only counter.
    GCounter,
    /// A counter with increments and decrements.
    PnCounter,
    /// A linearizable key-value store.
    LinKv,
    /// Append-only logs with offsets.
    Kafka,
    /// Transactions on registers.
    TxnRwRegister,
    /// Transactions on lists.
    TxnListAppend,
}

/// Declares a workload's object. It is `aside`, because only the workload's generator can invoke it.
const fn object(model: Model, functions: &'static [(Function, u32)], promise: &'static str) -> [Object; 1] {
    [Object { model, functions, promise, is_background: true }]
}

impl Workload {
    /// Every workload, from the easiest to the hardest.
    pub const ALL: [Self; 10] = [
        Self::Echo,
        Self::UniqueIds,
        Self::Broadcast,
        Self::GSet,
        Self::GCounter,
        Self::PnCounter,
        Self::LinKv,
        Self::Kafka,
        Self::TxnRwRegister,
        Self::TxnListAppend,
    ];

    const fn name_and_algorithm_id(self) -> (&'static str, &'static str) {
        match self {
            Self::Echo => ("echo", "code_echo"),
            Self::UniqueIds => ("unique-ids", "code_unique_ids"),
            Self::Broadcast => ("broadcast", "code_broadcast"),
            Self::GSet => ("g-set", "code_g_set"),
            Self::GCounter => ("g-counter", "code_g_counter"),
            Self::PnCounter => ("pn-counter", "code_pn_counter"),
            Self::LinKv => ("lin-kv", "code_lin_kv"),
            Self::Kafka => ("kafka", "code_kafka"),
            Self::TxnRwRegister => ("txn-rw-register", "code_txn_rw_register"),
            Self::TxnListAppend => ("txn-list-append", "code_txn_list_append"),
        }
    }

    /// Maelstrom's name for the workload, such as `g-set`.
    pub const fn name(self) -> &'static str {
        self.name_and_algorithm_id().0
    }

    /// The id of the workload's algorithm in documents, such as `code_g_set`.
    pub const fn algorithm_id(self) -> &'static str {
        self.name_and_algorithm_id().1
    }

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|workload| workload.name() == name)
    }

    pub fn of_algorithm(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|workload| workload.algorithm_id() == id)
    }

    /// The `type` of each request that clients send.
    pub const fn request_types(self) -> &'static [&'static str] {
        match self {
            Self::Echo => &["echo"],
            Self::UniqueIds => &["generate"],
            Self::Broadcast => &["broadcast", "read"],
            Self::GSet | Self::GCounter | Self::PnCounter => &["add", "read"],
            Self::LinKv => &["read", "write", "cas"],
            Self::Kafka => &["send", "poll", "commit_offsets", "list_committed_offsets"],
            Self::TxnRwRegister | Self::TxnListAppend => &["txn"],
        }
    }

    /// Whether the clients read once more after the nodes have had time to converge.
    pub const fn has_final_reads(self) -> bool {
        matches!(self, Self::Broadcast | Self::GSet | Self::GCounter | Self::PnCounter | Self::Kafka)
    }

    /// How long a run must continue after `workload.stop`, so that the last requests can be answered.
    pub fn settle_time(self, recovery_time: Nanos, mean_latency: Nanos) -> Nanos {
        // A set is usually read locally. Waiting longer would inflate the message count of periodic gossip.
        let hops = if matches!(self, Self::Broadcast | Self::GSet) { 2 } else { 40 };
        let reply_time = SECOND.saturating_add(mean_latency.saturating_mul(hops)).min(TIMEOUT);
        reply_time.saturating_add(if self.has_final_reads() { recovery_time } else { 0 })
    }

    /// How long a client waits for a reply.
    pub(crate) fn timeout(self, mean_latency: Nanos) -> Nanos {
        if self == Self::LinKv { SECOND.max(mean_latency.saturating_mul(10)) } else { TIMEOUT }
    }

    /// The value for `Algorithm::operations`.
    pub(crate) const fn objects(self) -> &'static [Object] {
        use Function::{Append, Commit, Poll, Read};
        use Model::{Registers, Replicated, Topic, Transactions, UniqueIds, Work};
        use ReplicatedType::{Counter, Set};
        match self {
            Self::Echo => &const { object(Work, Object::WORK.functions, "echoes") },
            Self::UniqueIds => &const { object(UniqueIds, Object::WORK.functions, "unique_ids") },
            Self::Broadcast | Self::GSet => {
                &const { object(Replicated(Set), Object::SETS.functions, "no_lost_values") }
            }
            Self::GCounter | Self::PnCounter => {
                &const { object(Replicated(Counter), Object::COUNTERS.functions, "counter_converges") }
            }
            Self::LinKv => &const { object(Registers, Object::CAS_REGISTERS.functions, "linearizable") },
            Self::Kafka => {
                &const { object(Topic, &[(Append, 1), (Poll, 1), (Commit, 1), (Read, 1)], "log_order") }
            }
            Self::TxnRwRegister | Self::TxnListAppend => {
                &const { object(Transactions, Object::LISTS.functions, "isolation") }
            }
        }
    }

    /// The id of the promise that is specific to this workload.
    pub const fn main_promise(self) -> &'static str {
        self.objects()[0].promise
    }

    /// Returns the guarantees of a correct solution.
    pub(crate) fn promises(self, _settings: &Settings) -> Vec<Promise> {
        vec![
            Promise::new(self.main_promise(), Aspect::Consistency, &[Condition::NoDiskLost]),
            Promise::new(NODES_RUN, Aspect::Consistency, &[]),
            Promise::new(VALID_REPLIES, Aspect::Consistency, &[]),
            Promise::new(AVAILABLE, Aspect::Liveness, &[]),
        ]
    }
}
