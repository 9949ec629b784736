//! Recognizes files that are not scenarios, so that an error can say what a file is and what to do with it.
//!
//! Both functions return the id of a message in `files.ftl`.

use netsplit_scenario::json;
use serde_json::Value;

/// Sets of top-level fields, each with the kind of document that has all of them. The first match wins.
const BY_FIELDS: [(&[&str], &str); 22] = [
    (&["netsplit_sweep"], "file-is-sweep-part"),
    (&["verdicts"], "file-is-report"),
    (&["services"], "file-is-compose"),
    (&["rule_files", "tests"], "file-is-rule-test"),
    (&["scrape_configs"], "file-is-prometheus-config"),
    (&["rule_files"], "file-is-prometheus-config"),
    (&["route", "receivers"], "file-is-alertmanager-config"),
    (&["rules", "name"], "file-is-bare-rules"),
    (&["expr"], "file-is-bare-rules"),
    (&["panels"], "file-is-grafana"),
    (&["dashboard"], "file-is-grafana"),
    (&["apiVersion", "name", "version"], "file-is-helm"),
    (&["replicaCount"], "file-is-helm"),
    (&["resources", "kind"], "file-is-kustomization"),
    (&["resources", "namespace"], "file-is-kustomization"),
    (&["patches"], "file-is-kustomization"),
    (&["openapi"], "file-is-openapi"),
    (&["swagger"], "file-is-openapi"),
    (&["jobs"], "file-is-pipeline"),
    (&["stages"], "file-is-pipeline"),
    (&["dependencies", "name"], "file-is-package"),
    (&["process"], "file-is-history"),
];

/// Texts that start a line, each with the kind of file that has such a line. The first match wins.
const BY_LINE_START: [(&[&str], &str); 7] = [
    (&["<!DOCTYPE", "<!doctype", "<html", "<?xml", "<svg"], "file-is-markup"),
    (&["{:", "[{:", "#jepsen"], "file-is-history"),
    (&["- alert:", "- record:"], "file-is-bare-rules"),
    (&["FROM "], "file-is-dockerfile"),
    (&["resource \"", "provider \"", "terraform {"], "file-is-terraform"),
    (&["upstream ", "server {", "http {", "frontend ", "backend "], "file-is-proxy-config"),
    (&["#!", "const ", "import ", "package ", "def ", "fn ", "function "], "file-is-program"),
];

/// Recognizes a JSON or YAML document by its fields, and a list by those of its first item.
pub(super) fn of_document(document: &Value) -> Option<&'static str> {
    let object = document.get(0).unwrap_or(document);
    if object["kind"] == "Kustomization" {
        return Some("file-is-kustomization");
    }
    let found = BY_FIELDS.iter().find(|(fields, _)| fields.iter().all(|field| object.get(field).is_some()));
    found.map(|(_, kind)| *kind)
}

/// Recognizes a text that is not one valid document.
pub(super) fn of_text(text: &str) -> Option<&'static str> {
    // JSON Lines.
    if let Some(first) = text.lines().next().and_then(|line| json::parse(line).ok()) {
        return of_document(&first);
    }
    // Any line can occur inside a scenario's code or a manifest's ConfigMap, but there it is indented or quoted.
    let starts_a_line = |start: &&str| text.lines().any(|line| line.starts_with(start));
    let is_template =
        text.contains("{{") && [".Values", ".Release", "include \""].iter().any(|name| text.contains(name));
    let found = BY_LINE_START.iter().find(|(starts, _)| starts.iter().any(starts_a_line));
    found.map(|(_, kind)| *kind).or(is_template.then_some("file-is-helm"))
}
