//! Queries on the document, keyboard focus and fullscreen.

use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};

use super::document;

/// Marks a field that somebody is typing into.
pub const TYPING_ATTRIBUTE: &str = "data-typing";

/// What somebody is typing into the field of this id.
pub fn draft_text(id: &str) -> Option<String> {
    let field: web_sys::HtmlInputElement = document().active_element()?.dyn_into().ok()?;
    let is =
        field.has_attribute(TYPING_ATTRIBUTE) && field.get_attribute("data-field").as_deref() == Some(id);
    is.then(|| field.value())
}

/// Says something once to whoever does not see it, when there is time.
pub fn announce(words: &str) {
    if let Some(region) = document().get_element_by_id("said") {
        region.set_text_content(Some(words));
    }
}

/// How much of an element's lower end another one lies over (px).
pub fn bottom_overlap(by: &str, what: &str) -> f64 {
    let rect = |which: &str| {
        let found = document().query_selector(which).ok().flatten()?;
        Some(found.get_bounding_client_rect()).filter(|rect| rect.height() > 0.0)
    };
    let lies = rect(by).zip(rect(what)).map_or(0.0, |(by, what)| what.bottom() - by.top());
    lies.max(0.0)
}

/// Whether the page has such an element.
pub fn element_exists(selector: &str) -> bool {
    document().query_selector(selector).ok().flatten().is_some()
}

/// What the browser's tab says.
pub fn set_title(title: &str) {
    let name = "netsplit";
    document().set_title(&if title.is_empty() { name.to_owned() } else { format!("{title} · {name}") });
}

/// The code of the language that was chosen for the page.
pub fn document_language() -> String {
    let root = document().document_element();
    root.and_then(|root| root.get_attribute("lang")).unwrap_or_default()
}

/// Says in which language the page is.
pub fn set_document_language(code: &str) {
    // Even the same value makes the browser compute all styles again.
    if let Some(root) = document().document_element().filter(|_| document_language() != code) {
        let _ = root.set_attribute("lang", code);
    }
}

/// Gives the focus to the first element that a selector finds.
pub fn focus(selector: &str) -> bool {
    let found = document().query_selector(selector).ok().flatten();
    found.is_some_and(|found| found.unchecked_into::<HtmlElement>().focus().is_ok())
}

/// What has the focus; nothing where that is the page as a whole.
pub fn focused_element() -> Option<Element> {
    document().active_element().filter(|element| element.tag_name() != "BODY")
}

/// Scrolls the element with this id to where it is seen.
pub fn scroll_into_view(id: &str) {
    if let Some(element) = document().get_element_by_id(id) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Whether an element is such a one or lies in one.
pub fn is_inside(element: &Element, selector: &str) -> bool {
    element.closest(selector).ok().flatten().is_some()
}

/// Width and height of what is seen of the page (px).
pub fn viewport_size() -> (f64, f64) {
    let root = document().document_element();
    root.as_ref().map_or((0.0, 0.0), client_size)
}

/// A size in CSS pixels.
pub fn client_size(element: &Element) -> (f64, f64) {
    (f64::from(element.client_width()), f64::from(element.client_height()))
}

/// Takes the whole screen, or gives it back; where that is not allowed, nothing happens.
pub fn set_fullscreen(full: bool) {
    let document = document();
    match document.document_element().filter(|_| full) {
        Some(root) => drop(root.request_fullscreen()),
        None if is_fullscreen() => document.exit_fullscreen(),
        None => {}
    }
}

/// Whether the page has the whole screen.
pub fn is_fullscreen() -> bool {
    document().fullscreen_element().is_some()
}
