//! [`Labels`]: the identity of a series.

use std::fmt;
use std::sync::Arc;

/// The label that holds a series' metric name.
pub const METRIC_NAME: &str = "__name__";

/// A set of labels, sorted by name and cheap to clone. An empty value is the same as an absent label.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Labels(Arc<[(Arc<str>, Arc<str>)]>);

impl Labels {
    /// Creates a set from `(name, value)` pairs. If a name is repeated, its last value applies.
    pub fn new<'a>(pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> Self {
        pairs.into_iter().fold(Self::default(), |labels, (name, value)| labels.with(name, value))
    }

    /// Returns a label's value, or `""` if it is absent.
    pub fn get(&self, name: &str) -> &str {
        self.iter().find(|(other, _)| *other == name).map_or("", |(_, value)| value)
    }

    /// Returns a copy in which a label has this value. An empty value removes the label.
    #[must_use]
    pub fn with(&self, name: &str, value: &str) -> Self {
        let mut pairs: Vec<_> = self.0.iter().filter(|(other, _)| **other != *name).cloned().collect();
        if !value.is_empty() {
            pairs.insert(pairs.partition_point(|(other, _)| **other < *name), (name.into(), value.into()));
        }
        Self(pairs.into())
    }

    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(name, value)| (&**name, &**value))
    }

    pub(crate) fn filter(&self, keep: &dyn Fn(&str) -> bool) -> Self {
        Self(self.0.iter().filter(|(name, _)| keep(name)).cloned().collect())
    }

    /// Removes the metric's name, type and unit, which no longer describe a computed value.
    pub(crate) fn without_metadata(&self) -> Self {
        self.filter(&|name| ![METRIC_NAME, "__type__", "__unit__"].contains(&name))
    }
}

/// Returns whether a character can be part of a metric name without quotes.
pub(crate) fn is_name_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_' || c == ':'
}

fn needs_quotes(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_digit()) || !name.chars().all(is_name_char)
}

pub(crate) fn quote(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n"))
}

/// Formats the labels as a selector, such as `up{job="web"}`.
impl fmt::Display for Labels {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut metric = self.get(METRIC_NAME);
        let mut items = Vec::new();
        if needs_quotes(metric) {
            // Such a name goes inside the braces.
            items.push(quote(metric));
            metric = "";
        }
        for (name, value) in self.iter().filter(|(name, _)| *name != METRIC_NAME) {
            let name = if needs_quotes(name) || name.contains(':') { quote(name) } else { name.to_owned() };
            items.push(format!("{name}={}", quote(value)));
        }
        if items.is_empty() && !metric.is_empty() {
            f.write_str(metric)
        } else {
            write!(f, "{metric}{{{}}}", items.join(", "))
        }
    }
}
