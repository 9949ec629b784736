//! The names of these settings in etcd.

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] = &[
    alias("heartbeat-interval", "heartbeat").unit("ms"),
    alias("election-timeout", "election").unit("ms"),
    alias("pre-vote", "pre_vote"),
    alias("snapshot-count", "snapshot_count").nonzero(),
    alias("auto-compaction-retention", "retention").unit("h"),
    alias("DialKeepAliveTime", "keepalive"),
    alias("DialKeepAliveTimeout", "keepalive_timeout"),
    alias("keepalive-time", "keepalive"),
    alias("keepalive-timeout", "keepalive_timeout"),
];
