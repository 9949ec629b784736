//! The frame of the witness sheet, and the toolbar and header that all sheets share.

use netsplit_lab::i18n::text::{raw_message, translate};
use yew::prelude::*;

use super::model::{SheetData, SheetMsg};
use super::witness::chart::{self, witness_chart};
use crate::session::intent::Intent;
use crate::session::intent::ui::UiMsg;
use crate::session::run::model::Run;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::stage::surfaces::Refs;

/// Renders the witness sheet for the violation with this index.
pub(crate) fn witness_main(
    run: &Run,
    sheets: &SheetData,
    refs: &Refs,
    dispatch: &Callback<Intent>,
    index: usize,
) -> El {
    let toolbar = sheet_toolbar(dispatch)
        .child(violation_stepper(run, dispatch, index))
        .child(chart::legend(run, index));
    fragment().child(toolbar).child(witness_chart(run, sheets, refs, dispatch, index))
}

/// Starts a sheet's toolbar with the button that returns to the stage.
pub fn sheet_toolbar(dispatch: &Callback<Intent>) -> El {
    let back = el("button").class("btn sm back").emit_on_click(dispatch, SheetMsg::Open(None));
    let back = back.child(icon("i-left", "i16")).child(raw_message("sheet-back"));
    el("div").class("vbar").child(back).child(el("span").class("sep"))
}

/// Renders the current violation's number between "previous" and "next" buttons.
fn violation_stepper(run: &Run, dispatch: &Callback<Intent>, index: usize) -> El {
    let violations = &run.panels.violations;
    let step_button = |target_index: Option<usize>, label: &'static str, icon_id: &str| {
        let msg = target_index
            .and_then(|index| Some(SheetMsg::GoToViolation { index, time: violations.get(index)?.time }));
        el("button")
            .class("btn sm sq")
            .attr("aria-label", label)
            .bool_attr("disabled", msg.is_none())
            // A disabled button never emits its message, so any harmless one will do.
            .emit_on_click(dispatch, msg.map_or(Intent::from(UiMsg::CloseMenu), Intent::from))
            .child(icon(icon_id, "i16"))
    };
    let args = [("number", (index + 1).to_string()), ("all", violations.len().to_string())];
    el("span")
        .class("jump")
        .child(step_button(index.checked_sub(1), raw_message("sheet-previous"), "i-left"))
        .child(el("span").child(translate("sheet-violation", &args)))
        .child(step_button(Some(index + 1), raw_message("sheet-next"), "i-right"))
}

/// Renders the title and close button of a sheet's side panel.
pub fn side_header(dispatch: &Callback<Intent>, title: &'static str) -> El {
    let close = el("button")
        .class("btn sm sq")
        .attr("aria-label", raw_message("button-close"))
        .emit_on_click(dispatch, SheetMsg::Open(None));
    el("div").class("tabs named").child(el("h2").child(title)).child(close.child(icon("i-x", "i16")))
}
