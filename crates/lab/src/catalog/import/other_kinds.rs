//! Recognizes files that are not scenarios, so that an error can say what a file is and what to do with it.
//!
//! A kind of file is the id of a message in `files.ftl`.

use netsplit_scenario::json;
use serde_json::Value;

use crate::catalog::manifest::yaml;

/// Sets of top-level fields, each with the kind of document that has all of them. The first match wins.
const BY_FIELDS: [(&[&str], &str); 26] = [
    (&["netsplit_sweep"], "file-is-sweep-part"),
    (&["search_id"], "file-is-search-part"),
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
    (&["patchesStrategicMerge"], "file-is-kustomization"),
    (&["configMapGenerator"], "file-is-kustomization"),
    (&["helmCharts"], "file-is-kustomization"),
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

/// The top-level fields, other than `groups`, of the files that provision Grafana's alerting.
const GRAFANA_ALERTING_FIELDS: [&str; 5] =
    ["contactPoints", "deleteRules", "muteTimes", "policies", "templates"];

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// Returns whether a document provisions Grafana's alerting. It may have `groups`, as a rule file does.
pub(super) fn is_grafana_alerting(document: &Value) -> bool {
    let has_any = |object: &Value, fields: &[&str]| fields.iter().any(|field| object.get(field).is_some());
    let is_grafana_rule = |rule: &Value| has_any(rule, &["condition", "data"]) && rule.get("expr").is_none();
    let is_grafana_group =
        |group: &Value| has_any(group, &["orgId", "folder"]) || items(&group["rules"]).any(is_grafana_rule);
    items(&document["groups"]).any(is_grafana_group)
        || document["apiVersion"].as_f64() == Some(1.0) && has_any(document, &GRAFANA_ALERTING_FIELDS)
}

/// Returns the name of the first rule that is written in LogQL. Loki's rule files have the same fields as Prometheus's.
pub(super) fn loki_rule(groups: &Value) -> Option<&str> {
    let mut rules = items(groups).flat_map(|group| items(&group["rules"]));
    let rule = rules.find(|rule| rule["expr"].as_str().is_some_and(is_logql))?;
    rule["alert"].as_str().or(rule["record"].as_str())
}

/// Returns whether a selector is followed by a line filter or a pipeline, neither of which PromQL has.
fn is_logql(query: &str) -> bool {
    // The query without spaces and comments, and with `"` in place of each string.
    let (mut outline, mut chars) = (String::new(), query.chars());
    while let Some(first) = chars.next() {
        if matches!(first, '"' | '\'' | '`' | '#') {
            let end = if first == '#' { '\n' } else { first };
            while let Some(next) = chars.next().filter(|next| *next != end) {
                if next == '\\' && matches!(first, '"' | '\'') {
                    chars.next();
                }
            }
            if first != '#' {
                outline.push('"');
            }
        } else if !first.is_whitespace() {
            outline.push(first);
        }
    }
    outline.split("\"}").skip(1).any(|rest| {
        // The range may come before the pipeline.
        let rest =
            rest.strip_prefix('[').and_then(|range| range.split_once(']')).map_or(rest, |(_, rest)| rest);
        ["|", "!=\"", "!~\""].iter().any(|start| rest.starts_with(start)) && !rest.starts_with("||")
    })
}

/// Recognizes a JSON or YAML document by its fields, and a list by those of its first item.
pub(super) fn of_document(document: &Value) -> Option<&'static str> {
    let object = document.get(0).unwrap_or(document);
    if object["kind"] == "Kustomization" {
        return Some("file-is-kustomization");
    }
    // Compose's services are a map, and have no `system`. Others may be a design's parts under the wrong name.
    let mut services = object["services"].as_object().into_iter().flatten();
    let may_be_compose = !object["services"].is_array() && services.all(|(_, it)| it.get("system").is_none());
    if is_grafana_alerting(object) {
        return Some("file-is-grafana-alerting");
    }
    let mut kinds = BY_FIELDS.iter().filter(|(_, kind)| may_be_compose || *kind != "file-is-compose");
    let found = kinds.find(|(fields, _)| fields.iter().all(|field| object.get(field).is_some()));
    let lists_paths = ["resources", "bases"].iter().any(|field| object[field][0].is_string());
    // A document with `monitoring` is probably a scenario that lacks its system.
    let has_nested_rules = object.get("monitoring").is_none() && contains_rule(object);
    match found {
        Some((_, kind)) => Some(kind),
        None if lists_paths => Some("file-is-kustomization"),
        None if has_nested_rules => Some("file-has-nested-rules"),
        None => None,
    }
}

/// Returns whether there is an alerting or recording rule at any depth.
fn contains_rule(value: &Value) -> bool {
    let Some(fields) = value.as_object() else { return items(value).any(contains_rule) };
    fields.contains_key("expr") && (fields.contains_key("alert") || fields.contains_key("record"))
        || fields.values().any(contains_rule)
}

/// Recognizes a text that is not one valid document.
pub(super) fn of_text(text: &str) -> Option<&'static str> {
    // JSON Lines.
    if let Some(first) = text.lines().next().and_then(|line| json::parse(line).ok()) {
        return of_document(&first);
    }
    let text = yaml::normalize(text);
    // Any line can occur inside a scenario's code or a manifest's ConfigMap, but there it is indented or quoted.
    let starts_a_line = |start: &&str| text.lines().any(|line| line.starts_with(start));
    let is_template =
        text.contains("{{") && [".Values", ".Release", "include \""].iter().any(|name| text.contains(name));
    let found = BY_LINE_START.iter().find(|(starts, _)| starts.iter().any(starts_a_line));
    found.map(|(_, kind)| *kind).or(is_template.then_some("file-is-helm"))
}
