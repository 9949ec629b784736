//! Turns the recorder's log records into sentences.

use netsplit_checker::{Call, Event};
use netsplit_protocols::parts::words;
use netsplit_sim::history::{Cause, Function, Observation, Operation, Outcome, What};
use serde_json::Value;

use crate::catalog::ids::StringId;
use crate::check::explain::objects;
use crate::i18n::labels::{self, operation};
use crate::i18n::text;
use crate::present::event_log::{LogEntry, log_kind};
use crate::run::checker::objects::has_special_objects;
use crate::run::experiment::Experiment;
use crate::run::recording::records::{LogEvent, LogRecord, to_checker_cause};
use crate::run::timeline::entry::Origin;
use crate::run::timeline::faults::fault_label;

pub(crate) fn to_entry(x: &Experiment, line: &LogRecord) -> LogEntry {
    let name = |node: u32| x.node_name(node);
    let (node, sentence) = match &line.kind {
        LogEvent::Note(text, _) | LogEvent::InvariantViolation(text) => {
            (name(line.node), text::render_text(text, name))
        }
        LogEvent::Fault(index, begins) => {
            let what = timeline_entry_label(x, *index);
            let id = match (x.timeline.origin(*index), begins) {
                (Some(Origin::Action(_)), _) => "entry-action",
                (Some(Origin::Operation(_)), _) => "entry-operation",
                (_, true) => "entry-fault-begins",
                (_, false) => "entry-fault-ends",
            };
            (String::new(), text::translate(id, &[("what", what)]))
        }
        LogEvent::NoOp(index) => {
            let what = timeline_entry_label(x, *index);
            (String::new(), text::translate("entry-no-effect", &[("what", what)]))
        }
        LogEvent::Lost(to, kind) => {
            let label = labels::message_by_index(x.instance().algorithm(), *kind);
            let args = [("from", name(line.node)), ("to", name(*to)), ("message", label)];
            (name(line.node), text::translate("entry-lost", &args))
        }
        LogEvent::Answered(operation, value) => {
            let other = if has_special_objects(x.instance().algorithm()) { of_object(x, line) } else { None };
            (name(line.node), other.unwrap_or_else(|| answered(x, operation, *value, line.node)))
        }
        LogEvent::Failed(what, key, outcome, _) => {
            (name(line.node), failed(x, *what, *key, *outcome, line.node))
        }
    };
    LogEntry {
        event: line.event,
        time: line.time,
        node,
        kind: log_kind(&line.kind).id().to_owned(),
        sentence,
    }
}

/// What a note or the beginning or end of a fault says, as an entry of the log would.
pub(crate) fn observation_sentence(x: &Experiment, seen: &Observation) -> Option<String> {
    let what = match &seen.what {
        What::Note(text, notable) => LogEvent::Note(text.clone(), *notable),
        What::Fault(index, begins) => LogEvent::Fault(*index, *begins),
        What::NoEffect(index) => LogEvent::NoOp(*index),
        _ => return None,
    };
    let line = LogRecord { event: seen.event, time: seen.time, node: seen.node.0, kind: what };
    Some(to_entry(x, &line).sentence)
}

fn failed(x: &Experiment, what: Function, key: u64, outcome: Outcome, client: u32) -> String {
    let (id, why) = match outcome {
        Outcome::Fail(why) => ("entry-operation-failed", why),
        Outcome::Unknown(why) => ("entry-operation-unknown", why),
        Outcome::Ok(_) => ("entry-operation-unknown", Cause::Timeout),
    };
    let args = [
        ("client", x.node_name(client)),
        ("what", operation(what, key)),
        ("cause", text::translate(&format!("cause-{}", to_checker_cause(why).id().replace('_', "-")), &[])),
    ];
    text::translate(id, &args)
}

/// The answer of another object than a key with a value.
fn of_object(x: &Experiment, line: &LogRecord) -> Option<String> {
    let records = x.instance().history().records();
    let mut same = records[records.partition_point(|record| record.event < line.event)..]
        .iter()
        .take_while(|record| record.event == line.event);
    same.find_map(|record| match (&record.what, x.instance().history().call(record)) {
        (Event::Complete { invoke, .. }, Some(Call::Other(_)))
            if x.recorder.process_owners.get(record.process as usize) == Some(&line.node) =>
        {
            Some(objects::describe_operation(x, *invoke))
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
    let value = said.map_or_else(|| text::translate("value-none", &[]), words::value);
    text::translate(
        id,
        &[("client", x.node_name(client)), ("key", words::key(operation.key)), ("value", value)],
    )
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

pub(crate) fn timeline_entry_label(x: &Experiment, index: u32) -> String {
    let label =
        |fault: &netsplit_scenario::Fault, origin| fault_label(&x.with_leader_resolved(fault, origin));
    match x.timeline.origin(index) {
        Some(origin @ Origin::Fault(at)) => x.scenario.faults.get(at).map(|fault| label(fault, origin)),
        Some(origin @ Origin::Chaos(at)) => x.chaos_faults().get(at).map(|fault| label(fault, origin)),
        Some(Origin::Action(at)) => x.scenario.actions.get(at).map(|action| {
            let declared = x.instance().algorithm().actions.iter().find(|known| known.id == action.kind);
            let label = declared
                .map_or_else(|| action.kind.clone(), |known| labels::action(x.instance().algorithm(), known));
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
