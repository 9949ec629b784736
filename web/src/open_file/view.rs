//! The button that opens the file picker, the hint that appears during a drag, and the error dialog.

use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

use super::model::FileError;
use crate::msg::Msg;
use crate::shell::dialogs::error_body;
use crate::shell::model::ShellMsg;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// Builds a button that opens the file picker. `web/openfile.js` handles its clicks.
pub fn open_file_button(class: &'static str) -> El {
    el("button")
        .class(class)
        .attr("data-open-file", "")
        .attr("title", raw_message("file-open-tooltip"))
        .attr("aria-keyshortcuts", "Control+O Meta+O")
        .child(icon("i-open", ""))
        .child(el("span").class("word").child(raw_message("file-open")))
}

/// Builds the overlay that the style sheet shows while a file is dragged over the page.
pub fn drop_hint() -> El {
    el("div").class("drop-hint").child(el("p").child(raw_message("file-drop-hint")))
}

/// Explains why a file could not be opened, and offers to pick another one.
pub fn file_error_dialog(error: &FileError, dispatch: &Callback<Msg>, autofocus: impl Fn(El) -> Html) -> El {
    let close = el("button")
        .class("btn solid")
        .emit_on_click(dispatch, ShellMsg::SetDialog(None))
        .child(raw_message("button-close"));
    let footer = el("footer")
        .child(el("span").class("grow").child(raw_message("file-run-unchanged")))
        .child(open_file_button("btn line"))
        .child(autofocus(close));
    fragment().child(error_body(&error.title, &error.reason, &error.problems)).child(footer)
}
