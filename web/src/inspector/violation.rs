//! An operation that nothing explains, with the few others that show it, in sentences; the sheet draws them.

use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::title;
use crate::app::Msg;
use crate::model::format;
use crate::model::run::{Run, TimeDeed};
use crate::model::sheets::{Sheet, SheetDeed};
use crate::view::dom::{El, el};
use crate::view::sheet::chain;

/// Why there is no order.
pub fn witness(run: &Run, on: &Callback<Msg>, index: usize) -> El {
    let Some(found) = run.session.as_ref().and_then(|session| session.finding(index)) else {
        return el("p").class("empty").with(plain("witness-none"));
    };
    let jump = el("button").class("btn line sm").sends(on, TimeDeed::SeekTo(found.time));
    let draw = el("button").class("btn line sm").sends(on, SheetDeed::Turn(Some(Sheet::Why(index))));
    let acts = el("div")
        .class("acts")
        .with(draw.with(plain("witness-draw")))
        .with(jump.with(say("button-jump", &[("time", format::exact(found.time))])));
    let args = [("number", (index + 1).to_string()), ("all", run.panels.violations.len().to_string())];
    let of = say("label-of", &args);
    let section = el("section").with(title(plain("why-title"), of)).with(chain(on, &found)).with(acts);
    el("div").class("ins").with(section)
}
