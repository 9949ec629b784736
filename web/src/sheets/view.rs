//! What lies beside the stage, in place of the panels, until somebody goes back to it.
//!
//! - [`why`]: why a violation is one;
//! - [`lanes`]: the operations around it, a lane for each client;
//! - [`arrows`]: which transactions must have come before which;
//! - [`cap`]: what each partition cost;
//! - [`sweep`]: the same scenario over many seeds.

mod arrows;
mod cap;
mod lanes;
pub mod sweep;
mod why;

pub use cap::{key as run_key, mark as run_mark};
pub use why::chain;

use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::dom::{El, el, fragment};
use super::icons::icon;
use crate::app::{Msg, Refs};
use crate::model::run::Run;
use crate::model::scene::StageDeed;
use crate::model::sheets::{Sheet, SheetDeed, Sheets};
use crate::model::sweep::Sweeping;
use crate::model::ui::Ui;

/// What stands above and beside the stage.
pub fn main(
    run: &Run,
    ui: &Ui,
    sheets: &Sheets,
    sweeping: Option<&Sweeping>,
    refs: &Refs,
    on: &Callback<Msg>,
    open: Sheet,
) -> El {
    match open {
        Sheet::Cap(cut) => cap::main(ui, sheets, on, cut),
        Sheet::Sweep => sweep::main(run, ui, sweeping, on),
        Sheet::Why(index) => {
            let bar = bar(on).with(steps(run, on, index)).with(lanes::legend(run, index));
            fragment().with(bar).with(lanes::lanes(run, sheets, refs, on, index))
        }
    }
}

/// What stands in the right panel's place.
pub fn side(
    run: &Run,
    ui: &Ui,
    sheets: &Sheets,
    sweeping: Option<&Sweeping>,
    on: &Callback<Msg>,
    open: Sheet,
) -> El {
    match open {
        Sheet::Why(index) => why::why(run, sheets, on, index),
        Sheet::Cap(_) => cap::side(run, ui, sheets, on),
        Sheet::Sweep => sweep::side(run, sweeping, on),
    }
}

/// The bar above a sheet, with the way back.
fn bar(on: &Callback<Msg>) -> El {
    let back = el("button").class("btn sm back").sends(on, SheetDeed::Turn(None));
    let back = back.with(icon("i-left", "i16")).with(plain("sheet-back"));
    el("div").class("vbar").with(back).with(el("span").class("sep"))
}

/// From one violation to the next.
fn steps(run: &Run, on: &Callback<Msg>, index: usize) -> El {
    let violations = &run.panels.violations;
    let to = |at: Option<usize>, name: &'static str, id: &str| {
        let goal = at.and_then(|at| Some((at, violations.get(at)?.1)));
        el("button")
            .class("btn sm sq")
            .set("aria-label", name)
            .flag("disabled", goal.is_none())
            .sends(
                on,
                goal.map_or(Msg::from(StageDeed::Menu), |(at, time)| {
                    Msg::from(SheetDeed::Violation(at, time))
                }),
            )
            .with(icon(id, "i16"))
    };
    let args = [("number", (index + 1).to_string()), ("all", violations.len().to_string())];
    el("span")
        .class("jump")
        .with(to(index.checked_sub(1), plain("sheet-previous"), "i-left"))
        .with(el("span").with(say("sheet-violation", &args)))
        .with(to(Some(index + 1), plain("sheet-next"), "i-right"))
}

/// The head of what stands in the right panel's place.
fn head(on: &Callback<Msg>, title: &'static str) -> El {
    let close = el("button")
        .class("btn sm sq")
        .set("aria-label", plain("button-close"))
        .sends(on, SheetDeed::Turn(None));
    el("div").class("tabs named").with(el("h2").with(title)).with(close.with(icon("i-x", "i16")))
}
