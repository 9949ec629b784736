//! A run is handed on.

use netsplit_lab::text::{counted, say};

use super::model::ShareInfo;
use crate::app::App;
use crate::browser;
use crate::run::session::document::LinkTarget;
use crate::setup::params;
use crate::shell::model::{Dialog, ShellMsg};
use crate::util::format;

impl App {
    /// What to put behind the page's address to come back to this moment, or to the start of the run. In a lesson that is its
    /// step.
    pub fn share_link(&self, target: LinkTarget) -> String {
        self.ui.lesson.as_ref().map_or_else(
            || self.run_link(target),
            |active_lesson| netsplit_lab::link(active_lesson.link_document()),
        )
    }

    /// The same of the run alone.
    pub fn run_link(&self, target: LinkTarget) -> String {
        let selected =
            self.ui.selection.to_link_name(&self.run.frame).filter(|_| target == LinkTarget::Cursor);
        self.run
            .session
            .as_ref()
            .map(|session| session.link(target, selected, self.charts.window_secs))
            .unwrap_or_default()
    }

    /// Copies a text, and says whether that worked.
    pub fn copy_text(&self, text: &str) {
        let dispatch = self.dispatch.clone();
        browser::copy_to_clipboard(text, move |worked| {
            let line = if worked { "copy-done" } else { "copy-refused" };
            dispatch.emit(ShellMsg::ShowToast(say(line, &[])).into());
        });
    }

    /// Saves the run as a page in one file, and says whether that worked.
    pub fn export_page(&self) {
        let dispatch = self.dispatch.clone();
        browser::download_page(&self.share_link(LinkTarget::Cursor), "netsplit.html", move |worked| {
            let line = if worked { "save-page" } else { "save-no-page" };
            dispatch.emit(ShellMsg::ShowToast(say(line, &[])).into());
        });
    }

    /// Opens the dialog; the address says the same as the link.
    pub fn open_share_dialog(&mut self) {
        let Some(session) = self.run.session.as_mut() else { return };
        // The moment is chosen.
        session.playback.set_playing(false);
        let (hash, start) = (self.share_link(LinkTarget::Cursor), self.share_link(LinkTarget::Start));
        let Some(session) = self.run.session.as_ref() else { return };
        let faults = session.current_branch_document().faults.len() as u64;
        let algorithm = params::algorithm_of(&self.run.catalog, &self.run.scenario).map(|a| a.label.clone());
        let scenario =
            [("algorithm", algorithm.unwrap_or_default()), ("seed", self.run.scenario.seed.to_string())];
        let moment = [("time", format::time(session.now())), ("event", session.event_count().to_string())];
        let facts = vec![
            ("holds-scenario", say("holds-seed", &scenario)),
            ("label-faults", counted("count-faults", faults)),
            ("holds-moment", say("holds-event", &moment)),
            ("holds-hash", session.trace_hash()),
        ];
        let offer = ShareInfo {
            cursor_url: browser::base_url() + &hash,
            start_url: browser::base_url() + &start,
            title: self.run.scenario.title.clone(),
            contents: facts,
        };
        browser::replace_run_url(&hash);
        self.set_dialog(Some(Dialog::Share(Box::new(offer))));
    }
}
