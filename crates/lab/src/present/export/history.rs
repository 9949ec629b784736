//! Exports client operations as lines of JSON, in the format of Jepsen and Maelstrom.

use netsplit_checker::{Asked, Call, Event, Outcome, Record};
use netsplit_protocols::operations::{self, Model, Shared};
use netsplit_protocols::parts::words;
use netsplit_sim::history::{Function, Step};
use serde_json::{Value, json};

use crate::run::checker::objects::function_of;
use crate::run::experiment::Experiment;

/// The model of `netsplit check-history` that judges an object. There is none for texts and searches.
#[must_use]
pub fn model_name(model: Model) -> &'static str {
    match model {
        Model::Work | Model::Registers | Model::Topic => "register",
        Model::Index => "search",
        Model::Queue => "queue",
        Model::Log => "log",
        Model::Set => "set",
        Model::Counter => "counter",
        Model::Lock => "mutex",
        Model::Accounts(_) => "bank",
        Model::Lists => "list-append",
        Model::Replicated(Shared::Counter) => "counter",
        Model::Replicated(Shared::Set) => "set",
        Model::Replicated(Shared::Text) => "text",
        Model::Replicated(Shared::Register) => "register",
    }
}

/// The function and the value of a record; and whether it did not happen, though it was answered.
fn object_operation(x: &Experiment, record: &Record, asked: &Asked) -> (&'static str, Value, bool) {
    let function = function_of(asked);
    let history = x.instance().history();
    let place = history.records().partition_point(|other| other.event < record.event);
    let place = place + history.records()[place..].iter().position(|other| other == record).unwrap_or(0);
    let (invoke, answer) = match &record.what {
        Event::Invoke(_) => (place, None),
        Event::Complete { invoke, outcome: Outcome::Ok(answer) } => (*invoke, Some(*answer)),
        Event::Complete { invoke, .. } => (*invoke, None),
    };
    let list = if answer.is_some() { history.list(place) } else { &[] };
    let kind = operations::of(x.instance().algorithm().operations, function).map(|object| object.model);
    let counts = matches!(kind, Some(Model::Counter | Model::Replicated(Shared::Counter)));
    let value = match function {
        Function::Read if counts => json!(answer.flatten().map(|sum| sum as i64)),
        Function::Insert => json!([asked.other, letters(asked)]),
        Function::Dequeue | Function::Read => json!(answer.flatten()),
        Function::Poll | Function::Search => answer.map_or(Value::Null, |_| json!(list)),
        Function::Add if counts => json!(asked.value as i64),
        Function::Transfer => json!({ "from": asked.key, "to": asked.other, "amount": asked.value }),
        Function::Balances => {
            let all = list.chunks_exact(2).map(|pair| (pair[0].to_string(), json!(pair[1] as i64)));
            answer.map_or(Value::Null, |_| all.collect::<serde_json::Map<_, _>>().into())
        }
        Function::Transact => {
            let mut seen = Step::seen(list).into_iter();
            let step = |step: Step| match step.append {
                0 => json!(["r", step.key, seen.next()]),
                element => json!(["append", step.key, element]),
            };
            Step::of(history.list(invoke)).map(step).collect()
        }
        Function::Acquire | Function::Release => Value::Null,
        _ => json!(asked.value),
    };
    let f = match function {
        Function::Balances => "read",
        Function::Poll if matches!(kind, Some(Model::Set | Model::Replicated(Shared::Set))) => "read",
        other => other.id(),
    };
    let may_fail = matches!(function, Function::Transfer | Function::Remove | Function::Erase);
    (f, value, may_fail && answer == Some(Some(0)))
}

/// What somebody types.
fn letters(asked: &Asked) -> String {
    words::value(asked.value)
}

/// A record of the history as one line of JSON, in the convention of Jepsen and Maelstrom.
#[must_use]
pub fn history_line(x: &Experiment, record: &Record) -> String {
    let Some(call) = x.instance().history().call(record) else { return String::new() };
    let (mut kind, outcome) = match &record.what {
        Event::Invoke(_) => ("invoke", None),
        Event::Complete { outcome: Outcome::Ok(value), .. } => ("ok", Some(*value)),
        Event::Complete { outcome: Outcome::Fail(_), .. } => ("fail", None),
        Event::Complete { outcome: Outcome::Unknown(_), .. } => ("info", None),
    };
    let (f, value) = match call {
        Call::Read { .. } => ("read", json!(outcome.flatten())),
        Call::Write { value, .. } => ("write", json!(Some(value).filter(|value| **value != Call::NOTHING))),
        Call::Cas { old, new, .. } => ("cas", json!([old, new])),
        Call::Work => ("call", Value::Null),
        Call::Other(asked) => {
            let (f, value, undone) = object_operation(x, record, asked);
            kind = if undone { "fail" } else { kind };
            (f, value)
        }
    };
    let mut line = json!({ "process": record.process, "type": kind, "f": f });
    let of_all = ["transfer", "txn"].contains(&f) || value.is_object();
    let own = if let Call::Other(asked) = call { Some(asked.key).filter(|_| !of_all) } else { None };
    if let Some(key) = call.key().or(own) {
        line["key"] = json!(key);
    }
    if let [_, _, ..] = x.instance().algorithm().operations {
        let function =
            if let Call::Other(asked) = call { Function::ALL.get(usize::from(asked.function)) } else { None };
        let object =
            function.and_then(|function| operations::of(x.instance().algorithm().operations, *function));
        line["object"] = json!(model_name(object.map_or(Model::Registers, |object| object.model)));
    }
    line["value"] = value;
    line["time"] = json!(record.time);
    if let (Call::Cas { .. }, Some(held)) = (call, outcome) {
        line["result"] = json!(held != Some(0));
    }
    if let Event::Complete { outcome: Outcome::Fail(cause) | Outcome::Unknown(cause), .. } = &record.what {
        line["error"] = json!(cause.id());
    }
    line.to_string()
}
