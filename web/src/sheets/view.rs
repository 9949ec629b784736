//! Selects the view for the open sheet, and provides the toolbar and header that all sheets share.

use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::cap;
use super::model::{Sheet, SheetData, SheetMsg};
use super::witness::chart::{self, witness_chart};
use super::witness::explanation::explanation_panel;
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::run::model::Run;
use crate::shell::model::Ui;
use crate::stage::model::StageMsg;
use crate::sweep::model::SweepSheet;
use crate::sweep::view::{sweep_main, sweep_side};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// What stands above and beside the stage.
pub fn sheet_main(
    run: &Run,
    ui: &Ui,
    sheets: &SheetData,
    sweep_sheet: Option<&SweepSheet>,
    refs: &Refs,
    dispatch: &Callback<Msg>,
    open: Sheet,
) -> El {
    match open {
        Sheet::Cap(cut) => cap::main_view(ui, sheets, dispatch, cut),
        Sheet::Sweep => sweep_main(run, ui, sweep_sheet, dispatch),
        Sheet::Witness(index) => {
            let bar =
                sheet_toolbar(dispatch).child(steps(run, dispatch, index)).child(chart::legend(run, index));
            fragment().child(bar).child(witness_chart(run, sheets, refs, dispatch, index))
        }
    }
}

/// What stands in the right panel's place.
pub fn sheet_side(
    run: &Run,
    ui: &Ui,
    sheets: &SheetData,
    sweep_sheet: Option<&SweepSheet>,
    dispatch: &Callback<Msg>,
    open: Sheet,
) -> El {
    match open {
        Sheet::Witness(index) => explanation_panel(run, sheets, dispatch, index),
        Sheet::Cap(_) => cap::side_view(run, ui, sheets, dispatch),
        Sheet::Sweep => sweep_side(run, sweep_sheet, dispatch),
    }
}

/// The bar above a sheet, with the way back.
pub fn sheet_toolbar(dispatch: &Callback<Msg>) -> El {
    let back = el("button").class("btn sm back").emit_on_click(dispatch, SheetMsg::Open(None));
    let back = back.child(icon("i-left", "i16")).child(plain("sheet-back"));
    el("div").class("vbar").child(back).child(el("span").class("sep"))
}

/// From one violation to the next.
fn steps(run: &Run, dispatch: &Callback<Msg>, index: usize) -> El {
    let violations = &run.panels.violations;
    let to = |at: Option<usize>, name: &'static str, id: &str| {
        let goal = at.and_then(|at| Some((at, violations.get(at)?.time)));
        el("button")
            .class("btn sm sq")
            .attr("aria-label", name)
            .bool_attr("disabled", goal.is_none())
            .emit_on_click(
                dispatch,
                goal.map_or(Msg::from(StageMsg::CloseMenu), |(at, time)| {
                    Msg::from(SheetMsg::GoToViolation { index: at, time })
                }),
            )
            .child(icon(id, "i16"))
    };
    let args = [("number", (index + 1).to_string()), ("all", violations.len().to_string())];
    el("span")
        .class("jump")
        .child(to(index.checked_sub(1), plain("sheet-previous"), "i-left"))
        .child(el("span").child(say("sheet-violation", &args)))
        .child(to(Some(index + 1), plain("sheet-next"), "i-right"))
}

/// The head of what stands in the right panel's place.
pub fn side_header(dispatch: &Callback<Msg>, title: &'static str) -> El {
    let close = el("button")
        .class("btn sm sq")
        .attr("aria-label", plain("button-close"))
        .emit_on_click(dispatch, SheetMsg::Open(None));
    el("div").class("tabs named").child(el("h2").child(title)).child(close.child(icon("i-x", "i16")))
}
