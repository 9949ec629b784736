//! Media queries, the theme, and reading and writing CSS properties.

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement};

use super::{document, window};

pub fn media_matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Forces the light or the dark theme. `None` follows the operating system.
pub fn set_theme(light: Option<bool>) {
    let Some(root) = document().document_element() else { return };
    let _ = match light {
        Some(light) => root.set_attribute("data-theme", if light { "light" } else { "dark" }),
        None => root.remove_attribute("data-theme"),
    };
}

/// Returns the computed value of a CSS property on the root element.
pub fn root_property(name: &str) -> String {
    let Some(root) = document().document_element() else { return String::new() };
    let style = window().get_computed_style(&root).ok().flatten();
    style.and_then(|style| style.get_property_value(name).ok()).unwrap_or_default()
}

/// Returns the color in a CSS custom property. Font properties are returned unchanged.
///
/// In forced-colors mode, the property holds a keyword such as `Canvas`. To resolve it, this briefly applies
/// it to the root element and reads the computed color.
pub fn resolve_color(name: &str) -> String {
    let value = root_property(name);
    let Some(root) = document().document_element() else { return value };
    if value.starts_with('#') || name.starts_with("--font") {
        return value;
    }
    set_style(&root, "background-color", &value);
    let resolved = root_property("background-color");
    set_style(&root, "background-color", "");
    resolved
}

/// Sets a style property through the CSSOM, because the content security policy forbids `style` attributes.
pub fn set_style(element: &Element, name: &str, value: &str) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.style().set_property(name, value);
    }
}

/// Applies the `data-css` attribute of every element under `root`. Views use it in place of `style`, as in
/// `data-css="left:12px;width:3px"`. A property keeps its value if the attribute no longer lists it.
pub fn apply_data_css(root: &Element) {
    let Ok(elements) = root.query_selector_all("[data-css]") else { return };
    for index in 0..elements.length() {
        let Some(element) = elements.get(index).and_then(|node| node.dyn_into::<HtmlElement>().ok()) else {
            continue;
        };
        let css = element.get_attribute("data-css").unwrap_or_default();
        for declaration in css.split(';') {
            if let Some((name, value)) = declaration.split_once(':') {
                let _ = element.style().set_property(name, value);
            }
        }
    }
}

/// Adds a style sheet after all others. It is constructed, because the content security policy forbids `<style>`.
pub fn add_style_sheet(css: &str) {
    let add = || {
        let class: Function = Reflect::get(&window(), &"CSSStyleSheet".into())?.unchecked_into();
        let sheet = Reflect::construct(&class, &Array::new())?;
        Reflect::get(&sheet, &"replaceSync".into())?
            .unchecked_into::<Function>()
            .call1(&sheet, &css.into())?;
        Reflect::get(&document(), &"adoptedStyleSheets".into())
            .map(|all| all.unchecked_into::<Array>().push(&sheet))
    };
    if add().is_err() {
        // Safari cannot construct one before version 16.4.
        let (Ok(style), Some(body)) = (document().create_element("style"), document().body()) else { return };
        style.set_text_content(Some(css));
        let _ = body.append_child(&style);
    }
}
