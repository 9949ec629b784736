//! The "Import traces" button, the screen's messages, and the calls into its two parts.

use netsplit_lab::i18n::text::raw_message;
use netsplit_on_demand::{on_demand, part};
use wasm_bindgen::JsValue;
use yew::Callback;

use crate::msg::Msg;
use crate::screens::Screen;
use crate::shell::mode::Mode;
use crate::shell::model::Ui;
use crate::widgets::dom::{El, el};
use crate::widgets::icons::path_icon;
use crate::workers::job::Runner;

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

pub fn new_import_screen() -> Box<dyn Screen> {
    on_demand!(part::IMPORT_PAGE, super::screen::new_screen())
}

pub fn new_import_runner() -> Box<dyn Runner> {
    on_demand!(part::TRACE_IMPORT, super::runner::new_runner())
}

/// Renders the button, except in an embed, which opens no files.
pub fn import_button(class: &'static str, ui: &Ui, dispatch: &Callback<Msg>) -> Option<El> {
    let button = el("button").class(class).attr("data-import", "").emit_on_click(dispatch, ImportMsg::Open);
    (ui.mode != Mode::Embed).then(|| button.child(path_icon(IMPORT_ICON)).child(raw_message("build-import")))
}
