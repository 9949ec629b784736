//! Media queries, the theme, and reading and writing CSS properties.

use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement};

use super::{document, window};

/// A media query's answer.
pub fn media_matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// The theme: light or not; nothing where the system decides.
pub fn set_theme(light: Option<bool>) {
    let Some(root) = document().document_element() else { return };
    let _ = match light {
        Some(light) => root.set_attribute("data-theme", if light { "light" } else { "dark" }),
        None => root.remove_attribute("data-theme"),
    };
}

/// Reads a custom property of the root.
pub fn root_property(name: &str) -> String {
    let Some(root) = document().document_element() else { return String::new() };
    let style = window().get_computed_style(&root).ok().flatten();
    style.and_then(|style| style.get_property_value(name).ok()).unwrap_or_default()
}

/// Reads a colour. Where the system chooses the colours, a property holds only a colour's name: an element that wears
/// it says what it is.
pub fn resolve_color(name: &str) -> String {
    let value = root_property(name);
    let Some(root) = document().document_element() else { return value };
    if value.starts_with('#') || name.starts_with("--font") {
        return value;
    }
    set_style(&root, "background-color", &value);
    let worn = root_property("background-color");
    set_style(&root, "background-color", "");
    worn
}

/// Sets a property of an element's style (no inline style attribute: the page's policy forbids it).
pub fn set_style(element: &Element, name: &str, value: &str) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.style().set_property(name, value);
    }
}

/// Elements say in `data-css` what their style is to be ("left:12px;width:3px"); this does it.
pub fn apply_data_css(root: &Element) {
    let Ok(list) = root.query_selector_all("[data-css]") else { return };
    for at in 0..list.length() {
        let Some(element) = list.get(at).and_then(|node| node.dyn_into::<HtmlElement>().ok()) else {
            continue;
        };
        let wanted = element.get_attribute("data-css").unwrap_or_default();
        for part in wanted.split(';') {
            if let Some((name, value)) = part.split_once(':') {
                let _ = element.style().set_property(name, value);
            }
        }
    }
}
