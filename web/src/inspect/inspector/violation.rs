//! The inspector page for a consistency violation. It describes the operations that prove the violation (its
//! *witness*), and links to the sheet that draws them.

use netsplit_lab::i18n::text::{raw_message, translate};
use yew::prelude::*;

use super::view::section_title;
use crate::inspect::search::entry::simplify_button;
use crate::inspect::sheets::model::SheetMsg;
use crate::inspect::sheets::witness::explanation::witness_steps;
use crate::session::intent::Intent;
use crate::session::intent::overlay::Sheet;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};

/// Renders the page for the consistency violation with this index.
pub fn view(run: &Run, dispatch: &Callback<Intent>, index: usize) -> El {
    let Some(finding) = run.session.as_ref().and_then(|session| session.finding(index)) else {
        return el("p").class("empty").child(raw_message("witness-none"));
    };
    let jump_button =
        el("button").class("btn line sm").emit_on_click(dispatch, PlaybackMsg::PauseAt(finding.time));
    let sheet_button = el("button")
        .class("btn line sm")
        .emit_on_click(dispatch, SheetMsg::Open(Some(Sheet::Witness(index))));
    let buttons = el("div")
        .class("acts")
        .child(sheet_button.child(raw_message("witness-draw")))
        .child(jump_button.child(translate("button-jump", &[("time", format::precise_time(finding.time))])))
        .child(simplify_button(dispatch));
    let args = [("number", (index + 1).to_string()), ("all", run.panels.violations.len().to_string())];
    let position = translate("label-of", &args);
    let section = el("section")
        .child(section_title(raw_message("why-title"), position))
        .child(witness_steps(dispatch, &finding))
        .child(buttons);
    el("div").class("ins").child(section)
}
