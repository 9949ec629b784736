//! "Show why": explains a violation or a failed request in the user's own run, from the fault to the harm.
//!
//! Unlike a [counterexample](super::counterexample), an explanation keeps the run's times and nodes, and it names
//! causes. Each such claim rests on a replay:
//!
//! 1. `harm` finds what is to be explained, and tests whether a changed run still has it.
//! 2. `causes` replays the run without each fault.
//! 3. `chain` puts the needed faults, their effects and the harm into sentences. `journey` follows a request's
//!    messages for it, and `request` describes them. In a design, `design` describes its spans instead.
//!    `situation` adds what state the cluster is in.
//! 4. `fixes` lists settings, of which the first that prevents the violation in a replay is offered.

mod causes;
mod chain;
mod design;
mod fixes;
mod harm;
mod journey;
mod request;
mod situation;

use std::fmt;

use netsplit_scenario::{Params, Scenario};
use serde::{Deserialize, Serialize};

use crate::batch::search::SearchError;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use causes::CauseSearch;
use fixes::FixSearch;
use harm::Case;

/// The thing to explain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Question {
    /// The run's worst violation or, if it has none, a typical failed request.
    Worst,
    /// A violation of the guarantee or invariant with this id: the first after the latest fault that is followed by one.
    Promise(String),
    /// An anomaly that clients have seen, such as a stale read.
    Anomaly,
    /// The failed request with this number. They are counted from 1, in the order in which they fail.
    Request(u64),
    /// The last failed request of the client with this name, or of any client.
    LastFailure(Option<String>),
}

/// The answer to a [`Question`], in the active language. The field names are JSON keys, so they cannot change.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Explanation {
    /// A summary of the harm, such as "Acknowledged writes are lost".
    pub headline: String,
    /// The id of the violated guarantee or invariant, unless this is about a request.
    pub promise: Option<String>,
    /// The number of the failed request, unless this is about a violation.
    pub request: Option<u64>,
    /// The events, in chronological order. The last step is the harm.
    pub steps: Vec<Step>,
    /// The result of the replays without the faults.
    pub cause: String,
    /// Whether the system allows the violation, and what prevents it. May be empty.
    pub prevention: String,
    /// The settings that prevent the violation, as overrides of `system.params`.
    pub fix: Option<Params>,
    /// Those settings in words, such as `“Replication” set to “Synchronous”`. Empty if there are none.
    pub fix_label: String,
    /// The number of replays behind `cause` and `prevention`.
    pub replays: u64,
    /// The time beyond which no replay has looked (ns).
    pub replayed_until_ns: u64,
}

/// One step of an [`Explanation`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Step {
    /// The time of the step (ns).
    pub at_ns: u64,
    /// One or more sentences.
    pub text: String,
    /// The names of the nodes that the step is about.
    pub subjects: Vec<String>,
}

impl Explanation {
    /// Returns `scenario` with the settings of [`Self::fix`].
    pub fn fixed(&self, scenario: &Scenario) -> Option<Scenario> {
        fixes::apply(scenario, self.fix.as_ref()?)
    }

    /// Says how the claims were checked. Empty if there was nothing to check.
    pub fn method(&self) -> String {
        let args = [("count", self.replays.to_string()), ("time", format_time(self.replayed_until_ns))];
        if self.replays == 0 { String::new() } else { translate("explain-method", &args) }
    }
}

impl fmt::Display for Explanation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.headline)?;
        for (number, step) in (1..).zip(&self.steps) {
            write!(f, "\n{number:>3}. {:>9}  {}", format_time(step.at_ns), step.text)?;
        }
        let method = self.method();
        let mut paragraphs =
            [&self.cause, &self.prevention, &method].into_iter().filter(|text| !text.is_empty());
        paragraphs.try_for_each(|text| write!(f, "\n\n{text}"))
    }
}

/// Answers a question about a whole run.
///
/// # Errors
/// Fails if the scenario is invalid, or if its run lacks that violation or failed request.
pub fn explain(scenario: &Scenario, question: &Question) -> Result<Explanation, SearchError> {
    let mut explainer = Explainer::new(scenario, question, u64::MAX)?;
    while !explainer.step() {}
    Ok(explainer.explanation)
}

enum Phase {
    Causes(CauseSearch),
    Fixes(FixSearch),
    Done,
}

/// Does the work of [`explain`] one replay at a time, so that a frontend can show its progress and stop early.
pub struct Explainer {
    case: Case,
    phase: Phase,
    explanation: Explanation,
}

impl Explainer {
    /// Runs the scenario up to the time `until` (ns), and finds what the question is about.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, or if its run lacks that violation or failed request by then.
    pub fn new(scenario: &Scenario, question: &Question, until: u64) -> Result<Self, SearchError> {
        let case = Case::open(scenario, question, until)?;
        Ok(Self { phase: Phase::Causes(CauseSearch::new(&case)), explanation: case.outline(), case })
    }

    /// Runs the next replay. Returns true once the explanation is complete.
    pub fn step(&mut self) -> bool {
        let Self { case, phase, explanation } = self;
        match phase {
            Phase::Causes(search) => {
                if let Some(causes) = search.step(case) {
                    explanation.steps = chain::steps(case, &causes);
                    explanation.cause = causes.sentence;
                    *phase = Phase::Fixes(FixSearch::new(case));
                }
            }
            Phase::Fixes(search) => {
                if let Some(result) = search.step(case) {
                    (explanation.prevention, explanation.fix) = result;
                    explanation.fix_label =
                        explanation.fix.as_ref().map(|fix| search.label(fix)).unwrap_or_default();
                    *phase = Phase::Done;
                }
            }
            Phase::Done => {}
        }
        explanation.replays = case.replays;
        matches!(phase, Phase::Done)
    }

    /// The explanation so far. The headline is known first, then the steps and the cause, and then the prevention.
    pub fn explanation(&self) -> &Explanation {
        &self.explanation
    }
}
