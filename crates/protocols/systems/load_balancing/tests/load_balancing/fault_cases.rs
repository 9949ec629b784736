//! Health checks and TCP handshakes of load balancers, against HAProxy and NGINX.

use netsplit_lab::Grade;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::results::Completed;
use netsplit_testkit::{Figure, documents, results};
use serde_json::json;

use crate::load_balancing::figures::{
    FIGURES, largest_burst, late_answers, operations, seconds_until_down, timeouts, with_check, with_fault,
};

#[test]
fn figures_match_the_real_products() {
    FIGURES.iter().for_each(Figure::assert_within_a_quarter);
}

#[test]
fn only_an_http_check_notices_a_frozen_backend() {
    let experiment = documents::run(&documents::load("load_balancing", "haproxy-frozen-backend"));
    assert!(seconds_until_down(&experiment).is_infinite() && timeouts(&experiment) > 25);
    for kind in ["shallow", "deep"] {
        let down = seconds_until_down(&documents::run(&with_check("haproxy-frozen-backend", kind)));
        assert!((10.0..12.0).contains(&down), "{kind}: {down}");
    }
}

#[test]
fn a_check_starts_one_interval_after_the_previous_one_ends() {
    for kind in ["tcp", "shallow", "deep"] {
        let down = seconds_until_down(&documents::run(&with_check("haproxy-silent-host", kind)));
        assert!((10.0..12.0).contains(&down), "{kind}: {down}");
    }
    let cut_off = with_fault("haproxy-silent-host", json!({"kind": "cut"}));
    assert!((10.0..12.0).contains(&seconds_until_down(&documents::run(&cut_off))));
}

#[test]
fn waiting_connections_follow_their_own_syn_timers() {
    for fault in [json!({"kind": "crash", "host": true}), json!({"kind": "cut"})] {
        // With slow requests, some are in progress when the fault begins. Their retransmissions must not hold up the others.
        for service in ["20ms", "400ms"] {
            let mut document = with_fault("nginx-silent-host", fault.clone());
            document["system"]["params"]["service"] = json!(service);
            for seed in 0..3 {
                let experiment = documents::run_seed(&document, seed);
                let times = late_answers(&experiment);
                let spread = times[times.len() - 1] - times[0];
                assert!(spread > SECOND && spread < 2100 * MILLISECOND, "{fault} {service} {seed}: {spread}");
                assert!(
                    largest_burst(&experiment) < 10,
                    "{fault} {service} {seed}: {}",
                    largest_burst(&experiment)
                );
            }
        }
    }
}

#[test]
fn a_frozen_backend_accepts_connections_so_haproxy_does_not_redispatch() {
    let mut document = documents::load("load_balancing", "haproxy-frozen-backend");
    document["system"]["params"]["retry_elsewhere"] = json!(true);
    assert!(timeouts(&documents::run(&document)) > 25);
}

#[test]
fn the_kernel_gives_up_on_a_connection_after_131_seconds() {
    let document = json!({
        "version": 1, "duration": "140s",
        "system": {"pattern": "load_balancing", "algorithm": "round_robin", "nodes": 1, "params": {"connect_timeout": "600s"}},
        "workload": {"clients": 1, "think": "1s", "timeout": "600s"},
        "faults": [{"at": "0s", "kind": "crash", "node": "b1", "host": true}],
    });
    let first = operations(&documents::run(&document)).next().expect("a request has ended");
    assert_eq!((first.is_ok(), (first.ended - first.began) / SECOND), (false, 131));
}

#[test]
fn a_restarted_balancer_learns_which_backends_were_added_and_drained() {
    for host in [false, true] {
        // b1 is drained and then dies, so only the added backend can serve.
        let document = json!({
            "version": 1, "duration": "30s",
            "system": {"pattern": "load_balancing", "algorithm": "round_robin", "nodes": 1, "params": {"service": "5ms"}},
            "workload": {"clients": 2, "mode": "open", "rate": 20},
            "actions": [{"at": "1s", "kind": "add_node", "node": "b2"}, {"at": "2s", "kind": "decommission", "node": "b1"}],
            "faults": [
                {"at": "4s", "for": "4s", "kind": "crash", "node": "lb1", "host": host},
                {"at": "20s", "kind": "crash", "node": "b1"},
            ],
        });
        let late = results::completed(&documents::run(&document), 20 * SECOND..u64::MAX);
        assert!(late.len() > 100 && late.iter().all(Completed::is_ok), "host: {host}");
    }
}

#[test]
fn backends_set_to_answer_errors_break_an_assumption_and_not_a_promise() {
    let failing = json!({"error_from": "2s"});
    for (field, value) in [("params", failing.clone()), ("overrides", json!({"b1": failing}))] {
        let mut system = json!({"pattern": "load_balancing", "algorithm": "round_robin", "nodes": 1});
        system[field] = value;
        let experiment = documents::run(&json!({"version": 1, "duration": "20s", "system": system}));
        assert_eq!(results::verdict(&experiment, "answers").verdict, Grade::AssumptionBroken, "{field}");
    }
}

#[test]
fn a_circuit_breaker_below_the_fan_out_gets_a_warning() {
    let warnings = |max_open: u32| {
        let params = json!({"fan_out": 4, "max_open": max_open});
        let system = json!({"pattern": "load_balancing", "algorithm": "round_robin", "params": params});
        documents::open(&json!({"version": 1, "system": system})).diagnostics().setting_warnings().len()
    };
    assert_eq!([warnings(0), warnings(3), warnings(4)], [0, 1, 0]);
}

#[test]
fn queries_lost_in_a_power_failure_do_not_block_workers() {
    let params = json!({"service": "1ms", "databases": 1, "database_service": "100ms"});
    let document = json!({
        "version": 1, "duration": "15s",
        "system": {"pattern": "load_balancing", "algorithm": "round_robin", "nodes": 2, "params": params},
        "workload": {"clients": 2, "think": "1ms"},
        "faults": [{"at": "2s", "for": "2s", "kind": "crash", "node": "db1", "host": true}],
    });
    let late = results::completed(&documents::run(&document), 10 * SECOND..u64::MAX);
    assert!(late.len() > 30 && late.iter().all(Completed::is_ok));
}

#[test]
fn the_guarantee_of_ejection_holds_only_if_the_failing_backend_leaves_the_rotation() {
    let (held, excused) = (Grade::Kept, Grade::AssumptionBroken);
    for (preset, params, failure, grade, reason) in [
        ("envoy", json!({}), "errors", Grade::NeverPromised, "10% of a pool of 3"),
        ("envoy", json!({}), "crash", Grade::NeverPromised, "10% of a pool of 3"),
        ("envoy", json!({"check_interval": "1s"}), "crash", held, ""),
        ("envoy", json!({"outlier_max_percent": 50}), "errors", held, ""),
        ("envoy", json!({"outlier_max_percent": 50, "panic_threshold": 90}), "errors", excused, "panic mode"),
        (
            "envoy",
            json!({"outlier_max_percent": 50, "broken": "left_out_chosen"}),
            "errors",
            Grade::Broken,
            "keeps b2",
        ),
        ("haproxy", json!({}), "errors", excused, "keeps b2"),
        ("haproxy", json!({}), "pause", excused, "keeps b2"),
        ("haproxy", json!({}), "crash", held, ""),
        ("haproxy", json!({"check_kind": "deep"}), "pause", held, ""),
        ("nginx", json!({}), "errors", excused, "keeps b2"),
        ("nginx", json!({}), "crash", held, ""),
    ] {
        let mut document = json!({"duration": "25s", "workload": {"mode": "open", "rate": 15},
            "system": {"algorithm": "round_robin", "preset": preset, "nodes": 3, "params": params}});
        document["system"]["params"]["service"] = json!("10ms");
        match failure {
            "errors" => document["system"]["overrides"] = json!({"b2": {"error_from": "2s"}}),
            kind => document["faults"] = json!([{"at": "2s", "kind": kind, "node": "b2"}]),
        }
        let experiment = documents::run(&document);
        assert_eq!(results::verdict(&experiment, "survives_backend_failure").verdict, grade, "{document}");
        let sentence = experiment.checks().invariant_violations().pop().map(|violation| violation.sentence);
        assert!(sentence.unwrap_or_default().contains(reason), "{document}");
    }
}
