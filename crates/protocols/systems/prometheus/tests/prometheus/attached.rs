//! Monitoring that is added to other systems.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::monitoring::{self, remove_monitoring, suggested_monitoring};
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scenario::monitoring::Monitoring;
use netsplit_lab::scenario::{self, Duration};
use netsplit_lab::{Experiment, default_scenario, gallery};
use netsplit_sim::time::SECOND;
use netsplit_testkit::{documents, stories};
use serde_json::{Value, json};

use crate::prometheus::{notifications, value};

fn raft(faults: &Value) -> Value {
    json!({
        "version": 1, "duration": "10s", "system": {"algorithm": "raft", "nodes": 3}, "faults": faults,
        "network": {"latency": "1ms"},
        "monitoring": {
            "scrape_interval": "1s", "scrape_timeout": "500ms", "evaluation_interval": "1s", "group_wait": "1s",
            "rules": [{"alert": "Down", "expr": "up == 0", "for": "2s"}],
        },
    })
}

#[test]
fn every_system_is_scraped_without_changing_its_run() {
    let systems = catalog().patterns.iter().flat_map(|pattern| {
        pattern.algorithms.iter().map(|algorithm| default_scenario(&pattern.id, &algorithm.id))
    });
    let designs = gallery().iter().filter(|entry| entry.pattern == "architecture").take(2);
    let mut uncounted = Vec::new();
    for mut scenario in systems
        .filter(|it| !it.has_monitoring() && !it.is_design())
        .chain(designs.map(|entry| stories::story(entry.id)))
    {
        scenario.duration = scenario.duration.min(Duration::from_secs(600));
        let plain = stories::run_until(&scenario, 3).report();
        scenario.monitoring = Some(Monitoring::for_run(Duration::from_secs(20)).into());
        let (run, id) = (stories::run_until(&scenario, 3), &scenario.system.algorithm);
        assert_eq!((run.trace_hash(), run.report().verdicts), (plain.trace_hash, plain.verdicts), "{id}");
        assert!(value(&run, "sum(up)", 2) >= Some(1.0), "{id}");
        let snapshot = stage_snapshot(&run, &run.frame(), None, &[]);
        assert!(snapshot.actors.iter().any(|actor| actor.name == "prom1"), "{id}");
        if plain.metrics.operations.ok > 0 && value(&run, "sum(http_requests_total)", 2) == Some(0.0) {
            uncounted.push(id.clone());
        }
    }
    assert_eq!(uncounted, ["membership", "ping"], "only a system without clients serves no requests");
}

#[test]
fn the_suggested_interval_leaves_time_for_a_slow_network() {
    let mut scenario = stories::story("vector-clocks");
    scenario.monitoring = Some(suggested_monitoring(&Experiment::open(&scenario).unwrap()).into());
    assert_eq!(value(&stories::run_until(&scenario, 2), "sum(up)", 2), Some(3.0));
}

#[test]
fn servers_count_the_responses_that_clients_get() {
    let mut document = raft(&json!([]));
    document["workload"] = json!({"stop": "5s"});
    let run = documents::run(&document);
    let succeeded = run.report().metrics.operations.ok as f64;
    assert_eq!(value(&run, r#"sum(http_requests_total{code="200"})"#, 9), Some(succeeded));
}

#[test]
fn an_unreachable_target_is_down_and_only_a_crash_resets_its_counters() {
    for (kind, started_at) in [("partition", 0.0), ("pause", 0.0), ("crash", 6.7)] {
        let run = documents::run(&raft(&json!([{"at": "2.7s", "for": "4s", "kind": kind, "node": "n1"}])));
        let of_n1 = |metric: &str, second| value(&run, &format!("{metric}{{instance=\"n1\"}}"), second);
        assert_eq!([2, 3, 6, 8].map(|second| of_n1("up", second)), [1.0, 0.0, 0.0, 1.0].map(Some), "{kind}");
        assert_eq!(
            [3, 8].map(|second| of_n1("process_start_time_seconds", second)),
            [None, Some(started_at)]
        );
        assert_eq!(notifications(&run), [(if kind == "crash" { 6_501 } else { 7_501 }, 1)], "{kind}");
        assert_eq!(
            monitoring::dashboard(&run).unwrap().running_targets(4 * SECOND),
            2 + u32::from(kind == "partition")
        );
    }
}

#[test]
fn prometheus_stays_with_the_majority_unless_a_partition_names_it() {
    for (minority, up) in [(json!(["n1"]), 2.0), (json!(["n1", "prom1"]), 1.0)] {
        let run = documents::run(&raft(
            &json!([{"at": "2s", "kind": "partition", "groups": [minority, ["n2", "n3"]]}]),
        ));
        assert_eq!(value(&run, "sum(up)", 5), Some(up));
    }
}

#[test]
fn a_crash_of_prometheus_leaves_a_gap_and_a_power_cut_also_loses_samples() {
    let healthy = documents::run(&raft(&json!([]))).report();
    for (is_power_cut, surviving_samples) in [(false, 7.0), (true, 4.0)] {
        let run = documents::run(&raft(
            &json!([{"at": "2.5s", "for": "3s", "kind": "crash", "node": "prom1", "host": is_power_cut}]),
        ));
        assert_eq!(value(&run, "max(count_over_time(up[1m]))", 9), Some(surviving_samples));
        let report = run.report();
        assert_eq!((report.no_effect.len(), &report.metrics), (0, &healthy.metrics));
        assert!(report.verdicts.iter().zip(&healthy.verdicts).all(|(a, b)| a.verdict == b.verdict));
    }
}

#[test]
fn an_alert_is_delivered_only_while_alertmanager_has_it() {
    let delivery = |fault: Value| {
        let run = documents::run(&raft(&json!([{"at": "2.7s", "kind": "crash", "node": "n1"}, fault])));
        let alert = monitoring::dashboard(&run).unwrap().alerts().remove(0);
        let ends: Vec<_> = alert.delivered.iter().map(|period| period.end).collect();
        (ends, alert.notified_at.is_some())
    };
    assert_eq!(delivery(json!({"at": "9s", "kind": "pause", "node": "n2"})), (vec![u64::MAX], true));
    assert_eq!(delivery(json!({"at": "1s", "kind": "partition", "node": "am1"})), (vec![], false));
    let crash = json!({"at": "6.5s", "for": "100ms", "kind": "crash", "node": "am1"});
    assert_eq!(delivery(crash), (vec![6 * SECOND + SECOND / 2], false));
}

#[test]
fn removing_monitoring_keeps_the_rest_of_each_fault() {
    let mut document = raft(&json!([
        {"at": "1s", "kind": "partition", "groups": [["prom1"]]},
        {"at": "2s", "kind": "partition", "groups": [["n1", "am1"], ["prom1"]]},
        {"at": "3s", "kind": "crash", "nodes": ["n2", "prom1"]},
        {"at": "4s", "kind": "cut", "link": "prom1<>n3"},
    ]));
    document["branches"] =
        json!([{"name": "b", "from": "5s", "faults": [{"at": "6s", "kind": "crash", "node": "am1"}]}]);
    document["topology"] = json!({
        "zones": [{"name": "z", "nodes": ["prom1"]}], "links": [{"from": "n1", "to": "prom1", "loss": 0.5}],
    });
    document["system"]["pattern"] = json!("leader_election");
    let mut scenario: scenario::Scenario = serde_json::from_value(document).unwrap();
    remove_monitoring(&mut scenario);
    assert!(monitoring::dashboard(&Experiment::open(&scenario).unwrap()).is_none());
    let expected = json!([
        {"at": "2s", "kind": "partition", "groups": [["n1"]]},
        {"at": "3s", "kind": "crash", "nodes": ["n2"]},
    ]);
    assert_eq!(json!(scenario.faults), expected);
}

#[test]
fn a_part_that_counts_no_requests_has_no_request_rate() {
    let mut scenario = stories::story("web-shop");
    scenario.monitoring = Some(Monitoring::for_run(Duration::from_secs(20)).into());
    let run = stories::run_until(&scenario, 4);
    let rate = |job: &str| value(&run, &format!("sum(rate(http_requests_total{{job=\"{job}\"}}[2s]))"), 3);
    assert!(rate("db") > Some(0.0) && rate("kafka").is_none());
}

#[test]
fn pods_are_targets_until_they_are_deleted() {
    let run = documents::run(&json!({
        "version": 1, "duration": "20s", "system": {"algorithm": "kubernetes", "params": {"replicas": 4}},
        "actions": [{"at": "5s", "kind": "scale", "replicas": 2}], "monitoring": {"scrape_interval": "1s"},
    }));
    assert_eq!([4, 19].map(|second| value(&run, r#"count(up{job="web"})"#, second)), [Some(4.0), Some(2.0)]);
    assert_eq!(value(&run, "count(rate(http_requests_total[3s]) > 0)", 4), Some(4.0));
}

#[test]
fn rewinding_and_links_reproduce_the_samples() {
    let mut run = documents::run(&raft(&json!([{"at": "2.7s", "for": "4s", "kind": "crash", "node": "n1"}])));
    let samples = |run: &Experiment| {
        monitoring::dashboard(run).unwrap().query_range("{job!=\"\"}", 0, run.now(), SECOND).unwrap()
    };
    let expected = samples(&run);
    run.seek(3 * SECOND);
    assert_eq!(notifications(&run), []);
    while !run.advance(10 * SECOND, 7).done {}
    assert_eq!(samples(&run), expected);
    let scenario::Decoded::Scenario(linked) = scenario::decode(&scenario::encode(run.document()), catalog())
    else {
        panic!("the link is broken")
    };
    assert_eq!(samples(&stories::run_to_end(&linked)), expected);
}

#[test]
fn mistakes_are_reported_with_their_paths() {
    for (monitoring, path) in [
        (json!({"scrape_interval": "0s"}), "scrape_interval"),
        (json!({"scrape_interval": "1s", "scrape_timeout": "2s"}), "scrape_timeout"),
        (json!({"buckets": ["2s", "1s"]}), "buckets[1]"),
        (json!({"rules": [{"expr": "up"}]}), "rules[0]"),
        (json!({"rules": [{"alert": "A", "expr": "up =="}]}), "rules[0].expr"),
        (json!({"rules": [{"alert": "A", "expr": "up[1m]"}]}), "rules[0].expr"),
        (json!({"panel": {"truth": "errors"}}), "panel.truth"),
    ] {
        let document = json!({"version": 1, "system": "raft", "monitoring": monitoring});
        let result = scenario::validate(document, catalog()).and_then(|scenario| Experiment::open(&scenario));
        assert_eq!(result.err().expect(path).list[0].path, format!("monitoring.{path}"));
    }
}
