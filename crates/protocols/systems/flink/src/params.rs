//! The settings of the job, its input and the cluster.

use netsplit_parts::declare::{count, duration, real, switch};
use netsplit_parts::record::Setup;
use netsplit_parts::{choices, parameters};
use netsplit_sim::declare::Settings;
use netsplit_sim::network::Transport;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use crate::aliases::ALIASES;

const MAX_PARALLELISM: u64 = 8;
const MINUTE: Nanos = 60 * SECOND;
const HOUR: Nanos = 60 * MINUTE;
/// `Integer.MAX_VALUE`, which Flink's users write for "no limit".
const MAX_COUNT: u64 = i32::MAX as u64;
/// The default of every restart strategy's first delay.
const DEFAULT_DELAY: Nanos = SECOND;
/// The default of both limits on restarts.
const DEFAULT_ATTEMPTS: u32 = 1;
/// The longest transaction timeout that a Kafka broker accepts by default.
const STORE_TRANSACTION_TIMEOUT: Nanos = 15 * MINUTE;

parameters! {
    /// Only `record_time` can differ from task to task.
    pub(crate) struct Config {
        aggregation: Aggregation = Aggregation::OPTION,
        sink: SinkKind = SinkKind::OPTION,
        checkpoint_interval: Nanos = duration(0, 0, 24 * HOUR),
        sources: u32 = count(2, 1, MAX_PARALLELISM),
        counters: u32 = count(2, 1, MAX_PARALLELISM),
        sinks: u32 = count(2, 1, MAX_PARALLELISM),

        rate: u64 = count(1000, 1, 100_000).with_unit("1/s").in_group("input"),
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
        watermark_interval: Nanos = duration(200 * MILLISECOND, 0, MINUTE).in_group("time"),

        unaligned: bool = switch(false).in_group("checkpoints"),
        checkpoint_timeout: Nanos = duration(10 * MINUTE, 10 * MILLISECOND, 24 * HOUR).in_group("checkpoints"),
        tolerable_failures: u32 = count(0, 0, MAX_COUNT).in_group("checkpoints"),
        snapshot_time: Nanos = duration(100 * MILLISECOND, MILLISECOND, HOUR).in_group("checkpoints"),
        transaction_timeout: Nanos = duration(0, 0, 24 * HOUR).in_group("checkpoints"),

        record_time: Nanos = duration(100 * MICROSECOND, MICROSECOND, SECOND).in_group("flow"),
        buffer_size: u32 = count(1000, 1, 10_000).in_group("flow"),
        buffers: u32 = count(10, 1, 100).in_group("flow"),
        buffer_timeout: Nanos = duration(100 * MILLISECOND, 0, MINUTE).in_group("flow"),
        flush_on_timeout: bool = switch(true).in_group("flow"),

        restart_strategy: RestartStrategy = RestartStrategy::OPTION.in_group("restarts"),
        restart_delay: Nanos = duration(DEFAULT_DELAY, 0, HOUR).in_group("restarts"),
        restart_attempts: u32 = count(DEFAULT_ATTEMPTS as u64, 0, MAX_COUNT).in_group("restarts"),
        heartbeat_interval: Nanos = duration(10 * SECOND, 100 * MILLISECOND, HOUR).in_group("restarts"),
        heartbeat_timeout: Nanos = duration(50 * SECOND, 100 * MILLISECOND, 24 * HOUR).in_group("restarts"),
        heartbeat_failures: u32 = count(2, 0, 1000).in_group("restarts"),
        slot_timeout: Nanos = duration(5 * MINUTE, 100 * MILLISECOND, 24 * HOUR).in_group("restarts"),

        fixed_delay: Nanos = duration(DEFAULT_DELAY, 0, HOUR).in_group("strategies"),
        fixed_attempts: u32 = count(DEFAULT_ATTEMPTS as u64, 0, MAX_COUNT).in_group("strategies"),
        failure_delay: Nanos = duration(DEFAULT_DELAY, 0, HOUR).in_group("strategies"),
        max_failures: u32 = count(DEFAULT_ATTEMPTS as u64, 0, MAX_COUNT).in_group("strategies"),
        failure_interval: Nanos = duration(MINUTE, MILLISECOND, 24 * HOUR).in_group("strategies"),
        initial_backoff: Nanos = duration(DEFAULT_DELAY, MILLISECOND, HOUR).in_group("strategies"),
        backoff_multiplier: f64 = real(1.5, 1.0, 10.0).in_group("strategies"),
        max_backoff: Nanos = duration(MINUTE, MILLISECOND, 24 * HOUR).in_group("strategies"),
        backoff_jitter: f64 = real(0.1, 0.0, 1.0).in_group("strategies"),
        backoff_reset: Nanos = duration(HOUR, MILLISECOND, 24 * HOUR).in_group("strategies"),
        backoff_attempts: u32 = count(0, 0, MAX_COUNT).in_group("strategies"),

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
        /// After a fixed delay, a limited number of times.
        FixedDelay = "fixed_delay",
        /// After a delay that grows with each failure.
        ExponentialDelay = "exponential_delay",
        /// After a fixed delay, a limited number of times within `failure_interval`.
        FailureRate = "failure_rate",
    }
}

choices! {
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
    pub(crate) fn has_checkpoints(&self) -> bool {
        self.checkpoint_interval > 0
    }

    pub(crate) fn has_windows(&self) -> bool {
        self.aggregation == Aggregation::Windows
    }

    /// Returns the restart strategy in effect, which is never [`RestartStrategy::Default`].
    pub(crate) fn strategy(&self) -> RestartStrategy {
        match self.restart_strategy {
            RestartStrategy::Default if self.has_checkpoints() => RestartStrategy::ExponentialDelay,
            RestartStrategy::Default => RestartStrategy::None,
            chosen => chosen,
        }
    }

    /// Returns the strategy's own delay before the first restart, or `restart_delay` if that has its default.
    pub(crate) fn first_delay(&self) -> Nanos {
        let own = match self.strategy() {
            RestartStrategy::FixedDelay => self.fixed_delay,
            RestartStrategy::FailureRate => self.failure_delay,
            _ => self.initial_backoff,
        };
        if own == DEFAULT_DELAY { self.restart_delay } else { own }
    }

    /// Returns the number of failures that the strategy tolerates. `restart_attempts` stands in for a fixed delay's
    /// and a failure rate's own limit if that has its default.
    pub(crate) fn restart_limit(&self) -> u32 {
        let own_or_shared = |own| if own == DEFAULT_ATTEMPTS { self.restart_attempts } else { own };
        match self.strategy() {
            RestartStrategy::FixedDelay => own_or_shared(self.fixed_attempts),
            RestartStrategy::FailureRate => own_or_shared(self.max_failures),
            RestartStrategy::ExponentialDelay if self.backoff_attempts == 0 => u32::MAX,
            RestartStrategy::ExponentialDelay => self.backoff_attempts,
            RestartStrategy::Default | RestartStrategy::None => 0,
        }
    }

    /// Returns the transaction timeout that the built-in store applies.
    pub(crate) fn store_timeout(&self) -> Nanos {
        if self.transaction_timeout == 0 { STORE_TRANSACTION_TIMEOUT } else { self.transaction_timeout }
    }

    pub(crate) fn is_transactional(&self) -> bool {
        self.sink == SinkKind::Transactional
    }
}

/// The parameters that only some restart strategies read.
const STRATEGY_PARAMS: &[(&[&str], &[RestartStrategy])] = {
    use RestartStrategy::{ExponentialDelay, FailureRate, FixedDelay};
    &[
        (&["restart_delay"], &[FixedDelay, FailureRate, ExponentialDelay]),
        (&["restart_attempts"], &[FixedDelay, FailureRate]),
        (&["fixed_delay", "fixed_attempts"], &[FixedDelay]),
        (&["failure_delay", "max_failures", "failure_interval"], &[FailureRate]),
        (&["initial_backoff", "backoff_multiplier", "max_backoff"], &[ExponentialDelay]),
        (&["backoff_jitter", "backoff_reset", "backoff_attempts"], &[ExponentialDelay]),
    ]
};

/// Warns about each changed setting that the restart strategy in effect does not read, under Flink's name for it.
fn other_strategy_warnings(settings: &Settings, strategy: RestartStrategy) -> impl Iterator<Item = Text> {
    let defaults = Settings::defaults(Config::TABLE);
    let unread = STRATEGY_PARAMS.iter().filter(move |(_, readers)| !readers.contains(&strategy));
    unread.flat_map(|(ids, _)| *ids).filter(move |id| settings.get(id) != defaults.get(id)).map(|id| {
        let name = ALIASES.iter().find(|alias| alias.param == *id).map_or(*id, |alias| alias.name);
        Text::new("flink-warning-other-strategy").with("setting", name.to_owned())
    })
}

pub(crate) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let (has_checkpoints, is_transactional) = (config.has_checkpoints(), config.is_transactional());
    let checkpoint_period = config.checkpoint_interval + config.snapshot_time;
    let has_datagrams = setup.network.profiles.iter().any(|link| link.transport == Transport::Datagram);
    let has_unused_source = config.sources > config.partitions && config.idle_timeout == 0;
    let has_backoff = config.strategy() == RestartStrategy::ExponentialDelay;
    let warnings = [
        (is_transactional && !has_checkpoints, "flink-warning-no-commit"),
        (config.unaligned && !has_checkpoints, "flink-warning-unaligned"),
        (is_transactional && config.store_timeout() <= checkpoint_period, "flink-warning-transaction"),
        (!is_transactional && config.transaction_timeout > 0, "flink-warning-no-transactions"),
        (has_checkpoints && config.checkpoint_timeout <= config.snapshot_time, "flink-warning-checkpoint"),
        (config.heartbeat_timeout <= config.heartbeat_interval, "flink-warning-heartbeat"),
        (has_backoff && config.max_backoff < config.first_delay(), "flink-warning-backoff"),
        (has_unused_source && config.has_windows(), "flink-warning-sources"),
        (config.watermark_interval == 0 && config.has_windows(), "flink-warning-no-watermarks"),
        (config.silent_partitions > config.partitions, "flink-warning-silent"),
        (config.silent_partitions == config.partitions && config.silent_from == 0, "flink-warning-no-input"),
        (has_datagrams, "flink-warning-datagrams"),
    ];
    let warnings = warnings.into_iter().filter(|(applies, _)| *applies).map(|(_, id)| Text::new(id));
    warnings.chain(other_strategy_warnings(&setup.settings, config.strategy())).collect()
}
