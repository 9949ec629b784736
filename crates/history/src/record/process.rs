//! Who did something: most histories number their processes, some name them.

use std::collections::BTreeMap;
use std::fmt;

use serde_json::json;

use super::value::Value;

/// Names have numbers from here on.
pub(super) const FIRST_NAMED: u64 = 1 << 63;
/// Names that are remembered.
const REMEMBERED: usize = 100_000;

/// A process as a record calls it. A number that is written as a text is that number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Process {
    /// Below [`FIRST_NAMED`].
    Number(u64),
    Name(String),
}

impl Process {
    /// Of a record's field.
    pub(super) fn of(value: Option<&Value>) -> Result<Self, String> {
        // "07" is a name like any other.
        let same = |number: &u64, text: &str| *number < FIRST_NAMED && number.to_string() == text;
        let number = |text: &str| text.parse().ok().filter(|number| same(number, text)).map(Self::Number);
        match value {
            Some(Value::Whole(number)) => Ok(Self::Number(u64::from(*number))),
            Some(Value::Number(text)) if text.parse::<u64>().is_err() => {
                Err(format!("process is {text}; a whole number from 0 on, or a name, is needed"))
            }
            Some(Value::Number(text)) => Ok(number(text).unwrap_or_else(|| Self::Name(text.clone()))),
            Some(value @ (Value::Text(_) | Value::Keyword(_))) => {
                let name = value.name().unwrap_or_default();
                Ok(number(name).unwrap_or_else(|| Self::Name(name.to_owned())))
            }
            Some(other) => Err(format!("process is {}; a whole number or a name is needed", other.text())),
            None => Err("there is no process".to_owned()),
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

/// The numbers by which the checker knows processes: their own, or one made of the name, so that a name for each of many
/// requests costs no memory.
#[derive(Default)]
pub(super) struct Processes {
    /// The first names that came, by number.
    names: BTreeMap<u64, String>,
}

impl Processes {
    /// The number of a process.
    pub(super) fn number(&mut self, process: &Process) -> u64 {
        match process {
            Process::Number(number) => *number,
            Process::Name(name) => {
                let number = number(name);
                if self.names.len() < REMEMBERED {
                    self.names.entry(number).or_insert_with(|| name.clone());
                }
                number
            }
        }
    }

    /// Whether somebody of this name is known.
    pub(super) fn knows(&self, name: &str) -> bool {
        self.names.contains_key(&number(name))
    }

    /// What the history calls the process of this number.
    pub(super) fn name(&self, number: u64) -> String {
        match self.names.get(&number) {
            Some(name) => name.clone(),
            None if number < FIRST_NAMED => number.to_string(),
            None => format!("#{number:x} (its name is forgotten)"),
        }
    }

    /// The same for JSON: a number, or a text.
    pub(super) fn json(&self, number: u64) -> serde_json::Value {
        let name = self.name(number);
        match name.parse::<u64>() {
            Ok(number) if number.to_string() == name => json!(number),
            _ => json!(name),
        }
    }
}

/// The number of a name (FNV-1a).
fn number(name: &str) -> u64 {
    let step = |word: u64, byte: u8| (word ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    FIRST_NAMED | name.bytes().fold(0xcbf2_9ce4_8422_2325, step)
}
