//! Keyboard navigation for pages of cards: `/` focuses the search field, and arrow keys move between cards.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::entry::SEARCH_FIELD_SELECTOR;
use crate::ui::browser;

/// Handles a key press on a page whose cards match `card_selector`.
pub fn on_list_key(event: &KeyboardEvent, card_selector: &str) {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let Some(target) = event.target_dyn_into::<Element>() else { return };
    let is_typing = matches!(target.tag_name().as_str(), "INPUT" | "SELECT");
    let focus_moved = match event.key().as_str() {
        "/" if !is_typing => browser::focus(SEARCH_FIELD_SELECTOR),
        "ArrowDown" if target.matches(SEARCH_FIELD_SELECTOR).unwrap_or(false) => {
            browser::focus(card_selector)
        }
        key if target.matches(card_selector).unwrap_or(false) => move_focus(&target, key, card_selector),
        _ => false,
    };
    if focus_moved {
        event.prevent_default();
    }
}

/// Moves the focus from one card in the direction of `key`, and returns whether it moved. Moving up from the
/// first row focuses the search field.
fn move_focus(from: &Element, key: &str, card_selector: &str) -> bool {
    let Ok(nodes) = browser::document().query_selector_all(card_selector) else { return false };
    let cards: Vec<HtmlElement> =
        (0..nodes.length()).filter_map(|index| nodes.get(index)?.dyn_into().ok()).collect();
    let Some(current) = cards.iter().position(|card| from.is_same_node(Some(card))) else { return false };
    let next = match key {
        "ArrowRight" => Some(current + 1),
        "ArrowLeft" => current.checked_sub(1),
        "ArrowDown" => card_in_adjacent_row(&cards, from, Direction::Down),
        "ArrowUp" => match card_in_adjacent_row(&cards, from, Direction::Up) {
            None => return browser::focus(SEARCH_FIELD_SELECTOR),
            above => above,
        },
        "Home" => Some(0),
        "End" => cards.len().checked_sub(1),
        _ => None,
    };
    next.and_then(|index| cards.get(index)).is_some_and(|card| card.focus().is_ok())
}

#[derive(Clone, Copy)]
enum Direction {
    Up,
    Down,
}

/// Returns the index of the card in the nearest row above or below `from` that is horizontally closest to it.
fn card_in_adjacent_row(cards: &[HtmlElement], from: &Element, direction: Direction) -> Option<usize> {
    let origin = from.get_bounding_client_rect();
    let origin_center = origin.x() + origin.width() / 2.0;
    let candidates = cards.iter().enumerate().filter_map(|(index, card)| {
        let rect = card.get_bounding_client_rect();
        let vertical = match direction {
            Direction::Up => origin.y() - rect.y(),
            Direction::Down => rect.y() - origin.y(),
        };
        let horizontal = (rect.x() + rect.width() / 2.0 - origin_center).abs();
        // The horizontal distance is scaled down so that it only breaks ties within a row.
        let distance = vertical + horizontal / 10_000.0;
        (vertical > origin.height() / 2.0).then_some((distance, index))
    });
    candidates.min_by(|(a, _), (b, _)| a.total_cmp(b)).map(|(_, index)| index)
}
