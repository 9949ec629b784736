//! Turns the recorder's log records into sentences.

use netsplit_checker::{Call, Event};
use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::parts::names;
use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::Action;
use netsplit_sim::history::{Cause, Conditional, Function, Observation, ObservationKind, Operation, Outcome};
use serde_json::Value;

use crate::catalog::ids::StringId;
use crate::check::explain::objects;
use crate::i18n::labels::{self, operation};
use crate::i18n::text;
use crate::present::event_log::{LogEntry, log_kind, requests};
use crate::run::checker::objects::has_special_objects;
use crate::run::design::algorithm_at;
use crate::run::experiment::Experiment;
use crate::run::numbering::message_label;
use crate::run::recording::records::{LogEvent, LogRecord, to_checker_cause};
use crate::run::script::statement_label;
use crate::run::timeline::entry::Origin;
use crate::run::timeline::faults::{chaos_faults, fault_description, fault_label};
use crate::run::timeline::leader::with_leader_resolved;

/// Renders a log record in the current language.
pub(crate) fn to_entry(experiment: &Experiment, log_record: &LogRecord) -> LogEntry {
    let _names = experiment.use_names();
    render_record(experiment, log_record)
}

/// Like [`to_entry`], but leaves the choice of names to the caller, which may be an export.
fn render_record(experiment: &Experiment, log_record: &LogRecord) -> LogEntry {
    let name = |node: u32| experiment.node_name(node);
    let (node, sentence) = match &log_record.kind {
        LogEvent::Note(text, _) | LogEvent::InvariantViolation(text) => {
            (name(log_record.node), text::render_text(text, name))
        }
        LogEvent::Fault { entry: index, started: begins } => {
            let id = if *begins { "entry-fault-begins" } else { "entry-fault-ends" };
            (String::new(), timeline_sentence(experiment, *index, Some(id)))
        }
        LogEvent::NoOp(index) => (String::new(), timeline_sentence(experiment, *index, None)),
        LogEvent::Lost { to, kind } => {
            let label = message_label(experiment, *kind);
            let args = [("from", name(log_record.node)), ("to", name(*to)), ("message", label)];
            (name(log_record.node), text::translate("entry-lost", &args))
        }
        LogEvent::Answered(operation, value) => {
            let object_sentence = if has_special_objects(experiment.instance().algorithm()) {
                object_answer_sentence(experiment, log_record)
            } else {
                None
            };
            (
                name(log_record.node),
                object_sentence
                    .unwrap_or_else(|| answer_sentence(experiment, operation, *value, log_record.node)),
            )
        }
        LogEvent::Failed { function, key, outcome, .. } => {
            (name(log_record.node), failure_sentence(experiment, *function, *key, *outcome, log_record.node))
        }
    };
    LogEntry {
        event: log_record.event,
        time: log_record.time,
        node,
        kind: log_kind(&log_record.kind).id().to_owned(),
        sentence,
    }
}

/// Returns the log sentence for a note, fault or no-op fault, and `None` for other observations.
pub(crate) fn observation_sentence(experiment: &Experiment, observation: &Observation) -> Option<String> {
    let kind = match &observation.kind {
        ObservationKind::Note { text, is_notable: notable } => LogEvent::Note(text.clone(), *notable),
        ObservationKind::Fault { entry: index, is_start: begins } => {
            LogEvent::Fault { entry: *index, started: *begins }
        }
        ObservationKind::NoEffect(index) => LogEvent::NoOp(*index),
        _ => return None,
    };
    let Observation { event, time, node, .. } = *observation;
    let log_record = LogRecord { event, source: event, time, node: node.0, kind };
    Some(render_record(experiment, &log_record).sentence)
}

fn failure_sentence(
    experiment: &Experiment,
    function: Function,
    key: u64,
    outcome: Outcome,
    client: u32,
) -> String {
    let (id, cause) = match outcome {
        Outcome::Fail(cause) => ("entry-operation-failed", cause),
        Outcome::Unknown(cause) => ("entry-operation-unknown", cause),
        // Not expected here, because the record is for a failure.
        Outcome::Ok(_) => ("entry-operation-unknown", Cause::Timeout),
    };
    let args = [
        ("client", experiment.node_name(client)),
        ("what", operation(function, key)),
        ("cause", text::translate(&format!("cause-{}", to_checker_cause(cause).id().replace('_', "-")), &[])),
    ];
    text::translate(id, &args)
}

/// Describes the result of an operation on an object other than a register, such as a queue or a lock.
fn object_answer_sentence(experiment: &Experiment, log_record: &LogRecord) -> Option<String> {
    let records = experiment.instance().history().records();
    let mut event_records = records[records.partition_point(|record| record.event < log_record.event)..]
        .iter()
        .take_while(|record| record.event == log_record.event);
    // Find the operation that this event completed for the log record's client.
    event_records.find_map(|record| match (&record.entry, experiment.instance().history().call(record)) {
        (Event::Complete { invoke, .. }, Some(Call::Other(_)))
            if experiment.recorder.process_owners.get(record.process as usize) == Some(&log_record.node) =>
        {
            Some(objects::describe_operation(experiment, *invoke))
        }
        _ => None,
    })
}

fn answer_sentence(
    experiment: &Experiment,
    operation: &Operation,
    value: Option<u64>,
    client: u32,
) -> String {
    let reported_value = match operation.function {
        Function::Read => value,
        _ => Some(operation.value),
    };
    let id = match operation.function {
        Function::Read => "entry-answered-read",
        // A compare-and-set returns 0 if the key did not hold the expected value.
        Function::Cas if Conditional::decode(value) == Conditional::Declined => "entry-answered-differs",
        Function::Delete => "entry-answered-delete",
        _ => "entry-answered-write",
    };
    let value = reported_value.map_or_else(|| text::translate("value-none", &[]), names::format_value);
    text::translate(
        id,
        &[
            ("client", experiment.node_name(client)),
            ("key", names::format_key(operation.key)),
            ("value", value),
        ],
    )
}

/// Describes the entry at `index` in the timeline. `fault_message` is the message for a fault, or `None` if the entry had no
/// effect.
fn timeline_sentence(experiment: &Experiment, index: u32, fault_message: Option<&str>) -> String {
    let origin = experiment.timeline.origin(index);
    if let Some(Origin::Operation(position)) = origin
        && let Some(operation) = experiment.scenario.operations.get(position)
    {
        return requests::sentence(experiment, operation, fault_message.is_some());
    }
    let id = match (fault_message, origin) {
        (None, _) => "entry-no-effect",
        (_, Some(Origin::Action(_))) => "entry-action",
        (Some(id), _) => id,
    };
    text::translate(id, &[("what", timeline_entry_label(experiment, index, LabelStyle::Words))])
}

/// The two forms of a label.
#[derive(Clone, Copy)]
pub(crate) enum LabelStyle {
    /// The notation of documents, such as "Cut link n1<>n3", which reports have in their JSON.
    Notation,
    /// Plain words, such as "Cut link between n1 and n3".
    Words,
}

/// Formats the parameters of an action, to follow its name.
fn action_params_label(algorithm: &Algorithm, action: &Action, style: LabelStyle) -> String {
    let params = action.params.iter().filter(|(id, _)| *id != netsplit_scenario::initial_manifest::FIELD);
    let describe = |(id, value): (&String, &Value)| {
        let LabelStyle::Words = style else { return format!(" {id}={value}") };
        let declared = algorithm.action_params(&action.kind).iter().find(|param| param.id == id);
        let name = declared.map_or(id.as_str(), |param| param.label);
        match value {
            Value::Bool(true) => format!(" ({})", text::translate_label(name)),
            Value::Bool(false) => String::new(),
            _ => format!(" ({}: {})", text::translate_label(name), requests::as_text(value)),
        }
    };
    params.map(describe).collect()
}

/// Formats one step of a transaction, which is `["r", key]` or `["append", key, value]`.
fn transaction_step_label(step: &Value) -> String {
    let part = |index: usize| step.get(index).map(requests::as_text).unwrap_or_default();
    let function = if part(0) == "r" { "read".to_owned() } else { part(0) };
    format!("{function} {} {}", part(1), part(2)).trim_end().to_owned()
}

/// Returns a short label for the fault, action or scripted operation at `index` in the timeline.
pub(crate) fn timeline_entry_label(experiment: &Experiment, index: u32, style: LabelStyle) -> String {
    let describe_fault = match style {
        LabelStyle::Notation => fault_label,
        LabelStyle::Words => fault_description,
    };
    let label = |fault: &netsplit_scenario::Fault, origin| {
        describe_fault(&with_leader_resolved(experiment, fault, origin))
    };
    match experiment.timeline.origin(index) {
        Some(origin @ Origin::Fault(position)) => {
            experiment.scenario.faults.get(position).map(|fault| label(fault, origin))
        }
        Some(origin @ Origin::Chaos(position)) => {
            chaos_faults(experiment).get(position).map(|fault| label(fault, origin))
        }
        Some(Origin::Action(position)) => {
            experiment.scenario.actions.get(position).map(|action| action_label(experiment, action, style))
        }
        Some(Origin::Operation(position)) => {
            experiment.scenario.operations.get(position).map(operation_label)
        }
        None => None,
    }
    .unwrap_or_default()
}

fn action_label(experiment: &Experiment, action: &Action, style: LabelStyle) -> String {
    if experiment.capabilities.script.is_some()
        && let Some(label) = on_demand!(part::SCRIPT, statement_label(experiment, action))
    {
        return label;
    }
    let node = action.node.as_deref().unwrap_or_default();
    let algorithm = algorithm_at(experiment, node);
    if let Some(label) = labels::action_entry(algorithm, action) {
        return label;
    }
    let declared = algorithm.actions.iter().find(|declaration| declaration.id == action.kind);
    let label =
        declared.map_or_else(|| action.kind.clone(), |declaration| labels::action(algorithm, declaration));
    format!("{label} {node}").trim_end().to_owned() + &action_params_label(algorithm, action, style)
}

fn operation_label(operation: &netsplit_scenario::Operation) -> String {
    let netsplit_scenario::Operation { client, f: function, .. } = operation;
    let key = operation.key.as_deref().unwrap_or("k0");
    let node = operation.node.as_ref().map(|node| format!(" at {node}")).unwrap_or_default();
    match &operation.value {
        Some(Value::String(value)) => format!("{client} {function} {key} {value}{node}"),
        Some(Value::Array(steps)) if function == "txn" => {
            let steps: Vec<String> = steps.iter().map(transaction_step_label).collect();
            format!("{client} {}{node}", steps.join(", "))
        }
        Some(value) => format!("{client} {function} {key} {value}{node}"),
        None => format!("{client} {function} {key}{node}"),
    }
}
