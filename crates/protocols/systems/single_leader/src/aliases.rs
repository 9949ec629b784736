//! The names of these settings in PostgreSQL, MySQL and their failover tools.

use netsplit_sim::declare::Value;

use netsplit_parts::aliases::{Alias, alias};

const SEMI_SYNC_ENABLED: &[(&str, Value)] = &[
    ("ON", Value::Choice("semi_synchronous")),
    ("1", Value::Choice("semi_synchronous")),
    ("true", Value::Choice("semi_synchronous")),
    ("OFF", Value::Choice("asynchronous")),
    ("0", Value::Choice("asynchronous")),
    ("false", Value::Choice("asynchronous")),
];
const WAIT_POINTS: &[(&str, Value)] =
    &[("AFTER_SYNC", Value::Choice("after_copies")), ("AFTER_COMMIT", Value::Choice("before_copies"))];

pub(super) const ALIASES: &[Alias] = &[
    // As in PostgreSQL, a commit waits for a standby only if `synchronous_standby_names` asks for one.
    alias("synchronous_commit", "confirm").values(&[
        ("on", Value::Choice("durable")),
        ("remote_write", Value::Choice("received")),
        ("remote_apply", Value::Choice("applied")),
    ]),
    alias("synchronous_commit", "replication")
        .values(&[("local", Value::Choice("asynchronous")), ("off", Value::Choice("asynchronous"))]),
    alias("synchronous_commit", "own_disk").values(&[
        ("on", Value::Bool(true)),
        ("remote_write", Value::Bool(true)),
        ("remote_apply", Value::Bool(true)),
        ("local", Value::Bool(true)),
        ("off", Value::Bool(false)),
    ]),
    alias("synchronous_standby_names", "replication").values(&[
        ("", Value::Choice("asynchronous")),
        ("*", Value::Choice("synchronous")),
        ("FIRST 1 (*)", Value::Choice("synchronous")),
        ("FIRST 2 (*)", Value::Choice("synchronous")),
        ("ANY 1 (*)", Value::Choice("synchronous")),
        ("ANY 2 (*)", Value::Choice("synchronous")),
    ]),
    alias("synchronous_standby_names", "confirmations").values(&[
        ("*", Value::Int(1)),
        ("FIRST 1 (*)", Value::Int(1)),
        ("FIRST 2 (*)", Value::Int(2)),
        ("ANY 1 (*)", Value::Int(1)),
        ("ANY 2 (*)", Value::Int(2)),
    ]),
    alias("synchronous_standby_names", "standbys").values(&[
        ("*", Value::Choice("first")),
        ("FIRST 1 (*)", Value::Choice("first")),
        ("FIRST 2 (*)", Value::Choice("first")),
        ("ANY 1 (*)", Value::Choice("any")),
        ("ANY 2 (*)", Value::Choice("any")),
    ]),
    alias("wal_sender_timeout", "wal_sender_timeout").unit("ms"),
    alias("wal_writer_delay", "wal_writer_delay").unit("ms"),
    // In Patroni, 0 allows no lag at all.
    alias("maximum_lag_on_failover", "max_lag").nonzero(),
    alias("FailMasterPromotionOnLagMinutes", "max_lag_time").unit("m"),
    alias("rpl_semi_sync_source_enabled", "replication").values(SEMI_SYNC_ENABLED),
    alias("rpl_semi_sync_source_timeout", "fallback").unit("ms").nonzero(),
    alias("rpl_semi_sync_source_wait_for_replica_count", "confirmations"),
    alias("rpl_semi_sync_source_wait_point", "commit").values(WAIT_POINTS),
    // The names in MariaDB, and in MySQL before 8.0.26.
    alias("rpl_semi_sync_master_enabled", "replication").values(SEMI_SYNC_ENABLED),
    alias("rpl_semi_sync_master_timeout", "fallback").unit("ms").nonzero(),
    alias("rpl_semi_sync_master_wait_for_slave_count", "confirmations"),
    alias("rpl_semi_sync_master_wait_point", "commit").values(WAIT_POINTS),
];
