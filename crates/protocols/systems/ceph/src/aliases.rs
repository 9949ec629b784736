//! The names of these settings in Ceph.

use netsplit_sim::declare::Value;

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] = &[
    alias("pg_num", "pgs"),
    alias("osd_pool_default_pg_num", "pgs"),
    alias("osd_pool_default_size", "size"),
    alias("osd_pool_default_min_size", "min_size"),
    alias("osd_max_backfills", "backfills"),
    alias("osd_recovery_max_active", "recovery").nonzero(),
    alias("osd_max_pg_log_entries", "log"),
    alias("noout", "marks_out").values(&[("true", Value::Bool(false)), ("false", Value::Bool(true))]),
    alias("osd_heartbeat_grace", "grace").unit("s"),
    alias("mon_osd_down_out_interval", "out_after").unit("s").nonzero(),
    // The numbers of the bucket types in the default CRUSH map.
    alias("osd_crush_chooseleaf_type", "apart").values(&[
        ("0", Value::Choice("osd")),
        ("1", Value::Choice("host")),
        ("3", Value::Choice("rack")),
    ]),
];
