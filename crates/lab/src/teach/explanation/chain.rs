//! Chooses the steps of an explanation: the faults that matter, the waits and decisions that they led to, and the harm.
//!
//! A *reason* is a wait, a decision or a standing rule that a system reports. The *evidence* is the client operations and
//! messages that show the harm.

use std::ops::RangeInclusive;

use netsplit_checker::Call;
use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::design::Objective;
use netsplit_sim::declare::Aspect;
use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use super::case::Case;
use super::causes::Causes;
use super::design;
use super::incident::Incident;
use super::journey::{Fate, Hop, Journey};
use super::observed::Episode;
use super::request::{FailedRequest, hop_steps, list, span_step, unreachable_servers};
use super::subject::Subject;
use crate::i18n::text::translate;
use crate::present::narration::reasons::RunReason;
use crate::present::narration::statement::{planted_bug_sentence, render_reason};
use crate::run::experiment::Experiment;
use crate::run::marks::Period;
use crate::run::time_travel::replay::Replay;
use crate::run::timeline::entry::Origin;
use crate::teach::counterexample::deposed::mention_deposed_leader;
use crate::teach::counterexample::draft::{Draft, Topic, join_sentences};
use crate::teach::counterexample::faults::{Disturbances, effective_origins};
use crate::teach::counterexample::statements;
use crate::teach::counterexample::violation::{Violation, grade, marks};
use crate::teach::runs_user_code;

/// Waits and decisions are added until there are this many steps, but there is always room for a few.
const PREFERRED_STEPS: usize = 7;
/// The fewest and the most steps that waits and decisions are given room for.
const REASON_STEPS: RangeInclusive<usize> = 3..=4;

/// The steps up to a harm.
pub(super) struct Narrative {
    pub steps: Vec<Draft>,
    pub incident: Option<Incident>,
    /// The wait, the decision or the rule that decided the harm.
    pub deciding: Option<RunReason>,
}

/// Drafts the steps that lead to the case's harm, leaving out the faults that `causes` has found irrelevant.
pub(super) fn narrate(case: &mut Case, causes: &Causes) -> Narrative {
    let time = case.time();
    let Case { run, subject, until, .. } = case;
    let mut drafts = Disturbances::until(run, time, &causes.irrelevant).steps;
    let statements = statements::steps_until(run, time);
    run.seek(*until);
    let (mut effects, violated) = match subject {
        Subject::Faults(_) => (Vec::new(), None),
        Subject::Request(request) => (request.steps(run), None),
        Subject::Violation { id, violation, part, .. } => {
            let run = part.as_deref_mut().unwrap_or(run);
            let mut effects = evidence(run, id, violation);
            let mut last = violation.step.clone();
            let count = grade(run, id).map_or(0, |result| marks(run, &result).len());
            if count > 1 {
                last.detail = join_sentences(&[&last.detail, &translate("explain-recurs", &[])]);
            }
            mention_deposed_leader(run, &mut last);
            effects.push(last);
            (effects, safety_aspect(violation).map(|aspect| (id.as_str(), aspect)))
        }
    };
    let Some(mut last) = effects.pop() else {
        return Narrative { steps: drafts, incident: None, deciding: None };
    };
    drafts.extend(effects);
    let incident = observe(run, &drafts, &last, &causes.irrelevant, *until);
    let deciding = incident.as_ref().and_then(|incident| incident.deciding_reason(&last, violated));
    // The decisions of a system that a script drives would only repeat its statements.
    if let Some(statement) = statements.last() {
        last.at = last.at.max(statement.at);
        drafts.extend(statements);
    } else if let Some(incident) = &incident {
        // At one instant, the state of the system comes before what it does to a request.
        let reasons =
            reason_steps(incident, &drafts, &last, violated.map(|(_, aspect)| aspect), deciding.as_ref());
        let faults = drafts.iter().take_while(|draft| draft.topic == Topic::Disturbance).count();
        drafts.splice(faults..faults, reasons);
    }
    small::sort_by_key(&mut drafts, |draft| draft.at);
    drafts.push(last);
    merge_simultaneous_operations(&mut drafts);
    Narrative { steps: drafts, incident, deciding }
}

/// Makes one step of everything that happens to a request in one instant.
fn merge_simultaneous_operations(drafts: &mut Vec<Draft>) {
    for mut next in std::mem::take(drafts) {
        match drafts.last_mut() {
            Some(first) if next.at == first.at && [next.topic, first.topic] == [Topic::Operation; 2] => {
                first.detail = join_sentences(&[&first.detail, &next.caption(), &next.detail]);
                next.subjects.retain(|name| !first.subjects.contains(name));
                first.subjects.append(&mut next.subjects);
            }
            _ => drafts.push(next),
        }
    }
}

/// Adds the waits and decisions that lead to a counterexample's violation. The rule that decided it goes
/// with its step, and is returned if it has none.
pub(crate) fn add_reasons(
    run: &Experiment,
    id: &str,
    violation: &Violation,
    drafts: &mut Vec<Draft>,
) -> String {
    let harm = &violation.step;
    let Some(incident) = observe(run, drafts, harm, &[], harm.at) else { return String::new() };
    let deciding = incident.deciding_reason(harm, safety_aspect(violation).map(|aspect| (id, aspect)));
    drafts.extend(reason_steps(&incident, drafts, harm, safety_aspect(violation), deciding.as_ref()));
    let Some(reason) = deciding else { return String::new() };
    match drafts.iter_mut().rfind(|step| step.reason_id == Some(reason.id())) {
        Some(step) => step.detail = step.rule.clone(),
        None => return rule_in_words(run, &reason),
    }
    String::new()
}

/// States a reason with its rule. A planted bug overrides both.
pub(super) fn rule_in_words(run: &Experiment, reason: &RunReason) -> String {
    let statement = render_reason(run, reason);
    planted_bug_sentence(run, reason.instance)
        .unwrap_or_else(|| join_sentences(&[&statement.text, &statement.rule]))
}

/// Returns `None` for a violation that consists of failed or slow requests.
fn safety_aspect(violation: &Violation) -> Option<Aspect> {
    Some(violation.aspect).filter(|aspect| *aspect != Aspect::Liveness)
}

/// Observes the run up to `until` from the first fault that matters, or else from the first step.
fn observe(
    run: &Experiment,
    drafts: &[Draft],
    harm: &Draft,
    irrelevant: &[Origin],
    until: Nanos,
) -> Option<Incident> {
    let mut causes = effective_origins(run);
    causes.retain(|(at, origin)| *at <= harm.at && !irrelevant.contains(origin));
    let first_step = drafts.iter().chain([harm]).map(|draft| draft.period.from).min();
    let from = causes.first().map(|(at, _)| *at).or(first_step)?;
    let origins: Vec<Origin> = causes.into_iter().map(|(_, origin)| origin).collect();
    Incident::observe(run, &origins, Period { from, to: until }, Some(harm.period.from))
}

/// Drafts the waits and decisions that best explain the harm. `drafts` are the other steps before it.
fn reason_steps(
    incident: &Incident,
    drafts: &[Draft],
    harm: &Draft,
    aspect: Option<Aspect>,
    deciding: Option<&RunReason>,
) -> Vec<Draft> {
    let evidence = drafts.iter().chain([harm]).filter(|draft| draft.topic != Topic::Disturbance);
    let room =
        PREFERRED_STEPS.saturating_sub(drafts.len() + 1).clamp(*REASON_STEPS.start(), *REASON_STEPS.end());
    let mut episodes = incident.episodes_before(harm, aspect, &Vec::from_iter(evidence), room);
    if let Some(deciding) = deciding.filter(|it| episodes.iter().all(|episode| episode.first.id() != it.id()))
    {
        episodes
            .extend(incident.observed.episodes.iter().rfind(|it| it.from <= harm.at && it.is_like(deciding)));
    }
    let draft = |episode: &Episode| {
        let first = incident.draft(episode.from, &episode.first);
        // The numbers at the time of the harm say more than those with which the wait began.
        let marked = episode.marked.as_ref().map(|wait| incident.draft(harm.period.from, wait));
        marked.filter(|it| it.sentence != first.sentence).unwrap_or(first)
    };
    episodes.into_iter().map(draft).collect()
}

/// The names of the nodes that the harm and its evidence are about.
pub(super) fn nodes_involved(case: &Case) -> Vec<String> {
    let drafts = match &case.subject {
        Subject::Request(request) => request.steps(&case.run),
        Subject::Faults(_) => Vec::new(),
        Subject::Violation { id, violation, part, .. } => {
            [evidence(part.as_deref().unwrap_or(&case.run), id, violation), vec![violation.step.clone()]]
                .concat()
        }
    };
    drafts.into_iter().flat_map(|draft| draft.subjects).collect()
}

/// The operations that show a violation, with the messages that they caused and that did not arrive. If the violation
/// is that requests fail, one of them stands for all.
fn evidence(run: &Experiment, id: &str, violation: &Violation) -> Vec<Draft> {
    if Objective::is_id(id) {
        return violation.operations.clone();
    }
    if run.capabilities.traces_requests
        && let Some(spans) = on_demand!(part::DESIGN, design::violation(run, id, violation.step.at))
    {
        return spans.into_iter().map(span_step).collect();
    }
    let history = run.instance().history();
    let period = violation.step.period;
    let invocations = || violation.operations.iter().filter_map(|draft| history.records().get(draft.invoke?));
    let failure = match invocations().next() {
        // The first requests of a stall fail while the system is still reacting, so a later one is more typical.
        _ if violation.is_stall && period.length() > 0 => {
            let is_in_first_half =
                |it: &FailedRequest| it.sent >= period.from && it.ended <= period.from.midpoint(period.to);
            FailedRequest::search(run, &is_in_first_half).found
        }
        Some(first) if violation.is_stall => FailedRequest::begun_in(run, first.event),
        _ => None,
    };
    if let Some(request) = failure.filter(|request| request.ended <= violation.step.at) {
        return request.steps(run);
    }

    let mut drafts = violation.operations.clone();
    // The operation whose messages are followed is the last write or, in the user's code, the first operation.
    let write = if runs_user_code(run) {
        invocations().next()
    } else {
        invocations().rfind(|record| !matches!(history.call(record), Some(Call::Read { .. })))
    };
    if let Some(write) = write {
        let client = run.recorder.process_owners[write.process as usize];
        let journey = Journey::follow(run, client, write.event, u64::MAX, violation.step.at);
        let is_missed = |hop: &Hop| match hop.fate {
            _ if hop.from == client && !violation.is_stall => false,
            Fate::Delivered => false,
            Fate::Late => violation.step.subjects.contains(&run.node_name(hop.to)),
            _ => true,
        };
        let missed_messages = hop_steps(run, &journey.hops, client, &is_missed);
        // Replication that runs on a timer is not part of the write's journey, so name the unreachable servers instead.
        if missed_messages.is_empty() {
            drafts
                .iter_mut()
                .filter(|draft| draft.period.from == write.time)
                .for_each(|draft| mention_isolation(run, draft));
        }
        for mut missed in missed_messages {
            // The message belongs after the operation that caused it, even if that ended later.
            let operation =
                drafts.iter_mut().find(|draft| draft.period.from == write.time && draft.at >= missed.at);
            match operation {
                Some(operation) => {
                    operation.detail = join_sentences(&[&operation.detail, &missed.sentence]);
                    missed.subjects.retain(|name| !operation.subjects.contains(name));
                    operation.subjects.append(&mut missed.subjects);
                }
                None => drafts.push(Draft { topic: Topic::Evidence, ..missed }),
            }
        }
    }
    drafts
}

/// Adds a sentence to an operation's step if the server that answered could not reach other servers.
fn mention_isolation(run: &Experiment, draft: &mut Draft) {
    let server = draft.subjects.get(1).and_then(|name| run.node_names.iter().position(|other| other == name));
    let Some(server) = server else { return };
    let mut replay = Replay::before_time(run, draft.at.max(1));
    replay.run(run, draft.at, u64::MAX);
    let peers = unreachable_servers(run, replay.simulation.core(), server as u32);
    if !peers.is_empty() {
        draft.detail = translate(
            "explain-unreachable",
            &[("node", draft.subjects[1].clone()), ("peers", list(run, &peers))],
        );
    }
}
