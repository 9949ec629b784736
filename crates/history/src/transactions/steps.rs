//! What a transaction did, as its record says it: `[[:append k v] [:r k nil]]`, `[["w", k, v], ["r", k, v]]`.

use netsplit_checker::transactions::{Object, Steps};

use super::super::reader;
use super::super::value::Value;
use super::super::words::Words;

/// The steps of a record's value into `steps`. Reads count only where the transaction was `answered`. What belongs to no
/// history of such objects is refused.
pub(super) fn read(
    value: &Value,
    object: Object,
    initial: &Value,
    answered: bool,
    words: &mut Words,
    steps: &mut Steps,
) -> Result<(), String> {
    steps.clear();
    let list = match value {
        Value::Null => return Ok(()),
        // One step that stands by itself.
        Value::List(list) if list.first().is_some_and(|first| first.name().is_some()) => {
            core::slice::from_ref(value)
        }
        Value::List(list) => list,
        // Some write it as a text of EDN or JSON.
        Value::Text(text) if text.starts_with('[') => {
            let inner = reader::json(text).or_else(|_| reader::edn(text))?;
            return read(&inner, object, initial, answered, words, steps);
        }
        other => return Err(format!("the value is {}; {} are needed", short(other), form(object))),
    };
    for step in list {
        let (name, key, value) =
            parts(step).ok_or_else(|| format!("{} is no step; {} are needed", short(step), form(object)))?;
        match (name, object) {
            ("r" | "read", _) if !answered => {}
            ("r" | "read", Object::List) => {
                let seen = match value {
                    Value::Null => &[][..],
                    Value::List(seen) => seen,
                    other => {
                        return Err(format!(
                            "a read of {} saw {}; a list is needed",
                            key.text(),
                            short(other)
                        ));
                    }
                };
                let key = words.number(key);
                steps.read(key, seen.iter().map(|value| words.number(value)));
            }
            ("r" | "read", Object::Register) => {
                steps.read(words.number(key), [words.number(there(value, initial))]);
            }
            ("append", Object::List) => steps.write(words.number(key), words.number(value)),
            ("w" | "write", Object::Register) => {
                steps.write(words.number(key), words.number(there(value, initial)));
            }
            ("append", _) => return Err("there are appends: that is --model list-append".to_owned()),
            ("w" | "write", _) => {
                return Err("there are writes of registers: that is --model rw-register".to_owned());
            }
            _ => return Err(format!("{name} is no step; {} are needed", form(object))),
        }
    }
    Ok(())
}

/// What a register has: null is what it holds initially.
fn there<'a>(value: &'a Value, initial: &'a Value) -> &'a Value {
    if *value == Value::Null { initial } else { value }
}

/// Name, key and value of a step; a read may leave its value out.
fn parts(step: &Value) -> Option<(&str, &Value, &Value)> {
    let Value::List(parts) = step else { return None };
    match &parts[..] {
        [name, key] => Some((name.name()?, key, &Value::Null)),
        [name, key, value] => Some((name.name()?, key, value)),
        _ => None,
    }
}

fn form(object: Object) -> &'static str {
    match object {
        Object::List => "[append, key, element] and [r, key, list]",
        Object::Register => "[w, key, value] and [r, key, value]",
    }
}

/// A value for a message.
fn short(value: &Value) -> String {
    let text = value.text();
    if text.chars().count() <= 60 { text } else { text.chars().take(59).chain(['…']).collect() }
}
