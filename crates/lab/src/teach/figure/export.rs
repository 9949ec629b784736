//! [`Export`]: writes a run as a figure's block.

use netsplit_scenario::figure::{self, Button, Figure, Number};
use netsplit_scenario::{Duration, Fault, Problems, Scenario, View, limits, to_value};
use serde_json::json;

use super::block::Block;
use super::controls::Control;
use super::numbers;
use crate::catalog::declarations::catalog;
use crate::catalog::import::to_yaml;
use crate::catalog::redaction::shared_document;
use crate::i18n::labeled::Labeled;
use crate::present::titles::fault_descriptions;
use crate::run::experiment::Experiment;

/// The settings that are offered for every system, after its own.
const COMMON_SETTINGS: [&str; 3] = ["nodes", "network.latency", "network.loss"];

/// A run, and what a figure of it can offer.
pub struct Export {
    run: Experiment,
}

impl Export {
    /// # Errors
    /// Fails if the scenario is invalid.
    pub fn new(scenario: &Scenario) -> Result<Self, Problems> {
        Ok(Self { run: Experiment::open(&running_part(scenario))? })
    }

    /// The settings that can become controls. The system's key settings come first.
    pub fn controls(&self) -> Vec<Labeled<figure::Control>> {
        let scenario = self.run.document();
        let algorithm = self.run.instance().algorithm();
        let mut names: Vec<&str> = self.run.capabilities.key_settings.split_whitespace().collect();
        let others = algorithm.params.iter().map(|param| param.id).filter(|id| !names.contains(id));
        names.extend(Vec::from_iter(others).into_iter().chain(COMMON_SETTINGS));
        let offer = |name: &str| {
            let control = figure::Control { set: name.to_owned(), ..figure::Control::default() };
            Control::new(&control, scenario).map(|shown| Labeled { value: control, label: shown.label })
        };
        names.into_iter().filter_map(offer).collect()
    }

    /// The numbers that the figure can show.
    pub fn numbers(&self) -> Vec<Labeled<Number>> {
        let offer = |id: &str| {
            let number = Number { of: id.to_owned(), ..Number::default() };
            numbers::read(&self.run, &number, "")
                .ok()
                .map(|reading| Labeled { value: number, label: reading.label })
        };
        numbers::ids(&self.run).filter_map(offer).collect()
    }

    /// A button for each of the run's faults, or none if there are too many.
    pub fn fault_buttons(&self) -> Vec<Button> {
        let faults = &self.run.document().faults;
        let button = |(fault, label): (&Fault, String)| Button {
            label,
            fault: Some(Fault { at: Duration::ZERO, ..fault.clone() }),
            ..Button::default()
        };
        let fitting = faults.iter().filter(|_| faults.len() <= limits::FIGURE_BUTTONS);
        fitting.zip(fault_descriptions(&self.run)).map(button).collect()
    }

    /// Returns the text between the fences. It has no secrets from a pasted file.
    pub fn block(&self, figure: &Figure) -> String {
        let mut scenario = self.run.document().clone();
        if !figure.buttons.is_empty() && figure.buttons == self.fault_buttons() {
            // The reader injects them instead, so a story's texts would describe another run.
            scenario.faults = Vec::new();
            scenario.moments = Vec::new();
            scenario.view.story = None;
        }
        let story = scenario.view.story.take().filter(|id| is_story(&scenario, id));
        catalog().leave_out_defaults(&mut scenario);
        let mut document = story.map_or_else(|| shared_document(&scenario), |id| json!({"story": id}));
        if *figure != Figure::default() {
            document[figure::FIELD] = to_value(figure);
            figure::abbreviate(&mut document[figure::FIELD]);
        }
        to_yaml(&document)
    }
}

/// Removes what only the workbench and the gallery use.
fn running_part(scenario: &Scenario) -> Scenario {
    let View { story, readable_names, .. } = scenario.view.clone();
    Scenario {
        semantics: None,
        notes: String::new(),
        expect: Vec::new(),
        branches: Vec::new(),
        compare: None,
        predict: false,
        ending: None,
        figure: None,
        topics: Vec::new(),
        lesson: None,
        view: View { story, readable_names, ..View::default() },
        ..scenario.clone()
    }
}

/// Returns whether a block that only names the story has the same run and texts.
fn is_story(scenario: &Scenario, id: &str) -> bool {
    let comparable = |scenario: &Scenario| {
        let mut scenario = Scenario { view: View::default(), ..running_part(scenario) };
        scenario.remove_unasked_predictions();
        catalog().leave_out_defaults(&mut scenario);
        scenario
    };
    let story = Block::parse(&to_yaml(&json!({"story": id}))).ok().and_then(|block| block.scenario().ok());
    story.is_some_and(|story| comparable(&story) == comparable(scenario))
}
