//! Dialogs: share, help, a broken link; and the pages of their own, which take their place.

use netsplit_lab::text::{label, plain};
use yew::prelude::*;

use super::dom::{El, el, fragment};
use super::faults;
use super::icons::icon;
use super::island::{self, What};
use super::top;
use crate::app::Msg;
use crate::model::opening::BadLink;
use crate::model::run::Run;
use crate::model::ui::{Dialog, PageDeed, Ui};
use crate::pages;

/// The open dialog; `props` makes what an island is given.
pub fn dialog(run: &Run, ui: &Ui, on: &Callback<Msg>, props: &dyn Fn(What) -> island::Props) -> El {
    let Some(open) = &ui.dialog else { return fragment() };
    let away = {
        let on = on.clone();
        Callback::from(move |event: MouseEvent| {
            let target: Option<web_sys::Element> = event.target_dyn_into();
            if target.is_some_and(|target| target.class_list().contains("scrim")) {
                on.emit(PageDeed::Dialog(None).into());
            }
        })
    };
    let focus = |button: El| island::island(props(What::Focus(button.done())));
    let (class, role, title, body) = match open {
        Dialog::Share(offer) => {
            let tabs = island::island(props(What::Share(offer.clone())));
            ("dlg wide sharing", "dialog", plain("dialog-share"), fragment().with(tabs))
        }
        Dialog::Help => ("dlg mid", "dialog", plain("dialog-help"), help()),
        Dialog::Fidelity => {
            let system = &run.scenario.system;
            let folder =
                netsplit_lab::declared::folder(&system.pattern, &system.algorithm).unwrap_or_default();
            ("dlg mid", "dialog", plain("fidelity-title"), fragment().with(pages::about_model(folder)))
        }
        Dialog::Faults => {
            // Who may yet be added has nothing that could break.
            let there = run.frame.nodes.iter().filter(|node| node.status != "absent");
            let nodes = there.map(|node| node.name.clone()).collect();
            let flying = run.frame.messages.iter().filter(|m| !m.lost && !m.id.is_empty());
            let messages = flying.take(60).map(|m| m.id.clone()).collect();
            let list = island::island(props(What::Faults(faults::Offer { nodes, messages })));
            ("dlg mid", "dialog", plain("dialog-faults"), fragment().with(list))
        }
        Dialog::BadLink(bad) => ("dlg msg mid", "alertdialog", "", bad_link(run, on, bad, focus)),
        Dialog::Page(place) => return fragment().with(pages::page(place, on)),
    };
    let head = || {
        let close = el("button")
            .class("btn sq")
            .set("aria-label", plain("button-close"))
            .sends(on, PageDeed::Dialog(None))
            .with(icon("i-x", ""));
        el("header").with(el("h2").set("id", "dialog-title").with(title)).with(focus(close))
    };
    let section = el("section")
        .class(class)
        .set("role", role)
        .set("aria-modal", true)
        .set("aria-labelledby", "dialog-title")
        .with((!title.is_empty()).then(head))
        .with(body);
    el("div").class("scrim").on_click(away).with(section)
}

/// Keys, as signs or by the ids of their names, and the ids of what they do.
const KEYS: [(&str, &str); 33] = [
    ("key-space", "help-play"),
    ("key-undo", "button-undo"),
    ("key-redo", "button-redo"),
    ("+ − 0", "help-zoom"),
    ("key-move", "help-move"),
    ("key-menu", "help-menu"),
    ("← →", "help-step"),
    ("key-shift", "help-shift"),
    (", .", "help-jump"),
    ("W", "help-why"),
    ("G", "cap-title"),
    ("F", "help-fork"),
    ("M", "help-compare"),
    ("N", "sweep-title"),
    ("B", "breaks-title"),
    ("[ ]", "help-speed"),
    ("C", "tool-crash"),
    ("O", "tool-power-cut"),
    ("R", "help-restart"),
    ("Z", "help-pause"),
    ("S", "help-slow"),
    ("X", "help-cut"),
    ("P", "help-partition"),
    ("L", "help-loss"),
    ("T", "help-latency"),
    ("K", "help-clock"),
    ("D", "help-disk"),
    ("H", "help-heal"),
    ("V, Esc", "tool-away"),
    ("1 2 3 4", "help-tabs"),
    ("A", "help-present"),
    ("/", "help-search"),
    ("?", "help-page"),
];

fn help() -> El {
    let key = |(key, what): (&'static str, &'static str)| {
        el("div").with(el("span").with(plain(what))).with(el("kbd").with(label(key)))
    };
    el("div")
        .class("body")
        .with(el("p").class("lead").with(plain("help-lead")))
        .with(el("div").class("keys").each(KEYS.into_iter().map(key)))
}

fn bad_link(run: &Run, on: &Callback<Msg>, bad: &BadLink, focus: impl Fn(El) -> Html) -> El {
    let problem = |(path, message): &(String, String)| {
        let place = || fragment().with(el("b").class("mono").with(path)).with("  ");
        el("li")
            .with(el("span").class("c-bad").with(icon("i-bad", "")))
            .with(el("span").with((!path.is_empty()).then(place)).with(message))
            .with(el("em"))
    };
    let problems = || el("ul").class("facts").each(bad.problems.iter().map(problem));
    let body = el("div")
        .class("body")
        .with(el("h2").set("id", "dialog-title").with(&bad.title))
        .with(el("p").class("lead").with(&bad.reason))
        .with((!bad.problems.is_empty()).then(problems))
        .with((!bad.named).then(|| paste(on)));
    // What is seen behind the dialog is a run all the same: which one it is, is said.
    let shown = el("span").class("grow").with(run.session.is_some().then(|| {
        let (title, sub) = top::names(run);
        fragment().with(plain("link-instead")).with(" ").with(el("b").with(title)).with(format!(" ({sub})."))
    }));
    let gallery = el("a")
        .class("btn line")
        .set("href", "#gallery")
        .with(icon("i-gallery", ""))
        .with(plain("link-gallery"));
    let stay = el("button").class("btn solid").sends(on, PageDeed::Dialog(None)).with(plain("link-stay"));
    fragment().with(body).with(el("footer").with(shown).with(gallery).with(focus(stay)))
}

/// A field for the whole link.
fn paste(on: &Callback<Msg>) -> El {
    let field = NodeRef::default();
    let open = {
        let (on, field) = (on.clone(), field.clone());
        Callback::from(move |_: MouseEvent| {
            let text =
                field.cast::<web_sys::HtmlInputElement>().map(|input| input.value()).unwrap_or_default();
            on.emit(PageDeed::Paste(text).into());
        })
    };
    let field = el("input")
        .class("field")
        .at(&field)
        .set("id", "paste-link")
        .set("placeholder", plain("link-paste"))
        .set("aria-label", plain("link-whole"));
    let button = el("button").class("btn line").on_click(open).with(plain("link-open"));
    fragment().with(el("h3").with(plain("link-have"))).with(el("div").class("row").with(field).with(button))
}
