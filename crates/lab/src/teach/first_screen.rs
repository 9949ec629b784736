//! The simplified screen that introduces a scenario, with one metric to watch and one button to press.
//!
//! A scenario defines it in `lesson.first`. The scenario's title and notes serve as its heading and
//! introduction.

use netsplit_protocols::registry;
use netsplit_scenario::document::System;
use netsplit_scenario::{Duration, Fault, Scenario, Target, from_value};
use netsplit_sim::fault::FaultType;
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
    pub hint: String,
    /// The message types to show in the legend, as `(display name, plain-language description)`.
    pub legend: Vec<(String, String)>,
}

impl FirstScreen {
    /// Reads a scenario's first screen. Returns `None` if it has no valid one.
    pub fn from_scenario(scenario: &Scenario) -> Option<Self> {
        let fields = scenario.lesson.as_ref()?.get("first")?;
        let algorithm = registry::find(&scenario.system.pattern, &scenario.system.algorithm)?;
        let to_text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let text_field = |name: &str| text_field(fields, name);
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
            hint: text_field("look"),
            legend: legend.map(|(label, description)| (message_name(label), to_text(description))).collect(),
        })
    }

    /// The node that the button's fault targets, or the first node if it targets groups. Returns `None` for
    /// an action, because its node may not exist yet.
    pub fn node(&self) -> Option<&str> {
        let is_fault = FaultType::universal().any(|fault| fault.id() == self.fault.kind);
        match &self.fault.target {
            Target::Node(node) if is_fault => Some(node),
            Target::Groups(groups) if is_fault => groups.first()?.first().map(String::as_str),
            _ => None,
        }
    }
}

/// The explanation and the next steps that follow a first screen's action. A scenario defines them in
/// `lesson.first.outcome`.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// The simulated time from the button press until [`Outcome::text`] is true (`at` in JSON).
    pub delay: Duration,
    /// The explanation of the fault's effect.
    pub text: String,
    /// The id of the lesson that explains it (`scenario` in JSON).
    pub lesson: String,
    /// A change to the system that copes with the fault.
    pub fix: Option<Fix>,
}

/// A change to a first screen's system, which the visitor can apply to the same run.
#[derive(Clone, Debug, PartialEq)]
pub struct Fix {
    /// The button's text.
    pub button: String,
    /// The system, with the fix's `algorithm` and `params` applied.
    pub system: System,
    /// Replaces the scenario's notes, which describe the original system.
    pub notes: String,
    /// The simulated time from the first button press until [`Fix::text`] is true (`at` in JSON).
    pub delay: Duration,
    /// The explanation of the fix's effect.
    pub text: String,
}

impl Outcome {
    /// Reads the outcome of a scenario's first screen. Returns `None` if it has no valid one.
    pub fn from_scenario(scenario: &Scenario) -> Option<Self> {
        let fields = scenario.lesson.as_ref()?.get("first")?.get("outcome")?;
        let fix = fields.get("fix").map(|fix| {
            let mut system = scenario.system.clone();
            if fix.get("algorithm").is_some() {
                system.algorithm = text_field(fix, "algorithm");
            }
            for (name, value) in fix.get("params").and_then(Value::as_object).into_iter().flatten() {
                system.params.insert(name.clone(), value.clone());
            }
            let delay = fix.get("at").and_then(|at| from_value(at).ok()).unwrap_or(Duration::ZERO);
            let text = |name| text_field(fix, name);
            Fix { button: text("button"), system, notes: text("notes"), delay, text: text("text") }
        });
        Some(Self {
            delay: from_value(fields.get("at")?).ok()?,
            text: text_field(fields, "text"),
            lesson: text_field(fields, "scenario"),
            fix,
        })
    }
}

fn text_field(object: &Value, name: &str) -> String {
    object.get(name).and_then(Value::as_str).unwrap_or_default().to_owned()
}
