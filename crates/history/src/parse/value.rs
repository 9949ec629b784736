//! The values of a history. Numbers stay what they are, digit by digit, so that two of them are equal only if they are.

use std::fmt::Write as _;

/// Whole numbers below this are [`Value::Whole`].
pub(super) const WHOLE: u32 = 1_000_000_000;

/// A value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Value {
    Null,
    Bool(bool),
    /// A whole number below [`WHOLE`]: most are, and these take no memory of their own.
    Whole(u32),
    /// Any other number, in the one way of writing it; also EDN's `1/2` and `##Inf`, which JSON does not have.
    Number(String),
    Text(String),
    /// EDN's `:name`.
    Keyword(String),
    List(Vec<Value>),
    Map(Vec<(Value, Value)>),
}

impl Value {
    /// A number that is written in the one way of writing it.
    pub(super) fn number(text: String) -> Self {
        let small = text.len() < 10 && text.bytes().all(|byte| byte.is_ascii_digit());
        text.parse().ok().filter(|_| small).map_or(Self::Number(text), Self::Whole)
    }

    /// The field of this name, also where the name stands in a namespace (`:op/process`).
    pub(super) fn get(&self, name: &str) -> Option<&Self> {
        let Self::Map(fields) = self else { return None };
        let find = |is: &dyn Fn(&str) -> bool| {
            let is = |key: &Self| matches!(key, Self::Text(text) | Self::Keyword(text) if is(text));
            fields.iter().find(|(key, _)| is(key)).map(|(_, value)| value)
        };
        let within = |text: &str| text.rsplit_once('/').is_some_and(|(_, text)| text == name);
        find(&|text| text == name).or_else(|| find(&within))
    }

    /// A name: text or keyword, also a text that looks like a keyword.
    pub(super) fn name(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text.strip_prefix(':').unwrap_or(text)),
            Self::Keyword(text) => Some(text),
            _ => None,
        }
    }

    /// A list of two.
    pub(super) fn pair(&self) -> Option<(&Self, &Self)> {
        match self {
            Self::List(list) if list.len() == 2 => Some((&list[0], &list[1])),
            _ => None,
        }
    }

    /// As JSON, as far as that has it; what is equal is written the same.
    pub(super) fn text(&self) -> String {
        let mut out = String::new();
        self.write(&mut out);
        out
    }

    fn write(&self, out: &mut String) {
        match self {
            Self::Null => out.push_str("null"),
            Self::Bool(value) => out.push_str(if *value { "true" } else { "false" }),
            Self::Whole(number) => {
                let _ = write!(out, "{number}");
            }
            Self::Number(text) => out.push_str(text),
            Self::Text(text) => quote(text, out),
            Self::Keyword(text) => quote(&format!(":{text}"), out),
            Self::List(list) => {
                out.push('[');
                for (at, value) in list.iter().enumerate() {
                    if at > 0 {
                        out.push(',');
                    }
                    value.write(out);
                }
                out.push(']');
            }
            Self::Map(fields) => {
                let mut all: Vec<(String, String)> =
                    fields.iter().map(|(key, value)| (key.text(), value.text())).collect();
                all.sort();
                out.push('{');
                for (at, (key, value)) in all.iter().enumerate() {
                    if at > 0 {
                        out.push(',');
                    }
                    out.push_str(key);
                    out.push(':');
                    out.push_str(value);
                }
                out.push('}');
            }
        }
    }
}

fn quote(text: &str, out: &mut String) {
    if text.bytes().any(|byte| byte < b' ' || matches!(byte, b'"' | b'\\')) {
        out.push_str(&serde_json::Value::from(text).to_string());
    } else {
        out.extend(["\"", text, "\""]);
    }
}
