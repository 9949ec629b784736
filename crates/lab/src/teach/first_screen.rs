//! The first screen of a scenario: one number to watch, and one thing to do. A document has it in its lesson, as `first`; its
//! title and notes are the heading and the sentence.

use netsplit_protocols::registry;
use netsplit_scenario::{Fault, Scenario, Target, from_value};
use netsplit_sim::fault::FAULTS;
use serde_json::Value;

use crate::i18n::labels;

/// What a first screen offers.
#[derive(Clone, Debug, PartialEq)]
pub struct FirstScreen {
    /// The number, as `TimeSeries::recent_values` knows it.
    pub number: String,
    /// What it is called.
    pub label: String,
    /// Its unit; empty where it has none.
    pub unit: String,
    /// What the button says.
    pub button: String,
    /// What it does, at the cursor: a fault, or an action of this kind at a node.
    pub fault: Fault,
    /// What to look for then.
    pub look: String,
    /// Kinds of message that the legend shows, as it calls them, each with plain words for it.
    pub legend: Vec<(String, String)>,
}

impl FirstScreen {
    /// What a document says; nothing where it has no first screen.
    #[must_use]
    pub fn from_scenario(scenario: &Scenario) -> Option<Self> {
        let said = scenario.lesson.as_ref()?.get("first")?;
        let words = |value: Option<&Value>| value.and_then(Value::as_str).unwrap_or_default().to_owned();
        let text = |name: &str| words(said.get(name));
        let legend = said.get("legend").and_then(Value::as_object).into_iter().flatten();
        let algorithm = registry::find(&scenario.system.pattern, &scenario.system.algorithm)?;
        let called = |label: &str| {
            let kind = algorithm.messages.iter().find(|kind| kind.label == label);
            kind.map_or_else(|| label.to_owned(), |kind| labels::message(algorithm, kind))
        };
        Some(Self {
            number: text("number"),
            label: text("label"),
            unit: text("unit"),
            button: text("button"),
            fault: from_value(said.get("fault")?).ok()?,
            look: text("look"),
            legend: legend.map(|(label, plain)| (called(label), words(Some(plain)))).collect(),
        })
    }

    /// The node that a fault strikes, or one of them; nothing for an action, whose node may not be there yet.
    #[must_use]
    pub fn node(&self) -> Option<&str> {
        let fault = FAULTS.iter().any(|known| known.id == self.fault.kind);
        match &self.fault.target {
            _ if !fault => None,
            Target::Node(node) => Some(node),
            Target::Groups(groups) => groups.first()?.first().map(String::as_str),
            _ => None,
        }
    }
}
