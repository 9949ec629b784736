//! Rules behave as they do in a Prometheus rule file.

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::monitoring;
use netsplit_lab::scenario;
use netsplit_sim::time::MILLISECOND;
use netsplit_testkit::documents;
use serde_json::{Value, json};

use crate::prometheus::{notifications, value};

/// A 30-second run with a scrape every 2 s, in which `app1` and `app2` are down from 5 s to 13 s.
pub(super) fn outage(monitoring: &Value) -> Value {
    let mut document = json!({
        "version": 1, "duration": "30s", "system": "prometheus", "network": {"latency": "1ms"},
        "workload": {"clients": 1, "mode": "open", "rate": 5},
        "faults": [{"at": "5s", "for": "8s", "kind": "crash", "nodes": ["app1", "app2"]}],
        "monitoring": {"scrape_interval": "2s", "evaluation_interval": "2s", "group_wait": "1s"},
    });
    document["monitoring"].as_object_mut().unwrap().extend(monitoring.as_object().unwrap().clone());
    document
}

fn run_group(group: &Value) -> Experiment {
    documents::run(&outage(&json!({"groups": [group]})))
}

/// Returns when each alert became pending, fired and ended (ms).
fn periods(run: &Experiment) -> Vec<[Option<u64>; 3]> {
    let alerts = monitoring::dashboard(run).unwrap().alerts();
    let times = alerts.iter().map(|alert| [Some(alert.pending_at), alert.firing_at, alert.ended_at]);
    times.map(|times| times.map(|time| Some(time? / MILLISECOND))).collect()
}

#[test]
fn a_rate_over_two_scrape_intervals_has_a_value_at_every_evaluation() {
    for interval in ["1s", "2s", "3s", "4s"] {
        let alert = json!({"alert": "A", "expr": "rate(up{instance='app3'}[4s]) == 0", "for": "8s"});
        let run = documents::run(&outage(&json!({"evaluation_interval": interval, "rules": [alert]})));
        assert!(matches!(periods(&run)[..], [[_, Some(_), None]]), "{interval}: {:?}", periods(&run));
    }
    // The same holds for a series that a later group records.
    let run = documents::run(&outage(&json!({"groups": [
        {"name": "a", "rules": [{"alert": "A", "expr": "rate(one[4s]) == 0", "for": "8s"}]},
        {"name": "b", "rules": [{"record": "one", "expr": 1}]},
    ]})));
    assert_eq!(periods(&run), [[Some(5_000), Some(13_000), None]]);
}

#[test]
fn alerts_and_recorded_series_get_labels_and_annotations() {
    let run = run_group(&json!({
        "name": 7, "labels": {"team": "shop", "severity": "info"}, "partial_response_strategy": "warn",
        "rules": [
            {"record": "job:up:avg", "expr": "avg by (job) (up)", "labels": {"tier": 1}, "annotations": null},
            {
                "alert": "Degraded", "expr": "job:up:avg{tier='1'} < 1", "for": 0,
                "labels": {"severity": "page-{{ $labels.job }}", "paging": true},
                "annotations": {"summary": "{{ $value | humanizePercentage }} of {{ $labels.job }} is up"},
            },
        ],
    }));
    let report = json!(monitoring::dashboard(&run).unwrap().report());
    let labels = json!({"job": "app", "paging": "true", "severity": "page-app", "team": "shop", "tier": "1"});
    assert_eq!(report["alerts"][0]["labels"], labels);
    assert_eq!(report["alerts"][0]["annotations"], json!({"summary": "33.33% of app is up"}));
    assert_eq!(value(&run, "ALERTS{severity='page-app', alertname='Degraded'}", 10), Some(1.0));
    assert_eq!(report["warnings"], json!([]));
}

#[test]
fn the_settings_of_a_group_and_a_rule_change_when_an_alert_fires() {
    for (group, rule, expected) in [
        (json!({}), json!({}), [7_000, 7_000, 15_000]),
        (json!({}), json!({"for": "4s", "keep_firing_for": "5s"}), [7_000, 11_000, 21_000]),
        (json!({"interval": "6s"}), json!({}), [7_000, 7_000, 19_000]),
        (json!({"query_offset": "4s", "interval": "0s"}), json!({}), [11_000, 11_000, 19_000]),
    ] {
        let (mut group, mut rule) = (group, rule);
        (rule["alert"], rule["expr"]) = (json!("Down"), json!("min(up) == 0"));
        (group["name"], group["rules"]) = (json!("g"), json!([rule]));
        assert_eq!(periods(&run_group(&group)), [expected.map(Some)], "{group}");
    }
}

#[test]
fn a_rule_fails_if_it_exceeds_the_limit_or_its_labels_collide() {
    let run = run_group(&json!({"name": "g", "limit": 1, "rules": [
        {"alert": "TooMany", "expr": "up == 0"},
        {"record": "copy", "expr": "up"},
        {"alert": "Collides", "expr": "up == 0", "labels": {"instance": "all"}},
        {"alert": "Works", "expr": "min(up) == 0"},
    ]}));
    let dashboard = monitoring::dashboard(&run).unwrap();
    assert!(dashboard.rule_errors().map(|(rule, _)| rule).eq(["TooMany", "copy", "Collides"]));
    assert!(dashboard.alerts().iter().map(|alert| &alert.name).eq(["Works"]));
    assert!(dashboard.warnings()[0].contains("has 2 series, but the limit of the rule group is 1"));
}

#[test]
fn alerts_with_the_same_name_share_a_page() {
    let down = |node: &str| json!({"alert": "Down", "expr": format!("up{{instance='{node}'}} == 0")});
    let groups = json!([{"name": "g", "rules": [down("app2")]}]);
    let run = documents::run(&outage(&json!({"rules": [down("app1")], "groups": groups})));
    assert_eq!(notifications(&run), [(8_001, 2)]);
    assert!(monitoring::dashboard(&run).unwrap().alerts().iter().all(|alert| alert.notified_at.is_some()));
}

#[test]
fn bucket_bounds_are_written_as_in_prometheus_3() {
    let run = documents::run(&outage(&json!({"buckets": ["50us", "500ms", "1s", "10s"]})));
    let query = r#"count(http_request_duration_seconds_bucket{le=~`5e-05|0\.5|1\.0|10\.0|\+Inf`})"#;
    assert_eq!(value(&run, query, 3), Some(15.0));
}

#[test]
fn a_container_that_never_listens_is_a_target_that_is_down() {
    for image in ["web:v2-broken", "web:v2-missing"] {
        let run = documents::run(&json!({
            "version": 1, "duration": "20s", "system": "kubernetes", "workload": {"clients": 1, "think": "1s"},
            "actions": [{"at": "2s", "kind": "set_image", "image": image}], "monitoring": {"scrape_interval": "1s"},
        }));
        assert!(value(&run, "count(max_over_time(up{job='web'}[10s]) == 0)", 19) > Some(0.0), "{image}");
    }
    let run = documents::run(&json!({
        "version": 1, "duration": "3s", "monitoring": {"scrape_interval": "1s"},
        "system": {"algorithm": "docker", "params": {"already_running": false, "web_startup": "20s"}},
    }));
    assert_eq!(value(&run, "up{job='web'}", 2), Some(0.0));
}

#[test]
fn rules_survive_a_link_and_have_the_durations_of_prometheus() {
    let rule = json!({"alert": "A", "expr": "up", "for": "1y1w1d", "labels": {"window": "3d"}});
    let mut scenario = documents::validate(&outage(&json!({"groups": [{"name": "g", "rules": [rule]}]})));
    let monitoring = scenario.monitoring_settings().into_owned();
    assert_eq!(monitoring.groups[0].rules[0].pending_for.to_string(), "8952h");
    scenario.monitoring = Some(monitoring.clone().into());
    let scenario::Decoded::Scenario(linked) = scenario::decode(&scenario::encode(&scenario), catalog())
    else {
        panic!("the link is broken")
    };
    assert_eq!(linked.monitoring.as_deref(), Some(&monitoring));
}

#[test]
fn rule_files_that_prometheus_rejects_are_rejected_with_an_explanation() {
    for (rule, expected) in [
        (
            json!({"alert": "A", "expr": "sum(rate(up[1m])"}),
            "expr: A: At character 17, after “sum(rate(up[1m])”: Expected “)”.",
        ),
        (json!({"alert": "A", "expr": "rate(up[$__interval])"}), "expr: A: Grafana variables"),
        (json!({"alert": "A", "expr": "up", "for": 5}), "for: "),
        (json!({"alert": "A", "expr": "up", "labels": {"a": []}}), "labels.a: "),
        (json!({"alert": "A", "expr": "up", "lables": {}}), "lables: unknown field"),
        (json!({"record": "a", "expr": "up", "for": "1m"}), "for: only an alerting rule"),
    ] {
        let document = outage(&json!({"groups": [{"name": "g", "rules": [rule]}]}));
        let result = scenario::validate(document, catalog()).and_then(|scenario| Experiment::open(&scenario));
        let error = result.err().expect(expected).to_string();
        assert!(error.starts_with(&format!("monitoring.groups[0].rules[0].{expected}")), "{error}");
    }
}
