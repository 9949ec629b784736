//! The Build page's buttons in the tool row, and its items in the shared menus.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::catalogue::ParamDecl;
use netsplit_lab::scenario::design::{Category, Part};
use netsplit_on_demand::part;

use super::fields::Form;
use super::kinds::category_of;
use super::model::{BuildMsg, can_edit};
use super::objectives::objective_chips;
use super::page::Page;
use super::placement::{DOMAINS_MENU, failure_domains};
use super::trace::Subject;
use super::verdict::request_to_trace;
use crate::session::intent::overlay::{Drawer, Menu};
use crate::session::intent::selection::Hit;
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts::once_loaded;
use crate::session::menu::{item, menu_button, separator, with_key};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The message id of the title of the form that sets the users' rates.
pub const LOAD_FORM: &str = "build-load-chip";

/// Returns each part that stands for users, with the declaration of its rate. The default is its current value.
fn user_rates<'a>(page: &Page<'a>) -> impl Iterator<Item = (&'a Part, ParamDecl)> {
    let users = page.editor.design().parts.iter().filter(|part| category_of(part) == Category::Users);
    users.filter_map(|part| {
        let mut decl =
            designs().find(&part.system)?.algorithm.params.iter().find(|decl| decl.id == "rate")?.clone();
        decl.default = part.params.get("rate").cloned().unwrap_or(decl.default);
        Some((part, decl))
    })
}

/// Renders the load and the objectives.
pub fn chips(page: &Page<'_>) -> El {
    let objectives = once_loaded!(part::DESIGN_EDITOR, objective_chips(page.run, page.ui, page.dispatch));
    fragment().child(load_chip(page)).child(objectives.flatten())
}

/// Renders the chip with the total rate of all users.
fn load_chip(page: &Page<'_>) -> Option<El> {
    let rate = user_rates(page).filter_map(|(_, decl)| decl.default.as_f64()).reduce(|a, b| a + b)?;
    let rate = if rate < 100.0 { format::number(rate) } else { format::count(rate.round() as u64) };
    let id = if rate == "1" { "build-load-one" } else { "build-load-rate" };
    let chip = menu_button(Menu::ScreenForm(LOAD_FORM), page.ui, page.dispatch)
        .class("setting-chip brief build-load-chip")
        .child(el("span").child(raw_message(LOAD_FORM)))
        .child(" ")
        .child(el("b").child(translate(id, &[("rate", rate)])));
    Some(chip.child(icon("i-down", "i14")))
}

/// Renders a field for the rate of each part that stands for users.
pub fn load_form(page: &Page<'_>) -> El {
    fragment().child(once_loaded!(part::DESIGN_EDITOR, rate_fields(page)))
}

fn rate_fields(page: &Page<'_>) -> El {
    let field = |(part, mut decl): (&Part, ParamDecl)| {
        part.label().clone_into(&mut decl.label);
        Form::of_part(part, page.dispatch).param(&decl, &decl.default)
    };
    el("div")
        .class("menu-form")
        .children(user_rates(page).map(field))
        .child(el("p").class("hint").child(raw_message("build-load-hint")))
}

/// Renders the load, the objectives, and the buttons for the parts, a trace and the zones.
/// A lesson has its trace beside the map's headline.
pub fn tool_buttons(page: &Page<'_>) -> Option<El> {
    let Page { ui, dispatch, .. } = page;
    if !ui.offers_search() {
        return None;
    }
    let add = page
        .button("btn rail-open", UiMsg::ToggleDrawer(Drawer::Rail))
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
    Some(
        fragment()
            .child(can_edit(ui).then(|| chips(page).child(add)))
            .child(can_edit(ui).then(|| (page.links.import_button)("btn", ui, dispatch)).flatten())
            .child(has_map.then_some(trace))
            .child(domains),
    )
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
