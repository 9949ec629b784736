//! Chooses the scenario and the mode that the app starts in.

use netsplit_lab::scenario::Scenario;

use super::remote;
use super::request::{self, OpenRequest};
use crate::browser;
use crate::browser::iframe;
use crate::language::update::WELCOME_HISTORY_PREFIX;
use crate::lesson::update::resume_lesson;
use crate::shell::mode::{Mode, UrlOptions};
use crate::story::update::{opens_story, prefers_workbench};
use crate::welcome::scenarios;

/// What the address asks for, and the face that shows it.
pub fn initial_request() -> (OpenRequest, Mode) {
    let opening = match request::from_url(&browser::requested_run()) {
        OpenRequest::Remote(source) => remote::fetched_request(&source),
        other => other,
    };
    let known = browser::storage_get("netsplit-known").is_some();
    let options = UrlOptions::parse(&browser::url_suffix(), iframe::is_small());
    // A first screen stays one in another language.
    let first = browser::saved_run().is_some_and(|kept| kept.history_id.starts_with(WELCOME_HISTORY_PREFIX));
    let mode = options.initial_mode(opening != OpenRequest::Empty && !first, known && !first);
    // A run that is kept has a moment, at which it was left.
    let story = match browser::saved_run() {
        Some(_) => opens_story(&request::from_url(&browser::url_suffix())),
        None => opens_story(&opening),
    };
    let story_mode = story && options.allows_story_mode(mode, prefers_workbench());
    (opening, if story_mode { Mode::Story } else { mode })
}

/// The scenario that is opened.
pub fn initial_scenario(opening: &OpenRequest, mode: Mode) -> Scenario {
    match opening {
        OpenRequest::Scenario(scenario) => resume_lesson(scenario)
            .map_or_else(|| Scenario::clone(scenario), |active_lesson| active_lesson.base_scenario()),
        OpenRequest::Empty if mode == Mode::Welcome => {
            match request::from_gallery(scenarios::first_visit().1) {
                OpenRequest::Scenario(welcome) => *welcome,
                _ => request::fallback_scenario(),
            }
        }
        _ => request::fallback_scenario(),
    }
}
