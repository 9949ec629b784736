//! Converts YAML nodes to JSON values, with the types of YAML 1.2's core schema.

use serde_json::Value;

use crate::catalog::manifest::yaml::{Node, Shape};

/// The maps whose values are always text in Prometheus, so that `version: 1.10` keeps its zero.
const TEXT_MAPS: [&str; 2] = ["labels", "annotations"];

pub(super) fn from_yaml(node: &Node) -> Value {
    convert(node, false)
}

/// Returns the first entry that the conversion would silently lose, and the id of the message that says why.
pub(super) fn find_lost_entry(node: &Node) -> Option<(&Node, &'static str)> {
    node.children.iter().find_map(|child| match child.shape {
        _ if child.repeats_key => Some((child, "file-repeated-key")),
        // In `{seed:2}` or `{seed=2}`, the whole entry is a key.
        Shape::Null if child.key.contains([':', '=', ' ']) => Some((child, "file-key-without-value")),
        _ => find_lost_entry(child),
    })
}

fn convert(node: &Node, is_text: bool) -> Value {
    match node.shape {
        Shape::Null => Value::Null,
        Shape::Scalar if !node.is_quoted && !is_text => {
            typed(&node.text).unwrap_or_else(|| node.text.clone().into())
        }
        Shape::Scalar => node.text.clone().into(),
        Shape::List => node.children.iter().map(from_yaml).collect(),
        Shape::Map => {
            let is_text = TEXT_MAPS.contains(&node.key.as_str());
            // An empty value, such as `faults:` above entries that are commented out, means the default.
            let entries = node.children.iter().filter(|child| child.shape != Shape::Null);
            Value::Object(entries.map(|child| (child.key.clone(), convert(child, is_text))).collect())
        }
    }
}

fn typed(text: &str) -> Option<Value> {
    match text {
        "true" | "True" | "TRUE" => Some(true.into()),
        "false" | "False" | "FALSE" => Some(false.into()),
        _ => (text.parse::<i64>().map(Value::from).ok()).or_else(|| {
            netsplit_scenario::json::parse_number(text).filter(|n| n.is_finite()).map(Value::from)
        }),
    }
}
