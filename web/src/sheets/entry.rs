//! The calls that render a sheet. The `sheets` part must have loaded before a sheet opens.

use netsplit_on_demand::{on_demand, part};
use yew::Callback;

use super::model::{Sheet, SheetData};
use super::view;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::surfaces::Refs;
use crate::sweep::model::SweepSheet;
use crate::widgets::dom::El;

/// Renders the part of `sheet` that replaces the stage and its toolbar.
pub fn sheet_main(
    run: &Run,
    sheets: &SheetData,
    sweep: Option<&SweepSheet>,
    refs: &Refs,
    dispatch: &Callback<Msg>,
    sheet: Sheet,
) -> El {
    on_demand!(part::SHEETS, view::main_view(run, sheets, sweep, refs, dispatch, sheet))
}

/// Renders the part of `sheet` that replaces the side panel.
pub fn sheet_side(
    run: &Run,
    sheets: &SheetData,
    sweep: Option<&SweepSheet>,
    dispatch: &Callback<Msg>,
    sheet: Sheet,
) -> El {
    on_demand!(part::SHEETS, view::side_view(run, sheets, sweep, dispatch, sheet))
}
