//! The client-visible value of an object, with its text and color for display.

use netsplit_sim::digest::Digest;

use netsplit_parts::names;

/// The magnitude from which numbers use scientific notation.
const SCIENTIFIC_THRESHOLD: u64 = 10_000_000;
const HUES: u64 = 6;

/// The value of an object as clients see it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    Number(i64),
    /// A register's value, or several concurrent values.
    Versions(Vec<u64>),
    Elements(Vec<u64>),
    Text(String),
}

impl Value {
    pub(crate) fn to_english(&self) -> String {
        let format_all =
            |values: &[u64]| values.iter().map(|value| names::format_value(*value)).collect::<Vec<String>>();
        match self {
            Self::Number(sum) if sum.unsigned_abs() < SCIENTIFIC_THRESHOLD => sum.to_string(),
            Self::Number(sum) => format!("{sum:.1e}"),
            Self::Versions(values) if values.is_empty() => "nothing".to_owned(),
            Self::Versions(values) => format_all(values).join(" or "),
            Self::Elements(elements) if elements.is_empty() => "empty".to_owned(),
            Self::Elements(elements) => format_all(elements).join(" "),
            Self::Text(text) if text.is_empty() => "empty".to_owned(),
            Self::Text(text) => text.clone(),
        }
    }

    /// Reduces the value to a `u64`. Equal values give the same result.
    pub(crate) fn fingerprint(&self) -> u64 {
        match self {
            Self::Number(sum) => *sum as u64,
            Self::Versions(values) if values.len() == 1 => values[0],
            Self::Versions(values) | Self::Elements(values) => {
                Digest::new().all(values.iter().copied()).end()
            }
            Self::Text(text) => Digest::new().all(text.chars().map(u64::from)).end(),
        }
    }

    /// The display hue. Equal values share a hue, and consecutive numbers differ.
    pub(crate) fn hue(&self) -> u32 {
        let index = if let Self::Number(sum) = self {
            sum.rem_euclid(HUES as i64) as u64
        } else {
            self.fingerprint() % HUES
        };
        1 + index as u32
    }
}
