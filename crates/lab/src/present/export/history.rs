//! Exports client operations as lines of JSON, in the format of Jepsen and Maelstrom.
//!
//! Each operation has one line for its invocation and one for its completion. `type` is "invoke", "ok",
//! "fail", or "info" if the outcome is unknown, and `f` names the operation. An *object* is the kind of data
//! that an operation acts on, such as a register, a queue or a lock.

use netsplit_checker::{Call, CasResult, Event, ObjectCall, Outcome, Record};
use netsplit_protocols::operations;
use netsplit_protocols::operations::{Model, ReplicatedType};
use netsplit_protocols::parts::names;
use netsplit_sim::history::{Conditional, Function, Step};
use serde_json::{Value, json};

use crate::present::presenter::presenter;
use crate::run::checker::objects::function_of;
use crate::run::experiment::Experiment;

/// Returns the name of the `netsplit check-history` model for an object. "text" and "search" have no checker.
fn model_name(model: Model) -> &'static str {
    match model {
        Model::Work | Model::Registers | Model::Topic | Model::UniqueIds | Model::Transactions => "register",
        Model::Index => "search",
        Model::Queue => "queue",
        Model::Log => "log",
        Model::Set => "set",
        Model::Counter => "counter",
        Model::Lock => "mutex",
        Model::Accounts(_) => "bank",
        Model::Lists => "list-append",
        Model::Replicated(ReplicatedType::Counter) => "counter",
        Model::Replicated(ReplicatedType::Set) => "set",
        Model::Replicated(ReplicatedType::Text) => "text",
        Model::Replicated(ReplicatedType::Register) => "register",
    }
}

/// A key or a value as JSON: a string if the user wrote it as a name, and otherwise a number.
fn to_json(experiment: &Experiment, number: u64) -> Value {
    if names::is_name(number) {
        return names::raw_value(number).into();
    }
    // A long name is hashed, so it has to be looked up in the scenario's operations.
    let scripted = experiment.scenario.operations.iter().find_map(|operation| {
        let key = operation.key.as_deref().filter(|key| is_hashed_to(key, number));
        key.or_else(|| find_hashed(operation.value.as_ref()?, number))
    });
    scripted.map_or_else(|| number.into(), Value::from)
}

fn is_hashed_to(name: &str, number: u64) -> bool {
    name.strip_prefix('k').unwrap_or(name).parse::<u64>().is_err() && names::parse_raw_key(name) == number
}

/// Finds the name with this hash in an operation's value, which may be a nested list.
fn find_hashed(value: &Value, number: u64) -> Option<&str> {
    match value {
        Value::Array(items) => items.iter().find_map(|item| find_hashed(item, number)),
        _ => value.as_str().filter(|name| is_hashed_to(name, number)),
    }
}

/// The parts of a history line that describe an operation on an object other than a register.
struct ObjectOperation {
    /// The value of the line's `f` field.
    name: &'static str,
    value: Value,
    /// Whether the server replied but declined to apply the operation, which Jepsen records as a failure.
    rejected: bool,
}

fn object_operation(experiment: &Experiment, record: &Record, call: &ObjectCall) -> ObjectOperation {
    let function = function_of(call);
    let named = |number| to_json(experiment, number);
    let history = experiment.instance().history();
    // Find the record's index. One event can write several records.
    let index = history.records().partition_point(|other| other.event < record.event);
    let index = index + history.records()[index..].iter().position(|other| other == record).unwrap_or(0);
    // `answer` is `None` unless the operation succeeded. It then holds the returned value, if any.
    let (invoke, answer) = match &record.entry {
        Event::Invoke(_) => (index, None),
        Event::Complete { invoke, outcome: Outcome::Ok(answer) } => (*invoke, Some(*answer)),
        Event::Complete { invoke, .. } => (*invoke, None),
    };
    // A result with several values is stored as a list that is attached to the record.
    let list = if answer.is_some() { history.list(index) } else { &[] };
    let model = operations::object_for(experiment.instance().algorithm().operations, function)
        .map(|object| object.model);
    let is_counter = matches!(model, Some(Model::Counter | Model::Replicated(ReplicatedType::Counter)));
    let value = match function {
        Function::Read if is_counter => json!(answer.flatten().map(|sum| sum as i64)),
        Function::Insert => json!([call.second_key, names::raw_value(call.value)]),
        Function::Dequeue | Function::Read => json!(answer.flatten().map(named)),
        Function::Poll | Function::Search => {
            answer.map_or(Value::Null, |_| list.iter().copied().map(named).collect())
        }
        Function::Add if is_counter => json!(call.value as i64),
        Function::Transfer => json!({ "from": call.key, "to": call.second_key, "amount": call.value }),
        Function::Balances => {
            // The list alternates between an account and its balance.
            let balances =
                list.as_chunks::<2>().0.iter().map(|pair| (pair[0].to_string(), json!(pair[1] as i64)));
            answer.map_or(Value::Null, |_| balances.collect::<serde_json::Map<_, _>>().into())
        }
        Function::Transact => {
            let mut reads = Step::decode_reads(list).into_iter();
            let step = |step: Step| match step.append {
                // A step that appends nothing is a read.
                0 => json!(["r", named(step.key), reads.next()]),
                element => json!(["append", named(step.key), element]),
            };
            Step::decode(history.list(invoke)).map(step).collect()
        }
        Function::Acquire | Function::Release => Value::Null,
        _ => named(call.value),
    };
    let name = match function {
        Function::Balances => "read",
        Function::Poll if matches!(model, Some(Model::Set | Model::Replicated(ReplicatedType::Set))) => {
            "read"
        }
        other => other.id(),
    };
    let is_conditional = matches!(function, Function::Transfer | Function::Remove | Function::Erase);
    let rejected = is_conditional && answer.map(Conditional::decode) == Some(Conditional::Declined);
    ObjectOperation { name, value, rejected }
}

/// The `type` of a record in Jepsen's histories.
#[derive(Clone, Copy)]
pub(super) enum RecordType {
    Invoke,
    Ok,
    Fail,
    /// The outcome is unknown.
    Info,
}

impl RecordType {
    pub(super) fn of(record: &Record) -> Self {
        match record.entry {
            Event::Invoke(_) => Self::Invoke,
            Event::Complete { outcome: Outcome::Ok(_), .. } => Self::Ok,
            Event::Complete { outcome: Outcome::Fail(_), .. } => Self::Fail,
            Event::Complete { outcome: Outcome::Unknown(_), .. } => Self::Info,
        }
    }

    pub(super) fn id(self) -> &'static str {
        match self {
            Self::Invoke => "invoke",
            Self::Ok => "ok",
            Self::Fail => "fail",
            Self::Info => "info",
        }
    }
}

/// Formats a history record as one line of JSON, following the conventions of Jepsen and Maelstrom.
pub fn history_line(experiment: &Experiment, record: &Record) -> String {
    let Some(call) = experiment.instance().history().call(record) else { return String::new() };
    let mut record_type = RecordType::of(record);
    let outcome = match &record.entry {
        Event::Complete { outcome: Outcome::Ok(value), .. } => Some(*value),
        _ => None,
    };
    if call.key().is_none()
        && let Some(line) = presenter(experiment).keyless_history_line(experiment, record)
    {
        return line;
    }
    let named = |number| to_json(experiment, number);
    let (name, value) = match call {
        Call::Read { .. } => ("read", json!(outcome.flatten().map(named))),
        Call::Write { value: Call::DELETED, .. } => ("delete", Value::Null),
        Call::Write { value, .. } => ("write", named(*value)),
        Call::Cas { old, new, .. } => ("cas", json!([old.map(named), named(*new)])),
        Call::Work => ("call", Value::Null),
        Call::Other(object_call) => {
            let operation = object_operation(experiment, record, object_call);
            if operation.rejected {
                record_type = RecordType::Fail;
            }
            (operation.name, operation.value)
        }
    };
    let mut line = json!({ "process": record.process, "type": record_type.id(), "f": name });
    // Operations on several keys get no `key`. A read of all balances is recognized by its JSON object.
    let spans_keys = ["transfer", "txn"].contains(&name) || value.is_object();
    let object_key = match call {
        Call::Other(object_call) if !spans_keys => Some(object_call.key),
        _ => None,
    };
    if let Some(key) = call.key().or(object_key) {
        line["key"] = named(key);
    }
    // Name the object only if the algorithm has several.
    if experiment.instance().algorithm().operations.len() > 1 {
        let function = if let Call::Other(object_call) = call {
            Function::ALL.get(usize::from(object_call.function))
        } else {
            None
        };
        let object = function.and_then(|function| {
            operations::object_for(experiment.instance().algorithm().operations, *function)
        });
        line["object"] = json!(model_name(object.map_or(Model::Registers, |object| object.model)));
    }
    line["value"] = value;
    line["time"] = json!(record.time);
    if let (Call::Cas { .. }, Some(result)) = (call, outcome) {
        line["result"] = json!(CasResult::decode(result) == CasResult::Swapped);
    }
    if let Event::Complete { outcome: Outcome::Fail(cause) | Outcome::Unknown(cause), .. } = &record.entry {
        line["error"] = json!(cause.id());
    }
    line.to_string()
}
