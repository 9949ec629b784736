//! What a person types to have a client ask something: `put x 1`, `get x`, or what else the system offers, such as `enqueue q 1`;
//! each with `at 12.5s` behind it.

use netsplit_lab::declared;
use netsplit_lab::numbers::typed;
use netsplit_lab::scenario::{Duration, Operation, Scenario};
use netsplit_lab::text::say;
use serde_json::{Value, json};

/// What can be typed where a system offers more than keys with values: each function with an example.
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

/// What the system of a scenario declares, where that is more than keys with values.
#[must_use]
pub fn supported_operations(scenario: &Scenario) -> &'static [String] {
    let system = &scenario.system;
    declared::shared().algorithm(&system.pattern, &system.algorithm).map_or(&[], |known| &known.operations)
}

/// What can be typed; `offered` is what the system declares, or nothing where that is keys with values.
#[must_use]
pub fn usage(offered: &[String]) -> String {
    let offers = |f: &str| offered.iter().any(|one| one == f);
    let keys = offers("write");
    // To a key with a value one appends nothing by this name.
    let known = |(f, _): &&(&str, &str)| offers(f) && !(keys && *f == "append");
    let examples = EXAMPLES.iter().filter(known).map(|(_, example)| *example);
    let examples: Vec<&str> = keys.then_some("put x 1").into_iter().chain(examples).collect();
    let (last, others) = match examples.split_last() {
        Some((one, [])) => return say("console-usage-one", &[("one", (*one).to_owned())]),
        Some((last, others)) => (*last, others.join(", ")),
        None => ("get x", "put x 1".to_owned()),
    };
    say("console-usage", &[("others", others), ("last", last.to_owned())])
}

/// The operation that a line asks for, to be sent to this node by this client.
///
/// # Errors
/// What can be typed instead, for people.
pub fn parse(line: &str, node: &str, client: &str, offered: &[String]) -> Result<Operation, String> {
    let mut words: Vec<&str> = line.split_whitespace().collect();
    let mut at = Duration::ZERO;
    if let [.., "at" | "@", when] = words[..] {
        at = typed(when).parse().map_err(|_| say("console-no-instant", &[("when", when.to_owned())]))?;
        words.truncate(words.len() - 2);
    }
    let own = words.first().filter(|f| offered.iter().any(|one| one == *f)).copied();
    let keys = offered.is_empty() || offered.iter().any(|f| f == "write");
    let said = own.and_then(|f| special(f, &words[1..]).map(|(key, value)| (f, key, value)));
    let said = said.or_else(|| if keys { register(&words) } else { None });
    let Some((f, key, value)) = said else { return Err(say("console-try", &[("usage", usage(offered))])) };
    let key = key.map(str::to_owned);
    Ok(Operation { at, client: client.to_owned(), f: f.to_owned(), key, value, node: Some(node.to_owned()) })
}

/// Key and value of a function that the system declares.
fn special<'a>(f: &str, words: &[&'a str]) -> Option<(Option<&'a str>, Option<Value>)> {
    Some(match (f, words) {
        ("balances", []) => (None, None),
        ("transfer", [from, to, amount]) => (Some(from), Some(json!([to, amount]))),
        ("txn", [_, ..]) => {
            let step = |word: &&str| match word.split_once('=') {
                Some((key, element)) => json!(["append", key, element]),
                None => json!(["r", word]),
            };
            (None, Some(words.iter().map(step).collect()))
        }
        ("acquire" | "release" | "dequeue" | "poll" | "read" | "search", [key]) => (Some(key), None),
        ("insert", [key, before, letters]) => (Some(key), Some(json!([before, letters]))),
        ("enqueue" | "append" | "add" | "remove" | "erase", [key, value]) => (Some(key), Some(json!(value))),
        _ => return None,
    })
}

/// Function, key and value of a line about a key with a value.
fn register<'a>(words: &[&'a str]) -> Option<(&'static str, Option<&'a str>, Option<Value>)> {
    Some(match *words {
        ["put" | "write" | "set", key, value] => ("write", Some(key), Some(value.into())),
        ["put" | "write" | "set", pair] => {
            let (key, value) = pair.split_once('=')?;
            ("write", Some(key), Some(value.into()))
        }
        ["get" | "read", key] => ("read", Some(key), None),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_operations() {
        let put = parse(" put x 1 ", "n2", "c1", &[]).expect("fine");
        assert_eq!((put.f.as_str(), put.key.as_deref(), put.value), ("write", Some("x"), Some("1".into())));
        assert_eq!((put.client.as_str(), put.node.as_deref(), put.at), ("c1", Some("n2"), Duration::ZERO));
        let get = parse("get x at 12.5s", "n1", "c1", &[]).expect("fine");
        assert_eq!((get.f.as_str(), get.at), ("read", Duration(12_500_000_000)));
        assert_eq!(parse("put x=7", "n1", "c1", &[]).expect("fine").value, Some("7".into()));
        for bad in ["", "put x", "get", "drop table", "get x at noon", "put x 1 2", "enqueue q 1"] {
            assert!(parse(bad, "n1", "c1", &[]).is_err(), "{bad}");
        }
    }

    #[test]
    fn a_system_is_asked_for_what_it_offers() {
        let all: Vec<String> = EXAMPLES.iter().map(|(f, _)| (*f).to_owned()).collect();
        for (f, example) in EXAMPLES {
            let asked = parse(example, "n1", "c1", &all).unwrap_or_else(|why| panic!("{example}: {why}"));
            assert_eq!(asked.f, *f);
        }
        let moved = parse("transfer a b 5 at 3s", "n1", "c1", &all).expect("fine");
        assert_eq!((moved.key.as_deref(), moved.value), (Some("a"), Some(json!(["b", "5"]))));
        let both = parse("txn x y=1", "n1", "c1", &all).expect("fine");
        assert_eq!(both.value, Some(json!([["r", "x"], ["append", "y", "1"]])));
        let both = ["poll", "read", "write", "put", "append"].map(str::to_owned);
        assert_eq!(parse("put x 1", "n1", "c1", &both).expect("keys with values, and more").f, "write");
        assert_eq!(usage(&both), "put x 1, poll l, or read x; at 12s behind it for later");
        let why = parse("put x 1", "n1", "c1", &all[2..4]).expect_err("a queue has no keys");
        assert_eq!(why, "Try enqueue q 1, or dequeue q; at 12s behind it for later.");
    }
}
