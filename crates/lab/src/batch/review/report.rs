//! The results of a review. Texts are in the active language, and loads are in requests per second.
//!
//! These types are serialized as JSON, whose keys users rely on.

use netsplit_scenario::Params;
use serde::Serialize;

use super::job::RunId;
use super::text::{Sentence, message};
pub use crate::present::export::document::Tone;

/// The message ids of the headings of a part's cells in the table of failures.
pub(super) const PART_FAILURES: [&str; 4] =
    ["review-killed", "review-power-cut", "review-slow", "review-all-down"];

/// The findings of a review so far.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Report {
    /// The design's title.
    pub title: String,
    /// Today's load, which is the sum of the users' rates.
    pub load: f64,
    /// The objectives' display names.
    pub objectives: Vec<String>,
    /// The number of seeds at each load.
    pub seeds: u64,
    /// The number of runs that the results come from.
    pub runs: usize,
    /// An estimate of the final number of runs.
    #[serde(skip)]
    pub expected_runs: usize,
    /// Whether every run has finished.
    pub is_complete: bool,
    /// The finding about capacity, and the one about failures.
    pub headlines: [Headline; 2],
    /// How the design behaves as its load grows.
    pub capacity: Capacity,
    /// The parts, connection pools and rate limits, busiest first.
    pub saturation: Vec<Saturation>,
    /// The instances for the target load.
    pub sizing: Sizing,
    /// The single failures.
    pub failures: Failures,
    /// The assumptions behind the results.
    pub assumptions: Assumptions,
}

/// A main finding.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Headline {
    pub tone: Tone,
    /// The finding.
    pub text: Sentence,
}

impl Headline {
    /// Puts a caveat in front of the finding, which is then no better than `tone`.
    pub(super) fn lead_with(&mut self, tone: Tone, caveat: Sentence) {
        self.text.prepend(caveat);
        if self.tone != Tone::Bad {
            self.tone = tone;
        }
    }
}

/// Latency and goodput against load. [`Review::charts`](super::Review::charts) draws them.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Capacity {
    /// The highest load so far at which every seed meets the objectives.
    pub highest_load: Option<f64>,
    /// The lowest load above that at which a seed violates them.
    pub violated_at: Option<f64>,
    /// The sentence beside the heading.
    pub summary: String,
    /// The problems above the highest load, and any caveats.
    pub notes: Vec<String>,
    /// The loads at which all seeds have run, lowest first.
    pub points: Vec<LoadPoint>,
    /// Each endpoint at today's load, and then at the highest load. It is empty unless users ask for several.
    pub endpoints: Vec<EndpointPoint>,
    /// Whether the search for the highest load has ended.
    #[serde(skip)]
    pub(super) is_final: bool,
}

/// The users' requests to one endpoint at one load. Each figure is the median over the seeds.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct EndpointPoint {
    pub name: String,
    /// The offered load of all endpoints together.
    pub load: f64,
    /// The successful requests per second.
    pub goodput: f64,
    /// The share of requests that failed, if any ended.
    pub error_percent: Option<f64>,
    /// The p50 latency of successful requests, if there were any.
    pub p50_ms: Option<f64>,
    /// Their p99 latency.
    pub p99_ms: Option<f64>,
}

/// The results of all seeds at one load.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LoadPoint {
    /// The offered load.
    pub load: f64,
    /// The p99 latency of successful requests, if there were any.
    pub p99_ms: Option<Spread>,
    /// The successful requests per second.
    pub goodput: Spread,
    /// The share of requests that failed.
    pub error_percent: Spread,
    /// The number of seeds that violated an objective.
    pub violating_seeds: usize,
    /// The verdict in words, which names the violated or undecided objectives.
    pub verdict: String,
    /// How good the verdict is.
    pub tone: Tone,
    /// The first run that violated an objective, or else the first run.
    pub run: RunId,
}

/// A figure's distribution over the seeds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct Spread {
    /// The lowest value.
    pub min: f64,
    pub median: f64,
    /// The highest value.
    pub max: f64,
}

/// The utilization of a part, a connection pool or a rate limit.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Saturation {
    /// The name of the part, or of the service that has the pool or the limit.
    pub part: String,
    /// The display name.
    pub label: String,
    /// "workers", "cpu", "disk", "connections" or `"rate_limit"`.
    pub resource: String,
    /// The utilization of its busiest node at today's load, from 0 to 1.
    pub utilization: f64,
    /// The load at which that would reach 1 if it grew in proportion. `None` if it is idle or already saturated.
    pub saturates_at: Option<f64>,
    /// Whether it is saturated at today's load.
    pub is_saturated: bool,
}

/// The fewest instances for a target load.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Sizing {
    pub target_load: f64,
    /// The highest mean utilization that a service may have, from 0 to 1.
    pub max_utilization: f64,
    /// The measured result, or the reason that there is none.
    pub summary: Sentence,
    /// Each service's size. It is empty unless runs with all seeds have confirmed the sizes.
    pub services: Vec<ServiceSize>,
    /// The changes to apply with [`Design::set`](netsplit_scenario::design::Design::set). They leave the load as it is.
    pub overrides: Params,
    /// The same for the sizes with a spare instance.
    pub overrides_with_spare: Params,
    /// A run with the sizes without a spare, or else the last attempt.
    pub run: Option<RunId>,
}

/// One service's size at the target load.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ServiceSize {
    /// The service's name.
    pub part: String,
    /// Its display name.
    pub label: String,
    /// The instances or pods that it has now.
    pub current: u32,
    /// The number that it needs.
    pub instances: u32,
    /// The number with a spare, so that it still has `instances` after losing one. A service without traffic gets none.
    pub instances_with_spare: u32,
    /// The mean utilization of its busiest resource, from 0 to 1.
    pub utilization: f64,
    /// For example, "**4** instances, 1 more than now".
    pub change: Sentence,
    /// The same for the number with a spare.
    pub change_with_spare: Sentence,
    /// For example, "35 of 48 workers busy, 73% load", with the reason if utilization alone needs fewer instances.
    pub usage: String,
}

/// The table of single failures. It has no rows until the design has met its objectives without a failure.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Failures {
    /// The sentence beside the heading.
    pub summary: String,
    /// A row for each part, with four cells: killed, power cut, slow, and all instances down.
    pub parts: Vec<FailureRow>,
    /// A row with one cell for each failure of the whole system.
    pub system: Vec<FailureRow>,
    /// How to read the table.
    pub footnote: String,
}

impl Failures {
    /// Iterates over all cells, each with the names of what failed and how.
    pub(crate) fn labeled_cells(&self) -> impl Iterator<Item = ([String; 2], &FailureCell)> {
        let parts = self.parts.iter().flat_map(|row| {
            row.cells.iter().zip(PART_FAILURES).map(|(cell, id)| ([row.label.clone(), message(id)], cell))
        });
        let system = self.system.iter().flat_map(|row| {
            let subject =
                if row.subject.is_empty() { message("review-whole-system") } else { row.subject.clone() };
            row.cells.iter().map(move |cell| ([subject.clone(), row.label.clone()], cell))
        });
        parts.chain(system)
    }

    /// Returns the [labeled cells](Self::labeled_cells) that have results by endpoint and in which users saw an effect.
    pub fn cells_by_endpoint(&self) -> Vec<([String; 2], &FailureCell)> {
        let is_listed = |cell: &FailureCell| !cell.endpoints.is_empty() && cell.affects_users;
        self.labeled_cells().filter(|(_, cell)| is_listed(cell)).collect()
    }
}

/// The failures of one part, or one failure of the whole system.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct FailureRow {
    /// The name of the part or the zone. It is empty for a change in traffic.
    pub subject: String,
    /// The row's heading.
    pub label: String,
    /// The description of a failure of the whole system.
    pub description: String,
    /// The results.
    pub cells: Vec<FailureCell>,
    /// The index of the most telling cell, which is shown in bold and explained.
    pub featured: usize,
    /// Whether the design recovered from all of them, in words. It is empty while that is unknown.
    pub recovery: String,
}

/// The result of one failure, with its worst seed.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct FailureCell {
    pub kind: FailureKind,
    /// Its effect on the objectives.
    pub outcome: Outcome,
    /// Whether it left a part that cannot recover on its own, even if the objectives hold.
    pub needs_operator: bool,
    /// The time for which an objective was violated.
    pub violated_seconds: u64,
    /// For example, "Violated for 6 s".
    pub text: String,
    /// The share of requests that failed while an objective was violated, or else in the whole run.
    pub failed_percent: Option<f64>,
    /// For example, "33% failed". It is empty if the objectives held and no request failed.
    pub failed_text: String,
    /// The effect on each endpoint. It is empty unless users ask for several.
    pub endpoints: Vec<EndpointImpact>,
    /// The main point of the explanation, in one line.
    pub reason: String,
    #[serde(rename = "why")]
    pub explanation: String,
    /// The run, once it has finished.
    pub run: Option<RunId>,
    /// The run with a changed design that confirmed the reason in `explanation`, if that has one.
    pub reason_run: Option<RunId>,
    /// The guarantees that it violated with any seed, even if the objectives held.
    pub violated_guarantees: Vec<ViolatedGuarantee>,
    /// The harm that no objective or guarantee covers, such as dead-lettered messages.
    pub warnings: Vec<String>,
    /// Whether any request failed, or an objective other than one for lag was violated.
    #[serde(skip)]
    pub(super) affects_users: bool,
}

impl FailureCell {
    /// Returns how good the result is, for the objectives and the guarantees together.
    pub fn tone(&self) -> Tone {
        match self.outcome.tone() {
            _ if self.violated_guarantees.iter().any(|it| !it.is_allowed) => Tone::Bad,
            Tone::Good | Tone::Neutral if self.all_warnings().next().is_some() => Tone::Warning,
            tone => tone,
        }
    }

    /// Iterates over [`Self::warnings`], and the violations that a part's settings allow.
    pub fn all_warnings(&self) -> impl Iterator<Item = &String> {
        let allowed = self.violated_guarantees.iter().filter(|it| it.is_allowed);
        self.warnings.iter().chain(allowed.map(|it| &it.text))
    }
}

/// The effect of a failure on the users' requests to one endpoint.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct EndpointImpact {
    pub name: String,
    /// Its part of [`FailureCell::failed_percent`], as a share of its own requests.
    pub failed_percent: Option<f64>,
    /// The p99 latency of its successful requests in the whole run.
    pub p99_ms: Option<f64>,
    /// For example, "100% failed, p99 140 ms".
    pub text: String,
}

/// A guarantee of the design or of one of its parts that a run violated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, serde::Deserialize)]
pub struct ViolatedGuarantee {
    /// Its id in a run's verdicts, such as `charged_once` or `db.durable`.
    pub id: String,
    /// The number of violations.
    pub count: u64,
    /// For example, "30 orders are charged more than once".
    pub text: String,
    pub run: RunId,
    /// Whether it belongs to a part that does not promise it, such as a queue that may deliver a message twice.
    #[serde(default)]
    pub is_allowed: bool,
}

/// A failure that a review injects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FailureKind {
    /// One instance's process is killed.
    Killed,
    /// One instance's machine loses power.
    PowerCut,
    /// All of a part's work takes five times as long.
    Slow,
    /// All of a part's processes are killed.
    AllDown,
    /// A zone loses power.
    ZoneLost,
    /// A cache or a CDN loses its entries.
    ColdCache,
    /// The load doubles briefly.
    Spike,
    /// The traffic peak that the design itself declares.
    Peak,
}

/// The effect of a failure, from the least to the most serious.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// It repeats another failure, or its run would exceed a limit.
    Skipped,
    /// Its runs have not finished.
    Pending,
    /// The objectives held.
    Held,
    /// The requests were too few, or the result too close, to tell.
    Inconclusive,
    /// An objective was violated, and held again before the run ended.
    Recovered,
    /// An objective was still violated when the run ended.
    NotRecovered,
}

impl Outcome {
    /// Returns how good the outcome is.
    pub const fn tone(self) -> Tone {
        match self {
            Self::Skipped | Self::Pending | Self::Inconclusive => Tone::Neutral,
            Self::Held => Tone::Good,
            Self::Recovered => Tone::Warning,
            Self::NotRecovered => Tone::Bad,
        }
    }
}

/// The settings that the results depend on, by their origin.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Assumptions {
    /// How the review's runs differ from the document.
    pub notes: Vec<String>,
    /// The settings that were measured from traces.
    pub measured: Vec<Assumption>,
    /// Those that the author chose.
    pub typed: Vec<Assumption>,
    /// Defaults and guesses.
    pub defaults: Vec<Assumption>,
}

/// One setting, for all the parts in which it has the same origin.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Assumption {
    /// The setting's name.
    pub label: String,
    /// Its values, such as "search 500 ms".
    pub values: Vec<String>,
    /// Whether the values are guesses.
    pub is_guessed: bool,
}
