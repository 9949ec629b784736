//! Chooses the steps of an explanation: the faults that matter, what they led to, and the harm.

use netsplit_checker::Call;
use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::design::Objective;
use netsplit_sim::small;

use super::causes::Causes;
use super::harm::{Case, Harm};
use super::journey::{Fate, Hop, Journey};
use super::request::{FailedRequest, hop_steps, list, span_step, unreachable_servers};
use super::{Step, design, situation};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::time_travel::replay::Replay;
use crate::teach::counterexample::deposed::mention_deposed_leader;
use crate::teach::counterexample::draft::{Draft, Topic, join_sentences};
use crate::teach::counterexample::faults::Disturbances;
use crate::teach::counterexample::notes::relevant_notes;
use crate::teach::counterexample::statements;
use crate::teach::counterexample::violation::{Violation, grade, marks};

/// Notes from the event log are added until there are this many steps.
const PREFERRED_STEPS: usize = 5;

pub(super) fn steps(case: &mut Case, causes: &Causes) -> Vec<Step> {
    let time = case.time();
    let Case { run, harm, until, .. } = case;
    let mut drafts = Disturbances::until(run, time, &causes.irrelevant).steps;
    let statements = statements::steps_until(run, time);
    run.seek(*until);
    let (mut effects, run) = match harm {
        Harm::Request(request) => (request.steps(run, &causes.routine_notes), run),
        Harm::Violation { id, violation, part, .. } => {
            let run = part.as_deref_mut().unwrap_or(run);
            let mut effects = evidence(run, id, violation, &causes.routine_notes);
            let mut last = violation.step.clone();
            let count = grade(run, id).map_or(0, |result| marks(run, &result).len());
            if count > 1 {
                last.detail = join_sentences(&[&last.detail, &translate("explain-recurs", &[])]);
            }
            mention_deposed_leader(run, &mut last);
            effects.push(last);
            (effects, run)
        }
    };
    let Some(mut last) = effects.pop() else { return Vec::new() };
    drafts.extend(effects);
    let room = PREFERRED_STEPS.saturating_sub(drafts.len() + 1);
    let mut notes = relevant_notes(run, &drafts, &last, room, &causes.routine_notes);
    // Those tend to be close to the harm. What the earlier faults led to explains why the last one was harmful.
    let faults: Vec<u64> =
        drafts.iter().filter(|it| it.topic == Topic::Disturbance).map(|it| it.at).collect();
    if let [_, .., at] = faults[..]
        && notes.iter().all(|note| note.at > at)
    {
        let before = Draft { at: at.saturating_sub(1), ..last.clone() };
        notes.extend(relevant_notes(run, &drafts, &before, 0, &causes.routine_notes).into_iter().take(1));
    }
    // The notes of a system that a script drives would only repeat its statements.
    if let Some(statement) = statements.last() {
        last.at = last.at.max(statement.at);
        notes.clear();
    }
    drafts.extend(statements);
    for note in situation::exits(run, time).into_iter().chain(notes) {
        if drafts.iter().all(|draft| draft.sentence != note.sentence) {
            drafts.push(note);
        }
    }
    small::sort_by_key(&mut drafts, |draft| draft.at);
    drafts.push(last);
    // What happens to a request in one instant is one step.
    drafts.dedup_by(|next, first| {
        let is_one_step = next.at == first.at && [next.topic, first.topic] == [Topic::Operation; 2];
        if is_one_step {
            first.detail = join_sentences(&[&first.detail, &next.caption(), &next.detail]);
            next.subjects.retain(|name| !first.subjects.contains(name));
            first.subjects.append(&mut next.subjects);
        }
        is_one_step
    });
    let to_step = |draft: Draft| Step {
        at_ns: draft.at,
        text: join_sentences(&[&draft.caption(), &draft.detail]),
        subjects: draft.subjects,
    };
    drafts.into_iter().map(to_step).collect()
}

/// The names of the nodes that the harm and its evidence are about.
pub(super) fn nodes_involved(case: &Case) -> Vec<String> {
    let drafts = match &case.harm {
        Harm::Request(request) => request.steps(&case.run, &[]),
        Harm::Violation { id, violation, part, .. } => {
            [evidence(part.as_deref().unwrap_or(&case.run), id, violation, &[]), vec![violation.step.clone()]]
                .concat()
        }
    };
    drafts.into_iter().flat_map(|draft| draft.subjects).collect()
}

/// The operations that show a violation, with the messages that they caused and that did not arrive. If the violation
/// is that requests fail, one of them stands for all.
fn evidence(run: &Experiment, id: &str, violation: &Violation, routine_notes: &[&str]) -> Vec<Draft> {
    if Objective::is_id(id) {
        return violation.operations.clone();
    }
    if let Some(spans) = run
        .capabilities
        .traces_requests
        .then(|| on_demand!(part::DESIGN, design::violation(run, id, violation.step.at)))
        .flatten()
    {
        return spans.into_iter().map(span_step).collect();
    }
    let (history, period) = (run.instance().history(), violation.step.period);
    let invocations = || violation.operations.iter().filter_map(|draft| history.records().get(draft.invoke?));
    let failure = match invocations().next() {
        // The first requests of a stall fail while the system is still reacting, so a later one is more typical.
        _ if violation.is_stall && period.length() > 0 => FailedRequest::last(run, &|it| {
            it.sent >= period.from && it.ended <= period.from.midpoint(period.to)
        })
        .ok(),
        Some(first) if violation.is_stall => FailedRequest::begun_in(run, first.event),
        _ => None,
    };
    if let Some(request) = failure.filter(|request| request.ended <= violation.step.at) {
        return request.steps(run, routine_notes);
    }

    let mut drafts = violation.operations.clone();
    let write = invocations().rfind(|record| !matches!(history.call(record), Some(Call::Read { .. })));
    if let Some(write) = if run.is_judged_by_workload() { invocations().next() } else { write } {
        let client = run.recorder.process_owners[write.process as usize];
        let journey = Journey::follow(run, client, write.event, u64::MAX, violation.step.at);
        let is_missed = |hop: &Hop| match hop.fate {
            _ if hop.from == client && !violation.is_stall => false,
            Fate::Delivered => false,
            Fate::Late => violation.step.subjects.contains(&run.node_name(hop.to)),
            _ => true,
        };
        let missed_messages = hop_steps(run, &journey.hops, client, &is_missed);
        // Replication that runs on a timer is not caused by the write.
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
                None => drafts.push(Draft { topic: Topic::Note, ..missed }),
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
