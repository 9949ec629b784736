//! Relates a converted document to the YAML that it came from.

use netsplit_scenario::{Problem, ProblemMessage, Problems, Scenario, json, monitoring};
use serde_json::Value;

use crate::catalog::declarations::catalog;
use crate::catalog::files::OWN_FIELDS;
use crate::catalog::manifest::rule_files::{self, CONFIG_MAP, PROMETHEUS_RULE};
use crate::catalog::manifest::yaml::{self, Node, Shape};
use crate::i18n::text::translate;

/// The path of a rule file's groups in the converted document.
const GROUPS: &str = "monitoring.groups";
/// The units of a duration in Prometheus, in the order in which they must appear.
const PROMETHEUS_UNITS: [&str; 7] = ["y", "w", "d", "h", "m", "s", "ms"];

/// The nodes that a converted document was made from. Each has its path in the document and its path in the file.
fn origins(documents: &[Node]) -> Vec<(&Node, String, String)> {
    let has_any = |document, fields: &[&str]| fields.iter().any(|field| child(document, field).is_some());
    if let [scenario] = documents
        && !has_any(scenario, &["apiVersion", "kind"])
        && (has_any(scenario, &OWN_FIELDS) || !has_any(scenario, &["groups", "items"]))
    {
        return vec![(scenario, String::new(), String::new())];
    }
    let mut origins = Vec::new();
    for document in documents {
        let objects: Vec<(&Node, String)> = match child(document, "items") {
            Some(list) => list.children.iter().zip((0..).map(|index| format!("items[{index}]."))).collect(),
            None => vec![(document, String::new())],
        };
        for (object, prefix) in objects {
            for (groups, path) in rule_groups(object) {
                for (index, group) in groups.children.iter().enumerate() {
                    origins.push((
                        group,
                        format!("{GROUPS}[{}]", origins.len()),
                        format!("{prefix}{path}[{index}]"),
                    ));
                }
                if !matches!(groups.shape, Shape::List | Shape::Null) {
                    origins.push((groups, GROUPS.to_owned(), format!("{prefix}{path}")));
                }
            }
        }
    }
    origins
}

/// Returns the field `groups` of each rule file in an object, with its path.
fn rule_groups(object: &Node) -> Vec<(&Node, String)> {
    let files = match child(object, "kind").map(|kind| kind.text.as_str()) {
        Some(PROMETHEUS_RULE) => {
            child(object, "spec").map(|spec| (spec, "spec.".to_owned())).into_iter().collect()
        }
        Some(CONFIG_MAP) => {
            let values = child(object, "data").into_iter().flat_map(|data| &data.children);
            values.map(|file| (file, format!("data[\"{}\"].", file.key))).collect()
        }
        _ => vec![(object, String::new())],
    };
    files.into_iter().filter_map(|(file, path)| Some((child(file, "groups")?, path + "groups"))).collect()
}

/// Parses the file, including the rule files in its ConfigMaps.
fn parse(source: &str) -> Vec<Node> {
    fn shift(node: &mut Node, place: &dyn Fn(usize) -> usize) {
        node.line = place(node.line);
        node.children.iter_mut().for_each(|child| shift(child, place));
    }
    fn unpack(object: &mut Node, lines: &[&str]) {
        let is_config_map = child(object, "kind").is_some_and(|kind| kind.text == CONFIG_MAP);
        for field in &mut object.children {
            for value in &mut field.children {
                if field.key == "items" {
                    unpack(value, lines);
                } else if is_config_map
                    && field.key == "data"
                    && let Some(mut file) = rule_files::parse(&value.text)
                {
                    // Only a literal block keeps the lines of its text, starting below its key.
                    let key_line = lines.get(value.line - 1);
                    let is_block = key_line
                        .is_some_and(|line| line.trim_end().trim_end_matches(['-', '+']).ends_with('|'));
                    shift(&mut file, &|line| value.line + if is_block { line } else { 0 });
                    (value.shape, value.children) = (file.shape, file.children);
                }
            }
        }
    }
    let (mut documents, lines) = (yaml::parse(source).unwrap_or_default(), Vec::from_iter(source.lines()));
    documents.iter_mut().for_each(|document| unpack(document, &lines));
    documents
}

fn child<'a>(node: &'a Node, step: &str) -> Option<&'a Node> {
    match node.shape {
        Shape::List => node.children.get(step.parse::<usize>().ok()?),
        _ => node.children.iter().find(|child| child.key == step),
    }
}

/// Splits a path such as `faults[2].node` or `["min.insync.replicas"]` into its first key or index and the rest.
fn first_step(path: &str) -> Option<(&str, &str)> {
    let path = path.trim_start_matches('.');
    match (path.strip_prefix("[\""), path.strip_prefix('[')) {
        (Some(quoted), _) => quoted.split_once("\"]"),
        (_, Some(index)) => index.split_once(']'),
        _ => (!path.is_empty()).then(|| path.split_at(path.find(['.', '[']).unwrap_or(path.len()))),
    }
}

/// Follows a path as far as it exists. Returns the last node, and the rest of the path.
fn descend<'a, 'p>(node: &'a Node, path: &'p str) -> (&'a Node, &'p str) {
    let next = first_step(path).and_then(|(step, rest)| Some((child(node, step)?, rest)));
    next.map_or((node, path), |(child, rest)| descend(child, rest))
}

fn value_at<'a>(value: &'a mut Value, path: &str) -> Option<&'a mut Value> {
    let Some((step, rest)) = first_step(path) else { return Some(value) };
    let child =
        if value.is_array() { value.get_mut(step.parse::<usize>().ok()?) } else { value.get_mut(step) };
    value_at(child?, rest)
}

/// Reads the scenario in `converted`, which [`to_json`](super::to_json) has returned for `source`.
///
/// Unlike [`netsplit_scenario::read`], it takes an unquoted value such as `2024` as text where text is expected, and
/// refuses the durations in a rule file that Prometheus would refuse.
///
/// # Errors
/// Returns every problem, with its path in the converted document.
pub fn read(source: &str, converted: &str) -> Result<Scenario, Problems> {
    let mut result = netsplit_scenario::read(converted, catalog());
    let is_rule_file = |scenario: &Scenario| scenario.system.algorithm == monitoring::SYSTEM;
    if source == converted || result.as_ref().is_ok_and(|scenario| !is_rule_file(scenario)) {
        return result;
    }
    let Ok(mut document) = json::parse(converted) else { return result };
    let documents = parse(source);
    let origins = origins(&documents);
    if let [(root, path, _)] = &origins[..]
        && path.is_empty()
    {
        // The whole file is the scenario. Validate it again for as long as restoring text changes it.
        while let Err(problems) = &result {
            let has_changed = restore_text(&mut document, root, problems);
            if !has_changed {
                break;
            }
            result = netsplit_scenario::validate(document.clone(), catalog());
        }
        return result;
    }
    let mut durations: Vec<Problem> =
        origins.iter().flat_map(|(group, path, _)| invalid_durations(group, path)).collect();
    if durations.is_empty() {
        return result;
    }
    let mut problems = result.err().unwrap_or_default();
    problems.list.retain(|problem| durations.iter().all(|other| other.path != problem.path));
    problems.list.append(&mut durations);
    Err(problems)
}

/// Replaces each number or Boolean that should have been a string with its text. Returns whether there was one.
fn restore_text(document: &mut Value, root: &Node, problems: &Problems) -> bool {
    let mut has_changed = false;
    for problem in problems.list.iter().filter(|problem| problem.accepted == "a string") {
        if let (node, "") = descend(root, &problem.path)
            && let Some(value @ (Value::Number(_) | Value::Bool(_))) = value_at(document, &problem.path)
        {
            *value = node.text.clone().into();
            has_changed = true;
        }
    }
    has_changed
}

/// Checks the durations of a rule group, because a scenario accepts more spellings than Prometheus does.
fn invalid_durations(group: &Node, path: &str) -> Vec<Problem> {
    let rules = 0..child(group, "rules").map_or(0, |rules| rules.children.len());
    let fields =
        rules.flat_map(|index| ["for", "keep_firing_for"].map(|field| format!("rules[{index}].{field}")));
    let check = |field: String| {
        let (node, "") = descend(group, &field) else { return None };
        (node.shape == Shape::Scalar && !is_prometheus_duration(&node.text)).then(|| {
            let reason = translate("file-rule-duration", &[("value", node.text.chars().take(40).collect())]);
            Problem::new("syntax", format!("{path}.{field}"), ProblemMessage::verbatim(&reason), "")
        })
    };
    fields.chain(["interval", "query_offset"].map(str::to_owned)).filter_map(check).collect()
}

/// See `ParseDuration` in Prometheus's `common/model/time.go`.
fn is_prometheus_duration(text: &str) -> bool {
    let is_digit = |c: char| c.is_ascii_digit();
    let mut allowed = PROMETHEUS_UNITS.iter();
    let mut units = text.split(is_digit).filter(|unit| !unit.is_empty());
    // `any` consumes the allowed units up to each match, so a unit that is repeated or out of order fails.
    matches!(text, "" | "0")
        || text.starts_with(is_digit)
            && !text.ends_with(is_digit)
            && units.all(|unit| allowed.any(|next| *next == unit))
}

/// Returns the line in a scenario's `source` that has the field at `path`, or else as much of that path as it can.
pub(crate) fn line_of(source: &str, path: &str) -> usize {
    let documents = yaml::parse(source).unwrap_or_default();
    documents.first().map_or(1, |document| descend(document, path).0.line)
}

/// Replaces each problem's path with its line and its path in `source`, and sorts the problems by line.
pub(crate) fn locate(source: &str, problems: &mut Problems) {
    let documents = parse(source);
    let origins = origins(&documents);
    let position = |problem: &Problem| {
        let (node, path, prefix) = origins.iter().find_map(|(node, origin, prefix)| {
            Some((node, problem.path.strip_prefix(origin.as_str())?, prefix))
        })?;
        let (node, rest) = descend(node, path);
        // A value such as `system: raft` is short for a map, whose fields the file does not have.
        let known = if node.shape == Shape::Scalar { &path[..path.len() - rest.len()] } else { path };
        (!prefix.is_empty() || rest.len() < path.len()).then(|| (node.line, format!("{prefix}{known}")))
    };
    let mut located = std::collections::BTreeMap::new();
    for (index, mut problem) in problems.list.drain(..).enumerate() {
        let location = position(&problem);
        if let Some((line, path)) = &location {
            problem.path = format!("{}: {path}", translate("manifest-line", &[("line", line.to_string())]));
        }
        located.insert((location.map(|(line, _)| line), index), problem);
    }
    problems.list.extend(located.into_values());
}
