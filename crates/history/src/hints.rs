//! Hints: likely explanations for a surprising verdict.
//!
//! Many violations come from a mistake in how the history was recorded, such as logs that were concatenated
//! without sorting. This module has the hints that several models share. Each model adds its own.

use std::fmt::Write as _;

use serde_json::json;

use crate::parse::{Value, parse_json};
use crate::record::TimeOrder;

/// Something that the user should rule out before trusting the verdict.
pub(crate) struct Hint {
    /// A stable identifier for scripts.
    pub id: &'static str,
    /// The line of the history that prompted the hint, if there is one.
    pub line: Option<u64>,
    pub message: String,
}

impl Hint {
    /// Timestamps decrease somewhere, probably because several logs were concatenated. Returns `None` if they
    /// never do.
    pub(crate) fn time_goes_back(time_order: &TimeOrder) -> Option<Self> {
        let inversion = time_order.first_inversion?;
        let other_inversions = match time_order.inversion_count - 1 {
            0 => String::new(),
            count => format!(", and so it is in {count} more lines"),
        };
        let message = format!(
            "the time of line {} is before that of line {}{other_inversions}: the order of the lines is taken for the order of real time, so sort them by time if they are several logs",
            inversion.line, inversion.previous_line
        );
        Some(Self { id: "time_goes_back", line: Some(inversion.line), message })
    }

    /// No completed operation observed the state, so the history passes trivially.
    pub(crate) fn nothing_observed() -> Self {
        let message =
            "no operation was answered that says what was there: any order explains this".to_owned();
        Self { id: "nothing_seen", line: None, message }
    }

    /// The read on `line` returned `observed`, while other operations use one of its [`lookalikes`].
    pub(crate) fn type_mismatch(line: u64, observed: &Value, lookalike: &Value) -> Self {
        let message = format!(
            "line {line} has {} where the key's other operations have {}: {} and {} are never equal",
            observed.to_text(),
            lookalike.to_text(),
            type_name(observed),
            type_name(lookalike)
        );
        Self { id: "other_kind", line: Some(line), message }
    }

    /// A read observed a write that was recorded as `fail`. It should probably have been recorded as `info`.
    pub(crate) fn failed_write_observed(read_line: u64, failure_line: u64) -> Self {
        let message = format!(
            "what line {read_line} finds there is of an operation that failed in line {failure_line}: fail says that it did not happen; where nobody knows, it is info"
        );
        Self { id: "failed_was_seen", line: Some(failure_line), message }
    }

    pub(crate) fn to_json(&self) -> serde_json::Value {
        json!({ "id": self.id, "line": self.line, "sentence": self.message })
    }
}

/// Appends each of `candidates` to `hints`, unless a hint with the same id is already there.
pub(crate) fn extend_unique(hints: &mut Vec<Hint>, candidates: impl IntoIterator<Item = Hint>) {
    for candidate in candidates {
        if hints.iter().all(|hint| hint.id != candidate.id) {
            hints.push(candidate);
        }
    }
}

/// Appends one line per hint to a text report.
pub(crate) fn write_hints(hints: &[Hint], out: &mut String) {
    for hint in hints {
        let _ = writeln!(out, "  hint: {}", hint.message);
    }
}

/// Returns the values that look like `value` but have another type, such as `5` for `"5"`.
pub(crate) fn lookalikes(value: &Value) -> Vec<Value> {
    let Value::String(text) = value else { return vec![Value::String(value.to_text())] };
    let without_colon = text.strip_prefix(':').map(|name| Value::String(name.to_owned()));
    let unquoted = parse_json(text).ok().filter(|parsed| !matches!(parsed, Value::String(_)));
    let keyword = Value::Keyword(text.clone());
    without_colon.into_iter().chain(unquoted).chain([keyword]).collect()
}

/// Quotes a value, if necessary, so that the user can paste it into a shell command.
pub(crate) fn shell_quote(value: &str) -> String {
    if value.contains(['"', ' ', '[', '{', '#']) { format!("'{value}'") } else { value.to_owned() }
}

fn type_name(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "a truth value",
        Value::SmallInt(_) | Value::Number(_) => "a number",
        Value::String(text) if text.starts_with(':') => "a keyword",
        Value::String(_) | Value::Keyword(_) => "a text",
        Value::List(_) => "a list",
        Value::Map(_) => "a map",
    }
}
