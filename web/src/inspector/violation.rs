//! An operation that nothing explains, with the few others that show it, in sentences; the sheet draws them.

use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::view::section_title;
use crate::app::msg::Msg;
use crate::playback::model::PlaybackMsg;
use crate::run::model::Run;
use crate::sheets::model::{Sheet, SheetMsg};
use crate::sheets::witness::explanation::witness_steps;
use crate::util::format;
use crate::widgets::dom::{El, el};

/// Why there is no order.
pub fn view(run: &Run, dispatch: &Callback<Msg>, index: usize) -> El {
    let Some(found) = run.session.as_ref().and_then(|session| session.finding(index)) else {
        return el("p").class("empty").child(plain("witness-none"));
    };
    let jump = el("button").class("btn line sm").emit_on_click(dispatch, PlaybackMsg::PauseAt(found.time));
    let draw = el("button")
        .class("btn line sm")
        .emit_on_click(dispatch, SheetMsg::Open(Some(Sheet::Witness(index))));
    let acts = el("div")
        .class("acts")
        .child(draw.child(plain("witness-draw")))
        .child(jump.child(say("button-jump", &[("time", format::precise_time(found.time))])));
    let args = [("number", (index + 1).to_string()), ("all", run.panels.violations.len().to_string())];
    let of = say("label-of", &args);
    let section = el("section")
        .child(section_title(plain("why-title"), of))
        .child(witness_steps(dispatch, &found))
        .child(acts);
    el("div").class("ins").child(section)
}
