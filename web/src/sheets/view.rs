//! Selects the view for the open sheet, and provides the toolbar and header that all sheets share.

use netsplit_lab::i18n::text::{raw_message, translate};
use yew::prelude::*;

use super::cap;
use super::model::{Sheet, SheetData, SheetMsg};
use super::witness::chart::{self, witness_chart};
use super::witness::explanation::explanation_panel;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::shell::model::ShellMsg;
use crate::surfaces::Refs;
use crate::sweep::model::SweepSheet;
use crate::sweep::view::{sweep_main, sweep_side};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

pub(super) fn main_view(
    run: &Run,
    sheets: &SheetData,
    sweep_sheet: Option<&SweepSheet>,
    refs: &Refs,
    dispatch: &Callback<Msg>,
    sheet: Sheet,
) -> El {
    match sheet {
        Sheet::Cap(partition) => cap::main_view(sheets, dispatch, partition),
        Sheet::Sweep => sweep_main(run, sweep_sheet, dispatch),
        Sheet::Witness(index) => {
            let toolbar = sheet_toolbar(dispatch)
                .child(violation_stepper(run, dispatch, index))
                .child(chart::legend(run, index));
            fragment().child(toolbar).child(witness_chart(run, sheets, refs, dispatch, index))
        }
    }
}

pub(super) fn side_view(
    run: &Run,
    sheets: &SheetData,
    sweep_sheet: Option<&SweepSheet>,
    dispatch: &Callback<Msg>,
    sheet: Sheet,
) -> El {
    match sheet {
        Sheet::Witness(index) => explanation_panel(run, sheets, dispatch, index),
        Sheet::Cap(partition) => cap::side_view(run, sheets, dispatch, partition),
        Sheet::Sweep => sweep_side(run, sweep_sheet, dispatch),
    }
}

/// Starts a sheet's toolbar with the button that returns to the stage.
pub fn sheet_toolbar(dispatch: &Callback<Msg>) -> El {
    let back = el("button").class("btn sm back").emit_on_click(dispatch, SheetMsg::Open(None));
    let back = back.child(icon("i-left", "i16")).child(raw_message("sheet-back"));
    el("div").class("vbar").child(back).child(el("span").class("sep"))
}

/// Renders the current violation's number between "previous" and "next" buttons.
fn violation_stepper(run: &Run, dispatch: &Callback<Msg>, index: usize) -> El {
    let violations = &run.panels.violations;
    let step_button = |target_index: Option<usize>, label: &'static str, icon_id: &str| {
        let msg = target_index
            .and_then(|index| Some(SheetMsg::GoToViolation { index, time: violations.get(index)?.time }));
        el("button")
            .class("btn sm sq")
            .attr("aria-label", label)
            .bool_attr("disabled", msg.is_none())
            // A disabled button never emits its message, so any harmless one will do.
            .emit_on_click(dispatch, msg.map_or(Msg::from(ShellMsg::CloseMenu), Msg::from))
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
pub fn side_header(dispatch: &Callback<Msg>, title: &'static str) -> El {
    let close = el("button")
        .class("btn sm sq")
        .attr("aria-label", raw_message("button-close"))
        .emit_on_click(dispatch, SheetMsg::Open(None));
    el("div").class("tabs named").child(el("h2").child(title)).child(close.child(icon("i-x", "i16")))
}
