//! "What happened" and "Show why": explains a fault, a violation or a failed request in the user's own run.
//!
//! The systems [say](netsplit_protocols::parts::narration) what they wait for and what they decide, and every claim about a
//! cause rests on a replay:
//!
//! 1. `subject` finds what is to be explained. Its `assessment` measures the [harm](crate::present::harm) against a replay
//!    without the faults, and `summary` and `costs` put that into words. Together they are a `case`.
//! 2. For a violation or a request, `causes` replays the run without each fault.
//! 3. `observed` records the waits and decisions of a run. An `incident` is two such runs, with and without the faults, and
//!    its *chain* is what only the first has.
//! 4. `report` reads the chain forward from a fault, and `phases` divides its time. `chain` reads it backward from a harm, and
//!    adds the evidence: `journey` follows a request's messages, and `request` describes them. In a design, `design` describes
//!    its spans instead.
//! 5. `fixes` searches the settings that the chain names for a change that removes the harm.
//!
//! Unlike a [counterexample](super::counterexample), an explanation keeps the run's times and nodes.

mod answer;
mod assessment;
mod case;
mod causes;
pub(super) mod chain;
mod costs;
mod design;
mod fixes;
mod incident;
mod journey;
mod observed;
mod phases;
mod report;
mod request;
mod subject;
mod summary;

use netsplit_protocols::parts::narration::ReasonKind;
use netsplit_scenario::Scenario;
use netsplit_sim::time::Nanos;
use serde::{Deserialize, Serialize};

use crate::batch::search::SearchError;
use crate::present::narration::reasons::{RunReason, current_reasons};
use crate::present::narration::statement::render_reason;
use crate::run::experiment::Experiment;
use crate::run::marks::Period;
use answer::SettingChange;
pub use answer::{Cost, Ending, Explanation, FaultSummary, Phase, Step, StepKind, WhatIf};
pub(super) use assessment::disturbances;
use case::{Case, SAME_TIME};
use causes::CauseSearch;
use chain::{Narrative, rule_in_words};
use fixes::FixSearch;
use incident::Incident;
pub use report::key_moments;
use subject::{Subject, origins_of};

/// The thing to explain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Question {
    /// The worst harm that the faults have done: a violation, a typical failed request, or else what followed the faults.
    /// If they have done none, it is what goes wrong without them, or else the last fault.
    Worst,
    /// A violation of the guarantee or invariant with this id: the first after the latest fault that is followed by one.
    Promise(String),
    /// An anomaly that clients have seen, such as a stale read.
    Anomaly,
    /// The failed request with this number. They are counted from 1, in the order in which they fail.
    Request(u64),
    /// The last failed request of the client with this name, or of any client.
    LastFailure(Option<String>),
    /// The fault with this number, and those that begin together with it. They are counted from 1, in the order in which they
    /// begin. A restart does not count.
    Fault(u64),
    /// The last of those faults. If there is none, the answer is the system's standing rule.
    LastFault,
    /// The latest violation of the guarantee or invariant with this id, or else the latest anomaly. A status line names that
    /// one.
    LatestViolation(Option<String>),
}

/// Answers a question about a whole run, without searching for a fix.
///
/// # Errors
/// Fails like [`explain`].
pub(super) fn explain_without_fixes(
    scenario: &Scenario,
    question: &Question,
) -> Result<Explanation, SearchError> {
    let mut explainer = Explainer::new(scenario, question, u64::MAX)?;
    while matches!(explainer.stage, Stage::Report | Stage::Causes(_)) {
        explainer.step();
    }
    Ok(explainer.explanation)
}

/// Answers a question about a whole run.
///
/// # Errors
/// Fails if the scenario is invalid, or if its run lacks that violation, failed request or fault.
pub fn explain(scenario: &Scenario, question: &Question) -> Result<Explanation, SearchError> {
    let mut explainer = Explainer::new(scenario, question, u64::MAX)?;
    while !explainer.step() {}
    Ok(explainer.explanation)
}

enum Stage {
    Report,
    Causes(CauseSearch),
    Fixes(Box<FixSearch>),
    Done,
}

/// Does the work of [`explain`] a few replays at a time, so that a frontend can show its progress and stop early.
pub struct Explainer {
    case: Case,
    stage: Stage,
    explanation: Explanation,
}

impl Explainer {
    /// Runs the scenario up to the time `until`, and finds what the question is about.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, or if its run lacks that violation, failed request or fault by then.
    pub fn new(scenario: &Scenario, question: &Question, until: Nanos) -> Result<Self, SearchError> {
        let case = Case::open(scenario, question, until)?;
        let _names = case.run.use_names();
        let stage = if matches!(case.subject, Subject::Faults(_)) {
            Stage::Report
        } else {
            Stage::Causes(CauseSearch::new(&case))
        };
        Ok(Self { stage, explanation: case.outline(question), case })
    }

    /// Runs the next replays. Returns true once the explanation is complete.
    pub fn step(&mut self) -> bool {
        let _names = self.case.run.use_names();
        match &mut self.stage {
            Stage::Report => {
                let narrative = self.report_faults();
                self.present(narrative);
            }
            Stage::Causes(search) => {
                if let Some(causes) = search.step(&mut self.case) {
                    let narrative = chain::narrate(&mut self.case, &causes);
                    self.explanation.cause = causes.sentence;
                    self.present(narrative);
                }
            }
            Stage::Fixes(search) => {
                if search.step(&mut self.case, &mut self.explanation) {
                    self.stage = Stage::Done;
                }
            }
            Stage::Done => {}
        }
        self.explanation.replays = self.case.replays;
        matches!(self.stage, Stage::Done)
    }

    /// The explanation so far. The headline and the costs come first, then the steps and the cause, and then the fixes.
    pub fn explanation(&self) -> &Explanation {
        &self.explanation
    }

    fn report_faults(&mut self) -> Narrative {
        let Case { run, subject, assessment, .. } = &mut self.case;
        let faults = if let Subject::Faults(faults) = subject { &faults[..] } else { &[] };
        let period = faults.first().map(|fault| Period { from: fault.from, to: assessment.until() });
        let Some(incident) =
            period.and_then(|period| Incident::observe(run, &origins_of(faults), period, None))
        else {
            return Narrative { steps: Vec::new(), incident: None, deciding: standing_rule(run) };
        };
        let report = report::report(run, &incident, assessment, faults);
        self.explanation.ending = Some(report.ending);
        Narrative { steps: report.steps, incident: Some(incident), deciding: report.deciding }
    }

    /// Fills in everything but the other settings, and starts the search for those.
    fn present(&mut self, Narrative { steps, incident, deciding }: Narrative) {
        let Self { case, explanation, .. } = self;
        if let Some(reason) = &deciding {
            explanation.set_rule(&case.run, reason);
            explanation.deciding_step = steps.iter().rposition(|step| step.reason_id == Some(reason.id()));
        }
        let has_phases = match &case.subject {
            Subject::Violation { violation, .. } if !violation.is_stall => false,
            Subject::Faults(faults) => faults.iter().all(|fault| fault.from < faults[0].from + SAME_TIME),
            // With faults at several times, it is unclear from which one a phase would count.
            _ => summary::common_start(&case.assessment).is_some(),
        };
        if let Some(incident) = incident.as_ref().filter(|it| it.baseline.is_some() && has_phases) {
            explanation.phases = phases::phases(incident, &case.assessment.overall(), case.run.faults());
        }
        explanation.steps = steps.into_iter().map(Step::new).collect();
        self.stage = match FixSearch::new(case, incident.as_ref(), deciding) {
            Some(search) => Stage::Fixes(Box::new(search)),
            None => Stage::Done,
        };
    }
}

impl Explanation {
    fn set_rule(&mut self, run: &Experiment, reason: &RunReason) {
        self.rule = rule_in_words(run, reason);
        self.setting = render_reason(run, reason).setting;
        self.is_rule_general = reason.kind() == ReasonKind::StandingRule;
    }
}

fn standing_rule(run: &Experiment) -> Option<RunReason> {
    current_reasons(run).into_iter().find(|reason| reason.kind() == ReasonKind::StandingRule)
}
