//! The names of these settings in a sharded MongoDB cluster.

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] = &[
    alias("w", "write_concern"),
    alias("readConcernLevel", "read_concern"),
    alias("electionTimeoutMillis", "election").unit("ms"),
    alias("heartbeatIntervalMillis", "heartbeat").unit("ms"),
    alias("heartbeatTimeoutSecs", "silence").unit("s"),
    alias("chunkSize", "range"),
    alias("orphanCleanupDelaySecs", "orphans").unit("s"),
];
