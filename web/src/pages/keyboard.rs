//! The keyboard in a list of things to open: `/` goes to the search, arrows walk.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::browser;

/// The search field of a page.
pub const SEARCH_FIELD_SELECTOR: &str = ".pagefind";

/// Hears the keys of a page; `list` finds what arrows walk along.
pub fn on_list_key(event: &KeyboardEvent, list: &str) {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let Some(target) = event.target_dyn_into::<Element>() else { return };
    let typing = matches!(target.tag_name().as_str(), "INPUT" | "SELECT");
    let moved = match event.key().as_str() {
        "/" if !typing => browser::focus(SEARCH_FIELD_SELECTOR),
        "ArrowDown" if target.matches(SEARCH_FIELD_SELECTOR).unwrap_or(false) => browser::focus(list),
        key if target.matches(list).unwrap_or(false) => walk(&target, key, list),
        _ => false,
    };
    if moved {
        event.prevent_default();
    }
}

/// To the next thing in this direction; up from the first row leads to the search.
fn walk(from: &Element, key: &str, list: &str) -> bool {
    let Ok(found) = browser::document().query_selector_all(list) else { return false };
    let all: Vec<HtmlElement> = (0..found.length()).filter_map(|at| found.get(at)?.dyn_into().ok()).collect();
    let Some(here) = all.iter().position(|one| from.is_same_node(Some(one))) else { return false };
    let middle = |element: &Element| {
        let area = element.get_bounding_client_rect();
        (area.x() + area.width() / 2.0, area.y(), area.height())
    };
    let (x, y, tall) = middle(from);
    // In the nearest row of that side, what lies closest to straight ahead.
    let row = |down: bool| {
        let ahead = all.iter().enumerate().filter_map(|(at, one)| {
            let (other, top, _) = middle(one);
            let far = if down { top - y } else { y - top };
            (far > tall / 2.0).then_some((far + (other - x).abs() / 10_000.0, at))
        });
        ahead.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, at)| at)
    };
    let next = match key {
        "ArrowRight" => Some(here + 1),
        "ArrowLeft" => here.checked_sub(1),
        "ArrowDown" => row(true),
        "ArrowUp" => match row(false) {
            None => return browser::focus(SEARCH_FIELD_SELECTOR),
            up => up,
        },
        "Home" => Some(0),
        "End" => all.len().checked_sub(1),
        _ => None,
    };
    next.and_then(|at| all.get(at)).is_some_and(|next| next.focus().is_ok())
}
