//! The space-time diagram's canvas element, buttons and input handlers.

use netsplit_lab::text::{plain, say};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::model::{Diagram, DiagramMsg, DiagramPress, MARGIN_LEFT, MARGIN_RIGHT};
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::util::format;
use crate::widgets::dom::{El, el};
use crate::widgets::icons::icon;

/// The diagram.
pub fn diagram_view(diagram: &Diagram, refs: &Refs, dispatch: &Callback<Msg>) -> El {
    let tool = |id: &str, label: &'static str, msg: DiagramMsg| {
        let button =
            el("button").class("btn sq sm").attr("aria-label", plain(label)).attr("title", plain(label));
        button.emit_on_click(dispatch, msg).child(icon(id, "i16"))
    };
    let (down, moved, up) = pointer(diagram, refs, dispatch);
    let events = diagram.data.events.len() as u64;
    let args = [("events", events.to_string()), ("time", format::time(diagram.window_start))];
    el("div")
        .class("spacetime")
        .attr("role", "application")
        .attr("tabindex", "0")
        .attr("aria-label", say("spacetime-name", &args))
        .attr("data-shown", events)
        .attr("data-lasting", diagram.data.lanes.iter().map(|lane| lane.spans.len() as u64).sum::<u64>())
        .optional_attr("data-event", diagram.selected_event())
        .on_key_down(keys(dispatch))
        .on_pointer(down, moved, up)
        .child(el("canvas").node_ref(&refs.diagram).attr("aria-hidden", true))
        .child(el("div").class("now").node_ref(&refs.diagram_cursor).attr("aria-hidden", true))
        .child(
            el("div")
                .class("look")
                .attr("role", "group")
                .attr("aria-label", plain("spacetime-view"))
                .child(tool("i-left", "spacetime-earlier", DiagramMsg::Pan(-0.5)))
                .child(tool("i-minus", "spacetime-more", DiagramMsg::Zoom { zoom_in: false, anchor: 0.5 }))
                .child(tool("i-plus", "spacetime-less", DiagramMsg::Zoom { zoom_in: true, anchor: 0.5 }))
                .child(tool("i-right", "spacetime-later", DiagramMsg::Pan(0.5))),
        )
        .child(diagram.data.cut.then(|| el("p").class("slow").child(plain("spacetime-cut"))))
}

fn keys(dispatch: &Callback<Msg>) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let msg = match event.key().as_str() {
            "ArrowLeft" if event.shift_key() => DiagramMsg::Pan(-0.25),
            "ArrowRight" if event.shift_key() => DiagramMsg::Pan(0.25),
            "ArrowLeft" => DiagramMsg::StepAlongLane { forward: false },
            "ArrowRight" => DiagramMsg::StepAlongLane { forward: true },
            "ArrowUp" => DiagramMsg::FollowMessage { forward: false },
            "ArrowDown" => DiagramMsg::FollowMessage { forward: true },
            "+" | "=" => DiagramMsg::Zoom { zoom_in: true, anchor: 0.5 },
            "-" => DiagramMsg::Zoom { zoom_in: false, anchor: 0.5 },
            "Enter" => DiagramMsg::GoToSelected,
            "Escape" => DiagramMsg::ClearSelection,
            _ => return,
        };
        // The buttons on it have keys of their own.
        let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
        if target.is_some_and(|target| target.tag_name() == "BUTTON") && event.key() == "Enter" {
            return;
        }
        event.prevent_default();
        dispatch.emit(msg.into());
    })
}

type PointerCallback = Callback<PointerEvent>;

/// A press that moves drags the picture; one that does not selects.
fn pointer(
    diagram: &Diagram,
    refs: &Refs,
    dispatch: &Callback<Msg>,
) -> (PointerCallback, PointerCallback, PointerCallback) {
    let canvas = refs.diagram.clone();
    let place = move |event: &PointerEvent| {
        let rect = canvas.cast::<Element>().map(|canvas| canvas.get_bounding_client_rect())?;
        let at = (f64::from(event.client_x()) - rect.left(), f64::from(event.client_y()) - rect.top());
        Some((at, rect.width().max(1.0)))
    };
    let (held, fingers) = (diagram.press.clone(), diagram.touches.clone());
    let down = {
        let (held, place, fingers) = (held.clone(), place.clone(), fingers.clone());
        Callback::from(move |event: PointerEvent| {
            let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
            let Some(target) = target.filter(|target| target.tag_name() == "CANVAS") else { return };
            if event.button() == 0 {
                let _ = target.set_pointer_capture(event.pointer_id());
                let at = place(&event);
                held.set(at.map(|((x, _), _)| DiagramPress { x, dragged: false }));
                let mut fingers = fingers.borrow_mut();
                fingers.retain(|(id, _)| *id != event.pointer_id());
                fingers.extend(at.map(|((x, _), _)| (event.pointer_id(), x)));
                if fingers.len() > 1 {
                    // Two fingers neither select nor drag.
                    held.set(None);
                }
            }
        })
    };
    let moved = {
        let (dispatch, held, place, fingers) =
            (dispatch.clone(), held.clone(), place.clone(), fingers.clone());
        Callback::from(move |event: PointerEvent| {
            if let Some(((x, _), width)) = place(&event)
                && let Some((msg, moved)) = pinched(&mut fingers.borrow_mut(), event.pointer_id(), x, width)
            {
                dispatch.emit(msg.into());
                dispatch.emit(moved.into());
                return;
            }
            let (Some(DiagramPress { x: from, dragged }), Some(((x, _), width))) =
                (held.get(), place(&event))
            else {
                return;
            };
            if dragged || (x - from).abs() > 4.0 {
                held.set(Some(DiagramPress { x, dragged: true }));
                dispatch.emit(DiagramMsg::Pan((from - x) / width).into());
            }
        })
    };
    let dispatch = dispatch.clone();
    let up = Callback::from(move |event: PointerEvent| {
        fingers.borrow_mut().retain(|(id, _)| *id != event.pointer_id());
        if let (Some(DiagramPress { dragged: false, .. }), Some(((x, y), _))) = (held.take(), place(&event)) {
            dispatch.emit(DiagramMsg::Click { x, y }.into());
        }
    });
    (down, moved, up)
}

/// One of two fingers moved to a place: how the picture grows around their middle, and goes with it.
fn pinched(fingers: &mut [(i32, f64)], id: i32, x: f64, width: f64) -> Option<(DiagramMsg, DiagramMsg)> {
    let [a, b] = fingers else { return None };
    let before = (a.1, b.1);
    match id {
        known if known == a.0 => a.1 = x,
        known if known == b.0 => b.1 = x,
        _ => return None,
    }
    let apart = |(a, b): (f64, f64)| (a - b).abs().max(24.0);
    let middle = |(a, b): (f64, f64)| (a + b) / 2.0;
    let now = (a.1, b.1);
    let grown = DiagramMsg::Scale {
        factor: apart(now) / apart(before),
        anchor: Diagram::fraction_at(middle(before), width),
    };
    Some((
        grown,
        DiagramMsg::Pan((middle(before) - middle(now)) / (width - MARGIN_LEFT - MARGIN_RIGHT).max(1.0)),
    ))
}
