//! The names of these settings in Kafka.

use netsplit_sim::declare::Value;

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] = &[
    alias("num.partitions", "partitions"),
    alias("default.replication.factor", "replication"),
    alias("replication.factor", "replication"),
    alias("min.insync.replicas", "min_insync"),
    alias("unclean.leader.election.enable", "unclean"),
    alias("eligible.leader.replicas.version", "elr"),
    alias("acks", "acks").values(&[("-1", Value::Choice("all"))]),
    alias("enable.idempotence", "idempotence"),
    alias("linger.ms", "linger").unit("ms"),
    alias("max.poll.records", "max_poll"),
    alias("max.poll.interval.ms", "poll_interval").unit("ms"),
    alias("session.timeout.ms", "member_session").unit("ms"),
    alias("auto.offset.reset", "offset_reset"),
    alias("isolation.level", "isolation"),
    alias("transaction.timeout.ms", "transaction").unit("ms"),
    alias("transaction.max.timeout.ms", "transaction_max").unit("ms"),
    alias("transaction.state.log.min.isr", "transaction_min_insync"),
    alias("broker.session.timeout.ms", "session").unit("ms"),
    alias("broker.heartbeat.interval.ms", "broker_heartbeat").unit("ms"),
    alias("heartbeat.interval.ms", "member_heartbeat").unit("ms"),
    alias("group.consumer.heartbeat.interval.ms", "group_heartbeat").unit("ms"),
    alias("offsets.topic.replication.factor", "offsets_replication"),
    alias("transaction.state.log.replication.factor", "transaction_replication"),
    alias("replica.lag.time.max.ms", "lag").unit("ms"),
    // The classic protocol's default assignor, `RangeAssignor`, rebalances eagerly.
    alias("group.protocol", "sharing")
        .values(&[("classic", Value::Choice("eager")), ("consumer", Value::Choice("consumer"))]),
];
