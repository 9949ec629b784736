//! The data model that JSON and EDN are parsed into.
//!
//! The checker compares values for equality, so integers keep all their digits. Rounding them to `f64` could make
//! two different values equal and hide a violation.

use std::fmt::Write as _;

/// Non-negative integers below this limit are stored as [`Value::SmallInt`].
pub(crate) const SMALL_INT_LIMIT: u32 = 1_000_000_000;

/// A JSON or EDN value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Value {
    #[default]
    Null,
    Bool(bool),
    /// An integer in `0..SMALL_INT_LIMIT`. Most numbers in a history are, and this variant needs no allocation.
    SmallInt(u32),
    /// Any other number, in canonical notation. This includes EDN's `1/2` and `##Inf`.
    Number(String),
    String(String),
    /// An EDN keyword such as `:read`, stored without the colon.
    Keyword(String),
    List(Vec<Value>),
    /// Key-value pairs in the order in which they were written.
    Map(Vec<(Value, Value)>),
}

impl Value {
    /// Creates a number from its canonical notation, as a [`Value::SmallInt`] if possible.
    pub(crate) fn number(canonical: String) -> Self {
        // Up to nine digits are below `SMALL_INT_LIMIT`.
        let is_small = canonical.len() < 10 && canonical.bytes().all(|byte| byte.is_ascii_digit());
        match canonical.parse() {
            Ok(number) if is_small => Self::SmallInt(number),
            _ => Self::Number(canonical),
        }
    }

    /// Looks up a field of a map. If no key is exactly `name`, a namespaced key such as `:op/name` matches too.
    pub(crate) fn get(&self, name: &str) -> Option<&Self> {
        let Self::Map(entries) = self else { return None };
        let mut fields = entries.iter().filter_map(|(key, value)| match key {
            Self::String(key) | Self::Keyword(key) => Some((key.as_str(), value)),
            _ => None,
        });
        let matches_in_namespace = |key: &str| key.rsplit_once('/').is_some_and(|(_, local)| local == name);
        let exact_match = fields.clone().find(|(key, _)| *key == name);
        exact_match.or_else(|| fields.find(|(key, _)| matches_in_namespace(key))).map(|(_, value)| value)
    }

    /// Interprets a string or keyword as a name: `:read`, `"read"` and `":read"` all give `read`.
    pub(crate) fn as_name(&self) -> Option<&str> {
        match self {
            Self::String(text) => Some(text.strip_prefix(':').unwrap_or(text)),
            Self::Keyword(name) => Some(name),
            _ => None,
        }
    }

    /// Returns the elements of a two-element list.
    pub(crate) fn as_pair(&self) -> Option<(&Self, &Self)> {
        match self {
            Self::List(list) if list.len() == 2 => Some((&list[0], &list[1])),
            _ => None,
        }
    }

    pub(crate) fn is_null(&self) -> bool {
        matches!(self, Self::Null)
    }

    /// Returns the value's *canonical text*, which is the same for equal values: compact JSON with sorted map
    /// keys. Keywords become strings that start with a colon. The result is not valid JSON if the value contains
    /// something that only EDN has, such as a ratio or a numeric map key.
    pub(crate) fn to_text(&self) -> String {
        let mut out = String::new();
        self.write_text(&mut out);
        out
    }

    fn write_text(&self, out: &mut String) {
        match self {
            Self::Null => out.push_str("null"),
            Self::Bool(value) => out.push_str(if *value { "true" } else { "false" }),
            Self::SmallInt(number) => {
                let _ = write!(out, "{number}");
            }
            Self::Number(text) => out.push_str(text),
            Self::String(text) => write_quoted(text, out),
            Self::Keyword(name) => write_quoted(&format!(":{name}"), out),
            Self::List(list) => {
                out.push('[');
                for (index, value) in list.iter().enumerate() {
                    if index > 0 {
                        out.push(',');
                    }
                    value.write_text(out);
                }
                out.push(']');
            }
            Self::Map(entries) => {
                let mut sorted_entries: Vec<(String, String)> =
                    entries.iter().map(|(key, value)| (key.to_text(), value.to_text())).collect();
                sorted_entries.sort();
                out.push('{');
                for (index, (key, value)) in sorted_entries.iter().enumerate() {
                    if index > 0 {
                        out.push(',');
                    }
                    out.extend([key, ":", value]);
                }
                out.push('}');
            }
        }
    }
}

/// Appends `text` as a JSON string.
fn write_quoted(text: &str, out: &mut String) {
    let needs_escaping = text.bytes().any(|byte| byte < b' ' || matches!(byte, b'"' | b'\\'));
    if needs_escaping {
        out.push_str(&serde_json::Value::from(text).to_string());
    } else {
        out.extend(["\"", text, "\""]);
    }
}
