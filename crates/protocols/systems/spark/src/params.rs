//! The settings of the job and of Spark. Spark's have the defaults of version 4.0.

use netsplit_parts::aliases::{Alias, alias};
use netsplit_parts::declare::{count, duration, real, switch};
use netsplit_parts::record::{Preset, PresetValue, Setup};
use netsplit_parts::{choices, parameters};
use netsplit_sim::declare::Value;
use netsplit_sim::network::Transport;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

const MIN_PERIOD: Nanos = 10 * MILLISECOND;
const HOUR: Nanos = 3600 * SECOND;

parameters! {
    /// The number of hosts is the scenario's number of nodes.
    pub(crate) struct Config {
        job: Program = Program::OPTION,
        cores: u32 = count(2, 1, 16),
        shuffle_service: bool = switch(false),
        speculation: bool = switch(false),
        repeat: bool = switch(false),
        map_tasks: u32 = count(32, 1, 2000).in_group("job"),
        map_time: Nanos = duration(3 * SECOND, MIN_PERIOD, HOUR).in_group("job"),
        reduce_tasks: u32 = count(8, 1, 1000).in_group("job"),
        row_time: Nanos = duration(4 * MILLISECOND, MICROSECOND, 10 * SECOND).in_group("job"),
        variation: f64 = real(0.0, 0.0, 0.9).in_group("job"),
        skew: f64 = real(0.0, 0.0, 1.0).in_group("job"),
        salts: u32 = count(1, 1, 1000).in_group("job"),
        speculation_quantile: f64 = real(0.9, 0.0, 1.0).in_group("speculation"),
        speculation_multiplier: f64 = real(3.0, 0.0, 100.0).in_group("speculation"),
        speculation_interval: Nanos = duration(100 * MILLISECOND, MIN_PERIOD, HOUR).in_group("speculation"),
        speculation_min_runtime: Nanos = duration(100 * MILLISECOND, 0, HOUR).in_group("speculation"),
        speculation_efficiency: bool = switch(true).in_group("speculation"),
        task_failures: u32 = count(4, 1, 100).in_group("failures"),
        stage_attempts: u32 = count(4, 1, 100).in_group("failures"),
        heartbeat: Nanos = duration(10 * SECOND, MIN_PERIOD, 24 * HOUR).in_group("failures"),
        network_timeout: Nanos = duration(120 * SECOND, MIN_PERIOD, 24 * HOUR).in_group("failures"),
        timeout_interval: Nanos = duration(60 * SECOND, MIN_PERIOD, HOUR).in_group("failures"),
        fetch_retries: u32 = count(3, 0, 100).in_group("failures"),
        fetch_retry_wait: Nanos = duration(5 * SECOND, 0, HOUR).in_group("failures"),
        executor_startup: Nanos = duration(10 * SECOND, MIN_PERIOD, 24 * HOUR).in_group("failures"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The job's program.
    pub(crate) enum Program {
        /// The number of times that each word occurs.
        WordCount = "word_count",
        /// The revenue of each region, from a join of orders and customers.
        Join = "join",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// No bug.
        None = "none",
        /// Every attempt commits a file under its own name, without asking the driver.
        CommitsEveryAttempt = "commits_every_attempt",
        /// The driver accepts a result from an executor that it has declared lost.
        CountsLateResult = "counts_late_result",
        /// A task treats blocks that it cannot fetch as empty.
        SkipsLostBlocks = "skips_lost_blocks",
    }
}

pub(crate) const ALIASES: &[Alias] = &[
    alias("spark.executor.cores", "cores"),
    alias("spark.shuffle.service.enabled", "shuffle_service"),
    alias("spark.speculation", "speculation"),
    alias("spark.default.parallelism", "reduce_tasks"),
    alias("spark.sql.shuffle.partitions", "reduce_tasks"),
    alias("spark.speculation.quantile", "speculation_quantile"),
    alias("spark.speculation.multiplier", "speculation_multiplier"),
    alias("spark.speculation.interval", "speculation_interval").unit("ms"),
    alias("spark.speculation.minTaskRuntime", "speculation_min_runtime").unit("ms"),
    alias("spark.speculation.efficiency.enabled", "speculation_efficiency"),
    alias("spark.task.maxFailures", "task_failures"),
    alias("spark.stage.maxConsecutiveAttempts", "stage_attempts"),
    alias("spark.executor.heartbeatInterval", "heartbeat").unit("ms"),
    alias("spark.network.timeout", "network_timeout").unit("s"),
    alias("spark.network.timeoutInterval", "timeout_interval").unit("ms"),
    alias("spark.shuffle.io.maxRetries", "fetch_retries"),
    alias("spark.shuffle.io.retryWait", "fetch_retry_wait").unit("s"),
];

const fn speculation_thresholds(quantile: f64, multiplier: f64) -> [PresetValue; 2] {
    [
        PresetValue {
            param: "speculation_quantile",
            value: Value::Real(quantile),
            source: "spark.speculation.quantile, https://spark.apache.org/docs/latest/core-migration-guide.html",
        },
        PresetValue {
            param: "speculation_multiplier",
            value: Value::Real(multiplier),
            source: "spark.speculation.multiplier, https://spark.apache.org/docs/latest/core-migration-guide.html",
        },
    ]
}

static SINCE_4_0: [PresetValue; 2] = speculation_thresholds(0.9, 3.0);
static BEFORE_4_0: [PresetValue; 2] = speculation_thresholds(0.75, 1.5);

pub(crate) static PRESETS: &[Preset] =
    &[Preset { id: "spark_4", values: &SINCE_4_0 }, Preset { id: "spark_3", values: &BEFORE_4_0 }];

pub(crate) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let has_datagrams = setup.network.profiles.iter().any(|link| link.transport == Transport::Datagram);
    let warnings = [
        (config.heartbeat >= config.network_timeout, "spark-warning-heartbeat"),
        (config.timeout_interval > config.network_timeout, "spark-warning-timeout-interval"),
        (config.speculation && setup.nodes == 1, "spark-warning-one-host"),
        (config.speculation && config.speculation_quantile >= 1.0, "spark-warning-quantile"),
        (config.speculation && config.speculation_multiplier < 1.0, "spark-warning-multiplier"),
        (config.salts > config.reduce_tasks, "spark-warning-salts"),
        (has_datagrams, "spark-warning-datagrams"),
    ];
    warnings.into_iter().filter(|(applies, _)| *applies).map(|(_, id)| Text::new(id)).collect()
}
