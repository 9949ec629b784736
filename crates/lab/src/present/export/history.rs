//! Operations on objects as lines of a history, as Jepsen's tests have them.

use netsplit_checker::{Asked, Event, Outcome, Record};
use netsplit_protocols::operations::{self, Model, Shared};
use netsplit_sim::history::{Function, Step};
use serde_json::{Value, json};

use super::words;
use crate::experiment::Experiment;

/// The model of `netsplit check-history` that judges an object. There is none for texts and searches.
#[must_use]
pub fn model(model: Model) -> &'static str {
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
pub(crate) fn line(x: &Experiment, record: &Record, asked: &Asked) -> (&'static str, Value, bool) {
    let function = words::function(asked);
    let history = x.history();
    let place = history.records().partition_point(|other| other.event < record.event);
    let place = place + history.records()[place..].iter().position(|other| other == record).unwrap_or(0);
    let (invoke, answer) = match &record.what {
        Event::Invoke(_) => (place, None),
        Event::Complete { invoke, outcome: Outcome::Ok(answer) } => (*invoke, Some(*answer)),
        Event::Complete { invoke, .. } => (*invoke, None),
    };
    let list = if answer.is_some() { history.list(place) } else { &[] };
    let kind = operations::of(x.algorithm.operations, function).map(|object| object.model);
    let counts = matches!(kind, Some(Model::Counter | Model::Replicated(Shared::Counter)));
    let value = match function {
        Function::Read if counts => json!(answer.flatten().map(|sum| sum as i64)),
        Function::Insert => json!([asked.other, words::letters(asked)]),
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
