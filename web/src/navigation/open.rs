//! Opens a scenario and makes it the current run.

use std::rc::Rc;

use netsplit_lab::metrics::bucket_width;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::text::say;

use super::request::{self, OpenRequest};
use crate::app::App;
use crate::browser;
use crate::run::model::error_toast;
use crate::run::session::Session;
use crate::shell::mode::Mode;
use crate::shell::model::{Dialog, Drawer, Selection, Tab, Toast};

impl App {
    /// Opens a scenario; what was there stays where it cannot run.
    pub fn open_scenario(&mut self, scenario: Scenario, playing: bool) -> bool {
        match Session::open(scenario) {
            Ok(session) => {
                self.install_session(session, playing);
                true
            }
            Err(problems) => {
                self.run.open_error = Some(problems);
                false
            }
        }
    }

    pub fn open_playing(&mut self, scenario: Scenario) -> bool {
        self.open_scenario(scenario, true)
    }

    pub fn open_paused(&mut self, scenario: Scenario) -> bool {
        self.open_scenario(scenario, false)
    }

    pub fn install_session(&mut self, mut session: Session, playing: bool) {
        session.playback.reduced_motion = browser::media_matches("(prefers-reduced-motion: reduce)");
        session.playback.set_playing(playing);
        if session.hash_mismatch {
            self.show_toast(Toast::notice(say("link-differs", &[]), 10_000.0));
        }
        let system = |scenario: &Scenario| (scenario.system.algorithm.clone(), scenario.system.nodes);
        if system(&session.scenario) != system(&self.run.scenario) {
            self.stage.renderer.reset_view();
            self.run.breakpoints.reset();
        }
        if self.run.session.as_ref().is_none_or(|before| before.duration() != session.duration()) {
            self.charts.fit_window_to_bucket(bucket_width(session.duration()));
        }
        if let Some(window) = session.linked_chart_window {
            self.charts.window_secs = window;
        }
        self.resume_after_dialog = false;
        let leads = request::has_guided_steps(&session.scenario)
            && session.scenario.lesson != self.run.scenario.lesson;
        self.run.scenario = session.scenario.clone().into();
        browser::set_title(&self.run.scenario.title);
        self.run.breakpoints.hit = None;
        // A link brings its own.
        if session.breakpoints.is_empty() {
            session.breakpoints.clone_from(&self.run.breakpoints.list);
        } else {
            self.run.breakpoints.reset();
            self.run.breakpoints.list.clone_from(&session.breakpoints);
        }
        self.prepare_story(&mut session);
        let selected = session.linked_selection.take();
        let selected =
            selected.map(|name| Selection::from_link_name(&name, &session.frame())).unwrap_or_default();
        self.run.session = Some(session);
        // Steps that lead are to be seen.
        if leads && self.ui.mode == Mode::Workbench {
            (self.ui.tab, self.ui.drawer) =
                (Tab::Inspector, if self.is_compact() { Drawer::Analysis } else { Drawer::Closed });
        }
        self.run.open_error = None;
        self.reset_comparison();
        self.reset_for_new_branch();
        self.ui.selection = selected;
        self.begin_lesson_step();
        self.on_run_changed();
    }

    /// What an address, a link or the gallery opens.
    pub fn open_request(&mut self, what: OpenRequest) {
        match what {
            OpenRequest::Empty => {}
            // It is fetched before the page is made.
            OpenRequest::Remote(_) => browser::reload(),
            OpenRequest::Scenario(scenario) => {
                browser::save_cursor();
                self.leave_welcome();
                let scenario = self.enter_lesson(*scenario);
                let at_moment = scenario.view.cursor.is_some() || self.ui.lesson.is_some();
                self.choose_story_mode(!at_moment && !scenario.moments.is_empty());
                if self.open_scenario(scenario, !at_moment) {
                    self.set_dialog(None);
                    self.show_notes();
                    self.clear_run_url();
                    self.save_as_new_history_entry();
                } else {
                    self.ui.lesson = None;
                    self.show_open_error();
                }
            }
            OpenRequest::Invalid(bad) => self.set_dialog(Some(Dialog::BadLink(Rc::new(bad)))),
        }
    }

    /// Why something does not run.
    pub fn show_open_error(&mut self) {
        let said = self.run.open_error.as_ref().map(error_toast);
        said.into_iter().for_each(|toast| self.show_toast(toast));
    }

    /// What a scenario is about, where nothing leads through it.
    pub fn show_notes(&mut self) {
        let leads = request::has_guided_steps(&self.run.scenario) || self.ui.lesson.is_some();
        self.ui.show_notes = !leads && self.ui.mode == Mode::Workbench;
    }

    pub fn clear_run_url(&mut self) {
        browser::set_scenario_url("");
    }
}
