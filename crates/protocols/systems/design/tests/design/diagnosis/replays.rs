//! Tests the settings that the diagnosis gives as reasons, by replaying each run with only that setting changed.

use netsplit_testkit::documents::run;
use netsplit_testkit::{results, sample};
use serde_json::{Value, json};

use super::limits::{with_balancer, with_job};
use super::{report, with_queue};
use crate::design::design;

fn with_store(system: &str, params: Value) -> Value {
    json!([
        {"name": "users", "system": "users", "params": {"rate": 50, "write_share": 1}, "calls": "shop"},
        {"name": "shop", "system": "service", "nodes": 1, "params": {"workers": 50}, "steps": [{"do": "write", "to": "db"}]},
        {"name": "db", "system": system, "params": params},
    ])
}

fn with_service(params: Value) -> Value {
    let mut systems = with_store("postgresql", json!({"cores": 16}));
    systems[1]["params"] = params;
    systems[1]["steps"][0]["query_time"] = "30ms".into();
    systems
}

/// Each case has a design, the words of its reason, and the setting of the blamed part that removes the bottleneck.
fn assert_replays_agree<const N: usize>(cases: [(Value, &str, &str, Value); N]) {
    for (mut systems, reason, setting, value) in sample(cases) {
        let original = report(&design("9s", systems.clone(), json!([])));
        assert!(original.summary.contains(reason), "{reason}: {}", original.summary);
        let mut parts = systems.as_array_mut().expect("a list").iter_mut();
        let blamed = parts.find(|part| part["name"].as_str() == original.bottleneck.as_deref());
        blamed.expect("a bottleneck")["params"][setting] = value;
        let replay = report(&design("9s", systems, json!([])));
        assert_eq!(replay.bottleneck, None, "{reason}: {}", replay.summary);
    }
}

#[test]
fn changing_the_blamed_setting_of_a_service_helps() {
    assert_replays_agree([
        (with_service(json!({"workers": 1})), "too few workers", "workers", json!(16)),
        (with_service(json!({"cpu": 0.2, "work": "10ms"})), "CPU limit", "cpu", json!(4)),
        (with_service(json!({"pool_size": 1})), "pool_size of 1", "pool_size", json!(16)),
        (with_service(json!({"rate_limit": 20, "burst": 10})), "rate limit", "rate_limit", json!(200)),
        (
            with_service(json!({"workers": 3, "queue_limit": 1})),
            "queue_limit of 1",
            "queue_limit",
            json!(100),
        ),
        (
            with_service(json!({"workers": 3, "max_queue_wait": "5ms"})),
            "shed the calls",
            "max_queue_wait",
            json!("1s"),
        ),
    ]);
}

#[test]
fn changing_the_blamed_setting_of_a_load_balancer_helps() {
    assert_replays_agree([
        (with_balancer("envoy", json!({"max_open": 2})), "max_open of 2", "max_open", json!(50)),
        (
            with_balancer("haproxy", json!({"maxconn": 1, "queue_timeout": "50ms"})),
            "maxconn of 1",
            "maxconn",
            json!(50),
        ),
        (
            with_balancer("envoy", json!({"request_timeout": "30ms"})),
            "request_timeout",
            "request_timeout",
            json!("1s"),
        ),
        (
            with_balancer("nginx", json!({"response_timeout": "30ms"})),
            "out of rotation",
            "response_timeout",
            json!("1s"),
        ),
    ]);
}

#[test]
fn changing_the_blamed_setting_of_a_database_helps() {
    assert_replays_agree([
        (with_store("postgresql", json!({"sync": "100ms"})), "the disk of", "sync", json!("1ms")),
        (with_store("dynamodb", json!({"write_units": 4})), "write_units", "write_units", json!(400)),
        (with_store("mongodb", json!({"wtimeout": "1ms"})), "wtimeout", "wtimeout", json!("1s")),
        (with_store("etcd", json!({"election": "50s"})), "election setting", "election", json!("1s")),
    ]);
}

#[test]
fn changing_the_blamed_setting_of_a_queue_helps() {
    assert_replays_agree([
        (
            with_queue(40, "kafka", json!({"max_poll": 1}), json!({"work": "60ms"})),
            "max_poll",
            "max_poll",
            json!(100),
        ),
        (
            with_queue(40, "kafka", json!({}), json!({"work": "60ms", "workers": 1})),
            "could not keep up",
            "workers",
            json!(16),
        ),
        (
            with_queue(40, "rabbitmq", json!({"memory": 1}), json!({"work": "60ms"})),
            "memory setting",
            "memory",
            json!(1000),
        ),
        (
            with_queue(
                40,
                "rabbitmq",
                json!({"ack_timeout": "1s"}),
                json!({"work": "1500ms", "workers": 200}),
            ),
            "ack_timeout",
            "ack_timeout",
            json!("1m"),
        ),
    ]);
}

#[test]
fn changing_the_blamed_setting_of_a_job_helps() {
    assert_replays_agree([
        (
            with_job(&json!({"checkpoint_interval": "0s"})),
            "checkpoint_interval",
            "checkpoint_interval",
            json!("1s"),
        ),
        (with_job(&json!({"transaction_timeout": "1h"})), "refused", "transaction_timeout", json!("1m")),
        (
            with_job(&json!({"checkpoint_timeout": "50ms"})),
            "checkpoint_timeout",
            "checkpoint_timeout",
            json!("1m"),
        ),
        (
            with_job(&json!({"heartbeat_timeout": "500ms"})),
            "heartbeat_timeout",
            "heartbeat_timeout",
            json!("50s"),
        ),
    ]);
}

/// These reasons need a longer run, or a change outside the blamed part. Each case has the JSON pointer of its setting.
#[test]
fn changing_the_setting_behind_a_reason_helps() {
    let deadline = json!([
        {"name": "users", "system": "users", "params": {"rate": 50}, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": [{"do": "call", "to": "stock", "timeout": "20ms", "propagate_deadline": true}]},
        {"name": "stock", "system": "service", "steps": [{"do": "read", "to": "db", "query_time": "30ms"}]},
        {"name": "db", "system": "postgresql", "params": {"cores": 16}},
    ]);
    let cache = json!([
        {"name": "users", "system": "users", "params": {"rate": 100, "write_share": 0, "keys": 20, "skew": 0}, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": [
            {"do": "look_aside", "to": "cache"}, {"do": "read", "to": "db", "when": "miss", "query_time": "15ms"}]},
        {"name": "cache", "system": "cache", "params": {"capacity": 2}},
        {"name": "db", "system": "postgresql", "params": {"cores": 1}},
    ]);
    let pods = json!([
        {"name": "users", "system": "users", "params": {"rate": 60}, "calls": "k8s"},
        {"name": "k8s", "system": "kubernetes", "calls": "shop",
            "params": {"replicas": 2, "probe_period": "1s", "startup_time": "500ms", "pre_stop": "0s"}},
        {"name": "shop", "system": "service"},
    ]);
    let lasting = |duration, systems| design(duration, systems, json!([]));
    let mut rollout = lasting("9s", pods);
    rollout["actions"] = json!([{"at": "2s", "kind": "set_image", "node": "k8s", "image": "web:v2"}]);
    let topic = json!({"poll_interval": "300ms", "sharing": "eager"});
    let queue = with_queue(40, "kafka", topic, json!({"work": "500ms", "workers": 40}));
    let job = with_job(&json!({"transaction_timeout": "500ms", "checkpoint_interval": "3s"}));

    for (mut document, reason, pointer, value) in sample([
        (lasting("9s", deadline), "deadline of 20 ms", "/1/steps/0/timeout", json!("1s")),
        (rollout, "pods that exited", "/1/params/pre_stop", json!("3s")),
        (lasting("14s", queue), "poll_interval of 300 ms", "/2/params/poll_interval", json!("5m")),
        (lasting("14s", job), "timeout of 500 ms expired", "/3/params/transaction_timeout", json!("1m")),
        (lasting("9s", cache), "capacity of 2", "/2/params/capacity", json!(100)),
    ]) {
        let original = report(&document);
        assert!(original.summary.contains(reason), "{reason}: {}", original.summary);
        *document["systems"].pointer_mut(pointer).expect("the setting exists") = value;
        let replay = report(&document);
        assert!(replay.incidents.is_empty(), "{reason}: {}", replay.summary);
    }
}

#[test]
fn a_redelivery_after_an_ack_timeout_does_not_count_as_two_consumers() {
    let consumer = json!({"work": "1500ms", "workers": 100});
    let systems = with_queue(40, "rabbitmq", json!({"ack_timeout": "1s"}), consumer);
    let experiment = run(&design("5s", systems, json!([])));
    assert!(
        results::verdict(&experiment, "orders.delivered_once").found.is_some_and(|it| it.contains("again"))
    );
    results::assert_no_broken_promise(&experiment);
}
