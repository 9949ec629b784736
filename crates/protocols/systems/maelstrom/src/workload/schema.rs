//! Checks a reply against the schema of its request, and decodes it.
//!
//! As in Maelstrom, a schema is closed, so an extra field is an error, and `null` counts as an empty array.
//! The error codes are those of Maelstrom's `doc/protocol.md`.

use std::ops::Range;

use netsplit_sim::history::Step;
use netsplit_sim::view::Text;
use serde_json::Value;

use super::exchange::micro_operation;
use super::{Json, Reply, Request, Response, Workload};

pub(crate) const NOT_SUPPORTED: i64 = 10;
pub(crate) const TEMPORARILY_UNAVAILABLE: i64 = 11;
pub(crate) const KEY_DOES_NOT_EXIST: i64 = 20;
pub(crate) const PRECONDITION_FAILED: i64 = 22;
/// The codes which mean that the request had no effect.
const DEFINITE_CODES: [i64; 9] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

/// Interprets `body` as the reply to `request`.
pub(crate) fn response(workload: Workload, request: &Request, body: &Value) -> Response {
    if body["type"] == "error" {
        return match (request, body["code"].as_i64()) {
            (Request::Read { .. } | Request::Cas { .. }, Some(KEY_DOES_NOT_EXIST))
            | (Request::Cas { .. }, Some(PRECONDITION_FAILED)) => Response::Ok(Reply::NoMatch),
            (_, code) => Response::Error {
                is_definite: code.is_some_and(|code| DEFINITE_CODES.contains(&code)),
                body: Json::new(body),
            },
        };
    }
    match decode(workload, request, body) {
        Ok(reply) => Response::Ok(reply),
        Err(problem) => Response::Malformed { problem, body: Json::new(body) },
    }
}

/// Whether `body` has the type of a successful reply to `request`.
pub(crate) fn has_reply_type(workload: Workload, request: &Request, body: &Value) -> bool {
    body["type"].as_str().and_then(|kind| kind.strip_suffix("_ok")) == Some(request.message_type(workload))
}

/// The field of the reply that holds its data, if it has any.
fn data_field(workload: Workload, request: &Request) -> Option<&'static str> {
    Some(match request {
        Request::Echo(_) => "echo",
        Request::Generate => "id",
        Request::ReadSet if workload == Workload::Broadcast => "messages",
        Request::ReadSet | Request::ReadCounter | Request::Read { .. } => "value",
        Request::Send { .. } => "offset",
        Request::Poll(_) => "msgs",
        Request::ListOffsets(_) => "offsets",
        Request::Txn(_) => "txn",
        _ => return None,
    })
}

fn wrong_shape(field: &str, shape: &str, found: &Value) -> Text {
    let problem = Text::new("code-reply-shape").with("field", field).with("shape", shape);
    problem.with("found", Json::new(found).excerpt())
}

fn check_fields(body: &Value, data_field: Option<&str>) -> Result<(), Text> {
    if let Some(field) = data_field.into_iter().chain(["in_reply_to"]).find(|field| body.get(field).is_none())
    {
        return Err(Text::new("code-reply-missing").with("field", field));
    }
    let allowed: Vec<&str> = ["type", "in_reply_to", "msg_id"].into_iter().chain(data_field).collect();
    for (field, value) in body.as_object().into_iter().flatten() {
        if !allowed.contains(&field.as_str()) {
            let problem = Text::new("code-reply-extra").with("allowed", allowed.join(", "));
            return Err(problem.with("field", Json::new(&field.as_str().into()).excerpt()));
        }
        if matches!(field.as_str(), "in_reply_to" | "msg_id") && !value.is_i64() && !value.is_u64() {
            return Err(wrong_shape(field, "integer", value));
        }
    }
    Ok(())
}

fn decode(workload: Workload, request: &Request, body: &Value) -> Result<Reply, Text> {
    if !has_reply_type(workload, request, body) {
        let problem = Text::new("code-reply-type").with("type", request.message_type(workload));
        return Err(problem.with("found", Json::new(&body["type"]).excerpt()));
    }
    let field = data_field(workload, request);
    check_fields(body, field)?;
    let Some(field) = field else { return Ok(Reply::Done) };
    let data = &body[field];
    let (shape, reply) = match request {
        Request::Echo(_) | Request::Generate => return Ok(Reply::Json(Json::new(data))),
        Request::Read { .. } if data.is_null() => return Ok(Reply::NoMatch),
        Request::ReadSet => ("array", array(data).map(set)),
        Request::Poll(_) => ("records", by_key(data, records).map(Reply::Records)),
        Request::ListOffsets(_) => ("offsets", by_key(data, Value::as_i64).map(Reply::Offsets)),
        Request::Txn(steps) => {
            let shape = if workload == Workload::TxnListAppend { "lists" } else { "registers" };
            (shape, reads(workload, steps, data).map(Reply::Reads))
        }
        _ => ("integer", data.as_i64().map(Reply::Number)),
    };
    reply.ok_or_else(|| wrong_shape(field, shape, data))
}

fn array(value: &Value) -> Option<&[Value]> {
    if value.is_null() { Some(&[]) } else { value.as_array().map(Vec::as_slice) }
}

fn set(elements: &[Value]) -> Reply {
    let number = |element: &Value| u32::try_from(element.as_u64()?).ok().filter(|number| *number < u32::MAX);
    let mut numbers: Vec<u32> = elements.iter().filter_map(number).collect();
    numbers.sort_unstable();
    let runs = numbers.chunk_by(|a, b| b - a <= 1);
    let values: Vec<Range<u32>> = runs.map(|run| run[0]..run[run.len() - 1] + 1).collect();
    Reply::Set { values, foreign: elements.iter().find(|element| number(element).is_none()).map(Json::new) }
}

fn by_key<T>(object: &Value, decode: impl Fn(&Value) -> Option<T>) -> Option<Vec<(u64, T)>> {
    object.as_object()?.iter().map(|(key, value)| Some((key.parse().ok()?, decode(value)?))).collect()
}

fn records(pairs: &Value) -> Option<Vec<(i64, i64)>> {
    let record = |pair| match array(pair)? {
        [offset, msg] => offset.as_i64().zip(msg.as_i64()),
        _ => None,
    };
    array(pairs)?.iter().map(record).collect()
}

/// The results of the reads, if `txn` repeats the requested steps.
fn reads(workload: Workload, steps: &[Step], txn: &Value) -> Option<Vec<Vec<i64>>> {
    let completed = array(txn).filter(|completed| completed.len() == steps.len())?;
    let mut reads = Vec::new();
    for (step, completed) in steps.iter().zip(completed) {
        let requested = micro_operation(*step, workload);
        let [function, key, value] = array(completed)? else { return None };
        let is_read = step.append == 0;
        if *function != requested[0] || *key != requested[1] || (!is_read && *value != requested[2]) {
            return None;
        }
        if is_read && (workload == Workload::TxnListAppend || value.is_null()) {
            reads.push(array(value)?.iter().map(Value::as_i64).collect::<Option<_>>()?);
        } else if is_read {
            reads.push(vec![value.as_i64()?]);
        }
    }
    Some(reads)
}
