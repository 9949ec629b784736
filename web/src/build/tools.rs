//! The Build page's buttons in the tool row, and its items in the shared menus.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::design::Category;

use super::kinds::category_of;
use super::model::{BuildMsg, can_edit};
use super::page::Page;
use super::placement::{DOMAINS_MENU, failure_domains};
use super::trace::Subject;
use super::verdict::request_to_trace;
use crate::faults::tool::Hit;
use crate::shell::menu::{item, menu_button, separator, with_key};
use crate::shell::model::{Drawer, Menu, ShellMsg};
use crate::widgets::dom::{El, fragment};
use crate::widgets::icons::icon;

/// Renders the buttons for the parts, a trace and the zones. A lesson has its trace beside the map's headline.
pub fn tool_buttons(page: &Page<'_>) -> Option<El> {
    let Page { ui, dispatch, .. } = page;
    if !ui.offers_search() {
        return None;
    }
    let add = page
        .button("btn rail-open", ShellMsg::ToggleDrawer(Drawer::Rail))
        .attr("aria-expanded", ui.is_drawer_open(Drawer::Rail))
        .child(icon("i-plus", ""))
        .child(raw_message("build-add-part"));
    let subject = request_to_trace(page).map_or(Subject::Slow, |(subject, _)| subject);
    let trace = page
        .button("btn", BuildMsg::Trace(subject))
        .child(icon("i-search", ""))
        .child(raw_message("build-trace"));
    let domains = (!failure_domains(page).is_empty()).then(|| {
        let button = menu_button(Menu::Screen(DOMAINS_MENU), ui, dispatch).class("btn");
        button.child(raw_message(DOMAINS_MENU)).child(icon("i-down", "i14"))
    });
    let has_map = !ui.shows_diagram();
    Some(fragment().child(can_edit(ui).then_some(add)).child(has_map.then_some(trace)).child(domains))
}

pub fn new_design_item(page: &Page<'_>) -> Option<El> {
    (can_edit(page.ui) && !page.editor.design().parts.is_empty())
        .then(|| item("i-service", raw_message("build-new")).emit_on_click(page.dispatch, BuildMsg::Clear))
}

/// Renders the item that opens the inspector, if `target` is a whole part.
pub fn part_items(page: &Page<'_>, target: &Hit) -> Option<El> {
    let Hit::Node(name) = target else { return None };
    let part = page.editor.design().part(name).filter(|_| page.ui.offers_details())?;
    let (icon_id, label_id) = match category_of(part) {
        _ if !can_edit(page.ui) => ("i-eye", "menu-look"),
        Category::Service => ("i-edit", "build-edit-steps"),
        _ => ("i-edit", "build-edit"),
    };
    let item =
        item(icon_id, raw_message(label_id)).emit_on_click(page.dispatch, BuildMsg::Inspect(name.clone()));
    Some(fragment().child(with_key(item, "Enter")).child(separator()))
}
