//! How the operations on each object are written.

use std::sync::Arc;

use netsplit_checker::spec::{counter, log, mutex, queue, set};
use serde_json::json;

use super::super::report::Did;
use super::super::value::Value;
use super::super::words::Words;
use super::Form;

/// `enqueue`, `dequeue`, `drain`.
pub(in super::super) struct Queue {
    /// Whether elements come out in the order in which they went in.
    pub ordered: bool,
}

/// `append`, `poll`.
pub(in super::super) struct Log;

/// `add`, `read`.
pub(in super::super) struct Set;

/// `add`, `read`.
pub(in super::super) struct Counter;

/// `acquire`, `release`.
pub(in super::super) struct Mutex;

fn did(f: &'static str, value: serde_json::Value, words: String, reads: bool) -> Did {
    Did { f, value, result: None, words, reads }
}

/// What went in must be what is acknowledged, if that is said.
fn same(f: &str, element: u32, value: &Value, words: &mut Words) -> Result<(), String> {
    if *value == Value::Null || words.number(value) == element {
        return Ok(());
    }
    Err(format!("this {f} was of {}, and is answered as one of {}", words.text(element), value.text()))
}

/// All elements that an answer has; null is none.
fn elements(f: &str, value: &Value, words: &mut Words) -> Result<Vec<u32>, String> {
    match value {
        Value::Null => Ok(Vec::new()),
        Value::List(list) => Ok(list.iter().map(|element| words.number(element)).collect()),
        other => Err(format!("a {f} was answered with {}; a list is needed", other.text())),
    }
}

fn list(seen: &[u32], words: &Words) -> serde_json::Value {
    seen.iter().map(|element| words.json(*element)).collect()
}

impl Form for Queue {
    type Spec = queue::Queue;
    const MODEL: &'static str = "queue";
    const FUNCTIONS: &'static [&'static str] = &["enqueue", "dequeue", "drain"];

    fn spec(&self) -> queue::Queue {
        queue::Queue { ordered: self.ordered }
    }

    fn asked(&self, f: &str, _: u64, value: &Value, words: &mut Words) -> Result<queue::Action, String> {
        Ok(match f {
            "enqueue" => queue::Action::Enqueue(words.number(value)),
            "dequeue" => queue::Action::Take,
            _ => queue::Action::Drain,
        })
    }

    fn answered(
        &self,
        asked: &queue::Action,
        value: &Value,
        words: &mut Words,
    ) -> Result<Vec<queue::Action>, String> {
        Ok(match asked {
            queue::Action::Enqueue(element) => {
                same("enqueue", *element, value, words)?;
                vec![*asked]
            }
            queue::Action::Drain => {
                // Older tests log each element as a dequeue of its own, and then this.
                let all = if value.name() == Some("exhausted") {
                    Vec::new()
                } else {
                    elements("drain", value, words)?
                };
                all.into_iter().map(queue::Action::Drained).chain([queue::Action::Exhausted]).collect()
            }
            // It took null, or there was nothing.
            _ if *value == Value::Null && words.knows(value) => Vec::new(),
            _ if *value == Value::Null => vec![queue::Action::Empty],
            _ => vec![queue::Action::Took(words.number(value))],
        })
    }

    fn told(&self, all: &[&queue::Action], words: &Words) -> Did {
        let drained = |action: &&queue::Action| match **action {
            queue::Action::Drained(element) => Some(element),
            _ => None,
        };
        let null = serde_json::Value::Null;
        match all[0] {
            queue::Action::Enqueue(element) => {
                did("enqueue", words.json(*element), format!("enqueue {}", words.text(*element)), false)
            }
            queue::Action::Took(element) => {
                did("dequeue", words.json(*element), format!("dequeue -> {}", words.text(*element)), true)
            }
            queue::Action::Empty => did("dequeue", null, "dequeue -> null (it was empty)".to_owned(), true),
            queue::Action::Take => did("dequeue", null, "dequeue".to_owned(), true),
            queue::Action::Drain => did("drain", null, "drain".to_owned(), true),
            queue::Action::Drained(_) | queue::Action::Exhausted => {
                let all: Vec<u32> = all.iter().filter_map(drained).collect();
                did("drain", list(&all, words), format!("drain -> {}", words.list(&all)), true)
            }
        }
    }

    fn element(action: &mut queue::Action) -> Option<&mut u32> {
        if let queue::Action::Enqueue(element) = action { Some(element) } else { None }
    }

    fn found(action: &queue::Action) -> Vec<u32> {
        match action {
            queue::Action::Took(element) | queue::Action::Drained(element) => vec![*element],
            _ => Vec::new(),
        }
    }

    fn looser(&self) -> Option<queue::Queue> {
        self.ordered.then_some(queue::Queue { ordered: false })
    }
}

impl Form for Log {
    type Spec = log::Log;
    const MODEL: &'static str = "log";
    const FUNCTIONS: &'static [&'static str] = &["append", "poll"];
    const WHOLE: bool = true;

    fn spec(&self) -> log::Log {
        log::Log
    }

    fn asked(&self, f: &str, _: u64, value: &Value, words: &mut Words) -> Result<log::Action, String> {
        Ok(match f {
            "append" => log::Action::Append(words.number(value)),
            _ => log::Action::Poll(Arc::new([])),
        })
    }

    fn answered(
        &self,
        asked: &log::Action,
        value: &Value,
        words: &mut Words,
    ) -> Result<Vec<log::Action>, String> {
        Ok(vec![match asked {
            log::Action::Append(entry) => {
                same("append", *entry, value, words)?;
                asked.clone()
            }
            log::Action::Poll(_) => log::Action::Poll(elements("poll", value, words)?.into()),
        }])
    }

    fn told(&self, all: &[&log::Action], words: &Words) -> Did {
        match all[0] {
            log::Action::Append(entry) => {
                did("append", words.json(*entry), format!("append {}", words.text(*entry)), false)
            }
            log::Action::Poll(seen) => {
                did("poll", list(seen, words), format!("poll -> {}", words.list(seen)), true)
            }
        }
    }

    fn element(action: &mut log::Action) -> Option<&mut u32> {
        if let log::Action::Append(entry) = action { Some(entry) } else { None }
    }

    fn found(action: &log::Action) -> Vec<u32> {
        let log::Action::Poll(seen) = action else { return Vec::new() };
        let mut seen = seen.to_vec();
        seen.sort_unstable();
        seen
    }
}

impl Form for Set {
    type Spec = set::Set;
    const MODEL: &'static str = "set";
    const FUNCTIONS: &'static [&'static str] = &["add", "remove", "read"];
    const WHOLE: bool = true;

    fn spec(&self) -> set::Set {
        set::Set
    }

    fn asked(&self, f: &str, _: u64, value: &Value, words: &mut Words) -> Result<set::Action, String> {
        Ok(match f {
            "add" => set::Action::Add(words.number(value)),
            "remove" => set::Action::Remove(words.number(value)),
            _ => set::Action::Read(Arc::new([])),
        })
    }

    fn answered(
        &self,
        asked: &set::Action,
        value: &Value,
        words: &mut Words,
    ) -> Result<Vec<set::Action>, String> {
        Ok(vec![match asked {
            set::Action::Add(element) => {
                same("add", *element, value, words)?;
                asked.clone()
            }
            set::Action::Remove(element) => {
                same("remove", *element, value, words)?;
                asked.clone()
            }
            set::Action::Read(_) => {
                let mut seen = elements("read", value, words)?;
                seen.sort_unstable();
                set::Action::Read(seen.into())
            }
        }])
    }

    fn told(&self, all: &[&set::Action], words: &Words) -> Did {
        match all[0] {
            set::Action::Add(element) => {
                did("add", words.json(*element), format!("add {}", words.text(*element)), false)
            }
            set::Action::Remove(element) => {
                did("remove", words.json(*element), format!("remove {}", words.text(*element)), false)
            }
            set::Action::Read(seen) => {
                did("read", list(seen, words), format!("read -> {}", words.list(seen)), true)
            }
        }
    }

    fn element(action: &mut set::Action) -> Option<&mut u32> {
        if let set::Action::Add(element) = action { Some(element) } else { None }
    }

    fn found(action: &set::Action) -> Vec<u32> {
        if let set::Action::Read(seen) = action { seen.to_vec() } else { Vec::new() }
    }
}

/// A whole number; null is none.
fn amount(f: &str, value: &Value) -> Result<i64, String> {
    match value {
        Value::Null => Ok(0),
        Value::Whole(number) => Ok(i64::from(*number)),
        Value::Number(text) if text.parse::<i64>().is_ok() => Ok(text.parse().unwrap_or(0)),
        other => Err(format!("the value of {f} is {}; a whole number of 64 bits is needed", other.text())),
    }
}

impl Form for Counter {
    type Spec = counter::Counter;
    const MODEL: &'static str = "counter";
    const FUNCTIONS: &'static [&'static str] = &["add", "read"];

    fn spec(&self) -> counter::Counter {
        counter::Counter
    }

    fn asked(&self, f: &str, _: u64, value: &Value, _: &mut Words) -> Result<counter::Action, String> {
        Ok(match f {
            "add" => counter::Action::Add(amount("an add", value)?),
            _ => counter::Action::Read(0),
        })
    }

    fn answered(
        &self,
        asked: &counter::Action,
        value: &Value,
        _: &mut Words,
    ) -> Result<Vec<counter::Action>, String> {
        Ok(vec![match asked {
            counter::Action::Add(more) if *value == Value::Null || amount("an add", value)? == *more => {
                *asked
            }
            counter::Action::Add(more) => {
                return Err(format!("this add was of {more}, and is answered as one of {}", value.text()));
            }
            counter::Action::Read(_) => counter::Action::Read(amount("a read", value)?),
        }])
    }

    fn told(&self, all: &[&counter::Action], _: &Words) -> Did {
        match all[0] {
            counter::Action::Add(more) => did("add", json!(more), format!("add {more}"), false),
            counter::Action::Read(seen) => did("read", json!(seen), format!("read -> {seen}"), true),
        }
    }
}

impl Form for Mutex {
    type Spec = mutex::Mutex;
    const MODEL: &'static str = "mutex";
    const FUNCTIONS: &'static [&'static str] = &["acquire", "release"];

    fn spec(&self) -> mutex::Mutex {
        mutex::Mutex
    }

    fn asked(&self, f: &str, process: u64, _: &Value, _: &mut Words) -> Result<mutex::Action, String> {
        Ok(if f == "acquire" { mutex::Action::Acquire(process) } else { mutex::Action::Release(process) })
    }

    /// Whatever tokens it is answered with.
    fn answered(
        &self,
        asked: &mutex::Action,
        _: &Value,
        _: &mut Words,
    ) -> Result<Vec<mutex::Action>, String> {
        Ok(vec![*asked])
    }

    fn told(&self, all: &[&mutex::Action], _: &Words) -> Did {
        let f = if matches!(all[0], mutex::Action::Acquire(_)) { "acquire" } else { "release" };
        did(f, serde_json::Value::Null, f.to_owned(), false)
    }
}
