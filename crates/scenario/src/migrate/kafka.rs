//! Keeps the saved runs of Kafka unchanged after a corrected default.

use serde_json::Value;

use crate::Duration;

/// Writes out the heartbeat intervals that releases before engine 7 derived from Kafka's session timeouts. An object
/// that names no system, such as a comparison, has that of its parent.
pub(super) fn add_heartbeats(value: &mut Value, is_parent_kafka: bool) {
    let names = [&value["algorithm"], &value["system"], &value["system"]["algorithm"]];
    let is_kafka = names.into_iter().find_map(Value::as_str).map_or(is_parent_kafka, |name| name == "kafka");
    // The consumer protocol always had a fixed interval.
    let is_classic = value["params"]["sharing"] != "consumer";
    if is_kafka {
        add_interval(value, "session", "broker_heartbeat", "broker.heartbeat.interval.ms", |ns| {
            ns.saturating_mul(2) / 9
        });
    }
    if is_kafka && is_classic {
        add_interval(value, "member_session", "member_heartbeat", "heartbeat.interval.ms", |ns| ns / 15);
    }
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| add_heartbeats(item, is_kafka)),
        Value::Object(fields) => fields.values_mut().for_each(|field| add_heartbeats(field, is_kafka)),
        _ => {}
    }
}

/// Derives the parameter `interval` from `timeout`, unless it is set under its own name or its `alias`.
fn add_interval(owner: &mut Value, timeout: &str, interval: &str, alias: &str, derive: fn(u64) -> u64) {
    let params = &owner["params"];
    let is_missing = params[interval].is_null() && params[alias].is_null();
    if is_missing && let Some(Ok(Duration(timeout))) = params[timeout].as_str().map(str::parse) {
        let derived = Duration(derive(timeout)).max(Duration::from_millis(10));
        owner["params"][interval] = derived.to_string().into();
    }
}
