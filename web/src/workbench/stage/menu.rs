//! Opens the menu of a node, a box, a link or a message.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, MouseEvent};

use super::boxes;
use super::model::StageState;
use crate::session::context::Context;
use crate::session::intent::overlay::{Anchor, FaultPage, Menu, OpenMenu};
use crate::session::intent::selection::Hit;
use crate::ui::browser;

/// The room that a menu needs beside its target. With less on the right, it opens to the left (px).
const MENU_ROOM: f64 = 320.0;
/// How far a menu starts above its target, so that its first item is level with it (px).
const HEADING_HEIGHT: f64 = 48.0;
/// How far a menu stays from a point that was clicked. That clears a node, wherever it was hit (px).
const CLEARANCE: f64 = 44.0;

/// Returns whether the browser's own context menu should be suppressed for this event.
pub fn captures_context_menu(cx: &Context, event: &Event) -> bool {
    context_menu_target(cx, event).is_some()
}

/// Returns the event's target if it is the button of a node or a box, or a canvas, and the run is editable.
fn context_menu_target(cx: &Context, event: &Event) -> Option<Element> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let target = target.closest("[data-name],[data-box],canvas").ok()?;
    target.filter(|_| has_menus(cx))
}

fn has_menus(cx: &Context) -> bool {
    cx.ui.options.editable && !cx.run.is_recording()
}

/// Handles a `contextmenu` event like a click.
pub fn on_context_menu(stage: &mut StageState, cx: &mut Context, event: &Event) {
    let Some(mouse) = event.dyn_ref::<MouseEvent>() else { return };
    let Some(target) = context_menu_target(cx, event) else { return };
    stage.cancel_gesture();
    let box_index = target.get_attribute("data-box").and_then(|index| index.parse().ok());
    let named = target.get_attribute("data-name").map(Hit::Node);
    if let Some(hit) = named.or_else(|| boxes::box_by_index(&stage.renderer, box_index?)) {
        return open_at_button(cx, hit);
    }
    let (x, y) = (f64::from(mouse.client_x()), f64::from(mouse.client_y()));
    let rect = target.get_bounding_client_rect();
    if let Some(hit) = stage.hit_test(&cx.run, x - rect.left(), y - rect.top()) {
        open_at_point(cx, hit, x, y);
    }
}

/// Opens the menu beside the button that has just been activated.
pub fn open_at_button(cx: &mut Context, hit: Hit) {
    // Safari does not focus a button that is clicked.
    let button = ["button:focus", ":is(button,[data-node]):hover", ".main"]
        .into_iter()
        .find_map(|selector| browser::document().query_selector(selector).ok().flatten());
    let Some(rect) = button.map(|button| button.get_bounding_client_rect()) else { return };
    let half_width = (rect.width() / 2.0).min(MENU_ROOM / 2.0);
    open_beside(cx, hit, (rect.left() + half_width, rect.top() + rect.height() / 2.0), half_width + 8.0);
}

/// Opens the menu beside a point in the window.
pub fn open_at_point(cx: &mut Context, hit: Hit, x: f64, y: f64) {
    let clearance = if matches!(hit, Hit::Node(_)) { CLEARANCE } else { 8.0 };
    open_beside(cx, hit, (x, y), clearance);
}

/// Opens the menu. If the run cannot be changed, it opens the inspector instead.
fn open_beside(cx: &mut Context, hit: Hit, (x, y): (f64, f64), clearance: f64) {
    if !has_menus(cx) {
        return cx.ui.inspect(cx.run.selection_of(&hit).unwrap_or_default());
    }
    let opens_left = x + clearance + MENU_ROOM > browser::viewport_size().0;
    let x = if opens_left { x - clearance } else { x + clearance };
    let anchor = Anchor { x, y: y - HEADING_HEIGHT, opens_left, opens_up: false };
    cx.open_menu(OpenMenu::new(Menu::Faults(hit, FaultPage::First), anchor));
}
