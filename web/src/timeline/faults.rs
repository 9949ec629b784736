//! The blocks in the fault lane, and the buttons that select, drag and remove them.

use netsplit_lab::FaultBlock;
use netsplit_lab::text::{plain, say};
use web_sys::Element;
use yew::prelude::*;

use super::axis::{Axis, FAULT_ROW_HEIGHT, RULER_HEIGHT, fault_extent};
use super::fault_drag::DragHandle;
use crate::app::msg::Msg;
use crate::run::actions::RunMsg;
use crate::shell::model::{Selection, ShellMsg, Ui};
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::svg::{hatch, px, rect, svg_text};

/// A fault: hatched block with its label inside or, where that is too narrow and nothing follows, behind it.
pub(super) fn fault_block(axis: &Axis, at: usize, all: &[FaultBlock]) -> El {
    let fault = &all[at];
    let (x, width) = fault_extent(axis, fault);
    let y = RULER_HEIGHT + 4.0 + FAULT_ROW_HEIGHT * axis.fault_rows[at] as f64;
    let label = fault.label.as_str();
    let needed = label.chars().count() as f64 * 5.9 + 12.0;
    let beside = all.iter().zip(&axis.fault_rows).filter(|(_, row)| **row == axis.fault_rows[at]);
    let next = beside.filter(|(f, _)| f.from > fault.from).map(|(f, _)| axis.x(f.from));
    let next = next.fold(f64::MAX, f64::min);
    let inside = needed <= width.min(next - x);
    let behind = !inside && x + width + needed < next.min(axis.total_width - 16.0);
    let label = |x: f64| svg_text("flab", px(x), px(y + 12.0)).child(label.to_owned());
    let name = if inside {
        fragment()
            .child(rect("fback", x + 4.0, y + 2.0, needed - 6.0, "12".to_owned()).attr("rx", "2"))
            .child(label(x + 7.0))
    } else {
        fragment().child(behind.then(|| label(x + width + 6.0)))
    };
    let class = if fault.no_effect { "fblock none" } else { "fblock" };
    fragment()
        .child(rect(class, x + 0.5, y + 0.5, width - 1.0, "15".to_owned()).attr("rx", "3"))
        .child(hatch(x, y, width, 16.0))
        .child(name)
}

pub(super) fn fault_button(
    ui: &Ui,
    dispatch: &Callback<Msg>,
    axis: &Axis,
    (at, fault): (usize, &FaultBlock),
) -> El {
    let (x, width) = fault_extent(axis, fault);
    let index = fault.index;
    let selected = ui.selection == Selection::Fault(index);
    let alone = |msg: Msg| {
        let dispatch = dispatch.clone();
        Callback::from(move |event: MouseEvent| {
            event.stop_propagation();
            dispatch.emit(msg.clone());
        })
    };
    let top = RULER_HEIGHT + 3.0 + FAULT_ROW_HEIGHT * axis.fault_rows[at] as f64;
    let take = || {
        let left = (x + width + 3.0).min(axis.total_width - 22.0);
        el("button")
            .class("fdel")
            .attr("data-css", format!("left:{left:.1}px;top:{top:.1}px"))
            .attr("aria-label", say("timeline-remove", &[("what", fault.label.clone())]))
            .attr("title", plain("fault-remove"))
            .on_click(alone(RunMsg::RemoveFault(index).into()))
            .child(icon("i-x", ""))
    };
    let scale = axis.duration as f64 / axis.width;
    let down = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: PointerEvent| {
            let target: Option<Element> = event.target_dyn_into();
            let Some(target) = target.filter(|_| event.button() == 0) else { return };
            let _ = target.set_pointer_capture(event.pointer_id());
            let part = match target.class_name().as_str() {
                "edge" => DragHandle::Start,
                "edge end" => DragHandle::End,
                _ => DragHandle::Whole,
            };
            dispatch.emit(
                RunMsg::StartFaultDrag {
                    index,
                    handle: part,
                    x: f64::from(event.client_x()),
                    ns_per_px: scale,
                }
                .into(),
            );
        })
    };
    let moved = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: PointerEvent| {
            // The playhead stays where it is.
            event.stop_propagation();
            if event.buttons() & 1 == 1 {
                dispatch.emit(RunMsg::DragFaultTo(f64::from(event.client_x())).into());
            }
        })
    };
    let up = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: PointerEvent| {
            if event.type_() == "pointercancel" {
                // Back where it was.
                dispatch.emit(RunMsg::DragFaultTo(f64::NAN).into());
            }
            dispatch.emit(RunMsg::EndFaultDrag.into());
        })
    };
    let lasts = fault.to > fault.from;
    let words = say(
        if lasts { "timeline-fault-to" } else { "timeline-fault" },
        &[("what", fault.label.clone()), ("from", format::time(fault.from)), ("to", format::time(fault.to))],
    );
    let edge = |class: &'static str| lasts.then(|| el("i").class(class));
    let button = el("button")
        .class("fbtn")
        .attr("data-fault", index as u64)
        .attr("data-css", format!("left:{x:.1}px;top:{top:.1}px;width:{width:.1}px"))
        .attr("aria-label", words)
        .attr("aria-pressed", selected)
        .on_click(alone(ShellMsg::Select(Selection::Fault(index)).into()))
        .on_key_down(block_keys(dispatch, index, axis.duration / 200))
        .on_pointer(down, moved, up)
        .child(edge("edge"))
        .child(edge("edge end"));
    fragment().child(button).child(selected.then(take))
}

/// Left and right move a block, with Shift its end; Delete takes it out.
fn block_keys(dispatch: &Callback<Msg>, index: usize, step: u64) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let part = if event.shift_key() { DragHandle::End } else { DragHandle::Whole };
        let step = step.max(1_000_000) as i64;
        let msg = match event.key().as_str() {
            "ArrowLeft" => RunMsg::NudgeFault { index, handle: part, delta_ns: -step },
            "ArrowRight" => RunMsg::NudgeFault { index, handle: part, delta_ns: step },
            "Delete" | "Backspace" => RunMsg::RemoveFault(index),
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(msg.into());
    })
}
