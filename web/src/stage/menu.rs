//! Opens the context menu of a node, box, link or message, on a right click, a long press or the menu key.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, MouseEvent};

use super::boxes;
use super::model::StageState;
use crate::browser;
use crate::context::Context;
use crate::faults::tool::Hit;
use crate::surfaces::Surfaces;

/// Returns whether the browser's own context menu should be suppressed for this event.
pub fn captures_context_menu(cx: &Context, event: &Event) -> bool {
    context_menu_target(cx, event).is_some()
}

/// Returns the event's target if it is the button of a node or a box, or a canvas, and the run is editable.
fn context_menu_target(cx: &Context, event: &Event) -> Option<Element> {
    let target: Element = event.target()?.dyn_into().ok()?;
    // Only the nodes' buttons have a `data-name`, which is the name of the node.
    let is_on_stage = target.has_attribute("data-name")
        || target.has_attribute("data-box")
        || target.tag_name() == "CANVAS";
    (is_on_stage && cx.ui.options.editable).then_some(target)
}

/// Handles a `contextmenu` event.
pub fn on_context_menu(stage: &mut StageState, cx: &mut Context, event: &Event) {
    let Some(mouse) = event.dyn_ref::<MouseEvent>() else { return };
    let Some(target) = context_menu_target(cx, event) else { return };
    let rect = target.get_bounding_client_rect();
    stage.cancel_gesture();
    if let Some(name) = target.get_attribute("data-name") {
        open_menu_at_button(stage, cx, Some(Hit::Node(name)), &target);
    } else if let Some(index) = target.get_attribute("data-box").and_then(|index| index.parse().ok()) {
        open_menu_at_button(stage, cx, boxes::box_by_index(&stage.renderer, index), &target);
    } else {
        let (x, y) = (f64::from(mouse.client_x()), f64::from(mouse.client_y()));
        let hit = stage.hit_test(&cx.run, x - rect.left(), y - rect.top());
        open_context_menu(stage, cx, hit, x, y);
    }
}

/// Opens the menu at the center of a button, for a request from the keyboard.
pub fn open_menu_at_button(stage: &mut StageState, cx: &mut Context, hit: Option<Hit>, button: &Element) {
    let rect = button.get_bounding_client_rect();
    open_context_menu(stage, cx, hit, rect.x() + rect.width() / 2.0, rect.y() + rect.height() / 2.0);
}

/// Handles the long-press timer, and returns whether that left a menu open.
pub fn on_long_press(stage: &mut StageState, surfaces: &Surfaces, cx: &mut Context) -> bool {
    let Some((x, y)) = stage.take_long_press() else { return false };
    let rect = surfaces.stage_canvas().map(|canvas| canvas.get_bounding_client_rect());
    let (left, top) = rect.map_or((0.0, 0.0), |rect| (rect.left(), rect.top()));
    open_context_menu(stage, cx, stage.hit_test(&cx.run, x, y), x + left, y + top);
    stage.menu.is_some()
}

/// Opens and focuses the menu for `hit`, if any, at a point in viewport coordinates.
fn open_context_menu(stage: &mut StageState, cx: &mut Context, hit: Option<Hit>, x: f64, y: f64) {
    let Some(hit) = hit else { return };
    cx.focus.opener = browser::document().active_element();
    cx.focus.pending_selector = Some(".menu button");
    stage.open_menu(hit, x, y);
}
