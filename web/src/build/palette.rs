//! The left panel of the Build page: the parts to add, the fault tools, and the traffic and network settings.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::design::Category;

use super::drag::draggable;
use super::edit::Edit;
use super::fields::Form;
use super::kinds::{KINDS, Kind, Offer, category_label, category_of, offers};
use super::model::{BuildMsg, PaletteTab};
use super::page::Page;
use super::placement::failure_domains;
use crate::shell::island::{IslandKind, IslandProps, island};
use crate::widgets::controls::roving_tabindex;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

pub fn palette(page: &Page<'_>) -> El {
    let current = page.editor.tab;
    let tabs = [
        (PaletteTab::Parts, raw_message("build-tab-parts")),
        (PaletteTab::Faults, raw_message("build-tab-faults")),
        (PaletteTab::Traffic, raw_message("build-tab-traffic")),
    ];
    let tab = |(tab, label): (PaletteTab, &'static str)| {
        page.button("", BuildMsg::SelectTab(tab))
            .attr("role", "tab")
            .attr("aria-selected", tab == current)
            .attr("tabindex", roving_tabindex(tab == current))
            .child(label)
    };
    let content = match current {
        PaletteTab::Parts => parts(page),
        PaletteTab::Faults => faults(page),
        PaletteTab::Traffic => traffic(page),
    };
    let label = tabs.iter().find(|(tab, _)| *tab == current).map(|(_, label)| *label);
    let list = el("div").class("tabs").attr("role", "tablist").attr("aria-label", raw_message("label-setup"));
    let panel =
        el("div").class("scroll build-palette").attr("role", "tabpanel").optional_attr("aria-label", label);
    fragment().child(list.children(tabs.map(tab))).child(panel.child(content))
}

fn parts(page: &Page<'_>) -> El {
    let add = |button: El, offer: &'static Offer| {
        let add = move |caller: Option<String>| BuildMsg::Edit(Edit::Add { offer, caller });
        draggable(button.attr("data-system", offer.system), page.dispatch, add(None), add)
    };
    let item = |kind: &Kind| {
        let choices: Vec<&'static Offer> = offers(kind.category).collect();
        let is_open = page.editor.open_category == Some(kind.category);
        let about = translate(&format!("build-about-{}", kind.category.id()), &[]);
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
    fragment().child(el("ul").children(KINDS.iter().map(item))).child(hint(raw_message("build-parts-hint")))
}

fn faults(page: &Page<'_>) -> El {
    failure_domains(page)
}

fn traffic(page: &Page<'_>) -> El {
    let users = page.editor.design().parts.iter().filter(|part| category_of(part) == Category::Users);
    let sections: Vec<El> = users
        .map(|part| {
            let form = Form { prefix: part.name.clone(), dispatch: page.dispatch };
            let heading = el("h2").child(part.label().to_owned());
            el("div").class("sec").child(heading).child(form.params(&designs().params(part), &part.params))
        })
        .collect();
    let (catalog, scenario) = (page.run.catalog.clone(), page.run.scenario.clone());
    let props =
        IslandProps { kind: IslandKind::NetworkPanel, catalog, scenario, dispatch: page.dispatch.clone() };
    fragment()
        .child(sections.is_empty().then(|| hint(raw_message("build-traffic-hint"))))
        .children(sections)
        .child(island(props))
}

fn hint(text: &'static str) -> El {
    el("p").class("hint").child(text)
}
