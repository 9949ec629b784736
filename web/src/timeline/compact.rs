//! The time line where there is no room for the whole one: faults and lanes without labels, and the playhead.

use netsplit_lab::declared::hues_are_shards;
use yew::prelude::*;

use super::dom::{El, el, fragment};
use super::timeline::{Axis, bands, extent, hatch, px, rect, scrub, slider};
use super::violations;
use crate::app::{Msg, Refs};
use crate::model::run::{Run, TimeDeed};
use crate::model::ui::Ui;

/// Height of the whole strip, and of the faults' lane in it.
const HEIGHT: f64 = 32.0;
const FAULTS: f64 = 11.0;

/// The strip.
pub fn strip(run: &Run, ui: &Ui, refs: &Refs, on: &Callback<Msg>) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let axis = Axis::new(run, ui);
    let (down, moved) = scrub(run, ui, refs, on);
    let up = {
        let on = on.clone();
        Callback::from(move |_: PointerEvent| on.emit(TimeDeed::Hold(false).into()))
    };
    let shards = hues_are_shards(&run.scenario);
    let tall = (HEIGHT - FAULTS - 2.0) / session.lanes.len().max(1) as f64;
    let lane = |(at, (id, _)): (usize, &(String, String))| {
        bands(&axis, &run.panels.bands, id, (FAULTS + 1.0 + tall * at as f64, tall - 1.0), shards)
    };
    let fault = |fault| {
        let (x, width) = extent(&axis, fault);
        fragment()
            .with(rect("fblock", x + 0.5, 1.5, width - 1.0, px(FAULTS - 3.0)).set("rx", "2"))
            .with(hatch(x, 1.5, width, FAULTS - 3.0))
    };
    let drawing = slider(run, on, session.duration())
        .set("viewBox", format!("0 0 {:.0} {HEIGHT}", axis.width))
        .set("preserveAspectRatio", "none")
        .with(rect("simmed", 0.0, 0.0, axis.x(run.panels.frontier), px(HEIGHT)))
        .each(run.panels.faults.iter().map(fault))
        .each(session.lanes.iter().enumerate().map(lane))
        .with(violations::strip(run, &axis, (FAULTS + HEIGHT) / 2.0))
        .with((!run.breaks.list.is_empty()).then(|| super::breaks::marks(run, &axis, HEIGHT)));
    el("div")
        .class("strip line-area")
        .at(&refs.lanes)
        .on_pointer(down, moved, up)
        .with(drawing)
        .with(el("div").class("head").at(&refs.head).set("aria-hidden", true))
}
