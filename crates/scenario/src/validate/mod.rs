//! From text or JSON to a [`Scenario`], or to everything that is wrong with it, each with its path and with what
//! would be accepted. Whatever the input, this neither panics nor takes more than memory in proportion to it.

mod catalogue;
mod lesson;
mod document;
mod problem;
#[path = "message.rs"]
mod sentence;
mod settings;
mod shorthand;
mod syntax;
mod timeline;
#[path = "validator.rs"]
mod walk;

pub use catalogue::catalogue_problems;
pub use problem::{Problem, Problems};
pub use sentence::{Sentence, WHAT};
pub use walk::nearest;

use crate::catalogue::Catalogue;
use crate::{Scenario, from_value, json, limits, migrate};
use serde_json::Value;

/// Reads a scenario from its JSON text.
pub fn read(text: &str, catalogue: &Catalogue) -> Result<Scenario, Problems> {
    if text.len() > limits::DOCUMENT_BYTES {
        let accepted = format!("at most {} bytes", limits::DOCUMENT_BYTES);
        let message = Sentence::new("problem-bytes", &[("size", &text.len().to_string())]);
        return Err(Problems::one(Problem::new("too_large", "", message, accepted)));
    }
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    match json::parse(text) {
        Ok(value) => validate(value, catalogue),
        Err(error) if json::too_deep(&error) => Err(Problems::one(too_deep())),
        Err(error) => Err(Problems::one(syntax::problem(text, &error))),
    }
}

/// Reads a scenario from JSON. Shorthands and product names are replaced by their canonical form.
pub fn validate(document: Value, catalogue: &Catalogue) -> Result<Scenario, Problems> {
    if !depth_within(&document, limits::DEPTH) {
        return Err(Problems::one(too_deep()));
    }
    if !document.is_object() {
        let problem = Problem::new("wrong_type", "", "problem-no-object", "{\"version\": 1, \"system\": …}");
        return Err(Problems::one(problem));
    }
    let mut document = migrate::migrate(document).map_err(Problems::one)?;
    let mut walk = walk::Walk::new(catalogue);
    walk.expand_shorthands(&mut document);
    walk.document(&document);
    if !walk.problems.is_empty() {
        return Err(walk.problems);
    }
    // The walk has seen everything that reading could object to; should it have missed something, this says so.
    from_value(&document).map_err(|error| {
        Problems::one(Problem::new("wrong_type", "", Sentence::other(&error.to_string()), ""))
    })
}

fn too_deep() -> Problem {
    let accepted = format!("at most {} levels", limits::DEPTH);
    Problem::new("too_deep", "", "problem-deep", accepted)
}

fn depth_within(value: &Value, levels: usize) -> bool {
    match value {
        Value::Array(list) => levels > 0 && list.iter().all(|value| depth_within(value, levels - 1)),
        Value::Object(map) => levels > 0 && map.values().all(|value| depth_within(value, levels - 1)),
        _ => true,
    }
}
