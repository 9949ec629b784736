//! Hints: likely explanations for a surprising verdict.
//!
//! Many violations come from a mistake in how the history was recorded, such as logs that were concatenated
//! without sorting. This module has the hints that several models share. Each model adds its own.

use std::fmt::Write as _;

use serde_json::json;

use crate::parse::{Value, parse_json};
use crate::record::TimeOrder;

/// Why a history without observations is undecided.
pub(crate) const NOTHING_OBSERVED: &str = "no completed operation returned a value";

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
            count => format!(" (and {count} more like it)"),
        };
        let message = format!(
            "line {} has an earlier timestamp than line {}{other_inversions}. The checker treats line order as real-time order, so if you combined several logs, sort them by time.",
            inversion.line, inversion.previous_line
        );
        Some(Self { id: "time_goes_back", line: Some(inversion.line), message })
    }

    /// The hints that apply to a history whatever its verdict. `observations` counts the operations that saw the state.
    pub(crate) fn general(time_order: &TimeOrder, observations: u64) -> Vec<Self> {
        let mut hints = Vec::from_iter(Self::time_goes_back(time_order));
        if observations == 0 {
            hints.push(Self::nothing_observed());
        }
        hints
    }

    /// No completed operation observed the state, so nothing can contradict the model.
    pub(crate) fn nothing_observed() -> Self {
        let message = format!("{NOTHING_OBSERVED}, so there was nothing to check");
        Self { id: "nothing_seen", line: None, message }
    }

    /// The read on `line` returned `observed`, while other operations use one of its [`lookalikes`].
    pub(crate) fn type_mismatch(line: u64, observed: &Value, lookalike: &Value) -> Self {
        let message = format!(
            "line {line} has {}, but other operations on this key use {}. Check the types: {} never equals {}.",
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
            "line {read_line} observed the effect of an operation that failed on line {failure_line}. The type \"fail\" means that an operation did not take effect; use \"info\" if the outcome is unknown."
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
        Value::Bool(_) => "a boolean",
        Value::SmallInt(_) | Value::Number(_) => "a number",
        Value::String(text) if text.starts_with(':') => "a keyword",
        Value::String(_) | Value::Keyword(_) => "a string",
        Value::List(_) => "a list",
        Value::Map(_) => "a map",
    }
}
