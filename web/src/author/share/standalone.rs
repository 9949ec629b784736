//! Decides what a standalone HTML file must contain for its run to work. `web/onefile.js` leaves out the rest.

use netsplit_lab::scenario::{Scenario, lesson};
use netsplit_lab::teach::lesson::opening_scenario;

use crate::session::loading::systems;

/// Returns the systems of the scenario, its comparison, its story's replay and its lesson's steps. The list may
/// contain duplicates.
pub fn required_systems(document: &Scenario) -> Vec<&'static str> {
    let mut required = Vec::new();
    let mut add = |scenario: Option<Scenario>| {
        if let Some(mut scenario) = scenario {
            // The reader can turn on a comparison that is off now.
            scenario.view.compare = true;
            required.extend(systems::for_saved_page(&scenario));
        }
    };
    add(Some(document.clone()));
    add(document.with_fix());
    if let Some(lesson) = lesson::from_scenario(document) {
        for step_index in 0..lesson.steps.len() {
            add(opening_scenario(document, &lesson, step_index));
        }
    }
    required
}
