//! Objectives: limits on the latency and the error rate that a design's users see, and on the lag of its queues.

use super::Category;
use crate::Duration;
use crate::document::Scenario;
use crate::record::impl_string_field;
use crate::section::Contents;
use crate::validate::{Problem, ProblemMessage};
use std::fmt;
use std::str::FromStr;

/// The name of the top-level field. In `expect`, it stands for all objectives.
pub(crate) const FIELD: &str = "objectives";
/// The valid percentages. A smaller one would be written with an exponent.
const PERCENTAGES: std::ops::Range<f64> = 0.0001..100.0;
/// The valid limits on lag.
const LAGS: std::ops::RangeInclusive<u32> = 1..=1_000_000_000;
const EXAMPLES: &str = r#""p99 < 300ms", "errors < 1%", "availability > 99.9%", "GET /product: p50 < 80ms", "errors of mobile < 1%" or "lag of orders < 1000""#;

/// The figure that an [`Objective`] limits.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Metric {
    /// A percentile of latency, such as 99.9. It is measured in milliseconds.
    Latency(f64),
    /// The share of requests that fail or time out. It is measured in percent.
    #[default]
    Errors,
    /// The most messages that have waited in a queue for its slowest consumer.
    Lag,
}

/// A limit that a metric must stay below. Its text is also its id as a guarantee.
///
/// ```
/// use netsplit_scenario::design::{Metric, Objective};
///
/// let objective: Objective = "GET /product:p99.9<0.3 s".parse().unwrap();
/// assert_eq!((objective.metric, objective.limit), (Metric::Latency(99.9), 300.0));
/// assert_eq!(objective.to_string(), "GET /product: p99.9 < 300ms");
///
/// let objective: Objective = "lag of orders < 1000".parse().unwrap();
/// assert_eq!((objective.metric, objective.part.as_deref()), (Metric::Lag, Some("orders")));
/// ```
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Objective {
    /// The endpoint that users ask for, or `None` for all of their requests.
    pub endpoint: Option<String>,
    /// The name of the users whose requests count, or `None` for all users. For [`Metric::Lag`], it names the queue.
    pub part: Option<String>,
    /// The figure that is measured.
    pub metric: Metric,
    /// The upper limit, in the metric's unit.
    pub limit: f64,
    /// Whether a value that equals the limit meets the objective.
    is_inclusive: bool,
}

impl Objective {
    /// Creates an objective for all requests.
    pub fn new(metric: Metric, limit: f64) -> Self {
        Self { endpoint: None, part: None, metric, limit, is_inclusive: false }
    }

    /// Returns the category that [`Self::part`] must have.
    pub fn part_category(&self) -> Category {
        if self.metric == Metric::Lag { Category::Queue } else { Category::Users }
    }

    /// Returns `<` or `<=`.
    pub fn operator(&self) -> &'static str {
        if self.is_inclusive { "<=" } else { "<" }
    }

    /// Returns the lowest value that violates the objective, to a nanosecond or a millionth of a percent.
    pub fn threshold(&self) -> f64 {
        if self.is_inclusive { self.limit + 1e-6 } else { self.limit }
    }

    /// Returns whether the id of a guarantee is that of an objective. No other id has a `<` or a `>`.
    pub fn is_id(id: &str) -> bool {
        id.contains('<') || id.contains('>')
    }
}

impl fmt::Display for Metric {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Latency(percentile) => write!(f, "p{}", format_number(*percentile)),
            Self::Errors => f.write_str("errors"),
            Self::Lag => f.write_str("lag"),
        }
    }
}

impl fmt::Display for Objective {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(endpoint) = &self.endpoint {
            write!(f, "{endpoint}: ")?;
        }
        let Self { metric, limit, .. } = self;
        write!(f, "{metric}")?;
        if let Some(part) = &self.part {
            write!(f, " of {part}")?;
        }
        write!(f, " {} ", self.operator())?;
        match metric {
            Metric::Latency(_) => write!(f, "{}", Duration((limit * 1e6).round() as u64)),
            Metric::Errors => write!(f, "{}%", format_number(*limit)),
            Metric::Lag => f.write_str(&format_number(*limit)),
        }
    }
}

impl FromStr for Objective {
    type Err = Problem;

    fn from_str(text: &str) -> Result<Self, Problem> {
        // Split from the right, because an endpoint's name can have both separators, as in `GET /users/:id`.
        let (subject, limit) =
            text.rsplit_once(['<', '>']).ok_or_else(|| problem("problem-objective", EXAMPLES))?;
        let is_minimum = text[subject.len()..].starts_with('>');
        let (limit, is_inclusive) = limit.strip_prefix('=').map_or((limit, false), |limit| (limit, true));
        let (endpoint, subject) = match subject.rsplit_once(':') {
            Some((endpoint, rest)) => (Some(endpoint.trim().to_owned()), rest),
            None => (None, subject),
        };
        let (metric, part) = match subject.split_once(" of ") {
            Some((metric, part)) => (metric, Some(part.trim().to_owned())),
            None => (subject, None),
        };
        let metric = metric.trim().to_ascii_lowercase();
        if is_minimum != (metric == "availability") {
            return Err(problem("problem-objective", EXAMPLES));
        }
        let (metric, limit) = parse_limit(&metric, limit)?;
        if metric == Metric::Lag && (part.is_none() || endpoint.is_some()) {
            return Err(problem("problem-objective-queue", r#"an objective such as "lag of orders < 1000""#));
        }
        Ok(Self { endpoint, part, metric, limit, is_inclusive })
    }
}

impl_string_field!(Objective);

impl Contents for Vec<Objective> {}

fn problem(id: &'static str, accepted: &str) -> Problem {
    Problem::new("syntax", "", ProblemMessage::new(id, &[]), accepted)
}

/// Parses the name of a metric, and a limit in that metric's unit.
fn parse_limit(metric: &str, limit: &str) -> Result<(Metric, f64), Problem> {
    let percent = limit.trim().strip_suffix('%').and_then(parse_percent);
    match metric {
        "errors" => percent
            .map(|percent| (Metric::Errors, percent))
            .ok_or_else(|| problem("problem-objective-errors", r#"a limit such as "1%" or "0.1%""#)),
        "availability" => {
            // Rounding removes the error of the subtraction, so that 99.9 gives exactly 0.1.
            let errors = percent.map(|percent| ((100.0 - percent) * 1e9).round() / 1e9);
            let errors = (errors.filter(|errors| PERCENTAGES.contains(errors)))
                .ok_or_else(|| problem("problem-objective-availability", r#"a limit such as "99.9%""#))?;
            Ok((Metric::Errors, errors))
        }
        "lag" => {
            let messages = (limit.trim().parse().ok().filter(|messages| LAGS.contains(messages)))
                .ok_or_else(|| problem("problem-objective-lag", r#"a limit such as "1000""#))?;
            Ok((Metric::Lag, f64::from(messages)))
        }
        _ => {
            let accepted = r#""errors", "lag", or a percentile such as "p50" or "p99.9""#;
            let percentile = (metric.strip_prefix('p').and_then(parse_percent))
                .ok_or_else(|| problem("problem-objective-metric", accepted))?;
            let limit = (limit.parse::<Duration>().ok())
                .filter(|limit| (Duration::from_micros(1)..=Duration::from_secs(3600)).contains(limit))
                .ok_or_else(|| {
                    problem("problem-objective-latency", r#"a limit such as "300ms" or "1.5s""#)
                })?;
            Ok((Metric::Latency(percentile), limit.nanos() as f64 / 1e6))
        }
    }
}

/// Uses the JSON writer, because the standard library's float formatting would enlarge the page.
fn format_number(number: f64) -> String {
    crate::json::compact(&number.into()).trim_end_matches(".0").to_owned()
}

fn parse_percent(text: &str) -> Option<f64> {
    crate::json::to_number(&text.trim().into()).filter(|percent| PERCENTAGES.contains(percent))
}

impl Scenario {
    /// Returns the distinct objectives of the field `objectives`, followed by those that only `expect` has.
    pub fn all_objectives(&self) -> Vec<Objective> {
        let listed = self.objectives.as_deref().into_iter().flatten().cloned();
        let mut objectives = Vec::new();
        for objective in listed.chain(self.expect.iter().flat_map(|id| id.parse())) {
            if !objectives.contains(&objective) {
                objectives.push(objective);
            }
        }
        objectives
    }

    /// Replaces the objectives, and removes all others from `expect`.
    pub fn set_objectives(&mut self, objectives: &[Objective]) {
        let ids: Vec<String> = objectives.iter().map(Objective::to_string).collect();
        self.expect.retain(|id| !Objective::is_id(id) || ids.contains(id));
        self.objectives = (!ids.is_empty()).then(|| objectives.to_vec().into());
    }

    /// Replaces each objective with the result of `edit`, or removes it. `expect` follows the changes.
    pub fn edit_objectives(&mut self, edit: &dyn Fn(Objective) -> Option<Objective>) {
        let edited: Vec<Objective> = self.all_objectives().into_iter().filter_map(edit).collect();
        for id in &mut self.expect {
            if let Some(objective) = id.parse().ok().and_then(edit) {
                *id = objective.to_string();
            }
        }
        self.set_objectives(&edited);
    }
}
