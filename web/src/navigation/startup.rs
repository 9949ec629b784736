//! Chooses the scenario and the mode that the app starts in.

use netsplit_lab::scenario::Scenario;

use super::history::WELCOME_HISTORY_PREFIX;
use super::request::{self, OpenRequest};
use super::story_link::opens_as_story;
use super::{remote, welcome_scenarios};
use crate::browser::{self, iframe};
use crate::lesson::entry::resume_lesson;
use crate::open_file::recording;
use crate::shell::mode::{Mode, UrlOptions};

/// Returns the scenario request from the URL or the history entry, and the mode to show it in.
pub fn initial_request() -> (OpenRequest, Mode) {
    let link = browser::requested_run();
    let request = match request::from_url(&link) {
        OpenRequest::Remote(source) => remote::fetched_request(&source),
        OpenRequest::Scenario(scenario) if scenario.system.recording().is_some() => recording::not_loaded(),
        other => other,
    };
    let options = UrlOptions::parse(&browser::url_suffix(), iframe::is_small());
    // Switching the language on the home page saves the run, but must not open the workbench.
    let returns_to_welcome =
        browser::saved_run().is_some_and(|saved| saved.history_id.starts_with(WELCOME_HISTORY_PREFIX));
    let mode = options.initial_mode(request != OpenRequest::Empty && !returns_to_welcome);
    let story_mode = mode == Mode::Workbench
        && matches!(&request, OpenRequest::Scenario(scenario) if opens_as_story(&link, scenario, &options));
    (request, if story_mode { Mode::Story } else { mode })
}

/// Returns the scenario to run first. For a lesson, that is the scenario of its current step.
pub fn initial_scenario(request: &OpenRequest, mode: Mode) -> Scenario {
    match request {
        OpenRequest::Scenario(scenario) => resume_lesson(scenario)
            .map_or_else(|| Scenario::clone(scenario), |active_lesson| active_lesson.first_scenario()),
        OpenRequest::Empty if mode == Mode::Welcome => {
            let (_, gallery_id) = welcome_scenarios::first_visit();
            match request::from_gallery(gallery_id) {
                OpenRequest::Scenario(welcome) => *welcome,
                _ => request::fallback_scenario(),
            }
        }
        _ => request::fallback_scenario(),
    }
}
