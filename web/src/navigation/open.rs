//! Opens a scenario and makes it the current run.

use std::rc::Rc;

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::recording::bucket_width;
use netsplit_lab::scenario::Scenario;

use super::request::{self, OpenRequest};
use crate::app::App;
use crate::browser;
use crate::playback::model::PlayState;
use crate::run::model::error_toast;
use crate::run::session::Session;
use crate::shell::mode::Mode;
use crate::shell::model::{Dialog, Drawer, Selection, Tab, Toast};

impl App {
    /// Opens a scenario and returns whether that succeeded. On failure, the current run stays open and
    /// `open_error` is set.
    pub fn open_scenario(&mut self, scenario: Scenario, play_state: PlayState) -> bool {
        match Session::open(scenario) {
            Ok(session) => {
                self.install_session(session, play_state);
                true
            }
            Err(problems) => {
                self.run.open_error = Some(problems);
                false
            }
        }
    }

    pub fn open_playing(&mut self, scenario: Scenario) -> bool {
        self.open_scenario(scenario, PlayState::Playing)
    }

    pub fn open_paused(&mut self, scenario: Scenario) -> bool {
        self.open_scenario(scenario, PlayState::Paused)
    }

    /// Tells the user that the run differs from the one that its link was made from.
    pub fn report_hash_mismatch(&mut self) {
        self.show_toast(Toast::notice(translate("link-differs", &[]), 10_000.0));
    }

    /// Makes `session` the current run, and resets the state that belonged to the previous one.
    pub fn install_session(&mut self, mut session: Session, play_state: PlayState) {
        session.playback.reduced_motion = browser::media_matches("(prefers-reduced-motion: reduce)");
        session.playback.set_playing(play_state == PlayState::Playing);
        if std::mem::take(&mut session.hash_mismatch) {
            self.report_hash_mismatch();
        }
        // The zoom and the breakpoints refer to particular nodes, so a different cluster resets them.
        let system = |scenario: &Scenario| (scenario.system.algorithm.clone(), scenario.system.nodes);
        if system(&session.scenario) != system(&self.run.scenario) {
            self.stage.renderer.reset_view();
            self.run.breakpoints.reset();
        }
        let previous_duration = self.run.session.as_ref().map(Session::duration);
        if previous_duration != Some(session.duration()) {
            // Metrics are recorded in time buckets, whose width depends on the length of the run.
            self.charts.fit_window_to_bucket(bucket_width(session.duration()));
        }
        if let Some(window) = session.linked_chart_window {
            self.charts.window_secs = window;
        }
        self.resume_after_dialog = false;
        let starts_guided_steps = request::has_guided_steps(&session.scenario)
            && session.scenario.lesson != self.run.scenario.lesson;
        self.run.scenario = session.scenario.clone().into();
        browser::set_title(&self.run.scenario.title);
        self.run.breakpoints.hit = None;
        // Breakpoints from a link replace the current ones.
        if session.breakpoints.is_empty() {
            session.breakpoints.clone_from(&self.run.breakpoints.list);
        } else {
            self.run.breakpoints.reset();
            self.run.breakpoints.list.clone_from(&session.breakpoints);
        }
        self.prepare_story(&mut session);
        let selection = session.linked_selection.take();
        let selection =
            selection.map(|name| Selection::from_link_name(&name, &session.frame())).unwrap_or_default();
        self.run.session = Some(session);
        self.run.dashboard.iter_mut().for_each(|dashboard| dashboard.is_new_run = true);
        // Guided steps appear in the inspector tab.
        if starts_guided_steps && self.ui.mode == Mode::Workbench {
            self.ui.tab = Tab::Inspector;
            self.ui.drawer = if self.is_compact() { Drawer::Analysis } else { Drawer::Closed };
        }
        self.run.open_error = None;
        self.reset_comparison();
        self.reset_for_new_branch();
        self.ui.selection = selection;
        self.begin_lesson_step();
        self.on_run_changed();
    }

    /// Opens the scenario from a URL, a pasted link or the gallery, or explains why it cannot be opened. The
    /// parameters of `link` choose between story mode and the workbench.
    pub fn open_request(&mut self, request: OpenRequest, link: &str) {
        match request {
            // `defer_until_loaded` holds back a message until its design can be read.
            OpenRequest::Empty | OpenRequest::AwaitsDesigns | OpenRequest::AwaitsExercises => {}
            // Remote scenarios are fetched only at startup.
            OpenRequest::Remote(_) => browser::reload(),
            OpenRequest::Scenario(scenario) => {
                browser::save_cursor();
                self.leave_welcome();
                let scenario = self.enter_lesson(*scenario);
                let start_paused = scenario.view.cursor.is_some() || self.ui.lesson.is_some();
                self.choose_story_mode(link, &scenario);
                if self.open_scenario(scenario, PlayState::playing_if(!start_paused)) {
                    self.set_dialog(None);
                    self.show_notes();
                    self.clear_run_url();
                    self.save_as_new_history_entry();
                } else {
                    self.ui.lesson = None;
                    self.show_open_error();
                }
            }
            OpenRequest::Invalid(bad_link) => self.set_dialog(Some(Dialog::BadLink(Rc::new(bad_link)))),
        }
    }

    /// Shows a toast with the reason why the last scenario failed to open.
    pub fn show_open_error(&mut self) {
        if let Some(toast) = self.run.open_error.as_ref().map(error_toast) {
            self.show_toast(toast);
        }
    }

    /// Shows the scenario's description in the workbench, unless a lesson or guided steps explain it.
    pub fn show_notes(&mut self) {
        let is_guided = request::has_guided_steps(&self.run.scenario) || self.ui.lesson.is_some();
        self.ui.show_notes = !is_guided && self.ui.mode == Mode::Workbench;
    }

    /// Removes the scenario from the URL, without adding a history entry.
    pub fn clear_run_url(&mut self) {
        browser::set_scenario_url("");
    }
}
