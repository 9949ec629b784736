//! Reload, Back and Forward keep the run: with each entry of the browser's history stands the run that was left there.

use super::{App, story};
use crate::browser;
use crate::model::face::Face;
use crate::model::opening::{self, Opening};
use crate::pages::place::Place;

/// What is undone or come back to may take so long before there is a picture (wall ms).
pub(super) const RETURN: f64 = 40.0;

impl App {
    /// Keeps the run, where one can come back to it: an embed is as its host has it, a first screen has nothing yet that could
    /// be lost, and a page that lies over the run has an entry of its own.
    pub(super) fn keep(&self, link: &str) {
        if matches!(self.ui.face, Face::Full | Face::Story) && Place::read(&browser::hash()).is_none() {
            browser::keep(&self.entry, link);
        }
    }

    /// Keeps the run as it is now.
    pub(super) fn keep_run(&self) {
        if self.ui.face != Face::First {
            self.keep(&self.link(true));
        }
    }

    /// Another run is open, from now on with an entry of its own.
    pub(super) fn keep_apart(&mut self) {
        self.entry = browser::new_entry();
        self.keep_run();
    }

    /// The run that was left at this entry, where that is another one than is open. True where one is kept here.
    pub(super) fn come_back(&mut self) -> bool {
        let Some(kept) = browser::kept() else { return false };
        if kept.entry != self.entry
            && let Opening::Scenario(scenario) = opening::link(&kept.run)
        {
            browser::leave();
            self.leave_first();
            self.entry = kept.entry;
            self.tell(story::opens(&opening::opening(&browser::asked())));
            let scenario = self.teach(*scenario);
            self.open(scenario, false);
            self.go_where_left(kept.left.filter(|_| self.ui.lesson.is_none()));
        }
        true
    }

    /// To the moment at which the run was left (ns), if that is known.
    pub(super) fn go_where_left(&mut self, left: Option<u64>) {
        if let Some((left, session)) = left.zip(self.run.session.as_mut()) {
            session.return_to(left, RETURN, browser::wall);
        }
    }
}
