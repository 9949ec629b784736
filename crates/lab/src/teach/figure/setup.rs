//! [`Setup`]: a figure as its author has defined it, and the scenario that the reader's [`Choices`] make of it.

use netsplit_scenario::figure::Figure;
use netsplit_scenario::{Action, Duration, Fault, Problem, ProblemMessage, Problems, Scenario, Target};
use netsplit_sim::fault::FaultType;
use netsplit_sim::time::Nanos;

use super::controls::Control;
use crate::catalog::declarations::{capabilities_of, catalog};
use crate::i18n::text::translate;

/// Something that the reader has done to the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Edit {
    /// A press of the button with this index.
    Button(usize),
    /// A crash or a restart of the node with this name.
    Node(FaultType, String),
}

/// Everything that the reader has chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Choices {
    /// The index of each control's option.
    pub options: Vec<usize>,
    /// The edits with their times, in that order.
    pub edits: Vec<(Nanos, Edit)>,
}

pub(super) struct Setup {
    /// The author's scenario, without its `figure` section.
    pub base: Scenario,
    pub figure: Figure,
    pub controls: Vec<Control>,
}

/// Returns a problem whose message is already in the reader's language.
pub(super) fn problem(path: impl Into<String>, text: &str) -> Problem {
    Problem::new("conflict", path, ProblemMessage::verbatim(text), "")
}

impl Setup {
    pub(super) fn new(scenario: Scenario) -> Result<Self, Problems> {
        let figure = scenario.figure(catalog());
        let base = Scenario { figure: None, lesson: None, compare: None, branches: Vec::new(), ..scenario };
        let mut controls = Vec::new();
        for (index, control) in figure.controls.iter().enumerate() {
            let lacks_values =
                || problem(format!("figure.controls[{index}]"), &translate("figure-no-values", &[]));
            controls.push(Control::new(control, &base).ok_or_else(|| Problems::one(lacks_values()))?);
        }
        Ok(Self { base, figure, controls })
    }

    pub(super) fn initial_choices(&self) -> Choices {
        Choices { options: self.controls.iter().map(|control| control.initial).collect(), edits: Vec::new() }
    }

    /// Returns the scenario with the controls' values and the reader's edits.
    pub(super) fn scenario(&self, choices: &Choices) -> Result<Scenario, Problems> {
        let mut scenario = self.base.clone();
        for (control, option) in self.controls.iter().zip(&choices.options) {
            scenario = control.setting.apply(&scenario, &control.options[*option].1, catalog())?;
        }
        for (time, edit) in &choices.edits {
            // An edit follows everything that the reader has already seen.
            let after = |delay: Duration| Duration(time + 1 + delay.0);
            match edit {
                Edit::Button(index) => {
                    let button = &self.figure.buttons[*index];
                    scenario.faults.extend(button.fault.clone().map(|it| Fault { at: after(it.at), ..it }));
                    scenario
                        .actions
                        .extend(button.action.clone().map(|it| Action { at: after(it.at), ..it }));
                }
                Edit::Node(kind, node) => {
                    let target = Target::Node(node.clone());
                    scenario.faults.push(Fault { target, ..Fault::new(after(Duration::ZERO), kind.id()) });
                }
            }
            // The effects get at least half of the run's own length.
            let end = (time + self.base.duration.0 / 2).min(capabilities_of(&scenario).max_duration);
            scenario.duration = scenario.duration.max(Duration(end));
        }
        if *choices != self.initial_choices() {
            // A story's texts describe another run.
            scenario.moments = Vec::new();
            scenario.ending = None;
            scenario.view.story = None;
        }
        Ok(scenario)
    }
}
