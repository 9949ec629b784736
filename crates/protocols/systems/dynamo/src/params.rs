//! Dynamo's settings, and the guarantees that follow from them.

use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{count, duration, switch};
use netsplit_parts::{choices, parameters};

parameters! {
    /// Settings of a node or a client library.
    pub(crate) struct Config {
        /// N: the number of replicas of each object.
        copies: u32 = count(3, 1, 7).in_group("quorum"),
        /// R: the read quorum.
        read: u32 = count(2, 1, 7).in_group("quorum"),
        /// W: the write quorum.
        write: u32 = count(2, 1, 7).in_group("quorum"),
        /// The timeout after which a silent node is marked as failed.
        patience: Nanos = duration(200 * MILLISECOND, MILLISECOND, 60 * SECOND).in_group("quorum"),
        versioning: Versioning = Versioning::OPTION.in_group("versions"),
        /// The maximum number of pairs in a vector clock.
        clock_limit: u32 = count(10, 2, 100).in_group("versions"),
        /// Whether carts keep tombstones for deleted items.
        deletions: bool = switch(false).in_group("versions"),
        coordination: Coordination = Coordination::OPTION.in_group("requests"),
        /// Whether the load balancer always sends a client to the same node.
        affinity: bool = switch(false).in_group("requests"),
        writer: Writer = Writer::OPTION.in_group("requests"),
        /// Q: the number of equal partitions of the ring.
        partitions: u32 = count(64, 8, 256).in_group("ring"),
        /// Whether other nodes stand in for failed replicas, and hand the data off later.
        hinted_handoff: bool = switch(true).in_group("repair"),
        read_repair: bool = switch(true).in_group("repair"),
        anti_entropy: bool = switch(true).in_group("repair"),
        /// The interval between a node's anti-entropy rounds.
        interval: Nanos = duration(10 * SECOND, 10 * MILLISECOND, 3600 * SECOND).in_group("repair"),
        storage: Storage = Storage::OPTION.in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The rule that decides whether one version supersedes another.
    pub enum Versioning {
        /// Dotted version vectors: concurrent versions stay siblings, even if one node coordinated both.
        DottedVersionVectors = "dots",
        /// Vector clocks as in the paper's example: a node's later version supersedes its earlier one with
        /// the same context.
        VectorClocks = "clocks",
        /// Last write wins, by the coordinator's physical clock.
        Timestamps = "last_write",
    }
}

choices! {
    /// The place where requests are coordinated.
    pub(crate) enum Coordination {
        /// A node, which a load balancer chooses.
        Server = "server",
        /// The client itself, which knows the ring.
        Client = "client",
    }
}

choices! {
    /// Which replica coordinates a put.
    pub(crate) enum Writer {
        /// The replica that responded first to the preceding get.
        Fastest = "fastest",
        /// The first of the preference list.
        First = "first",
    }
}

choices! {
    /// When a node acknowledges a write.
    pub(crate) enum Storage {
        /// After it is synced to disk.
        Durable = "durable",
        /// Immediately, from a buffer that is flushed every second.
        Buffered = "buffered",
        /// Like `Buffered`, except that one replica other than the coordinator syncs first.
        OneDurable = "one_durable",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// No bug.
        Nothing = "none",
        /// The client picks one sibling instead of merging them.
        DropsSiblings = "one_sibling",
        /// A hinted replica is deleted when it is sent, rather than when it is acknowledged.
        HintDeletedBeforeAck = "hint_gone",
    }
}

impl Config {
    /// The effective quorum: the configured size, capped at N and at the number of members.
    pub(crate) fn quorum(&self, configured: u32, members: usize) -> usize {
        configured.min(self.copies).min(members as u32).max(1) as usize
    }
}

/// How many disks can be lost without losing an acknowledged write.
pub(super) fn spare_copies(settings: &Settings, nodes: u32) -> u32 {
    let config = Config::of(settings);
    config.write.min(config.copies).min(nodes) - 1
}

/// How many of a key's nodes can be down while its reads and writes still succeed.
pub(super) fn spare_replicas(settings: &Settings, nodes: u32) -> u32 {
    let config = Config::of(settings);
    config.copies.min(nodes).saturating_sub(config.read.max(config.write))
}

/// The guarantees under these settings. A planted bug does not change them.
pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let (read, write) = (config.read.min(config.copies), config.write.min(config.copies));
    let durability_conditions: &[Condition] = match config.storage {
        Storage::Durable => &[Condition::NoDiskLost],
        Storage::Buffered | Storage::OneDurable => &[Condition::SyncedInTime],
    };
    // A write outlives the loss of some of its copies, although a read may then miss it.
    let has_spare_copies = config.storage == Storage::Durable && write > 1;
    let survives = if has_spare_copies { &[Condition::FewDisksLost] } else { durability_conditions };
    let liveness_conditions: &[Condition] = match (read, write) {
        (1, 1) => &[Condition::OneReachable],
        _ => &[Condition::EnoughReachable],
    };
    let items_sentence = match config.versioning {
        Versioning::DottedVersionVectors => "",
        Versioning::VectorClocks => "items-clocks",
        Versioning::Timestamps => "items-last-write",
    };
    vec![
        Promise::not_promised("linearizable", Aspect::Consistency),
        Promise {
            promised: config.versioning == Versioning::DottedVersionVectors,
            sentence: items_sentence,
            ..Promise::new("items", Aspect::Consistency, durability_conditions)
        },
        Promise {
            promised: read + write > config.copies,
            ..Promise::new("overlap", Aspect::Consistency, durability_conditions)
        },
        Promise {
            promised: config.anti_entropy,
            ..Promise::new("eventual", Aspect::Consistency, &[Condition::WritesStop, Condition::AllReachable])
        },
        Promise::new("durable", Aspect::Durability, survives),
        Promise::new("available", Aspect::Liveness, liveness_conditions),
    ]
}
