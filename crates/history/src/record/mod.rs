//! The parts of a record that all models share, and the [`Collector`] trait that consumes records.
//!
//! A record is a map with Jepsen's fields:
//!
//! | field | meaning |
//! | --- | --- |
//! | `process` | The client. It has at most one operation pending at a time. |
//! | `type` | Whether this is an invocation or a completion: see [`RecordType`]. |
//! | `f` | The function that is called, such as `read`. |
//! | `key` | The object that is accessed. It is optional if there is only one. |
//! | `value` | The argument of an invocation, or the result of a completion. |
//! | `time` | An optional timestamp. It only affects hints: the order of the records defines real time. |

mod clients;
mod process;
mod symbols;

pub(crate) use clients::{Clients, TimeOrder};
pub(crate) use process::{FIRST_NAMED_ID, Process, ProcessNames};
pub(crate) use symbols::Symbols;

use crate::parse::Value;
use crate::{Options, Report};

/// Assembles records into the operations of one family of models, and checks them.
pub(crate) trait Collector {
    /// Adds the record that starts on `line`. Fails with a message for the user if the record is invalid.
    fn add_record(&mut self, record: &Value, line: u64) -> Result<(), String>;

    fn clients(&mut self) -> &mut Clients;

    /// Whether no client operation has been added.
    fn is_empty(&self) -> bool;

    /// Checks the operations. Those that are still pending have an unknown outcome.
    fn finish(self, options: &Options, line_count: u64) -> Report;
}

/// The `type` field of a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RecordType {
    /// The operation starts.
    Invoke,
    /// The operation took effect.
    Ok,
    /// The operation did not take effect.
    Fail,
    /// The outcome is unknown, as after a timeout. The operation may take effect at any later time, or never.
    Info,
}

impl RecordType {
    pub(crate) fn from_record(record: &Value) -> Result<Self, String> {
        let field = record.get("type");
        match field.and_then(Value::as_name) {
            Some("invoke") => Ok(Self::Invoke),
            Some("ok") => Ok(Self::Ok),
            Some("fail") => Ok(Self::Fail),
            Some("info") => Ok(Self::Info),
            _ => {
                let actual = field.map_or_else(|| "missing".to_owned(), Value::to_text);
                Err(format!("type is {actual}; expected invoke, ok, fail or info"))
            }
        }
    }
}

/// Returns the `f` field.
pub(crate) fn function_name(record: &Value) -> Option<&str> {
    record.get("f").and_then(Value::as_name)
}

/// Returns the canonical text of the `key` field, unless it is missing or null.
pub(crate) fn key(record: &Value) -> Option<String> {
    record.get("key").filter(|key| !key.is_null()).map(Value::to_text)
}

/// Returns the `value` field, or null if it is missing.
pub(crate) fn value(record: &Value) -> &Value {
    record.get("value").unwrap_or(&Value::Null)
}

/// Returns the `time` field if it is a number. Its unit does not matter.
pub(crate) fn time(record: &Value) -> Option<f64> {
    match record.get("time")? {
        Value::SmallInt(number) => Some(f64::from(*number)),
        Value::Number(text) => text.parse().ok(),
        _ => None,
    }
}

/// Fails if a completion names a different key than its invocation. A completion may omit the key.
pub(crate) fn check_completion_key(
    completion_key: Option<&str>,
    invocation_key: Option<&str>,
    invocation_line: u64,
) -> Result<(), String> {
    match completion_key {
        Some(key) if completion_key != invocation_key => Err(format!(
            "the key is {key}, but the key of the invocation on line {invocation_line} is {}",
            invocation_key.unwrap_or("absent")
        )),
        _ => Ok(()),
    }
}
