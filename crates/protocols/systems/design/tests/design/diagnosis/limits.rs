//! Limits and timeouts that are set too low, and jobs that keep failing.

use serde_json::{Value, json};

use super::{assert_blames, part, report, with_database, with_queue};
use crate::design::design;

/// Users who keep three calls open, through a load balancer, at two instances of a service.
pub(super) fn with_balancer(system: &str, params: Value) -> Value {
    json!([
        {"name": "users", "system": "users", "params": {"rate": 60}, "calls": "lb"},
        {"name": "lb", "system": system, "params": params, "calls": "shop"},
        {"name": "shop", "system": "service", "params": {"work": "50ms"}},
    ])
}

/// A job that commits its results every second.
pub(super) fn with_job(changes: &Value) -> Value {
    let mut job = json!({"aggregation": "running", "checkpoint_interval": "1s", "sink": "transactional"});
    changes.as_object().expect("an object").iter().for_each(|(name, value)| job[name] = value.clone());
    json!([
        {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 1}, "calls": "site"},
        {"name": "site", "system": "service", "steps": [{"do": "publish", "to": "clicks"}]},
        {"name": "clicks", "system": "kafka", "params": {"controllers": 1}},
        {"name": "flink", "system": "flink", "params": job, "reads_from": "clicks", "writes_to": "counts"},
        {"name": "counts", "system": "kafka", "params": {"controllers": 1, "isolation": "read_committed"}},
        {"name": "billing", "system": "service", "steps": [{"do": "consume", "to": "counts"}]},
    ])
}

#[test]
fn a_load_balancer_is_blamed_with_the_limit_that_is_too_low() {
    for (system, params, words) in [
        ("envoy", json!({"max_open": 2}), "beyond its max_open of 2"),
        ("haproxy", json!({"maxconn": 1}), "maxconn of 1 per instance made calls wait"),
        ("envoy", json!({"maxconn": 1, "queue_max": 3}), "failed at its queue_max of 3"),
        ("haproxy", json!({"maxconn": 1, "queue_timeout": "50ms"}), "failed at its queue_timeout of 50 ms"),
        ("envoy", json!({"request_timeout": "30ms"}), "request_timeout of 30 ms expired before shop"),
        ("haproxy", json!({"response_timeout": "30ms"}), "response_timeout of 30 ms expired before shop"),
        ("nginx", json!({"response_timeout": "30ms"}), "30 ms expired, so it took every instance"),
        ("haproxy", json!({"connect_timeout": "100us"}), "connect_timeout of 100"),
    ] {
        let report = report(&design("4s", with_balancer(system, params), json!([])));
        assert_blames(&report, "lb", words);
        assert_eq!(
            (report.incidents.len(), report.current_bottleneck.as_deref()),
            (1, Some("lb")),
            "{report:?}"
        );
    }
}

#[test]
fn the_calls_that_wait_in_a_load_balancer_are_its_queue() {
    let report = report(&design("4s", with_balancer("haproxy", json!({"maxconn": 1})), json!([])));
    let (lb, not_forwarded) = (part(&report, "lb"), part(&report, "lb").calls - part(&report, "shop").calls);
    assert!(lb.queued > 50 && u64::from(lb.queued).abs_diff(not_forwarded) <= 3, "{lb:?}: {not_forwarded}");
}

#[test]
fn a_limit_is_not_blamed_for_a_problem_behind_it() {
    let faults = [
        (
            json!({"at": "1s", "kind": "slow", "node": "shop", "factor": 20}),
            "for work that should take 50 ms",
        ),
        (json!({"at": "1s", "kind": "pause", "node": "shop"}), "were paused"),
        (json!({"at": "1s", "kind": "latency", "link": "lb<>shop", "add": "300ms"}), "The network"),
    ];
    for params in [json!({"max_open": 15}), json!({"maxconn": 8}), json!({"response_timeout": "400ms"})] {
        for (fault, words) in &faults {
            let systems = with_balancer("haproxy", params.clone());
            assert_blames(&report(&design("5s", systems, json!([fault]))), "shop", words);
        }
    }
    let mut systems = with_balancer("haproxy", json!({"maxconn": 8}));
    systems[2]["params"]["workers"] = 1.into();
    assert_blames(&report(&design("4s", systems, json!([]))), "shop", "in its queue or in lb");
}

#[test]
fn a_database_or_a_queue_is_blamed_with_the_limit_that_is_too_low() {
    for (system, params, words) in [
        ("dynamodb", json!({"write_units": 4}), "write_units of 4"),
        ("mongodb", json!({"wtimeout": "1ms"}), "wtimeout of 1 ms"),
        ("etcd", json!({"election": "50s"}), "it had no leader"),
    ] {
        let mut systems = with_database("write", params);
        systems[2]["system"] = system.into();
        assert_blames(&report(&design("7s", systems, json!([]))), "db", words);
    }
    for (system, params, words) in [
        ("kafka", json!({"max_poll": 1}), "max_poll of 1"),
        ("rabbitmq", json!({"memory": 1}), "memory setting of 1"),
    ] {
        let systems = with_queue(40, system, params, json!({"work": "60ms"}));
        assert_blames(&report(&design("9s", systems, json!([]))), "orders", words);
    }
}

#[test]
fn a_limit_stays_the_cause_when_a_harmless_fault_or_a_consumer_comes_on_top() {
    let mut systems = with_database("write", json!({"write_units": 4}));
    systems[2]["system"] = "dynamodb".into();
    let fault = json!([{"at": "6s", "kind": "crash", "node": "db.m1"}]);
    let throttled = report(&design("9s", systems, fault));
    assert!(throttled.incidents.iter().all(|incident| incident.cause == "limit"), "{}", throttled.summary);

    let mut systems = with_queue(30, "rabbitmq", json!({"delivery_limit": -1}), json!({"workers": 2}));
    systems[3]["steps"] = json!([{"do": "consume", "to": "orders"}, {"do": "write", "to": "db"}]);
    let database = json!({"name": "db", "system": "mongodb", "params": {"wtimeout": "1ms"}});
    systems.as_array_mut().expect("a list").push(database);
    let redelivered = report(&design("8s", systems, json!([])));
    assert_blames(&redelivered, "db", "wtimeout of 1 ms");
    assert_eq!(redelivered.current_bottleneck.as_deref(), Some("db"));
}

#[test]
fn a_limit_that_fails_calls_from_the_start_is_weighed_against_a_crashed_follower() {
    let with_crash = |params: Value, fault: Value| {
        let mut systems = with_database("write", params);
        systems[2]["system"] = "mongodb".into();
        report(&design("9s", systems, json!([fault])))
    };
    let short = json!({"wtimeout": "1ms"});
    for at in ["0s", "4s"] {
        let report =
            with_crash(short.clone(), json!({"at": at, "for": "3s", "kind": "crash", "node": "db.n3"}));
        assert_blames(&report, "db", "wtimeout of 1 ms expired");
        assert!(report.incidents.iter().all(|incident| incident.cause != "down"), "{:?}", report.incidents);
    }
    let never_healthy = with_crash(short, json!({"at": "0s", "kind": "crash", "node": "db.n3"}));
    assert_blames(&never_healthy, "db", "wtimeout of 1 ms. It is unclear whether");
}

#[test]
fn a_load_balancers_timeout_is_not_blamed_for_calls_that_their_caller_gave_up_first() {
    let with_timeout = |params: Value, work: &str| {
        let mut systems = with_balancer("haproxy", params);
        systems[0]["params"]["timeout"] = "300ms".into();
        systems[2]["params"] = json!({"work": work, "workers": 200});
        report(&design("6s", systems, json!([])))
    };
    for (params, work, part, words) in [
        (json!({"maxconn": 1, "queue_timeout": "1s"}), "80ms", "lb", "out after 300 ms in users"),
        (json!({"maxconn": 1, "queue_timeout": "100ms"}), "80ms", "lb", "at its queue_timeout of 100 ms"),
        (json!({"response_timeout": "600ms"}), "800ms", "shop", "300 ms in users"),
    ] {
        let report = with_timeout(params, work);
        assert_blames(&report, part, words);
        assert!(report.current_summary.contains(words), "{}", report.current_summary);
    }
}

#[test]
fn a_timeout_that_is_too_short_is_named_with_its_caller() {
    let mut systems = with_database("write", json!({}));
    systems[1]["steps"][0]["timeout"] = "1ms".into();
    assert_blames(&report(&design("7s", systems, json!([]))), "db", "the timeout of 1 ms in shop");
    for (balancer, words) in [("nginx", "timeout of 30 ms in users"), ("haproxy", "after 30 ms in users")] {
        let mut systems = with_balancer(balancer, json!({}));
        systems[0]["params"]["timeout"] = "30ms".into();
        assert_blames(&report(&design("3s", systems, json!([]))), "shop", words);
    }
}

#[test]
fn a_job_that_cannot_commit_is_not_overloaded_and_leaves_no_backlog_for_its_consumer() {
    for (params, cause, words) in [
        (json!({"transaction_timeout": "1h"}), "restarts", "counts refused its transaction timeout"),
        (json!({"checkpoint_timeout": "50ms"}), "restarts", "checkpoint_timeout of 50 ms"),
        (json!({"heartbeat_timeout": "500ms"}), "restarts", "heartbeat_timeout of 500 ms"),
        (
            json!({"checkpoint_timeout": "50ms", "restart_strategy": "none"}),
            "down",
            "checkpoint_timeout of 50 ms",
        ),
        (
            json!({"checkpoint_timeout": "50ms", "tolerable_failures": 99}),
            "checkpoints",
            "were not committed",
        ),
    ] {
        let report = report(&design("7s", with_job(&params), json!([])));
        assert_blames(&report, "flink", words);
        assert!(report.incidents.iter().all(|incident| incident.cause == cause), "{:?}", report.incidents);
        assert_eq!(part(&report, "counts").queued, 0, "{params}");
    }
}

#[test]
fn committed_results_wait_for_a_consumer_that_is_down_and_aborted_ones_do_not() {
    let faults = json!([
        {"at": "0s", "kind": "crash", "node": "billing"},
        {"at": "3900ms", "for": "100ms", "kind": "crash", "node": "flink.sink1"},
        {"at": "5s", "kind": "crash", "node": "site"},
    ]);
    let report = report(&design("10s", with_job(&json!({})), faults));
    let [clicks, counts] = ["clicks", "counts"].map(|name| part(&report, name));
    assert!(
        counts.calls > clicks.calls && u64::from(counts.queued).abs_diff(clicks.calls) <= 1,
        "{report:?}"
    );
}

#[test]
fn a_generous_connect_timeout_is_not_blamed_for_a_link_that_loses_everything() {
    let systems = json!([
        {"name": "users", "system": "users", "calls": "lb"},
        {"name": "lb", "system": "haproxy", "calls": "api"},
        {"name": "api", "system": "service", "nodes": 2}]);
    let faults = json!([{"at": "3s", "kind": "loss", "link": "lb<>api", "p": 1}]);
    assert_blames(&report(&design("20s", systems, faults)), "api", "network");
}
