//! Gives a program's message types their names and glyphs.
//!
//! The engine traces a message's kind as an index into its algorithm's static table. A program has its own types,
//! so each run gets a copy of its record with a table that is fixed before the run starts. A type that is not in
//! the table, such as one that the program computes, is shown as "other".

use std::sync::{Mutex, PoisonError};

use netsplit_interpreter::Program;
use netsplit_parts::record::Algorithm;
use netsplit_sim::declare::{MessageKind, Role, Shape};

use crate::workload::Workload;

/// The label of the first kind, which stands for all types that have no kind of their own.
pub(crate) const OTHER: &str = "(other)";

const REPLY_SUFFIX: &str = "_ok";
const SERVICE_TYPES: [&str; 4] = ["read", "write", "cas", "ts"];
/// With their replies and the built-in types, these still fit in a `u8`.
const MAX_PROGRAM_TYPES: usize = 100;
const MAX_TYPE_CHARS: usize = 32;
/// Maelstrom's protocol lets a program declare nothing about a type of message, so only its name can mark a heartbeat.
const HEARTBEAT_WORDS: [&str; 6] = ["heartbeat", "gossip", "ping", "pong", "keep-alive", "beacon"];

/// Colors, with the shapes of a request and its reply.
const STYLES: [(Role, Shape, Shape); 8] = [
    (Role::Gossip, Shape::Square, Shape::HollowSquare),
    (Role::VoteRequest, Shape::Triangle, Shape::HollowTriangle),
    (Role::Append, Shape::Square, Shape::HollowSquare),
    (Role::Data, Shape::Triangle, Shape::HollowTriangle),
    (Role::VoteRequest, Shape::Square, Shape::HollowSquare),
    (Role::Gossip, Shape::Triangle, Shape::HollowTriangle),
    (Role::Data, Shape::Square, Shape::HollowSquare),
    (Role::Append, Shape::Triangle, Shape::HollowTriangle),
];

/// The kinds of message in one run.
pub(crate) struct Kinds {
    pub record: &'static Algorithm,
}

impl std::fmt::Debug for Kinds {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.record.messages.fmt(f)
    }
}

impl Kinds {
    /// `program_types` should list the likeliest types first, because glyphs repeat.
    pub(crate) fn new(workload: Workload, program_types: &[String]) -> Self {
        let mut requests: Vec<&str> = Vec::new();
        for name in program_types.iter().filter(|name| is_type_name(name)) {
            let request = name.strip_suffix(REPLY_SUFFIX).unwrap_or(name);
            let is_built_in = ["init", "topology", "error"].contains(&request);
            if !is_built_in && !requests.contains(&request) && requests.len() < MAX_PROGRAM_TYPES {
                requests.push(request);
            }
        }
        for request in workload.request_types().iter().chain(&SERVICE_TYPES) {
            if !requests.contains(request) {
                requests.push(request);
            }
        }
        let mut table = vec![
            (OTHER.to_owned(), Role::Data, Shape::Hexagon),
            ("error".to_owned(), Role::Client, Shape::Diamond),
            ("error".to_owned(), Role::Data, Shape::Diamond),
        ];
        let client_style = (Role::Client, Shape::Circle, Shape::HollowCircle);
        let client_kinds = workload.request_types().iter().map(|request| (*request, client_style));
        for (request, (role, shape, reply_shape)) in
            client_kinds.chain(requests.into_iter().zip(STYLES.into_iter().cycle()))
        {
            table.push((request.to_owned(), role, shape));
            table.push((format!("{request}{REPLY_SUFFIX}"), role, reply_shape));
        }
        Self { record: intern(crate::records::record_of(workload), table) }
    }

    pub(crate) fn index(&self, message_type: &str, has_client: bool) -> u8 {
        let named = || (0..).zip(self.record.messages).filter(|(_, kind)| kind.label == message_type);
        let exact = named().find(|(_, kind)| (kind.role == Role::Client) == has_client);
        exact.or_else(|| named().next()).map_or(0, |(index, _)| index)
    }
}

fn to_kind(label: String, role: Role, shape: Shape) -> MessageKind {
    let lowercase = label.to_ascii_lowercase();
    let is_heartbeat = HEARTBEAT_WORDS.iter().any(|word| lowercase.contains(word));
    MessageKind { label: label.leak(), role, shape, is_heartbeat }
}

/// Returns a static copy of `base` with these kinds. Each distinct table is allocated once, and takes a few
/// kilobytes for the rest of the process.
fn intern(base: &'static Algorithm, table: Vec<(String, Role, Shape)>) -> &'static Algorithm {
    static RECORDS: Mutex<Vec<&'static Algorithm>> = Mutex::new(Vec::new());
    let mut records = RECORDS.lock().unwrap_or_else(PoisonError::into_inner);
    let matches = |record: &&&Algorithm| {
        let labels = record.messages.iter().map(|kind| kind.label);
        record.id == base.id && labels.eq(table.iter().map(|(label, ..)| label))
    };
    if let Some(record) = records.iter().find(matches) {
        return record;
    }
    let kinds = table.into_iter().map(|(label, role, shape)| to_kind(label, role, shape));
    let record = Box::leak(Box::new(Algorithm { messages: kinds.collect::<Vec<_>>().leak(), ..*base }));
    records.push(record);
    record
}

fn is_type_name(text: &str) -> bool {
    text.len() <= MAX_TYPE_CHARS
        && text.starts_with(|c: char| c.is_ascii_alphabetic())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte))
}

/// Returns the quoted words in a program's source, starting with the requests that follow `type:`.
pub(crate) fn quoted_words(program: &Program) -> Vec<String> {
    let (mut likely, mut others) = (Vec::new(), Vec::new());
    for source in program.files.values() {
        let pieces: Vec<&str> = source.split(['"', '\'', '`']).collect();
        for (before, word) in pieces.iter().zip(&pieces[1..]).filter(|(_, word)| is_type_name(word)) {
            let is_request = before.trim_end().ends_with("type:") && !word.ends_with(REPLY_SUFFIX);
            let list = if is_request { &mut likely } else { &mut others };
            list.push((*word).to_owned());
        }
    }
    likely.append(&mut others);
    likely
}
