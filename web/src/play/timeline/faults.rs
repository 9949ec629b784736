//! The blocks in the fault lane, and the buttons that select, drag and remove them.
//!
//! A fault's *position* is its place in `Panels::faults`, and its *index* is its place in the scenario. In
//! CSS classes, `f` stands for fault. `data-css` replaces the `style` attribute (see `browser::style`).

use netsplit_lab::FaultBlock;
use netsplit_lab::i18n::text::{raw_message, translate};
use web_sys::Element;
use yew::prelude::*;

use super::axis::{Axis, Extent, fault_extent};
use super::click_without_bubbling;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::edit::{DragHandle, RunMsg};
use crate::session::intent::selection::Selection;
use crate::session::intent::ui::UiMsg;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::svg::{hatch, px, rect, svg_text};

/// An arrow key moves a fault by the timeline's length divided by this, but at least by [`MIN_KEY_STEP_NS`].
const KEY_STEPS_PER_TIMELINE: u64 = 200;
const MIN_KEY_STEP_NS: u64 = 1_000_000;
/// The estimated width of a character in a label, and the padding around the label (px).
const CHAR_WIDTH: f64 = 5.9;
const LABEL_PADDING: f64 = 12.0;
/// A label is left out if fewer of its characters fit.
const MIN_LABEL_CHARS: usize = 9;

/// Draws the hatched block of `faults[position]`. The label goes inside the block if it fits there, or else
/// after the block if the next fault leaves room. If it fits in neither place, it is shortened.
pub(super) fn fault_block(axis: &Axis, position: usize, faults: &[FaultBlock]) -> El {
    let fault = &faults[position];
    let Extent { x, width } = fault_extent(axis, fault);
    let y = axis.fault_row_top(position) + 2.0;
    // The start of the next block in the same row, or `f64::MAX` if there is none.
    let next_fault_x = faults
        .iter()
        .zip(&axis.fault_rows)
        .filter(|(other, row)| **row == axis.fault_rows[position] && other.from > fault.from)
        .map(|(other, _)| axis.x(other.from))
        .fold(f64::MAX, f64::min);

    let label_width = fault.label.chars().count() as f64 * CHAR_WIDTH + LABEL_PADDING;
    let label_at =
        |x: f64, text: String| svg_text("flab", px(x), px(y + 12.0)).attr("aria-hidden", true).child(text);
    let inner_width = width.min(next_fault_x - x);
    let label_inside = |text: String| {
        let background = rect("fback", x + 4.0, y + 2.0, label_width.min(inner_width) - 6.0, "12".to_owned());
        fragment().child(background.attr("rx", "2")).child(label_at(x + 7.0, text))
    };
    let label = if label_width <= inner_width {
        Some(label_inside(fault.label.clone()))
    } else if x + width + label_width < next_fault_x.min(axis.total_width - 16.0) {
        Some(label_at(x + width + 6.0, fault.label.clone()))
    } else {
        // The ellipsis is as wide as two characters.
        let length = ((inner_width - LABEL_PADDING) / CHAR_WIDTH - 2.0) as usize;
        (length >= MIN_LABEL_CHARS)
            .then(|| label_inside(fault.label.chars().take(length).collect::<String>() + "…"))
    };
    let class = if fault.no_effect { "fblock none" } else { "fblock" };
    fragment()
        .child(rect(class, x + 0.5, y + 0.5, width - 1.0, "15".to_owned()).attr("rx", "3"))
        .child(hatch(x, y, width, 16.0))
        .child(label)
}

/// Renders the button that covers a fault's block, followed by a remove button if the fault is selected.
pub(super) fn fault_button(
    ui: &Ui,
    dispatch: &Callback<Intent>,
    axis: &Axis,
    position: usize,
    (fault, description): (&FaultBlock, String),
) -> El {
    let Extent { x, width } = fault_extent(axis, fault);
    let top = axis.fault_row_top(position) + 1.0;
    let index = fault.index;
    let is_selected = ui.selection == Selection::Fault(index);
    let remove_button = || {
        let left = (x + width + 3.0).min(axis.total_width - 22.0);
        el("button")
            .class("fdel")
            .attr("data-css", format!("left:{left:.1}px;top:{top:.1}px"))
            .attr("aria-label", translate("timeline-remove", &[("what", description.clone())]))
            .attr("title", raw_message("fault-remove"))
            .on_click(click_without_bubbling(dispatch, RunMsg::RemoveFault(index).into()))
            .child(icon("i-x", ""))
    };
    let has_duration = fault.to > fault.from;
    let label = translate(
        if has_duration { "timeline-fault-to" } else { "timeline-fault" },
        &[("what", description.clone()), ("from", format::time(fault.from)), ("to", format::time(fault.to))],
    );
    let resize_handle = |class: &'static str| has_duration.then(|| el("i").class(class));
    let button = el("button")
        .class("fbtn")
        .attr("data-fault", index as u64)
        .attr("data-css", format!("left:{x:.1}px;top:{top:.1}px;width:{width:.1}px"))
        .attr("aria-label", label)
        .attr("aria-pressed", is_selected)
        .on_click(click_without_bubbling(dispatch, UiMsg::Select(Selection::Fault(index)).into()))
        .on_key_down(key_handler(dispatch, index, axis.duration / KEY_STEPS_PER_TIMELINE))
        .child(resize_handle("edge"))
        .child(resize_handle("edge end"));
    let ns_per_px = axis.duration as f64 / axis.width;
    fragment()
        .child(attach_dragging(button, dispatch, index, ns_per_px))
        .child(is_selected.then(remove_button))
}

/// Adds the pointer listeners that move and resize the fault with this index.
fn attach_dragging(button: El, dispatch: &Callback<Intent>, index: usize, ns_per_px: f64) -> El {
    let on_down = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: PointerEvent| {
            let target: Option<Element> = event.target_dyn_into();
            let is_primary_button = event.button() == 0;
            let Some(target) = target.filter(|_| is_primary_button) else { return };
            let _ = target.set_pointer_capture(event.pointer_id());
            let handle = match target.class_name().as_str() {
                "edge" => DragHandle::Start,
                "edge end" => DragHandle::End,
                _ => DragHandle::Whole,
            };
            let x = f64::from(event.client_x());
            dispatch.emit(RunMsg::StartFaultDrag { index, handle, x, ns_per_px }.into());
        })
    };
    let on_move = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: PointerEvent| {
            // Keep the timeline from treating the drag as scrubbing.
            event.stop_propagation();
            let is_primary_button_down = event.buttons() & 1 == 1;
            if is_primary_button_down {
                dispatch.emit(RunMsg::DragFaultTo(f64::from(event.client_x())).into());
            }
        })
    };
    let on_up = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: PointerEvent| {
            if event.type_() == "pointercancel" {
                // Dragging to NaN restores the original interval.
                dispatch.emit(RunMsg::DragFaultTo(f64::NAN).into());
            }
            dispatch.emit(RunMsg::EndFaultDrag.into());
        })
    };
    button.on_pointer(on_down, on_move, on_up)
}

/// The arrow keys move the fault by `step_ns`, or only its end if Shift is held. Delete removes the fault.
fn key_handler(dispatch: &Callback<Intent>, index: usize, step_ns: u64) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let handle = if event.shift_key() { DragHandle::End } else { DragHandle::Whole };
        let step_ns = step_ns.max(MIN_KEY_STEP_NS) as i64;
        let msg = match event.key().as_str() {
            "ArrowLeft" => RunMsg::NudgeFault { index, handle, delta_ns: -step_ns },
            "ArrowRight" => RunMsg::NudgeFault { index, handle, delta_ns: step_ns },
            "Delete" | "Backspace" => RunMsg::RemoveFault(index),
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(msg.into());
    })
}
