//! Buttons that can also be dragged onto the map: the palette's parts, and the ports of the cards.
//!
//! A drag bypasses the virtual DOM. Its only trace on screen is a line from the button to the pointer.

use web_sys::Element;
use yew::prelude::*;

use super::model::BuildMsg;
use crate::session::intent::Intent;
use crate::ui::browser;
use crate::ui::widgets::dom::El;

/// Makes `button` dispatch `on_click` when it is activated, and the result of `on_drop` when it is released over
/// the map. `on_drop` receives the name of the part under the pointer, if there is one.
pub fn draggable(
    button: El,
    dispatch: &Callback<Intent>,
    on_click: BuildMsg,
    on_drop: impl Fn(Option<String>) -> BuildMsg + 'static,
) -> El {
    let down = Callback::from(|event: PointerEvent| {
        if let Some(source) = source_of(&event) {
            let _ = source.set_pointer_capture(event.pointer_id());
        }
    });
    let moved = Callback::from(|event: PointerEvent| {
        let source = source_of(&event).filter(|source| source.has_pointer_capture(event.pointer_id()));
        draw_line(source.filter(|_| has_left_source(&event)).as_ref(), &event);
    });
    let (drop_dispatch, click_dispatch) = (dispatch.clone(), dispatch.clone());
    let up = Callback::from(move |event: PointerEvent| {
        draw_line(None, &event);
        let is_drop = event.type_() == "pointerup" && has_left_source(&event);
        let is_on_map = |target: &Element| is_drop && browser::is_inside(target, ".build-map");
        if let Some(target) = element_under(&event).filter(is_on_map) {
            let card = target.closest("[data-part]").ok().flatten();
            drop_dispatch.emit(on_drop(card.and_then(|card| card.get_attribute("data-part"))).into());
        }
    });
    let click = Callback::from(move |event: MouseEvent| {
        // A mouse drag ends with a click on the button too. A click from the keyboard has no position.
        if event.detail() == 0 || !has_left_source(&event) {
            click_dispatch.emit(on_click.clone().into());
        }
    });
    button.attr("data-drag", "").on_pointer(down, moved, up).on_click(click)
}

fn source_of(event: &MouseEvent) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest("[data-drag]").ok()?
}

fn element_under(event: &MouseEvent) -> Option<Element> {
    browser::document().element_from_point(event.client_x() as f32, event.client_y() as f32)
}

/// Returns whether the pointer is clearly outside the button. A tap may land a little beside it.
fn has_left_source(event: &MouseEvent) -> bool {
    const SLACK: f64 = 12.0;
    source_of(event).is_some_and(|source| {
        let bounds = source.get_bounding_client_rect();
        let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
        x < bounds.left() - SLACK
            || x > bounds.right() + SLACK
            || y < bounds.top() - SLACK
            || y > bounds.bottom() + SLACK
    })
}

/// Draws the line from `source` to the pointer, or hides it.
fn draw_line(source: Option<&Element>, event: &MouseEvent) {
    let Ok(Some(line)) = browser::document().query_selector(".build-drag path") else { return };
    let path = source.map(|source| {
        let bounds = source.get_bounding_client_rect();
        let (x, y) =
            (bounds.right() - bounds.height().min(bounds.width()) / 2.0, bounds.y() + bounds.height() / 2.0);
        format!("M{x:.0} {y:.0}L{} {}", event.client_x(), event.client_y())
    });
    let _ = line.set_attribute("d", &path.unwrap_or_default());
}
