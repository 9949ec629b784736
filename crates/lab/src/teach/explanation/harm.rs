//! Finds the violation, the failed request or the fault that a question is about, and looks for it in changed runs.
//!
//! That thing is the *harm*, and a [`Case`] is the user's run together with it. A *replay* is a run of a changed copy of
//! the scenario, for example without one of its faults.

use netsplit_scenario::design::Objective;
use netsplit_scenario::{Scenario, Seed};
use netsplit_sim::declare::Aspect;
use netsplit_sim::history::{Cause, Outcome};
use netsplit_sim::small;
use netsplit_sim::time::{MILLISECOND, SECOND};

use super::incident::{event_limit, scenario_with};
use super::observed::advance;
use super::request::FailedRequest;
use super::{Explanation, FaultSummary, Question};
use crate::batch::search::{SearchError, check_known, violations};
use crate::catalog::ids::FaultType;
use crate::check::consistency::LINEARIZABLE;
use crate::check::grade::Grade;
use crate::check::promises::{DEFAULT_STEP_BUDGET, check_one};
use crate::run::experiment::{Experiment, Options};
use crate::run::monitors::DURABLE;
use crate::run::recording::records::{LogEvent, LogRecord};
use crate::run::timeline::expanded_scenario;
use crate::run::timeline::faults::{FaultBlock, fault_in_words};
use crate::teach::counterexample::faults::effective_origins;
use crate::teach::counterexample::violated_part;
use crate::teach::counterexample::violation::{Violation, grade, marks};

/// A replay goes on for at least this long after the run, so that a change that only delays a violation is not taken
/// for one that prevents it (ns).
const MIN_EXTRA_TIME: u64 = 20 * SECOND;
/// Faults that begin less than this far apart count as simultaneous (ns).
pub(super) const SAME_TIME: u64 = MILLISECOND;
/// The number of other seeds that tell an effect from luck.
const OTHER_SEEDS: u64 = 3;
/// Failures go on to the end if there is one in the last of this many parts of the time since the first fault.
const FINAL_SHARE: u64 = 20;
const MIN_TYPICAL_FAILURES: u64 = 5;

pub(super) enum Harm {
    /// `part` is the part of a design that the guarantee `id` belongs to.
    Violation {
        id: String,
        violation: Box<Violation>,
        part: Option<Box<Experiment>>,
        /// Violations before this time (ns) are not the one in question.
        since: u64,
    },
    Request(FailedRequest),
    /// No harm in particular, but whatever follows from these simultaneous faults. There are none in a run without faults.
    Faults(Vec<FaultBlock>),
}

/// The result of a replay.
pub(super) enum Trial {
    Harmed,
    /// The harm is gone. This is the run, at the time at which the replay ended.
    Unharmed(Box<Experiment>),
    /// The changed scenario is invalid, or its run could not be graded.
    Undecided,
}

/// A run with its harm.
pub(super) struct Case {
    /// Its chaos entries are expanded, so that each fault can be left out.
    pub run: Experiment,
    pub harm: Harm,
    /// The time up to which the question looks at the run (ns).
    pub until: u64,
    /// The time at which replays end (ns).
    pub horizon: u64,
    pub replays: u64,
    event_limit: u64,
    /// Whether the harm is that acknowledged writes are still missing at `until`.
    is_lasting_loss: bool,
}

impl Case {
    pub(super) fn open(scenario: &Scenario, question: &Question, until: u64) -> Result<Self, SearchError> {
        let mut run = Experiment::open(scenario)?;
        if scenario.faults.iter().any(|fault| fault.chaos().is_some()) && scenario.system.recording.is_none()
        {
            run = Experiment::open(&Scenario {
                branches: Vec::new(),
                compare: None,
                ..expanded_scenario(&run)
            })?;
        }
        let _names = run.use_names();
        run.seek(until.min(run.duration()));
        while !run.run_checker(u64::MAX) {}
        let (harm, until) = (find_harm(&run, question)?, run.now());
        let horizon = match &harm {
            Harm::Violation { id, .. } if Objective::is_id(id) => until,
            Harm::Violation { .. } => until + until.max(MIN_EXTRA_TIME),
            Harm::Request(request) => request.ended + (request.ended - request.sent),
            Harm::Faults(_) => until,
        };
        let event_limit = event_limit(&run);
        let is_lasting_loss =
            matches!(&harm, Harm::Violation { id, .. } if id == DURABLE) && !is_durable(&run);
        Ok(Self {
            is_lasting_loss,
            horizon: horizon.min(run.duration()),
            run,
            harm,
            until,
            replays: 0,
            event_limit,
        })
    }

    /// The time of the harm (ns).
    pub(super) fn time(&self) -> u64 {
        match &self.harm {
            Harm::Violation { violation, .. } => violation.step.at,
            Harm::Request(request) => request.ended,
            Harm::Faults(_) => self.until,
        }
    }

    /// The time at which the first request that shows the harm was sent (ns).
    pub(super) fn start(&self) -> u64 {
        match &self.harm {
            Harm::Violation { violation, .. } => {
                violation.operations.first().unwrap_or(&violation.step).period.from
            }
            Harm::Request(request) => request.sent,
            Harm::Faults(faults) => faults.first().map_or(0, |fault| fault.from),
        }
    }

    /// The fields of the explanation that need no replay.
    pub(super) fn outline(&self) -> Explanation {
        let (headline, promise, request) = match &self.harm {
            Harm::Violation { id, violation, .. } => (violation.outcome.clone(), Some(id.clone()), None),
            Harm::Request(request) => (request.headline(&self.run), None, Some(request.number)),
            Harm::Faults(_) => Default::default(),
        };
        let numbered = numbered_faults(&self.run);
        let faults = if let Harm::Faults(faults) = &self.harm { &faults[..] } else { &[] };
        let summarize = |(number, fault): (u64, &FaultBlock)| FaultSummary {
            number,
            at_ns: fault.from,
            label: fault.label.clone(),
            description: fault_in_words(&self.run, fault),
            is_subject: faults.iter().any(|it| it.index == fault.index),
        };
        Explanation {
            faults: (1..).zip(&numbered).map(summarize).collect(),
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
        let is_violation = matches!(self.harm, Harm::Violation { .. });
        // With another seed, the client sends its requests at other times.
        let slack = if is_violation || scenario.seed == self.run.document().seed { 0 } else { SECOND };
        let end = (self.horizon + slack).min(run.duration());
        // Lost data can come back, so a violation is checked where the question ends as well as at the end of the replay.
        let check_times: &[u64] = if is_violation && self.until < end { &[self.until, end] } else { &[end] };
        for &time in check_times {
            if advance(&mut run, time, self.event_limit).is_none() {
                return Trial::Undecided;
            }
            while !run.run_checker(u64::MAX) {}
            match self.has_harm(&run) {
                Some(true) => return Trial::Harmed,
                result => is_decided = result.is_some() && run.now() >= time,
            }
        }
        if is_decided { Trial::Unharmed(Box::new(run)) } else { Trial::Undecided }
    }

    /// Runs a changed scenario as far as the question looks, without grading it.
    pub(super) fn rerun(&mut self, scenario: &Scenario) -> Option<Experiment> {
        let mut run = Experiment::open_with(scenario, Options::LIGHTWEIGHT).ok()?;
        self.replays += 1;
        advance(&mut run, self.until, self.event_limit).map(|()| run)
    }

    /// Returns a seed other than the run's with which a changed scenario has the harm, if it finds one.
    pub(super) fn harmful_seed(&mut self, scenario: &Scenario) -> Option<Seed> {
        let mut seeds = (1..=OTHER_SEEDS).map(|bits| Seed::from_value(scenario.seed.value() ^ bits));
        seeds.find(|seed| {
            matches!(self.replay(&Scenario { seed: seed.clone(), ..scenario.clone() }), Trial::Harmed)
        })
    }

    /// Whether a replay has the same kind of harm as this case. Returns `None` if its check is undecided.
    fn has_harm(&self, run: &Experiment) -> Option<bool> {
        match &self.harm {
            // Faults that lose a write only briefly do not explain a lasting loss. A fix has to prevent both.
            _ if self.is_lasting_loss
                && run.document().has_same_system(self.run.document())
                && is_durable(run) =>
            {
                Some(false)
            }
            // An invariant has a result only if it is violated.
            Harm::Violation { id, since, .. } => {
                grade(run, id).map_or(Some(false), |result| match result.grade {
                    Grade::Undecided => None,
                    Grade::Kept => Some(false),
                    _ => {
                        Some(*since == 0 || marks(run, &result).last().is_none_or(|(_, time)| time >= since))
                    }
                })
            }
            // A client that waits for each reply sends other requests in a changed run, so any failure counts.
            Harm::Request(request) => {
                let is_failure = |record: &LogRecord| {
                    matches!(record.kind, LogEvent::Failed { outcome: Outcome::Fail(cause) | Outcome::Unknown(cause), .. } if (cause == Cause::ClientCrash) == (request.cause == Cause::ClientCrash))
                        && record.node == request.client
                        && record.time >= request.sent
                };
                Some(run.recorder.log.iter().any(is_failure))
            }
            Harm::Faults(_) => Some(false),
        }
    }
}

fn is_durable(run: &Experiment) -> bool {
    check_one(run, DURABLE, DEFAULT_STEP_BUDGET).is_some_and(|result| result.grade == Grade::Kept)
}

fn find_harm(run: &Experiment, question: &Question) -> Result<Harm, SearchError> {
    match question {
        Question::Worst => find_worst(run),
        Question::Fault(number) => find_faults(run, Some(*number)),
        Question::LastFault => find_faults(run, None),
        Question::Promise(id) => find_violation(run, id),
        Question::LatestViolation(id) => {
            let harm = find_harm(run, &id.clone().map_or(Question::Anomaly, Question::Promise))?;
            Ok(latest_occurrence(run, harm))
        }
        Question::Anomaly => {
            let mut ids = run.instance().algorithm().operations.iter().map(|object| object.promise);
            ids.find_map(|id| find_violation(run, id).ok())
                .map_or_else(|| find_violation(run, LINEARIZABLE), Ok)
        }
        Question::Request(number) => find_request(run, Some(*number), None, "explain-no-request"),
        Question::LastFailure(client) => find_request(run, None, client.as_deref(), "explain-no-failure"),
    }
}

/// Finds the last failed request with this number and this client. `error_id` is the message if there is none.
fn find_request(
    run: &Experiment,
    number: Option<u64>,
    client: Option<&str>,
    error_id: &str,
) -> Result<Harm, SearchError> {
    let search = FailedRequest::find(run, number, client);
    match search.found {
        Some(request) => Ok(Harm::Request(request)),
        None => Err(SearchError::new(error_id, &[("count", search.failure_count.to_string())])),
    }
}

/// Answers [`Question::Worst`].
fn find_worst(run: &Experiment) -> Result<Harm, SearchError> {
    let first_fault_at = effective_origins(run).first().map_or(0, |(at, _)| *at);
    if let Some(id) = worst_violation(run, first_fault_at) {
        return find_violation(run, &id);
    }
    // A statement can fail, but it is not a request.
    let (has_script, has_faults) = (run.capabilities.script.is_some(), !numbered_faults(run).is_empty());
    if has_script && !has_faults {
        return Err(SearchError::new("interleavings-no-anomaly", &[]));
    }
    let failures_before =
        |time: u64| FailedRequest::search(run, &|it| it.ended < time).found.map_or(0, |it| it.number);
    // Requests that failed before the first fault say nothing about it, and a few failures are not typical of anything.
    let (earlier, all) = (failures_before(first_fault_at), failures_before(u64::MAX));
    let min_failures = if has_faults { MIN_TYPICAL_FAILURES } else { 1 };
    if all - earlier < min_failures || has_script {
        return find_faults(run, None);
    }
    // The middle failure is typical. But if the failures never end, the last one also shows why they do not.
    let never_end = failures_before(run.now() - (run.now() - first_fault_at) / FINAL_SHARE) < all;
    let number = if never_end { all } else { (earlier + all).div_ceil(2) };
    find_request(run, Some(number), None, "explain-no-request")
}

/// The id of the violation that most deserves an explanation.
fn worst_violation(run: &Experiment, first_fault_at: u64) -> Option<String> {
    let mut results = violations(run, None, DEFAULT_STEP_BUDGET);
    // A violated guarantee or objective comes first, then lost data, and then what the faults may have caused.
    small::sort_by_key(&mut results, |result| {
        let is_early = result.first.is_some_and(|(_, time)| time < first_fault_at);
        let is_minor = is_early || (result.aspect() == Some(Aspect::Liveness) && !result.promised);
        let sorts_later =
            [result.grade != Grade::Broken, result.aspect() != Some(Aspect::Durability), is_minor];
        small::sort_key(sorts_later.map(u32::from))
    });
    // An allowed violation that only precedes the faults says nothing about them, so it is skipped. Lost data is not,
    // because its time is that of the write, which can precede the fault that loses it.
    let worst = results.into_iter().find(|result| {
        result.grade == Grade::Broken
            || result.aspect() == Some(Aspect::Durability)
            || numbered_faults(run).is_empty()
            || result.first.is_none_or(|(_, time)| time >= first_fault_at)
            || after_latest_fault(run, &result.id).is_some()
    });
    worst.map(|result| result.id)
}

/// The faults that have begun by the cursor, in the order of their start times. A restart only ends another.
pub(super) fn numbered_faults(run: &Experiment) -> Vec<FaultBlock> {
    let mut faults = run.faults();
    faults.retain(|fault| fault.from <= run.now() && fault.fault_type() != Some(FaultType::Restart));
    small::sort_by_key(&mut faults, |fault| fault.from);
    faults
}

/// Finds the fault with this number, or else the last, and those that begin together with it.
fn find_faults(run: &Experiment, number: Option<u64>) -> Result<Harm, SearchError> {
    let mut faults = numbered_faults(run);
    let fault = match number {
        None => faults.last(),
        Some(number) => Some(
            (1..).zip(&faults).find_map(|(other, fault)| (other == number).then_some(fault)).ok_or_else(
                || SearchError::new("explain-no-fault", &[("count", faults.len().to_string())]),
            )?,
        ),
    };
    let time = fault.map_or(0, |fault| fault.from);
    faults.retain(|fault| fault.from.abs_diff(time) < SAME_TIME);
    Ok(Harm::Faults(faults))
}

fn find_violation(run: &Experiment, id: &str) -> Result<Harm, SearchError> {
    let (part, own_id) = violated_part(run, id);
    let Some(violation) = Violation::find(part.as_ref().unwrap_or(run), own_id) else {
        check_known(run, id)?;
        let reason =
            grade(run, id).filter(|result| result.grade == Grade::Undecided).map(|result| result.sentence);
        let message_id = if reason.is_some() { "explain-undecided" } else { "explain-holds" };
        return Err(SearchError::new(
            message_id,
            &[("name", id.to_owned()), ("reason", reason.unwrap_or_default())],
        ));
    };
    let recurrence = if part.is_none() { after_latest_fault(run, id) } else { None };
    let (since, violation) = recurrence.unwrap_or((0, violation));
    Ok(Harm::Violation { id: id.to_owned(), violation: Box::new(violation), part: part.map(Box::new), since })
}

/// Replaces a violation with its last occurrence, if it has several.
fn latest_occurrence(run: &Experiment, mut harm: Harm) -> Harm {
    if let Harm::Violation { id, violation, part: None, .. } = &mut harm
        && let Some(mark) = grade(run, id).and_then(|result| marks(run, &result).pop())
        && let Some(latest) = Violation::find_at(run, id, mark)
    {
        **violation = latest;
    }
    harm
}

/// A user asks about the latest thing that went wrong. So if a violation recurs after a further fault, this returns the
/// time of that fault (ns) and the first occurrence after it.
fn after_latest_fault(run: &Experiment, id: &str) -> Option<(u64, Violation)> {
    let marks = marks(run, &grade(run, id)?);
    let ((_, first), (_, last)) = (*marks.first()?, *marks.last()?);
    let (since, _) = effective_origins(run).into_iter().rfind(|(at, _)| first < *at && *at <= last)?;
    Some((since, Violation::find_at(run, id, marks.into_iter().find(|(_, time)| *time >= since)?)?))
}
