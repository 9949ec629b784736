//! The left panel of the Build page: the parts to add.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_on_demand::part;

use super::drag::draggable;
use super::edit::Edit;
use super::kinds::{KINDS, Kind, Offer, category_label, offers};
use super::model::BuildMsg;
use super::page::Page;
use crate::session::intent::overlay::Drawer;
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts::once_loaded;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

pub fn palette(page: &Page<'_>) -> El {
    let close = page
        .button("btn sm sq rail-close", UiMsg::ToggleDrawer(Drawer::Closed))
        .attr("aria-label", raw_message("button-close"))
        .child(icon("i-x", ""));
    let heading = el("h2").child(raw_message("build-parts"));
    let hint = el("p").class("hint").child(raw_message("build-parts-hint"));
    let new_design = (!page.editor.design().parts.is_empty()).then(|| {
        page.button("btn line sm", BuildMsg::Clear)
            .child(icon("i-plus", "i16"))
            .child(raw_message("build-new"))
    });
    fragment().child(el("div").class("build-palette-head").child(heading).child(close)).child(
        el("div")
            .class("scroll build-palette")
            .child(once_loaded!(part::DESIGN_EDITOR, parts(page)))
            .child(hint)
            .child(new_design),
    )
}

fn parts(page: &Page<'_>) -> El {
    let add = |button: El, offer: &'static Offer| {
        let add = move |caller: Option<String>| BuildMsg::Edit(Edit::Add { offer, caller });
        draggable(button.attr("data-system", offer.system), page.dispatch, add(None), add)
    };
    let item = |kind: &Kind| {
        let choices: Vec<&'static Offer> = offers(kind.category).collect();
        let is_open = page.editor.open_category == Some(kind.category);
        let about = translate(&format!("build-about-{}", kind.category.id().replace('_', "-")), &[]);
        let button = match choices[..] {
            [only] => add(el("button").class("build-item"), only),
            _ => page
                .button("build-item", BuildMsg::ToggleCategory(kind.category))
                .attr("aria-expanded", is_open),
        };
        let button = button
            .child(icon(kind.icon, "i20"))
            .child(el("b").child(category_label(kind.category)))
            .child(el("small").child(about));
        let choice = |offer: &&'static Offer| {
            el("li").child(add(el("button"), offer).child(offer.label()).child(icon("i-plus", "i16")))
        };
        el("li")
            .class(if is_open { "open" } else { "" })
            .child(button)
            .child(is_open.then(|| el("ul").children(choices.iter().map(choice))))
    };
    el("ul").children(KINDS.iter().map(item))
}
