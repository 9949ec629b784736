//! Pages of their own over the run. The address says which one is open; the run waits beneath it as it was.

use netsplit_lab::scenario::address::{Asked, asked};

use super::App;
use crate::browser;
use crate::model::face::Face;
use crate::model::opening::{self, Opening};
use crate::model::ui::Dialog;
use crate::pages::place::Place;

impl App {
    /// The page that the address asks for; an embed has none.
    fn asked_page(&self) -> Option<Place> {
        Place::read(&browser::hash()).filter(|_| self.ui.face != Face::Embed)
    }

    /// Opens the page that is asked for at the start.
    pub(super) fn begin_page(&mut self) {
        let page = self.asked_page();
        let hash = if page.is_some() { String::new() } else { browser::hash() };
        browser::set_run_address(&(browser::search() + &hash));
        if self.ui.dialog.is_none() && page.is_some() {
            self.dialog(page.map(Dialog::Page));
        }
    }

    /// The address has another fragment: a page opens or goes, or another run is asked for.
    pub(super) fn turned(&mut self) {
        if let Some(place) = self.asked_page() {
            return self.dialog(Some(Dialog::Page(place)));
        }
        // An embed has no pages: a word that leads to one leaves its run alone.
        if Place::read(&browser::hash()).is_some() {
            return;
        }
        if matches!(self.ui.dialog, Some(Dialog::Page(_))) {
            self.dialog(None);
        }
        let address = browser::asked();
        if self.come_back() {
            browser::set_run_address(&address);
        } else if address != browser::run_address() {
            browser::set_run_address(&address);
            match opening::opening(&address) {
                // Back to where a first visit began.
                Opening::Nothing if browser::hash().is_empty() && self.ui.wishes.first => self.start_over(),
                other => self.opened(other),
            }
            if let (Asked::Gallery(id), None) = (asked(&address), &self.ui.dialog) {
                browser::set_scenario(&id);
            }
        }
    }

    /// A page has been left for the run, which is a step in the browser's history: its way back leads to the page.
    pub(super) fn leave_page(&self) {
        if Place::read(&browser::hash()).is_some() {
            browser::go_to_run();
            self.keep_run();
        }
        browser::set_title(&self.run.scenario.title);
    }
}
