//! Designs with CPU limits, pools, rate limits, deadlines, endpoints, groups of steps and regions.

use netsplit_lab::present::design::design_report;
use netsplit_testkit::documents::run;
use serde_json::{Value, json};

use super::{part, report};
use crate::design::{design, run_of};

/// Users who call `shop`, which has these fields and can use a database, a cache and two services.
fn shop(mut shop: Value) -> Value {
    (shop["name"], shop["system"], shop["nodes"]) = ("shop".into(), "service".into(), 1.into());
    let mix = if shop["endpoints"].is_null() { json!({}) } else { json!({"a": 97, "b": 3}) };
    json!([
        {"name": "users", "system": "users", "params": {"rate": 100}, "calls": "shop", "mix": mix},
        shop,
        {"name": "db", "system": "postgresql", "params": {"cores": 16}},
        {"name": "cache", "system": "cache", "params": {"capacity": 1}},
        {"name": "x", "system": "service", "params": {"work": "10ms"}},
        {"name": "y", "system": "service", "params": {"work": "8ms"}, "steps": [read("18ms")]},
    ])
}

fn read(time: &str) -> Value {
    json!({"do": "read", "to": "db", "query_time": time})
}

/// Asserts that the last second and the only incident both blame a part with the message `design-<id>`.
#[track_caller]
fn assert_cause(systems: Value, faults: Value, part: &str, id: &str) {
    let experiment = run(&design("4s", systems, faults));
    let run = run_of(&experiment);
    let (live, incidents) = (run.bottleneck(), run.diagnosis().incidents);
    assert_eq!(incidents.len(), 1, "{id}: {incidents:?}");
    for (blamed, sentence) in [(live.part, &live.sentence), (incidents[0].part(), &incidents[0].sentence)] {
        assert_eq!(sentence.id.strip_prefix("design-"), Some(id));
        assert_eq!(blamed.map(|index| run.design().parts[index].name.as_str()), Some(part), "{id}");
    }
}

#[test]
fn the_setting_that_holds_calls_up_is_named() {
    for (params, id) in [
        (json!({"cpu": 0.5, "work": "10ms"}), "saturated-cpu"),
        (json!({"cpu": 1, "work": "9ms", "max_queue_wait": "10ms"}), "saturated-cpu-shedding"),
        (json!({"workers": 1, "max_queue_wait": "50ms", "queue_limit": 0}), "saturated-shedding"),
        (json!({"pool_size": 1}), "saturated-pool"),
        (json!({"pool_size": 1, "pool_timeout": "50ms"}), "saturated-pool-timeout"),
        (json!({"pool_size": 1, "cpu": 1, "workers": 1, "work": "1ms"}), "few-workers"),
        (json!({"rate_limit": 20, "burst": 5}), "limit-rate"),
    ] {
        assert_cause(shop(json!({"params": params, "steps": [read("20ms")]})), json!([]), "shop", id);
    }
    let endpoints = json!([{"name": "b"}, {"name": "a", "rate_limit": 20, "burst": 5}]);
    for (shared, id) in [(0, "limit-endpoint-rate"), (30, "limit-rates")] {
        let systems = shop(json!({"params": {"rate_limit": shared}, "endpoints": endpoints}));
        assert_cause(systems, json!([]), "shop", id);
    }
}

#[test]
fn a_full_pool_is_not_blamed_for_its_database() {
    for (fault, id) in [
        (json!({"at": "2s", "kind": "slow", "node": "db", "factor": 8}), "delayed"),
        (json!({"at": "2s", "kind": "pause", "node": "db"}), "stopped"),
    ] {
        let service = json!({"params": {"pool_size": 6, "pool_timeout": "200ms"}, "steps": [read("20ms")]});
        assert_cause(shop(service), json!([fault]), "db", id);
    }
}

#[test]
fn a_deadline_is_not_blamed_on_the_call_that_it_cuts_short() {
    let steps = json!([{"do": "call", "to": "y", "timeout": "20ms", "propagate_deadline": true}]);
    assert_cause(shop(json!({"steps": steps})), json!([]), "y", "deadline");
}

#[test]
fn a_group_gets_the_misses_of_the_cache_before_it() {
    let group = json!({"do": "sequence", "when": "miss", "steps": [read("400ms")]});
    let steps = json!([{"do": "look_aside", "to": "cache"}, group]);
    let report = report(&design("4s", shop(json!({"steps": steps})), json!([])));
    assert!(report.current_summary.contains("lookups that miss cache"), "{}", report.current_summary);
}

#[test]
fn an_expensive_endpoint_is_no_symptom() {
    for expensive in [json!({"name": "b", "work": "800ms"}), json!({"name": "b", "steps": [read("800ms")]})] {
        let endpoints = json!([{"name": "a", "work": "1ms", "steps": [read("1ms")]}, expensive]);
        for report in
            super::reports_by_second(&design("8s", shop(json!({"endpoints": endpoints})), json!([])))
        {
            assert_eq!(report.current_bottleneck, None, "{}", report.current_summary);
        }
    }
}

#[test]
fn parallel_waits_count_once_and_a_spare_branch_may_fail() {
    let with_group = |wait_for: u32, faults: Value| {
        let calls = json!([{"do": "call", "to": "x", "repeat": 4}, {"do": "call", "to": "y"}]);
        let steps = json!([{"do": "parallel", "wait_for": wait_for, "steps": calls}]);
        report(&design("3s", shop(json!({"params": {"work": "18ms"}, "steps": steps})), faults))
    };
    // Of a request's 50 ms, y takes 30, and the four calls to x take 12 each.
    let all = with_group(0, json!([])).summary;
    assert!(all.ends_with("60% of their time in calls to y."), "{all}");
    let first = with_group(1, json!([{"at": "1s", "kind": "crash", "node": "x"}])).current_summary;
    assert!(first.ends_with("but requests succeed without them."), "{first}");
}

#[test]
fn the_outage_of_a_region_ends_with_the_failover_unless_that_overloads_another() {
    for (victim, workers) in [("lb", 8), ("east", 8), ("east", 1)] {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 30, "timeout": "1s"}, "calls": "global"},
            {"name": "global", "system": "global_balancer", "params": {"routing": "failover"}, "regions": ["lb", "west"]},
            {"name": "lb", "system": "haproxy", "calls": "east"},
            {"name": "east", "system": "service"},
            {"name": "west", "system": "service", "nodes": 1, "params": {"workers": workers, "work": "60ms"}},
        ]);
        let experiment = run(&design("40s", systems, json!([{"at": "3s", "kind": "pause", "node": victim}])));
        let report = design_report(&experiment).expect("a design");
        let words = if workers == 1 { "led to an overload of west" } else { "lasted from 3 s to 1" };
        super::assert_blames(&report, victim, words);
        assert_eq!(run_of(&experiment).bottleneck().sentence.id == "design-region-avoided", workers > 1);
    }
}

#[test]
fn a_global_balancer_without_a_healthy_region_is_named() {
    let with = |regions: Value, timeout: &str, faults: Value| {
        let params = json!({"check_interval": "500ms", "check_timeout": timeout});
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 30}, "calls": "global"},
            {"name": "global", "system": "global_balancer", "params": params, "regions": regions},
            {"name": "east", "system": "service"},
            {"name": "west", "system": "service"},
        ]);
        let mut document = design("4s", systems, faults);
        document["network"] = json!({"latency": "2ms"});
        report(&document)
    };
    let both = || json!(["east", "west"]);
    let down = with(both(), "500ms", json!([{"at": "1s", "kind": "crash", "nodes": both()}]));
    super::assert_blames(&down, "east", "were down. global had no healthy region left");
    assert!(down.current_summary.ends_with("cannot route around the outage of east."));
    assert!(with(both(), "1ms", json!([])).current_summary.ends_with("as if all were healthy."));
    super::assert_blames(&with(json!([]), "500ms", json!([])), "global", "had no regions");
}

#[test]
fn late_health_checks_are_blamed_on_the_network() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 20, "timeout": "1s"}, "calls": "lb"},
        {"name": "lb", "system": "haproxy", "calls": "shop"},
        {"name": "shop", "system": "service"},
    ]);
    let experiment =
        run(&design("30s", systems, json!([{"at": "3s", "kind": "latency", "node": "shop", "add": "6s"}])));
    assert_eq!(run_of(&experiment).bottleneck().sentence.id, "design-slow-link");
}

#[test]
fn an_optional_call_that_times_out_is_harmless_only_if_nothing_waits_for_it() {
    for (background, expected) in [(false, Some("x")), (true, None)] {
        let call = json!({"do": "call", "to": "x", "timeout": "100ms", "on_failure": "continue", "background": background});
        let faults = json!([{"at": "1s", "kind": "pause", "node": "x"}]);
        let report = report(&design("3s", shop(json!({"steps": [call]})), faults));
        assert_eq!(report.current_bottleneck.as_deref(), expected, "{}", report.current_summary);
    }
}

#[test]
fn a_full_pool_is_not_blamed_for_the_cache_before_it() {
    for (fault, id) in [
        (json!({"at": "1s", "kind": "crash", "node": "cache"}), "only-node-down"),
        (json!({"at": "1s", "kind": "latency", "node": "cache", "add": "200ms"}), "delayed-in-transit"),
    ] {
        let query = json!({"do": "read", "to": "db", "when": "miss", "query_time": "20ms"});
        let steps = json!([{"do": "look_aside", "to": "cache", "timeout": "50ms"}, query]);
        let mut systems = shop(json!({"params": {"pool_size": 1, "pool_timeout": "100ms"}, "steps": steps}));
        systems[0]["params"]["write_share"] = json!(0);
        systems[3]["params"] = json!({"capacity": 1000});
        assert_cause(systems, json!([fault]), "cache", id);
    }
}

#[test]
fn a_pool_that_is_full_while_a_cache_refills_counts_toward_its_outage() {
    let query = json!({"do": "read", "to": "db", "when": "miss", "query_time": "20ms"});
    let steps = json!([{"do": "look_aside", "to": "cache"}, query]);
    let mut systems = shop(json!({"params": {"pool_size": 1, "pool_timeout": "100ms"}, "steps": steps}));
    systems[0]["params"] = json!({"rate": 100, "write_share": 0, "keys": 5000, "skew": 0});
    systems[3]["params"] = json!({"capacity": 5000, "ttl": "1h"});
    let faults = json!([{"at": "1s", "for": "2s", "kind": "crash", "node": "cache"}]);
    super::assert_blames(&report(&design("16s", systems, faults)), "cache", "led to an overload of shop");
}

#[test]
fn a_burst_is_not_called_a_saturated_cpu() {
    let mut systems = shop(json!({"params": {"cpu": 1, "work": "2ms", "queue_limit": 20}}));
    systems[0]["params"] = json!({"rate": 100, "traffic": "flash_sale", "peak_factor": 20, "peak_at": "1s", "peak_for": "100ms"});
    super::assert_blames(
        &report(&design("3s", systems, json!([]))),
        "shop",
        "A burst of calls had to wait for the CPU",
    );
}

#[test]
fn the_calls_that_a_fault_held_back_are_no_separate_incident() {
    let regions = include_str!("../../../stories/two-region-failover.json");
    let api = include_str!("../../../stories/rate-limited-api.json");
    for (blueprint, duration, fault) in [
        (regions, "25s", json!({"at": "3s", "for": "20s", "kind": "pause", "node": "global.n1"})),
        (regions, "27s", json!({"at": "3s", "for": "20s", "kind": "pause", "node": "db.n1"})),
        (api, "9s", json!({"at": "3s", "for": "4s", "kind": "latency", "node": "lb", "add": "200ms"})),
        (api, "9s", json!({"at": "3s", "for": "4s", "kind": "slow", "node": "db", "factor": 30})),
    ] {
        let mut systems = serde_json::from_str::<Value>(blueprint).unwrap()["systems"].take();
        if blueprint == api {
            systems[1]["params"] = json!({"rate": 20});
        }
        let network = json!({"latency": "500us"});
        let incidents = report(&json!({"seed": 1, "duration": duration, "network": network, "systems": systems, "faults": [fault]})).incidents;
        let first = incidents[0].cause;
        assert!(incidents.iter().all(|incident| incident.cause == first), "{incidents:?}");
    }
}

#[test]
fn a_design_with_a_billion_paths_is_diagnosed() {
    let call = |(to, share): (u32, f64)| json!({"do": "call", "to": format!("s{to}"), "probability": share});
    let optional = json!({"do": "call", "to": "s0", "on_failure": "continue"});
    let mut systems = vec![
        json!({"name": "users", "system": "users", "calls": "shop"}),
        json!({"name": "shop", "system": "service", "steps": [optional]}),
    ];
    for index in 0..62 {
        let steps: Vec<Value> = (index + 1..62).zip([1.0, 0.01]).map(call).collect();
        let name = format!("s{index}");
        systems.push(json!({"name": name, "system": "service", "params": {"work": "1us", "workers": 999}, "steps": steps}));
    }
    let report =
        report(&design("3s", systems.into(), json!([{"at": "1ms", "kind": "crash", "node": "s61"}])));
    assert_eq!((part(&report, "users").failed, report.bottleneck.as_deref()), (0, Some("s61")));
}
