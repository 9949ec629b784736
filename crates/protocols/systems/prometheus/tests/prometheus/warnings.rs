//! A query that cannot work gets a warning that names the cause.

use netsplit_lab::present::monitoring;
use netsplit_testkit::documents;
use serde_json::{Value, json};

use crate::prometheus::rule_files::outage;
use crate::prometheus::value;

/// Returns the warnings of validation, and those of the run's report.
fn warnings(monitoring: &Value) -> [Vec<String>; 2] {
    let run = documents::run(&outage(monitoring));
    [run.diagnostics().document_warnings(), monitoring::dashboard(&run).unwrap().report().warnings]
}

#[test]
fn validation_and_the_report_name_the_cause() {
    for (expr, cause) in [
        ("increase(pod_restarts_total[1m]) > 0", "no metric named “pod_restarts_total”"),
        ("{__name__=~'node_.*'}", "node_.*"),
        ("http_requests_total{status=~'5..'}", "no label “status”. Its labels are: code, instance, job."),
        ("http_requests_total{status!='200'}", "no label “status”"),
        ("http_requests_total{code='5xx'}", "matches code=\"5xx\""),
        ("http_request_duration_seconds_bucket{le='1'}", " 1.0, "),
        ("histogram_quantile(0.9, sum by (job) (http_request_duration_seconds_bucket))", "no label “le”"),
        ("histogram_quantile(0.9, rate(http_request_duration_seconds_sum[1m]))", "no label “le”"),
        ("rate(http_requests_total[1m]) / up > 0", "only one of them has these labels: code."),
        ("up == 0 and sum(http_requests_total) > 1", "these labels: instance, job."),
        ("rate(up[3s])", "Use at least 4s"),
        ("label_replace(up, 'a', '', 'job', '(')", "“(” is invalid"),
        ("up{job=~'.{1000}.{1000}'}", "than netsplit supports"),
        ("holt_winters(up[1m], 0.5, 0.5)", "holt_winters"),
    ] {
        for monitoring in
            [json!({"rules": [{"alert": "A", "expr": expr}]}), json!({"panel": {"query": expr}})]
        {
            let [validated, reported] = warnings(&monitoring);
            assert!(validated[0].contains(cause) && validated == reported, "{validated:?} {reported:?}");
        }
    }
}

#[test]
fn a_rule_file_beyond_the_limits_opens_with_a_warning() {
    let rule = |index| json!({"alert": format!("A{index}"), "expr": "0"});
    let long = json!({"alert": "Long", "expr": "up", "annotations": {"__name__": "x".repeat(20_000)}});
    let groups = json!([
        {"name": "fast", "interval": "1ms", "limit": -1, "rules": [long]},
        {"name": "many", "rules": Vec::from_iter((0..2_100).map(rule))},
    ]);
    let document = json!({"system": "prometheus", "duration": "5m", "monitoring": {"groups": groups}});
    let experiment = documents::open(&document);
    let warnings = experiment.diagnostics().document_warnings();
    assert_eq!(warnings.len(), 2, "{warnings:?}");
    assert!(warnings[0].contains("skips A1999 and"), "{warnings:?}");
    assert!(warnings[1].contains("every 30ms. It uses that interval for: fast."), "{warnings:?}");
}

#[test]
fn a_query_that_can_match_gets_no_warning() {
    let queries = [
        "http_requests_total{code='503'}",
        "up{pod=~'.*'}",
        "ALERTS{severity='page'}",
        "total",
        "up / total",
        "sum(up) or up",
        "http_requests_total / ignoring(code) group_left up * http_requests_total",
        "sum without (code) (http_requests_total) / topk(1, up) > scalar(sum(up))",
        "up and on() vector(1)",
        "label_replace(up, 'code', '200', '', '') * http_requests_total",
        "histogram_quantile(0.9, sum by (le, job) (http_request_duration_seconds_bucket)) > sum by (job) (up)",
    ];
    let mut rules = queries.map(|expr| json!({"alert": "A", "expr": expr})).to_vec();
    rules.push(json!({"record": "total", "expr": "sum(up)"}));
    assert_eq!(warnings(&json!({"rules": rules})), [[""; 0]; 2]);
}

#[test]
fn validation_knows_the_jobs_and_instances_unless_they_are_containers() {
    let [validated, reported] = warnings(&json!({"rules": [{"alert": "A", "expr": "up{job='api'} == 0"}]}));
    assert_eq!(validated, reported);
    assert_eq!(reported, ["A: No series of up matches job=\"api\". The values of that label are: app."]);
    for (system, expr, count) in [
        ("raft", "up{job='node_exporter'}", 1),
        ("raft", "up{instance='n1:9100'}", 1),
        ("raft", "up{instance='n1'}", 0),
        ("kubernetes", "up{job='web'}", 0),
        ("docker", "up{job='web'}", 0),
    ] {
        let document = json!({"system": system, "duration": "5m", "monitoring": {"rules": [{"alert": "A", "expr": expr}]}});
        let warnings = documents::open(&document).diagnostics().document_warnings();
        assert_eq!(warnings.len(), count, "{system} {expr}: {warnings:?}");
    }
}

#[test]
fn a_rule_that_cannot_work_does_not_stop_the_others() {
    let run = documents::run(&outage(&json!({"groups": [{"name": "g", "rules": [
        {"alert": "Indirect", "expr": "cpu:sum > 1"},
        {"record": "cpu:sum", "expr": "sum(node_cpu_seconds_total)"},
        {"alert": "Range", "expr": "up[1m]"},
        {"alert": "Slow", "expr": "up == 0", "for": "15m"},
        {"alert": "Down", "expr": "min(up) == 0", "annotations": {"a": "{{ oops }}", "b": "{{ first 1 }}"}},
    ]}]})));
    let dashboard = monitoring::dashboard(&run).unwrap();
    let expected = [
        ("Range", "Expected an instant vector"),
        ("Down", "“oops”"),
        ("Down", "“first”"),
        ("cpu:sum", "node_cpu_seconds_total"),
        ("Indirect", "reads cpu:sum"),
        ("Slow", "pending period of 15m"),
    ];
    let found = dashboard.rule_warnings();
    assert_eq!(found.len(), expected.len(), "{found:?}");
    for (warning, (rule, cause)) in found.iter().zip(expected) {
        assert!(warning.rule == rule && warning.reason.contains(cause), "{warning:?}");
    }
    let fired = dashboard.alerts().into_iter().find(|alert| alert.firing_at.is_some()).unwrap();
    assert_eq!(fired.annotations["a"], "{{ oops }}");
}

#[test]
fn hundreds_of_rules_get_a_few_warnings() {
    let group = |group: u32| {
        let rule = |rule| json!({"alert": format!("A{group}_{rule}"), "expr": format!("avg_over_time(m{rule}[30d:1m])")});
        json!({"name": group, "rules": (0..30).map(rule).collect::<Vec<_>>()})
    };
    let run = documents::run(&outage(&json!({"groups": (0..10).map(group).collect::<Vec<_>>()})));
    let report = monitoring::dashboard(&run).unwrap().report();
    assert_eq!((report.rule_warnings.len(), report.warnings.len()), (300, 6));
    assert!(report.warnings[0].starts_with("A0_0, A1_0, A2_0 and 7 more: "), "{}", report.warnings[0]);
    assert!(report.warnings[4].starts_with("260 more rules read metrics"), "{}", report.warnings[4]);
}

#[test]
fn a_panel_may_use_the_variables_of_grafana() {
    let panel = json!({"query": "sum(up{job=\"$job\"})", "variables": {"node": "app1|app2", "factor": 10}});
    assert_eq!(warnings(&json!({"panel": panel})), [[""; 0]; 2]);
    let run = documents::run(&outage(&json!({"panel": panel})));
    for (query, expected) in [
        ("sum(up{job=\"$job\", namespace != '${namespace}'})", 3.0),
        ("sum(up{instance=~\"${node:pipe}\"}) * [[factor]]", 20.0),
        ("max(count_over_time(up[$interval])) + $__interval_ms", 1_004.0),
        ("max(count_over_time(up[${__rate_interval}:$__interval]))", 8.0),
    ] {
        assert_eq!(value(&run, query, 25), Some(expected), "{query}");
    }
    let [validated, _] = warnings(&json!({"panel": {"query": "rate(up[$__rate_interval]) > $limit"}}));
    assert!(validated[0].contains("character 30") && validated[0].contains("“limit”"), "{validated:?}");
}

#[test]
fn validation_checks_the_queries_of_a_replay() {
    let mut document = outage(&json!({}));
    let moments = json!([{"at": "1s", "label": "Start", "text": "The run starts."}]);
    let replay = json!({
        "monitoring": {"panel": {"query": "sum("}, "rules": [{"alert": "A", "expr": "up =="}]},
        "moments": moments, "headline": "Paged", "cause": "An alert",
    });
    document["ending"] = json!({"headline": "Down", "cause": "A crash", "fix": "Alert", "replay": replay});
    document["moments"] = moments;
    let warnings = documents::open(&document).diagnostics().document_warnings();
    let paths = warnings.iter().map(|warning| warning.split(':').next().unwrap());
    assert!(paths.eq(["ending.replay.monitoring.rules[0].expr", "ending.replay.monitoring.panel.query"]));
}
