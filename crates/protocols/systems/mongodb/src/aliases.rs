//! The names of these settings in a MongoDB replica set.

use netsplit_sim::declare::Value;

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] = &[
    alias("w", "write_concern"),
    alias("readConcernLevel", "read_concern"),
    alias("electionTimeoutMillis", "election").unit("ms"),
    alias("heartbeatIntervalMillis", "heartbeat").unit("ms"),
    alias("heartbeatTimeoutSecs", "silence").unit("s"),
    alias("j", "journaled"),
    alias("wtimeout", "wtimeout").unit("ms"),
    alias("wtimeoutMS", "wtimeout").unit("ms"),
    alias("readPreference", "read_preference").values(&[
        ("primary", Value::Choice("primary")),
        ("primaryPreferred", Value::Choice("primary_preferred")),
        ("secondary", Value::Choice("secondary")),
        ("secondaryPreferred", Value::Choice("secondary_preferred")),
        ("nearest", Value::Choice("nearest")),
    ]),
    alias("catchUpTimeoutMillis", "catch_up").values(&[("-1", Value::Bool(true)), ("0", Value::Bool(false))]),
    alias("arbiterOnly", "member")
        .values(&[("true", Value::Choice("arbiter")), ("false", Value::Choice("voter"))]),
    alias("votes", "member").values(&[("0", Value::Choice("non_voting")), ("1", Value::Choice("voter"))]),
    alias("chainingAllowed", "chaining"),
    alias("writeConcernMajorityJournalDefault", "majority_journals"),
    alias("commitIntervalMs", "journal").unit("ms"),
    alias("storage.journal.commitIntervalMs", "journal").unit("ms"),
];
