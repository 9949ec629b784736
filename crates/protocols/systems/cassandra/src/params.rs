//! Cassandra's settings, and the guarantees that follow from them.

use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{Parameter, choice, count, duration, switch};
use netsplit_parts::{choices, parameters};

const HOUR: Nanos = 3600 * SECOND;

parameters! {
    /// Settings of a node, and of the clients' operations.
    pub(crate) struct Config {
        write: Level = Level::OPTION.in_group("levels"),
        read: Level = READ_LEVELS.in_group("levels"),
        /// The clock that stamps a plain write: the driver's `timestamp-generator`.
        timestamps: Timestamps = Timestamps::OPTION.in_group("levels"),
        /// `read_repair` of the table.
        read_repair: ReadRepair = ReadRepair::OPTION.in_group("levels"),
        /// `speculative_retry` of the table: 99p, or never.
        speculative_retry: bool = switch(true).in_group("levels"),
        /// The replication factor, per datacenter with `NetworkTopologyStrategy`.
        replication: u32 = count(3, 1, 7).in_group("ring"),
        strategy: Strategy = Strategy::OPTION.in_group("ring"),
        zones: Zones = Zones::OPTION.in_group("ring"),
        num_tokens: u32 = count(16, 1, 256).in_group("ring"),
        /// `allocate_tokens_for_local_replication_factor`, or tokens at random.
        allocate_tokens: bool = switch(true).in_group("ring"),
        /// `cassandra.replace_address_first_boot` of a node that joins.
        replace: bool = switch(false).in_group("ring"),
        /// Whether every write is a lightweight transaction whose condition holds, and reads are SERIAL.
        lwt: bool = switch(false).in_group("levels"),
        /// `gc_grace_seconds` of the table.
        gc_grace: Nanos = duration(240 * HOUR, 0, 100_000 * HOUR).in_group("hints"),
        hinted_handoff: bool = switch(true).in_group("hints"),
        /// `max_hint_window`.
        hint_window: Nanos = duration(3 * HOUR, 0, 100_000 * HOUR).in_group("hints"),
        /// `hinted_handoff_throttle` (KiB/s).
        hint_throttle: u64 = count(1024, 1, 1_000_000).in_group("hints"),
        days: u64 = count(1, 1, 1_000_000).in_group("hints"),
        scale: u64 = count(1, 1, 1_000).in_group("gossip"),
        phi_convict_threshold: u64 = count(8, 1, 16).in_group("gossip"),
        commitlog_sync: CommitLog = CommitLog::OPTION.in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// A consistency level: how many replicas must respond.
    pub(crate) enum Level {
        /// One replica.
        One = "one",
        /// A majority of all replicas.
        Quorum = "quorum",
        /// A majority of the replicas in the coordinator's datacenter.
        LocalQuorum = "local_quorum",
        /// All replicas.
        All = "all",
        /// One replica, or a hint on the coordinator.
        Any = "any",
        /// A majority of the replicas in every datacenter.
        EachQuorum = "each_quorum",
        /// One replica in the coordinator's datacenter.
        LocalOne = "local_one",
    }
}

choices! {
    /// The clock that gives a plain write its timestamp. A lightweight transaction always takes its ballot's.
    pub(crate) enum Timestamps {
        /// The client's, as with the Java driver's default, `AtomicTimestampGenerator`.
        Client = "client",
        /// The coordinator's, which applies when a request carries no timestamp.
        Coordinator = "coordinator",
    }
}

impl Level {
    /// Whether only replicas in the coordinator's datacenter count.
    pub(super) fn is_local(self) -> bool {
        matches!(self, Self::LocalOne | Self::LocalQuorum)
    }

    /// The level as CQL spells it.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::One => "ONE",
            Self::LocalOne => "LOCAL_ONE",
            Self::Quorum => "QUORUM",
            Self::LocalQuorum => "LOCAL_QUORUM",
            Self::EachQuorum => "EACH_QUORUM",
            Self::All => "ALL",
            Self::Any => "ANY",
        }
    }
}

/// The consistency levels for reads, which exclude ANY.
const READ_LEVELS: Parameter<Level> =
    choice(&["one", "quorum", "local_quorum", "all", "each_quorum", "local_one"]);

choices! {
    /// The read repair mode, which applies when replicas disagree.
    pub(crate) enum ReadRepair {
        /// Updates the stale replicas that it contacted before it responds.
        Blocking = "blocking",
        /// Returns the newest version without repairing.
        Nothing = "none",
    }
}

choices! {
    /// The replication strategy, which places the replicas of a range.
    pub(crate) enum Strategy {
        /// `NetworkTopologyStrategy`: a full set of replicas in each datacenter, spread over racks.
        NetworkTopology = "network_topology",
        /// `SimpleStrategy`: on the next nodes of the ring.
        Simple = "simple",
    }
}

choices! {
    /// The meaning of the scenario's zones.
    pub(crate) enum Zones {
        /// Racks in a single datacenter.
        Racks = "racks",
        /// Datacenters with one rack each.
        Datacenters = "datacenters",
    }
}

choices! {
    /// When the commit log is synced.
    pub(crate) enum CommitLog {
        /// Every 10 s. Writes are acknowledged without waiting for the sync.
        Periodic = "periodic",
        /// Before a write is acknowledged.
        Batch = "batch",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// No bug.
        Nothing = "none",
        /// A read responds before its read repair is acknowledged.
        EarlyRead = "early_read",
        /// A deletion leaves no tombstone.
        NoTombstone = "no_tombstone",
        /// Hints are kept and never replayed.
        HintsNotReplayed = "hints_stay",
    }
}

impl Config {
    /// The number of replicas that promises have to allow for.
    ///
    /// QUORUM and ALL count the replicas of all datacenters (DataStax, "How is the consistency level configured?": a quorum is
    /// half the sum of the replication factors, plus one). The settings don't say how many datacenters there are. Levels that
    /// overlap with three overlap with any number.
    fn promised_replicas(&self) -> u32 {
        let per_datacenter = self.zones == Zones::Datacenters && self.strategy == Strategy::NetworkTopology;
        self.replication * if per_datacenter { 3 } else { 1 }
    }

    /// How many of those replicas a level waits for.
    fn promised_responses(&self, level: Level) -> u32 {
        match level {
            Level::LocalQuorum => self.replication / 2 + 1,
            Level::Quorum => self.promised_replicas() / 2 + 1,
            Level::All => self.promised_replicas(),
            Level::EachQuorum => self.promised_replicas() / self.replication * (self.replication / 2 + 1),
            Level::One | Level::LocalOne => 1,
            Level::Any => 0,
        }
    }

    /// Whether every read quorum overlaps every write quorum.
    pub(crate) fn reads_overlap_writes(&self) -> bool {
        let share_a_datacenter = matches!(
            (self.read, self.write),
            (Level::LocalQuorum, Level::EachQuorum) | (Level::EachQuorum, Level::LocalQuorum)
        );
        share_a_datacenter
            || self.promised_responses(self.read) + self.promised_responses(self.write)
                > self.promised_replicas()
    }

    /// Whether a slow read asks another replica. At EACH_QUORUM it never does (`AbstractReadExecutor.getReadExecutor`).
    pub(crate) fn speculates(&self) -> bool {
        self.speculative_retry && self.read != Level::EachQuorum
    }

    /// Whether any two read quorums overlap.
    fn reads_overlap_reads(&self) -> bool {
        2 * self.promised_responses(self.read) > self.promised_replicas()
    }
}

/// Cassandra's intervals, shortened by `scale` or `days` so that they fit into a run.
impl Config {
    fn scaled(&self, interval: Nanos) -> Nanos {
        (interval / self.scale.max(1)).max(1)
    }
    /// Gossiper.intervalInMillis.
    pub(super) fn gossip_interval(&self) -> Nanos {
        self.scaled(SECOND)
    }
    /// FailureDetector.MAX_LOCAL_PAUSE_IN_NANOS.
    pub(super) fn max_local_pause(&self) -> Nanos {
        self.scaled(5 * SECOND)
    }
    /// StorageService.RING_DELAY.
    pub(super) fn ring_delay(&self) -> Nanos {
        self.scaled(30 * SECOND)
    }
    /// `Gossiper.waitToSettle`: 5 s, plus three polls one second apart.
    pub(super) fn settle_time(&self) -> Nanos {
        self.scaled(8 * SECOND)
    }
    /// The period of `HintsDispatchTrigger`.
    pub(super) fn hint_dispatch_interval(&self) -> Nanos {
        self.scaled(10 * SECOND)
    }
    /// The effective `gc_grace_seconds`: the lifetime of tombstones and hints.
    pub(super) fn effective_gc_grace(&self) -> Nanos {
        self.gc_grace / self.days.max(1)
    }
    /// How often compaction purges tombstones: a tenth of the grace period, like the default
    /// `tombstone_compaction_interval` of one day.
    pub(super) fn compaction_interval(&self) -> Nanos {
        (self.effective_gc_grace() / 10).max(SECOND / 100)
    }
    /// The effective `max_hint_window`.
    pub(super) fn effective_hint_window(&self) -> Nanos {
        self.hint_window / self.days.max(1)
    }
    /// `commitlog_sync_period`.
    pub(super) fn commitlog_sync_period(&self) -> Nanos {
        self.scaled(10 * SECOND)
    }
    /// `AbstractCommitLogService.DEFAULT_MARKER_INTERVAL_MILLIS`.
    pub(super) fn marker_interval(&self) -> Nanos {
        self.scaled(100 * MILLISECOND)
    }
    /// `periodic_commitlog_sync_lag_block`: one and a half sync periods.
    pub(super) fn max_sync_lag(&self) -> Nanos {
        self.commitlog_sync_period() * 3 / 2
    }
}

/// How many disks can be lost without losing an acknowledged write.
pub(super) fn spare_copies(settings: &Settings, nodes: u32) -> u32 {
    let config = Config::of(settings);
    // There may be only one datacenter.
    let level = if config.write == Level::EachQuorum { Level::LocalQuorum } else { config.write };
    config.promised_responses(level).min(nodes / 2 + 1).saturating_sub(1)
}

/// How long reads can keep waiting for a dead replica, unless they speculate. The failure detector convicts it
/// after the threshold times ln 10 heartbeat intervals, and estimates an interval at up to two rounds of gossip.
pub(super) fn detection_time(settings: &Settings) -> Nanos {
    let config = Config::of(settings);
    let speculates = config.speculates() && !config.lwt;
    if speculates {
        0
    } else {
        Nanos::from(config.phi_convict_threshold) * 2 * config.gossip_interval() * 231 / 100
    }
}

/// How many of a key's replicas can be down while its reads and writes still succeed.
pub(super) fn spare_replicas(settings: &Settings, nodes: u32) -> u32 {
    let config = Config::of(settings);
    let needs_all = config.read == Level::All || config.write == Level::All;
    if needs_all || config.replication > nodes { 0 } else { (config.replication - 1) / 2 }
}

/// The guarantees under these settings. A planted bug does not change them.
pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let (overlap, monotonic) = (config.reads_overlap_writes(), config.reads_overlap_reads());
    // With a periodic commit log even a killed process loses writes: those behind the last sync marker.
    let consistency_conditions: &[Condition] = match config.commitlog_sync {
        CommitLog::Periodic => &[Condition::SyncedInTime],
        CommitLog::Batch => &[Condition::NoDiskLost],
    };
    let durability_conditions: &[Condition] = match config.commitlog_sync {
        CommitLog::Periodic => &[Condition::SyncedInTime],
        CommitLog::Batch => &[Condition::FewDisksLost],
    };
    let liveness_conditions: &[Condition] = match (config.read, config.write) {
        (Level::All, _) | (_, Level::All) => &[Condition::AllReachable],
        (Level::One, Level::One | Level::Any) => &[Condition::OneReachable],
        (Level::EachQuorum, _) | (_, Level::EachQuorum) => &[Condition::MajorityInEachDatacenter],
        (Level::One | Level::LocalOne, Level::One | Level::LocalOne | Level::Any) => {
            &[Condition::LocalReplicaReachable]
        }
        _ => &[Condition::MajorityConnected],
    };
    // Transactions always read at QUORUM.
    let (overlap, monotonic) = (overlap || config.lwt, monotonic || config.lwt);
    vec![
        Promise {
            promised: config.lwt,
            sentence: if config.lwt { "transactions" } else { "" },
            ..Promise::new("linearizable", Aspect::Consistency, consistency_conditions)
        },
        Promise { promised: overlap, ..Promise::new("overlap", Aspect::Consistency, consistency_conditions) },
        Promise {
            promised: monotonic && config.read_repair == ReadRepair::Blocking,
            ..Promise::new("no_way_back", Aspect::Consistency, consistency_conditions)
        },
        Promise::new("eventual", Aspect::Consistency, &[Condition::WritesStop, Condition::AllReachable]),
        Promise {
            promised: config.promised_responses(config.write) > config.promised_replicas() / 2,
            ..Promise::new("durable", Aspect::Durability, durability_conditions)
        },
        // Transactions run Paxos without a leader, so their coordinators can preempt each other indefinitely.
        Promise {
            promised: !config.lwt,
            sentence: if config.lwt { "live-transactions" } else { "" },
            ..Promise::new("live", Aspect::Liveness, liveness_conditions)
        },
    ]
}
