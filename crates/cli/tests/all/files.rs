//! Files that are not JSON scenarios: YAML, Kubernetes manifests, Prometheus rule files, and kinds that do not open.

use serde_json::{Value, json};

use crate::documents::{netsplit, parse_json};

/// The flag `--qps=1.5` and the URL both resemble a part of a link.
const DEPLOYMENT: &str = "\
# Source: https://example.org/chart?scenario=shop
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - {name: shop, image: 'shop:v1', args: [--qps=1.5]}
";

const RULES: &str = "\
groups:
- name: shop
  rules:
  - alert: Up
    expr: up == 1
    for: 1m
    labels: {release: 1.10}
";

fn expanded(text: &str) -> Value {
    let (status, out, error) = netsplit(&["run", "-", "--expand"], text);
    assert_eq!(status, 0, "{error}");
    parse_json(&out)
}

fn indented(text: &str) -> String {
    text.lines().flat_map(|line| ["  ", line, "\n"]).collect()
}

fn config_map(rules: &str) -> String {
    format!(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a}}\ndata:\n  a.rules: |\n{}",
        indented(&indented(rules))
    )
}

#[test]
fn a_scenario_in_yaml_equals_the_same_one_in_json() {
    let yaml = "\
# https://raft.github.io
title: 2024.10
system: {algorithm: raft, nodes: 3, params: {pre_vote: true}}
seed: 42
network: {loss: 0.01}
actions:
faults:
- &crash {at: 1s, kind: crash, node: n1, for: 500ms}
- <<: *crash
  at: 3s
";
    let crash = |at| json!({"at": at, "kind": "crash", "node": "n1", "for": "500ms"});
    let document = json!({
        "title": "2024.10",
        "system": {"algorithm": "raft", "nodes": 3, "params": {"pre_vote": true}},
        "seed": 42,
        "network": {"loss": 0.01},
        "faults": [crash("1s"), crash("3s")],
    });
    let expected = expanded(&document.to_string());
    for text in [yaml.to_owned(), format!("\u{feff}---\n{}", yaml.replace('\n', "\r\n"))] {
        assert_eq!(expanded(&text), expected);
    }
    assert_eq!(expanded("{system: raft, seed: 2}"), expanded("system: raft\nseed: 2"));
}

#[test]
fn a_manifest_runs_as_a_cluster() {
    let (status, out, error) = netsplit(&["run", "-", "--json", "--until", "2s"], DEPLOYMENT);
    assert_eq!(status, 0, "{error}");
    let metrics = &parse_json(&out)["metrics"];
    assert_eq!(metrics["ready_pods"].as_f64(), Some(2.0));
    assert!(metrics["operations"]["ok"].as_u64().unwrap() > 0, "{metrics}");
}

#[test]
fn the_output_of_helm_opens_and_keeps_its_line_numbers() {
    let status = "Release \"shop\" has been upgraded. Happy Helming!\nNAME: shop\nREVISION: 2\n";
    let hooks = "HOOKS:\n---\napiVersion: batch/v1\nkind: Job\n";
    for (before, after) in [
        ("Pulled: registry/shop:1\nDigest: sha256:abc\n", ""),
        (&format!("{status}HOOKS:\nMANIFEST:\n"), "\nNOTES:\n1. Run this:\n---\n\techo {\n"),
        (&format!("{status}COMPUTED VALUES:\nsystem: a\n\n{hooks}MANIFEST:\n"), ""),
    ] {
        let text = format!("{before}---\n{DEPLOYMENT}{after}");
        assert_eq!(expanded(&text)["system"]["algorithm"], "kubernetes");
        let (_, _, error) = netsplit(&["validate", "-"], &text.replace("replicas: 2", "replicas: two"));
        assert!(error.contains(&format!("Line {}:", before.lines().count() + 8)), "{error}");
    }
}

#[test]
fn a_warning_gives_the_size_of_worker_that_a_pod_needs() {
    for (cpu, needed) in [(16, "node_cpu=16000, node_memory=65536"), (1, "node_memory=65536")] {
        let requests = format!("resources: {{requests: {{cpu: {cpu}, memory: 64Gi}}}}, args");
        let (_, warnings, _) = netsplit(&["validate", "-"], &DEPLOYMENT.replace("args", &requests));
        assert!(warnings.contains(&format!("at least {needed}.")), "{warnings}");
    }
    let too_many_cores = DEPLOYMENT.replace("args", "resources: {requests: {cpu: 500}}, args");
    let (_, warnings, _) = netsplit(&["validate", "-"], &too_many_cores);
    assert!(warnings.contains("the largest worker") && !warnings.contains("node_cpu="), "{warnings}");
}

#[test]
fn a_chart_of_two_megabytes_opens_and_fits_in_a_link() {
    let line = |number: u64| format!("  key{number}: value {}\n", number.wrapping_mul(0x9e37_79b9) % 9973);
    let data: String = (0..90_000).map(line).collect();
    let chart =
        format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: big}}\ndata:\n{data}---\n{DEPLOYMENT}");
    assert!(chart.len() > 2_000_000);
    let (status, link, error) = netsplit(&["link", "encode", "-"], &chart);
    assert_eq!(status, 0, "{error}");
    assert_eq!(netsplit(&["validate", "-"], &link).0, 0);
}

#[test]
fn a_rule_file_monitors_an_application_until_its_alerts_can_fire() {
    let operator_rules =
        format!("apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nspec:\n{}", indented(RULES));
    let scenario = expanded(RULES);
    assert_eq!(scenario["monitoring"]["groups"][0]["rules"][0]["labels"]["release"], "1.10");
    assert_eq!(expanded(&operator_rules), scenario);
    let report = parse_json(&netsplit(&["run", "-", "--json"], RULES).1);
    let alerts = report["monitoring"]["alerts"].as_array().unwrap();
    assert!(alerts.iter().any(|alert| alert["event"] == "firing"), "{alerts:?}");
    let job = "apiVersion: batch/v1\nkind: Job\nspec: {template: {}}\n";
    for rules in [operator_rules, config_map(RULES)] {
        assert_eq!(expanded(&format!("{rules}---\n{job}")), scenario);
        // Beside a workload, the rules are one more object of a manifest.
        let (status, warnings, _) = netsplit(&["validate", "-"], &format!("{rules}---\n{DEPLOYMENT}"));
        assert!(status == 0 && warnings.contains("does not load Prometheus rules"), "{warnings}");
    }
    for text in ["groups:\n", "{groups: []}", "apiVersion: v1\nkind: PrometheusRule\nspec: {}\n"] {
        assert_eq!(expanded(text)["system"]["algorithm"], "prometheus", "{text}");
    }
}

#[test]
fn a_manifest_in_json_may_have_surrogates_and_several_objects() {
    let pod = r#"{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "NAME", "annotations":
        {"note": "\ud83d\ude80 \ud83d \"} {\\"}}, "spec": {"containers": [{"name": "a", "image": "a"}]}}"#;
    for separator in ["", " ", "\n\n", "\n---\n"] {
        let text = ["a", "b"].map(|name| pod.replace("NAME", name)).join(separator);
        let (status, warnings, _) = netsplit(&["validate", "-"], &text);
        assert!(status == 0 && warnings.matches("runs as a Deployment").count() == 2, "{warnings}");
    }
}

#[test]
fn all_errors_have_their_line_and_their_path_in_the_file() {
    let rules =
        format!("{RULES}  - alert: Rate\n    expr: rate(up) > 1\n    for: 5 min\n    lables: {{a: b}}\n");
    let resource = format!("apiVersion: v1\nkind: PrometheusRule\nspec:\n{}", indented(&rules));
    for (text, places) in [
        (
            &*rules,
            &["9: groups[0].rules[1].expr", "10: groups[0].rules[1].for", "11: groups[0].rules[1].lables"][..],
        ),
        (
            &format!("{RULES}---\n{resource}"),
            &[
                "20: spec.groups[0].rules[1].expr",
                "21: spec.groups[0].rules[1].for",
                "22: spec.groups[0].rules[1].lables",
            ],
        ),
        (
            "system: raft\ntitle: true\nfaults:\n- at: soon\n  kind: crash\n  node: n9\n",
            &["4: faults[0].at", "6: faults[0].node"],
        ),
        (
            &config_map(&rules),
            &[
                "14: data[\"a.rules\"].groups[0].rules[1].expr",
                "15: data[\"a.rules\"].groups[0].rules[1].for",
                "16: data[\"a.rules\"].groups[0].rules[1].lables",
            ],
        ),
        ("seed: 1\nsystem: rafft\n", &["2: system"]),
    ] {
        let (status, _, error) = netsplit(&["validate", "-"], text);
        let lines: Vec<&str> = error.lines().skip(1).collect();
        assert!(status == 2 && lines.len() == places.len(), "{error}");
        for (line, place) in lines.iter().zip(places) {
            assert!(line.starts_with(&format!("Line {place}: ")), "{error}");
        }
    }
}

#[test]
fn an_error_names_the_kind_of_file_or_the_mistake() {
    let rule_file = |expr: &str| format!("groups:\n- name: a\n  rules:\n  - alert: A\n    expr: {expr}\n");
    for (text, cause) in [
        ("version: '3'\nservices:\n  web:\n    image: nginx\n", "Docker Compose"),
        ("services: [postgres]\nstages: [test]\n", "CI pipeline"),
        ("apiVersion: v2\nname: shop\nversion: 1.0.0\n", "Helm chart"),
        ("{{- if .Values.enabled }}\napiVersion: v1\nkind: Service\n{{- end }}\n", "Helm chart"),
        (
            "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nmetadata: {name: a}\n",
            "Kustomize",
        ),
        ("global: {scrape_interval: 15s}\nscrape_configs: []\n", "Prometheus server"),
        ("- alert: Down\n  expr: up == 0\n", "starts with “groups:”"),
        ("  - alert: Down\n    expr: up == 0\n", "starts with “groups:”"),
        (&format!("serverFiles:\n{}", indented(RULES)), "values of a Helm chart"),
        (&format!("sytem: raft\nmonitoring:\n{}", indented(RULES)), "did you mean \"system\""),
        ("resources:\n- a.yaml\n", "Kustomize"),
        (include_str!("command/stored/search-a.json"), "netsplit merge"),
        (
            "apiVersion: serving.knative.dev/v1\nkind: Service\nspec: {}\n",
            "custom resources: Service (serving.knative.dev/v1)",
        ),
        (
            &format!("{DEPLOYMENT}apiVersion: v1\nkind: Service\nspec: {{selector: {{app: shop}}}}\n"),
            "Line 16: “apiVersion” is defined twice",
        ),
        ("{system: raft, seed:2}", "line 1, column"),
        ("route: {receiver: a}\nreceivers: [{name: a}]\n", "Alertmanager"),
        (r#"{"title": "Shop", "panels": []}"#, "Grafana"),
        ("apiVersion: 1\ngroups:\n- {name: a, folder: f, rules: [{title: t}]}\n", "Grafana Alerting"),
        (r#"{"groups": [{"name": "a", "rules": [{"condition": "A", "data": []}]}]}"#, "Grafana Alerting"),
        ("apiVersion: 1\ncontactPoints: [{name: a}]\n", "Grafana Alerting"),
        (&rule_file(r#"rate({app="a"} |= "error" [5m]) > 1"#), "Loki: the expression of “A”"),
        (&rule_file(r#"rate({app="a"} != `debug` [5m]) > 1"#), "Loki"),
        (&rule_file(r#"count_over_time({app="a"}[5m] | json) > 1"#), "Loki"),
        (&rule_file(r#"up{job="a"} || up{job=~"\"}|b"} != 1"#), "rules[0].expr"),
        ("{:type :invoke, :f :read, :process 0}\n", "check-history"),
        ("{\"process\": 0, \"type\": \"invoke\"}\n{\"process\": 0, \"type\": \"ok\"}\n", "check-history"),
        ("{\"netsplit_sweep\": 1, \"scenario\": {\"system\": \"raft\"}}\n{\"seed\": 0}\n", "netsplit merge"),
        ("FROM node:20\nCOPY . .\n", "Dockerfile"),
        ("<!doctype html>\n<a href=\"https://example.org\">", "HTML"),
        ("<!doctype html>\n<html data-onefile=\"\"><script>start(\"#s=1.abc.00000000\")", "saved as a page"),
        ("#!/usr/bin/env python3\nimport sys\n", "source code"),
        ("Some notes\n", "not a scenario"),
        ("system: raft\n---\nsystem: kafka\n", "only document"),
        ("system: raft\nfaults:\n\t- at: 1s\n", "Line 3"),
        ("system: raft\nfaults: []\nfaults: []\n", "Line 3: The key “faults” appears twice"),
        ("system: raft\nworkload: {clients:1}\n", "Line 2: YAML reads “clients:1” as a key without a value"),
        ("sytem: raft\n", "Line 1: sytem: unknown field \"sytem\"; did you mean \"system\""),
        ("{\"system\": \"raft\", seed: 2}", "line 1, column"),
        (&DEPLOYMENT.replace("replicas: 2", "replicas: two"), "-: Line 7"),
    ] {
        let (status, _, error) = netsplit(&["validate", "-"], text);
        assert!(status == 2 && error.contains(cause), "{text}\n{error}");
    }
}
