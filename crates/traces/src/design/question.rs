//! The settings that traces cannot reveal.

use crate::Error;
use netsplit_scenario::design::ranges;
use netsplit_scenario::{Duration, from_value, to_value, units};
use serde_json::Value;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// The user's values by [`Question::id`]: numbers, or durations such as `"250ms"`.
pub type Answers = BTreeMap<String, Value>;

/// A value that the user should check.
#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// The key of its answer, such as `pricing.timeout` or `sampling`.
    pub id: String,
    /// The name of the part, or `None` if the question is about the whole design.
    pub part: Option<String>,
    pub setting: Setting,
    /// The value in the scenario.
    pub value: Value,
    /// The value without an answer. It may depend on other answers.
    pub guess: Value,
    pub source: Source,
    /// The accepted values, in seconds for a duration.
    pub range: RangeInclusive<f64>,
    /// The [dotted names](netsplit_scenario::design::Design::set) that are set to `value`. Sampling has none.
    pub names: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// A rule of thumb.
    Guessed,
    /// The traces, which may show less than the true value.
    Observed,
    /// The user.
    Answered,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    /// The number of real requests for each traced one. It multiplies the observed rates.
    Sampling,
    /// The requests per second from users.
    Rate,
    /// The number of instances or servers.
    Instances,
    /// The workers of each instance. The guess keeps them less than half busy.
    Workers,
    /// The cores of each instance. Traces do not tell computing from waiting, so the guess leaves room for more workers.
    Cpu,
    /// The cores of each database server. The guess keeps them less than half busy.
    Cores,
    /// The requests that can wait on each instance, or 0 for no limit.
    QueueLimit,
    /// The connections from each instance to each database, or 0 for no limit.
    PoolSize,
    Partitions,
    /// The timeout of calls to the part, or of the users' requests. The guess is at least twice the p99.
    Timeout,
    /// The retries of those calls.
    Retries,
    /// A cache's time to live. The guess reproduces the traced hit rate at the traced load.
    Ttl,
    /// The entries that fit on each cache server.
    Capacity,
    /// The number of keys that users ask for.
    Keys,
    /// The Zipf exponent of the keys' popularity.
    Skew,
}

#[derive(Clone, Copy)]
enum Unit {
    Count,
    Real,
    Seconds,
}

struct Declaration {
    id: &'static str,
    unit: Unit,
    range: RangeInclusive<f64>,
}

impl Setting {
    /// Returns the setting's name in a design.
    pub fn id(self) -> &'static str {
        self.declaration().id
    }

    /// Returns whether the value is a duration, such as `"250ms"`.
    pub fn is_duration(self) -> bool {
        matches!(self.declaration().unit, Unit::Seconds)
    }

    pub fn is_count(self) -> bool {
        matches!(self.declaration().unit, Unit::Count)
    }

    pub(super) fn range(self) -> RangeInclusive<f64> {
        self.declaration().range
    }

    fn declaration(self) -> Declaration {
        let (id, unit, range) = match self {
            Self::Sampling => ("sampling", Unit::Real, 1.0..=1e6),
            Self::Rate => ("rate", Unit::Real, 0.0..=ranges::MAX_RATE),
            Self::Instances => ("nodes", Unit::Count, 1.0..=ranges::MAX_INSTANCES.into()),
            Self::Workers => ("workers", Unit::Count, 1.0..=ranges::MAX_WORKERS as f64),
            Self::Cpu => ("cpu", Unit::Real, 0.0..=ranges::MAX_CPU),
            Self::Cores => ("cores", Unit::Count, 1.0..=ranges::MAX_CORES as f64),
            Self::QueueLimit => ("queue_limit", Unit::Count, 0.0..=ranges::MAX_QUEUE_LIMIT as f64),
            Self::PoolSize => ("pool_size", Unit::Count, 0.0..=ranges::MAX_POOL_SIZE as f64),
            Self::Partitions => ("partitions", Unit::Count, 1.0..=ranges::MAX_PARTITIONS as f64),
            Self::Timeout => (
                "timeout",
                Unit::Seconds,
                ranges::MIN_TIMEOUT as f64 / 1e9..=ranges::MAX_TIMEOUT as f64 / 1e9,
            ),
            Self::Retries => ("retries", Unit::Count, 0.0..=ranges::MAX_RETRIES as f64),
            Self::Ttl => ("ttl", Unit::Seconds, 0.0..=ranges::MAX_TTL as f64 / 1e9),
            Self::Capacity => ("capacity", Unit::Count, 1.0..=ranges::MAX_KEYS as f64),
            Self::Keys => ("keys", Unit::Count, 1.0..=ranges::MAX_KEYS as f64),
            Self::Skew => ("skew", Unit::Real, 0.0..=ranges::MAX_SKEW),
        };
        Declaration { id, unit, range }
    }

    fn write(self, number: f64) -> Value {
        match self.declaration().unit {
            Unit::Seconds => to_value(&Duration::from_micros((number * 1e6).round() as u64)),
            Unit::Real if number.fract() > 0.0 => number.into(),
            _ => (number.ceil() as u64).into(),
        }
    }

    pub(super) fn read(self, value: &Value) -> Option<f64> {
        let converted = match self {
            Self::Rate => units::Unit::PerSecond.convert(value),
            Self::Cpu => units::Unit::Cores.convert(value),
            _ => None,
        };
        let value = converted.as_ref().unwrap_or(value);
        match self.declaration().unit {
            Unit::Count => value.as_f64().filter(|count| count.fract() == 0.0),
            Unit::Real => value.as_f64(),
            Unit::Seconds => from_value(value).ok().map(Duration::as_secs_f64),
        }
    }
}

impl Question {
    /// Creates a question about a part's own setting, or about the design if `part` is `None`.
    pub(super) fn new(part: Option<&str>, setting: Setting) -> Self {
        let name = part.map(|part| format!("{part}.{}", setting.id()));
        Self {
            id: name.clone().unwrap_or_else(|| setting.id().to_owned()),
            part: part.map(str::to_owned),
            setting,
            value: Value::Null,
            guess: Value::Null,
            source: Source::Guessed,
            range: setting.range(),
            names: name.into_iter().collect(),
        }
    }

    pub(super) fn observed_if(self, is_observed: bool) -> Self {
        if is_observed { Self { source: Source::Observed, ..self } } else { self }
    }

    /// Makes the question apply to the parts or steps with these dotted names.
    pub(super) fn applied_to(self, owners: &[String]) -> Self {
        Self { names: owners.iter().map(|owner| format!("{owner}.{}", self.setting.id())).collect(), ..self }
    }
}

/// The questions so far.
pub(super) struct Form<'a> {
    pub answers: &'a Answers,
    pub questions: Vec<Question>,
}

impl Form<'_> {
    /// Adds a question, and returns its answer or else the guess.
    pub(crate) fn ask(&mut self, mut question: Question, guess: f64) -> Result<f64, Error> {
        let Question { setting, ref range, ref id, .. } = question;
        question.guess = setting.write(guess.max(*range.start()).min(*range.end()));
        let answer = self.answers.get(id);
        if answer.is_some() {
            question.source = Source::Answered;
        }
        let number = setting.read(answer.unwrap_or(&question.guess)).filter(|number| range.contains(number));
        let number = number.ok_or_else(|| Error::InvalidAnswer(id.clone()))?;
        question.value = setting.write(number);
        self.questions.push(question);
        Ok(number)
    }
}
