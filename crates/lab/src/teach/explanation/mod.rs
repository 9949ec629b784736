//! "What happened" and "Show why": explains a fault, a violation or a failed request in the user's own run.
//!
//! The systems [say](netsplit_protocols::parts::narration) what they wait for and what they decide, and every claim about a
//! cause rests on a replay:
//!
//! 1. `harm` finds what is to be explained, and tests whether a changed run still has it.
//! 2. For a violation or a request, `causes` replays the run without each fault.
//! 3. `observed` records the waits and decisions of a run, and `impact` what its clients experience. An `incident` is two
//!    such runs, with and without the faults. Its *chain* is what only the first has, and `costs` compares their figures.
//! 4. `report` reads the chain forward from a fault. `chain` reads it backward from a harm, and adds the evidence: `journey`
//!    follows a request's messages, and `request` describes them. In a design, `design` describes its spans instead.
//! 5. `fixes` replays the run with other settings, starting with those that the chain suggests.
//!
//! Unlike a [counterexample](super::counterexample), an explanation keeps the run's times and nodes.

mod answer;
mod causes;
pub(super) mod chain;
mod costs;
mod design;
mod fixes;
mod harm;
mod impact;
mod incident;
mod journey;
mod observed;
mod report;
mod request;

use netsplit_protocols::parts::narration::ReasonKind;
use netsplit_scenario::Scenario;
use netsplit_sim::declare::Aspect;
use serde::{Deserialize, Serialize};

use crate::batch::search::SearchError;
use crate::check::period::Period;
use crate::i18n::text::translate;
use crate::present::narration::reasons;
use crate::present::narration::reasons::current_reasons;
use crate::present::narration::statement::render_reason;
use crate::run::timeline::entry::Origin;
use answer::SettingChange;
pub use answer::{Cost, Ending, Explanation, FaultSummary, Phase, Step, StepKind, WhatIf};
use causes::CauseSearch;
use chain::{Account, rule_in_words};
use fixes::{FixSearch, owner};
use harm::{Case, Harm, SAME_TIME};
use impact::Outcome;
use incident::Incident;
pub use report::key_moments;

/// The thing to explain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Question {
    /// The run's worst violation or, if it has none, a typical failed request, or else its last fault. If the run has
    /// faults, an allowed violation counts only if it occurs after one, and failed requests only if there are several.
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
    /// Runs the scenario up to the time `until` (ns), and finds what the question is about.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, or if its run lacks that violation, failed request or fault by then.
    pub fn new(scenario: &Scenario, question: &Question, until: u64) -> Result<Self, SearchError> {
        let case = Case::open(scenario, question, until)?;
        let _names = case.run.use_names();
        let stage = if matches!(case.harm, Harm::Faults(_)) {
            Stage::Report
        } else {
            Stage::Causes(CauseSearch::new(&case))
        };
        Ok(Self { stage, explanation: case.outline(), case })
    }

    /// Runs the next replays. Returns true once the explanation is complete.
    pub fn step(&mut self) -> bool {
        let _names = self.case.run.use_names();
        match &mut self.stage {
            Stage::Report => {
                let account = self.report_faults();
                self.present(account);
            }
            Stage::Causes(search) => {
                if let Some(causes) = search.step(&mut self.case) {
                    let account = chain::account(&mut self.case, &causes);
                    self.explanation.cause = causes.sentence;
                    self.present(account);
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

    /// The explanation so far. The steps, the cause and the costs come first, and then the other settings.
    pub fn explanation(&self) -> &Explanation {
        &self.explanation
    }

    fn report_faults(&mut self) -> Account {
        let period = Period { from: self.case.start(), to: self.case.until };
        let Case { run, harm, .. } = &mut self.case;
        let faults = if let Harm::Faults(faults) = harm { &faults[..] } else { &[] };
        let origins: Vec<Origin> = faults.iter().map(|fault| Origin::Fault(fault.index)).collect();
        // The report ends before a later fault, unless the system is still in trouble by then.
        let later = self
            .explanation
            .faults
            .iter()
            .map(|it| it.at_ns)
            .filter(|at| *at >= period.from + SAME_TIME)
            .collect();
        let incident =
            if faults.is_empty() { None } else { Incident::observe(run, &origins, period, later, None) };
        let Some(incident) = incident else {
            self.explanation.headline =
                translate(if faults.is_empty() { "report-no-faults" } else { "explain-cause-unknown" }, &[]);
            let deciding = current_reasons(run).into_iter().find(|it| it.kind() == ReasonKind::StandingRule);
            return Account { steps: Vec::new(), incident: None, deciding };
        };
        let report = report::report(run, &incident, faults);
        self.explanation.headline = incident.headline();
        self.explanation.ending = Some(report.ending);
        Account { steps: report.steps, incident: Some(incident), deciding: report.deciding }
    }

    /// Fills in everything but the other settings, and starts the search for those.
    fn present(&mut self, Account { steps, incident, deciding }: Account) {
        let Self { case, explanation, .. } = self;
        let mut reasons = Vec::from_iter(deciding.as_ref());
        if let Some(reason) = &deciding {
            explanation.rule = rule_in_words(&case.run, reason);
            explanation.setting = render_reason(&case.run, reason).setting;
            explanation.is_rule_general = reason.kind() == ReasonKind::StandingRule;
        }
        // Whether the harm is that requests fail or are slow, as opposed to wrong or lost data.
        let is_about_service =
            !matches!(&case.harm, Harm::Violation { violation, .. } if violation.aspect != Aspect::Liveness);
        let mut is_costly = !matches!(case.harm, Harm::Faults(_));
        if let Some(incident) = &incident {
            reasons.extend(incident.chain().into_iter().map(|episode| &episode.first));
            if let Some(baseline) = &incident.baseline {
                case.replays += 1;
                // Beside wrong data, it is no news that the requests went well.
                if is_about_service || incident.outcome() != Outcome::Unharmed {
                    explanation.outcome = incident.headline();
                }
                explanation.costs = costs::costs(&incident.observed, baseline);
                is_costly |= incident.outcome() != Outcome::Unharmed || incident.is_costly();
                if is_about_service {
                    explanation.phases = report::phases(incident, case.run.faults());
                }
            }
        }
        // A violation of safety has other remedies than the outage that comes with it.
        let risks = match &case.harm {
            Harm::Violation { id, violation, .. } => {
                reasons::risks(&case.run, owner(&case.run, id).numbering.index, violation.aspect)
            }
            _ => Vec::new(),
        };
        if !is_about_service {
            reasons.truncate(1);
        }
        reasons.extend(&risks);
        let has_lost_writes =
            is_about_service && explanation.costs.iter().any(|cost| cost.id == costs::LOST_WRITES);
        let durability_risks =
            if has_lost_writes { reasons::risks(&case.run, 0, Aspect::Durability) } else { Vec::new() };
        reasons.splice(..0, durability_risks.first());
        // A harmless fault needs no other settings.
        if !is_costly {
            reasons.clear();
        }
        let suggestions: Vec<_> = reasons.iter().flat_map(|it| it.reason.what_ifs.clone()).collect();
        explanation.deciding_step =
            deciding.as_ref().and_then(|it| steps.iter().rposition(|step| step.reason_id == Some(it.id())));
        explanation.steps = steps.into_iter().map(Step::new).collect();
        self.stage = Stage::Fixes(Box::new(FixSearch::new(case, incident, &suggestions)));
    }
}
