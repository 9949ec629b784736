//! Health checks and TCP handshakes of load balancers, against HAProxy and NGINX.

use netsplit_checker::{Cause, Outcome};
use netsplit_lab::Experiment;
use serde_json::{Value, json};

use crate::kit::{self, Completed, Figure, SECOND};

const MILLISECOND: u64 = SECOND / 1000;

pub const FIGURES: &[Figure] = &[
    Figure {
        experiment: "HAProxy, backend killed",
        quantity: "time until it is marked down",
        unit: "s",
        real: 4.7,
        measure: |seed| seconds_until_down(&trial(killed_backend(), seed)),
    },
    Figure {
        experiment: "HAProxy, backend killed",
        quantity: "failed requests",
        unit: "",
        real: 19.0,
        measure: |seed| failures(&trial(killed_backend(), seed)) as f64,
    },
    Figure {
        experiment: "HAProxy, backend frozen for 20 s",
        quantity: "time until it is marked down",
        unit: "s",
        real: f64::INFINITY,
        measure: |seed| seconds_until_down(&trial(kit::document("haproxy-frozen-backend"), seed)),
    },
    Figure {
        experiment: "HAProxy with option httpchk, backend frozen for 20 s",
        quantity: "time until it is marked down",
        unit: "s",
        real: 10.1,
        measure: |seed| seconds_until_down(&trial(with_check("haproxy-frozen-backend", "shallow"), seed)),
    },
    Figure {
        experiment: "HAProxy, host silent for 20 s",
        quantity: "time until it is marked down",
        unit: "s",
        real: 11.0,
        measure: |seed| seconds_until_down(&trial(kit::document("haproxy-silent-host"), seed)),
    },
    Figure {
        experiment: "HAProxy, host silent for 20 s",
        quantity: "client timeouts",
        unit: "",
        real: 44.0,
        measure: |seed| timeouts(&trial(kit::document("haproxy-silent-host"), seed)) as f64,
    },
    Figure {
        experiment: "NGINX, backend frozen for 20 s",
        quantity: "client timeouts",
        unit: "",
        real: 43.5,
        measure: |seed| {
            timeouts(&trial(with_fault("nginx-silent-host", json!({"kind": "pause"})), seed)) as f64
        },
    },
    Figure {
        experiment: "NGINX, silent host returns",
        quantity: "most late answers within 100 ms",
        unit: "",
        real: 5.0,
        measure: |seed| largest_burst(&trial(kit::document("nginx-silent-host"), seed)) as f64,
    },
];

fn with_check(case: &str, kind: &str) -> Value {
    let mut document = kit::document(case);
    document["system"]["params"]["check_kind"] = json!(kind);
    document
}

/// A case with another fault at the same node and time.
fn with_fault(case: &str, mut fault: Value) -> Value {
    let mut document = kit::document(case);
    for field in ["at", "for", "node"] {
        fault[field] = document["faults"][0][field].clone();
    }
    document["faults"][0] = fault;
    document
}

fn killed_backend() -> Value {
    with_fault("haproxy-silent-host", json!({"kind": "crash"}))
}

/// Runs one trial. The seeds spread the start of the fault evenly over a check interval.
fn trial(mut document: Value, seed: u64) -> Experiment {
    document["faults"][0]["at"] = json!(format!("{}ms", 4050 + seed * 1950 / Figure::SEEDS));
    kit::run_seed(&document, seed)
}

/// The time from the start of the fault until b2 is marked down, or infinity.
fn seconds_until_down(x: &Experiment) -> f64 {
    let rows = x.log_around(Some("notable"), 100, 0).rows;
    let down = rows.iter().find(|row| row.sentence.contains("b2 is down"));
    down.map_or(f64::INFINITY, |row| (row.time - x.faults()[0].from) as f64 / SECOND as f64)
}

fn operations(x: &Experiment) -> impl Iterator<Item = Completed> {
    kit::completed(x, 0..u64::MAX).into_iter()
}

fn failures(x: &Experiment) -> usize {
    operations(x).filter(|operation| !operation.is_ok()).count()
}

fn timeouts(x: &Experiment) -> usize {
    let timed_out =
        |outcome| matches!(outcome, Outcome::Fail(Cause::Timeout) | Outcome::Unknown(Cause::Timeout));
    operations(x).filter(|operation| timed_out(operation.outcome)).count()
}

/// When the requests that took over half a second were answered.
fn late_answers(x: &Experiment) -> Vec<u64> {
    let late =
        operations(x).filter(|operation| operation.is_ok() && operation.ended - operation.began > SECOND / 2);
    late.map(|operation| operation.ended).collect()
}

fn largest_burst(x: &Experiment) -> usize {
    let times = late_answers(x);
    let burst =
        |start: &u64| times.iter().filter(|time| (*start..start + 100 * MILLISECOND).contains(time)).count();
    times.iter().map(burst).max().unwrap_or(0)
}

#[test]
fn figures_match_the_real_products() {
    FIGURES.iter().for_each(Figure::assert_within_a_quarter);
}

#[test]
fn only_an_http_check_notices_a_frozen_backend() {
    let x = kit::run(&kit::document("haproxy-frozen-backend"));
    assert!(seconds_until_down(&x).is_infinite() && timeouts(&x) > 25);
    for kind in ["shallow", "deep"] {
        let down = seconds_until_down(&kit::run(&with_check("haproxy-frozen-backend", kind)));
        assert!((10.0..12.0).contains(&down), "{kind}: {down}");
    }
}

#[test]
fn a_check_starts_one_interval_after_the_previous_one_ends() {
    for kind in ["tcp", "shallow", "deep"] {
        let down = seconds_until_down(&kit::run(&with_check("haproxy-silent-host", kind)));
        assert!((10.0..12.0).contains(&down), "{kind}: {down}");
    }
    let cut_off = with_fault("haproxy-silent-host", json!({"kind": "cut"}));
    assert!((10.0..12.0).contains(&seconds_until_down(&kit::run(&cut_off))));
}

#[test]
fn waiting_connections_follow_their_own_syn_timers() {
    for fault in [json!({"kind": "crash", "host": true}), json!({"kind": "cut"})] {
        // With slow requests, some are in progress when the fault begins. Their retransmissions must not hold up the others.
        for service in ["20ms", "400ms"] {
            let mut document = with_fault("nginx-silent-host", fault.clone());
            document["system"]["params"]["service"] = json!(service);
            for seed in 0..3 {
                let x = kit::run_seed(&document, seed);
                let times = late_answers(&x);
                let spread = times[times.len() - 1] - times[0];
                assert!(spread > SECOND && spread < 2100 * MILLISECOND, "{fault} {service} {seed}: {spread}");
                assert!(largest_burst(&x) < 10, "{fault} {service} {seed}: {}", largest_burst(&x));
            }
        }
    }
}

#[test]
fn a_frozen_backend_accepts_connections_so_haproxy_does_not_redispatch() {
    let mut document = kit::document("haproxy-frozen-backend");
    document["system"]["params"]["retry_elsewhere"] = json!(true);
    assert!(timeouts(&kit::run(&document)) > 25);
}

#[test]
fn the_kernel_gives_up_on_a_connection_after_131_seconds() {
    let document = json!({
        "version": 1, "duration": "140s",
        "system": {"pattern": "load_balancing", "algorithm": "round_robin", "nodes": 1, "params": {"connect_timeout": "600s"}},
        "workload": {"clients": 1, "think": "1s", "timeout": "600s"},
        "faults": [{"at": "0s", "kind": "crash", "node": "b1", "host": true}],
    });
    let first = operations(&kit::run(&document)).next().expect("a request has ended");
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
        let late = kit::completed(&kit::run(&document), 20 * SECOND..u64::MAX);
        assert!(late.len() > 100 && late.iter().all(Completed::is_ok), "host: {host}");
    }
}

#[test]
fn backends_set_to_answer_errors_break_an_assumption_and_not_a_promise() {
    let failing = json!({"error_from": "2s"});
    for (field, value) in [("params", failing.clone()), ("overrides", json!({"b1": failing}))] {
        let mut system = json!({"pattern": "load_balancing", "algorithm": "round_robin", "nodes": 1});
        system[field] = value;
        let x = kit::run(&json!({"version": 1, "duration": "20s", "system": system}));
        assert_eq!(kit::verdict(&x, "answers").verdict, "assumption_broken", "{field}");
    }
}

#[test]
fn a_circuit_breaker_below_the_fan_out_gets_a_warning() {
    let warnings = |max_open: u32| {
        let params = json!({"fan_out": 4, "max_open": max_open});
        let system = json!({"pattern": "load_balancing", "algorithm": "round_robin", "params": params});
        kit::open(&kit::read(&json!({"version": 1, "system": system}))).setting_warnings().len()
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
    let late = kit::completed(&kit::run(&document), 10 * SECOND..u64::MAX);
    assert!(late.len() > 30 && late.iter().all(Completed::is_ok));
}
