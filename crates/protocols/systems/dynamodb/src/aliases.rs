//! The names of these settings in DynamoDB.

use netsplit_sim::declare::Value;

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] = &[
    alias("ConsistentRead", "reads")
        .values(&[("true", Value::Choice("strong")), ("false", Value::Choice("eventual"))]),
    alias("ReadCapacityUnits", "read_units"),
    alias("WriteCapacityUnits", "write_units"),
];
