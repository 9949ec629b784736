//! Parses the commands that users type into a node's console.
//!
//! Key-value systems accept `put x 1` and `get x`. Other systems declare their own operations, such as
//! `enqueue q 1`. A suffix such as `at 12.5s` schedules a command for later.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::numbers::normalize_input;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::{Duration, Operation, Scenario};
use serde_json::{Value, json};

/// An example command for each operation that a system can declare.
const EXAMPLES: &[(&str, &str)] = &[
    ("acquire", "acquire l"),
    ("release", "release l"),
    ("enqueue", "enqueue q 1"),
    ("dequeue", "dequeue q"),
    ("append", "append l 1"),
    ("add", "add s 1"),
    ("remove", "remove s 1"),
    ("poll", "poll l"),
    ("read", "read x"),
    ("transfer", "transfer k0 k1 5"),
    ("balances", "balances"),
    ("txn", "txn x y=1"),
    ("insert", "insert t 0 hello"),
    ("erase", "erase t 0"),
    ("search", "search red+fox"),
];

/// The parts of an [`Operation`] that a command specifies.
struct Command<'a> {
    function: &'a str,
    key: Option<&'a str>,
    value: Option<Value>,
}

/// Returns the operations that the scenario's system declares. The list is empty for a plain key-value system.
pub fn supported_operations(scenario: &Scenario) -> &'static [String] {
    let system = &scenario.system;
    catalog().algorithm(&system.pattern, &system.algorithm).map_or(&[], |algorithm| &algorithm.operations)
}

/// Returns an example of each command that a system accepts, given its [`supported_operations`].
pub fn examples(supported: &[String]) -> Vec<&'static str> {
    let declares_write = declares(supported, "write");
    // A key-value system may declare `append`, but it does not mean appending to a list there.
    let has_example = |function: &str| match function {
        "append" if declares_write => false,
        _ => declares(supported, function),
    };
    let declared = EXAMPLES.iter().filter(|(function, _)| has_example(function)).map(|(_, example)| *example);
    let examples: Vec<&str> = declares_write.then_some("put x 1").into_iter().chain(declared).collect();
    // A plain key-value system declares no operations at all.
    if examples.is_empty() { vec!["put x 1", "get x"] } else { examples }
}

/// Lists the [`examples`] in a translated phrase.
pub fn usage(supported: &[String]) -> String {
    let mut examples = examples(supported);
    let last = examples.pop().unwrap_or_default().to_owned();
    if examples.is_empty() {
        last
    } else {
        translate("console-usage", &[("others", examples.join(", ")), ("last", last)])
    }
}

/// Parses `line` into an operation that `client` sends to `node`.
///
/// # Errors
/// Returns a translated hint if the command is unknown or its time is invalid.
pub fn parse(line: &str, node: &str, client: &str, supported: &[String]) -> Result<Operation, String> {
    let mut words: Vec<&str> = line.split_whitespace().collect();
    // The time stays zero unless the command ends with one.
    let mut at = Duration::ZERO;
    if let [.., "at" | "@", time] = words[..] {
        at = normalize_input(time)
            .parse()
            .map_err(|_| translate("console-no-instant", &[("when", time.to_owned())]))?;
        words.truncate(words.len() - 2);
    }
    let is_key_value = supported.is_empty() || declares(supported, "write");
    let command = parse_declared(&words, supported)
        .or_else(|| parse_key_value(&words).filter(|_| is_key_value))
        .ok_or_else(|| translate("console-try", &[("usage", usage(supported))]))?;
    Ok(Operation {
        at,
        client: client.to_owned(),
        f: command.function.to_owned(),
        key: command.key.map(str::to_owned),
        value: command.value,
        node: Some(node.to_owned()),
    })
}

fn declares(supported: &[String], function: &str) -> bool {
    supported.iter().any(|operation| operation == function)
}

/// Parses a command whose first word is one of the `supported` operations.
fn parse_declared<'a>(words: &[&'a str], supported: &[String]) -> Option<Command<'a>> {
    let (&function, args) = words.split_first().filter(|(function, _)| declares(supported, function))?;
    let (key, value) = match (function, args) {
        ("balances", []) => (None, None),
        ("transfer", [from, to, amount]) => (Some(*from), Some(json!([to, amount]))),
        // Each argument is one step of the transaction: `x` reads a list, and `y=1` appends to one.
        ("txn", [_, ..]) => {
            let step = |arg: &&str| match arg.split_once('=') {
                Some((key, element)) => json!(["append", key, element]),
                None => json!(["r", arg]),
            };
            (None, Some(args.iter().map(step).collect()))
        }
        ("acquire" | "release" | "dequeue" | "poll" | "read" | "search", [key]) => (Some(*key), None),
        ("insert", [key, position, text]) => (Some(*key), Some(json!([position, text]))),
        ("enqueue" | "append" | "add" | "remove" | "erase", [key, value]) => (Some(*key), Some(json!(value))),
        _ => return None,
    };
    Some(Command { function, key, value })
}

/// Parses a read or write of a single key.
fn parse_key_value<'a>(words: &[&'a str]) -> Option<Command<'a>> {
    let (key, value) = match *words {
        ["get" | "read", key] => return Some(Command { function: "read", key: Some(key), value: None }),
        ["put" | "write" | "set", key, value] => (key, value),
        ["put" | "write" | "set", assignment] => assignment.split_once('=')?,
        _ => return None,
    };
    Some(Command { function: "write", key: Some(key), value: Some(value.into()) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_key_value_commands() {
        let put = parse(" put x 1 ", "n2", "c1", &[]).expect("a valid command");
        assert_eq!((put.f.as_str(), put.key.as_deref(), put.value), ("write", Some("x"), Some("1".into())));
        assert_eq!((put.client.as_str(), put.node.as_deref(), put.at), ("c1", Some("n2"), Duration::ZERO));
        let get = parse("get x at 12.5s", "n1", "c1", &[]).expect("a valid command");
        assert_eq!((get.f.as_str(), get.at), ("read", Duration(12_500_000_000)));
        assert_eq!(parse("put x=7", "n1", "c1", &[]).expect("a valid command").value, Some("7".into()));
        for line in ["", "put x", "get", "drop table", "get x at noon", "put x 1 2", "enqueue q 1"] {
            assert!(parse(line, "n1", "c1", &[]).is_err(), "{line}");
        }
    }

    #[test]
    fn parses_only_the_operations_that_a_system_declares() {
        let supported: Vec<String> = EXAMPLES.iter().map(|(function, _)| (*function).to_owned()).collect();
        for (function, example) in EXAMPLES {
            let operation =
                parse(example, "n1", "c1", &supported).unwrap_or_else(|error| panic!("{example}: {error}"));
            assert_eq!(operation.f, *function);
        }
        let transfer = parse("transfer a b 5 at 3s", "n1", "c1", &supported).expect("a valid command");
        assert_eq!((transfer.key.as_deref(), transfer.value), (Some("a"), Some(json!(["b", "5"]))));
        let transaction = parse("txn x y=1", "n1", "c1", &supported).expect("a valid command");
        assert_eq!(transaction.value, Some(json!([["r", "x"], ["append", "y", "1"]])));
        let mixed = ["poll", "read", "write", "put", "append"].map(str::to_owned);
        assert_eq!(parse("put x 1", "n1", "c1", &mixed).expect("the system supports writes").f, "write");
        assert_eq!(usage(&mixed), "put x 1, poll l or read x");
        let error = parse("put x 1", "n1", "c1", &supported[2..4]).expect_err("a queue has no keys");
        assert!(error.starts_with("Unknown command. Try enqueue q 1 or dequeue q. "), "{error}");
    }
}
