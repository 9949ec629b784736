//! A run is handed on.

use netsplit_lab::text::{counted, say};

use super::App;
use crate::browser;
use crate::model::snippet::Handout;
use crate::model::ui::{Dialog, PageDeed};
use crate::model::{format, setup};

impl App {
    /// What to put behind the page's address to come back to this moment, or to the start of the run. In a lesson that is its
    /// step.
    pub(super) fn link(&self, here: bool) -> String {
        self.ui.lesson.as_ref().map_or_else(|| self.run_link(here), |play| netsplit_lab::link(play.link()))
    }

    /// The same of the run alone.
    pub(super) fn run_link(&self, here: bool) -> String {
        let selected = self.ui.selection.name(&self.run.frame).filter(|_| here);
        self.run
            .session
            .as_ref()
            .map(|session| session.link(here, selected, self.charts.window))
            .unwrap_or_default()
    }

    /// Copies a text, and says whether that worked.
    pub(super) fn copy(&self, text: &str) {
        let on = self.on.clone();
        browser::copy(text, move |worked| {
            let line = if worked { "copy-done" } else { "copy-refused" };
            on.emit(PageDeed::Say(say(line, &[])).into());
        });
    }

    /// Saves the run as a page in one file, and says whether that worked.
    pub(super) fn save_page(&self) {
        let on = self.on.clone();
        browser::download_page(&self.link(true), "netsplit.html", move |worked| {
            let line = if worked { "save-page" } else { "save-no-page" };
            on.emit(PageDeed::Say(say(line, &[])).into());
        });
    }

    /// Opens the dialog; the address says the same as the link.
    pub(super) fn share(&mut self) {
        let Some(session) = self.run.session.as_mut() else { return };
        // The moment is chosen.
        session.playback.set_playing(false);
        let (hash, start) = (self.link(true), self.link(false));
        let Some(session) = self.run.session.as_ref() else { return };
        let faults = session.alone().faults.len() as u64;
        let algorithm = setup::algorithm(&self.run.catalogue, &self.run.scenario).map(|a| a.label.clone());
        let scenario =
            [("algorithm", algorithm.unwrap_or_default()), ("seed", self.run.scenario.seed.to_string())];
        let moment = [("time", format::instant(session.now())), ("event", session.events().to_string())];
        let facts = vec![
            ("holds-scenario", say("holds-seed", &scenario)),
            ("label-faults", counted("count-faults", faults)),
            ("holds-moment", say("holds-event", &moment)),
            ("holds-hash", session.hash()),
        ];
        let offer = Handout {
            here: browser::base() + &hash,
            start: browser::base() + &start,
            title: self.run.scenario.title.clone(),
            facts,
        };
        browser::replace_hash(&hash);
        self.dialog(Some(Dialog::Share(Box::new(offer))));
    }
}
