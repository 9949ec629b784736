//! The page in another language: it is made anew around the run as it is.

use netsplit_lab::text::say;

use crate::app::App;
use crate::pages::route::Route;
use crate::run::session::document::LinkTarget;
use crate::shell::mode::Mode;
use crate::shell::model::ShellMsg;
use crate::{browser, language};

/// What the name of a run's entry in the browser's history begins with where it is on a first screen.
pub const WELCOME_HISTORY_PREFIX: &str = "first";

impl App {
    /// Fetches the words of this language; once they are there, the page is made anew.
    pub fn switch_language(&self, code: String) {
        let dispatch = self.dispatch.clone();
        let entry = match self.ui.mode {
            Mode::Welcome => format!("{WELCOME_HISTORY_PREFIX}{}", browser::new_history_id()),
            _ => self.history_id.clone(),
        };
        let link = self.share_link(LinkTarget::Cursor);
        language::fetch_locale(&code.clone(), move |words| {
            if words.is_empty() {
                return dispatch.emit(ShellMsg::ShowToast(say("language-missing", &[])).into());
            }
            // A page that lies over the run has an entry of its own.
            if Route::parse(&browser::url_fragment()).is_none() {
                browser::save_run(&entry, &link);
            }
            language::reload_in(&code);
        });
    }
}
