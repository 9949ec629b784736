//! Lists the selectors of a query, and explains why one of them selects nothing.

use std::collections::BTreeSet;

use crate::ast::{Expr, Matcher, Node};
use crate::functions::Function;
use crate::labels::quote;
use crate::{Labels, METRIC_NAME, Query, Store};

#[derive(Clone, Copy, Debug)]
pub struct Selector<'a> {
    matchers: &'a [Matcher],
    rate_range: Option<i64>,
}

/// A part of a selector that fits none of the series in a store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mismatch {
    /// No series has this metric name.
    Metric(String),
    /// No series of the metric has the label.
    Label {
        name: String,
        /// The labels that the metric has.
        known: Vec<String>,
    },
    /// The matcher rejects every value that its label has.
    Value {
        /// The matcher, such as `job="web"`.
        matcher: String,
        /// The values that the label has.
        known: Vec<String>,
    },
}

impl Query {
    /// Returns the query's selectors, from left to right.
    pub fn selectors(&self) -> Vec<Selector<'_>> {
        let mut selectors = Vec::new();
        collect(&self.0, false, &mut selectors);
        selectors
    }
}

fn collect<'a>(expr: &'a Expr, needs_two_samples: bool, selectors: &mut Vec<Selector<'a>>) {
    match &expr.node {
        Node::Number(_) | Node::String(_) | Node::Regex(_) => {}
        Node::Selector { matchers, range, .. } => {
            selectors.push(Selector { matchers, rate_range: if needs_two_samples { *range } else { None } });
        }
        Node::Subquery { inner, .. } | Node::Negate(inner) => collect(inner, false, selectors),
        Node::Binary(binary) => {
            collect(&binary.left, false, selectors);
            collect(&binary.right, false, selectors);
        }
        Node::Call(function, args) => {
            let compares_samples = matches!(
                function,
                Function::OverChange(_) | Function::OverCounter(_) | Function::PredictLinear
            );
            args.iter().for_each(|arg| collect(arg, compares_samples, selectors));
        }
        Node::Aggregate(.., args) => args.iter().for_each(|arg| collect(arg, false, selectors)),
    }
}

/// Shortens a pattern or a value, so that a message can quote it.
pub(crate) fn excerpt(text: &str) -> String {
    const MAX_CHARS: usize = 60;
    text.char_indices()
        .nth(MAX_CHARS)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

impl Matcher {
    fn to_text(&self) -> String {
        let operator = match (self.regex.is_some(), self.is_negated) {
            (false, false) => "=",
            (false, true) => "!=",
            (true, false) => "=~",
            (true, true) => "!~",
        };
        format!("{}{operator}{}", self.name, quote(&excerpt(&self.value)))
    }
}

impl<'a> Selector<'a> {
    /// Returns the metric name, unless the selector allows several.
    pub fn metric(&self) -> Option<&'a str> {
        Matcher::exact_metric(self.matchers)
    }

    /// Returns the length of the range if its function needs two samples, as `rate` does.
    pub fn rate_range(&self) -> Option<i64> {
        self.rate_range
    }

    /// Returns the first part of the selector that fits no series. Only the values of `checked_labels` are compared.
    ///
    /// A negative matcher on a missing label also counts, because it excludes nothing.
    pub fn mismatch(&self, store: &Store, checked_labels: &[&str]) -> Option<Mismatch> {
        let Some(metric) = self.metric() else {
            let is_unmatched = |matcher: &&Matcher| {
                matcher.name == METRIC_NAME && !store.metric_names().any(|name| matcher.matches(name))
            };
            return self
                .matchers
                .iter()
                .find(is_unmatched)
                .map(|matcher| Mismatch::Metric(matcher.to_text()));
        };
        let series: Vec<&Labels> = store.series_of(metric).map(|(_, labels)| labels).collect();
        if series.is_empty() {
            return Some(Mismatch::Metric(metric.to_owned()));
        }
        let owned = |texts: BTreeSet<&str>| texts.into_iter().map(str::to_owned).collect();
        self.matchers.iter().filter(|matcher| matcher.name != METRIC_NAME).find_map(|matcher| {
            let values: BTreeSet<&str> = series.iter().map(|labels| labels.get(&matcher.name)).collect();
            if values.iter().all(|value| value.is_empty()) {
                let names = series.iter().flat_map(|labels| labels.iter().map(|(name, _)| name));
                return (matcher.is_negated || !matcher.matches("")).then(|| Mismatch::Label {
                    name: matcher.name.clone(),
                    known: owned(names.filter(|name| *name != METRIC_NAME).collect()),
                });
            }
            (checked_labels.contains(&&*matcher.name) && !values.iter().any(|value| matcher.matches(value)))
                .then(|| Mismatch::Value { matcher: matcher.to_text(), known: owned(values) })
        })
    }
}
