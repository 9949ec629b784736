//! What the page around an embed may ask of it, and what it is told: `{ns: "netsplit/1", type, …}`. Times are seconds of
//! the run.

use netsplit_lab::scenario::json::{line, parse};
use netsplit_lab::scenario::record::Field;
use netsplit_lab::scenario::{Action, Fault, from_value};
use serde_json::{Map, Value, json};

use crate::navigation::request::{self, OpenRequest};

/// The name and version of what is spoken.
pub const NAMESPACE: &str = "netsplit/1";

/// Something that the host asks for.
#[derive(Clone, Debug, PartialEq)]
pub enum HostCommand {
    /// To open a scenario; it stands still.
    Open(OpenRequest),
    /// To play, or to stop.
    SetPlaying(bool),
    /// To go to an instant (ns).
    Seek(u64),
    /// Another speed: simulated seconds for each second; nothing for the run's own pace.
    SetSpeed(Option<f64>),
    /// To break something now.
    Inject(Fault),
    /// To let the operator do something now.
    Act(Action),
    /// An answer.
    Get(Resource),
}

/// What can be asked about a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// The document, with what was done by hand.
    Scenario,
    /// The address of this very moment.
    Link,
    /// What happened up to the frontier.
    Report,
}

/// A message, as far as it is understood, with the `id` that its answer is to have.
#[derive(Clone, Debug, PartialEq)]
pub struct HostRequest {
    /// The `id` of the message: what is answered bears it.
    pub id: Option<Value>,
    /// What is asked for, or why that is not clear.
    pub command: Result<HostCommand, String>,
}

/// Reads a message.
pub fn parse_request(text: &str) -> HostRequest {
    let message = match parse(text) {
        Ok(Value::Object(message)) => message,
        _ => return HostRequest { id: None, command: Err("a message is an object".to_owned()) },
    };
    let id = message.get("id").filter(|id| id.is_string() || id.is_number()).cloned();
    HostRequest { id, command: parse_command(&message) }
}

fn parse_command(message: &Map<String, Value>) -> Result<HostCommand, String> {
    let text = |name: &str| message.get(name).and_then(Value::as_str);
    let number = |name: &str| {
        let given = message.get(name).and_then(Value::as_f64).filter(|given| *given >= 0.0);
        given.ok_or_else(|| format!("`{name}` is to be a number, not below 0"))
    };
    if text("ns") != Some(NAMESPACE) {
        return Err(format!("`ns` is to be \"{NAMESPACE}\""));
    }
    match text("type").ok_or("`type` is missing")? {
        // A message's `id` is that of its answer as well: a name may stand under `scenario`.
        "open" => match (message.get("scenario"), text("link"), text("id")) {
            (Some(Value::String(id)), ..) => Ok(HostCommand::Open(request::from_gallery(id))),
            (Some(scenario), ..) => Ok(HostCommand::Open(request::from_json(&line(scenario), "scenario"))),
            (None, Some(link), _) => Ok(HostCommand::Open(request::from_link(link))),
            (None, None, Some(id)) => Ok(HostCommand::Open(request::from_gallery(id))),
            (None, None, None) => Err("`open` wants a `scenario`, a `link` or an `id`".to_owned()),
        },
        "play" => Ok(HostCommand::SetPlaying(true)),
        "pause" => Ok(HostCommand::SetPlaying(false)),
        "seek" => number("at").map(|at| HostCommand::Seek((at * 1e9).round() as u64)),
        "speed" if text("factor") == Some("auto") => Ok(HostCommand::SetSpeed(None)),
        "speed" => match number("factor")? {
            factor if factor > 0.0 => Ok(HostCommand::SetSpeed(Some(factor))),
            _ => Err("`factor` is to be above 0, or \"auto\"".to_owned()),
        },
        "inject" => parse_immediate::<Fault>(message, "fault").map(HostCommand::Inject),
        "act" => parse_immediate::<Action>(message, "action").map(HostCommand::Act),
        "get" => match text("what") {
            Some("scenario") => Ok(HostCommand::Get(Resource::Scenario)),
            Some("link") => Ok(HostCommand::Get(Resource::Link)),
            Some("report") => Ok(HostCommand::Get(Resource::Report)),
            _ => Err("`what` is to be \"scenario\", \"link\" or \"report\"".to_owned()),
        },
        other => Err(format!("`{}` is not understood", other.chars().take(40).collect::<String>())),
    }
}

/// An entry of the time line; what happens now needs no `at`.
fn parse_immediate<T: Field + Default>(message: &Map<String, Value>, name: &str) -> Result<T, String> {
    let mut entry = message
        .get(name)
        .and_then(Value::as_object)
        .cloned()
        .ok_or_else(|| format!("`{name}` is to be an object, as in a scenario's `{name}s`"))?;
    entry.insert("at".to_owned(), "0s".into());
    from_value(&Value::Object(entry)).map_err(|unread| format!("`{name}`: {unread}"))
}

/// A message of this type with these fields, as JSON.
pub fn encode_message(kind: &str, fields: Value) -> String {
    let mut message = Map::new();
    message.insert("ns".to_owned(), NAMESPACE.into());
    message.insert("type".to_owned(), kind.into());
    if let Value::Object(fields) = fields {
        message.extend(fields);
    }
    line(&Value::Object(message))
}

/// The answer to what was asked.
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

/// An instant (ns) in seconds.
pub fn to_seconds(at: u64) -> f64 {
    at as f64 / 1e9
}

#[cfg(test)]
mod tests {
    use super::*;

    fn asked(text: &str) -> Result<HostCommand, String> {
        parse_request(text).command
    }

    #[test]
    fn what_is_asked_for_is_understood() {
        let of = |rest: &str| asked(&format!(r#"{{"ns":"netsplit/1",{rest}}}"#));
        assert_eq!(of(r#""type":"play""#), Ok(HostCommand::SetPlaying(true)));
        assert_eq!(of(r#""type":"pause""#), Ok(HostCommand::SetPlaying(false)));
        assert_eq!(of(r#""type":"seek","at":12.48"#), Ok(HostCommand::Seek(12_480_000_000)));
        assert_eq!(of(r#""type":"speed","factor":0.1"#), Ok(HostCommand::SetSpeed(Some(0.1))));
        assert_eq!(of(r#""type":"speed","factor":"auto""#), Ok(HostCommand::SetSpeed(None)));
        assert_eq!(of(r#""type":"get","what":"link""#), Ok(HostCommand::Get(Resource::Link)));
        let Ok(HostCommand::Inject(fault)) = of(r#""type":"inject","fault":{"kind":"crash","node":"n1"}"#)
        else {
            panic!("a fault")
        };
        assert_eq!(fault.kind, "crash");
        assert!(matches!(
            of(r#""type":"open","id":"slow-backend""#),
            Ok(HostCommand::Open(OpenRequest::Scenario(_)))
        ));
        assert!(matches!(
            of(r#""type":"open","id":7,"scenario":"slow-backend""#),
            Ok(HostCommand::Open(OpenRequest::Scenario(_)))
        ));
        assert!(matches!(
            of(r#""type":"open","id":"no-such""#),
            Ok(HostCommand::Open(OpenRequest::Invalid(_)))
        ));
        let scenario = r#""type":"open","scenario":{"version":1,"system":{"pattern":"leader_election","algorithm":"raft"}}"#;
        assert!(matches!(of(scenario), Ok(HostCommand::Open(OpenRequest::Scenario(_)))));
    }

    #[test]
    fn what_is_not_understood_is_named() {
        for (text, names) in [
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
            let error = asked(text).unwrap_err();
            assert!(error.contains(names), "{text}: {error}");
        }
    }

    #[test]
    fn an_answer_bears_the_id_of_the_question() {
        let read = parse_request(r#"{"ns":"netsplit/1","type":"get","what":"x","id":7}"#);
        let answer = encode_reply(read.id, Ok("y".into()));
        assert_eq!(answer, r#"{"ns":"netsplit/1","type":"reply","ok":true,"value":"y","id":7}"#);
        assert!(encode_reply(None, Err("no".into())).contains(r#""ok":false,"error":"no""#));
    }
}
