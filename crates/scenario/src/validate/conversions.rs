//! Accepts a value of the wrong JSON type if its meaning is unambiguous, as that of `"3"`, `"70%"` and `"true"` is.
//!
//! Only the checks know which type each field has. So a check records a [`Conversion`] and continues with the converted
//! value. Code that reads a field before [`Validator::apply_conversions`] has to accept every spelling itself.

use super::format::field_path;
use super::validator::Validator;
use crate::design::SYSTEMS;
use crate::json;
use serde_json::Value;

/// A value that is to be replaced with its canonical spelling.
pub(super) struct Conversion {
    pub(super) path: String,
    written: Value,
    canonical: Value,
    /// Describes the accepted values, in case the value cannot be replaced.
    accepted: String,
}

impl Validator<'_> {
    /// Records that `written` stands for `canonical`, and returns the value to check.
    pub(super) fn convert(
        &mut self,
        path: &str,
        written: &Value,
        canonical: Option<Value>,
        accepted: &str,
    ) -> Value {
        let Some(canonical) = canonical.filter(|canonical| canonical != written) else {
            return written.clone();
        };
        let (path, written, accepted) = (path.to_owned(), written.clone(), accepted.to_owned());
        self.pending.push(Conversion { path, written, canonical: canonical.clone(), accepted });
        canonical
    }

    /// Writes the pending conversions into `value`, whose own path is `path`.
    ///
    /// A value that is not at its path has the wrong type after all. For example, a replay can inherit a parameter that
    /// has another type in the replay's algorithm.
    pub(super) fn apply_conversions(&mut self, path: &str, value: &mut Value) {
        if self.pending.is_empty() {
            return;
        }
        // A path abbreviates long names, so only the path and the written value together identify a conversion.
        let (mut replacements, mut replaced_paths) = (Value::Null, Value::Null);
        for Conversion { path, written, canonical, .. } in &self.pending {
            replacements[path][json::compact(written)] = canonical.clone();
        }
        visit_values(path, value, &mut |path, value| {
            if let Some(canonical) =
                replacements.get(path).and_then(|values| values.get(json::compact(value)))
            {
                value.clone_from(canonical);
                replaced_paths[path] = true.into();
            }
        });
        for conversion in std::mem::take(&mut self.pending) {
            if replaced_paths.get(&conversion.path).is_some() {
                self.applied.push(conversion);
            } else {
                self.report_wrong_type(&conversion.path, &conversion.written, &conversion.accepted);
            }
        }
    }
}

/// Calls `visit` with `value` and every value inside it, each with its path.
fn visit_values(path: &str, value: &mut Value, visit: &mut dyn FnMut(&str, &mut Value)) {
    visit(path, value);
    for (index, value) in value.as_array_mut().into_iter().flatten().enumerate() {
        visit_values(&format!("{path}[{index}]"), value, visit);
    }
    for (name, value) in value.as_object_mut().into_iter().flatten() {
        // The parts of a design have the path `systems`, although they are stored as a parameter of `system`.
        match path.strip_suffix("system.params") {
            Some(parent) if name == SYSTEMS => visit_values(&[parent, SYSTEMS].concat(), value, visit),
            _ => visit_values(&field_path(path, name), value, visit),
        }
    }
}

/// Converts a quoted number to the value that it would be without its quotes.
pub(super) fn quoted_number(value: &Value) -> Option<Value> {
    json::to_integer(value).map(Value::from).or_else(|| json::to_number(value).map(Value::from))
}

/// Reads a count in any spelling.
pub(super) fn to_count(value: &Value) -> Option<u64> {
    value.as_u64().or_else(|| json::to_integer(value)?.try_into().ok())
}
