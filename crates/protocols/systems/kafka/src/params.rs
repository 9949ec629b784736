//! What there is to set, and what is promised under which settings.

use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{count, duration, switch};
use netsplit_parts::record::Setup;
use netsplit_parts::{choices, parameters};

choices! {
    /// For whom a producer waits.
    pub enum Acks {
        /// For all of the ISR.
        All = "all",
        /// For the leader's own log.
        Leader = "1",
        /// For nobody.
        None = "0",
    }
}

choices! {
    /// When a consumer notes how far it is.
    pub enum Commits {
        /// Every 5 s, as it polls.
        Auto = "auto",
        /// After it has processed what it got.
        After = "after",
        /// Before it processes that.
        Before = "before",
        /// In one transaction with the results of what it processed.
        Transaction = "transaction",
    }
}

choices! {
    /// Which results readers get (isolation.level).
    pub enum Isolation {
        /// All that are committed in the log.
        Uncommitted = "read_uncommitted",
        /// Those of committed transactions, up to the first one that is open.
        Committed = "read_committed",
    }
}

choices! {
    /// How consumers share partitions.
    pub enum Sharing {
        /// Each reads its own ones from the start (`assign`).
        Assigned = "assigned",
        /// Everybody gives up everything, and joins again.
        Eager = "eager",
        /// Everybody keeps what does not move.
        Cooperative = "cooperative",
        /// The coordinator shares out (group.protocol=consumer).
        Server = "consumer",
    }
}

choices! {
    /// A mistake to find.
    pub enum Mistake {
        /// None.
        Nothing = "none",
        /// A follower of a new leader gives up all above its own high watermark.
        Truncates = "truncates",
        /// The high watermark is what a majority has.
        Majority = "majority",
        /// A leader goes by a smaller ISR before the controller has granted it.
        Shrinks = "shrinks",
        /// A coordinator notes offsets of members that are not in the group any more.
        OldCommits = "old_commits",
        /// A new leader does not know which records of a producer it has.
        Forgets = "forgets",
        /// A leader takes records of a producer whose next epoch has begun.
        Zombies = "zombies",
    }
}

parameters! {
    /// Settings of all nodes.
    pub struct Config {
        partitions: u32 = count(3, 1, 200),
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
        transaction: Nanos = duration(60 * SECOND, 100 * MILLISECOND, 900 * SECOND).in_group("results"),
        transaction_min_insync: u32 = count(2, 1, 3).in_group("results"),
        controllers: u32 = count(3, 1, 5).in_group("cluster"),
        session: Nanos = duration(9 * SECOND, 100 * MILLISECOND, 600 * SECOND).in_group("cluster"),
        lag: Nanos = duration(30 * SECOND, 100 * MILLISECOND, 600 * SECOND).in_group("cluster"),
        write_back: Nanos = duration(30 * SECOND, 10 * MILLISECOND, 600 * SECOND).in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: Mistake = Mistake::OPTION.in_group("broken"),
    }
}

impl Config {
    /// broker.heartbeat.interval.ms: 2 s, and less where a session is shorter than 9 s.
    #[must_use]
    pub fn heartbeat(&self) -> Nanos {
        self.session * 2 / 9
    }

    /// Whether leaders look at sequence numbers: that takes acks=all.
    #[must_use]
    pub fn idempotent(&self) -> bool {
        self.idempotence && self.acks == Acks::All
    }

    /// Whether consumers write a result of each record.
    #[must_use]
    pub fn results(&self) -> bool {
        self.readers > 0 || self.transactional()
    }

    /// Whether they do so in transactions.
    #[must_use]
    pub fn transactional(&self) -> bool {
        self.commits == Commits::Transaction
    }
}

/// Settings that contradict each other.
pub fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let replicas = config.replication.min(setup.nodes);
    let too_few = || {
        Text::new("kafka-warning-min-insync").with("minimum", config.min_insync).with("replicas", replicas)
    };
    (config.min_insync > replicas).then(too_few).into_iter().collect()
}

/// What producers and consumers may rely on.
pub fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    // Brokers acknowledge what is in their page caches, which only a power failure or a lost disk destroys ("Log Flush Policy"
    // in Kafka's `server.properties`).
    let kept = &[Condition::NoPowerLoss];
    // A restarted broker is refused until its old session expires (`ClusterControlManager.registerBroker`).
    let reachable = &[Condition::AllReachable, Condition::QuickBesideSession];
    let promise = |id, aspect, promised, assuming| Promise { id, aspect, promised, assuming, sentence: "" };
    let mut promises = vec![
        promise("durable", Aspect::Durability, config.acks == Acks::All && !config.unclean, kept),
        promise("in_sync", Aspect::Durability, true, &[]),
        promise("reads_stay", Aspect::Consistency, !config.unclean, kept),
        promise("offsets_rise", Aspect::Consistency, !config.unclean, kept),
        promise("once", Aspect::Consistency, config.idempotent(), &[]),
        promise("live", Aspect::Liveness, true, reachable),
    ];
    if config.results() {
        let exact = config.transactional() && !config.unclean;
        promises.push(promise("exactly_once", Aspect::Consistency, exact, kept));
        let committed = config.isolation == Isolation::Committed;
        promises.push(promise("read_committed", Aspect::Consistency, committed, &[]));
        promises.push(promise("all_at_once", Aspect::Consistency, false, &[]));
    }
    promises
}
