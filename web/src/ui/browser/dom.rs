//! Queries on the document, keyboard focus and fullscreen.

use netsplit_lab::stage::bidi::isolate;
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};

use super::document;

/// The attribute that marks a text field with uncommitted input.
pub const TYPING_ATTRIBUTE: &str = "data-typing";

/// The id of the polite ARIA live region in `index.html`.
const LIVE_REGION_ID: &str = "said";

/// Returns the uncommitted text of the field with this id, if it has the focus.
pub fn draft_text(id: &str) -> Option<String> {
    let field: web_sys::HtmlInputElement = document().active_element()?.dyn_into().ok()?;
    let is_draft =
        field.has_attribute(TYPING_ATTRIBUTE) && field.get_attribute("data-field").as_deref() == Some(id);
    is_draft.then(|| field.value())
}

/// Announces a message to screen readers through the polite live region.
pub fn announce(message: &str) {
    if let Some(region) = document().get_element_by_id(LIVE_REGION_ID) {
        region.set_text_content(Some(message));
    }
}

pub fn element_exists(selector: &str) -> bool {
    document().query_selector(selector).ok().flatten().is_some()
}

/// Returns whether this is a run that was saved as one HTML file.
pub fn is_one_file() -> bool {
    // Native tests have no document.
    cfg!(target_arch = "wasm32")
        && document().document_element().is_some_and(|root| root.has_attribute("data-onefile"))
}

/// Sets the title of the browser tab.
pub fn set_title(title: &str) {
    let name = "netsplit";
    let title = isolate(title);
    document().set_title(&if title.is_empty() { name.to_owned() } else { format!("{title} · {name}") });
}

pub fn document_language() -> String {
    let root = document().document_element();
    root.and_then(|root| root.get_attribute("lang")).unwrap_or_default()
}

pub fn set_document_language(code: &str) {
    // Setting the attribute triggers a full style recalculation, even if the value is unchanged.
    if let Some(root) = document().document_element()
        && document_language() != code
    {
        let _ = root.set_attribute("lang", code);
    }
}

/// Focuses the first element that matches `selector`. Returns whether that succeeded.
pub fn focus(selector: &str) -> bool {
    let element = document().query_selector(selector).ok().flatten();
    element.is_some_and(|element| element.unchecked_into::<HtmlElement>().focus().is_ok())
}

/// Returns the focused element, or `None` if the focus is on the body.
pub fn focused_element() -> Option<Element> {
    document().active_element().filter(|element| element.tag_name() != "BODY")
}

/// Scrolls the element with this id into view.
pub fn scroll_into_view(id: &str) {
    scroll_all_into_view(&format!("[id='{id}']"));
}

/// Does the same for each element that matches `selector`, in order.
pub fn scroll_all_into_view(selector: &str) {
    let Ok(list) = document().query_selector_all(selector) else { return };
    for element in (0..list.length()).filter_map(|index| list.get(index)?.dyn_into::<Element>().ok()) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Returns whether `element` or one of its ancestors matches `selector`.
pub fn is_inside(element: &Element, selector: &str) -> bool {
    element.closest(selector).ok().flatten().is_some()
}

/// Returns the viewport's width and height in CSS pixels.
pub fn viewport_size() -> (f64, f64) {
    let root = document().document_element();
    root.as_ref().map_or((0.0, 0.0), client_size)
}

/// Returns an element's inner width and height in CSS pixels.
pub fn client_size(element: &Element) -> (f64, f64) {
    (f64::from(element.client_width()), f64::from(element.client_height()))
}

/// Returns whether the window is as narrow as a phone's. The style sheets have the same limit.
pub fn is_phone() -> bool {
    super::media_matches("(max-width:599px)")
}

/// Returns whether the window is so low that the page scrolls, as `low-window.css` defines it.
pub fn is_low_window() -> bool {
    super::media_matches("(max-height:519px)") && !element_exists(".app.embed")
}

/// Enters or leaves fullscreen. Does nothing if the browser refuses.
pub fn set_fullscreen(fullscreen: bool) {
    let document = document();
    if fullscreen && let Some(root) = document.document_element() {
        let _ = root.request_fullscreen();
    } else if is_fullscreen() {
        document.exit_fullscreen();
    }
}

pub fn is_fullscreen() -> bool {
    document().fullscreen_element().is_some()
}
