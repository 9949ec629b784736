//! The names of these settings in Redis.

use netsplit_sim::declare::Value;

use netsplit_parts::aliases::{Alias, alias};

/// `appendonly yes` syncs every second, unless `appendfsync` says otherwise.
const APPEND_ONLY_ON: &[(&str, Value)] =
    &[("yes", Value::Choice("everysec")), ("true", Value::Choice("everysec"))];

pub(super) const ALIASES: &[Alias] = &[
    alias("cluster-node-timeout", "timeout").unit("ms"),
    alias("cluster-require-full-coverage", "full_coverage"),
    alias("cluster-replica-validity-factor", "validity"),
    alias("cluster-replicas", "replicas"),
    // Naming a sync policy implies `appendonly yes`. The model has no counterpart of `appendfsync no`.
    alias("appendfsync", "appendonly")
        .values(&[("everysec", Value::Choice("everysec")), ("always", Value::Choice("always"))]),
    alias("appendonly", "appendonly").values(APPEND_ONLY_ON),
    alias("appendonly", "appendonly").defaults(APPEND_ONLY_ON),
    alias("min-replicas-to-write", "min_replicas"),
    alias("min-replicas-max-lag", "max_lag").unit("s"),
    // The names before Redis 5, which it still accepts.
    alias("min-slaves-to-write", "min_replicas"),
    alias("min-slaves-max-lag", "max_lag").unit("s"),
    alias("cluster-slave-validity-factor", "validity"),
];
