//! Parses a record of the `register` or `kv` model.

use netsplit_checker::stream::Kind;

use crate::parse::Value;
use crate::record::{self, Clients, Process, RecordType};

/// The `f` field of a record. The `kv` model calls reads `get` and writes `put`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Function {
    Read,
    Write,
    /// Compare-and-set. Its value is `[expected, new]`.
    Cas,
    Append,
    /// Writes null to a register, or the empty string to a `kv` key.
    Delete,
}

impl Function {
    fn from_record(record: &Value, kind: Kind) -> Result<Self, String> {
        let name = record::function_name(record).ok_or("f is missing")?;
        match (kind, name) {
            (Kind::Register, "read") | (Kind::Kv, "get") => Ok(Self::Read),
            (Kind::Register, "write") | (Kind::Kv, "put") => Ok(Self::Write),
            (Kind::Register, "cas") => Ok(Self::Cas),
            (Kind::Kv, "append") => Ok(Self::Append),
            (_, "delete") => Ok(Self::Delete),
            (Kind::Register, _) => {
                Err(format!("f is {name:?}; the register model supports delete, read, write and cas"))
            }
            (Kind::Kv, _) => Err(format!("f is {name:?}; the kv model supports delete, get, put and append")),
        }
    }

    pub(super) fn name(self, kind: Kind) -> &'static str {
        match (self, kind) {
            (Self::Read, Kind::Register) => "read",
            (Self::Write, Kind::Register) => "write",
            (Self::Read, Kind::Kv) => "get",
            (Self::Write, Kind::Kv) => "put",
            (Self::Cas, _) => "cas",
            (Self::Append, _) => "append",
            (Self::Delete, _) => "delete",
        }
    }
}

/// The invocation or completion of a client's operation.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct OperationRecord {
    pub process: Process,
    pub record_type: RecordType,
    pub function: Function,
    /// The key's canonical text, or `None` if the record has no key.
    pub key: Option<String>,
    /// The argument or result, without the key.
    pub value: Value,
    /// The `result` field, which says whether a completed compare-and-set found the expected value.
    pub cas_matched: Option<bool>,
}

impl OperationRecord {
    /// Parses a record. Returns `None` if it does not belong to a client.
    pub(super) fn parse(
        record: &Value,
        kind: Kind,
        clients: &mut Clients,
        line: u64,
    ) -> Result<Option<Self>, String> {
        let process = Process::required(record)?;
        let function = Function::from_record(record, kind);
        let Some(function) = clients.filter_operation(Some(&process), function, line)? else {
            return Ok(None);
        };
        let record_type = RecordType::from_record(record)?;
        let cas_matched = match record.get("result") {
            None | Some(Value::Null) => None,
            Some(Value::Bool(matched)) => Some(*matched),
            Some(other) => return Err(format!("result is {}; expected true or false", other.to_text())),
        };
        let mut key = record::key(record);
        let mut value = record::value(record).clone();
        // The value of a `fail` or `info` record may be an error message, so it is never split.
        if key.is_none()
            && matches!(record_type, RecordType::Invoke | RecordType::Ok)
            && let Some((inline_key, inline_value)) = split_inline_key(&value, function)
        {
            key = Some(inline_key);
            value = inline_value;
        }
        Ok(Some(Self { process, record_type, function, key, value, cas_matched }))
    }
}

/// Splits a value of the form `[key, value]` into the key's canonical text and the value. The value of a compare-and-set
/// is a pair anyway, so it includes a key only if it has the form `[key, [expected, new]]` or `[key, expected, new]`.
fn split_inline_key(value: &Value, function: Function) -> Option<(String, Value)> {
    let Value::List(items) = value else { return None };
    match (function, &items[..]) {
        (Function::Cas, [key, pair @ ..]) if pair.len() == 2 => {
            Some((key.to_text(), Value::List(pair.into())))
        }
        (Function::Cas, [_, new]) if new.as_pair().is_none() => None,
        (_, [key, value]) => Some((key.to_text(), value.clone())),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::parse_json;

    fn parse(text: &str) -> Result<Option<OperationRecord>, String> {
        OperationRecord::parse(&parse_json(text).expect(text), Kind::Register, &mut Clients::default(), 1)
    }

    fn parse_client(text: &str) -> OperationRecord {
        parse(text).expect(text).expect("the record is a client's")
    }

    #[test]
    fn the_key_is_a_field_or_part_of_the_value() {
        let separate = parse_client(r#"{"process":1,"type":"invoke","f":"cas","key":"x","value":[1,2]}"#);
        let inline = parse_client(r#"{"process":1,"type":":invoke","f":"cas","value":["x",[1,2]]}"#);
        assert_eq!(separate, inline);
        assert_eq!((inline.key.as_deref(), inline.value.to_text().as_str()), (Some("\"x\""), "[1,2]"));

        let keyless = parse_client(r#"{"process":1,"type":"invoke","f":"cas","value":[1,2]}"#);
        assert_eq!((keyless.key, keyless.value.to_text().as_str()), (None, "[1,2]"));

        let failed = parse_client(r#"{"process":1,"type":"fail","f":"read","value":["timed","out"]}"#);
        assert_eq!(failed.key, None);
    }

    #[test]
    fn a_named_process_is_a_client_if_its_function_fits_the_model() {
        let record = |process: &str, function: &str| {
            format!(r#"{{"process":{process},"type":"info","f":"{function}"}}"#)
        };
        for (process, name) in [("7", "7"), (r#""7""#, "7"), (r#""client-0""#, "client-0"), (r#"":c""#, "c")]
        {
            assert_eq!(parse_client(&record(process, "read")).process.to_string(), name);
        }
        assert_eq!(parse(&record(r#""nemesis""#, "write")), Ok(None));
        assert_eq!(parse(&record(r#""chaos""#, "kill")), Ok(None));
    }

    #[test]
    fn errors_name_the_invalid_field() {
        for (text, expected) in [
            (r#"{"type":"ok","f":"read"}"#, "process"),
            (r#"{"process":-1,"type":"ok","f":"read"}"#, "process is -1"),
            (r#"{"process":1.5,"type":"ok","f":"read"}"#, "integer"),
            (r#"{"process":1,"f":"read"}"#, "type"),
            (r#"{"process":1,"type":"okay","f":"read"}"#, "okay"),
            (r#"{"process":1,"type":"ok"}"#, "f is missing"),
            (r#"{"process":1,"type":"ok","f":"get"}"#, "read, write and cas"),
            (r#"{"process":1,"type":"ok","f":"cas","result":1}"#, "true or false"),
        ] {
            let message = parse(text).expect_err(text);
            assert!(message.contains(expected), "{text}: {message}");
        }
    }
}
