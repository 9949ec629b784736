//! Opens a scenario and makes it the current run.

use std::rc::Rc;

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::recording::bucket_width;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::{gallery, workbench_scenario};
use netsplit_on_demand::{on_demand, part};

use super::bookmarks;
use super::design::clears_canvas;
use super::dialog::{set_dialog, show_run_title};
use super::edit::{on_run_changed, reset_comparison, reset_for_new_branch};
use super::history::{SEEK_BUDGET_MS, begin_run, clear_run_url, save_position, save_run_to_history};
use super::lesson::{begin_lesson_step, enter_lesson};
use super::modes::{choose_story_mode, leave_welcome};
use super::request::{self, OpenRequest};
use super::welcome_scenarios::start_of;
use crate::session::context::{Command, Context};
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Dialog, Drawer, Tab, Toast};
use crate::session::intent::selection::Selection;
use crate::session::loading::parts::if_loaded;
use crate::session::run::model::{Run, error_toast};
use crate::session::simulation::Session;
use crate::session::simulation::narration::has_guided_steps;
use crate::session::simulation::playback::PlayState;
use crate::ui::browser;
use crate::ui::util::scale::window_for_bucket;

/// The time budget for finding the start of a story when it opens (ms).
const FIND_START_BUDGET_MS: f64 = 250.0;

/// Opens a scenario and returns whether that succeeded. On failure, the current run stays open and
/// `open_error` is set.
pub fn open_scenario(cx: &mut Context, scenario: Scenario, play_state: PlayState) -> bool {
    match Session::open(scenario) {
        Ok(session) => {
            install_session(cx, session, play_state);
            true
        }
        Err(problems) => {
            cx.run.open_error = Some(problems);
            false
        }
    }
}

pub fn open_playing(cx: &mut Context, scenario: Scenario) -> bool {
    open_scenario(cx, scenario, PlayState::Playing)
}

pub fn open_paused(cx: &mut Context, scenario: Scenario) -> bool {
    open_scenario(cx, scenario, PlayState::Paused)
}

/// Pauses the run at its end.
pub fn show_outcome(cx: &mut Context) {
    if let Some(session) = cx.run.session.as_mut() {
        session.playback.set_playing(false);
        session.seek_eagerly(session.duration(), SEEK_BUDGET_MS, browser::now_ms);
    }
    save_run_to_history(cx);
}

/// Tells the user that the run differs from the one that its link was made from.
pub fn report_hash_mismatch(cx: &mut Context) {
    cx.show_toast(Toast::notice(translate("link-differs", &[]), 10_000.0));
}

/// Makes `session` the current run, and resets the state that belonged to the previous one.
pub fn install_session(cx: &mut Context, mut session: Session, play_state: PlayState) {
    session.playback.reduced_motion = browser::media_matches("(prefers-reduced-motion: reduce)");
    session.playback.set_playing(play_state == PlayState::Playing);
    if session.hash_mismatch {
        session.hash_mismatch = false;
        report_hash_mismatch(cx);
    }
    // The zoom and the breakpoints refer to particular nodes, so a different cluster resets them.
    let system = |scenario: &Scenario| (scenario.system.algorithm.clone(), scenario.system.nodes);
    let has_new_cluster = system(&session.scenario) != system(&cx.run.scenario);
    if has_new_cluster {
        cx.run.breakpoints.reset();
    }
    let previous_duration = cx.run.session.as_ref().map(Session::duration);
    if previous_duration != Some(session.duration()) {
        // Metrics are recorded in time buckets, whose width depends on the length of the run.
        cx.run.chart_window_secs = window_for_bucket(bucket_width(session.duration()));
    }
    if let Some(window) = session.linked_chart_window {
        cx.run.chart_window_secs = window;
    }
    cx.ui.resume_after_dialog = false;
    let starts_guided_steps =
        has_guided_steps(&session.scenario) && session.scenario.lesson != cx.run.scenario.lesson;
    cx.run.scenario = Scenario::clone(&session.scenario).into();
    show_run_title(cx);
    cx.run.breakpoints.hit = None;
    // Breakpoints from a link replace the current ones.
    if session.breakpoints.is_empty() {
        session.breakpoints.clone_from(&cx.run.breakpoints.list);
    } else {
        cx.run.breakpoints.reset();
        cx.run.breakpoints.list.clone_from(&session.breakpoints);
    }
    prepare_story(cx, &mut session);
    let selection = session.linked_selection.take();
    let selection =
        selection.map(|name| Selection::from_link_name(&name, &session.frame())).unwrap_or_default();
    // The first run keeps the tab that the URL asked for.
    let linked_tab = cx.ui.options.panel.filter(|tab| cx.run.session.is_none() && cx.ui.shows_tab(*tab));
    cx.run.session = Some(session);
    cx.request(Command::RunOpened { has_new_cluster });
    cx.run.open_error = None;
    reset_comparison(cx);
    // Guided steps appear in the inspector tab.
    let first_tab = starts_guided_steps.then_some(Tab::Inspector).or(linked_tab);
    if cx.ui.mode == Mode::Workbench
        && let Some(tab) = first_tab
    {
        cx.ui.open_tab(tab);
    }
    reset_for_new_branch(cx);
    if selection != Selection::None {
        cx.ui.inspect(selection);
    }
    if_loaded!(part::WORKBENCH, begin_lesson_step(cx));
    on_run_changed(cx);
}

/// Opens the scenario from a URL, a pasted link or the gallery, or explains why it cannot be opened. The
/// parameters of `link` choose between story mode and the workbench.
pub fn open_request(cx: &mut Context, request: OpenRequest, link: &str) {
    match request {
        // `defer_until_loaded` holds back a message until its document can be read.
        OpenRequest::Empty | OpenRequest::Awaits(_) => {}
        // Remote scenarios are fetched only at startup.
        OpenRequest::Remote(_) => browser::reload(),
        OpenRequest::Scenario(scenario) => {
            save_position(cx);
            let can_undo = clears_canvas(cx, link);
            leave_welcome(cx);
            let scenario = enter_lesson(cx, *scenario);
            let start_paused = scenario.view.cursor.is_some() || cx.ui.lesson.is_some();
            choose_story_mode(cx, link, &scenario);
            match Session::open(scenario) {
                Ok(session) => {
                    let previous_steps = begin_run(cx);
                    if can_undo {
                        cx.run.history = previous_steps;
                    }
                    install_session(cx, session, PlayState::playing_if(!start_paused));
                    set_dialog(cx, None);
                    show_notes(cx);
                    clear_run_url();
                    save_run_to_history(cx);
                }
                Err(problems) => {
                    cx.ui.lesson = None;
                    cx.show_toast(error_toast(&problems));
                }
            }
        }
        OpenRequest::Invalid(bad_link) => set_dialog(cx, Some(Dialog::BadLink(Rc::new(bad_link)))),
    }
}

/// Like [`open_request`], but in a new history entry, so that Back returns to the open run.
pub fn open_in_new_entry(cx: &mut Context, request: OpenRequest, link: &str) {
    // Closing a page adds the entry anyway, and a broken link is not worth returning to.
    if !matches!(cx.ui.dialog, Some(Dialog::Page(_) | Dialog::BadLink(_))) {
        browser::push_run_url();
    }
    open_request(cx, request, link);
}

/// Opens a system in the workbench with its default settings.
pub fn open_system(cx: &mut Context, pattern: &str, algorithm: &str) {
    open_in_new_entry(cx, OpenRequest::Scenario(Box::new(workbench_scenario(pattern, algorithm))), "");
}

/// Shows a toast with the reason why the last scenario failed to open.
pub fn show_open_error(cx: &mut Context) {
    if let Some(toast) = cx.run.open_error.as_ref().map(error_toast) {
        cx.show_toast(toast);
    }
}

/// Shows the scenario's description in the workbench, unless a story, a lesson or guided steps explain it.
pub fn show_notes(cx: &mut Context) {
    let is_guided = has_guided_steps(&cx.run.scenario) || cx.ui.lesson.is_some();
    cx.ui.show_notes = !is_guided && cx.run.scenario.moments.is_empty() && cx.ui.mode == Mode::Workbench;
}

/// Returns the gallery story that `scenario` replays with its fix, if it is such a replay.
fn original_in_gallery(scenario: &Scenario) -> Option<Box<Scenario>> {
    // The original has an ending that offers the replay, and the replay has one that does not.
    if scenario.ending.as_deref()?.replay.is_some() {
        return None;
    }
    let id = scenario.view.story.as_deref()?;
    // Searching the text avoids validating the story a second time.
    if !gallery::document(id)?.contains("\"replay\":") {
        return None;
    }
    let OpenRequest::Scenario(original) = request::from_gallery(id) else { return None };
    Some(original)
}

/// Seeks a newly opened story to just before its first moment. Leaves story mode if the run is not a story.
fn prepare_story(cx: &mut Context, session: &mut Session) {
    let has_moments = !session.scenario.moments.is_empty();
    if has_moments && session.scenario.view.cursor.is_none() {
        on_demand!(part::VIEWER, session.seek_to_story_start(FIND_START_BUDGET_MS, browser::now_ms));
    }
    session.original_story = original_in_gallery(&session.scenario);
    session.detect_changed_story();
    if cx.ui.mode == Mode::Story && !has_moments {
        cx.ui.mode = Mode::Workbench;
    }
}

/// Opens the home page in a new history entry.
pub fn go_home(cx: &mut Context) {
    if cx.ui.mode != Mode::Welcome || cx.ui.dialog.is_some() {
        browser::push_run_url();
    }
    return_to_welcome(cx);
    cx.focus.pending_selector = Some(".brand");
}

/// Shows the home page in the current history entry, and closes the run.
pub fn return_to_welcome(cx: &mut Context) {
    save_position(cx);
    cx.ui.bookmarks = bookmarks::load();
    (cx.ui.mode, cx.ui.home_pattern, cx.ui.lesson) = (Mode::Welcome, "", None);
    (cx.ui.dialog, cx.ui.drawer, cx.ui.toast, cx.ui.presenting) = (None, Drawer::Closed, None, false);
    begin_run(cx);
    cx.run = Run::default();
    cx.request(Command::RunOpened { has_new_cluster: true });
    reset_for_new_branch(cx);
    show_run_title(cx);
    clear_run_url();
    browser::set_crash_context(Some(String::new()), 0);
}

/// Leaves the home page for its story in the workbench.
pub fn open_welcome_story(cx: &mut Context) {
    let OpenRequest::Scenario(story) = request::from_gallery(start_of(cx.ui.home_pattern).story) else {
        return;
    };
    // Back returns to the home page. Closing a page such as the gallery adds a history entry anyway.
    if cx.ui.dialog.is_none() {
        browser::push_run_url();
    }
    leave_welcome(cx);
    begin_run(cx);
    open_scenario(cx, *story, PlayState::playing_if(cx.ui.dialog.is_none()));
}
