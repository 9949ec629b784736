//! Messages in Maelstrom's format, and the check of the lines that programs print.
//!
//! The rules follow `doc/protocol.md` and `src/maelstrom/net.clj` in jepsen-io/maelstrom.

use std::sync::Arc;

use netsplit_sim::node::Message;
use netsplit_sim::{NodeId, draw};
use serde_json::{Value, json};

use crate::directory::Directory;
use crate::text::excerpt;

const ENVELOPE_FIELDS: [&str; 4] = ["src", "dest", "body", "id"];
const MAX_QUOTED_NAME_CHARS: usize = 40;

/// A message on the network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Packet {
    /// The node that `src` names. It differs from the sender if a node forwards a request unchanged.
    pub(crate) src: NodeId,
    pub(crate) kind: u8,
    /// The text as the sender printed it, so that numbers keep all their digits.
    line: Arc<str>,
    has_id: bool,
}

impl Packet {
    pub(crate) fn new(directory: &Directory, src: NodeId, dest: NodeId, body: &Value) -> Self {
        let line = json!({"src": directory.name(src), "dest": directory.name(dest), "body": body});
        Self { src, kind: directory.kind(src, dest, body), line: line.to_string().into(), has_id: false }
    }

    /// Returns the whole message as one line of JSON.
    pub fn line(&self) -> &str {
        &self.line
    }

    pub fn body(&self) -> Value {
        serde_json::from_str::<Value>(&self.line).map_or(Value::Null, |mut message| message["body"].take())
    }

    /// Returns the line that the receiver reads. A forwarded message keeps the id that it has.
    pub(crate) fn line_with_id(&self, id: u64) -> String {
        match self.line.strip_prefix('{') {
            Some(fields) if !self.has_id => format!("{{\"id\":{id},{fields}"),
            _ => self.line.to_string(),
        }
    }
}

impl Message for Packet {
    fn kind(&self) -> u8 {
        self.kind
    }

    fn digest(&self) -> u64 {
        draw::hash_bytes(self.line.as_bytes())
    }

    fn bytes(&self) -> u32 {
        self.line.len() as u32
    }
}

/// Parses a line of a program's standard output into its destination and the message.
///
/// The error completes the sentence "The line is not a valid message, because …".
pub(crate) fn parse_output(directory: &Directory, line: &str) -> Result<(NodeId, Packet), String> {
    let line = line.trim();
    let Ok(Value::Object(fields)) = serde_json::from_str(line) else {
        return Err("it is not a JSON object (logs belong on standard error)".to_owned());
    };
    let quoted = |name: &str| excerpt(name, MAX_QUOTED_NAME_CHARS);
    let node = |field: &str| match fields.get(field) {
        None => Err(format!("it has no \"{field}\"")),
        Some(Value::String(name)) => directory
            .find(name)
            .ok_or_else(|| format!("its \"{field}\" is \"{}\", and there is no such node", quoted(name))),
        Some(_) => Err(format!("its \"{field}\" is not a string")),
    };
    let (src, dest) = (node("src")?, node("dest")?);
    let body = fields.get("body").ok_or("it has no \"body\"")?;
    if !body.is_object() {
        return Err("its \"body\" is not an object".to_owned());
    }
    if let Some(extra) = fields.keys().find(|field| !ENVELOPE_FIELDS.contains(&field.as_str())) {
        return Err(format!("it has the field \"{}\" outside its \"body\"", quoted(extra)));
    }
    if fields.get("id").is_some_and(|id| !id.is_i64()) {
        return Err("its \"id\" is not an integer".to_owned());
    }
    let kind = directory.kind(src, dest, body);
    Ok((dest, Packet { src, kind, line: line.into(), has_id: fields.contains_key("id") }))
}
