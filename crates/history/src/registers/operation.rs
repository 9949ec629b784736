//! One record of a history: who asked or was answered what. The convention is Jepsen's and Maelstrom's.

use netsplit_checker::stream::Kind;

use super::process::Process;
use super::value::Value;

/// What a record says of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Type {
    Invoke,
    Ok,
    Fail,
    Info,
}

/// What is asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Function {
    Read,
    Write,
    Cas,
    Append,
}

/// What a record is about.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Said {
    /// An operation of a client.
    Client(Record),
    /// Something else, done by somebody of this name; and why that is no operation.
    Other(String, String),
}

/// A client's record.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Record {
    pub process: Process,
    pub kind: Type,
    pub function: Function,
    /// The key as JSON; nothing where there is one object in all. Of a completion only what its `key` says.
    pub key: Option<String>,
    /// What belongs to the function, without the key.
    pub value: Value,
    /// Whether a completed comparison held, if that is said.
    pub result: Option<bool>,
    /// When it was, in whatever unit, if that is said.
    pub time: Option<f64>,
}

impl Function {
    fn of(name: &str, model: Kind) -> Result<Self, String> {
        Ok(match (model, name) {
            (Kind::Register, "read") | (Kind::Kv, "get") => Self::Read,
            (Kind::Register, "write") | (Kind::Kv, "put") => Self::Write,
            (Kind::Register, "cas") => Self::Cas,
            (Kind::Kv, "append") => Self::Append,
            (Kind::Register, _) => return Err(format!("f is {name:?}; a register has read, write and cas")),
            (Kind::Kv, _) => return Err(format!("f is {name:?}; a kv has get, put and append")),
        })
    }

    /// Its name in this model.
    pub(super) fn name(self, model: Kind) -> &'static str {
        match (self, model) {
            (Self::Read, Kind::Register) => "read",
            (Self::Write, Kind::Register) => "write",
            (Self::Read, Kind::Kv) => "get",
            (Self::Write, Kind::Kv) => "put",
            (Self::Cas, _) => "cas",
            (Self::Append, _) => "append",
        }
    }
}

/// What the field `type` says.
pub(super) fn type_of(value: Option<&Value>) -> Result<Type, String> {
    let name = value.and_then(Value::name);
    Ok(match name {
        Some("invoke") => Type::Invoke,
        Some("ok") => Type::Ok,
        Some("fail") => Type::Fail,
        Some("info") => Type::Info,
        _ => {
            let said = value.map_or_else(|| "missing".to_owned(), Value::text);
            return Err(format!("type is {said}; one of invoke, ok, fail, info is needed"));
        }
    })
}

/// When a record was, in whatever unit, if it says so.
pub(super) fn time_of(form: &Value) -> Option<f64> {
    match form.get("time") {
        Some(Value::Whole(number)) => Some(f64::from(*number)),
        Some(Value::Number(text)) => text.parse().ok(),
        _ => None,
    }
}

/// Of a map.
pub(super) fn of(form: &Value, model: Kind) -> Result<Said, String> {
    if !matches!(form, Value::Map(_)) {
        return Err("a record is an object".to_owned());
    }
    let process = Process::of(form.get("process"))?;
    let function = form.get("f").and_then(Value::name).ok_or("f is missing").map_err(str::to_owned);
    let function = match (function.and_then(|name| Function::of(name, model)), &process) {
        // Jepsen's fault injector, whatever it does.
        (_, Process::Name(name)) if name == "nemesis" => {
            return Ok(Said::Other(name.clone(), "the nemesis is no client".to_owned()));
        }
        // Who has a name may be a client or not: that is told by what it does.
        (Err(why), Process::Name(name)) => return Ok(Said::Other(name.clone(), why)),
        (function, _) => function?,
    };
    let kind = type_of(form.get("type"))?;
    let key = form.get("key").filter(|key| **key != Value::Null).map(Value::text);
    let value = form.get("value").cloned().unwrap_or(Value::Null);
    let result = match form.get("result") {
        None | Some(Value::Null) => None,
        Some(Value::Bool(held)) => Some(*held),
        Some(other) => return Err(format!("result is {}; true or false is needed", other.text())),
    };
    let time = time_of(form);
    let mut record = Record { process, kind, function, key, value, result, time };
    // What an operation that was not answered carries is a reason, not a value.
    if record.key.is_none() && matches!(kind, Type::Invoke | Type::Ok) {
        split(&mut record);
    }
    Ok(Said::Client(record))
}

/// `value: [key, v]`, where there is no key. A comparison's own two values are no key and value.
fn split(record: &mut Record) {
    let Some((key, value)) = record.value.pair() else { return };
    if record.function != Function::Cas || value.pair().is_some() {
        (record.key, record.value) = (Some(key.text()), value.clone());
    }
}

#[cfg(test)]
mod tests {
    use super::super::reader;
    use super::*;

    fn json(text: &str, model: Kind) -> Result<Said, String> {
        of(&reader::json(text).expect(text), model)
    }

    fn client(said: Result<Said, String>) -> Record {
        match said {
            Ok(Said::Client(record)) => record,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn keys_stand_apart_or_before_the_value() {
        let apart =
            json(r#"{"process":1,"type":"invoke","f":"cas","key":"x","value":[1,2]}"#, Kind::Register);
        let before = json(r#"{"process":1,"type":":invoke","f":"cas","value":["x",[1,2]]}"#, Kind::Register);
        assert_eq!(apart, before);
        let record = client(apart);
        assert_eq!((record.key.as_deref(), record.value.text().as_str()), (Some("\"x\""), "[1,2]"));
        let alone = json(r#"{"process":1,"type":"invoke","f":"cas","value":[1,2]}"#, Kind::Register);
        let alone = client(alone);
        assert_eq!((alone.key, alone.value.text().as_str()), (None, "[1,2]"));
        // A reason is no key and value.
        let failed =
            json(r#"{"process":1,"type":"fail","f":"read","value":["timed","out"]}"#, Kind::Register);
        assert_eq!(client(failed).key, None);
    }

    #[test]
    fn who_has_a_name_is_a_client_by_what_it_does() {
        let said = |process: &str, f: &str| {
            json(&format!(r#"{{"process":{process},"type":"info","f":"{f}"}}"#), Kind::Register)
                .expect("fine")
        };
        for (process, name) in [("7", "7"), (r#""7""#, "7"), (r#""client-0""#, "client-0"), (r#"":c""#, "c")]
        {
            let Said::Client(record) = said(process, "read") else { panic!("{process}") };
            assert_eq!(record.process.to_string(), name);
        }
        assert!(matches!(said(r#""nemesis""#, "write"), Said::Other(..)));
        assert!(
            matches!(said(r#""chaos""#, "kill"), Said::Other(name, why) if name == "chaos" && why.contains("kill"))
        );
    }

    #[test]
    fn what_is_missing_is_named() {
        for (text, part) in [
            (r#"{"type":"ok","f":"read"}"#, "process"),
            (r#"{"process":-1,"type":"ok","f":"read"}"#, "process is -1"),
            (r#"{"process":1.5,"type":"ok","f":"read"}"#, "whole number"),
            (r#"{"process":1,"f":"read"}"#, "type"),
            (r#"{"process":1,"type":"okay","f":"read"}"#, "okay"),
            (r#"{"process":1,"type":"ok"}"#, "f is missing"),
            (r#"{"process":1,"type":"ok","f":"get"}"#, "read, write and cas"),
            (r#"{"process":1,"type":"ok","f":"cas","result":1}"#, "true or false"),
            ("[1]", "object"),
        ] {
            let why = json(text, Kind::Register).expect_err(text);
            assert!(why.contains(part), "{text}: {why}");
        }
    }
}
