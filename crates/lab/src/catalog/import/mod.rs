//! Converts the files that people already have into scenarios.
//!
//! A scenario in YAML becomes the same scenario in JSON, a Kubernetes manifest becomes a cluster, and a Prometheus rule
//! file becomes a monitored application. `other_kinds` names the files that cannot be converted, and `source`
//! relates the converted document to the lines of its file.

mod comments;
mod other_kinds;
mod rules;
mod source;
mod values;

use std::fmt;

use netsplit_scenario::{Scenario, json, limits};
use serde_json::Value;

pub(crate) use self::comments::Comments;
pub use self::source::read;
pub(crate) use self::source::{line_of, locate};
pub(crate) use self::values::{to_commented_yaml, to_yaml};
use super::defaults::default_scenario;
use super::files::{OWN_FIELDS, has_known_yaml_field, is_scorecard, needs_import};
use super::manifest::{Manifest, Note, yaml};
use crate::i18n::text::translate;

/// The reason why a file cannot be converted, in the user's language. It has one line for each error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportError(String);

impl ImportError {
    fn new(message_id: &str) -> Self {
        Self(translate(message_id, &[]))
    }
}

impl From<Note> for ImportError {
    fn from(note: Note) -> Self {
        Self(note.to_string())
    }
}

impl fmt::Display for ImportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for ImportError {}

/// Returns the JSON document for a file's text, ready for [`netsplit_scenario::read`]. A scenario in JSON
/// is returned unchanged, even if it has errors. `title` becomes the title of a manifest's or a rule file's run.
///
/// # Errors
/// The file is of a kind that netsplit does not run, or its YAML or its manifest is invalid.
pub fn to_json(text: &str, title: &str) -> Result<String, ImportError> {
    if !needs_import(text) || text.trim().is_empty() {
        return Ok(text.to_owned());
    }
    if text.len() > limits::DOCUMENT_BYTES {
        return Err(ImportError::new("file-too-large"));
    }
    let documents = match parse(text) {
        Ok(documents) => documents,
        Err(syntax_error) => {
            return match (other_kinds::of_text(text), syntax_error) {
                (Some(message_id), _) => Err(ImportError::new(message_id)),
                (None, SyntaxError::Json) => Ok(text.to_owned()),
                (None, SyntaxError::Yaml(note)) if has_known_yaml_field(text) => Err(note.into()),
                (None, SyntaxError::Yaml(_)) => Err(ImportError::new("file-unknown-kind")),
            };
        }
    };
    if !documents.iter().any(is_netsplit_document) {
        if let Some(groups) = rules::groups(&documents) {
            if documents.iter().any(other_kinds::is_grafana_alerting) {
                return Err(ImportError::new("file-is-grafana-alerting"));
            } else if let Some(name) = other_kinds::loki_rule(&groups) {
                return Err(ImportError(translate("file-is-loki-rules", &[("name", name.to_owned())])));
            }
            return Ok(rules::monitored_application(groups, title));
        }
        if documents.iter().any(is_kubernetes_object) {
            return Ok(cluster(text, title)?.to_json());
        }
        let kind = documents.first().and_then(other_kinds::of_document);
        if let Some(message_id) = kind.or_else(|| other_kinds::of_text(text)) {
            return Err(ImportError::new(message_id));
        }
    }
    // If this is no scenario either, validation says which field is missing or misspelled.
    match &documents[..] {
        [] => Err(ImportError::new("file-empty")),
        [document] => Ok(json::compact(document)),
        _ => Err(ImportError::new("file-several-documents")),
    }
}

/// Parses one document in JSON or YAML, and converts no other kind of file. Returns `None` for broken JSON, which [`read`]
/// explains.
pub(crate) fn parse_document(text: &str) -> Result<Option<Value>, Note> {
    let refusal = |message_id| Note { line: 1, text: translate(message_id, &[]) };
    match parse(text) {
        Ok(documents) if documents.len() > 1 => Err(refusal("file-several-documents")),
        Ok(mut documents) => documents.pop().map(Some).ok_or_else(|| refusal("figure-empty")),
        Err(SyntaxError::Json) => Ok(None),
        Err(_) if !text.contains(": ") || text.trim_start().starts_with("- ") => Err(refusal("figure-empty")),
        Err(SyntaxError::Yaml(note)) => Err(note),
    }
}

/// Returns whether the text is meant to be a Kubernetes manifest, although it may have errors or no workload.
pub fn is_manifest(text: &str) -> bool {
    match parse(text) {
        Ok(documents) => documents.iter().any(is_kubernetes_object) && rules::groups(&documents).is_none(),
        Err(_) => text.lines().any(|line| line.starts_with("apiVersion:")),
    }
}

enum SyntaxError {
    /// The reader of scenarios explains these.
    Json,
    Yaml(Note),
}

/// Parses one JSON value, or any number of YAML documents.
fn parse(text: &str) -> Result<Vec<Value>, SyntaxError> {
    // JSON is also YAML, but YAML would accept some mistakes in it, such as a missing quote, and change the meaning.
    let is_json = text.trim_start().starts_with(['{', '[', '/']) && !text.trim_start().starts_with("{{");
    if is_json {
        // `kubectl` and Prometheus also read what only looks like JSON, and `kubectl` reads several objects in a row.
        let is_foreign = |document: &Value| {
            is_kubernetes_object(document)
                || document.get("groups").is_some() && !is_netsplit_document(document)
        };
        let is_scenario =
            |all: &[Value]| matches!(all, [only] if is_netsplit_document(only)) && is_flow_style(text);
        let as_yaml = || {
            parse_yaml(text)
                .ok()
                .filter(|all| is_scenario(all) || !all.is_empty() && all.iter().all(is_foreign))
        };
        return json::parse(text)
            .ok()
            .map(|document| vec![document])
            .or_else(as_yaml)
            .ok_or(SyntaxError::Json);
    }
    parse_yaml(text)
}

/// Tells YAML's flow style from broken JSON: the first key has no quotes, and every key has a value.
fn is_flow_style(text: &str) -> bool {
    // Without a space, `seed:2` is a key with no value, which would be dropped.
    fn has_values(node: &yaml::Node) -> bool {
        node.shape != yaml::Shape::Null && node.children.iter().all(has_values)
    }
    let first_entry = text.trim_start().strip_prefix('{').and_then(|entries| entries.split_once(':'));
    first_entry.is_some_and(|(key, _)| key.trim().chars().all(char::is_alphabetic))
        && yaml::parse(text).is_ok_and(|documents| documents.iter().all(has_values))
}

fn parse_yaml(text: &str) -> Result<Vec<Value>, SyntaxError> {
    let convert = |node: &yaml::Node| {
        let mut document = values::from_yaml(node);
        // An empty value is left out, but this one is all that marks a rule file without rules.
        if matches!(&node.children[..], [groups] if groups.key == "groups" && groups.shape == yaml::Shape::Null)
        {
            document["groups"] = Value::Null;
        }
        // Only `kubectl` accepts a repeated key. A second `faults` or `groups` would silently replace the first.
        if !is_kubernetes_object(&document)
            && let Some((entry, message_id)) = values::find_lost_entry(node)
        {
            let text = translate(message_id, &[("name", entry.key.clone())]);
            return Err(SyntaxError::Yaml(Note { line: entry.line, text }));
        }
        Ok(document)
    };
    match &yaml::parse(text) {
        Ok(documents) => documents.iter().map(convert).collect(),
        // This is JSON with other text around it, such as an answer from a chat.
        Err(_) if text.contains("\"system") && !has_known_yaml_field(text) => Err(SyntaxError::Json),
        Err(note) => Err(SyntaxError::Yaml(note.clone())),
    }
}

fn is_netsplit_document(document: &Value) -> bool {
    let is_scenario = OWN_FIELDS.iter().any(|field| document.get(field).is_some());
    !is_kubernetes_object(document) && (is_scenario || is_scorecard(document))
}

fn is_kubernetes_object(document: &Value) -> bool {
    let has_contents = ["metadata", "spec", "items"].iter().any(|field| document.get(field).is_some());
    let has_type = ["apiVersion", "kind"].iter().any(|field| document.get(field).is_some());
    has_type && has_contents && document["kind"] != "Kustomization"
}

fn cluster(text: &str, title: &str) -> Result<Scenario, ImportError> {
    // Opening the run would find the same errors, but report them under a field that the user did not write.
    let manifest = Manifest::parse_initial(text)
        .map_err(|errors| ImportError(errors.iter().map(Note::to_string).collect::<Vec<_>>().join("\n")))?;
    let mut scenario = default_scenario("operations", "kubernetes");
    scenario.title = title.to_owned();
    scenario.system.manifest = Some(text.to_owned());
    manifest.add_workers(&mut scenario.system);
    Ok(scenario)
}
