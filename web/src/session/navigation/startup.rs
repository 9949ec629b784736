//! Chooses the scenario and the mode that the app starts in.

use netsplit_lab::scenario::Scenario;
use netsplit_on_demand::part;

use super::autosave::saved_key;
use super::lesson::first_scenario;
use super::request::{self, FALLBACK_SYSTEM, OpenRequest, parts_for_request};
use super::story_link::opens_as_story;
use super::welcome_scenarios::start_of;
use super::{recording, remote};
use crate::session::intent::mode::{Mode, UrlOptions};
use crate::session::intent::route::Route;
use crate::session::loading::systems;
use crate::session::loading::words::parts_of_document;
use crate::ui::browser::{self, iframe};

/// Returns the scenario request from the URL or the history entry, and the mode to show it in.
pub fn initial_request() -> (OpenRequest, Mode) {
    let link = browser::requested_run();
    let request = match request::from_url(&link) {
        OpenRequest::Remote(source) => request::with_parameters(remote::fetched_request(&source), &link),
        OpenRequest::Scenario(scenario) if scenario.system.recording.is_some() => recording::not_loaded(),
        other => other,
    };
    let options = UrlOptions::parse(&browser::url_suffix(), iframe::is_small());
    let mode = options.initial_mode(request != OpenRequest::Empty);
    let story_mode = mode == Mode::Workbench
        && matches!(&request, OpenRequest::Scenario(scenario) if opens_as_story(&link, scenario, &options));
    (request, if story_mode { Mode::Story } else { mode })
}

/// Returns the parts that the first screen needs. Once they have loaded, the answer may name more.
pub fn initial_parts(request: &OpenRequest, mode: Mode) -> Vec<&'static str> {
    let mut required = match request {
        _ if mode == Mode::Welcome => [parts_of_document(start_of("").story), vec![part::FIGURE]].concat(),
        OpenRequest::Scenario(_) | OpenRequest::Awaits(_) => {
            [parts_for_request(request), vec![part::VIEWER]].concat()
        }
        _ => [systems::for_algorithm(FALLBACK_SYSTEM.0, FALLBACK_SYSTEM.1), vec![part::VIEWER]].concat(),
    };
    let has_workbench = match request {
        // The mode is not known until the document has been read.
        OpenRequest::Awaits(_) => false,
        OpenRequest::Invalid(_) => true,
        _ => mode == Mode::Workbench,
    };
    // Saved work opens from the store, even if its history entry has a link to a story. The workbench also reads
    // the undo steps.
    let is_saved =
        browser::saved_run().is_some_and(|run| !run.steps.is_empty() || saved_key(&run.history_id).is_some());
    if has_workbench || is_saved {
        required.push(part::WORKBENCH);
    }
    required.extend(Route::requested(mode).as_ref().map(Route::part));
    required
}

/// Returns the scenario to run first. For a lesson, that is the scenario of its current step.
pub fn initial_scenario(request: &OpenRequest) -> Scenario {
    match request {
        OpenRequest::Scenario(scenario) => first_scenario(scenario),
        _ => request::fallback_scenario(),
    }
}
