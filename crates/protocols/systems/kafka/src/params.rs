//! Kafka's settings, and the promises that depend on them.

use netsplit_sim::declare::{Aspect, Condition, Param, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat, count, duration, switch};
use netsplit_parts::record::{Cap, Setup};
use netsplit_parts::{choices, parameters};

use crate::offset_reset::{GroupStart, StartConfig};

choices! {
    /// The acknowledgment that a producer waits for (`acks`).
    pub(crate) enum Acks {
        /// All in-sync replicas have the record.
        All = "all",
        /// The leader has appended the record.
        Leader = "1",
        /// The producer does not wait.
        None = "0",
    }
}

choices! {
    /// When a consumer commits its offsets.
    pub(crate) enum Commits {
        /// Automatically during a poll, every 5 s.
        Auto = "auto",
        /// After processing the records of a poll.
        AfterProcessing = "after",
        /// Before processing the records of a poll.
        BeforeProcessing = "before",
        /// In the same transaction as the results.
        Transaction = "transaction",
    }
}

choices! {
    /// Which results readers get (isolation.level).
    pub(crate) enum Isolation {
        /// All results below the high watermark, including those of open and aborted transactions.
        ReadUncommitted = "read_uncommitted",
        /// Only results of committed transactions, up to the first open one.
        ReadCommitted = "read_committed",
    }
}

choices! {
    /// How partitions are assigned to consumers.
    pub(crate) enum Sharing {
        /// Each consumer has fixed partitions (`assign`).
        ManualAssignment = "assigned",
        /// In a rebalance, every member releases all its partitions and rejoins.
        Eager = "eager",
        /// In a rebalance, members keep the partitions that do not move.
        Cooperative = "cooperative",
        /// The coordinator computes the assignment (group.protocol=consumer).
        ConsumerProtocol = "consumer",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// No bug.
        Nothing = "none",
        /// After a leader change, a follower truncates to its own high watermark.
        TruncatesToHighWatermark = "truncates",
        /// The high watermark follows a majority of the replicas instead of the whole ISR.
        MajorityHighWatermark = "majority",
        /// A leader shrinks its ISR before the controller has accepted the change.
        ShrinksIsrEarly = "shrinks",
        /// The coordinator accepts offset commits from members that are no longer in the group.
        AcceptsStaleCommits = "old_commits",
        /// A new leader forgets the producers' sequence numbers.
        ForgetsSequenceNumbers = "forgets",
        /// A leader accepts records from a fenced producer.
        AcceptsFencedProducer = "zombies",
    }
}

parameters! {
    /// Settings of all nodes.
    pub(crate) struct Config {
        partitions: u32 = count(3, 1, netsplit_parts::ranges::MAX_PARTITIONS),
        replication: u32 = count(3, 1, 9),
        min_insync: u32 = count(1, 1, 9),
        unclean: bool = switch(false),
        elr: bool = switch(true),
        acks: Acks = Acks::OPTION.in_group("producers"),
        idempotence: bool = switch(true).in_group("producers"),
        linger: Nanos = duration(5 * MILLISECOND, 0, 10 * SECOND).in_group("producers"),
        records: u32 = count(1, 1, 10_000).in_group("producers"),
        consumers: u32 = count(1, 0, 100).in_group("consumers"),
        commits: Commits = Commits::OPTION.in_group("consumers"),
        processing: Nanos = duration(100 * MICROSECOND, 0, 600 * SECOND).in_group("consumers"),
        max_poll: u32 = count(500, 1, 100_000).in_group("consumers"),
        sharing: Sharing = Sharing::OPTION.in_group("consumers"),
        join: Nanos = duration(0, 0, 3_600 * SECOND).in_group("consumers"),
        poll_interval: Nanos = duration(300 * SECOND, 100 * MILLISECOND, 3_600 * SECOND).in_group("consumers"),
        member_session: Nanos = duration(45 * SECOND, 100 * MILLISECOND, 3_600 * SECOND).in_group("consumers"),
        readers: u32 = count(0, 0, 9).in_group("results"),
        isolation: Isolation = Isolation::OPTION.in_group("results"),
        transaction: Nanos = duration(60 * SECOND, 100 * MILLISECOND, DAY).in_group("results"),
        transaction_min_insync: u32 = count(2, 1, 3).in_group("results"),
        controllers: u32 = count(3, 1, 5).in_group("cluster"),
        session: Nanos = duration(9 * SECOND, 100 * MILLISECOND, 600 * SECOND).in_group("cluster"),
        lag: Nanos = duration(30 * SECOND, 100 * MILLISECOND, 600 * SECOND).in_group("cluster"),
        write_back: Nanos = duration(30 * SECOND, 10 * MILLISECOND, 600 * SECOND).in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

const DAY: Nanos = 24 * 3_600 * SECOND;

parameters! {
    /// The limits that brokers put on their clients' settings.
    pub(crate) struct Limits {
        transaction_max: Nanos = duration(900 * SECOND, 100 * MILLISECOND, DAY).in_group("results"),
    }
}

parameters! {
    /// The heartbeat intervals, which Kafka does not derive from the session timeouts.
    pub(crate) struct Heartbeats {
        broker_heartbeat: Nanos = duration(2 * SECOND, 10 * MILLISECOND, 600 * SECOND).in_group("cluster"),
        member_heartbeat: Nanos = duration(3 * SECOND, 10 * MILLISECOND, 600 * SECOND).in_group("consumers"),
        /// Replaces `member_heartbeat` in the consumer protocol, in which the coordinator sets the interval.
        group_heartbeat: Nanos = duration(5 * SECOND, 10 * MILLISECOND, 600 * SECOND).in_group("consumers"),
    }
}

impl Heartbeats {
    /// The interval between the heartbeats of a group's members.
    pub(crate) fn of_members(&self, sharing: Sharing) -> Nanos {
        if sharing == Sharing::ConsumerProtocol { self.group_heartbeat } else { self.member_heartbeat }
    }

    /// Intervals that are too long for their session timeouts. A broker logs an error (KAFKA-19432), and a group's
    /// settings are refused (`Heartbeat` in the Java client, KAFKA-17618).
    fn warnings(&self, config: &Config) -> impl Iterator<Item = Text> + use<> {
        let warning = |id, interval, session| {
            Text::new(id).with("interval", Arg::Time(interval)).with("session", Arg::Time(session))
        };
        let broker = (2 * self.broker_heartbeat > config.session)
            .then(|| warning("kafka-warning-broker-heartbeat", self.broker_heartbeat, config.session));
        let interval = self.of_members(config.sharing);
        let member = (config.sharing != Sharing::ManualAssignment && interval >= config.member_session)
            .then(|| warning("kafka-warning-member-heartbeat", interval, config.member_session));
        broker.into_iter().chain(member)
    }
}

parameters! {
    /// The replication factors of the internal topics.
    pub(crate) struct InternalTopics {
        offsets_replication: u32 = count(3, 1, 9).in_group("consumers"),
        transaction_replication: u32 = count(3, 1, 9).in_group("results"),
    }
}

/// All parameters.
pub(crate) const PARAMS: &[Param] =
    &concat::<
        Param,
        {
            Config::TABLE.len()
                + StartConfig::TABLE.len()
                + Limits::TABLE.len()
                + Heartbeats::TABLE.len()
                + InternalTopics::TABLE.len()
        },
    >(&[Config::TABLE, Limits::TABLE, Heartbeats::TABLE, InternalTopics::TABLE, StartConfig::TABLE]);

impl Config {
    /// Whether leaders check sequence numbers, which requires acks=all.
    pub(crate) fn idempotent(&self) -> bool {
        self.idempotence && self.acks == Acks::All
    }

    /// Whether consumers write a result for each record.
    pub(crate) fn results(&self) -> bool {
        self.readers > 0 || self.transactional()
    }

    /// Whether consumers write their results in transactions.
    pub(crate) fn transactional(&self) -> bool {
        self.commits == Commits::Transaction
    }
}

/// Settings that contradict each other.
pub(crate) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let replicas = config.replication.min(setup.nodes);
    let too_few = || {
        Text::new("kafka-warning-min-insync").with("minimum", config.min_insync).with("replicas", replicas)
    };
    let refused = Limits::of(&setup.settings).refusal("kafka-warning-transaction-max", &config);
    let heartbeats = Heartbeats::of(&setup.settings).warnings(&config);
    (config.min_insync > replicas).then(too_few).into_iter().chain(refused).chain(heartbeats).collect()
}

/// A partition has at most one replica on each broker.
pub(crate) fn caps(setup: &Setup) -> Vec<Cap> {
    // With their defaults, the internal topics adapt to a small cluster.
    let defaults = Settings::defaults(InternalTopics::TABLE);
    let internal = InternalTopics::TABLE.iter().map(|param| param.id);
    let changed = internal.filter(|id| setup.settings.get(id) != defaults.get(id));
    changed.chain(["replication"]).map(|id| Cap::new(id, setup.nodes)).collect()
}

impl Limits {
    /// Returns the message `id` if brokers refuse the producers' transaction timeout.
    pub(crate) fn refusal(&self, id: &'static str, config: &Config) -> Option<Text> {
        (config.transaction > self.transaction_max).then(|| {
            let text = Text::new(id).with("timeout", Arg::Time(config.transaction));
            text.with("limit", Arg::Time(self.transaction_max))
        })
    }
}

/// The guarantees that these settings give to producers and consumers.
pub(crate) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    // Brokers acknowledge what is in their page caches, which only a power failure or a lost disk destroys ("Log Flush Policy"
    // in Kafka's `server.properties`).
    let no_power_loss = &[Condition::NoPowerLoss];
    // A restarted broker is refused until its old session expires (`ClusterControlManager.registerBroker`).
    let reachable = &[Condition::AllReachable, Condition::DelaysBelowSessionTimeout];
    let promise = |id, aspect, promised, assuming| Promise { id, aspect, promised, assuming, sentence: "" };
    let mut promises = vec![
        promise("durable", Aspect::Durability, config.acks == Acks::All && !config.unclean, no_power_loss),
        promise("in_sync", Aspect::Durability, true, &[]),
        promise("reads_stay", Aspect::Consistency, !config.unclean, no_power_loss),
        promise("offsets_rise", Aspect::Consistency, !config.unclean, no_power_loss),
        promise("once", Aspect::Consistency, config.idempotent(), &[]),
        promise("live", Aspect::Liveness, true, reachable),
    ];
    if config.results() {
        let is_exactly_once =
            config.transactional() && !config.unclean && !GroupStart::of(settings).skips_records();
        promises.push(promise("exactly_once", Aspect::Consistency, is_exactly_once, no_power_loss));
        let committed = config.isolation == Isolation::ReadCommitted;
        promises.push(promise("read_committed", Aspect::Consistency, committed, &[]));
        promises.push(promise("all_at_once", Aspect::Consistency, false, &[]));
    }
    promises
}
