//! Finds the Prometheus rule files that a ConfigMap holds as text.

use super::yaml::{self, Node, Shape};

/// The Prometheus Operator's kind of object, whose `spec` is a rule file.
pub(crate) const PROMETHEUS_RULE: &str = "PrometheusRule";
pub(crate) const CONFIG_MAP: &str = "ConfigMap";

/// Parses a value of a ConfigMap's `data`, if it is a rule file. Its lines are counted from the start of `text`.
pub(crate) fn parse(text: &str) -> Option<Node> {
    // Most values are not YAML, and some are large.
    if !text.contains("groups") || !text.contains("expr") {
        return None;
    }
    // Grafana's provisioned alerts have `groups` too, but also an `apiVersion`.
    let has_only_groups = |file: &Node| matches!(&file.children[..], [groups] if groups.key == "groups" && groups.shape == Shape::List);
    yaml::parse(text).ok()?.into_iter().next().filter(has_only_groups)
}

/// Returns whether an object of this kind has alerting or recording rules.
pub(super) fn has_rules(kind: &str, object: &Node) -> bool {
    let mut values =
        object.children.iter().filter(|field| field.key == "data").flat_map(|data| &data.children);
    kind == PROMETHEUS_RULE || kind == CONFIG_MAP && values.any(|value| parse(&value.text).is_some())
}
