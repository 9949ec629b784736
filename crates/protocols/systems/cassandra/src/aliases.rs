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
    alias("hinted_handoff_throttle", "hint_throttle").values(&[("NKiB", Value::Int(1))]),
    alias("strategy", "strategy").values(&[
        ("NetworkTopologyStrategy", Value::Choice("network_topology")),
        ("SimpleStrategy", Value::Choice("simple")),
    ]),
    alias("allocate_tokens_for_local_replication_factor", "allocate_tokens")
        .values(&[("N", Value::Bool(true))]),
    alias("cassandra.replace_address_first_boot", "replace"),
    alias("timestamp-generator", "timestamps").values(&[
        ("AtomicTimestampGenerator", Value::Choice("client")),
        ("ThreadLocalTimestampGenerator", Value::Choice("client")),
        ("ServerSideTimestampGenerator", Value::Choice("coordinator")),
    ]),
];
