//! The figure's tabs, one for each pattern, and the menu of those that do not fit.

use netsplit_lab::i18n::text::{raw_message, translate_count};
use netsplit_lab::scenario::Catalogue;
use netsplit_lab::scenario::catalogue::PatternDecl;
use yew::prelude::*;

use super::WelcomeMsg;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::overlay::Menu;
use crate::session::menu::{MenuBody, item, menu_button};
use crate::session::navigation::welcome_scenarios::start_of;
use crate::ui::widgets::controls::roving_tabindex;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::setup::view::pattern_icon;

/// The number of tabs beside the menu. A phone has no menu, and scrolls through all of them.
const VISIBLE_TABS: usize = 5;
pub const SELECTED_TAB_ID: &str = "selected-pattern";

/// Returns whether the pattern at `index` is in the menu. The selected one always has a tab, in the last place.
fn is_in_menu(catalog: &Catalogue, ui: &Ui, index: usize) -> bool {
    let selected = catalog.patterns.iter().position(|pattern| pattern.id == ui.home_pattern);
    index >= VISIBLE_TABS - 1 && index != selected.unwrap_or(0).max(VISIBLE_TABS - 1)
}

pub fn pattern_bar(catalog: &Catalogue, ui: &Ui, dispatch: &Callback<Intent>) -> El {
    let patterns = &catalog.patterns;
    let tab = |(index, pattern): (usize, &PatternDecl)| {
        let is_selected = pattern.id == start_of(ui.home_pattern).pattern;
        el("button")
            .class(if is_in_menu(catalog, ui, index) { "btn in-menu" } else { "btn" })
            .attr("role", "tab")
            .optional_attr("id", is_selected.then_some(SELECTED_TAB_ID))
            .attr("aria-selected", is_selected)
            .attr("tabindex", roving_tabindex(is_selected))
            .attr("data-pattern", &pattern.id)
            .emit_on_click(dispatch, WelcomeMsg::OpenPattern(start_of(&pattern.id).pattern))
            .child(icon(pattern_icon(&pattern.id), ""))
            .child(&pattern.label)
    };
    let tabs = el("div").attr("role", "tablist").attr("aria-label", raw_message("gallery-pattern"));
    let more = menu_button(Menu::MorePatterns, ui, dispatch)
        .class("btn")
        .child(translate_count("home-more-patterns", patterns.len().saturating_sub(VISIBLE_TABS) as u64))
        .child(icon("i-down", "i16"));
    el("div").class("live-tabs").child(tabs.children(patterns.iter().enumerate().map(tab))).child(more)
}

/// Renders the menu of the patterns that have no tab.
pub fn more_patterns_menu(catalog: &Catalogue, ui: &Ui, dispatch: &Callback<Intent>) -> MenuBody {
    let entry = |(_, pattern): (usize, &PatternDecl)| {
        item(pattern_icon(&pattern.id), &pattern.label)
            .emit_on_click(dispatch, WelcomeMsg::OpenPattern(start_of(&pattern.id).pattern))
    };
    let patterns = catalog.patterns.iter().enumerate().filter(|(index, _)| is_in_menu(catalog, ui, *index));
    MenuBody::list(raw_message("gallery-pattern"), fragment().children(patterns.map(entry)))
}
