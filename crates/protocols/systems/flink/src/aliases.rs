//! The names of the settings in Flink's configuration, and in its Kafka connector.

use netsplit_parts::aliases::{Alias, alias};
use netsplit_sim::declare::Value;

const STRATEGIES: &[(&str, Value)] = &[
    ("none", Value::Choice("none")),
    ("disable", Value::Choice("none")),
    ("off", Value::Choice("none")),
    ("fixed-delay", Value::Choice("fixed_delay")),
    ("fixeddelay", Value::Choice("fixed_delay")),
    ("exponential-delay", Value::Choice("exponential_delay")),
    ("exponentialdelay", Value::Choice("exponential_delay")),
    ("failure-rate", Value::Choice("failure_rate")),
    ("failurerate", Value::Choice("failure_rate")),
];

/// The options of `DeliveryGuarantee`, as SQL and as Java spell them.
const GUARANTEES: &[(&str, Value)] = &[
    ("none", Value::Choice("plain")),
    ("at-least-once", Value::Choice("plain")),
    ("AT_LEAST_ONCE", Value::Choice("plain")),
    ("exactly-once", Value::Choice("transactional")),
    ("EXACTLY_ONCE", Value::Choice("transactional")),
];

/// Several settings are turned off with -1. Each has a second entry with one of these tables, which must come after
/// the entry for its other values.
const NO_FLUSH: &[(&str, Value)] =
    &[("-1", Value::Bool(false)), ("-1ms", Value::Bool(false)), ("-1 ms", Value::Bool(false))];
const NO_TIMEOUT: &[(&str, Value)] =
    &[("-1", Value::Duration(0)), ("-1ms", Value::Duration(0)), ("-1 ms", Value::Duration(0))];
const NO_THRESHOLD: &[(&str, Value)] = &[("-1", Value::Int(0))];
/// The word for no limit in Flink's documentation.
const INFINITE: &[(&str, Value)] = &[("infinite", Value::Int(0))];

/// Flink reads a duration without a unit as milliseconds.
const fn time(name: &'static str, param: &'static str) -> Alias {
    alias(name, param).unit("ms")
}

pub(crate) const ALIASES: &[Alias] = &[
    alias("parallelism.default", "sources"),
    alias("parallelism.default", "counters"),
    alias("parallelism.default", "sinks"),
    alias("sink.delivery-guarantee", "sink").values(GUARANTEES),
    time("transaction.timeout.ms", "transaction_timeout"),
    time("execution.checkpointing.interval", "checkpoint_interval"),
    time("execution.checkpointing.timeout", "checkpoint_timeout"),
    alias("execution.checkpointing.unaligned.enabled", "unaligned"),
    alias("execution.checkpointing.unaligned", "unaligned"),
    alias("execution.checkpointing.tolerable-failed-checkpoints", "tolerable_failures"),
    time("pipeline.auto-watermark-interval", "watermark_interval"),
    time("table.exec.source.idle-timeout", "idle_timeout"),
    alias("table.exec.source.idle-timeout", "idle_timeout").values(NO_TIMEOUT),
    alias("execution.buffer-timeout.enabled", "flush_on_timeout"),
    time("execution.buffer-timeout.interval", "buffer_timeout"),
    alias("execution.buffer-timeout.interval", "flush_on_timeout").values(NO_FLUSH),
    time("execution.buffer-timeout", "buffer_timeout"),
    alias("execution.buffer-timeout", "flush_on_timeout").values(NO_FLUSH),
    alias("taskmanager.network.memory.max-buffers-per-channel", "buffers"),
    alias("restart-strategy.type", "restart_strategy").values(STRATEGIES),
    alias("restart-strategy", "restart_strategy").values(STRATEGIES),
    alias("restart-strategy.fixed-delay.attempts", "fixed_attempts"),
    time("restart-strategy.fixed-delay.delay", "fixed_delay"),
    alias("restart-strategy.failure-rate.max-failures-per-interval", "max_failures"),
    time("restart-strategy.failure-rate.failure-rate-interval", "failure_interval"),
    time("restart-strategy.failure-rate.delay", "failure_delay"),
    time("restart-strategy.exponential-delay.initial-backoff", "initial_backoff"),
    time("restart-strategy.exponential-delay.max-backoff", "max_backoff"),
    alias("restart-strategy.exponential-delay.backoff-multiplier", "backoff_multiplier"),
    alias("restart-strategy.exponential-delay.jitter-factor", "backoff_jitter"),
    time("restart-strategy.exponential-delay.reset-backoff-threshold", "backoff_reset"),
    alias("restart-strategy.exponential-delay.attempts-before-reset-backoff", "backoff_attempts").nonzero(),
    alias("restart-strategy.exponential-delay.attempts-before-reset-backoff", "backoff_attempts")
        .values(INFINITE),
    time("heartbeat.interval", "heartbeat_interval"),
    time("heartbeat.timeout", "heartbeat_timeout"),
    alias("heartbeat.rpc-failure-threshold", "heartbeat_failures"),
    alias("heartbeat.rpc-failure-threshold", "heartbeat_failures").values(NO_THRESHOLD),
    time("slot.request.timeout", "slot_timeout"),
    // The methods of the DataStream API.
    time("forBoundedOutOfOrderness", "out_of_orderness"),
    time("allowedLateness", "allowed_lateness"),
    time("withIdleness", "idle_timeout").nonzero(),
];
