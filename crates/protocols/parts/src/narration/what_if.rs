//! [`WhatIf`]: a change of settings that a system suggests, with its price.

use netsplit_sim::declare::Value;

/// A new value for a parameter.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    To(Value),
    /// A multiple of the current number or duration, within the parameter's range.
    Times(f64),
}

/// A change of one setting, or of several that only work together.
#[derive(Clone, Debug, PartialEq)]
pub struct WhatIf {
    /// The id of a sentence that says what the change gives up. `$value` is the first parameter's new value.
    pub trade_off: &'static str,
    /// The changes, by parameter id.
    pub changes: Vec<(String, Change)>,
}

impl WhatIf {
    /// Creates a suggestion that changes nothing yet.
    pub fn new(trade_off: &'static str) -> Self {
        Self { trade_off, changes: Vec::new() }
    }

    /// Gives a parameter this value.
    #[must_use]
    pub fn set(mut self, id: impl Into<String>, value: Value) -> Self {
        self.changes.push((id.into(), Change::To(value)));
        self
    }

    /// Turns a switch on.
    #[must_use]
    pub fn turn_on(self, id: impl Into<String>) -> Self {
        self.set(id, Value::Bool(true))
    }

    /// Selects an option.
    #[must_use]
    pub fn choose(self, id: impl Into<String>, option: &'static str) -> Self {
        self.set(id, Value::Choice(option))
    }

    /// Multiplies a number or a duration.
    #[must_use]
    pub fn scale(mut self, id: impl Into<String>, factor: f64) -> Self {
        self.changes.push((id.into(), Change::Times(factor)));
        self
    }
}
