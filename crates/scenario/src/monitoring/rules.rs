//! Rules and rule groups, in the format of Prometheus's rule files (`model/rulefmt/rulefmt.go`).
//!
//! Those files are YAML, in which a number or a Boolean may stand for text, and a field may be left empty.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::record::{Field, FieldVisitor, ReadError, Record};
use crate::{Duration, json};

const DAY: Duration = Duration::from_secs(24 * 3_600);

/// An entry of a rule file's `groups`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RuleGroup {
    pub name: String,
    /// The time between two evaluations, or zero for `evaluation_interval`.
    pub interval: Duration,
    /// The most alerts or series that one rule may produce, or 0 for no limit.
    pub limit: u64,
    /// How far in the past the rules' queries are evaluated.
    pub query_offset: Duration,
    /// The labels of every rule that does not set them itself.
    pub labels: BTreeMap<String, String>,
    /// The rules, which are evaluated in this order.
    pub rules: Vec<AlertRule>,
}

impl Record for RuleGroup {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("name", &mut Yaml::Text(&mut self.name));
        visitor.optional("interval", &mut Yaml::Duration(&mut self.interval));
        visitor.optional("limit", &mut Yaml::Limit(&mut self.limit));
        visitor.optional("query_offset", &mut Yaml::Duration(&mut self.query_offset));
        visitor.optional("labels", &mut Yaml::Texts(&mut self.labels));
        visitor.optional("rules", &mut Yaml::Other(&mut self.rules));
        // A `PrometheusRule` object may have this field. Only Thanos uses it.
        visitor.input("partial_response_strategy");
    }
}

/// An alerting rule, or a recording rule if it has `record` instead of `alert`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct AlertRule {
    pub alert: String,
    /// The name of the metric under which the result is stored.
    pub record: String,
    /// The PromQL expression.
    pub expr: String,
    /// How long the expression must keep returning a series before its alert fires. In JSON, this is `for`.
    pub pending_for: Duration,
    /// How long an alert keeps firing after the expression has stopped returning its series.
    pub keep_firing_for: Duration,
    /// The labels to add to the result. In an alerting rule, the values are templates.
    pub labels: BTreeMap<String, String>,
    /// The templates of the texts that describe an alert.
    pub annotations: BTreeMap<String, String>,
}

impl AlertRule {
    /// Creates an alerting rule.
    pub fn new(alert: &str, expr: &str, pending_for: Duration) -> Self {
        Self { alert: alert.to_owned(), expr: expr.to_owned(), pending_for, ..Self::default() }
    }

    /// Returns the name of the alert, or of the recorded metric.
    pub fn name(&self) -> &str {
        if self.record.is_empty() { &self.alert } else { &self.record }
    }
}

impl Record for AlertRule {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("alert", &mut Yaml::Text(&mut self.alert));
        visitor.optional("record", &mut Yaml::Text(&mut self.record));
        visitor.required("expr", &mut Yaml::Text(&mut self.expr));
        visitor.optional("for", &mut Yaml::Duration(&mut self.pending_for));
        visitor.optional("keep_firing_for", &mut Yaml::Duration(&mut self.keep_firing_for));
        visitor.optional("labels", &mut Yaml::Texts(&mut self.labels));
        visitor.optional("annotations", &mut Yaml::Texts(&mut self.annotations));
    }
}

/// A field that is read as Prometheus reads its YAML files.
pub(super) enum Yaml<'a> {
    Text(&'a mut String),
    Texts(&'a mut BTreeMap<String, String>),
    Duration(&'a mut Duration),
    /// A number for which a negative value means the same as 0.
    Limit(&'a mut u64),
    Other(&'a mut dyn Field),
}

impl Yaml<'_> {
    fn inner(&mut self) -> &mut dyn Field {
        match self {
            Self::Text(text) => *text,
            Self::Texts(texts) => *texts,
            Self::Duration(duration) => *duration,
            Self::Limit(limit) => *limit,
            Self::Other(field) => *field,
        }
    }
}

impl Field for Yaml<'_> {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        match self {
            _ if value.is_null() => {}
            Self::Text(text) => **text = scalar_text(value).ok_or(ReadError::TYPE)?,
            Self::Texts(texts) => {
                for (name, value) in value.as_object().ok_or(ReadError::TYPE)? {
                    texts.insert(name.clone(), scalar_text(value).ok_or(ReadError::TYPE)?);
                }
            }
            Self::Duration(duration) => **duration = rule_duration(value).ok_or(ReadError::TYPE)?,
            Self::Limit(limit) => **limit = value.as_i64().ok_or(ReadError::TYPE)?.max(0).unsigned_abs(),
            Self::Other(field) => field.read(value)?,
        }
        Ok(())
    }
    fn write(&mut self) -> Value {
        self.inner().write()
    }
    fn blank(&mut self) -> bool {
        match self {
            Self::Duration(duration) => **duration == Duration::ZERO,
            _ => self.inner().blank(),
        }
    }
}

/// Returns the text that a value stands for, unless it is a list or an object.
pub(crate) fn scalar_text(value: &Value) -> Option<String> {
    match value {
        Value::Null => Some(String::new()),
        Value::String(text) => Some(text.clone()),
        Value::Bool(_) | Value::Number(_) => Some(json::compact(value)),
        Value::Array(_) | Value::Object(_) => None,
    }
}

/// Parses a duration that may start with Prometheus's units for years and weeks, such as `1w2d`.
pub(crate) fn rule_duration(value: &Value) -> Option<Duration> {
    let text = scalar_text(value)?;
    let (mut rest, mut total) = (text.as_str(), 0_u64);
    for (unit, days) in [('y', 365), ('w', 7)] {
        if let Some((count, after)) = rest.split_once(unit) {
            total = total.checked_add(count.parse::<u64>().ok()?.checked_mul(days * DAY.0)?)?;
            rest = after;
        }
    }
    let remainder = if rest.is_empty() { Duration::ZERO } else { rest.parse().ok()? };
    total.checked_add(remainder.0).map(Duration)
}
