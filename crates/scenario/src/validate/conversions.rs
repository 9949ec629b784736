//! Accepts a value of the wrong JSON type if its meaning is unambiguous, as that of `"3"`, `"70%"` and `"true"` is.
//!
//! Only the checks know which type each field has. So a check reports such a value as a problem that carries the
//! converted value, [`apply`] writes that into the document, and validation starts over.

use super::Problems;
use super::format::field_path;
use crate::design::SYSTEMS;
use crate::json;
use serde_json::Value;

/// The argument of a problem's message that holds the converted value, as JSON. No message shows it.
pub(super) const CONVERTED_ARG: &str = "converted";
/// The number of times that validation starts over. Each round sees up to [`crate::limits::PROBLEMS`] values.
pub(super) const MAX_ROUNDS: usize = 32;

/// Replaces each value for which a problem has a conversion. Returns whether the document has changed.
pub(super) fn apply(document: &mut Value, problems: &Problems) -> bool {
    let mut has_changed = false;
    for problem in &problems.list {
        let converted = problem.message.args.iter().find(|(name, _)| *name == CONVERTED_ARG);
        if let Some(converted) = converted.and_then(|(_, text)| json::parse(text).ok())
            && let Some(value) = find(document, "", &problem.path)
            && *value != converted
        {
            *value = converted;
            has_changed = true;
        }
    }
    has_changed
}

/// Returns the value at the path `target`, within a value whose own path is `path`.
fn find<'v>(value: &'v mut Value, path: &str, target: &str) -> Option<&'v mut Value> {
    let rest = target.strip_prefix(path)?;
    if rest.is_empty() {
        return Some(value);
    }
    match value {
        Value::Array(list) => {
            let index: usize = rest.strip_prefix('[')?.split_once(']')?.0.parse().ok()?;
            find(list.get_mut(index)?, &format!("{path}[{index}]"), target)
        }
        Value::Object(map) => map.iter_mut().find_map(|(name, value)| {
            // The parts of a design have the path `systems` even if they are written as a parameter of `system`.
            if name == "system" && value["params"].get(SYSTEMS).is_some() {
                let parts_path = field_path(path, SYSTEMS);
                if target.starts_with(&parts_path) {
                    return find(&mut value["params"][SYSTEMS], &parts_path, target);
                }
            }
            find(value, &field_path(path, name), target)
        }),
        _ => None,
    }
}
