//! A review's runs and their results. Results hold only integers, which survive JSON exactly.

use netsplit_scenario::{Problems, Scenario};
use serde::{Deserialize, Serialize};

use super::calls::Calls;
use super::changes::Change;
use super::endpoints::EndpointResult;
use super::impact::Impact;
use super::measure::JobRunner;
use super::report::{FailureKind, Outcome, ViolatedGuarantee};
use super::usage::Usage;
use super::warm_ups::WarmUps;
use crate::present::harm::HarmKind;

/// A non-negative number in millionths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Fixed(u64);

impl Fixed {
    pub(crate) fn new(value: f64) -> Self {
        Self((value * 1e6).round() as u64)
    }

    pub(crate) fn get(self) -> f64 {
        self.0 as f64 / 1e6
    }
}

/// The rate of all users together, in requests per 1,000 seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Load(pub u64);

impl Load {
    pub(crate) fn new(per_second: f64) -> Self {
        Self((per_second * 1e3).round() as u64)
    }

    pub(crate) fn per_second(self) -> f64 {
        self.0 as f64 / 1e3
    }

    /// Rounds to two significant digits.
    pub(crate) fn rounded(self) -> Self {
        let unit = 10_u64.pow(self.0.max(1).ilog10().saturating_sub(1));
        Self((self.0 + unit / 2) / unit * unit)
    }
}

/// A variation of the design.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Case {
    /// A steady load, with autoscaled services at their maximum.
    Load(Load),
    /// A steady load, with this many instances of each service.
    Sized(Load, Vec<u32>),
    /// The same, during the [`Takeover`](super::traffic::Takeover) with this index.
    Takeover(Load, Vec<u32>, usize),
    /// Today's load with this many instances of each service, in a run whose guarantees are checked.
    Resized(Vec<u32>),
    /// Today's load, with the autoscalers at work.
    Autoscaled,
    /// The same, with a failure of this node, part or zone.
    Failure(FailureKind, String),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Key {
    pub case: Case,
    pub seed: u64,
    /// The changes with which this run tests a reason.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<Change>,
}

impl Key {
    pub(crate) fn new(case: Case, seed: u64) -> Self {
        Self { case, seed, changes: Vec::new() }
    }

    /// Whether the run's guarantees are checked, which means replaying each database and queue.
    pub(crate) fn checks_guarantees(&self) -> bool {
        matches!(self.case, Case::Failure(..) | Case::Resized(_))
    }
}

/// Identifies a finished run, which [`Review::scenario`](super::Review::scenario) can replay.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunId {
    pub(super) key: Key,
    /// The time at which the run stopped.
    pub(super) seconds: u64,
}

/// One run to perform.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Job {
    pub(super) key: Key,
    pub(super) scenario: Scenario,
    /// A replay gives up once it has violated the objectives for longer than this.
    #[serde(default)]
    pub(super) max_violated_seconds: Option<u64>,
}

impl Job {
    /// Returns the scenario. The job stops before its end if the result is clear by then.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Starts the run, for a caller that must not block. Call [`JobRunner::advance`] until it returns the result.
    ///
    /// It skips a warm-up that an earlier job has simulated. [`JobRunner::into_warm_ups`] returns the warm-ups for the
    /// next job.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, which is never the case for a job from a review.
    pub fn start(&self, warm_ups: WarmUps) -> Result<JobRunner, Problems> {
        JobRunner::new(self, warm_ups)
    }

    /// Performs the whole run, sharing `warm_ups` with other jobs.
    ///
    /// # Errors
    /// See [`Self::start`].
    pub fn run(&self, warm_ups: &mut WarmUps) -> Result<JobResult, Problems> {
        let mut runner = self.start(std::mem::take(warm_ups))?;
        loop {
            if let Some(result) = runner.advance(u64::MAX) {
                *warm_ups = runner.into_warm_ups();
                return Ok(result);
            }
        }
    }
}

/// The measurements of a [`Job`]. Its sentences are in the language that was active where the job ran.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct JobResult {
    pub(super) run: RunId,
    /// The trace hash at the end, which a replay of the run also has.
    #[serde(default)]
    pub(super) trace_hash: String,
    /// The verdict on the first objective that the whole run violates.
    pub(super) violation: Option<String>,
    /// A short verdict on an objective for lag, if no other kind of objective is violated.
    #[serde(default)]
    pub(super) lag_violation: Option<String>,
    /// The highest lag and the limit of that objective, as they are displayed.
    #[serde(default)]
    pub(super) lag_and_limit: Option<[String; 2]>,
    /// The indices of the objectives that the whole run violates, or any period of a failure.
    pub(super) violated: Vec<usize>,
    /// The display names of the objectives with too few requests for a verdict.
    pub(super) undecided: Vec<String>,
    pub(super) p99_ms: Option<Fixed>,
    pub(super) goodput: Fixed,
    pub(super) error_percent: Fixed,
    /// These are measured only for [`Case::Load`].
    #[serde(default)]
    pub(super) endpoints: Vec<EndpointResult>,
    /// For a failure, these cover only the last seconds before the repair.
    pub(super) usages: Vec<Usage>,
    /// The parts to which any call failed.
    #[serde(default)]
    pub(super) calls: Vec<Calls>,
    /// The consumers whose messages were dead-lettered, dropped or skipped, which count as the bad calls.
    #[serde(default)]
    pub(super) failed_messages: Vec<Calls>,
    /// The parts that have a leader.
    pub(super) led_parts: Vec<String>,
    /// Those in which another node led just before the repair.
    #[serde(default)]
    pub(super) failed_over: Vec<String>,
    #[serde(default)]
    pub(super) violated_guarantees: Vec<ViolatedGuarantee>,
    pub(super) backlog: Option<Backlog>,
    /// The entry point of a region whose traffic had not returned by the last seconds.
    pub(super) avoided_region: Option<String>,
    pub(super) remedy: Option<PartRemedy>,
    pub(super) cause: Option<Cause>,
    /// The causes of the other incidents, worst first.
    #[serde(default)]
    pub(super) other_causes: Vec<Cause>,
    /// For a failure, its outcome and the seconds for which an objective was violated. A replay that gave up has none.
    pub(super) effect: Option<(Outcome, u64)>,
    /// For a failure, the kind of its worst harm to the requests, and that harm in a sentence.
    #[serde(default)]
    pub(super) harm: Option<(HarmKind, String)>,
    #[serde(default)]
    pub(super) impact: Impact,
}

impl JobResult {
    pub(super) fn causes(&self) -> impl Iterator<Item = &Cause> {
        self.cause.iter().chain(&self.other_causes)
    }

    /// Returns the queue whose consumers were falling behind.
    pub(super) fn growing_queue(&self) -> Option<&str> {
        self.backlog.as_ref().filter(|backlog| backlog.is_growing).map(|backlog| backlog.queue.as_str())
    }

    /// Returns the violated objective's verdict, followed by the diagnosis.
    pub(super) fn explanation(&self) -> String {
        let diagnosis = self.cause.as_ref().map(|cause| cause.text.as_str());
        self.violation.as_deref().into_iter().chain(diagnosis).collect::<Vec<_>>().join(" ")
    }
}

/// Messages that piled up in a queue.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Backlog {
    pub queue: String,
    pub peak: u32,
    /// Whether they were still there at the end, and whether their number was still rising.
    pub remains: bool,
    pub is_growing: bool,
    /// The messages that were consumed, as a share of those that were published.
    #[serde(default)]
    pub consumed_share: Fixed,
}

/// The [`Remedy`](crate::check::remedy::Remedy) that a part was waiting for when the run ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct PartRemedy {
    pub part: String,
    pub action: String,
    pub text: String,
}

/// The diagnosis of an incident.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Cause {
    pub part: Option<String>,
    /// An [`Incident::cause`](crate::run::design::Incident::cause), or "retries" for an overload by retries.
    pub kind: String,
    pub text: String,
}

impl Cause {
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        self.part == other.part && self.kind == other.kind
    }
}
