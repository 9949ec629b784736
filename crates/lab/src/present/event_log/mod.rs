//! The event log, in sentences.

use netsplit_checker::{Call, Event};
use netsplit_protocols::parts::words;
use netsplit_sim::history::{Cause, Function, Observation, Operation, Outcome, What};

use serde_json::Value;

use crate::called;
use crate::experiment::Experiment;
use crate::frame::{LogEntry, LogPage};
use crate::recorder::{Line, LineKind, cause};
use crate::timeline::{self, Origin};
use crate::{objects, text};

pub(crate) fn from(x: &Experiment, from_event: u64, limit: usize) -> Vec<LogEntry> {
    let lines = &x.recorder.lines;
    let start = lines.partition_point(|line| line.event < from_event);
    let shown =
        lines.range(start, lines.len()).take_while(|line| line.event <= x.events() && line.time <= x.now());
    shown.take(limit).map(|line| entry(x, line)).collect()
}

/// The kinds of entries.
pub(crate) const KINDS: [&str; 6] = ["note", "notable", "fault", "lost", "operation", "answer"];

pub(crate) fn kind(what: &LineKind) -> usize {
    match what {
        LineKind::Note(_, notable) => usize::from(*notable),
        LineKind::Breach(_) => 1,
        LineKind::Fault(..) | LineKind::NoEffect(_) => 2,
        LineKind::Lost(..) => 3,
        LineKind::Failed(.., false) => 4,
        LineKind::Failed(.., true) | LineKind::Answered(..) => 5,
    }
}

pub(crate) fn around(x: &Experiment, of: Option<&str>, before: usize, after: usize) -> LogPage {
    let lines = &x.recorder.lines;
    let end = lines.partition_point(|line| line.event <= x.events() && line.time <= x.now());
    let mut counts = [0; KINDS.len()];
    lines.iter().for_each(|line| counts[kind(&line.what)] += 1);
    let takes = |line: &&Line| of.is_none_or(|of| KINDS[kind(&line.what)] == of);
    let mut rows: Vec<LogEntry> =
        lines.range(0, end).rev().filter(takes).take(before).map(|line| entry(x, line)).collect();
    rows.reverse();
    let so_far = rows.len();
    rows.extend(lines.range(end, lines.len()).filter(takes).take(after).map(|line| entry(x, line)));
    LogPage { later: rows.len() - so_far, rows, counts }
}

/// Operations that fail within this time of each other are one landmark (ns).
const SPELL: u64 = 1_000_000_000;

pub(crate) fn landmarks(x: &Experiment) -> Vec<u64> {
    let mut marks: Vec<u64> = Vec::new();
    let mut failed = None;
    for line in x.recorder.lines.iter() {
        let worth = match &line.what {
            LineKind::Note(_, notable) => *notable,
            LineKind::Breach(_) => true,
            LineKind::Fault(..) | LineKind::NoEffect(_) => true,
            LineKind::Failed(..) => {
                let last = failed.replace(line.time);
                last.is_none_or(|last: u64| line.time - last > SPELL)
            }
            LineKind::Lost(..) | LineKind::Answered(..) => false,
        };
        if worth && marks.last() != Some(&line.time) {
            marks.push(line.time);
        }
    }
    // What nothing explains is found later than it happens.
    for (_, time) in x.violations() {
        let at = marks.partition_point(|mark| *mark < time);
        if marks.get(at) != Some(&time) {
            marks.insert(at, time);
        }
    }
    marks
}

pub(crate) fn entry(x: &Experiment, line: &Line) -> LogEntry {
    let name = |node: u32| x.name(node);
    let (node, sentence) = match &line.what {
        LineKind::Note(text, _) | LineKind::Breach(text) => (name(line.node), text::sentence(text, name)),
        LineKind::Fault(index, begins) => {
            let what = entry_label(x, *index);
            let id = match (x.origin(*index), begins) {
                (Some(Origin::Action(_)), _) => "entry-action",
                (Some(Origin::Operation(_)), _) => "entry-operation",
                (_, true) => "entry-fault-begins",
                (_, false) => "entry-fault-ends",
            };
            (String::new(), text::say(id, &[("what", what)]))
        }
        LineKind::NoEffect(index) => {
            let what = entry_label(x, *index);
            (String::new(), text::say("entry-no-effect", &[("what", what)]))
        }
        LineKind::Lost(to, kind) => {
            let label = called::message_at(x.algorithm, *kind);
            let args = [("from", name(line.node)), ("to", name(*to)), ("message", label)];
            (name(line.node), text::say("entry-lost", &args))
        }
        LineKind::Answered(operation, value) => {
            let other = if objects::needed(x.algorithm) { of_object(x, line) } else { None };
            (name(line.node), other.unwrap_or_else(|| answered(x, operation, *value, line.node)))
        }
        LineKind::Failed(what, key, outcome, _) => {
            (name(line.node), failed(x, *what, *key, *outcome, line.node))
        }
    };
    LogEntry { event: line.event, time: line.time, node, kind: KINDS[kind(&line.what)].to_owned(), sentence }
}

/// What a note or the beginning or end of a fault says, as an entry of the log would.
pub(crate) fn spoken(x: &Experiment, seen: &Observation) -> Option<String> {
    let what = match &seen.what {
        What::Note(text, notable) => LineKind::Note(text.clone(), *notable),
        What::Fault(index, begins) => LineKind::Fault(*index, *begins),
        What::NoEffect(index) => LineKind::NoEffect(*index),
        _ => return None,
    };
    let line = Line { event: seen.event, time: seen.time, node: seen.node.0, what };
    Some(entry(x, &line).sentence)
}

/// What a function works on: a key by its name, a lock as one.
pub(crate) fn named(what: Function, key: u64) -> String {
    let name = words::key(key);
    match what {
        Function::Acquire | Function::Release if name == "lock" => text::say("named-lock", &[]),
        Function::Acquire | Function::Release => text::say("named-lock-of", &[("name", name)]),
        _ => name,
    }
}

/// What somebody asks for, in words ("read k3").
pub(crate) fn asked(what: Function, key: u64) -> String {
    text::say(&format!("operation-{}", what.id()), &[("key", named(what, key))])
}

fn failed(x: &Experiment, what: Function, key: u64, outcome: Outcome, client: u32) -> String {
    let (id, why) = match outcome {
        Outcome::Fail(why) => ("entry-operation-failed", why),
        Outcome::Unknown(why) => ("entry-operation-unknown", why),
        Outcome::Ok(_) => ("entry-operation-unknown", Cause::Timeout),
    };
    let args = [
        ("client", x.name(client)),
        ("what", asked(what, key)),
        ("cause", text::say(&format!("cause-{}", cause(why).id().replace('_', "-")), &[])),
    ];
    text::say(id, &args)
}

/// The answer of another object than a key with a value.
fn of_object(x: &Experiment, line: &Line) -> Option<String> {
    let records = x.history().records();
    let mut same = records[records.partition_point(|record| record.event < line.event)..]
        .iter()
        .take_while(|record| record.event == line.event);
    same.find_map(|record| match (&record.what, x.history().call(record)) {
        (Event::Complete { invoke, .. }, Some(Call::Other(_)))
            if x.recorder.owners.get(record.process as usize) == Some(&line.node) =>
        {
            Some(objects::told(x, *invoke))
        }
        _ => None,
    })
}

fn answered(x: &Experiment, operation: &Operation, value: Option<u64>, client: u32) -> String {
    let said = match operation.function {
        Function::Read => value,
        _ => Some(operation.value),
    };
    let id = match operation.function {
        Function::Read => "entry-answered-read",
        Function::Cas if value == Some(0) => "entry-answered-differs",
        Function::Delete => "entry-answered-delete",
        _ => "entry-answered-write",
    };
    let value = said.map_or_else(|| text::say("value-none", &[]), words::value);
    text::say(id, &[("client", x.name(client)), ("key", words::key(operation.key)), ("value", value)])
}

/// A step of a transaction: `["r", key]` or `["append", key, value]`.
fn step(step: &Value) -> String {
    let part = |at: usize| match step.get(at) {
        Some(Value::String(text)) => text.clone(),
        Some(other) => other.to_string(),
        None => String::new(),
    };
    let what = if part(0) == "r" { "read".to_owned() } else { part(0) };
    format!("{what} {} {}", part(1), part(2)).trim_end().to_owned()
}

pub(crate) fn entry_label(x: &Experiment, index: u32) -> String {
    let label = |fault: &netsplit_scenario::Fault, origin| timeline::label(&x.as_hit(fault, origin));
    match x.origin(index) {
        Some(origin @ Origin::Fault(at)) => x.scenario.faults.get(at).map(|fault| label(fault, origin)),
        Some(origin @ Origin::Chaos(at)) => x.chaos_faults().get(at).map(|fault| label(fault, origin)),
        Some(Origin::Action(at)) => x.scenario.actions.get(at).map(|action| {
            let declared = x.algorithm.actions.iter().find(|known| known.id == action.kind);
            let label =
                declared.map_or_else(|| action.kind.clone(), |known| called::action(x.algorithm, known));
            format!("{label} {}", action.node.as_deref().unwrap_or("")).trim_end().to_owned()
        }),
        Some(Origin::Operation(at)) => x.scenario.operations.get(at).map(|operation| {
            let key = operation.key.as_deref().unwrap_or("k0");
            let node = operation.node.as_ref().map(|node| format!(" at {node}")).unwrap_or_default();
            match &operation.value {
                Some(Value::String(value)) => {
                    format!("{} {} {key} {value}{node}", operation.client, operation.f)
                }
                Some(Value::Array(steps)) if operation.f == "txn" => {
                    let steps: Vec<String> = steps.iter().map(step).collect();
                    format!("{} {}{node}", operation.client, steps.join(", "))
                }
                Some(value) => format!("{} {} {key} {value}{node}", operation.client, operation.f),
                None => format!("{} {} {key}{node}", operation.client, operation.f),
            }
        }),
        None => None,
    }
    .unwrap_or_default()
}
