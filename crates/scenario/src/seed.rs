//! The random seed, which determines every random choice in a run.

use crate::record::{Field, ReadError, impl_serde};
use serde_json::Value;
use std::fmt;

/// The exclusive upper bound on numeric seeds. JavaScript cannot represent all larger integers exactly.
pub(crate) const NUMBER_LIMIT: u64 = 1 << 53;

/// A seed in the form that the document's author wrote it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Seed {
    /// An integer below 2^53.
    Number(u64),
    /// Any string.
    Text(String),
}

impl Seed {
    /// Returns the 64-bit seed for the engine.
    ///
    /// A number is used as is, and so is a string of decimal digits that fits in 64 bits. This makes `7` and
    /// `"7"` equivalent, and allows seeds of 2^53 and above. Any other string is hashed with [`fnv1a`].
    pub fn value(&self) -> u64 {
        match self {
            Self::Number(number) => *number,
            Self::Text(text) => {
                let all_digits = !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
                match text.parse::<u64>() {
                    Ok(number) if all_digits => number,
                    _ => fnv1a(text.as_bytes()),
                }
            }
        }
    }

    /// Creates a seed with the given value: a number if it is below [`NUMBER_LIMIT`], or else a string of
    /// digits.
    pub fn from_value(value: u64) -> Self {
        if value < NUMBER_LIMIT { Self::Number(value) } else { Self::Text(value.to_string()) }
    }

    /// Creates a seed from user input: a number if that preserves the text exactly, or else a string.
    pub fn from_text(text: &str) -> Self {
        match text.parse::<u64>() {
            Ok(number) if number < NUMBER_LIMIT && number.to_string() == text => Self::Number(number),
            _ => Self::Text(text.to_owned()),
        }
    }
}

impl Field for Seed {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        *self = match (value.as_u64(), value.as_str()) {
            (Some(number), _) => Self::Number(number),
            (_, Some(text)) => Self::Text(text.to_owned()),
            _ => return Err(ReadError::TYPE),
        };
        Ok(())
    }

    fn write(&mut self) -> Value {
        match self {
            Self::Number(number) => Value::from(*number),
            Self::Text(text) => Value::String(text.clone()),
        }
    }
}

impl_serde!(Seed);

impl Default for Seed {
    fn default() -> Self {
        crate::migrate::v1::SEED
    }
}

impl fmt::Display for Seed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => number.fmt(f),
            Self::Text(text) => f.write_str(text),
        }
    }
}

/// Computes the 64-bit FNV-1a hash.
pub fn fnv1a(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0000_0100_0000_01b3)
    })
}
