//! The JSON messages between an embed and its host page.
//!
//! Every message has the form `{ns: "netsplit/1", type, …}`. Times in messages are simulated seconds.

use netsplit_lab::scenario::json::{compact, parse};
use netsplit_lab::scenario::record::Field;
use netsplit_lab::scenario::{Action, Fault, from_value};
use serde_json::{Map, Value, json};

use crate::session::navigation::request::{self, OpenRequest};

/// The protocol's name and version, sent as `ns` in every message.
pub const NAMESPACE: &str = "netsplit/1";

#[derive(Clone, Debug, PartialEq)]
pub enum HostCommand {
    /// Opens a scenario, paused.
    Open(OpenRequest),
    SetPlaying(bool),
    /// Seeks to a time in nanoseconds.
    Seek(u64),
    /// Sets the speed in simulated seconds per wall-clock second. `None` selects automatic speed.
    SetSpeed(Option<f64>),
    /// Injects a fault at the cursor.
    Inject(Fault),
    /// Performs an operator action at the cursor.
    Act(Action),
    Get(Resource),
}

/// The data that [`HostCommand::Get`] can request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// The scenario, including the user's edits.
    Scenario,
    /// A link to the run at the cursor.
    Link,
    /// A report on everything simulated so far.
    Report,
}

#[derive(Clone, Debug, PartialEq)]
pub struct HostRequest {
    /// The message's `id`, which the reply echoes.
    pub id: Option<Value>,
    /// The command, or the reason why it is invalid.
    pub command: Result<HostCommand, String>,
}

pub fn parse_request(text: &str) -> HostRequest {
    let message = match parse(text) {
        Ok(Value::Object(message)) => message,
        _ => return HostRequest { id: None, command: Err("a message must be an object".to_owned()) },
    };
    let id = message.get("id").filter(|id| id.is_string() || id.is_number()).cloned();
    HostRequest { id, command: parse_command(&message) }
}

fn parse_command(message: &Map<String, Value>) -> Result<HostCommand, String> {
    let text = |name: &str| message.get(name).and_then(Value::as_str);
    let number = |name: &str| {
        let value = message.get(name).and_then(Value::as_f64).filter(|value| *value >= 0.0);
        value.ok_or_else(|| format!("`{name}` must be a number of at least 0"))
    };
    if text("ns") != Some(NAMESPACE) {
        return Err(format!("`ns` must be \"{NAMESPACE}\""));
    }
    match text("type").ok_or("`type` is missing")? {
        // `id` also identifies the reply, so a gallery id may be passed as `scenario` instead.
        "open" => match (message.get("scenario"), text("link"), text("id")) {
            (Some(Value::String(id)), ..) => Ok(HostCommand::Open(request::from_gallery(id))),
            (Some(scenario), ..) => Ok(HostCommand::Open(request::from_json(&compact(scenario), "scenario"))),
            (None, Some(link), _) => Ok(HostCommand::Open(request::from_link(link))),
            (None, None, Some(id)) => Ok(HostCommand::Open(request::from_gallery(id))),
            (None, None, None) => Err("`open` needs a `scenario`, a `link` or an `id`".to_owned()),
        },
        "play" => Ok(HostCommand::SetPlaying(true)),
        "pause" => Ok(HostCommand::SetPlaying(false)),
        "seek" => number("at").map(|seconds| HostCommand::Seek((seconds * 1e9).round() as u64)),
        "speed" if text("factor") == Some("auto") => Ok(HostCommand::SetSpeed(None)),
        "speed" => match number("factor")? {
            factor if factor > 0.0 => Ok(HostCommand::SetSpeed(Some(factor))),
            _ => Err("`factor` must be above 0, or \"auto\"".to_owned()),
        },
        "inject" => parse_immediate::<Fault>(message, "fault").map(HostCommand::Inject),
        "act" => parse_immediate::<Action>(message, "action").map(HostCommand::Act),
        "get" => match text("what") {
            Some("scenario") => Ok(HostCommand::Get(Resource::Scenario)),
            Some("link") => Ok(HostCommand::Get(Resource::Link)),
            Some("report") => Ok(HostCommand::Get(Resource::Report)),
            _ => Err("`what` must be \"scenario\", \"link\" or \"report\"".to_owned()),
        },
        other => Err(format!("`{}` is not understood", other.chars().take(40).collect::<String>())),
    }
}

/// Parses the fault or action in the field `name`. It happens at the cursor, so its required `at` field gets
/// a placeholder.
fn parse_immediate<T: Field + Default>(message: &Map<String, Value>, name: &str) -> Result<T, String> {
    let mut entry = message
        .get(name)
        .and_then(Value::as_object)
        .cloned()
        .ok_or_else(|| format!("`{name}` must be an object, as in a scenario's `{name}s`"))?;
    entry.insert("at".to_owned(), "0s".into());
    from_value(&Value::Object(entry)).map_err(|error| format!("`{name}`: {error}"))
}

/// Encodes a message of type `kind` with the given fields.
pub fn encode_message(kind: &str, fields: Value) -> String {
    let mut message = Map::new();
    message.insert("ns".to_owned(), NAMESPACE.into());
    message.insert("type".to_owned(), kind.into());
    if let Value::Object(fields) = fields {
        message.extend(fields);
    }
    compact(&Value::Object(message))
}

pub fn encode_reply(id: Option<Value>, result: Result<Value, String>) -> String {
    let mut fields = match result {
        Ok(value) => json!({ "ok": true, "value": value }),
        Err(error) => json!({ "ok": false, "error": error }),
    };
    if let (Some(id), Some(fields)) = (id, fields.as_object_mut()) {
        fields.insert("id".to_owned(), id);
    }
    encode_message("reply", fields)
}

pub fn to_seconds(ns: u64) -> f64 {
    ns as f64 / 1e9
}

#[cfg(test)]
mod tests {
    use super::*;

    fn command_of(text: &str) -> Result<HostCommand, String> {
        parse_request(text).command
    }

    #[test]
    fn parses_valid_commands() {
        let command = |rest: &str| command_of(&format!(r#"{{"ns":"netsplit/1",{rest}}}"#));
        assert_eq!(command(r#""type":"play""#), Ok(HostCommand::SetPlaying(true)));
        assert_eq!(command(r#""type":"pause""#), Ok(HostCommand::SetPlaying(false)));
        assert_eq!(command(r#""type":"seek","at":12.48"#), Ok(HostCommand::Seek(12_480_000_000)));
        assert_eq!(command(r#""type":"speed","factor":0.1"#), Ok(HostCommand::SetSpeed(Some(0.1))));
        assert_eq!(command(r#""type":"speed","factor":"auto""#), Ok(HostCommand::SetSpeed(None)));
        assert_eq!(command(r#""type":"get","what":"link""#), Ok(HostCommand::Get(Resource::Link)));
        let Ok(HostCommand::Inject(fault)) =
            command(r#""type":"inject","fault":{"kind":"crash","node":"n1"}"#)
        else {
            panic!("a fault")
        };
        assert_eq!(fault.kind, "crash");
        assert!(matches!(
            command(r#""type":"open","id":"slow-backend""#),
            Ok(HostCommand::Open(OpenRequest::Scenario(_)))
        ));
        assert!(matches!(
            command(r#""type":"open","id":7,"scenario":"slow-backend""#),
            Ok(HostCommand::Open(OpenRequest::Scenario(_)))
        ));
        assert!(matches!(
            command(r#""type":"open","id":"no-such""#),
            Ok(HostCommand::Open(OpenRequest::Invalid(_)))
        ));
        let scenario = r#""type":"open","scenario":{"version":1,"system":{"pattern":"leader_election","algorithm":"raft"}}"#;
        assert!(matches!(command(scenario), Ok(HostCommand::Open(OpenRequest::Scenario(_)))));
    }

    #[test]
    fn errors_name_the_invalid_field() {
        for (text, expected) in [
            ("", "object"),
            ("[1]", "object"),
            ("{}", "`ns`"),
            (r#"{"ns":"netsplit/2","type":"play"}"#, "`ns`"),
            (r#"{"ns":"netsplit/1"}"#, "`type`"),
            (r#"{"ns":"netsplit/1","type":"format"}"#, "`format`"),
            (r#"{"ns":"netsplit/1","type":"seek"}"#, "`at`"),
            (r#"{"ns":"netsplit/1","type":"seek","at":-1}"#, "`at`"),
            (r#"{"ns":"netsplit/1","type":"seek","at":"1"}"#, "`at`"),
            (r#"{"ns":"netsplit/1","type":"speed","factor":0}"#, "`factor`"),
            (r#"{"ns":"netsplit/1","type":"inject"}"#, "`fault`"),
            (r#"{"ns":"netsplit/1","type":"inject","fault":{"kind":7}}"#, "`fault`"),
            (r#"{"ns":"netsplit/1","type":"get","what":"cookies"}"#, "`what`"),
            (r#"{"ns":"netsplit/1","type":"open"}"#, "`open`"),
        ] {
            let error = command_of(text).unwrap_err();
            assert!(error.contains(expected), "{text}: {error}");
        }
    }

    #[test]
    fn reply_echoes_the_request_id() {
        let request = parse_request(r#"{"ns":"netsplit/1","type":"get","what":"x","id":7}"#);
        let reply = encode_reply(request.id, Ok("y".into()));
        assert_eq!(reply, r#"{"ns":"netsplit/1","type":"reply","ok":true,"value":"y","id":7}"#);
        assert!(encode_reply(None, Err("no".into())).contains(r#""ok":false,"error":"no""#));
    }
}
