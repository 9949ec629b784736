//! Process identifiers. Histories identify a process by a number or a name, but the checker needs a `u64` id.
//!
//! A number is its own id. A name's id is a hash of the name, so no lookup table is needed to assign it. This
//! keeps memory bounded even if a history uses a new name for every request.

use std::collections::BTreeMap;
use std::fmt;

use serde_json::json;

use crate::parse::Value;

/// The ids of named processes have the top bit set, so they never collide with numbered processes.
pub(crate) const FIRST_NAMED_ID: u64 = 1 << 63;

/// The number of names that are stored for reports. Later processes are reported by their id.
const MAX_STORED_NAMES: usize = 100_000;

/// The `process` field of a record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Process {
    /// A number below [`FIRST_NAMED_ID`]. It may have been written as a string: `"7"` is the same process as `7`.
    Number(u64),
    Name(String),
}

impl Process {
    /// Reads the field for a model that requires it.
    pub(crate) fn required(record: &Value) -> Result<Self, String> {
        Self::from_value(record.get("process").ok_or("process is missing")?)
    }

    /// Reads the field for a model that allows it to be missing or null.
    pub(crate) fn optional(record: &Value) -> Result<Option<Self>, String> {
        record.get("process").filter(|value| !value.is_null()).map(Self::from_value).transpose()
    }

    fn from_value(value: &Value) -> Result<Self, String> {
        match value {
            Value::SmallInt(number) => Ok(Self::Number(u64::from(*number))),
            Value::Number(text) if text.parse::<u64>().is_err() => {
                Err(format!("process is {text}; expected a non-negative integer or a name"))
            }
            Value::Number(text) => Ok(Self::from_text(text)),
            Value::String(_) | Value::Keyword(_) => Ok(Self::from_text(value.as_name().unwrap_or_default())),
            other => Err(format!("process is {}; expected an integer or a name", other.to_text())),
        }
    }

    fn from_text(text: &str) -> Self {
        match parse_canonical_u64(text) {
            Some(number) if number < FIRST_NAMED_ID => Self::Number(number),
            _ => Self::Name(text.to_owned()),
        }
    }
}

impl fmt::Display for Process {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Self::Number(number) => write!(f, "{number}"),
            Self::Name(name) => f.write_str(name),
        }
    }
}

/// Maps process ids back to the names that the history uses.
#[derive(Default)]
pub(crate) struct ProcessNames {
    names_by_id: BTreeMap<u64, String>,
}

impl ProcessNames {
    /// Returns the id of `process`, and stores its name if there is room.
    pub(crate) fn register(&mut self, process: &Process) -> u64 {
        match process {
            Process::Number(number) => *number,
            Process::Name(name) => {
                let id = id_for_name(name);
                if self.names_by_id.len() < MAX_STORED_NAMES {
                    self.names_by_id.entry(id).or_insert_with(|| name.clone());
                }
                id
            }
        }
    }

    pub(crate) fn contains(&self, name: &str) -> bool {
        self.names_by_id.contains_key(&id_for_name(name))
    }

    /// Returns the name or number under which a process appears in the history.
    pub(crate) fn name(&self, id: u64) -> String {
        match self.names_by_id.get(&id) {
            Some(name) => name.clone(),
            None if id < FIRST_NAMED_ID => id.to_string(),
            None => format!("#{id:x} (name not stored)"),
        }
    }

    /// Returns [`Self::name`] as a JSON number if it is numeric, and as a string otherwise.
    pub(crate) fn to_json(&self, id: u64) -> serde_json::Value {
        let name = self.name(id);
        parse_canonical_u64(&name).map_or_else(|| json!(name), |number| json!(number))
    }
}

/// Parses a number that has no sign or leading zeros. Text such as `07` is a name, not a number.
fn parse_canonical_u64(text: &str) -> Option<u64> {
    text.parse().ok().filter(|number: &u64| number.to_string() == text)
}

/// Hashes a name with 64-bit FNV-1a and sets the top bit.
fn id_for_name(name: &str) -> u64 {
    const FNV_OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
    const FNV_PRIME: u64 = 0x0100_0000_01b3;

    let hash =
        name.bytes().fold(FNV_OFFSET_BASIS, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(FNV_PRIME));
    FIRST_NAMED_ID | hash
}
