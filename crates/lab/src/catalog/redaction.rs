//! Removes from a document what its run does not need, before it goes into a link, an export or a report.
//!
//! Only the files that a user pasted into the document are affected. Their reader decides what stays.

use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::initial_manifest::FIELD;
use netsplit_scenario::{Scenario, from_value, to_value};
use serde_json::Value;

use super::manifest::Redactor;

/// Returns the JSON of a scenario as other people may see it. It gives the same run.
pub fn shared_document(scenario: &Scenario) -> Value {
    redact(to_value(scenario))
}

/// Like [`shared_document`], but returns a scenario.
pub fn shared_scenario(scenario: &Scenario) -> Scenario {
    from_value(&shared_document(scenario)).unwrap_or_default()
}

/// Redacts every system and action in `documents`, at any depth, so also those of branches and lessons. Equal values get
/// equal placeholders, which are numbered in the order of the JSON.
pub fn redact(mut documents: Value) -> Value {
    let mut texts = Vec::new();
    collect_files(&mut documents, "", &mut texts);
    if !texts.is_empty() {
        on_demand!(part::MANIFEST, {
            let mut redactor = Redactor::default();
            texts.into_iter().for_each(|text| *text = redactor.redact(text));
        });
    }
    documents
}

/// `owner` is the name of the field that `value` is in.
fn collect_files<'a>(value: &'a mut Value, owner: &str, texts: &mut Vec<&'a mut String>) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| collect_files(item, owner, texts)),
        Value::Object(fields) => {
            for (name, field) in fields {
                if name != FIELD || !matches!(owner, "system" | "actions") {
                    collect_files(field, name, texts);
                } else if let Value::String(text) = field {
                    texts.push(text);
                }
            }
        }
        _ => {}
    }
}
