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
    for (applies, timeout, interval, alias, (times, per)) in [
        (is_kafka, "session", "broker_heartbeat", "broker.heartbeat.interval.ms", (2, 9)),
        (is_kafka && is_classic, "member_session", "member_heartbeat", "heartbeat.interval.ms", (1, 15)),
    ] {
        let params = &value["params"];
        let is_missing = applies && params[interval].is_null() && params[alias].is_null();
        if is_missing && let Some(Ok(Duration(timeout))) = params[timeout].as_str().map(str::parse) {
            let derived = Duration(timeout.saturating_mul(times) / per).max(Duration::from_millis(10));
            value["params"][interval] = derived.to_string().into();
        }
    }
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| add_heartbeats(item, is_kafka)),
        Value::Object(fields) => fields.values_mut().for_each(|field| add_heartbeats(field, is_kafka)),
        _ => {}
    }
}
