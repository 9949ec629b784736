//! Lines of Jepsen's log and of its history.txt: process, type, function, value and perhaps an error, with tabs or spaces
//! between them.

use super::reader::edn_first;
use super::value::Value;

/// Who logs operations: older versions, and newer ones.
const LOGGERS: [&str; 2] = ["jepsen.util", "jepsen.print"];
const TYPES: [&str; 4] = [":invoke", ":ok", ":fail", ":info"];

/// What a line says of an operation.
struct Parts<'a> {
    process: &'a str,
    kind: &'a str,
    function: &'a str,
    /// The value, and whatever comes after it.
    rest: &'a str,
}

/// Whether this is a line of Jepsen's: one of an operation, or of any of its loggers.
pub(super) fn is_log(line: &str) -> bool {
    parts(line).is_some() || line.contains(" jepsen.")
}

/// The record that a line is; nothing where it is about anything else than an operation.
pub(super) fn form(line: &str) -> Result<Option<Value>, String> {
    let Some(Parts { process, kind, function, rest }) = parts(line) else { return Ok(None) };
    let value = match edn_first(rest) {
        Ok(value) => value,
        // With an operation that was not answered stands a reason, which may be any text.
        Err(_) if matches!(kind, ":fail" | ":info") => Value::Null,
        Err(why) => return Err(format!("the value: {why}")),
    };
    let text = |text: &str| Value::Text(text.to_owned());
    let function = if function == "nil" { Value::Null } else { text(function) };
    let fields = [("process", text(process)), ("type", text(kind)), ("f", function), ("value", value)];
    Ok(Some(Value::Map(fields.into_iter().map(|(name, value)| (text(name), value)).collect())))
}

fn parts(line: &str) -> Option<Parts<'_>> {
    let logged = LOGGERS.iter().find_map(|logger| Some(line.split_once(logger)?.1));
    let line = logged.map_or(line, |line| line.trim_start_matches([' ', '\t', '-', ':']));
    let word = |at: usize, name: &str| {
        let spaced = |c: Option<char>| c.is_none_or(char::is_whitespace);
        at > 0 && spaced(line[..at].chars().next_back()) && spaced(line[at + name.len()..].chars().next())
    };
    let found = |kind: &&'static str| line.match_indices(*kind).map(|(at, _)| at).find(|at| word(*at, kind));
    let (at, kind) = TYPES.iter().filter_map(|kind| Some((found(kind)?, *kind))).min()?;
    let after = line[at + kind.len()..].trim_start();
    let function = &after[..after.find(char::is_whitespace).unwrap_or(after.len())];
    let process = process(&line[..at])?;
    (function.starts_with(':') || function == "nil").then(|| Parts {
        process,
        kind,
        function,
        rest: &after[function.len()..],
    })
}

/// The process at the end of what stands before the type: some versions write the time before it.
fn process(before: &str) -> Option<&str> {
    let text = before.trim();
    // As Clojure prints a text, a name may have spaces.
    let quoted = || Some(text.split_at(text.strip_suffix('"')?.rfind('"')?));
    let (time, name) = quoted().or_else(|| text.rsplit_once(char::is_whitespace)).unwrap_or(("", text));
    let times = |word: &str| word.starts_with(|c: char| c.is_ascii_digit() || c == '[');
    if !name.is_empty() && time.split_whitespace().all(times) {
        return Some(name.trim_matches('"'));
    }
    // So it may where tabs stand between the fields.
    before.ends_with('\t').then(|| text.rsplit('\t').next()).flatten()
}

#[cfg(test)]
mod tests {
    use netsplit_checker::stream::Kind;

    use super::super::record::{self, Function, Said, Type};
    use super::*;

    /// Process, type, function and value.
    fn told(line: &str) -> Option<(String, Type, Function, String)> {
        match record::of(&form(line).expect(line)?, Kind::Register).expect(line) {
            Said::Client(record) => {
                Some((record.process.to_string(), record.kind, record.function, record.value.text()))
            }
            Said::Other(..) => None,
        }
    }

    #[test]
    fn every_versions_lines_are_read() {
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
            assert_eq!(told(line), Some(("3".into(), Type::Ok, Function::Cas, "[1,4]".into())), "{line}");
        }
        for (line, name) in [
            ("INFO  jepsen.util - client-0 :fail :read {unclosed", "client-0"),
            ("client 0\t:fail\t:read\t#object[a 0x1 \"cut", "client 0"),
            ("\"client 0\" :fail :read", "client 0"),
        ] {
            assert_eq!(told(line), Some((name.into(), Type::Fail, Function::Read, "null".into())), "{line}");
        }
    }

    #[test]
    fn all_else_is_passed_over() {
        for line in [
            "INFO  jepsen.util - :nemesis :info :start nil",
            ":nemesis\t:info\t:start\tnil",
            "INFO  jepsen.core - 3 nodes",
            "INFO  jepsen.util - waiting for 3 :ok from all",
            "it said 3 :ok :read 4",
            ":ok :read 3",
            "",
        ] {
            assert_eq!(told(line), None, "{line}");
        }
        assert!(form("0\t:ok\t:read\t[1").is_err());
    }
}
