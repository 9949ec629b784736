//! A [`Case`] is the user's run together with the subject of a question.
//!
//! A *replay* is a run of a changed copy of the scenario, for example without one of its faults.

use netsplit_scenario::design::Objective;
use netsplit_scenario::{Scenario, Seed};
use netsplit_sim::history::{Cause, Outcome};
use netsplit_sim::small;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::assessment::Assessment;
use super::incident::{event_limit, scenario_with};
use super::subject::{self, Subject};
use super::{Explanation, FaultSummary, Question, costs, summary};
use crate::batch::search::SearchError;
use crate::catalog::ids::FaultType;
use crate::check::grade::Grade;
use crate::check::promises::{DEFAULT_STEP_BUDGET, check_one};
use crate::i18n::text::translate;
use crate::present::harm::{Harm, HarmKind};
use crate::run::experiment::{Experiment, Options};
use crate::run::marks::EventMark;
use crate::run::monitors::DURABLE;
use crate::run::recording::records::{LogEvent, LogRecord};
use crate::run::timeline::expanded_scenario;
use crate::run::timeline::faults::{FaultBlock, fault_in_words};
use crate::run::trace::advance_within;
use crate::teach::counterexample::violation::{grade, marks};
use crate::teach::runs_user_code;

/// A replay goes on for at least this long after the run, so that a change that only delays a violation is not taken
/// for one that prevents it.
pub(super) const MIN_EXTRA_TIME: Nanos = 20 * SECOND;
/// Faults that begin less than this far apart count as simultaneous.
pub(super) const SAME_TIME: Nanos = MILLISECOND;
/// A replay looks for a failure like an example's for this many times as long as that request has waited.
const EXAMPLE_WAITS: u64 = 3;
/// The number of other seeds that tell an effect from luck.
const OTHER_SEEDS: usize = 3;

/// The result of a replay.
pub(super) enum Trial {
    Harmed,
    Unharmed,
    /// The changed scenario is invalid, or its run could not be graded.
    Undecided,
}

pub(super) struct Case {
    pub run: Experiment,
    pub subject: Subject,
    pub assessment: Assessment,
    /// The harm that the headline names, and that a fix has to remove.
    pub harm: Option<Harm>,
    /// The time up to which the question looks at the run.
    pub until: Nanos,
    /// The time at which replays end.
    pub horizon: Nanos,
    pub replays: u64,
    /// The number of events that the search for a fix has simulated.
    pub events: u64,
    event_limit: u64,
    /// Whether the harm is that acknowledged writes are still missing at `until`.
    is_lasting_loss: bool,
    /// Whether the subject is a request that only stands for all that have failed.
    is_example: bool,
}

/// Simulates and checks a scenario up to the time `until`. Its chaos entries are expanded, so that each fault can
/// be left out.
pub(super) fn load_run(scenario: &Scenario, until: Nanos) -> Result<Experiment, SearchError> {
    let mut run = Experiment::open(scenario)?;
    if scenario.faults.iter().any(|fault| fault.chaos().is_some()) && scenario.system.recording.is_none() {
        run = Experiment::open(&Scenario { branches: Vec::new(), compare: None, ..expanded_scenario(&run) })?;
    }
    let _names = run.use_names();
    run.seek(until.min(run.duration()));
    while !run.run_checker(u64::MAX) {}
    Ok(run)
}

/// The harm that a question is about. A stall stands for whatever the requests suffered.
fn harm_of(
    run: &Experiment,
    question: &Question,
    subject: &Subject,
    assessment: &Assessment,
) -> Option<Harm> {
    let account = &assessment.account;
    match subject {
        Subject::Violation { id, violation, .. } => {
            let is_stall = violation.is_stall && !Objective::is_id(id) && !runs_user_code(run);
            let known = account.harms.iter().find(|harm| harm.promise.as_ref() == Some(id));
            let measured = account.service_harm().filter(|_| is_stall).or(known).cloned();
            measured.or_else(|| Some(Harm::of_violation(run, &grade(run, id)?)))
        }
        Subject::Request(_) if *question != Question::Worst => account
            .harms
            .iter()
            .find(|harm| matches!(harm.kind, HarmKind::Outage | HarmKind::Failures))
            .cloned(),
        Subject::Request(_) | Subject::Faults(_) => account.harms.first().cloned(),
    }
}

impl Case {
    pub(super) fn open(scenario: &Scenario, question: &Question, until: u64) -> Result<Self, SearchError> {
        let run = load_run(scenario, until)?;
        let _names = run.use_names();
        let (subject, assessment) = subject::find(&run, question)?;
        let until = run.now();
        let is_example = *question == Question::Worst;
        let horizon = match &subject {
            Subject::Violation { id, .. } if Objective::is_id(id) => until,
            Subject::Violation { .. } => until + until.max(MIN_EXTRA_TIME),
            Subject::Request(request) if is_example => {
                request.ended + EXAMPLE_WAITS * (request.ended - request.sent)
            }
            Subject::Request(request) => request.ended + (request.ended - request.sent),
            Subject::Faults(_) => until,
        };
        Ok(Self {
            is_lasting_loss: matches!(&subject, Subject::Violation { id, .. } if id == DURABLE)
                && !is_durable(&run),
            horizon: horizon.min(run.duration()),
            harm: harm_of(&run, question, &subject, &assessment),
            replays: assessment.replays(),
            events: 0,
            event_limit: event_limit(&run),
            is_example,
            run,
            subject,
            assessment,
            until,
        })
    }

    /// The time of the harm.
    pub(super) fn time(&self) -> Nanos {
        match &self.subject {
            Subject::Violation { violation, .. } => violation.step.at,
            Subject::Request(request) => request.ended,
            Subject::Faults(_) => self.until,
        }
    }

    /// The time at which the first request that shows the harm was sent.
    pub(super) fn start(&self) -> Nanos {
        match &self.subject {
            Subject::Violation { violation, .. } => {
                violation.operations.first().unwrap_or(&violation.step).period.from
            }
            Subject::Request(request) => request.sent,
            Subject::Faults(faults) => faults.first().map_or(0, |fault| fault.from),
        }
    }

    /// The fields of the explanation that need no further replay.
    pub(super) fn outline(&self, question: &Question) -> Explanation {
        let assessment = &self.assessment;
        let is_violation = self.harm.as_ref().is_none_or(|it| it.promise.is_some());
        let (headline, promise, request) = match &self.subject {
            Subject::Violation { id, violation, .. } if is_violation => {
                (violation.outcome.clone(), Some(id.clone()), None)
            }
            Subject::Violation { id, .. } => (summary::service_headline(assessment), Some(id.clone()), None),
            Subject::Request(request) if *question != Question::Worst => {
                (request.headline(&self.run), None, Some(request.number))
            }
            Subject::Request(request) => (summary::headline(assessment), None, Some(request.number)),
            Subject::Faults(faults) if faults.is_empty() => (translate("report-no-faults", &[]), None, None),
            Subject::Faults(_) => (summary::headline(assessment), None, None),
        };
        let numbered = numbered_faults(&self.run);
        let faults = if let Subject::Faults(faults) = &self.subject { &faults[..] } else { &[] };
        let summarize = |(number, fault): (u64, &FaultBlock)| FaultSummary {
            number,
            at_ns: fault.from,
            label: fault.label.clone(),
            description: fault_in_words(&self.run, fault),
            is_subject: faults.iter().any(|it| it.index == fault.index),
        };
        Explanation {
            faults: (1..).zip(&numbered).map(summarize).collect(),
            harm: self.harm.clone(),
            outcome: summary::outcome(assessment, &headline),
            costs: costs::costs(assessment),
            keeps_other_faults: assessment.keeps_other_faults(),
            headline,
            promise,
            request,
            replayed_until_ns: self.horizon.max(self.until),
            ..Explanation::default()
        }
    }

    /// The run's scenario, without the sections that could refer to a fault that a replay leaves out.
    pub(super) fn scenario(&self) -> Scenario {
        scenario_with(&self.run, &|_| true)
    }

    /// Runs a changed scenario, and looks for the same kind of harm.
    pub(super) fn replay(&mut self, scenario: &Scenario) -> Trial {
        let Ok(mut run) = Experiment::open_with(scenario, Options::FORWARD_ONLY) else {
            return Trial::Undecided;
        };
        self.replays += 1;
        let mut is_decided = true;
        let is_violation = matches!(self.subject, Subject::Violation { .. });
        // With another seed, the client sends its requests at other times.
        let slack = if is_violation || scenario.seed == self.run.document().seed { 0 } else { SECOND };
        let end = (self.horizon + slack).min(run.duration());
        // Lost data can come back, so a violation is checked where the question ends as well as at the end of the replay.
        let check_times: &[u64] = if is_violation && self.until < end { &[self.until, end] } else { &[end] };
        for &time in check_times {
            if advance_within(&mut run, time, self.event_limit).is_none() {
                return Trial::Undecided;
            }
            while !run.run_checker(u64::MAX) {}
            match self.has_harm(&run) {
                Some(true) => return Trial::Harmed,
                result => is_decided = result.is_some() && run.now() >= time,
            }
        }
        if is_decided { Trial::Unharmed } else { Trial::Undecided }
    }

    /// Returns a seed other than the run's with which a changed scenario has the harm, if it finds one.
    pub(super) fn harmful_seed(&mut self, scenario: &Scenario) -> Option<Seed> {
        let mut seeds = other_seeds(scenario).take(OTHER_SEEDS);
        seeds.find(|seed| {
            matches!(self.replay(&Scenario { seed: seed.clone(), ..scenario.clone() }), Trial::Harmed)
        })
    }

    /// Whether a replay has the same kind of harm as this case. Returns `None` if its check is undecided.
    fn has_harm(&self, run: &Experiment) -> Option<bool> {
        match &self.subject {
            // Faults that lose a write only briefly do not explain a lasting loss.
            _ if self.is_lasting_loss && is_durable(run) => Some(false),
            // An invariant has a result only if it is violated.
            Subject::Violation { id, since, .. } => {
                grade(run, id).map_or(Some(false), |result| match result.grade {
                    Grade::Undecided => None,
                    Grade::Kept => Some(false),
                    _ => Some(
                        *since == 0
                            || marks(run, &result).last().is_none_or(|EventMark { time, .. }| time >= since),
                    ),
                })
            }
            // A client that waits for each reply sends other requests in a changed run, so any failure counts.
            Subject::Request(request) => {
                let is_failure = |record: &LogRecord| {
                    let LogEvent::Failed { outcome: Outcome::Fail(cause) | Outcome::Unknown(cause), .. } =
                        record.kind
                    else {
                        return false;
                    };
                    let is_own = record.node == request.client
                        && (cause == Cause::ClientCrash) == (request.cause == Cause::ClientCrash);
                    record.time >= request.sent && (is_own || (self.is_example && cause == request.cause))
                };
                Some(run.recorder.log.iter().any(is_failure))
            }
            Subject::Faults(_) => Some(false),
        }
    }
}

/// Seeds that differ from the scenario's.
pub(super) fn other_seeds(scenario: &Scenario) -> impl Iterator<Item = Seed> + use<> {
    let seed = scenario.seed.value();
    (1..).map(move |bits| Seed::from_value(seed ^ bits))
}

fn is_durable(run: &Experiment) -> bool {
    check_one(run, DURABLE, DEFAULT_STEP_BUDGET).is_some_and(|result| result.grade == Grade::Kept)
}

/// The faults that have begun by the cursor, in the order of their start times. A restart only ends another.
pub(super) fn numbered_faults(run: &Experiment) -> Vec<FaultBlock> {
    let mut faults = run.faults();
    faults.retain(|fault| fault.from <= run.now() && fault.fault_type() != Some(FaultType::Restart));
    small::sort_by_key(&mut faults, |fault| fault.from);
    faults
}
