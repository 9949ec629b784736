//! The names of these settings in Cassandra.

use netsplit_sim::declare::Value;

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] = &[
    alias("replication_factor", "replication"),
    alias("gc_grace_seconds", "gc_grace").unit("s"),
    alias("hinted_handoff_enabled", "hinted_handoff"),
    alias("max_hint_window", "hint_window"),
    alias("max_hint_window_in_ms", "hint_window").unit("ms"),
    alias("hinted_handoff_throttle_in_kb", "hint_throttle").nonzero(),
    alias("speculative_retry", "speculative_retry").values(&[
        ("99p", Value::Bool(true)),
        ("99PERCENTILE", Value::Bool(true)),
        ("NONE", Value::Bool(false)),
    ]),
    // CQL writes these options in capitals.
    alias("read_repair", "read_repair"),
    alias("read", "read"),
    alias("write", "write"),
];
