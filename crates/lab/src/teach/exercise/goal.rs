//! Goals, their pass marks, and how the results of runs decide them.

use serde::Serialize;

use super::{RunFailure, RunResult};
use crate::check::code::CodeResults;
use crate::i18n::numbers::format_decimal;
use crate::i18n::text::translate;
use crate::run::code::Workload;

/// A requirement on some of an exercise's runs. Each of them must be valid, and must meet the mark if there is one.
#[derive(Clone, Debug, PartialEq)]
pub struct Goal {
    /// A name that is unique within the exercise.
    pub id: String,
    /// The heading, such as "Survives a partition".
    pub title: String,
    /// The requirement, such as "no value is lost" or "under 400 ms".
    pub description: String,
    /// The indices of the runs that count.
    pub runs: Vec<usize>,
    /// The pass mark.
    pub mark: Option<Mark>,
}

/// A limit on a measure. Availability must reach the limit, and the other measures must stay under it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Mark {
    /// The quantity that is limited.
    pub measure: Measure,
    /// The limit, on the scale of the measure's values.
    pub limit: f64,
}

/// A quantity that is measured in each run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// The fraction of requests that succeeded.
    Availability,
    /// The messages among nodes and services, divided by the clients' requests.
    MessagesPerOperation,
    /// The median time from a request to its reply (ms).
    MedianResponseTime,
    /// The longest time from a request to its reply (ms).
    MaxResponseTime,
    /// The median time until every read includes a new value (ms).
    MedianStableLatency,
    /// The longest time until every read includes a new value (ms).
    MaxStableLatency,
}

/// Whether a goal is met.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum GoalStatus {
    /// No run has failed, but some have no result yet.
    Pending,
    /// Every run meets the goal.
    Passed,
    /// At least one run does not meet the goal.
    Failed,
    /// No run has failed, but one of them did not get all of its faults. This is not a pass.
    Undecided,
}

/// The outcome of a goal.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalResult {
    /// Whether the goal is met.
    pub status: GoalStatus,
    /// The worst measured value. It is absent if a run is invalid, because wrong code can be arbitrarily fast.
    pub value: Option<f64>,
    /// The index of the first invalid run, or else of the run with the worst value.
    pub run: Option<usize>,
    /// The reason why the goal failed or is undecided.
    pub failure: Option<RunFailure>,
}

impl Measure {
    pub(super) const ALL: [Self; 6] = [
        Self::Availability,
        Self::MessagesPerOperation,
        Self::MedianResponseTime,
        Self::MaxResponseTime,
        Self::MedianStableLatency,
        Self::MaxStableLatency,
    ];

    /// The measure's name in an exercise file.
    pub fn id(self) -> &'static str {
        match self {
            Self::Availability => "availability",
            Self::MessagesPerOperation => "messages_per_operation",
            Self::MedianResponseTime => "median_response_time_ms",
            Self::MaxResponseTime => "max_response_time_ms",
            Self::MedianStableLatency => "median_stable_latency_ms",
            Self::MaxStableLatency => "max_stable_latency_ms",
        }
    }

    /// The unit of [`Self::format`]'s result. May be empty.
    pub fn unit(self) -> &'static str {
        match self {
            Self::Availability => "%",
            Self::MessagesPerOperation => "",
            _ => "ms",
        }
    }

    /// Formats a value without its unit. Rounds down, so that 399.7 does not seem to miss "under 400".
    pub fn format(self, value: f64) -> String {
        // The small addend keeps 0.57, which is slightly less than that in binary, from becoming 56.9%.
        let tenths = match self {
            Self::Availability => (value * 1000.0 + 1e-6) as u64,
            Self::MessagesPerOperation => (value * 10.0 + 1e-6) as u64,
            _ => (value as u64).saturating_mul(10),
        };
        format_decimal(tenths as f64 / 10.0, u32::from(tenths % 10 != 0))
    }

    pub fn format_with_unit(self, value: f64) -> String {
        match self {
            Self::Availability => translate("exercise-percent", &[("value", self.format(value))]),
            _ => format!("{} {}", self.format(value), self.unit()).trim_end().to_owned(),
        }
    }

    pub(super) fn label(self) -> String {
        translate(&format!("exercise-measure-{}", self.id()), &[])
    }

    pub(super) fn applies_to(self, workload: Workload) -> bool {
        !matches!(self, Self::MedianStableLatency | Self::MaxStableLatency)
            || matches!(workload, Workload::Broadcast | Workload::GSet)
    }

    pub(super) fn value_in(self, results: &CodeResults) -> Option<f64> {
        let nanos = match self {
            Self::Availability => return results.availability,
            Self::MessagesPerOperation => return results.messages_per_operation,
            Self::MedianResponseTime => results.latency.as_ref()?.median,
            Self::MaxResponseTime => results.latency.as_ref()?.max,
            Self::MedianStableLatency => results.stable_latency.as_ref()?.median,
            Self::MaxStableLatency => results.stable_latency.as_ref()?.max,
        };
        Some(nanos as f64 / 1e6)
    }
}

impl Mark {
    fn is_minimum(self) -> bool {
        self.measure == Measure::Availability
    }

    fn is_met_by(self, value: f64) -> bool {
        if self.is_minimum() { value >= self.limit } else { value < self.limit }
    }

    fn is_worse(self, value: f64, other: f64) -> bool {
        if self.is_minimum() { value < other } else { value > other }
    }

    /// Returns a phrase such as "under 400 ms".
    pub(super) fn requirement(self) -> String {
        let limit = self.measure.format_with_unit(self.limit);
        match self.is_minimum() {
            true if self.limit >= 1.0 => limit,
            true => translate("exercise-at-least", &[("limit", limit)]),
            false => translate("exercise-under", &[("limit", limit)]),
        }
    }
}

impl Goal {
    pub(super) fn grade(&self, results: &[Option<RunResult>], exercise: &super::Exercise) -> GoalResult {
        // The result names the simplest run that fails.
        let mut runs = self.runs.clone();
        netsplit_sim::small::sort_by_key(&mut runs, |run| {
            exercise.runs.get(*run).map_or(u64::MAX, super::Run::complexity)
        });
        let mut outcome = GoalResult { status: GoalStatus::Passed, value: None, run: None, failure: None };
        for run in runs {
            let Some(Some(result)) = results.get(run) else {
                outcome.status = GoalStatus::Pending;
                continue;
            };
            let failed = |failure| GoalResult {
                status: GoalStatus::Failed,
                value: None,
                run: Some(run),
                failure: Some(failure),
            };
            if let Some(failure) = result.failure(exercise, run) {
                return failed(failure);
            }
            let Some(mark) = self.mark else { continue };
            let Some(value) = result.value(mark.measure) else {
                return failed(RunFailure::new("not_measured", &[]));
            };
            if outcome.value.is_none_or(|worst| mark.is_worse(value, worst)) {
                outcome.value = Some(value);
                outcome.run = Some(run);
            }
        }
        if let Some((mark, value)) = self.mark.zip(outcome.value)
            && !mark.is_met_by(value)
        {
            let args = [("value", mark.measure.format_with_unit(value)), ("requirement", mark.requirement())];
            outcome.status = GoalStatus::Failed;
            let hint = outcome.run.and_then(|run| results[run].as_ref()?.hint.as_deref());
            outcome.failure = Some(RunFailure::new("missed_mark", &args).with_hint(hint));
        }
        let untested = |run: &usize| Some((*run, results.get(*run)?.as_ref()?.untested.clone()?));
        if outcome.status == GoalStatus::Passed
            && let Some((run, reason)) = self.runs.iter().find_map(untested)
        {
            outcome.status = GoalStatus::Undecided;
            outcome.run = Some(run);
            outcome.failure = Some(reason);
        }
        outcome
    }
}
