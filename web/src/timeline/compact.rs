//! The time line where there is no room for the whole one: faults and lanes without labels, and the playhead.

use netsplit_lab::declared::hues_are_shards;
use yew::prelude::*;

use super::axis::{Axis, fault_extent};
use super::bands::lane_bands;
use super::scrub::{scrub_handlers, time_slider};
use super::violations;
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::breakpoints::view::breakpoint_markers;
use crate::playback::model::PlaybackMsg;
use crate::run::model::Run;
use crate::shell::model::Ui;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::svg::{hatch, px, rect};

/// Height of the whole strip, and of the faults' lane in it.
const HEIGHT: f64 = 32.0;
const FAULTS: f64 = 11.0;

/// The strip.
pub fn compact_timeline(run: &Run, ui: &Ui, refs: &Refs, dispatch: &Callback<Msg>) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let axis = Axis::new(run, ui);
    let (down, moved) = scrub_handlers(run, ui, refs, dispatch);
    let up = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: PointerEvent| dispatch.emit(PlaybackMsg::SetScrubbing(false).into()))
    };
    let shards = hues_are_shards(&run.scenario);
    let tall = (HEIGHT - FAULTS - 2.0) / session.lanes.len().max(1) as f64;
    let lane = |(at, (id, _)): (usize, &(String, String))| {
        lane_bands(&axis, &run.panels.bands, id, (FAULTS + 1.0 + tall * at as f64, tall - 1.0), shards)
    };
    let fault = |fault| {
        let (x, width) = fault_extent(&axis, fault);
        fragment()
            .child(rect("fblock", x + 0.5, 1.5, width - 1.0, px(FAULTS - 3.0)).attr("rx", "2"))
            .child(hatch(x, 1.5, width, FAULTS - 3.0))
    };
    let drawing = time_slider(run, dispatch, session.duration())
        .attr("viewBox", format!("0 0 {:.0} {HEIGHT}", axis.width))
        .attr("preserveAspectRatio", "none")
        .child(rect("simmed", 0.0, 0.0, axis.x(run.panels.frontier), px(HEIGHT)))
        .children(run.panels.faults.iter().map(fault))
        .children(session.lanes.iter().enumerate().map(lane))
        .child(violations::compact_markers(run, &axis, (FAULTS + HEIGHT) / 2.0))
        .child((!run.breakpoints.list.is_empty()).then(|| breakpoint_markers(run, &axis, HEIGHT)));
    el("div")
        .class("strip line-area")
        .node_ref(&refs.timeline)
        .on_pointer(down, moved, up)
        .child(drawing)
        .child(el("div").class("head").node_ref(&refs.playhead).attr("aria-hidden", true))
}
