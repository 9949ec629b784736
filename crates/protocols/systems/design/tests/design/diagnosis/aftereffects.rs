//! Open circuit breakers, ejected instances and timeouts that outlast their cause.

use serde_json::{Value, json};

use super::{assert_blames, report, reports_by_second};
use crate::design::design;

/// Users whose requests pass through `front`, with this step, and then through `shop`, which has that one.
fn with_chain(mut front_step: Value, shop_step: Value, behind: &[Value]) -> Value {
    front_step["do"] = "call".into();
    let mut systems = vec![
        json!({"name": "users", "system": "users", "params": {"rate": 40}, "calls": "front"}),
        json!({"name": "front", "system": "service", "params": {"workers": 64}, "steps": [front_step]}),
        json!({"name": "shop", "system": "service", "params": {"workers": 64}, "steps": [shop_step]}),
    ];
    systems.extend_from_slice(behind);
    systems.into()
}

#[test]
fn an_open_circuit_breaker_is_blamed_on_the_part_that_made_the_calls_fail() {
    let checks = json!({"check_interval": "2s", "check_kind": "tcp", "check_timeout": "1ms"});
    for (params, words) in
        [(checks, "check_timeout of 1 ms"), (json!({"response_timeout": "5ms"}), "response_timeout of 5 ms")]
    {
        let behind = [
            json!({"name": "lb", "system": "haproxy", "params": params, "calls": "stock"}),
            json!({"name": "stock", "system": "service", "params": {"work": "20ms"}}),
        ];
        let systems =
            with_chain(json!({"to": "shop", "breaker": 5}), json!({"do": "call", "to": "lb"}), &behind);
        let reports = reports_by_second(&design("12s", systems, json!([])));
        let live: Vec<&str> = reports.iter().map(|report| report.current_summary.as_str()).collect();
        assert!(live.iter().any(|sentence| sentence.contains("it made calls to shop fail")), "{live:#?}");
        assert!(
            reports.iter().all(|report| report.current_bottleneck.iter().all(|part| part == "lb")),
            "{live:#?}"
        );
        assert_blames(&reports[11], "lb", words);
        assert_eq!(reports[11].incidents.len(), 1, "{:?}", reports[11].incidents);
    }
}

#[test]
fn a_circuit_breaker_that_the_first_election_opened_has_no_culprit() {
    let behind = [
        json!({"name": "db", "system": "etcd"}),
        json!({"name": "lb", "system": "haproxy", "calls": "shop"}),
    ];
    for (called, behind) in [("shop", &behind[..1]), ("lb", &behind[..])] {
        let write = json!({"do": "write", "to": "db", "timeout": "300ms"});
        let systems = with_chain(json!({"to": called, "breaker": 5}), write, behind);
        let reports = reports_by_second(&design("8s", systems, json!([])));
        let live = &reports[3].current_summary;
        assert!(live.contains(&format!("calls to {called}. It opened because db was not ready")), "{live}");
        for report in reports {
            assert!(report.bottleneck.is_none() && report.current_bottleneck.is_none(), "{report:?}");
        }
    }
}

#[test]
fn calls_that_waited_for_the_first_election_are_no_evidence_against_a_timeout() {
    let behind = [
        json!({"name": "db", "system": "etcd"}),
        json!({"name": "pay", "system": "api", "params": {"work": "1700ms", "workers": 500}}),
    ];
    let write = json!({"do": "write", "to": "db", "timeout": "3s"});
    let mut systems = with_chain(json!({"to": "shop", "timeout": "2s"}), write.clone(), &behind);
    systems[0]["params"]["rate"] = 20.into();
    systems[2]["steps"] = json!([write, {"do": "call", "to": "pay", "timeout": "3s"}]);
    let reports = reports_by_second(&design("5s", systems, json!([])));
    let live = &reports[2].current_summary;
    assert!(live.contains("Calls to shop that began before db was ready"), "{live}");
    for report in reports {
        assert!(report.bottleneck.is_none() && report.current_bottleneck.is_none(), "{report:?}");
    }
}

#[test]
fn instances_are_out_of_rotation_because_of_a_timeout_and_not_the_reverse() {
    let steps = json!([{"do": "write", "to": "db", "timeout": "1s"}, {"do": "call", "to": "pay"}]);
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 30}, "calls": "lb"},
        {"name": "lb", "system": "nginx", "params": {"request_timeout": "100ms"}, "calls": "shop"},
        {"name": "shop", "system": "service", "nodes": 4, "steps": steps},
        {"name": "pay", "system": "api", "params": {"work": "120ms"}},
        {"name": "db", "system": "etcd"},
    ]);
    let report = report(&design("13s", systems, json!([])));
    assert_blames(&report, "lb", "request_timeout of 100 ms expired, so it took every instance");
    assert!(!report.summary.contains("That led to"), "{}", report.summary);
}

#[test]
fn calls_that_wait_for_a_first_election_do_not_make_the_network_look_slow() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 1000, "timeout": "60s"}, "calls": "web"},
        {"name": "web", "system": "service", "nodes": 1, "params": {"workers": 1000, "work": "1ms"},
         "steps": [{"do": "write", "to": "db", "query_time": {"kind": "exponential", "mean": "80ms"}, "timeout": "60s"}]},
        {"name": "db", "system": "etcd", "params": {"cores": 128}}]);
    for report in super::reports_by_second(&json!({"version": 1, "duration": "3s", "systems": systems})) {
        assert!(!report.summary.contains("network"), "{}", report.summary);
    }
}
