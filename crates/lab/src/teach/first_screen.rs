//! The simplified screen that introduces a scenario, with one metric to watch and one button to press.
//!
//! A scenario defines it in `lesson.first`. The scenario's title and notes serve as its heading and
//! introduction.

use netsplit_protocols::registry;
use netsplit_scenario::{Fault, Scenario, Target, from_value};
use netsplit_sim::fault::FAULTS;
use serde_json::Value;

use crate::i18n::labels;

/// The contents of a scenario's first screen.
#[derive(Clone, Debug, PartialEq)]
pub struct FirstScreen {
    /// The id of the metric to display, as accepted by `TimeSeries::recent_values`.
    pub number: String,
    /// The metric's display name.
    pub label: String,
    /// The metric's unit, or empty if it has none.
    pub unit: String,
    /// The button's text.
    pub button: String,
    /// The fault that the button injects at the cursor. If its `kind` names an action instead, the button
    /// performs that action on the target node.
    pub fault: Fault,
    /// A hint about what to watch for after pressing the button.
    pub look: String,
    /// The message types to show in the legend, as `(display name, plain-language description)`.
    pub legend: Vec<(String, String)>,
}

impl FirstScreen {
    /// Reads a scenario's first screen. Returns `None` if it has no valid one.
    #[must_use]
    pub fn from_scenario(scenario: &Scenario) -> Option<Self> {
        let fields = scenario.lesson.as_ref()?.get("first")?;
        let algorithm = registry::find(&scenario.system.pattern, &scenario.system.algorithm)?;
        let to_text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let text_field = |name: &str| fields.get(name).map(to_text).unwrap_or_default();
        let message_name = |label: &str| {
            let kind = algorithm.messages.iter().find(|kind| kind.label == label);
            kind.map_or_else(|| label.to_owned(), |kind| labels::message(algorithm, kind))
        };
        let legend = fields.get("legend").and_then(Value::as_object).into_iter().flatten();
        Some(Self {
            number: text_field("number"),
            label: text_field("label"),
            unit: text_field("unit"),
            button: text_field("button"),
            fault: from_value(fields.get("fault")?).ok()?,
            look: text_field("look"),
            legend: legend.map(|(label, description)| (message_name(label), to_text(description))).collect(),
        })
    }

    /// The node that the button's fault targets, or the first node if it targets groups. Returns `None` for
    /// an action, because its node may not exist yet.
    #[must_use]
    pub fn node(&self) -> Option<&str> {
        let is_fault = FAULTS.iter().any(|declared| declared.id == self.fault.kind);
        match &self.fault.target {
            Target::Node(node) if is_fault => Some(node),
            Target::Groups(groups) if is_fault => groups.first()?.first().map(String::as_str),
            _ => None,
        }
    }
}
