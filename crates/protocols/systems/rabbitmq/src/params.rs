//! RabbitMQ's settings, and the promises that depend on them.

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
    /// The type of the main queue (`x-queue-type`).
    pub(crate) enum Kind {
        /// Replicated on every broker with Raft.
        Quorum = "quorum",
        /// Stored on a single broker.
        Classic = "classic",
    }
}

choices! {
    /// The delivery mode, which determines where a classic queue stores messages.
    pub(crate) enum Delivery {
        /// On disk.
        Persistent = "persistent",
        /// In memory only.
        Transient = "transient",
    }
}

choices! {
    /// How a cluster with a classic queue recovers from a partition. All options but the first need Mnesia, which 4.3 removed.
    pub(crate) enum Partitions {
        /// Brokers reconnect as soon as the network heals.
        Khepri = "khepri",
        /// Brokers stay partitioned until an operator restarts one.
        Ignore = "ignore",
        /// Brokers that cannot reach a majority pause.
        PauseMinority = "pause_minority",
        /// When the network heals, the side with fewer clients restarts.
        Autoheal = "autoheal",
    }
}

choices! {
    /// Whether a consumer publishes a reply to each message.
    pub(crate) enum Answers {
        /// No replies.
        Never = "never",
        /// Replies use the connection on which it consumes.
        SharedConnection = "shared",
        /// Replies use a separate connection.
        SeparateConnection = "own",
    }
}

choices! {
    /// The dead-letter strategy for messages that are rejected or exceed the delivery limit.
    pub(crate) enum DeadLetterStrategy {
        /// They are dropped, because the queue has no dead letter exchange.
        Dropped = "dropped",
        /// They are sent to the dead-letter queue, and removed without waiting for a confirm.
        AtMostOnce = "at_most_once",
        /// They are removed only after the dead-letter queue has confirmed them.
        AtLeastOnce = "at_least_once",
    }
}

choices! {
    /// A consumer's reaction to a message that it cannot process.
    pub(crate) enum PoisonReaction {
        /// It crashes and restarts.
        Crashes = "crashes",
        Requeues = "requeues",
        /// It rejects the message without requeueing it.
        Rejects = "rejects",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// A leader confirms its local publishers' messages before a majority has them.
        EarlyConfirm = "early_confirm",
        /// A follower applies an acknowledgment locally instead of forwarding it to the leader.
        AckAppliedLocally = "own_ack",
        /// A dead letter is removed before the dead-letter queue has confirmed it.
        EarlyDelete = "early_delete",
    }
}

parameters! {
    /// Settings of all nodes.
    pub(crate) struct Config {
        kind: Kind = Kind::OPTION,
        delivery_mode: Delivery = Delivery::OPTION,
        waiting: u32 = count(0, 0, 100_000),
        delivery_limit: i64 = integer(20, -1, 100_000),
        letters: DeadLetterStrategy = DeadLetterStrategy::OPTION,
        ack_timeout: Nanos = duration(1_800 * SECOND, SECOND, 86_400 * SECOND),
        away_timeout: Nanos = duration(60 * SECOND, 0, 86_400 * SECOND),
        consumers: u32 = count(2, 0, 100).in_group("consumers"),
        prefetch: u32 = count(0, 0, 65_535).in_group("consumers"),
        processing: Nanos = duration(10 * MILLISECOND, 0, 3_600 * SECOND).in_group("consumers"),
        join: Nanos = duration(0, 0, 3_600 * SECOND).in_group("consumers"),
        recovery: Nanos = duration(5 * SECOND, 0, 3_600 * SECOND).in_group("consumers"),
        answers: Answers = Answers::OPTION.in_group("consumers"),
        poison: u32 = count(0, 0, 1_000_000).in_group("consumers"),
        trouble: PoisonReaction = PoisonReaction::OPTION.in_group("consumers"),
        partitions: Partitions = Partitions::OPTION.in_group("history"),
        memory: u32 = count(0, 0, 1_000_000).in_group("machine"),
        disk: u32 = count(0, 0, 1_000_000).in_group("machine"),
        disk_free_limit: u32 = count(50, 0, 1_000_000).in_group("machine"),
        message_size: u32 = count(1, 1, 100_000).in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

impl Config {
    /// The number of failed deliveries that a message survives. A classic queue has no limit, and -1 disables it.
    pub(super) fn failure_limit(&self) -> Option<u32> {
        if self.kind == Kind::Quorum { u32::try_from(self.delivery_limit).ok() } else { None }
    }

    /// The dead-letter strategy in effect. Only quorum queues support at-least-once ("Quorum Queues", section "Dead Lettering").
    pub(super) fn dead_lettering(&self) -> DeadLetterStrategy {
        match (self.kind, self.letters) {
            (Kind::Classic, DeadLetterStrategy::AtLeastOnce) => DeadLetterStrategy::AtMostOnce,
            (_, letters) => letters,
        }
    }

    /// The prefetch in effect for a consumer that sets no limit.
    pub(super) fn unlimited_prefetch(&self) -> u32 {
        if self.kind == Kind::Quorum { super::fifo::UNLIMITED_PREFETCH } else { u32::MAX }
    }
}

/// Settings that make no sense together.
pub(super) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let has_no_space = |broker: u32| {
        let broker_config = Config::of(setup.settings_of(&format!("n{}", broker + 1)));
        broker_config.disk > 0 && broker_config.disk < broker_config.disk_free_limit
    };
    let requeues_poison = config.poison > 0 && config.trouble == PoisonReaction::Requeues;
    let checks = [
        (requeues_poison && config.failure_limit().is_some(), "rabbitmq-warning-uncounted-requeue"),
        (config.dead_lettering() != config.letters, "rabbitmq-warning-classic-letters"),
        ((0..setup.nodes).any(has_no_space), "rabbitmq-warning-small-disk"),
    ];
    checks.into_iter().filter(|(applies, _)| *applies).map(|(_, id)| Text::new(id)).collect()
}

/// The Raft settings of a quorum queue. Followers that have a leader run no election timer. The leader checks
/// for lagging followers once a second (`tick_timeout`), and a failed election is retried after 1 to 2 s
/// (`election_timeout_action`).
pub(super) fn raft_config() -> RaftConfig {
    RaftConfig {
        election_min: SECOND,
        election_max: 2 * SECOND,
        heartbeat: SECOND,
        pre_vote: true,
        check_quorum: false,
        has_sticky_leader: false,
        starts_term_with_no_op: true,
        lease: 0,
        joint_consensus: false,
        // `AER_CHUNK_SIZE`.
        max_entries: 128,
        max_inflight: 32,
        batch_delay: 0,
        announces_commit: true,
        persists_before_sending: false,
        snapshot_interval: 0,
        catch_up_entries: 0,
        chunk_bytes: u32::MAX,
        measure_from: 0,
        planted_bug: raft::PlantedBug::Nothing,
    }
}

/// How many brokers can be down while the queue stays available. A classic queue has no replicas.
pub(super) fn spare_brokers(settings: &Settings, brokers: u32) -> u32 {
    u32::from(Config::of(settings).kind != Kind::Classic && brokers >= 3)
}

/// The guarantees that these settings give to publishers and consumers.
pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let promise = |id, aspect, promised, assuming| Promise { id, aspect, promised, assuming, sentence: "" };
    let (rejects, is_classic) =
        (config.poison > 0 && config.trouble == PoisonReaction::Rejects, config.kind == Kind::Classic);
    let retries_forever = config.failure_limit().is_none() && !rejects;
    // A classic queue confirms without fsync, so a power failure can lose confirmed messages (RabbitMQ blog, "How Are The
    // Messages Stored? Not in Memory!", and `sync` in `rabbit_classic_queue_index_v2.erl`).
    let storage: &[Condition] = if is_classic { &[Condition::NoPowerLoss] } else { DURABLE.assuming };
    // A classic queue loses its transient messages when its broker restarts.
    let keeps_messages = !is_classic || config.delivery_mode == Delivery::Persistent;
    let durable = if is_classic {
        Promise { promised: keeps_messages, assuming: storage, sentence: "durable-classic", ..DURABLE }
    } else {
        DURABLE
    };
    // Liveness is not promised if an alarm can block publishers, or if a partition lasts until an operator
    // steps in.
    let heals = !is_classic || config.partitions != Partitions::Ignore;
    let has_unlimited_capacity = config.memory == 0 && config.disk == 0;
    let handled =
        keeps_messages && (retries_forever || config.dead_lettering() == DeadLetterStrategy::AtLeastOnce);
    let (live_sentence, assuming): (_, &[Condition]) = if is_classic {
        ("live-classic", &[Condition::AllReachable])
    } else {
        ("", &[Condition::MajorityConnected, Condition::DelaysBelowFailureTimeout])
    };
    vec![
        durable,
        promise("handled", Aspect::Durability, handled, storage),
        promise("delivered_once", Aspect::Consistency, false, &[]),
        promise("in_order", Aspect::Consistency, false, &[]),
        Promise {
            sentence: live_sentence,
            ..promise("live", Aspect::Liveness, heals && has_unlimited_capacity, assuming)
        },
    ]
}
