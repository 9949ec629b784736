//! Reacts to URL changes by opening a run, or a page such as the gallery.
//!
//! The URL's fragment selects the page. A page covers the run, which stays unchanged beneath it.

use netsplit_lab::scenario::url_params::{self, UrlTarget};

use super::request::{self, OpenRequest};
use crate::app::App;
use crate::browser;
use crate::build::entry::BUILD_FRAGMENT;
use crate::code::entry::is_exercise_url;
use crate::pages::route::Route;
use crate::shell::mode::Mode;
use crate::shell::model::Dialog;

impl App {
    /// Returns the page that the URL names. Embeds have no pages.
    pub fn requested_route(&self) -> Option<Route> {
        Route::parse(&browser::url_fragment()).filter(|_| self.ui.mode != Mode::Embed)
    }

    /// Opens the page that the URL names at startup, if any.
    pub fn open_initial_route(&mut self) {
        let route = self.requested_route();
        // A page's fragment is not part of the run's URL.
        let fragment = if route.is_some() { String::new() } else { browser::url_fragment() };
        browser::set_run_url_suffix(&(browser::url_query() + &fragment));
        if self.ui.dialog.is_none() && route.is_some() {
            self.set_dialog(route.map(Dialog::Page));
        }
    }

    /// Opens or closes a page, or opens another run, to match the new URL.
    pub fn on_url_changed(&mut self) {
        if let Some(route) = self.requested_route() {
            return self.set_dialog(Some(Dialog::Page(route)));
        }
        // In an embed, ignore links to pages, such as glossary terms.
        if Route::parse(&browser::url_fragment()).is_some() {
            return;
        }
        if matches!(self.ui.dialog, Some(Dialog::Page(_))) {
            self.set_dialog(None);
        }
        let (suffix, fragment) = (browser::url_suffix(), browser::url_fragment());
        let has_saved_run = self.restore_from_history();
        if has_saved_run {
            browser::set_run_url_suffix(&suffix);
        } else if suffix != browser::run_url_suffix() {
            browser::set_run_url_suffix(&suffix);
            match request::from_url(&suffix) {
                // The user went back to the URL of their first visit.
                OpenRequest::Empty if browser::url_fragment().is_empty() && self.ui.options.allow_welcome => {
                    self.return_to_welcome()
                }
                other => self.open_request(other, &suffix),
            }
            // Opening a scenario clears the URL. Put back the address of the Build page, exercise or gallery scenario.
            if suffix.ends_with(BUILD_FRAGMENT) {
                browser::replace_run_url(BUILD_FRAGMENT);
            } else if is_exercise_url(&suffix) && self.ui.dialog.is_none() {
                browser::replace_run_url(&fragment);
            } else if let (UrlTarget::Gallery(id), None) = (url_params::target(&suffix), &self.ui.dialog) {
                browser::set_scenario_url(&id);
            }
        }
    }

    /// Returns from a page to the run. This adds a history entry, so that Back reopens the page.
    pub fn close_route(&self) {
        if Route::parse(&browser::url_fragment()).is_some() {
            browser::push_run_url();
            self.save_run_to_history();
        }
        browser::set_title(&self.run.scenario.title);
    }
}
