//! The settings of the job, its input and the cluster.

use netsplit_parts::declare::{count, duration, real, switch};
use netsplit_parts::record::Setup;
use netsplit_parts::{choices, parameters};
use netsplit_sim::network::Transport;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

pub(crate) const MAX_PARALLELISM: u64 = 8;
const MINUTE: Nanos = 60 * SECOND;
const HOUR: Nanos = 60 * MINUTE;

parameters! {
    /// Only `record_time` can differ from task to task.
    pub(crate) struct Config {
        aggregation: Aggregation = Aggregation::OPTION,
        sink: SinkKind = SinkKind::OPTION,
        checkpoint_interval: Nanos = duration(0, 0, HOUR),
        sources: u32 = count(2, 1, MAX_PARALLELISM),
        counters: u32 = count(2, 1, MAX_PARALLELISM),
        sinks: u32 = count(2, 1, MAX_PARALLELISM),

        rate: u64 = count(1000, 1, 100_000).in_group("input"),
        pages: u32 = count(8, 1, 10_000).in_group("input"),
        partitions: u32 = count(4, 1, 32).in_group("input"),
        disorder: Nanos = duration(500 * MILLISECOND, 0, HOUR).in_group("input"),
        straggler_every: u64 = count(0, 0, 1_000_000).in_group("input"),
        straggler_delay: Nanos = duration(8 * SECOND, 0, HOUR).in_group("input"),
        silent_partitions: u32 = count(0, 0, 32).in_group("input"),
        silent_from: Nanos = duration(0, 0, 24 * HOUR).in_group("input"),

        window: Nanos = duration(10 * SECOND, SECOND, HOUR).in_group("time"),
        out_of_orderness: Nanos = duration(SECOND, 0, HOUR).in_group("time"),
        allowed_lateness: Nanos = duration(0, 0, HOUR).in_group("time"),
        idle_timeout: Nanos = duration(0, 0, HOUR).in_group("time"),
        watermark_interval: Nanos = duration(200 * MILLISECOND, 10 * MILLISECOND, MINUTE).in_group("time"),

        unaligned: bool = switch(false).in_group("checkpoints"),
        checkpoint_timeout: Nanos = duration(10 * MINUTE, 10 * MILLISECOND, 24 * HOUR).in_group("checkpoints"),
        tolerable_failures: u32 = count(0, 0, 1000).in_group("checkpoints"),
        snapshot_time: Nanos = duration(100 * MILLISECOND, MILLISECOND, HOUR).in_group("checkpoints"),
        transaction_timeout: Nanos = duration(15 * MINUTE, SECOND, 24 * HOUR).in_group("checkpoints"),

        record_time: Nanos = duration(100 * MICROSECOND, MICROSECOND, SECOND).in_group("flow"),
        buffer_size: u32 = count(1000, 1, 10_000).in_group("flow"),
        buffers: u32 = count(10, 1, 100).in_group("flow"),
        buffer_timeout: Nanos = duration(100 * MILLISECOND, 0, MINUTE).in_group("flow"),

        restart_strategy: RestartStrategy = RestartStrategy::OPTION.in_group("restarts"),
        restart_delay: Nanos = duration(SECOND, 10 * MILLISECOND, HOUR).in_group("restarts"),
        restart_attempts: u32 = count(1, 0, 1_000_000).in_group("restarts"),
        failure_interval: Nanos = duration(MINUTE, SECOND, 24 * HOUR).in_group("restarts"),
        backoff_multiplier: f64 = real(1.5, 1.0, 10.0).in_group("restarts"),
        max_backoff: Nanos = duration(MINUTE, 10 * MILLISECOND, HOUR).in_group("restarts"),
        backoff_jitter: f64 = real(0.1, 0.0, 1.0).in_group("restarts"),
        backoff_reset: Nanos = duration(HOUR, SECOND, 24 * HOUR).in_group("restarts"),
        heartbeat_interval: Nanos = duration(10 * SECOND, 100 * MILLISECOND, HOUR).in_group("restarts"),
        heartbeat_timeout: Nanos = duration(50 * SECOND, 100 * MILLISECOND, HOUR).in_group("restarts"),

        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The counters' computation.
    pub(crate) enum Aggregation {
        /// One result per page and tumbling window of event time.
        Windows = "windows",
        /// One result per record: its page's count so far.
        Running = "running",
    }
}

choices! {
    /// When results become visible in the store.
    pub(crate) enum SinkKind {
        /// As soon as they are written.
        Plain = "plain",
        /// When the checkpoint after them has completed.
        Transactional = "transactional",
    }
}

choices! {
    /// Whether and when a failed job restarts.
    pub(crate) enum RestartStrategy {
        /// `ExponentialDelay` with checkpoints, and otherwise `None`.
        Default = "default",
        /// Never.
        None = "none",
        /// After `restart_delay`, up to `restart_attempts` times.
        FixedDelay = "fixed_delay",
        /// After a delay that grows with each failure.
        ExponentialDelay = "exponential_delay",
        /// After `restart_delay`, up to `restart_attempts` times within `failure_interval`.
        FailureRate = "failure_rate",
    }
}

choices! {
    /// A planted bug.
    pub(crate) enum PlantedBug {
        /// No bug.
        None = "none",
        /// In an aligned checkpoint, a task takes its snapshot at the first barrier.
        FirstBarrier = "first_barrier",
        /// A source reads its offsets when it has uploaded its snapshot, instead of at the barrier.
        LateOffsets = "late_offsets",
        /// A sink commits right after its pre-commit.
        EarlyCommit = "early_commit",
        /// A counter's watermark is the highest of its inputs'.
        MaxWatermark = "max_watermark",
    }
}

impl Config {
    pub fn has_checkpoints(&self) -> bool {
        self.checkpoint_interval > 0
    }

    pub fn has_windows(&self) -> bool {
        self.aggregation == Aggregation::Windows
    }

    /// Whether the restart delay grows exponentially.
    pub fn has_backoff(&self) -> bool {
        self.restart_strategy == RestartStrategy::ExponentialDelay
            || self.restart_strategy == RestartStrategy::Default && self.has_checkpoints()
    }

    pub fn is_transactional(&self) -> bool {
        self.sink == SinkKind::Transactional
    }
}

pub(crate) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let (has_checkpoints, is_transactional) = (config.has_checkpoints(), config.is_transactional());
    let checkpoint_period = config.checkpoint_interval + config.snapshot_time;
    let has_datagrams = setup.network.profiles.iter().any(|link| link.transport == Transport::Datagram);
    let has_unused_source = config.sources > config.partitions && config.idle_timeout == 0;
    let warnings = [
        (is_transactional && !has_checkpoints, "flink-warning-no-commit"),
        (config.unaligned && !has_checkpoints, "flink-warning-unaligned"),
        (is_transactional && config.transaction_timeout <= checkpoint_period, "flink-warning-transaction"),
        (has_checkpoints && config.checkpoint_timeout <= config.snapshot_time, "flink-warning-checkpoint"),
        (config.heartbeat_timeout <= config.heartbeat_interval, "flink-warning-heartbeat"),
        (config.max_backoff < config.restart_delay && config.has_backoff(), "flink-warning-backoff"),
        (has_unused_source && config.has_windows(), "flink-warning-sources"),
        (config.silent_partitions > config.partitions, "flink-warning-silent"),
        (config.silent_partitions == config.partitions && config.silent_from == 0, "flink-warning-no-input"),
        (has_datagrams, "flink-warning-datagrams"),
    ];
    warnings.into_iter().filter(|(applies, _)| *applies).map(|(_, id)| Text::new(id)).collect()
}
