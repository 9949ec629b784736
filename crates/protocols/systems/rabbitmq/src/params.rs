//! What there is to set, and what is promised under which settings.

use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{count, duration, integer};
use netsplit_parts::elections::DURABLE;
use netsplit_parts::raft;
use netsplit_parts::raft::RaftConfig;
use netsplit_parts::record::Setup;
use netsplit_parts::{choices, parameters};

choices! {
    /// What kind of queue clients publish to.
    pub enum Kind {
        /// Each broker has a replica of it.
        Quorum = "quorum",
        /// One broker has it.
        Classic = "classic",
    }
}

choices! {
    /// Where a classic queue has messages.
    pub enum Delivery {
        /// On its disk.
        Persistent = "persistent",
        /// In its memory.
        Transient = "transient",
    }
}

choices! {
    /// How a cluster with a classic queue recovers from a partition. All options but the first need Mnesia, which 4.3 removed.
    pub enum Partitions {
        /// Brokers reconnect as soon as the network heals.
        Khepri = "khepri",
        /// They stay apart.
        Ignore = "ignore",
        /// Who reaches no majority stops.
        PauseMinority = "pause_minority",
        /// When the network heals, those start again who have fewer clients.
        Autoheal = "autoheal",
    }
}

choices! {
    /// Whether a consumer publishes an answer for each message.
    pub enum Answers {
        /// It does not.
        Never = "never",
        /// By the connection by which it consumes.
        Shared = "shared",
        /// By a connection of its own.
        Own = "own",
    }
}

choices! {
    /// What becomes of messages that nobody has processed in the end.
    pub enum Letters {
        /// They are gone: the queue has no exchange for dead letters.
        Dropped = "dropped",
        /// They are sent to another queue, and leave this one at once.
        AtMostOnce = "at_most_once",
        /// They leave this queue once they are in the other one.
        AtLeastOnce = "at_least_once",
    }
}

choices! {
    /// What a consumer does with a message that it cannot process.
    pub enum Trouble {
        /// Its process ends, and another one starts.
        Crashes = "crashes",
        /// It gives the message back.
        Requeues = "requeues",
        /// It says that nobody is to have it.
        Rejects = "rejects",
    }
}

choices! {
    /// A mistake to find.
    pub enum Mistake {
        /// None.
        Nothing = "none",
        /// A leader confirms messages that its own publishers send before a majority has them.
        EarlyConfirm = "early_confirm",
        /// A follower takes an acknowledgement for itself, and passes it to nobody.
        OwnAck = "own_ack",
        /// A dead letter leaves its queue as soon as it is sent to the other one.
        EarlyDelete = "early_delete",
    }
}

parameters! {
    /// Settings of all nodes.
    pub struct Config {
        kind: Kind = Kind::OPTION,
        delivery_mode: Delivery = Delivery::OPTION,
        waiting: u32 = count(0, 0, 100_000),
        delivery_limit: i64 = integer(20, -1, 100_000),
        letters: Letters = Letters::OPTION,
        ack_timeout: Nanos = duration(1_800 * SECOND, SECOND, 86_400 * SECOND),
        away_timeout: Nanos = duration(60 * SECOND, 0, 86_400 * SECOND),
        consumers: u32 = count(2, 0, 100).in_group("consumers"),
        prefetch: u32 = count(0, 0, 65_535).in_group("consumers"),
        processing: Nanos = duration(10 * MILLISECOND, 0, 3_600 * SECOND).in_group("consumers"),
        join: Nanos = duration(0, 0, 3_600 * SECOND).in_group("consumers"),
        recovery: Nanos = duration(5 * SECOND, 0, 3_600 * SECOND).in_group("consumers"),
        answers: Answers = Answers::OPTION.in_group("consumers"),
        poison: u32 = count(0, 0, 1_000_000).in_group("consumers"),
        trouble: Trouble = Trouble::OPTION.in_group("consumers"),
        partitions: Partitions = Partitions::OPTION.in_group("history"),
        memory: u32 = count(0, 0, 1_000_000).in_group("machine"),
        disk: u32 = count(0, 0, 1_000_000).in_group("machine"),
        disk_free_limit: u32 = count(50, 0, 1_000_000).in_group("machine"),
        message_size: u32 = count(1, 1, 100_000).in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: Mistake = Mistake::OPTION.in_group("broken"),
    }
}

impl Config {
    /// The number of failed deliveries that a message survives. A classic queue has no limit, and -1 disables it.
    pub(super) fn failure_limit(&self) -> Option<u32> {
        u32::try_from(self.delivery_limit).ok().filter(|_| self.kind == Kind::Quorum)
    }

    /// The dead-letter strategy in effect. Only quorum queues support at-least-once ("Quorum Queues", section "Dead Lettering").
    pub(super) fn dead_lettering(&self) -> Letters {
        match (self.kind, self.letters) {
            (Kind::Classic, Letters::AtLeastOnce) => Letters::AtMostOnce,
            (_, letters) => letters,
        }
    }

    /// The prefetch in effect for a consumer that sets no limit.
    pub(super) fn unlimited_prefetch(&self) -> u32 {
        if self.kind == Kind::Quorum { super::fifo::UNLIMITED } else { u32::MAX }
    }
}

/// Settings that make no sense together.
pub(super) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let has_no_space = |broker: u32| {
        let own = Config::of(setup.settings_of(&format!("n{}", broker + 1)));
        own.disk > 0 && own.disk < own.disk_free_limit
    };
    let checks = [
        (config.dead_lettering() != config.letters, "rabbitmq-warning-classic-letters"),
        ((0..setup.nodes).any(has_no_space), "rabbitmq-warning-small-disk"),
    ];
    checks.into_iter().filter(|(applies, _)| *applies).map(|(_, id)| Text::new(id)).collect()
}

/// What a queue's log is told. Followers with a leader wait for nothing, and a leader looks once a second (`tick_timeout`) who lacks
/// something; votes are asked for again after 1 to 2 s (`election_timeout_action`).
pub(super) fn rules() -> RaftConfig {
    RaftConfig {
        election_min: SECOND,
        election_max: 2 * SECOND,
        heartbeat: SECOND,
        pre_vote: true,
        check_quorum: false,
        refuse: false,
        lease: 0,
        joint: false,
        // `AER_CHUNK_SIZE`.
        max_entries: 128,
        inflight: 32,
        batch: 0,
        announce: true,
        in_turn: false,
        compact: 0,
        keep: 0,
        chunk: u32::MAX,
        measure_from: 0,
        broken: raft::PlantedBug::Nothing,
    }
}

/// What publishers and consumers may rely on.
pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let promise = |id, aspect, promised, assuming| Promise { id, aspect, promised, assuming, sentence: "" };
    let (rejects, classic) =
        (config.poison > 0 && config.trouble == Trouble::Rejects, config.kind == Kind::Classic);
    let endless = config.failure_limit().is_none() && !rejects;
    // A classic queue confirms without fsync, so a power failure can lose confirmed messages (RabbitMQ blog, "How Are The
    // Messages Stored? Not in Memory!", and `sync` in `rabbit_classic_queue_index_v2.erl`).
    let storage: &[Condition] = if classic { &[Condition::NoPowerLoss] } else { &[] };
    // Transient messages go with the memory of a classic queue's broker.
    let kept = !classic || config.delivery_mode == Delivery::Persistent;
    let durable = if classic {
        Promise { promised: kept, assuming: storage, sentence: "durable-classic", ..DURABLE }
    } else {
        DURABLE
    };
    // Who publishes waits while a memory or a disk is full; and what was lost stays lost where nobody starts again.
    let heals = !classic || config.partitions != Partitions::Ignore;
    let room = config.memory == 0 && config.disk == 0;
    let handled = kept && (endless || config.dead_lettering() == Letters::AtLeastOnce);
    let (live, assuming): (_, &[Condition]) = if classic {
        ("live-classic", &[Condition::AllReachable])
    } else {
        ("", &[Condition::MajorityConnected, Condition::QuickBesideTimeout])
    };
    vec![
        durable,
        promise("handled", Aspect::Durability, handled, storage),
        promise("delivered_once", Aspect::Consistency, false, &[]),
        promise("in_order", Aspect::Consistency, false, &[]),
        Promise { sentence: live, ..promise("live", Aspect::Liveness, heals && room, assuming) },
    ]
}
