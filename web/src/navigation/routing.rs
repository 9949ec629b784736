//! Pages of their own over the run. The address says which one is open; the run waits beneath it as it was.

use netsplit_lab::scenario::address::{Asked, asked};

use super::request::{self, OpenRequest};
use crate::app::App;
use crate::browser;
use crate::pages::route::Route;
use crate::shell::mode::Mode;
use crate::shell::model::Dialog;

impl App {
    /// The page that the address asks for; an embed has none.
    fn requested_route(&self) -> Option<Route> {
        Route::parse(&browser::url_fragment()).filter(|_| self.ui.mode != Mode::Embed)
    }

    /// Opens the page that is asked for at the start.
    pub fn open_initial_route(&mut self) {
        let page = self.requested_route();
        let hash = if page.is_some() { String::new() } else { browser::url_fragment() };
        browser::set_run_url_suffix(&(browser::url_query() + &hash));
        if self.ui.dialog.is_none() && page.is_some() {
            self.set_dialog(page.map(Dialog::Page));
        }
    }

    /// The address has another fragment: a page opens or goes, or another run is asked for.
    pub fn on_url_changed(&mut self) {
        if let Some(place) = self.requested_route() {
            return self.set_dialog(Some(Dialog::Page(place)));
        }
        // An embed has no pages: a word that leads to one leaves its run alone.
        if Route::parse(&browser::url_fragment()).is_some() {
            return;
        }
        if matches!(self.ui.dialog, Some(Dialog::Page(_))) {
            self.set_dialog(None);
        }
        let address = browser::url_suffix();
        if self.restore_from_history() {
            browser::set_run_url_suffix(&address);
        } else if address != browser::run_url_suffix() {
            browser::set_run_url_suffix(&address);
            match request::from_url(&address) {
                // Back to where a first visit began.
                OpenRequest::Empty if browser::url_fragment().is_empty() && self.ui.options.allow_welcome => {
                    self.return_to_welcome()
                }
                other => self.open_request(other),
            }
            if let (Asked::Gallery(id), None) = (asked(&address), &self.ui.dialog) {
                browser::set_scenario_url(&id);
            }
        }
    }

    /// A page has been left for the run, which is a step in the browser's history: its way back leads to the page.
    pub fn close_route(&self) {
        if Route::parse(&browser::url_fragment()).is_some() {
            browser::push_run_url();
            self.save_run_to_history();
        }
        browser::set_title(&self.run.scenario.title);
    }
}
