//! Dynamo's settings, and what is promised under them.

use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{count, duration, switch};
use netsplit_parts::{choices, parameters};

parameters! {
    /// Settings of a node, and of a client's part.
    pub struct Config {
        /// N: how many nodes are to have each object.
        copies: u32 = count(3, 1, 7).in_group("quorum"),
        /// R.
        read: u32 = count(2, 1, 7).in_group("quorum"),
        /// W.
        write: u32 = count(2, 1, 7).in_group("quorum"),
        /// How long a node waits for another one before it takes that for failed (ns).
        patience: Nanos = duration(200 * MILLISECOND, MILLISECOND, 60 * SECOND).in_group("quorum"),
        versioning: Versioning = Versioning::OPTION.in_group("versions"),
        /// Pairs that a clock has at most.
        clock_limit: u32 = count(10, 2, 100).in_group("versions"),
        /// A cart remembers which items were deleted.
        deletions: bool = switch(false).in_group("versions"),
        coordination: Coordination = Coordination::OPTION.in_group("requests"),
        /// The load balancer takes a client to the same node each time.
        affinity: bool = switch(false).in_group("requests"),
        writer: Writer = Writer::OPTION.in_group("requests"),
        /// Q: parts of equal size into which the ring is cut.
        partitions: u32 = count(64, 8, 256).in_group("ring"),
        /// Others stand in for nodes that do not answer, and hand over to them later.
        hinted_handoff: bool = switch(true).in_group("repair"),
        read_repair: bool = switch(true).in_group("repair"),
        anti_entropy: bool = switch(true).in_group("repair"),
        /// How often a node compares its trees with another one (ns).
        interval: Nanos = duration(10 * SECOND, 10 * MILLISECOND, 3600 * SECOND).in_group("repair"),
        storage: Storage = Storage::OPTION.in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: Mistake = Mistake::OPTION.in_group("broken"),
    }
}

choices! {
    /// How versions are told apart, and which of them stay.
    pub enum Versioning {
        /// By vector clocks; a version that another one does not know stays beside it, whoever coordinated them.
        Dots = "dots",
        /// By vector clocks as in the paper's example: a node's later version always covers its earlier ones.
        Clocks = "clocks",
        /// By the coordinator's physical clock: the last write wins.
        Timestamps = "last_write",
    }
}

choices! {
    /// Who coordinates requests.
    pub enum Coordination {
        /// A node, which a load balancer chooses.
        Server = "server",
        /// The client itself, which knows the ring.
        Client = "client",
    }
}

choices! {
    /// Which of the nodes of an object coordinates a put.
    pub enum Writer {
        /// The one that answered the get before it first.
        Fastest = "fastest",
        /// The first of the preference list.
        First = "first",
    }
}

choices! {
    /// When a node says that it has written something.
    pub enum Storage {
        /// When it is on the disk.
        Durable = "durable",
        /// At once: it is in a buffer, which goes to the disk each second.
        Buffered = "buffered",
        /// The same, but one of the other nodes says so when it is on the disk.
        OneDurable = "one_durable",
    }
}

choices! {
    /// A mistake to find.
    pub enum Mistake {
        /// None.
        Nothing = "none",
        /// A client that gets several versions goes on with one of them.
        OneSibling = "one_sibling",
        /// A hinted replica is deleted when it is sent, and not when it has arrived.
        HintGone = "hint_gone",
    }
}

impl Config {
    /// How many answers are needed, where there are so many nodes.
    #[must_use]
    pub fn needs(&self, said: u32, members: usize) -> usize {
        said.min(self.copies).min(members as u32).max(1) as usize
    }
}

const fn promise(id: &'static str, aspect: Aspect, assuming: &'static [Condition]) -> Promise {
    Promise { id, aspect, promised: true, assuming, sentence: "" }
}

/// A broken variant claims what the correct one does.
pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let (read, write) = (config.read.min(config.copies), config.write.min(config.copies));
    let kept: &[Condition] = match config.storage {
        Storage::Durable if write == 1 => &[Condition::NoDiskLost],
        Storage::Durable => &[Condition::FewDisksLost],
        Storage::Buffered | Storage::OneDurable => &[Condition::SyncedInTime],
    };
    let live: &[Condition] = match (read, write) {
        (1, 1) => &[Condition::OneReachable],
        _ => &[Condition::EnoughReachable],
    };
    let lost = match config.versioning {
        Versioning::Dots => "",
        Versioning::Clocks => "items-clocks",
        Versioning::Timestamps => "items-last-write",
    };
    vec![
        Promise { promised: false, ..promise("linearizable", Aspect::Consistency, &[]) },
        Promise {
            promised: config.versioning == Versioning::Dots,
            sentence: lost,
            ..promise("items", Aspect::Consistency, kept)
        },
        Promise { promised: read + write > config.copies, ..promise("overlap", Aspect::Consistency, kept) },
        Promise {
            promised: config.anti_entropy,
            ..promise("eventual", Aspect::Consistency, &[Condition::WritesStop, Condition::AllReachable])
        },
        promise("durable", Aspect::Durability, kept),
        promise("available", Aspect::Liveness, live),
    ]
}
