//! Moves the playhead with the pointer or the keyboard.

use std::rc::Rc;

use netsplit_lab::Nanos;
use netsplit_lab::i18n::text::{raw_message, translate};
use web_sys::Element;
use yew::prelude::*;

use super::axis::{Gutters, gutters};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::run::model::Run;
use crate::session::run::title::with_partitions;
use crate::session::simulation::playback::Direction;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::workbench::stage::surfaces::Refs;

/// Makes dragging anywhere in `container`, except on a button, move the playhead.
pub(super) fn attach_scrubbing(
    container: El,
    run: &Run,
    ui: &Ui,
    refs: &Refs,
    dispatch: &Callback<Intent>,
) -> El {
    let duration = run.timeline_end;
    let time_at = Rc::new(move |share| (share * duration as f64) as u64);
    let (on_down, on_move) = scrub_handlers_with(refs, dispatch, gutters(ui), time_at);
    let dispatch = dispatch.clone();
    let on_up = Callback::from(move |_: PointerEvent| dispatch.emit(PlaybackMsg::SetScrubbing(false).into()));
    container.on_pointer(on_down, on_move, on_up)
}

/// Returns the pointer-down and pointer-move handlers for scrubbing along any time axis.
///
/// The axis fills `refs.timeline` except for its `gutters`. `time_at` maps a position on it, from 0 to
/// 1, to a time.
pub fn scrub_handlers_with(
    refs: &Refs,
    dispatch: &Callback<Intent>,
    gutters: Gutters,
    time_at: Rc<dyn Fn(f64) -> Nanos>,
) -> (Callback<PointerEvent>, Callback<PointerEvent>) {
    let timeline = refs.timeline.clone();
    let seek = {
        let dispatch = dispatch.clone();
        move |event: &PointerEvent| {
            let Some(element) = timeline.cast::<Element>() else { return };
            let bounds = element.get_bounding_client_rect();
            let share = (f64::from(event.client_x()) - bounds.left() - gutters.left)
                / (bounds.width() - gutters.left - gutters.right).max(1.0);
            dispatch.emit(PlaybackMsg::Seek(time_at(share.clamp(0.0, 1.0))).into());
        }
    };
    let on_down = {
        let (seek, dispatch) = (seek.clone(), dispatch.clone());
        Callback::from(move |event: PointerEvent| {
            let target: Option<Element> = event.target_dyn_into();
            let Some(target) = target.filter(|target| target.closest("button").ok().flatten().is_none())
            else {
                return;
            };
            if event.button() == 0 {
                let _ = target.set_pointer_capture(event.pointer_id());
                dispatch.emit(PlaybackMsg::SetScrubbing(true).into());
                seek(&event);
            }
        })
    };
    let on_move = Callback::from(move |event: PointerEvent| {
        let target: Option<Element> = event.target_dyn_into();
        let is_primary_button_down = event.buttons() & 1 == 1;
        // `on_down` captures the pointer, so this ignores drags that started outside the timeline.
        if is_primary_button_down
            && target.is_some_and(|target| target.has_pointer_capture(event.pointer_id()))
        {
            seek(&event);
        }
    });
    (on_down, on_move)
}

/// Starts an SVG element that acts as an accessible slider over the run's time.
pub fn time_slider(run: &Run, dispatch: &Callback<Intent>, duration: u64) -> El {
    slider(run, duration).on_key_down(slider_keys(dispatch, duration))
}

/// Like [`time_slider`], but Page Down and Page Up step through the story's moments.
pub fn story_slider(run: &Run, dispatch: &Callback<Intent>, duration: u64) -> El {
    let (other_keys, dispatch) = (slider_keys(dispatch, duration), dispatch.clone());
    slider(run, duration).on_key_down(Callback::from(move |event: KeyboardEvent| {
        let direction = match event.key().as_str() {
            "PageDown" => Direction::Forward,
            "PageUp" => Direction::Backward,
            _ => return other_keys.emit(event),
        };
        event.prevent_default();
        dispatch.emit(PlaybackMsg::JumpToMoment(direction).into());
    }))
}

fn slider(run: &Run, duration: u64) -> El {
    let now = run.panels.now;
    let seconds = |time: u64| format!("{:.3}", time as f64 / 1e9);
    let value_text = translate("label-of", &[("number", format::time(now)), ("all", format::time(duration))]);
    el("svg")
        .attr("role", "slider")
        .attr("tabindex", "0")
        .attr("aria-label", raw_message("timeline-name"))
        .attr("aria-valuemin", "0")
        .attr("aria-valuemax", seconds(duration))
        .attr("aria-valuenow", seconds(now))
        .attr("aria-valuetext", with_partitions(value_text, &run.frame))
}

fn slider_keys(dispatch: &Callback<Intent>, duration: u64) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let step = (duration / 100).cast_signed();
        // Send relative steps, because the next key press may arrive before this one has been rendered.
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
