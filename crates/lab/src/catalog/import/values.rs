//! Converts between YAML and JSON values, with the types of YAML 1.2's core schema.

use netsplit_scenario::json;
use serde_json::Value;

use super::comments::{Comments, Position};
use crate::catalog::manifest::yaml::{Node, Shape};

/// The maps whose values are always text in Prometheus, so that `version: 1.10` keeps its zero.
const TEXT_MAPS: [&str; 2] = ["labels", "annotations"];

/// A list or a map is written on one line if it is at most this long.
const MAX_INLINE_LENGTH: usize = 80;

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
        _ => {
            (text.parse::<i64>().map(Value::from).ok()).or_else(|| json::parse_number(text).map(Value::from))
        }
    }
}

/// Writes a document as people would, with each short list or map on one line.
pub(crate) fn to_yaml(document: &Value) -> String {
    to_commented_yaml(document, Comments::default())
}

/// Like [`to_yaml`], but with comments. A list or a map that has one inside gets a line for each entry.
pub(crate) fn to_commented_yaml(document: &Value, mut comments: Comments) -> String {
    comments.fit_to(document);
    let all = comments.at(&[], Position::Above).chain(lines(document, &[], &comments));
    all.chain(comments.at(&[], Position::Below)).map(|line| line + "\n").collect()
}

/// Writes the entries of the list or the map at `path`.
fn lines(value: &Value, path: &[String], comments: &Comments) -> Vec<String> {
    let entries: Vec<(String, &Value)> = match value {
        Value::Object(fields) => fields.iter().map(|(name, value)| (name.clone(), value)).collect(),
        Value::Array(items) => {
            items.iter().enumerate().map(|(index, item)| (index.to_string(), item)).collect()
        }
        _ => Vec::new(),
    };
    let mut all = Vec::new();
    for (step, child) in entries {
        let lead = if value.is_array() { "-".to_owned() } else { scalar(&step) + ":" };
        let (path, text) = ([path, &[step]].concat(), inline(child));
        let is_long = text.len() > MAX_INLINE_LENGTH && (child.is_object() || child.is_array());
        let is_block = is_long || comments.has_any_within(&path);
        let mut nested = if is_block { lines(child, &path, comments) } else { Vec::new() }.into_iter();
        let mut first_line = vec![lead];
        if !is_block {
            first_line.push(text);
        } else if value.is_array() {
            first_line.extend(nested.next());
        }
        first_line.extend(comments.at(&path, Position::Beside));
        all.extend(comments.at(&path, Position::Above));
        all.push(first_line.join(" "));
        all.extend(nested.map(|line| format!("  {line}")));
    }
    all
}

fn inline(value: &Value) -> String {
    let field = |(name, value): (&String, &Value)| format!("{}: {}", scalar(name), inline(value));
    match value {
        Value::Object(fields) => format!("{{{}}}", Vec::from_iter(fields.iter().map(field)).join(", ")),
        Value::Array(items) => format!("[{}]", Vec::from_iter(items.iter().map(inline)).join(", ")),
        Value::String(text) => scalar(text),
        _ => json::compact(value),
    }
}

/// Quotes a text unless it would be read back unchanged.
fn scalar(text: &str) -> String {
    let is_plain = text.starts_with(char::is_alphanumeric)
        && text.chars().all(|letter| letter.is_alphanumeric() || " -_./'".contains(letter))
        && !text.ends_with([' ', '-'])
        && typed(text).is_none()
        && !text.eq_ignore_ascii_case("null");
    if is_plain { text.to_owned() } else { json::compact(&text.into()) }
}
