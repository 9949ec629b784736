//! The [`ObjectModel`] of each kind of object. The function names are those of Jepsen's tests.
//!
//! A read's result is unknown when it is invoked, so `parse_invocation` gives it a placeholder: an empty list
//! or zero. Elements are `u32` ids from [`Symbols`].

use std::sync::Arc;

use netsplit_checker::spec::{counter, log, mutex, queue, set};
use serde_json::json;

use super::ObjectModel;
use crate::Model;
use crate::linearizability::Description;
use crate::parse::Value;
use crate::record::Symbols;

/// A queue. A `drain` dequeues elements until the queue is empty, and returns them all.
pub(crate) struct Queue {
    /// Whether the queue is first in, first out.
    pub ordered: bool,
}

impl ObjectModel for Queue {
    type Spec = queue::Queue;
    const MODEL: Model = Model::Queue;
    const FUNCTIONS: &'static [&'static str] = &["enqueue", "dequeue", "drain"];

    fn spec(&self) -> queue::Queue {
        queue::Queue { ordered: self.ordered }
    }

    fn unordered_spec(&self) -> Option<queue::Queue> {
        self.ordered.then_some(queue::Queue { ordered: false })
    }

    fn parse_invocation(
        function: &str,
        _: u64,
        value: &Value,
        symbols: &mut Symbols,
    ) -> Result<queue::Action, String> {
        Ok(match function {
            "enqueue" => queue::Action::Enqueue(symbols.intern(value)),
            "dequeue" => queue::Action::PendingDequeue,
            _ => queue::Action::PendingDrain,
        })
    }

    fn parse_completion(
        invoked: &queue::Action,
        value: &Value,
        symbols: &mut Symbols,
    ) -> Result<Vec<queue::Action>, String> {
        Ok(match invoked {
            queue::Action::Enqueue(element) => {
                check_acknowledgment("enqueue", *element, value, symbols)?;
                vec![*invoked]
            }
            // Older Jepsen tests log each drained element as a separate dequeue, and finish with `:exhausted`.
            queue::Action::PendingDrain if value.as_name() == Some("exhausted") => {
                vec![queue::Action::Exhausted]
            }
            queue::Action::PendingDrain => {
                let elements = parse_elements("drain", value, symbols)?;
                elements.into_iter().map(queue::Action::Drained).chain([queue::Action::Exhausted]).collect()
            }
            // The remaining cases are dequeues. Null means that the queue was empty, unless null is also used as
            // an element. Then it could mean either.
            _ if value.is_null() && symbols.contains_null() => Vec::new(),
            _ if value.is_null() => vec![queue::Action::Empty],
            _ => vec![queue::Action::Dequeued(symbols.intern(value))],
        })
    }

    fn describe(actions: &[&queue::Action], symbols: &Symbols) -> Description {
        match *actions[0] {
            queue::Action::Enqueue(element) => describe_write("enqueue", element, symbols),
            queue::Action::Dequeued(element) => Description::read(
                "dequeue",
                symbols.json(element),
                format!("dequeue -> {}", symbols.text(element)),
            ),
            queue::Action::Empty => {
                Description::read("dequeue", json!(null), "dequeue -> null (queue empty)".to_owned())
            }
            queue::Action::PendingDequeue => Description::read("dequeue", json!(null), "dequeue".to_owned()),
            queue::Action::PendingDrain => Description::read("drain", json!(null), "drain".to_owned()),
            queue::Action::Drained(_) | queue::Action::Exhausted => {
                let elements: Vec<u32> =
                    actions.iter().flat_map(|action| Self::observed_elements(action)).collect();
                describe_list_read("drain", &elements, symbols)
            }
        }
    }

    fn inserted_element_mut(action: &mut queue::Action) -> Option<&mut u32> {
        if let queue::Action::Enqueue(element) = action { Some(element) } else { None }
    }

    fn observed_elements(action: &queue::Action) -> Vec<u32> {
        match action {
            queue::Action::Dequeued(element) | queue::Action::Drained(element) => vec![*element],
            _ => Vec::new(),
        }
    }
}

/// An append-only log. A `poll` returns all entries in order.
pub(crate) struct Log;

impl ObjectModel for Log {
    type Spec = log::Log;
    const MODEL: Model = Model::Log;
    const FUNCTIONS: &'static [&'static str] = &["append", "poll"];
    const READS_ALL_ELEMENTS: bool = true;

    fn spec(&self) -> log::Log {
        log::Log
    }

    fn parse_invocation(
        function: &str,
        _: u64,
        value: &Value,
        symbols: &mut Symbols,
    ) -> Result<log::Action, String> {
        Ok(match function {
            "append" => log::Action::Append(symbols.intern(value)),
            _ => log::Action::Poll(Arc::new([])),
        })
    }

    fn parse_completion(
        invoked: &log::Action,
        value: &Value,
        symbols: &mut Symbols,
    ) -> Result<Vec<log::Action>, String> {
        let action = match invoked {
            log::Action::Append(entry) => {
                check_acknowledgment("append", *entry, value, symbols)?;
                invoked.clone()
            }
            log::Action::Poll(_) => log::Action::Poll(parse_elements("poll", value, symbols)?.into()),
        };
        Ok(vec![action])
    }

    fn describe(actions: &[&log::Action], symbols: &Symbols) -> Description {
        match actions[0] {
            log::Action::Append(entry) => describe_write("append", *entry, symbols),
            log::Action::Poll(entries) => describe_list_read("poll", entries, symbols),
        }
    }

    fn inserted_element_mut(action: &mut log::Action) -> Option<&mut u32> {
        if let log::Action::Append(entry) = action { Some(entry) } else { None }
    }

    fn observed_elements(action: &log::Action) -> Vec<u32> {
        let log::Action::Poll(entries) = action else { return Vec::new() };
        let mut entries = entries.to_vec();
        entries.sort_unstable();
        entries
    }
}

/// A set. A `read` returns all elements in any order.
pub(crate) struct Set;

impl ObjectModel for Set {
    type Spec = set::Set;
    const MODEL: Model = Model::Set;
    const FUNCTIONS: &'static [&'static str] = &["add", "remove", "read"];
    const READS_ALL_ELEMENTS: bool = true;

    fn spec(&self) -> set::Set {
        set::Set
    }

    fn parse_invocation(
        function: &str,
        _: u64,
        value: &Value,
        symbols: &mut Symbols,
    ) -> Result<set::Action, String> {
        Ok(match function {
            "add" => set::Action::Add(symbols.intern(value)),
            "remove" => set::Action::Remove(symbols.intern(value)),
            _ => set::Action::Read(Arc::new([])),
        })
    }

    fn parse_completion(
        invoked: &set::Action,
        value: &Value,
        symbols: &mut Symbols,
    ) -> Result<Vec<set::Action>, String> {
        let action = match invoked {
            set::Action::Add(element) => {
                check_acknowledgment("add", *element, value, symbols)?;
                invoked.clone()
            }
            set::Action::Remove(element) => {
                check_acknowledgment("remove", *element, value, symbols)?;
                invoked.clone()
            }
            set::Action::Read(_) => {
                let mut elements = parse_elements("read", value, symbols)?;
                elements.sort_unstable();
                set::Action::Read(elements.into())
            }
        };
        Ok(vec![action])
    }

    fn describe(actions: &[&set::Action], symbols: &Symbols) -> Description {
        match actions[0] {
            set::Action::Add(element) => describe_write("add", *element, symbols),
            set::Action::Remove(element) => describe_write("remove", *element, symbols),
            set::Action::Read(elements) => describe_list_read("read", elements, symbols),
        }
    }

    fn inserted_element_mut(action: &mut set::Action) -> Option<&mut u32> {
        if let set::Action::Add(element) = action { Some(element) } else { None }
    }

    fn observed_elements(action: &set::Action) -> Vec<u32> {
        if let set::Action::Read(elements) = action { elements.to_vec() } else { Vec::new() }
    }
}

/// A signed 64-bit counter that starts at zero.
pub(crate) struct Counter;

impl ObjectModel for Counter {
    type Spec = counter::Counter;
    const MODEL: Model = Model::Counter;
    const FUNCTIONS: &'static [&'static str] = &["add", "read"];

    fn spec(&self) -> counter::Counter {
        counter::Counter
    }

    fn parse_invocation(
        function: &str,
        _: u64,
        value: &Value,
        _: &mut Symbols,
    ) -> Result<counter::Action, String> {
        Ok(match function {
            "add" => counter::Action::Add(parse_integer("an add", value)?),
            _ => counter::Action::Read(0),
        })
    }

    fn parse_completion(
        invoked: &counter::Action,
        value: &Value,
        _: &mut Symbols,
    ) -> Result<Vec<counter::Action>, String> {
        let action = match *invoked {
            counter::Action::Add(delta) => {
                if !value.is_null() && parse_integer("an add", value)? != delta {
                    return Err(format!(
                        "this add was invoked with {delta} but completed with {}",
                        value.to_text()
                    ));
                }
                *invoked
            }
            counter::Action::Read(_) => counter::Action::Read(parse_integer("a read", value)?),
        };
        Ok(vec![action])
    }

    fn describe(actions: &[&counter::Action], _: &Symbols) -> Description {
        match actions[0] {
            counter::Action::Add(delta) => Description::write("add", json!(delta), format!("add {delta}")),
            counter::Action::Read(count) => {
                Description::read("read", json!(count), format!("read -> {count}"))
            }
        }
    }
}

/// A non-reentrant lock that only its holder can release. Values in its records, such as tokens, are ignored.
pub(crate) struct Mutex;

impl ObjectModel for Mutex {
    type Spec = mutex::Mutex;
    const MODEL: Model = Model::Mutex;
    const FUNCTIONS: &'static [&'static str] = &["acquire", "release"];

    fn spec(&self) -> mutex::Mutex {
        mutex::Mutex
    }

    fn parse_invocation(
        function: &str,
        process: u64,
        _: &Value,
        _: &mut Symbols,
    ) -> Result<mutex::Action, String> {
        Ok(match function {
            "acquire" => mutex::Action::Acquire(process),
            _ => mutex::Action::Release(process),
        })
    }

    fn parse_completion(
        invoked: &mutex::Action,
        _: &Value,
        _: &mut Symbols,
    ) -> Result<Vec<mutex::Action>, String> {
        Ok(vec![*invoked])
    }

    fn describe(actions: &[&mutex::Action], _: &Symbols) -> Description {
        let function = if matches!(actions[0], mutex::Action::Acquire(_)) { "acquire" } else { "release" };
        Description::write(function, json!(null), function.to_owned())
    }
}

/// Fails unless the `value` of a write's completion is null or repeats the `element` of its invocation.
fn check_acknowledgment(
    function: &str,
    element: u32,
    value: &Value,
    symbols: &mut Symbols,
) -> Result<(), String> {
    if value.is_null() || symbols.intern(value) == element {
        return Ok(());
    }
    Err(format!(
        "this {function} was invoked with {} but completed with {}",
        symbols.text(element),
        value.to_text()
    ))
}

/// Interns the list that a read returned. Null counts as an empty list.
fn parse_elements(function: &str, value: &Value, symbols: &mut Symbols) -> Result<Vec<u32>, String> {
    match value {
        Value::Null => Ok(Vec::new()),
        Value::List(elements) => Ok(elements.iter().map(|element| symbols.intern(element)).collect()),
        other => Err(format!("a {function} returned {}; expected a list", other.to_text())),
    }
}

/// Reads a counter's value. Null counts as zero. `operation` is used in the error message.
fn parse_integer(operation: &str, value: &Value) -> Result<i64, String> {
    let integer = match value {
        Value::Null => Some(0),
        Value::SmallInt(number) => Some(i64::from(*number)),
        Value::Number(text) => text.parse().ok(),
        _ => None,
    };
    integer
        .ok_or_else(|| format!("the value of {operation} is {}; expected a 64-bit integer", value.to_text()))
}

fn describe_write(function: &'static str, element: u32, symbols: &Symbols) -> Description {
    Description::write(function, symbols.json(element), format!("{function} {}", symbols.text(element)))
}

fn describe_list_read(function: &'static str, elements: &[u32], symbols: &Symbols) -> Description {
    let text = format!("{function} -> {}", symbols.display_list(elements));
    Description::read(function, symbols.json_list(elements), text)
}
