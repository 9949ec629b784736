//! The "Import traces" button, the screen's messages, and its runner.

use netsplit_lab::i18n::text::raw_message;
use netsplit_on_demand::{on_demand, part};
use wasm_bindgen::JsValue;
use yew::Callback;

use crate::session::context::ui::Ui;
use crate::session::intent::mode::Mode;
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::workers::job::RunnerKind;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::path_icon;

pub(super) const IMPORT_ICON: &str = "M12 4v11m-4-4 4 4 4-4M4.5 15v4.5h15V15";

#[derive(Clone, Debug)]
pub enum ImportMsg {
    Open,
    /// Starts over with this array of `File` objects.
    Read(JsValue),
    /// Answers a question. An empty text restores the guess.
    Answer {
        id: String,
        text: String,
    },
    /// Discards what was typed into this question's field.
    Revert(String),
    Create,
    Cancel,
}

impl FeatureMsg for ImportMsg {
    fn parts(&self) -> Vec<&'static str> {
        vec![part::IMPORT_PAGE]
    }
}

/// Renders the button, except in an embed, which opens no files.
pub fn import_button(class: &'static str, ui: &Ui, dispatch: &Callback<Intent>) -> Option<El> {
    let button = el("button").class(class).attr("data-import", "").emit_on_click(dispatch, ImportMsg::Open);
    (ui.mode != Mode::Embed).then(|| button.child(path_icon(IMPORT_ICON)).child(raw_message("build-import")))
}

pub(crate) const IMPORT_RUNNER: RunnerKind = RunnerKind {
    name: "import",
    part: part::TRACE_IMPORT,
    create: |_| Some(on_demand!(part::TRACE_IMPORT, super::runner::new_runner())),
};
