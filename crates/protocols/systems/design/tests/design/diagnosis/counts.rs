//! Which requests and messages a report counts, and toward which part.

use netsplit_lab::present::design::design_report;

use serde_json::{Value, json};

use super::{assert_blames, part, report, with_database, with_queue};
use crate::design::design;

#[test]
fn a_part_whose_failures_are_tolerated_is_not_blamed_for_failed_requests() {
    let tolerated = [
        (json!({"do": "call", "to": "ads", "on_failure": "continue"}), "ads"),
        (json!({"do": "call", "to": "ads", "on_failure": "continue"}), "model"),
        (json!({"do": "call", "to": "ads", "retries": 3}), "ads.n1"),
        (json!({"do": "look_aside", "to": "cache"}), "cache"),
    ];
    let problems = [
        json!({"at": "4s", "kind": "crash", "node": "pay"}),
        json!({"at": "4s", "kind": "latency", "link": "shop<>pay", "add": "300ms"}),
    ];
    for (step, node) in tolerated {
        for problem in &problems {
            let pay = json!({"do": "call", "to": "pay", "when": "write", "timeout": "200ms"});
            let systems = json!([
                {"name": "users", "system": "users", "params": {"rate": 50, "write_share": 0.3}, "calls": "shop"},
                {"name": "shop", "system": "service", "steps": [step, pay]},
                {"name": "ads", "system": "service", "nodes": 2, "steps": [{"do": "call", "to": "model"}]},
                {"name": "model", "system": "service"},
                {"name": "cache", "system": "cache"},
                {"name": "pay", "system": "api", "params": {"work": "10ms"}},
            ]);
            let report =
                report(&design("6s", systems, json!([{"at": "1s", "kind": "crash", "node": node}, problem])));
            assert_blames(&report, "pay", "root cause");
            assert_eq!(report.current_bottleneck.as_deref(), Some("pay"), "{node}");
            let mut others = report.incidents.iter().filter(|incident| incident.part != report.bottleneck);
            assert!(others.all(|incident| incident.failed_requests == 0), "{:?}", report.incidents);
        }
    }
}

#[test]
fn the_live_sentence_names_no_root_cause_while_only_optional_calls_fail() {
    for (on_failure, node, expected) in [
        ("continue", "ads", "100% of calls to ads are failing, but requests succeed without them."),
        ("continue", "model", "100% of calls to model are failing, but requests succeed without them."),
        ("fail", "model", "model is the root cause: all of its instances are down."),
    ] {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 50}, "calls": "shop"},
            {"name": "shop", "system": "service", "steps": [{"do": "call", "to": "ads", "on_failure": on_failure}]},
            {"name": "ads", "system": "service", "steps": [{"do": "call", "to": "model"}]},
            {"name": "model", "system": "service"},
        ]);
        let report = report(&design("4s", systems, json!([{"at": "1s", "kind": "crash", "node": node}])));
        assert_eq!(report.current_summary, expected);
    }
}

#[test]
fn a_few_failures_elsewhere_do_not_make_an_optional_service_the_root_cause() {
    let steps = json!([{"do": "call", "to": "ads", "on_failure": "continue"}, {"do": "call", "to": "pay"}]);
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 100}, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": steps},
        {"name": "ads", "system": "service"},
        {"name": "pay", "system": "api", "params": {"work": "5ms", "decline_share": 0.02}},
    ]);
    let reports = super::reports_by_second(&design(
        "6s",
        systems,
        json!([{"at": "0s", "kind": "crash", "node": "ads"}]),
    ));
    assert!(part(&reports[5], "users").failed > 0);
    for report in reports {
        assert_ne!(report.current_bottleneck.as_deref(), Some("ads"), "{}", report.current_summary);
    }
}

#[test]
fn a_dead_optional_service_does_not_hide_an_overload_that_fails_no_request() {
    let peak =
        json!({"rate": 100, "traffic": "flash_sale", "peak_at": "5s", "peak_for": "3s", "peak_factor": 2});
    let steps = json!([{"do": "call", "to": "ads", "on_failure": "continue"}, {"do": "read", "to": "db"}]);
    let systems = json!([
        {"name": "users", "system": "users", "params": peak, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": steps},
        {"name": "ads", "system": "service"},
        {"name": "db", "system": "postgresql", "params": {"service": "6ms"}},
    ]);
    // The service stays down, or comes back just as the peak begins.
    for length in ["1m", "4s"] {
        let crash = json!([{"at": "1s", "for": length, "kind": "crash", "node": "ads"}]);
        let reports = super::reports_by_second(&design("12s", systems.clone(), crash));
        assert_eq!(reports[2].current_bottleneck, None, "{}", reports[2].current_summary);
        assert_eq!(reports[7].current_bottleneck.as_deref(), Some("db"), "{}", reports[7].current_summary);
        assert_blames(&reports[11], "db", "db was the bottleneck");
        assert_eq!(reports[11].incidents.len(), 2, "{:?}", reports[11].incidents);
    }
}

#[test]
fn a_short_outage_is_not_blamed_for_a_fallback_that_stays_overloaded() {
    let steps = json!([{"do": "call", "to": "main", "fallback": "spare"}, {"do": "call", "to": "spare"}]);
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 100}, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": steps},
        {"name": "main", "system": "service"},
        {"name": "spare", "system": "service", "nodes": 1, "params": {"workers": 1, "work": "30ms"}},
    ]);
    let crash = json!([{"at": "0s", "for": "2s", "kind": "crash", "node": "main"}]);
    assert_blames(&report(&design("16s", systems, crash)), "spare", "spare was the bottleneck");
}

#[test]
fn the_overload_of_a_fallback_is_a_consequence_of_the_outage() {
    for (verb, system) in [("call", "service"), ("look_aside", "cache")] {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 100, "write_share": 0}, "calls": "shop"},
            {"name": "shop", "system": "service", "steps": [{"do": verb, "to": "main", "fallback": "spare"}]},
            {"name": "main", "system": system},
            {"name": "spare", "system": system, "nodes": 1, "params": {"workers": 1, "work": "30ms"}},
        ]);
        let crash = json!([{"at": "2s", "for": "5s", "kind": "crash", "node": "main"}]);
        let report = report(&design("14s", systems, crash));
        assert_blames(&report, "main", "That led to an overload of spare.");
        assert!(report.incidents[0].to_ns >= 7_000_000_000, "{:?}", report.incidents);
    }
}

#[test]
fn an_api_that_declines_orders_says_so() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 50, "write_share": 1}, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": [{"do": "call", "to": "pay"}]},
        {"name": "pay", "system": "api", "params": {"decline_share": 0.2}},
    ]);
    assert_blames(&report(&design("4s", systems, json!([]))), "pay", "its decline_share is 0.2");
}

#[test]
fn an_optional_call_that_outlasts_the_users_timeout_is_blamed() {
    let mut systems = with_database("read", json!({}));
    systems[0]["params"]["timeout"] = "200ms".into();
    systems[1]["steps"][0]["on_failure"] = "continue".into();
    let report =
        report(&design("4s", systems, json!([{"at": "2s", "for": "2s", "kind": "pause", "node": "db"}])));
    assert_blames(&report, "db", "requests failed");
}

#[test]
fn messages_that_a_consumer_skips_are_reported_and_are_no_backlog() {
    let with_commits = |commits: &str| {
        let systems =
            with_queue(20, "kafka", json!({"commits": commits, "offset_reset": "latest"}), json!({}));
        report(&design("12s", systems, json!([{"at": "4s", "for": "2s", "kind": "crash", "node": "mailer"}])))
    };
    let report = with_commits("auto");
    let topic = part(&report, "orders");
    let skipped = topic.skipped_messages.expect("some are skipped");
    assert!(u64::from(skipped).abs_diff(topic.calls - part(&report, "mailer").calls) <= 1, "{report:?}");
    assert_eq!((topic.queued, report.incidents.len()), (0, 1), "{report:?}");
    assert_blames(&report, "mailer", &format!("mailer skipped {skipped} messages in orders, because"));
    assert_blames(&report, "mailer", "set the commits parameter");
    assert_eq!(part(&with_commits("after"), "orders").skipped_messages, None);
}

#[test]
fn the_reason_for_skipped_messages_is_certain_only_if_the_brokers_had_no_outage() {
    let summary = |faults: Value| {
        let systems = with_queue(20, "kafka", json!({"commits": "before"}), json!({"work": "200ms"}));
        report(&design("16s", systems, faults)).summary
    };
    let crash = json!({"at": "6s", "for": "2s", "kind": "crash", "node": "mailer"});
    let certain = summary(json!([crash]));
    assert!(
        certain.contains("because it commits offsets before processing and was interrupted"),
        "{certain}"
    );

    let brokers = ["orders.b1", "orders.b2", "orders.b3"];
    let unclear = summary(json!([crash, {"at": "12s", "for": "1s", "kind": "crash", "nodes": brokers}]));
    assert!(unclear.contains("Either orders lost data in an outage"), "{unclear}");
}

#[test]
fn the_warm_up_is_left_out_of_every_count() {
    let fault = json!([{"at": "1s", "for": "2500ms", "kind": "crash", "node": "db"}]);
    let mut document = design("7s", with_database("read", json!({})), fault);
    document["workload"] = json!({"warm_up": "2500ms"});
    let experiment = super::run(&document);
    let requests = crate::design::run_of(&experiment).ended_requests();
    let failed =
        requests.filter(|(_, span)| span.start >= 2_500_000_000 && span.ending.is_failure()).count() as u64;
    let partial = design_report(&experiment).expect("a design");
    assert_blames(&partial, "db", &format!("In this run, {failed} requests failed"));
    assert!(partial.parts.iter().all(|part| part.failed == failed), "{partial:?}");
    assert_eq!(partial.incidents[0].failed_requests, failed);

    document["workload"]["warm_up"] = "5s".into();
    assert_eq!(report(&document).incidents, []);
}

#[test]
fn calls_that_exiting_pods_refuse_do_not_count_toward_a_full_pool() {
    // The pools are full during the rollout at the first rate, and from the start at the second.
    for (rate, link) in [(200, "That led to an overload of api."), (255, "")] {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": rate, "timeout": "30s"}, "calls": "k8s"},
            {"name": "k8s", "system": "kubernetes", "params": {"replicas": 4}, "nodes": 3, "calls": "api"},
            {"name": "api", "system": "service", "params": {"workers": 500, "pool_size": 10}, "steps": [
                {"do": "read", "to": "db", "query_time": "150ms"},
            ]},
            {"name": "db", "system": "postgresql", "params": {"cores": 256}, "nodes": 1},
        ]);
        let mut document = design("32s", systems, json!([]));
        document["actions"] = json!([{"at": "5s", "kind": "set_image", "node": "k8s", "image": "web:v2"}]);
        let report = report(&document);
        assert_blames(&report, "api", &format!("pods that exited or were not ready. {link}"));
        let failures = report.incidents.iter().map(|it| it.failed_requests).filter(|count| *count > 0);
        assert_eq!(Vec::from_iter(failures), [part(&report, "users").failed], "{:?}", report.incidents);
    }
}

#[test]
fn a_busy_second_just_before_a_rollout_does_not_make_its_overload_a_separate_incident() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 200}, "calls": "k8s"},
        {"name": "k8s", "system": "kubernetes", "params": {"replicas": 4}, "nodes": 3, "calls": "shop"},
        {"name": "shop", "system": "service", "params": {"pool_size": 2}, "steps": [
            {"do": "read", "to": "db", "query_time": "30ms"},
        ]},
        {"name": "db", "system": "postgresql", "params": {"cores": 32, "max_connections": 100}},
    ]);
    let actions = json!([{"at": "10s", "kind": "set_image", "node": "k8s", "image": "web:v2"}]);
    let network = json!({"latency": "500us"});
    let report =
        report(&json!({"duration": "40s", "network": network, "systems": systems, "actions": actions}));
    assert_blames(&report, "shop", "During a rollout, calls to shop failed");
    assert_blames(&report, "shop", "That led to an overload of shop. The effects lasted from 10 s");
}
