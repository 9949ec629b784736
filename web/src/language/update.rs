//! The page in another language: it is made anew around the run as it is.

use netsplit_lab::text::say;

use super::App;
use crate::browser;
use crate::language;
use crate::model::face::Face;
use crate::model::ui::PageDeed;
use crate::pages::place::Place;

/// What the name of a run's entry in the browser's history begins with where it is on a first screen.
pub(super) const FIRST: &str = "first";

impl App {
    /// Fetches the words of this language; once they are there, the page is made anew.
    pub(super) fn speak(&self, code: String) {
        let on = self.on.clone();
        let entry = match self.ui.face {
            Face::First => format!("{FIRST}{}", browser::new_entry()),
            _ => self.entry.clone(),
        };
        let link = self.link(true);
        language::bring(&code.clone(), move |words| {
            if words.is_empty() {
                return on.emit(PageDeed::Say(say("language-missing", &[])).into());
            }
            // A page that lies over the run has an entry of its own.
            if Place::read(&browser::hash()).is_none() {
                browser::keep(&entry, &link);
            }
            language::choose(&code);
        });
    }
}
