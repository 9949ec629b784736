//! Finds the violation, the failed request or the fault that a question is about, and assesses its harm.

use netsplit_scenario::design::Objective;
use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use super::Question;
use super::assessment::{Assessment, disturbances};
use super::case::{SAME_TIME, numbered_faults};
use super::request::FailedRequest;
use crate::batch::search::{SearchError, check_known};
use crate::check::consistency::LINEARIZABLE;
use crate::check::grade::Grade;
use crate::check::promises::{CheckResult, DEFAULT_STEP_BUDGET, violations};
use crate::present::harm::{Harm, HarmKind, Request, is_about_data};
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;
use crate::run::timeline::entry::Origin;
use crate::run::timeline::faults::FaultBlock;
use crate::teach::counterexample::faults::effective_origins;
use crate::teach::counterexample::violated_part;
use crate::teach::counterexample::violation::{Violation, grade, marks};
use crate::teach::runs_user_code;

pub(super) enum Subject {
    /// `part` is the part of a design that the guarantee `id` belongs to.
    Violation {
        id: String,
        violation: Box<Violation>,
        part: Option<Box<Experiment>>,
        /// Violations before this time are not the one in question.
        since: Nanos,
    },
    Request(FailedRequest),
    /// Whatever follows from these faults. There are none in a run without faults.
    Faults(Vec<FaultBlock>),
}

/// Answers a question about `run` up to its cursor.
pub(super) fn find(run: &Experiment, question: &Question) -> Result<(Subject, Assessment), SearchError> {
    let subject = match question {
        Question::Worst => return find_worst(run),
        Question::Fault(number) => return find_faults(run, Some(*number)),
        Question::LastFault => return find_faults(run, None),
        Question::Promise(id) => find_violation(run, id)?,
        Question::Anomaly => find_anomaly(run)?,
        Question::LatestViolation(Some(id)) => latest_occurrence(run, find_violation(run, id)?),
        Question::LatestViolation(None) => latest_occurrence(run, find_anomaly(run)?),
        Question::Request(number) => find_request(run, Some(*number), None, "explain-no-request")?,
        Question::LastFailure(client) => find_request(run, None, client.as_deref(), "explain-no-failure")?,
    };
    let mut assessment = assess_all(run)?;
    if matches!(subject, Subject::Request(_)) && assessment.account.service_harm().is_none() {
        assessment.leave_out_baseline();
    }
    Ok((subject, assessment))
}

fn assess(
    run: &Experiment,
    causes: &[Origin],
    from: u64,
    early_ends: &[u64],
) -> Result<Assessment, SearchError> {
    Assessment::new(run, causes, from, early_ends).ok_or_else(|| SearchError::new("explain-aborted", &[]))
}

/// Assesses all faults and actions together.
pub(super) fn assess_all(run: &Experiment) -> Result<Assessment, SearchError> {
    let (times, origins): (Vec<u64>, Vec<Origin>) = disturbances(run).into_iter().unzip();
    assess(run, &origins, times.into_iter().min().unwrap_or(0), &[])
}

/// Answers [`Question::Worst`].
fn find_worst(run: &Experiment) -> Result<(Subject, Assessment), SearchError> {
    let mut assessment = assess_all(run)?;
    assessment.prefer_own_trouble();
    let mut results = violations(run, None, DEFAULT_STEP_BUDGET);
    let harms = &assessment.account.harms;
    let is_harm = |result: &CheckResult| harms.iter().any(|harm| harm.promise.as_ref() == Some(&result.id));
    // What the system allows, and what the faults have not caused, is the subject only if nothing else went wrong.
    let is_minor = |result: &CheckResult| result.grade != Grade::Broken && !is_harm(result);
    results.retain(|it| !is_minor(it) || (harms.is_empty() && is_about_data(run, it)));
    // A failed request says more than the liveness that it violates, but not about the user's code or an objective.
    let speaks_for_itself =
        |it: &CheckResult| is_about_data(run, it) || Objective::is_id(&it.id) || runs_user_code(run);
    results.retain(|it| assessment.account.service_harm().is_none() || speaks_for_itself(it));
    small::sort_by_key(&mut results, |result| {
        let rank = u32::MAX - Harm::of_violation(run, result).kind as u32;
        small::sort_key([u32::from(is_minor(result)), rank])
    });
    if let Some(result) = results.first() {
        return Ok((find_typical_violation(run, result, is_harm(result))?, assessment));
    }
    // A statement can fail, but it is not a request.
    let has_script = run.capabilities.script.is_some();
    let faults = numbered_faults(run);
    if has_script && faults.is_empty() {
        return Err(SearchError::new("interleavings-no-anomaly", &[]));
    }
    let typical = harms.first().filter(|_| !has_script).and_then(|harm| typical_failure(&assessment, harm));
    let is_typical = |it: &FailedRequest| {
        typical.is_some_and(|other| (it.client, it.ended) == (other.client, other.ended))
    };
    match typical.and_then(|_| FailedRequest::search(run, &is_typical).found) {
        Some(request) => Ok((Subject::Request(request), assessment)),
        None if harms.is_empty() && !faults.is_empty() => find_faults(run, None),
        None => Ok((Subject::Faults(faults), assessment)),
    }
}

/// If the faults have caused a violation, a recurrence after a later fault stands for it only if most occurrences follow that.
fn find_typical_violation(
    run: &Experiment,
    result: &CheckResult,
    is_harm: bool,
) -> Result<Subject, SearchError> {
    let mut subject = find_violation(run, &result.id)?;
    let marks = marks(run, result);
    if let Subject::Violation { violation, since, .. } = &mut subject
        && is_harm
        && marks.get(marks.len() / 2).is_some_and(|EventMark { time: median, .. }| median < since)
        && let Some(first) = Violation::find(run, &result.id)
    {
        (**violation, *since) = (first, 0);
    }
    Ok(subject)
}

/// The failed request in the middle of a harm. If the harm goes on, the last one also shows why it does.
fn typical_failure(assessment: &Assessment, harm: &Harm) -> Option<Request> {
    let is_part =
        |it: &&Request| it.has_failed && it.sent <= harm.to_ns && harm.covers(it, &assessment.actual);
    let failures: Vec<&Request> =
        assessment.actual.requests_since(harm.from_ns).iter().filter(is_part).collect();
    let typical =
        if harm.is_ongoing { failures.last() } else { failures.get(failures.len().saturating_sub(1) / 2) };
    typical.filter(|_| harm.kind > HarmKind::Slowness).map(|request| **request)
}

/// Finds the fault with this number, or else the last, and those that begin together with it. Their report ends before
/// a later fault, unless the system is still in trouble by then.
fn find_faults(run: &Experiment, number: Option<u64>) -> Result<(Subject, Assessment), SearchError> {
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
    let later: Vec<u64> =
        faults.iter().map(|fault| fault.from).filter(|at| *at >= time + SAME_TIME).collect();
    faults.retain(|fault| fault.from.abs_diff(time) < SAME_TIME);
    let assessment = assess(run, &origins_of(&faults), faults.first().map_or(0, |fault| fault.from), &later)?;
    Ok((Subject::Faults(faults), assessment))
}

pub(super) fn origins_of(faults: &[FaultBlock]) -> Vec<Origin> {
    faults.iter().map(|fault| Origin::Fault(fault.index)).collect()
}

fn find_anomaly(run: &Experiment) -> Result<Subject, SearchError> {
    let mut ids = run.instance().algorithm().operations.iter().map(|object| object.promise);
    ids.find_map(|id| find_violation(run, id).ok()).map_or_else(|| find_violation(run, LINEARIZABLE), Ok)
}

/// Finds the last failed request with this number and this client. `error_id` is the message if there is none.
fn find_request(
    run: &Experiment,
    number: Option<u64>,
    client: Option<&str>,
    error_id: &str,
) -> Result<Subject, SearchError> {
    let search = FailedRequest::find(run, number, client);
    match search.found {
        Some(request) => Ok(Subject::Request(request)),
        None => Err(SearchError::new(error_id, &[("count", search.failure_count.to_string())])),
    }
}

fn find_violation(run: &Experiment, id: &str) -> Result<Subject, SearchError> {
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
    Ok(Subject::Violation {
        id: id.to_owned(),
        violation: Box::new(violation),
        part: part.map(Box::new),
        since,
    })
}

/// Replaces a violation with its last occurrence, if it has several.
fn latest_occurrence(run: &Experiment, mut subject: Subject) -> Subject {
    if let Subject::Violation { id, violation, part: None, .. } = &mut subject
        && let Some(mark) = grade(run, id).and_then(|result| marks(run, &result).pop())
        && let Some(latest) = Violation::find_at(run, id, mark)
    {
        **violation = latest;
    }
    subject
}

/// A user asks about the latest thing that went wrong. So if a violation recurs after a further fault, this returns the
/// time of that fault and the first occurrence after it.
fn after_latest_fault(run: &Experiment, id: &str) -> Option<(Nanos, Violation)> {
    let marks = marks(run, &grade(run, id)?);
    let EventMark { time: first, .. } = *marks.first()?;
    let EventMark { time: last, .. } = *marks.last()?;
    let (since, _) = effective_origins(run).into_iter().rfind(|(at, _)| first < *at && *at <= last)?;
    Some((since, Violation::find_at(run, id, marks.into_iter().find(|mark| mark.time >= since)?)?))
}
