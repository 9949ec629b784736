//! Reload, Back and Forward keep the run: with each entry of the browser's history stands the run that was left there.

use super::request::{self, OpenRequest};
use crate::app::App;
use crate::browser;
use crate::pages::route::Route;
use crate::run::session::document::LinkTarget;
use crate::shell::mode::Mode;
use crate::story::update::opens_story;

/// What is undone or come back to may take so long before there is a picture (wall ms).
pub const SEEK_BUDGET_MS: f64 = 40.0;

impl App {
    /// Keeps the run, where one can come back to it: an embed is as its host has it, a first screen has nothing yet that could
    /// be lost, and a page that lies over the run has an entry of its own.
    pub fn save_link_to_history(&self, link: &str) {
        if matches!(self.ui.mode, Mode::Workbench | Mode::Story)
            && Route::parse(&browser::url_fragment()).is_none()
        {
            browser::save_run(&self.history_id, link);
        }
    }

    /// Keeps the run as it is now.
    pub fn save_run_to_history(&self) {
        if self.ui.mode != Mode::Welcome {
            self.save_link_to_history(&self.share_link(LinkTarget::Cursor));
        }
    }

    /// Another run is open, from now on with an entry of its own.
    pub fn save_as_new_history_entry(&mut self) {
        self.history_id = browser::new_history_id();
        self.save_run_to_history();
    }

    /// The run that was left at this entry, where that is another one than is open. True where one is kept here.
    pub(super) fn restore_from_history(&mut self) -> bool {
        let Some(kept) = browser::saved_run() else { return false };
        if kept.history_id != self.history_id
            && let OpenRequest::Scenario(scenario) = request::from_link(&kept.link)
        {
            browser::save_cursor();
            self.leave_welcome();
            self.history_id = kept.history_id;
            self.choose_story_mode(opens_story(&request::from_url(&browser::url_suffix())));
            let scenario = self.enter_lesson(*scenario);
            self.open_paused(scenario);
            self.restore_cursor(kept.cursor.filter(|_| self.ui.lesson.is_none()));
        }
        true
    }

    /// To the moment at which the run was left (ns), if that is known.
    pub fn restore_cursor(&mut self, left: Option<u64>) {
        if let Some((left, session)) = left.zip(self.run.session.as_mut()) {
            session.seek_eagerly(left, SEEK_BUDGET_MS, browser::now_ms);
        }
    }
}
