//! The names of these settings in RabbitMQ.

use netsplit_sim::declare::Value;

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] = &[
    alias("x-queue-type", "kind"),
    alias("delivery_mode", "delivery_mode")
        .values(&[("1", Value::Choice("transient")), ("2", Value::Choice("persistent"))]),
    alias("delivery-limit", "delivery_limit"),
    alias("x-delivery-limit", "delivery_limit"),
    alias("dead-letter-strategy", "letters").values(&[
        ("at-most-once", Value::Choice("at_most_once")),
        ("at-least-once", Value::Choice("at_least_once")),
    ]),
    alias("consumer_timeout", "ack_timeout").unit("ms"),
    alias("consumer_disconnected_timeout", "away_timeout").unit("ms"),
    alias("prefetch_count", "prefetch"),
    alias("cluster_partition_handling", "partitions"),
];
