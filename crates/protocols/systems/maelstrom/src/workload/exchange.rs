//! A client's requests and the responses to them, in the compact form that the checkers read.

use std::ops::Range;

use netsplit_sim::draw;
use netsplit_sim::history::{Cause, Conditional, Function, Operation, Outcome, Step};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use serde_json::{Map, Value, json};

use super::Workload;
use crate::text::excerpt;

pub(crate) use netsplit_parts::operations::EXPECTS_ZERO;

/// The number of characters of a node's JSON that are kept for messages.
const EXCERPT_LEN: usize = 120;

/// A request that has ended.
#[derive(Clone, Debug)]
pub struct Exchange {
    pub request: Request,
    pub response: Response,
    pub(crate) ended_at: Nanos,
}

/// A client's request. The fields have the names that they have in the message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    Echo(String),
    Generate,
    /// `broadcast`, or `add` to a set.
    AddValue(u32),
    ReadSet,
    AddDelta(i64),
    ReadCounter,
    Read {
        key: u64,
    },
    Write {
        key: u64,
        value: u64,
    },
    Cas {
        key: u64,
        from: u64,
        to: u64,
    },
    Send {
        key: u64,
        msg: i64,
    },
    /// `poll`, with `(key, first offset)` pairs.
    Poll(Vec<(u64, i64)>),
    /// `commit_offsets`, with `(key, offset)` pairs.
    CommitOffsets(Vec<(u64, i64)>),
    /// `list_committed_offsets`, with its keys.
    ListOffsets(Vec<u64>),
    /// `txn`. For registers, [`Step::append`] is the value to write.
    Txn(Vec<Step>),
}

/// The way in which a request ended.
#[derive(Clone, Debug, PartialEq)]
pub enum Response {
    /// The node answered the request.
    Ok(Reply),
    /// The node replied with an error.
    Error {
        /// Whether the error's code means that the request had no effect.
        is_definite: bool,
        body: Json,
    },
    /// No reply arrived in time.
    Timeout,
    /// The reply does not have the documented format.
    Malformed {
        /// A sentence that says what is wrong.
        problem: Text,
        body: Json,
    },
}

/// The content of a well-formed answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    /// An acknowledgment without data.
    Done,
    /// An echoed payload or a generated ID.
    Json(Json),
    Set {
        /// The values, as sorted runs of consecutive numbers.
        values: Vec<Range<u32>>,
        /// The first element that is not such a number.
        foreign: Option<Json>,
    },
    /// The value of a counter or a key, or an offset.
    Number(i64),
    /// A read found no value, or a compare-and-set did not find the expected one.
    NoMatch,
    /// For each polled key, its `(offset, msg)` pairs.
    Records(Vec<(u64, Vec<(i64, i64)>)>),
    /// Committed offsets, by key.
    Offsets(Vec<(u64, i64)>),
    /// The result of each read in a transaction. A register's has at most one element.
    Reads(Vec<Vec<i64>>),
}

/// A JSON value from a node, reduced to a fixed size. Equal values give equal results.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Json {
    hash: u64,
    excerpt: String,
}

impl Json {
    /// Summarizes a value. The order of an object's keys does not matter.
    pub fn new(value: &Value) -> Self {
        let mut sorted = value.clone();
        sorted.sort_all_objects();
        let text = sorted.to_string();
        Self { hash: draw::hash_bytes(text.as_bytes()), excerpt: excerpt(&text, EXCERPT_LEN) }
    }

    /// The beginning of the value's text, without control characters.
    pub fn excerpt(&self) -> &str {
        &self.excerpt
    }
}

fn by_key<T: Clone + Into<Value>>(pairs: &[(u64, T)]) -> Map<String, Value> {
    pairs.iter().map(|(key, value)| (key.to_string(), value.clone().into())).collect()
}

/// A step of a transaction, as the request has it.
pub(super) fn micro_operation(step: Step, workload: Workload) -> Value {
    match step.append {
        0 => json!(["r", step.key, null]),
        value if workload == Workload::TxnListAppend => json!(["append", step.key, value]),
        value => json!(["w", step.key, value]),
    }
}

impl Request {
    pub fn message_type(&self, workload: Workload) -> &'static str {
        match self {
            Self::Echo(_) => "echo",
            Self::Generate => "generate",
            Self::AddValue(_) if workload == Workload::Broadcast => "broadcast",
            Self::AddValue(_) | Self::AddDelta(_) => "add",
            Self::ReadSet | Self::ReadCounter | Self::Read { .. } => "read",
            Self::Write { .. } => "write",
            Self::Cas { .. } => "cas",
            Self::Send { .. } => "send",
            Self::Poll(_) => "poll",
            Self::CommitOffsets(_) => "commit_offsets",
            Self::ListOffsets(_) => "list_committed_offsets",
            Self::Txn(_) => "txn",
        }
    }

    /// The body of the request's message, without a `msg_id`.
    pub fn body(&self, workload: Workload) -> Value {
        let kind = self.message_type(workload);
        match self {
            Self::Generate | Self::ReadSet | Self::ReadCounter => json!({ "type": kind }),
            Self::Echo(payload) => json!({ "type": kind, "echo": payload }),
            Self::AddValue(value) if workload == Workload::GSet => json!({ "type": kind, "element": value }),
            Self::AddValue(value) => json!({ "type": kind, "message": value }),
            Self::AddDelta(delta) => json!({ "type": kind, "delta": delta }),
            Self::Read { key } => json!({ "type": kind, "key": key }),
            Self::Write { key, value } => json!({ "type": kind, "key": key, "value": value }),
            Self::Cas { key, from, to } => json!({ "type": kind, "key": key, "from": from, "to": to }),
            Self::Send { key, msg } => json!({ "type": kind, "key": key.to_string(), "msg": msg }),
            Self::Poll(offsets) | Self::CommitOffsets(offsets) => {
                json!({ "type": kind, "offsets": by_key(offsets) })
            }
            Self::ListOffsets(keys) => {
                json!({ "type": kind, "keys": keys.iter().map(u64::to_string).collect::<Value>() })
            }
            Self::Txn(steps) => {
                let txn: Value = steps.iter().map(|step| micro_operation(*step, workload)).collect();
                json!({ "type": kind, "txn": txn })
            }
        }
    }

    /// Whether the request can change the nodes' data.
    pub fn may_write(&self) -> bool {
        self.operation(0).function.may_write()
    }

    /// The request in the simulator's history, which has room for only one key.
    pub(crate) fn operation(&self, number: u64) -> Operation {
        let first_key = |pairs: &[(u64, i64)]| pairs.first().map_or(0, |(key, _)| *key);
        let (function, key, value, expected) = match self {
            Self::Echo(_) | Self::Generate => (Function::Call, 0, 0, 0),
            Self::AddValue(value) => (Function::Add, 0, u64::from(*value), 0),
            Self::ReadSet => (Function::Poll, 0, 0, 0),
            Self::AddDelta(delta) => (Function::Add, 0, *delta as u64, 0),
            Self::ReadCounter => (Function::Read, 0, 0, 0),
            Self::Read { key } => (Function::Read, *key, 0, 0),
            Self::Write { key, value } => (Function::Write, *key, *value, 0),
            Self::Cas { key, from: 0, to } => (Function::Cas, *key, *to, EXPECTS_ZERO),
            Self::Cas { key, from, to } => (Function::Cas, *key, *to, *from),
            Self::Send { key, msg } => (Function::Append, *key, *msg as u64, 0),
            Self::Poll(offsets) => (Function::Poll, first_key(offsets), 0, 0),
            Self::CommitOffsets(offsets) => (Function::Commit, first_key(offsets), 0, 0),
            Self::ListOffsets(keys) => (Function::Read, keys.first().copied().unwrap_or(0), 0, 0),
            Self::Txn(_) => (Function::Transact, 0, 0, 0),
        };
        Operation { number, function, key, value, expected }
    }
}

impl Reply {
    /// Estimates the heap bytes of the parts whose size the node controls.
    pub(crate) fn heap_bytes(&self) -> usize {
        match self {
            Self::Set { values, .. } => 8 * values.len(),
            Self::Records(logs) => logs.iter().map(|(_, records)| 32 + 16 * records.len()).sum(),
            Self::Offsets(offsets) => 16 * offsets.len(),
            Self::Reads(reads) => reads.iter().map(|read| 8 * read.len()).sum(),
            Self::Done | Self::Json(_) | Self::Number(_) | Self::NoMatch => 0,
        }
    }
}

impl Exchange {
    /// The answer, if the request succeeded.
    pub fn reply(&self) -> Option<&Reply> {
        if let Response::Ok(reply) = &self.response { Some(reply) } else { None }
    }

    /// The data in the answer, as JSON. Returns `None` if there is none.
    pub fn result(&self, workload: Workload) -> Option<Value> {
        Some(match self.reply()? {
            Reply::Done | Reply::NoMatch => return None,
            Reply::Json(json) => serde_json::from_str(&json.excerpt).unwrap_or_else(|_| json!(json.excerpt)),
            Reply::Set { values, .. } => values.iter().cloned().flatten().collect(),
            Reply::Number(number) => json!(number),
            Reply::Records(logs) => logs.iter().map(|(key, log)| (key.to_string(), json!(log))).collect(),
            Reply::Offsets(offsets) => by_key(offsets).into(),
            Reply::Reads(reads) => {
                let mut txn = self.request.body(workload)["txn"].take();
                for (step, read) in txn.as_array_mut()?.iter_mut().filter(|step| step[0] == "r").zip(reads) {
                    let is_list = workload == Workload::TxnListAppend;
                    step[2] = if is_list { json!(read) } else { json!(read.first()) };
                }
                txn
            }
        })
    }

    /// The outcome in the simulator's history. A read has no effect, so its outcome is never unknown.
    pub fn outcome(&self) -> Outcome {
        let indefinite = if self.request.may_write() { Outcome::Unknown } else { Outcome::Fail };
        match (&self.request, &self.response) {
            (Request::Cas { .. }, Response::Ok(reply)) => {
                Outcome::Ok(Conditional::applied_if(*reply == Reply::Done).encode())
            }
            (_, Response::Ok(Reply::Number(number))) => Outcome::Ok(Some(*number as u64)),
            (_, Response::Ok(_)) => Outcome::Ok(None),
            (_, Response::Error { is_definite: true, .. }) => Outcome::Fail(Cause::Error),
            (_, Response::Error { .. } | Response::Malformed { .. }) => indefinite(Cause::Error),
            (_, Response::Timeout) => indefinite(Cause::Timeout),
        }
    }
}
