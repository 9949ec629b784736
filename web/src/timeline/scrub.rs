//! Moves the playhead with the pointer or the keyboard.

use std::rc::Rc;

use netsplit_lab::text::{plain, say};
use web_sys::Element;
use yew::prelude::*;

use super::axis::gutters;
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::playback::model::PlaybackMsg;
use crate::run::model::Run;
use crate::shell::model::Ui;
use crate::util::format;
use crate::widgets::dom::{El, el};

/// Dragging anywhere but on a fault moves the playhead.
pub(super) fn scrub_handlers(
    run: &Run,
    ui: &Ui,
    refs: &Refs,
    dispatch: &Callback<Msg>,
) -> (Callback<PointerEvent>, Callback<PointerEvent>) {
    let duration = run.timeline_end;
    scrub_handlers_with(
        refs,
        dispatch,
        gutters(ui.compact),
        Rc::new(move |share| (share * duration as f64) as u64),
    )
}

/// The same for a line with this space at its left and right (px), and the instant (ns) at each share of it.
pub fn scrub_handlers_with(
    refs: &Refs,
    dispatch: &Callback<Msg>,
    (left, right): (f64, f64),
    instant: Rc<dyn Fn(f64) -> u64>,
) -> (Callback<PointerEvent>, Callback<PointerEvent>) {
    let lanes = refs.timeline.clone();
    let seek = {
        let dispatch = dispatch.clone();
        move |event: &PointerEvent| {
            let Some(element) = lanes.cast::<Element>() else { return };
            let rect = element.get_bounding_client_rect();
            let share =
                (f64::from(event.client_x()) - rect.left() - left) / (rect.width() - left - right).max(1.0);
            dispatch.emit(PlaybackMsg::Seek(instant(share.clamp(0.0, 1.0))).into());
        }
    };
    let down = {
        let (seek, hold) = (seek.clone(), dispatch.clone());
        Callback::from(move |event: PointerEvent| {
            let target: Option<Element> = event.target_dyn_into();
            let Some(target) = target.filter(|t| t.closest("button").ok().flatten().is_none()) else {
                return;
            };
            if event.button() == 0 {
                let _ = target.set_pointer_capture(event.pointer_id());
                hold.emit(PlaybackMsg::SetScrubbing(true).into());
                seek(&event);
            }
        })
    };
    let moved = Callback::from(move |event: PointerEvent| {
        let target: Option<Element> = event.target_dyn_into();
        if event.buttons() & 1 == 1 && target.is_some_and(|t| t.has_pointer_capture(event.pointer_id())) {
            seek(&event);
        }
    });
    (down, moved)
}

/// A drawing that is a slider over the run's time.
pub fn time_slider(run: &Run, dispatch: &Callback<Msg>, duration: u64) -> El {
    let now = run.panels.now;
    let seconds = |at: u64| format!("{:.3}", at as f64 / 1e9);
    let mut words = say("label-of", &[("number", format::time(now)), ("all", format::time(duration))]);
    if !run.frame.partitions.is_empty() {
        words = format!("{words}, {}", plain("label-partitioned"));
    }
    el("svg")
        .attr("role", "slider")
        .attr("tabindex", "0")
        .attr("aria-label", plain("timeline-name"))
        .attr("aria-valuemin", "0")
        .attr("aria-valuemax", seconds(duration))
        .attr("aria-valuenow", seconds(now))
        .attr("aria-valuetext", words)
        .on_key_down(slider_keys(dispatch, duration))
}

fn slider_keys(dispatch: &Callback<Msg>, duration: u64) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let step = (duration / 100).cast_signed();
        // Steps, not instants: the next key may come before this one is drawn.
        let msg = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => PlaybackMsg::SeekBy(-step),
            "ArrowRight" | "ArrowUp" => PlaybackMsg::SeekBy(step),
            "PageDown" => PlaybackMsg::SeekBy(-10 * step),
            "PageUp" => PlaybackMsg::SeekBy(10 * step),
            "Home" => PlaybackMsg::Seek(0),
            "End" => PlaybackMsg::Seek(duration),
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(msg.into());
    })
}
