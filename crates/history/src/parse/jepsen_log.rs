//! Parses the lines of Jepsen's log and of its `history.txt`.
//!
//! An operation's line has a process, a type, a function, a value and optionally an error, separated by tabs or
//! spaces. In the log, a prefix comes first, and its layout depends on Jepsen's version:
//!
//! ```text
//! 3 :ok :cas [1 4]
//! INFO  jepsen.util - 3 :ok :cas [1 4]
//! ```

use super::parser::parse_edn_prefix;
use super::value::Value;

/// The loggers that log operations, in older and in newer versions of Jepsen.
const OPERATION_LOGGERS: [&str; 2] = ["jepsen.util", "jepsen.print"];

const RECORD_TYPES: [&str; 4] = [":invoke", ":ok", ":fail", ":info"];

/// The unparsed fields of an operation's line.
struct Fields<'a> {
    process: &'a str,
    record_type: &'a str,
    function: &'a str,
    /// The value and anything that follows it.
    rest: &'a str,
}

/// Whether `line` describes an operation or comes from any of Jepsen's loggers.
pub(super) fn is_jepsen_line(line: &str) -> bool {
    split_fields(line).is_some() || line.contains(" jepsen.")
}

/// Converts a line to a record with the same fields as in JSON. Returns `None` if it is not an operation.
pub(super) fn parse_line(line: &str) -> Result<Option<Value>, String> {
    let Some(Fields { process, record_type, function, rest }) = split_fields(line) else { return Ok(None) };
    let value = match parse_edn_prefix(rest) {
        Ok(value) => value,
        // An unsuccessful operation can have a free-form error message in place of its value.
        Err(_) if matches!(record_type, ":fail" | ":info") => Value::Null,
        Err(message) => return Err(format!("invalid value: {message}")),
    };
    let string = |text: &str| Value::String(text.to_owned());
    let function = if function == "nil" { Value::Null } else { string(function) };
    Ok(Some(Value::Map(vec![
        (string("process"), string(process)),
        (string("type"), string(record_type)),
        (string("f"), function),
        (string("value"), value),
    ])))
}

/// Splits a line around its type, which is the only field that has a fixed set of values.
fn split_fields(line: &str) -> Option<Fields<'_>> {
    let line = strip_log_prefix(line);
    // The value may contain a type's name too, so take the one that comes first.
    let (type_start, record_type) = RECORD_TYPES
        .into_iter()
        .filter_map(|record_type| Some((find_word(line, record_type)?, record_type)))
        .min()?;
    let process = extract_process(&line[..type_start])?;
    let after_type = line[type_start + record_type.len()..].trim_start();
    let function_end = after_type.find(char::is_whitespace).unwrap_or(after_type.len());
    let (function, rest) = after_type.split_at(function_end);
    (function.starts_with(':') || function == "nil").then_some(Fields {
        process,
        record_type,
        function,
        rest,
    })
}

/// Removes everything up to the logger's name, and the separator after it.
fn strip_log_prefix(line: &str) -> &str {
    match OPERATION_LOGGERS.iter().find_map(|logger| line.split_once(logger)) {
        Some((_, message)) => message.trim_start_matches([' ', '\t', '-', ':']),
        None => line,
    }
}

/// Finds the first occurrence of `word` that follows whitespace and is followed by whitespace or the line's end.
fn find_word(line: &str, word: &str) -> Option<usize> {
    line.match_indices(word).map(|(start, _)| start).find(|&start| {
        let after = &line[start + word.len()..];
        line[..start].ends_with(char::is_whitespace) && after.chars().next().is_none_or(char::is_whitespace)
    })
}

/// Extracts the process from the text before the type. Some versions of Jepsen put a timestamp first.
fn extract_process(before_type: &str) -> Option<&str> {
    let text = before_type.trim();
    // A name in quotes can contain spaces.
    let opening_quote = text.strip_suffix('"').and_then(|text| text.rfind('"'));
    let (timestamp, name) = match opening_quote {
        Some(index) => text.split_at(index),
        None => text.rsplit_once(char::is_whitespace).unwrap_or(("", text)),
    };
    let looks_like_time = |word: &str| word.starts_with(|c: char| c.is_ascii_digit() || c == '[');
    if !name.is_empty() && timestamp.split_whitespace().all(looks_like_time) {
        return Some(name.trim_matches('"'));
    }
    // If tabs separate the fields, a name can contain spaces even without quotes.
    if before_type.ends_with('\t') { text.rsplit('\t').next() } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses an operation's line and returns its process, type, function and value.
    fn fields(line: &str) -> [String; 4] {
        let record = parse_line(line).expect(line).expect(line);
        ["process", "type", "f", "value"].map(|name| {
            let field = record.get(name).expect(name);
            field.as_name().map_or_else(|| field.to_text(), str::to_owned)
        })
    }

    #[test]
    fn parses_the_lines_of_every_jepsen_version() {
        for line in [
            "INFO  jepsen.util - 3\t:ok\t:cas\t[1 4]",
            "INFO  jepsen.util - 3 :ok     :cas    [1 4]   sql: OK \" 1 row} val",
            "2016-01-01 12:00:00,000 INFO  jepsen worker 7 - jepsen.util: 3\t:ok\t:cas\t[1 4]",
            "2021-02-26 23:39:01,300{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 3\t:ok\t:cas\t[1 4]",
            "INFO [2026-03-01 00:02:11,247] jepsen worker 2 - jepsen.print 3\t:ok\t:cas\t[1 4]\tit's {",
            "control | INFO [2026-03-01 00:02:11,247] jepsen worker 2 - jepsen.print 3\t:ok\t:cas\t[1 4]",
            "INFO  jepsen.util - 1254338 3 :ok :cas [1 4]",
            "3\t:ok\t:cas\t[1 4]",
            "12.5\t3\t:ok\t:cas\t[1 4]",
            "\"3\"\t:ok\t:cas\t[1 4]\t:late",
        ] {
            assert_eq!(fields(line), ["3", "ok", "cas", "[1,4]"], "{line}");
        }
    }

    #[test]
    fn parses_named_processes_and_ignores_error_messages() {
        for (line, name) in [
            ("INFO  jepsen.util - client-0 :fail :read {unclosed", "client-0"),
            ("client 0\t:fail\t:read\t#object[a 0x1 \"cut", "client 0"),
            ("\"client 0\" :fail :read", "client 0"),
        ] {
            assert_eq!(fields(line), [name, "fail", "read", "null"], "{line}");
        }
        for line in ["INFO  jepsen.util - :nemesis :info :start nil", ":nemesis\t:info\t:start\tnil"] {
            assert_eq!(fields(line), ["nemesis", "info", "start", "null"], "{line}");
        }
    }

    #[test]
    fn skips_lines_that_are_not_operations() {
        for line in [
            "INFO  jepsen.core - 3 nodes",
            "INFO  jepsen.util - waiting for 3 :ok from all",
            "it said 3 :ok :read 4",
            ":ok :read 3",
            "",
        ] {
            assert_eq!(parse_line(line), Ok(None), "{line}");
        }
    }

    #[test]
    fn rejects_a_successful_operation_with_an_invalid_value() {
        assert!(parse_line("0\t:ok\t:read\t[1").is_err());
    }
}
