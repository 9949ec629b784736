//! The space-time diagram's canvas element, buttons and input handlers.

use netsplit_lab::i18n::text::{raw_message, translate};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::model::{Diagram, DiagramMsg, DiagramPress, Touch};
use super::projection::plot_width;
use crate::session::intent::Intent;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;
use crate::workbench::stage::surfaces::Refs;
use crate::workbench::stage::view::{PointerHandlers, capture_canvas_press};

/// The distance at which a press becomes a drag, in CSS pixels.
const DRAG_THRESHOLD: f64 = 4.0;
/// Two fingers count as at least this far apart, in CSS pixels, so that the zoom does not jump when they meet.
const MIN_PINCH_DISTANCE: f64 = 24.0;
/// How far a button pans, as a fraction of the window.
const BUTTON_PAN: f64 = 0.5;
/// How far Shift and an arrow key pan, as a fraction of the window.
const KEY_PAN: f64 = 0.25;
const ZOOM_IN: DiagramMsg = DiagramMsg::Zoom { zoom_in: true, anchor: 0.5 };
const ZOOM_OUT: DiagramMsg = DiagramMsg::Zoom { zoom_in: false, anchor: 0.5 };

/// Renders the diagram's canvas, cursor line and buttons.
pub fn diagram_view(diagram: &Diagram, refs: &Refs, dispatch: &Callback<Intent>) -> El {
    let button = |icon_id: &str, label_id: &'static str, msg: DiagramMsg| {
        el("button")
            .class("btn sq sm")
            .attr("aria-label", raw_message(label_id))
            .attr("title", raw_message(label_id))
            .emit_on_click(dispatch, msg)
            .child(icon(icon_id, "i16"))
    };
    let handlers = pointer_handlers(diagram, refs, dispatch);
    let event_count = diagram.data.events.len() as u64;
    let interval_count: u64 = diagram.data.lanes.iter().map(|lane| lane.intervals.len() as u64).sum();
    let label_args = [("events", event_count.to_string()), ("time", format::time(diagram.window_start))];
    // The window has more events than the diagram can hold. The class `slow` styles any notice on a canvas.
    let is_truncated = diagram.data.is_truncated;
    el("div")
        .class("spacetime")
        .attr("role", "application")
        .attr("tabindex", "0")
        .attr("aria-label", translate("spacetime-name", &label_args))
        .attr("data-shown", event_count)
        .attr("data-lasting", interval_count)
        .optional_attr("data-event", diagram.selected_event())
        .on_key_down(key_handler(dispatch))
        .on_pointer(handlers.on_down, handlers.on_move, handlers.on_up)
        .child(el("canvas").node_ref(&refs.diagram).attr("aria-hidden", true))
        .child(el("div").class("now").node_ref(&refs.diagram_cursor).attr("aria-hidden", true))
        .child(
            el("div")
                .class("look")
                .attr("role", "group")
                .attr("aria-label", raw_message("spacetime-view"))
                .child(
                    el("button")
                        .class("btn sm all-events")
                        .attr("aria-pressed", diagram.shows_all)
                        .emit_on_click(dispatch, DiagramMsg::ToggleAllEvents)
                        .child(raw_message("spacetime-all")),
                )
                .child(button("i-left", "spacetime-earlier", DiagramMsg::Pan(-BUTTON_PAN)))
                // Zooming out shows more time, and zooming in less.
                .child(button("i-minus", "spacetime-more", ZOOM_OUT))
                .child(button("i-plus", "spacetime-less", ZOOM_IN))
                .child(button("i-right", "spacetime-later", DiagramMsg::Pan(BUTTON_PAN))),
        )
        .child(is_truncated.then(|| el("p").class("slow").child(raw_message("spacetime-cut"))))
}

fn key_handler(dispatch: &Callback<Intent>) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
        let is_on_button = target.is_some_and(|target| target.tag_name() == "BUTTON");
        let msg = match event.key().as_str() {
            "ArrowLeft" if event.shift_key() => DiagramMsg::Pan(-KEY_PAN),
            "ArrowRight" if event.shift_key() => DiagramMsg::Pan(KEY_PAN),
            "ArrowLeft" => DiagramMsg::StepAlongLane { forward: false },
            "ArrowRight" => DiagramMsg::StepAlongLane { forward: true },
            "ArrowUp" => DiagramMsg::FollowMessage { forward: false },
            "ArrowDown" => DiagramMsg::FollowMessage { forward: true },
            "+" | "=" => ZOOM_IN,
            "-" => ZOOM_OUT,
            "Enter" if !is_on_button => DiagramMsg::GoToSelected,
            "Escape" => DiagramMsg::ClearSelection,
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(msg.into());
    })
}

/// A pointer's position relative to the canvas, in CSS pixels.
#[derive(Clone, Copy)]
struct CanvasPoint {
    x: f64,
    y: f64,
    canvas_width: f64,
}

/// Returns handlers with which a click selects, a drag pans, and a pinch zooms.
fn pointer_handlers(diagram: &Diagram, refs: &Refs, dispatch: &Callback<Intent>) -> PointerHandlers {
    let canvas = refs.diagram.clone();
    let locate = move |event: &PointerEvent| {
        let rect = canvas.cast::<Element>()?.get_bounding_client_rect();
        Some(CanvasPoint {
            x: f64::from(event.client_x()) - rect.left(),
            y: f64::from(event.client_y()) - rect.top(),
            canvas_width: rect.width().max(1.0),
        })
    };
    let on_down = {
        let locate = locate.clone();
        let press = diagram.press.clone();
        let touches = diagram.touches.clone();
        Callback::from(move |event: PointerEvent| {
            if !capture_canvas_press(&event) {
                return;
            }
            let pointer_id = event.pointer_id();
            let x = locate(&event).map(|point| point.x);
            let mut touches = touches.borrow_mut();
            touches.retain(|touch| touch.pointer_id != pointer_id);
            touches.extend(x.map(|x| Touch { pointer_id, x }));
            // A second finger turns a click or a drag into a pinch.
            press.set(x.filter(|_| touches.len() == 1).map(|x| DiagramPress { x, dragged: false }));
        })
    };
    let on_move = {
        let locate = locate.clone();
        let press = diagram.press.clone();
        let touches = diagram.touches.clone();
        let (dispatch, margin_left) = (dispatch.clone(), diagram.margin_left());
        Callback::from(move |event: PointerEvent| {
            let Some(CanvasPoint { x, canvas_width, .. }) = locate(&event) else { return };
            let pinch =
                update_pinch(&mut touches.borrow_mut(), event.pointer_id(), x, canvas_width, margin_left);
            if let Some(Pinch { zoom, pan }) = pinch {
                dispatch.emit(zoom.into());
                dispatch.emit(pan.into());
            } else if let Some(previous) = press.get()
                && (previous.dragged || (x - previous.x).abs() > DRAG_THRESHOLD)
            {
                press.set(Some(DiagramPress { x, dragged: true }));
                dispatch.emit(DiagramMsg::Pan((previous.x - x) / canvas_width).into());
            }
        })
    };
    let on_up = {
        let press = diagram.press.clone();
        let touches = diagram.touches.clone();
        let dispatch = dispatch.clone();
        Callback::from(move |event: PointerEvent| {
            touches.borrow_mut().retain(|touch| touch.pointer_id != event.pointer_id());
            let is_click = press.take().is_some_and(|press| !press.dragged);
            if is_click && let Some(CanvasPoint { x, y, .. }) = locate(&event) {
                dispatch.emit(DiagramMsg::Click { x, y }.into());
            }
        })
    };
    PointerHandlers { on_down, on_move, on_up }
}

/// The messages that zoom around the midpoint of two fingers, and then follow that midpoint.
struct Pinch {
    zoom: DiagramMsg,
    pan: DiagramMsg,
}

/// Records that a pointer has moved to `x`, if it is one of exactly two that are down.
fn update_pinch(
    touches: &mut [Touch],
    pointer_id: i32,
    x: f64,
    canvas_width: f64,
    margin_left: f64,
) -> Option<Pinch> {
    let (moved, other) = match touches {
        [first, second] if first.pointer_id == pointer_id => (first, second),
        [first, second] if second.pointer_id == pointer_id => (second, first),
        _ => return None,
    };
    let old_x = std::mem::replace(&mut moved.x, x);
    let distance = |x: f64| (x - other.x).abs().max(MIN_PINCH_DISTANCE);
    let midpoint = |x: f64| (x + other.x) / 2.0;
    let anchor = Diagram::fraction_at(midpoint(old_x), canvas_width, margin_left);
    Some(Pinch {
        zoom: DiagramMsg::Scale { factor: distance(x) / distance(old_x), anchor },
        pan: DiagramMsg::Pan((midpoint(old_x) - midpoint(x)) / plot_width(canvas_width, margin_left)),
    })
}
