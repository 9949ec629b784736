//! The panels around the stage. Each is shown the rooms that it reads, and sends deeds to them; the component lays them out
//! (`crate::app::page`).

mod amounts;
mod branches;
mod breaks;
pub mod charts;
pub mod compare;
pub mod controls;
pub mod dialogs;
pub mod dom;
pub mod embed;
pub mod events;
pub mod faults;
pub mod first;
pub mod icons;
pub mod inspector;
pub mod island;
pub mod language;
pub mod lesson;
pub mod menu;
pub mod operator;
mod plot;
pub mod rail;
mod readout;
pub mod share;
pub mod sheet;
pub mod side;
pub mod spacetime;
pub mod split;
pub mod stage;
#[cfg(test)]
mod still;
pub mod story;
pub mod strip;
pub mod term;
pub mod timeline;
pub mod top;
pub mod transport;
pub mod verdict;
mod violations;

use netsplit_lab::text::plain;
use yew::prelude::*;

use crate::app::Msg;
use crate::model::run::Run;
use crate::model::ui::{Drawer, PageDeed, Tab, Ui};
use dom::{El, el, fragment};
use icons::icon;

/// Where the right panel is in sight.
const SIDE: &str = "(min-width:1180px)";

/// What the scenario is about, until somebody has read it: at the head of the right panel or, where that is not in sight,
/// above the stage. It covers nothing of what it tells of.
pub fn notes(run: &Run, ui: &Ui, on: &Callback<Msg>, panel: bool) -> Option<El> {
    let words = run.scenario.notes.as_str();
    if !ui.notes || words.is_empty() || ui.full || ui.sheet.is_some() {
        return None;
    }
    // The inspector has it as well.
    if panel != crate::browser::matches(SIDE) || panel && ui.tab == Tab::Inspector {
        return None;
    }
    let close = el("button")
        .class("btn sm sq")
        .set("aria-label", plain("notes-close"))
        .sends(on, PageDeed::NotesGone)
        .with(icon("i-x", "i16"));
    // On a phone it is scrolled.
    let words = el("p").maybe("tabindex", (!panel).then_some("0")).with(words.to_owned());
    Some(
        el("div")
            .class("about-run")
            .set("role", "note")
            .set("aria-label", plain("notes-name"))
            .with(words)
            .with(close),
    )
}

/// The line at the lower edge.
pub fn toast(ui: &Ui, on: &Callback<Msg>) -> El {
    let Some(toast) = &ui.toast else { return fragment() };
    let button = if toast.undo {
        el("button").class("btn sm").sends(on, PageDeed::Undo).with(plain("button-undo"))
    } else {
        el("button")
            .class("btn sm sq")
            .set("aria-label", plain("button-close"))
            .sends(on, PageDeed::ToastGone)
            .with(icon("i-x", "i16"))
    };
    el("div").class("toast").set("role", "status").with(el("span").with(&toast.text)).with(button)
}

/// The bar at the bottom of a phone.
pub fn phone_nav(ui: &Ui, on: &Callback<Msg>) -> El {
    let (drawer, tab) = (ui.drawer, ui.tab);
    let analysis = drawer == Drawer::Analysis;
    let pick = |tab: Tab| {
        let on = on.clone();
        let turn = !analysis || ui.tab == tab;
        Callback::from(move |_: MouseEvent| {
            on.emit(PageDeed::Tab(tab).into());
            if turn {
                on.emit(PageDeed::Drawer(Drawer::Analysis).into());
            }
        })
    };
    let entry = |name: &'static str, id: &'static str, pressed: bool| {
        el("button").set("aria-pressed", pressed).with(icon(id, "i22")).with(plain(name))
    };
    el("nav")
        .class("mnav")
        .set("aria-label", plain("nav-name"))
        .with(
            entry("label-stage", "i-elect", drawer == Drawer::Closed)
                .sends(on, PageDeed::Drawer(Drawer::Closed)),
        )
        .with(
            entry("label-setup", "i-sliders", drawer == Drawer::Setup)
                .sends(on, PageDeed::Drawer(Drawer::Setup)),
        )
        .with(entry("label-metrics", "i-chart", analysis && tab == Tab::Metrics).on_click(pick(Tab::Metrics)))
        .with(entry("label-events", "i-list", analysis && tab == Tab::Events).on_click(pick(Tab::Events)))
}
