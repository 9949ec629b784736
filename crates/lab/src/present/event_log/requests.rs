//! Puts a scenario's scripted operations into words.

use netsplit_protocols::parts::names;
use netsplit_scenario::Operation;
use netsplit_sim::history::Function;
use serde_json::Value;

use crate::i18n::labels;
use crate::i18n::text::{has_message, translate};
use crate::run::experiment::Experiment;
use crate::run::timeline::functions::{Support, function_named, support};

/// Says that a client sends a request, as in "c1 asks n2 to write city = Lima", or that it could not send it.
pub(super) fn sentence(experiment: &Experiment, operation: &Operation, is_sent: bool) -> String {
    let id = match (is_sent, &operation.node) {
        (false, _) => "entry-operation-unsent",
        (true, Some(_)) => "entry-operation-at",
        (true, None) => "entry-operation",
    };
    let keeps_data = support(experiment.instance().algorithm(), &operation.f) != Support::WithoutData;
    let function = function_named(&operation.f).filter(|_| keeps_data).unwrap_or(Function::Call);
    let what = phrase(function, operation.key.as_deref().unwrap_or("k0"), operation.value.as_ref());
    let node = operation.node.clone().unwrap_or_default();
    translate(id, &[("client", operation.client.clone()), ("node", node), ("what", what)])
}

/// A verb phrase with the operation's arguments, which are in their form in documents.
fn phrase(function: Function, key: &str, value: Option<&Value>) -> String {
    let id = format!("request-{}", function.id());
    let Some(value) = value.filter(|_| has_message(&id)) else {
        let target = labels::operation_target(function, key_label(key));
        return translate(&format!("operation-{}", function.id()), &[("key", target)]);
    };
    let (other, value) = match function {
        Function::Transact => {
            let steps: Vec<String> = value.as_array().into_iter().flatten().map(step_phrase).collect();
            (String::new(), steps.join(", "))
        }
        Function::Transfer => (key_label(&as_text(&value[0])), value_label(&value[1])),
        Function::Cas | Function::Insert => (value_label(&value[0]), value_label(&value[1])),
        _ => (String::new(), value_label(value)),
    };
    translate(&id, &[("key", key_label(key)), ("value", value), ("other", other)])
}

/// A step of a transaction is `["r", key]` or `["append", key, value]`.
fn step_phrase(step: &Value) -> String {
    let function = if step[0] == "append" { Function::Append } else { Function::Read };
    phrase(function, &as_text(&step[1]), step.get(2))
}

fn key_label(text: &str) -> String {
    let key = names::parse_raw_key(text);
    // A long name is hashed, so only the document knows it.
    let is_hashed = !names::is_name(key) && key > u32::MAX.into();
    if is_hashed { text.to_owned() } else { names::format_key(key) }
}

fn value_label(value: &Value) -> String {
    match value {
        Value::Null => translate("value-none", &[]),
        _ => value.as_str().and_then(names::pack).map_or_else(|| as_text(value), names::format_value),
    }
}

pub(super) fn as_text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}
