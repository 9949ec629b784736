//! The bar above an embed.

use netsplit_lab::text::plain;
use yew::prelude::*;

use super::dom::{El, el};
use super::icons::icon;
use super::top;
use crate::app::Msg;
use crate::model::run::Run;
use crate::model::ui::{Drawer, PageDeed, Ui};

/// The bar above an embed.
pub fn head(run: &Run, ui: &Ui, on: &Callback<Msg>) -> El {
    let toggle = |drawer: Drawer, id: &str, name: &'static str| {
        el("button")
            .class("btn sm")
            .set("aria-label", name)
            .set("aria-expanded", ui.lies(drawer))
            .sends(on, PageDeed::Drawer(drawer))
            .with(icon(id, "i16"))
            .with(el("span").class("word").with(name))
    };
    let panel = ui.wishes.panel.map(|_| toggle(Drawer::Analysis, "i-chart", plain("label-analysis")));
    let faults = ui.wishes.editable.then(|| toggle(Drawer::Faults, "i-partition", plain("label-faults")));
    let ask = || {
        let on = on.clone();
        Callback::from(move |_: PointerEvent| on.emit(PageDeed::Away.into()))
    };
    let focus = {
        let on = on.clone();
        Callback::from(move |_: FocusEvent| on.emit(PageDeed::Away.into()))
    };
    let away = el("a")
        .class("btn sm away")
        .set("href", "./")
        .set("target", "_blank")
        .set("rel", "noopener")
        .sends(on, PageDeed::Away)
        .on_focus(focus)
        .on_pointer(ask(), Callback::noop(), Callback::noop())
        .with(plain("embed-open"))
        .with(icon("i-ext", "i16"));
    let (title, _) = top::names(run);
    el("header")
        .class("top")
        .with(el("h1").set("title", &title).with(title))
        .with(panel)
        .with(faults)
        .with(away)
}
