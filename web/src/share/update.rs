//! Builds links to the run, copies them, and opens the share dialog.

use netsplit_lab::i18n::text::{translate, translate_count};

use super::model::ShareInfo;
use super::standalone;
use crate::app::App;
use crate::browser::{self, StandaloneContents};
use crate::embed::Content;
use crate::run::session::document::LinkTarget;
use crate::setup::params;
use crate::sheets::update::cap_systems;
use crate::shell::mode::Mode;
use crate::shell::model::{Dialog, ShellMsg};
use crate::story::link::STORY_SUFFIX;
use crate::util::format;

impl App {
    /// Returns the URL fragment to share. During a lesson, it leads to the current step instead of the run.
    pub fn share_link(&self, target: LinkTarget) -> String {
        self.ui.lesson.as_ref().map_or_else(
            || self.run_link(target) + if self.ui.mode == Mode::Story { STORY_SUFFIX } else { "" },
            |active_lesson| active_lesson.link(),
        )
    }

    /// Returns the URL fragment for the run itself, even during a lesson.
    pub fn run_link(&self, target: LinkTarget) -> String {
        let selected =
            self.ui.selection.to_link_name(&self.run.frame).filter(|_| target == LinkTarget::Cursor);
        self.run
            .session
            .as_ref()
            .map(|session| session.link(target, selected, self.charts.window_secs))
            .unwrap_or_default()
    }

    /// Copies text to the clipboard and reports the result in a toast.
    pub fn copy_text(&self, text: &str) {
        let dispatch = self.dispatch.clone();
        browser::copy_to_clipboard(text, move |succeeded| {
            let text_id = if succeeded { "copy-done" } else { "copy-refused" };
            dispatch.emit(ShellMsg::ShowToast(translate(text_id, &[])).into());
        });
    }

    /// Downloads the run as a self-contained HTML page and reports the result in a toast.
    pub fn export_page(&self) {
        let dispatch = self.dispatch.clone();
        let Some(session) = self.run.session.as_ref() else { return };
        let document =
            self.ui.lesson.as_ref().map_or_else(|| session.document(), |lesson| lesson.link_document());
        let mut systems = standalone::required_systems(&document);
        systems.extend(cap_systems(session));
        let contents = StandaloneContents {
            link: &self.share_link(LinkTarget::Cursor),
            systems: &systems.join(" "),
            gallery_id: document.view.story.as_deref().unwrap_or_default(),
        };
        browser::download_page(&contents, "netsplit.html", move |succeeded| {
            let text_id = if succeeded { "save-page" } else { "save-no-page" };
            dispatch.emit(ShellMsg::ShowToast(translate(text_id, &[])).into());
        });
    }

    /// Opens the share dialog and puts the same link in the address bar.
    pub fn open_share_dialog(&mut self) {
        let Some(session) = self.run.session.as_mut() else { return };
        // Pause first, so that the link refers to the time on screen.
        session.playback.set_playing(false);
        let (cursor_link, start_link) =
            (self.share_link(LinkTarget::Cursor), self.share_link(LinkTarget::Start));
        // Borrow the session again, because building the links needed all of `self`.
        let Some(session) = self.run.session.as_ref() else { return };
        let fault_count = session.current_branch_document().faults.len() as u64;
        let algorithm = params::algorithm_of(&self.run.catalog, &self.run.scenario)
            .map(|algorithm| algorithm.label.clone());
        let scenario_args =
            [("algorithm", algorithm.unwrap_or_default()), ("seed", self.run.scenario.seed.to_string())];
        let cursor_args =
            [("time", format::time(session.now())), ("event", session.event_count().to_string())];
        let mut contents = vec![
            ("holds-scenario", translate("holds-seed", &scenario_args)),
            ("label-faults", translate_count("count-faults", fault_count)),
            ("holds-moment", translate("holds-event", &cursor_args)),
            ("holds-hash", session.trace_hash()),
        ];
        if self.run.scenario.system.runs_code() && self.run.scenario.system.code().is_some() {
            contents.insert(1, ("holds-code", translate("holds-code-version", &[])));
        }
        let info = ShareInfo {
            cursor_url: browser::base_url() + &cursor_link,
            start_url: browser::base_url() + &start_link,
            title: self.run.scenario.title.clone(),
            embed_content: Content::new(self.ui.lesson.is_some(), !self.run.scenario.moments.is_empty()),
            contents,
        };
        browser::replace_run_url(&cursor_link);
        self.set_dialog(Some(Dialog::Share(Box::new(info))));
    }
}
