//! Documents can name systems, presets and settings as the real products do.

use netsplit_lab::catalog::declarations;
use netsplit_lab::scenario::{System, validate};
use serde_json::{Value, json};

fn system(document: Value) -> System {
    validate(document, declarations::catalog()).unwrap_or_else(|problems| panic!("{problems}")).system
}

#[test]
fn a_product_selects_its_algorithm_and_preset() {
    for document in [json!({"preset": "haproxy"}), json!({"system": "haproxy"})] {
        let haproxy = system(document);
        assert_eq!((&*haproxy.pattern, &*haproxy.algorithm), ("load_balancing", "smooth_weighted"));
        assert_eq!(haproxy.params["check_interval"], "2s");
    }
    let least = system(json!({"system": "least_connections", "preset": "nginx"}));
    assert_eq!((&*least.algorithm, &least.params["ranking"]), ("least_connections", &json!("nginx")));
    assert_eq!(system(json!({"preset": "mysql"})).algorithm, "single_leader");
    assert_eq!(system(json!({"system": "multi_leader", "preset": "mysql"})).params["again"], "1m");
    assert_eq!(system(json!({"system": "mongodb", "preset": 4.4})).params["write_concern"], "1");
}

#[test]
fn settings_are_converted_from_their_products_units_and_values() {
    for (name, written, canonical) in [
        (
            "kafka",
            json!({"min.insync.replicas": 2, "acks": -1, "replica.lag.time.max.ms": 10_000}),
            json!({"min_insync": 2, "acks": "all", "lag": "10s"}),
        ),
        ("single_leader", json!({"wal_sender_timeout": 5000}), json!({"wal_sender_timeout": "5s"})),
        ("bounded_hash", json!({"hash-balance-factor": 150}), json!({"load_bound": 150})),
        ("round_robin", json!({"proxy_next_upstream_tries": 3}), json!({"retries": 2})),
        (
            "round_robin",
            json!({"retry_on": "connect-failure,5xx"}),
            json!({"retry_on": "error", "retries": 1, "retry_refused": true, "retry_connect_timeout": true,
                "retry_reset": true, "retry_response_timeout": true}),
        ),
        ("round_robin", json!({"retry_on": "timeout"}), json!({"retry_on": "timeout"})),
        (
            "round_robin",
            json!({"proxy_next_upstream": "http_503 error non_idempotent;"}),
            json!({"retry_on": "error", "retry_refused": true, "retry_reset": true, "retry_connect_timeout": false,
                "retry_response_timeout": false, "retry_non_idempotent": true}),
        ),
        (
            "cache_servers",
            json!({"auto_eject_hosts": true, "server_retry_timeout": 2000}),
            json!({"eject": true, "retry_timeout": "2s"}),
        ),
        (
            "single_leader",
            json!({"rpl_semi_sync_master_enabled": 1, "rpl_semi_sync_master_timeout": 1000}),
            json!({"replication": "semi_synchronous", "fallback": "1s"}),
        ),
        (
            "kubernetes",
            json!({"maxSurge": "50%", "maxUnavailable": 0}),
            json!({"max_surge": 50, "max_unavailable": 0}),
        ),
        ("cassandra", json!({"hinted_handoff_throttle": "512KiB"}), json!({"hint_throttle": 512})),
        ("kafka", json!({"acks": 1}), json!({"acks": "1"})),
        (
            "redis",
            json!({"cluster-node-timeout": 5000, "cluster-require-full-coverage": "no"}),
            json!({"timeout": "5s", "full_coverage": false}),
        ),
        ("mongodb", json!({"w": 1, "wtimeout": 500}), json!({"write_concern": "1", "wtimeout": "500ms"})),
        (
            "cassandra",
            json!({"gc_grace_seconds": 3600, "write": "QUORUM"}),
            json!({"gc_grace": "1h", "write": "quorum"}),
        ),
        ("redis", json!({"appendonly": true}), json!({"appendonly": "everysec"})),
        ("redis", json!({"appendonly": "yes", "appendfsync": "always"}), json!({"appendonly": "always"})),
        ("etcd", json!({"--election-timeout": 2500}), json!({"election": "2500ms"})),
        (
            "round_robin",
            json!({"inter": 500, "fail_timeout": 30}),
            json!({"check_interval": "500ms", "fail_timeout": "30s"}),
        ),
        (
            "single_leader",
            json!({"synchronous_commit": "off"}),
            json!({"replication": "asynchronous", "own_disk": false}),
        ),
        (
            "single_leader",
            json!({"synchronous_standby_names": "ANY 2 (*)"}),
            json!({"replication": "synchronous", "confirmations": 2, "standbys": "any"}),
        ),
    ] {
        assert_eq!(
            json!(system(json!({"system": {"algorithm": name, "params": written}})).params),
            canonical
        );
    }
}

#[test]
fn a_value_with_another_meaning_is_refused() {
    for (system, params, named) in [
        ("round_robin", json!({"proxy_next_upstream": "error http_999"}), "\"http_999\""),
        ("round_robin", json!({"retry-on": ""}), "\"\""),
        ("kubernetes", json!({"maxSurge": 2}), "\"2\""),
    ] {
        let document = json!({"system": {"algorithm": system, "params": params}});
        let problem = validate(document, declarations::catalog()).unwrap_err().to_string();
        assert!(problem.contains(named), "{problem}");
    }
}

#[test]
fn a_suggestion_never_has_another_meaning() {
    let problem = |system: &str, params: &Value| {
        let document = json!({"system": {"algorithm": system, "params": params}});
        validate(document, declarations::catalog()).unwrap_err().to_string()
    };
    for (system, setting) in [
        ("kafka", "offsets.topic.num.partitions"),
        ("kafka", "group.min.session.timeout.ms"),
        ("kafka", "max.insync.replicas"),
        ("zookeeper", "maxSessionTimeout"),
        ("hdfs", "dfs.replication.max"),
        ("cassandra", "read_repair_chance"),
        ("round_robin", "consecutive_4xx"),
        ("etcd", "async"),
    ] {
        let problem = problem(system, &json!({setting: 1}));
        assert!(problem.contains("not modeled"), "{problem}");
    }
    for (system, params, suggestion) in [
        ("mongodb", json!({"read_concern": "local_snapshot"}), None),
        ("mongodb", json!({"read_preference": "primaryPreferred"}), Some("primary_preferred")),
        ("kafka", json!({"min_insync_replicas": 2}), Some("min.insync.replicas")),
        ("kafka", json!({"partitoins": 2}), Some("partitions")),
        ("etcd", json!({"heartbeatMs": 2}), Some("heartbeat")),
    ] {
        let problem = problem(system, &params);
        let suggested = problem.split_once("did you mean").and_then(|(_, rest)| rest.split('"').nth(1));
        assert_eq!(suggested, suggestion, "{problem}");
    }
}
