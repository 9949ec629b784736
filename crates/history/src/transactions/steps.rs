//! Parses the steps of a transaction, which Elle calls micro-operations.
//!
//! A step has the form `[function, key, value]`. For example, a transaction on lists might be
//! `[[:append :x 1] [:r :y nil]]`, and one on registers `[["w", "x", 1], ["r", "y", 2]]`.

use netsplit_checker::transactions::{Object, Steps};

use crate::parse::{Value, parse_edn, parse_json};
use crate::record::{RecordType, Symbols};
use crate::report::truncate;

/// The length to which values are cut in error messages.
const MAX_QUOTED_CHARS: usize = 60;

/// Converts the `value` field of a record to the checker's [`Steps`].
pub(super) struct StepParser<'a> {
    /// Whether keys hold lists or registers.
    pub object: Object,
    /// The initial value of registers. Null in a step stands for it.
    pub initial: &'a Value,
    /// The type of the record. Reads are ignored unless it is `ok`, because otherwise they have no result.
    pub record_type: RecordType,
    pub symbols: &'a mut Symbols,
}

impl StepParser<'_> {
    /// Replaces the contents of `steps` with the steps in `value`.
    pub(super) fn parse(&mut self, value: &Value, steps: &mut Steps) -> Result<(), String> {
        steps.clear();
        match value {
            Value::Null => Ok(()),
            // A single step does not need a list around it.
            Value::List(items) if items.first().and_then(Value::as_name).is_some() => {
                self.add_step(value, steps)
            }
            Value::List(items) => items.iter().try_for_each(|step| self.add_step(step, steps)),
            // Some tools store the steps as a string of JSON or EDN.
            Value::String(text) if text.starts_with('[') => {
                self.parse(&parse_json(text).or_else(|_| parse_edn(text))?, steps)
            }
            other => {
                Err(format!("the value is {}; expected a list of {}", excerpt(other), self.valid_steps()))
            }
        }
    }

    fn add_step(&mut self, step: &Value, steps: &mut Steps) -> Result<(), String> {
        let Some(RawStep { function, key, value }) = RawStep::from_value(step) else {
            return Err(format!(
                "{} is not a valid micro-operation; expected {}",
                excerpt(step),
                self.valid_steps()
            ));
        };
        match (function, self.object) {
            ("r" | "read", _) if self.record_type != RecordType::Ok => {}
            ("r" | "read", Object::List) => {
                let elements = match value {
                    Value::Null => &[][..],
                    Value::List(elements) => elements,
                    other => {
                        return Err(format!(
                            "a read of {} returned {}; expected a list",
                            key.to_text(),
                            excerpt(other)
                        ));
                    }
                };
                let key = self.symbols.intern(key);
                steps.read(key, elements.iter().map(|element| self.symbols.intern(element)));
            }
            ("r" | "read", Object::Register) => {
                steps.read(self.symbols.intern(key), [self.intern_register_value(value)])
            }
            ("append", Object::List) => steps.write(self.symbols.intern(key), self.symbols.intern(value)),
            ("w" | "write", Object::Register) => {
                steps.write(self.symbols.intern(key), self.intern_register_value(value))
            }
            ("append", Object::Register) => {
                return Err("this history appends to lists; use --model list-append".to_owned());
            }
            ("w" | "write", Object::List) => {
                return Err("this history writes to registers; use --model rw-register".to_owned());
            }
            _ => {
                return Err(format!(
                    "{function} is not a valid micro-operation; expected {}",
                    self.valid_steps()
                ));
            }
        }
        Ok(())
    }

    fn intern_register_value(&mut self, value: &Value) -> u32 {
        self.symbols.intern(if value.is_null() { self.initial } else { value })
    }

    /// Describes the syntax of a step for error messages.
    fn valid_steps(&self) -> &'static str {
        match self.object {
            Object::List => "[append, key, element] or [r, key, list]",
            Object::Register => "[w, key, value] or [r, key, value]",
        }
    }
}

struct RawStep<'a> {
    function: &'a str,
    key: &'a Value,
    /// Null if the step has no value, as in the invocation of a read.
    value: &'a Value,
}

impl<'a> RawStep<'a> {
    fn from_value(step: &'a Value) -> Option<Self> {
        let Value::List(items) = step else { return None };
        match &items[..] {
            [function, key] => Some(Self { function: function.as_name()?, key, value: &Value::Null }),
            [function, key, value] => Some(Self { function: function.as_name()?, key, value }),
            _ => None,
        }
    }
}

fn excerpt(value: &Value) -> String {
    truncate(&value.to_text(), MAX_QUOTED_CHARS)
}
