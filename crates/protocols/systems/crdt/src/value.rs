//! What one sees of an object, in words and in colour.

use netsplit_sim::digest::Digest;

use netsplit_parts::names;

/// Numbers from here on are told by their size.
const LONG: u64 = 10_000_000;
/// So many hues there are.
const HUES: u64 = 6;

/// What one sees of an object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// A sum.
    Number(i64),
    /// The value of a register, or several that have not seen each other.
    Versions(Vec<u64>),
    /// What is in a set.
    Things(Vec<u64>),
    /// A text.
    Text(String),
}

impl Value {
    /// In words.
    #[must_use]
    pub fn words(&self) -> String {
        let all =
            |values: &[u64]| values.iter().map(|value| names::format_value(*value)).collect::<Vec<String>>();
        match self {
            Self::Number(sum) if sum.unsigned_abs() < LONG => sum.to_string(),
            Self::Number(sum) => format!("{sum:.1e}"),
            Self::Versions(values) if values.is_empty() => "nothing".to_owned(),
            Self::Versions(values) => all(values).join(" or "),
            Self::Things(things) if things.is_empty() => "empty".to_owned(),
            Self::Things(things) => all(things).join(" "),
            Self::Text(text) if text.is_empty() => "empty".to_owned(),
            Self::Text(text) => text.clone(),
        }
    }

    /// As a word: equal values have the same.
    #[must_use]
    pub fn word(&self) -> u64 {
        match self {
            Self::Number(sum) => *sum as u64,
            Self::Versions(values) if values.len() == 1 => values[0],
            Self::Versions(values) | Self::Things(values) => Digest::new().all(values.iter().copied()).end(),
            Self::Text(text) => Digest::new().all(text.chars().map(u64::from)).end(),
        }
    }

    /// A hue: equal values have the same, and numbers next to each other different ones.
    #[must_use]
    pub fn hue(&self) -> u32 {
        let word = if let Self::Number(sum) = self {
            sum.rem_euclid(HUES as i64) as u64
        } else {
            self.word() % HUES
        };
        1 + word as u32
    }
}
