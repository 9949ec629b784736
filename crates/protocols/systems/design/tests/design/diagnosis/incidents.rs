//! The causes, times and figures of incidents, also when several things go wrong.

use netsplit_lab::scenario;
use netsplit_sim::time::SECOND;
use netsplit_testkit::{documents, stories};
use serde_json::{Value, json};

use super::{assert_blames, part, report, reports_by_second, with_database, with_queue};
use crate::design::design;

/// Users who read from a database and pay through an API.
fn with_payments() -> Value {
    let steps = json!([
        {"do": "read", "to": "db", "when": "read"},
        {"do": "call", "to": "pay", "when": "write", "timeout": "300ms"},
    ]);
    json!([
        {"name": "users", "system": "users", "params": {"rate": 50, "write_share": 0.5}, "calls": "shop"},
        {"name": "shop", "system": "service", "params": {"workers": 32}, "steps": steps},
        {"name": "db", "system": "postgresql"},
        {"name": "pay", "system": "api", "params": {"work": "30ms"}},
    ])
}

#[test]
fn a_slow_part_says_why_its_p99_is_lower_than_its_mean() {
    let faults = json!([{"at": "2s", "for": "1s", "kind": "slow", "node": "pay", "factor": 80}]);
    let mut experiment = documents::open(&design("10s", with_payments(), faults));
    // At first, calls time out. Later, new calls are fast while the abandoned ones are still running.
    for (time, is_explained) in [(3 * SECOND, false), (9 * SECOND / 2, true)] {
        documents::advance(&mut experiment, time);
        let sentence = format!("{:?}", experiment.design().expect("a design").bottleneck());
        assert!(sentence.contains("design-slow-part"), "{sentence}");
        assert_eq!(sentence.contains("lower"), is_explained, "{sentence}");
    }
}

#[test]
fn the_whole_run_does_not_contradict_its_last_second() {
    let story = scenario::to_value(&stories::story("orders-double-charge"));
    let reports = reports_by_second(&story);
    for (second, current, whole) in [
        (5, "Payments is the root cause", "no lasting bottleneck"),
        (6, "it takes 1.1 s", "at the peak, it took 1.1 s"),
        (9, "it takes 1.4 s", "at the peak, it took 1.4 s"),
    ] {
        let report = &reports[second - 1];
        assert!(report.current_summary.contains(current), "{}", report.current_summary);
        assert!(report.summary.contains(whole), "{}", report.summary);
    }
}

#[test]
fn simultaneous_problems_are_separate_incidents_with_their_own_failures() {
    let faults = json!([
        {"at": "2s", "for": "4s", "kind": "crash", "node": "db"},
        {"at": "2s", "for": "4s", "kind": "slow", "node": "pay", "factor": 40},
    ]);
    let report = report(&design("10s", with_payments(), faults));
    assert_eq!(report.incidents.len(), 2, "{:?}", report.incidents);
    for incident in &report.incidents {
        let failed_calls = part(&report, incident.part.as_ref().expect("a part")).failed;
        assert!(incident.from_ns == 2 * SECOND && incident.to_ns >= 6 * SECOND, "{incident:?}");
        assert!(incident.failed_requests.abs_diff(failed_calls) <= 2, "{incident:?}: {failed_calls}");
    }
    let slow = report.incidents.iter().find(|incident| incident.cause == "slow").expect("pay is slow");
    assert!(slow.summary.contains("it took 1.2 s on average for work that should take 30 ms"), "{slow:?}");
    let summary = &report.summary;
    assert!(
        summary.matches("root cause").count() == 1 && summary.contains("A separate incident"),
        "{summary}"
    );
    assert!(
        summary.starts_with(&format!("In this run, {} requests", part(&report, "users").failed)),
        "{summary}"
    );
}

#[test]
fn a_short_timeout_does_not_hide_too_few_workers() {
    let mut parts = with_payments();
    parts[1]["params"]["workers"] = 1.into();
    parts[1]["steps"][1]["timeout"] = "110ms".into();
    parts[3]["params"] = json!({});
    let report = report(&design("4s", parts, json!([])));
    assert_eq!(report.bottleneck.as_deref(), Some("shop"), "{}", report.summary);
}

#[test]
fn a_failover_to_a_distant_zone_is_blamed_on_the_distance() {
    let fault = json!([{"at": "2s", "kind": "crash", "node": "db.n1", "host": true}]);
    let mut document = design("14s", with_database("read", json!({"failover": "timeout"})), fault);
    document["topology"] = json!({
        "zones": [{"name": "near", "nodes": ["users", "shop", "db.n1"]}, {"name": "far", "nodes": ["db.n2", "db.n3"]}],
        "zone_latency": [{"from": "near", "to": "far", "latency": "40ms"}],
    });
    let report = report(&document);
    assert_eq!(report.incidents[0].cause, "down");
    let last = &report.incidents.last().expect("an incident").summary;
    assert!(last.contains("40 ms away from shop") && last.contains("had not ended by 14 s"), "{last}");
}

#[test]
fn a_crashed_replica_is_not_blamed_for_a_slow_link() {
    for crash_at in ["1s", "5s"] {
        let faults = json!([
            {"at": crash_at, "kind": "crash", "node": "db.n3"},
            {"at": "5s", "kind": "latency", "link": "shop<>db", "add": "100ms"},
        ]);
        let report = report(&design("9s", with_database("read", json!({})), faults));
        assert_blames(&report, "db", "messages between shop and db");
    }
}

#[test]
fn a_link_that_is_slow_from_the_start_is_found() {
    for target in ["db", "pay"] {
        let fault =
            json!([{"at": "0s", "kind": "latency", "link": format!("shop<>{target}"), "add": "100ms"}]);
        assert_blames(
            &report(&design("7s", with_payments(), fault)),
            target,
            "The network was the root cause",
        );
    }
}

#[test]
fn an_incident_lasts_until_its_backlog_is_gone() {
    let systems = with_queue(50, "rabbitmq", json!({}), json!({"workers": 1, "work": "12ms"}));
    let fault = json!([{"at": "2s", "for": "3s", "kind": "crash", "node": "mailer"}]);
    let report = report(&design("14s", systems, fault));
    let [incident] = &report.incidents[..] else { panic!("{:?}", report.incidents) };
    assert!(incident.from_ns == 2 * SECOND && incident.to_ns >= 7 * SECOND, "{incident:?}");
    assert!(incident.summary.contains("The effects lasted"), "{incident:?}");
}

#[test]
fn a_backlog_does_not_deny_the_failures_of_another_incident() {
    let systems = with_queue(30, "rabbitmq", json!({}), json!({"workers": 1, "work": "80ms"}));
    let fault = json!([{"at": "4s", "for": "1s", "kind": "crash", "node": "shop.n1"}]);
    let report = report(&design("7s", systems, fault));
    let [backlog, crash] = &report.incidents[..] else { panic!("{:?}", report.incidents) };
    assert!(
        backlog.summary.ends_with("had not ended by 7 s.") && crash.failed_requests > 0,
        "{}",
        report.summary
    );
}

#[test]
fn a_retry_storm_is_told_apart_from_heavy_traffic() {
    let with_retries = |retries: u32| {
        let step = json!({"do": "call", "to": "stock", "timeout": "100ms", "retries": retries});
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 60}, "calls": "shop"},
            {"name": "shop", "system": "service", "params": {"workers": 100}, "steps": [step]},
            {"name": "stock", "system": "service", "nodes": 1, "params": {"workers": 1, "work": "20ms"}},
        ]);
        report(&design("5s", systems, json!([])))
    };
    assert_blames(&with_retries(3), "stock", "of them were retries");
    assert_blames(&with_retries(0), "stock", "waiting in its queue");
}

#[test]
fn a_topic_shows_the_records_that_its_job_has_not_read() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 50, "write_share": 1}, "calls": "site"},
        {"name": "site", "system": "service", "steps": [{"do": "publish", "to": "clicks"}]},
        {"name": "clicks", "system": "kafka"},
        {"name": "flink", "system": "flink", "reads_from": "clicks"},
    ]);
    let report = report(&design("6s", systems, json!([{"at": "3s", "kind": "crash", "node": "flink"}])));
    let [topic, job] = ["clicks", "flink"].map(|name| part(&report, name).queued);
    assert!(topic > 100 && topic == job, "{topic} and {job}");
}

#[test]
fn an_overload_that_an_outage_leaves_behind_is_its_consequence() {
    let steps = json!([
        {"do": "look_aside", "to": "cache", "timeout": "50ms"},
        {"do": "call", "to": "origin", "when": "miss"},
    ]);
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 150, "keys": 5000, "skew": 0.3, "write_share": 0}, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": steps},
        {"name": "cache", "system": "cache"},
        {"name": "origin", "system": "service", "nodes": 1, "params": {"workers": 1, "work": "20ms"}},
    ]);
    let fault = json!([{"at": "1s", "for": "1s", "kind": "crash", "node": "cache"}]);
    let report = report(&design("7s", systems, fault));
    let ending =
        "it was down. That led to an overload of origin. The effects began at 1 s and had not ended by 7 s.";
    assert!(
        report.summary.starts_with("In this run") && report.summary.ends_with(ending),
        "{}",
        report.summary
    );
    assert!(!report.incidents[0].summary.contains("no request failed"), "{:?}", report.incidents);
}

#[test]
fn an_open_circuit_breaker_belongs_to_the_incident_that_opened_it() {
    let mut systems = with_payments();
    systems[1]["steps"][1]["breaker"] = 5.into();
    let fault = json!([{"at": "2s", "for": "3s", "kind": "latency", "link": "shop<>pay", "add": "300ms"}]);
    let report = report(&design("9s", systems, fault));
    assert_blames(&report, "pay", "The network was the root cause");
    assert_eq!(report.incidents.len(), 1, "{:?}", report.incidents);
}

#[test]
fn requests_that_fail_during_the_first_election_are_explained() {
    let mut systems = with_database("write", json!({}));
    systems[1]["steps"][0]["timeout"] = "300ms".into();
    systems[2]["system"] = "etcd".into();
    let report = report(&design("5s", systems, json!([])));
    assert!(part(&report, "users").failed > 0 && report.bottleneck.is_none(), "{}", report.summary);
    assert!(report.summary.contains("When the run began, db was not ready yet."), "{}", report.summary);
}

#[test]
fn a_long_backlog_belongs_to_its_outage_unless_the_traffic_has_risen() {
    let mut systems = with_database("read", json!({}));
    systems[1]["params"] = json!({"workers": 1, "work": "28ms", "queue_limit": 0});
    let pause = json!({"at": "2s", "for": "6s", "kind": "pause", "node": "db"});
    let drained = report(&design("30s", systems.clone(), json!([pause])));
    assert_blames(&drained, "db", "That led to an overload of shop");
    assert!(matches!(&drained.incidents[..], [it] if it.to_ns > 20 * SECOND), "{:?}", drained.incidents);

    let spike = json!({"at": "8s", "for": "20s", "kind": "traffic_spike", "factor": 2});
    assert_blames(&report(&design("30s", systems, json!([pause, spike]))), "shop", "was the bottleneck");
}

#[test]
fn a_healthy_api_is_not_blamed_for_refusing_compensated_orders() {
    let saga = |decline_share: f64, faults: Value| {
        let mut systems = with_queue(10, "kafka", json!({}), json!({}));
        systems[3]["steps"].as_array_mut().unwrap().extend([
            json!({"do": "call", "to": "pay", "compensate": true, "idempotency_key": true}),
            json!({"do": "call", "to": "post"}),
        ]);
        systems.as_array_mut().unwrap().extend([
            json!({"name": "pay", "system": "api", "params": {"work": "10ms"}}),
            json!({"name": "post", "system": "api", "params": {"effect": "ship", "work": "10ms", "decline_share": decline_share}}),
        ]);
        report(&design("20s", systems, faults))
    };
    assert_eq!(saga(0.0, json!([])).bottleneck, None);
    assert_blames(&saga(0.1, json!([])), "post", "had declined were redelivered to mailer");
    let outage = saga(0.0, json!([{"at": "5s", "for": "2s", "kind": "crash", "node": "post"}]));
    assert_blames(&outage, "post", "were compensated, so pay refused");
    assert_eq!(outage.incidents.len(), 1, "{:?}", outage.incidents);
}
