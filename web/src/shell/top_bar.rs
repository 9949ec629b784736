//! The top bar.

use netsplit_lab::Frame;
use netsplit_lab::text::{counted, plain, say};
use yew::prelude::*;

use super::dom::{El, el};
use super::icons::icon;
use super::language;
use crate::app::Msg;
use crate::model::face::Face;
use crate::model::run::Run;
use crate::model::setup;
use crate::model::ui::{Dialog, Drawer, PageDeed, Ui};

/// How many clients are on the stage. Not every algorithm uses those of the workload.
pub fn clients(frame: &Frame) -> u64 {
    frame.nodes.iter().filter(|node| node.client && node.status != "absent").count() as u64
}

/// How many other nodes are on the stage, routers and controllers included.
pub fn servers(frame: &Frame) -> u64 {
    frame.nodes.iter().filter(|node| !node.client && node.status != "absent").count() as u64
}

/// What the run is called, and what it is.
pub fn names(run: &Run) -> (String, String) {
    let scenario = &run.scenario;
    let algorithm = setup::algorithm(&run.catalogue, scenario);
    let name = algorithm.map_or_else(|| scenario.system.algorithm.clone(), |a| a.label.clone());
    let mut sub = format!("{name}, {}", counted("count-nodes", servers(&run.frame)));
    let clients = clients(&run.frame);
    if clients > 0 {
        sub = format!("{sub}, {}", counted("count-clients", clients));
    }
    let beside = run.session.as_ref().and_then(|session| session.beside());
    // Where the algorithm is the same, the first run has no name of its own.
    let sub = beside.map_or(sub, |beside| {
        let (first, second) = &beside.titles;
        let args = [("name", name.clone()), ("first", first.clone()), ("second", second.clone())];
        match () {
            () if first == "A" && second == "B" => say("top-two", &args),
            () if first == "A" => say("top-compared", &args),
            () if *first == name => say("top-against", &args),
            () => format!("{name}: {}", say("top-against", &args)),
        }
    });
    let title = match scenario.title.as_str() {
        "" => run.catalogue.pattern(&scenario.system.pattern).map_or_else(String::new, |of| of.label.clone()),
        said => said.to_owned(),
    };
    (title, sub)
}

/// The top bar.
pub fn top(run: &Run, ui: &Ui, on: &Callback<Msg>) -> El {
    let (title, sub) = names(run);
    let brand = el("a")
        .class("brand")
        .set("href", "./?first=1")
        .set("aria-label", plain("top-brand"))
        .with(icon("i-brand", "i22"))
        .with(el("span").with("netsplit"));
    let button = |class: &'static str, msg: Msg| el("button").class(class).sends(on, msg);
    let word = |id: &'static str| el("span").class("word").with(plain(id));
    let drawer = |drawer: Drawer, id: &str, label: &'static str| {
        button("btn sq only-narrow", PageDeed::Drawer(drawer).into())
            .set("aria-label", plain(label))
            .set("aria-expanded", ui.lies(drawer))
            .with(icon(id, ""))
    };
    let gallery = el("a").class("btn").set("href", "#gallery");
    let course =
        el("a").class("btn").set("href", "#course").with(icon("i-book", "")).with(word("pages-course"));
    // Who begins meets words that nobody has explained yet.
    let glossary = || {
        el("a").class("btn").set("href", "#glossary").with(icon("i-list", "")).with(word("pages-glossary"))
    };
    let help = button("btn sq", PageDeed::Dialog(Some(Dialog::Help)).into());
    let told = ui.face == Face::Story;
    let deed = if told { PageDeed::Workbench } else { PageDeed::Story };
    let turn = button(if told { "btn line" } else { "btn" }, deed.into());
    let (sign, name) = if told { ("i-sliders", "first-workbench") } else { ("i-play", "story-name") };
    let nav = el("nav")
        .set("aria-label", plain("top-nav"))
        .with((told || ui.tells(run)).then(|| turn.with(icon(sign, "")).with(word(name))))
        .with(course)
        .with(gallery.with(icon("i-gallery", "")).with(word("pages-gallery")))
        .with((ui.face == Face::First).then(glossary))
        .with(button("btn line", PageDeed::Share.into()).with(icon("i-share", "")).with(word("top-share")))
        .with(
            button("btn sq present", PageDeed::Present(true).into())
                .set("aria-label", plain("top-present"))
                .set("title", plain("top-present-title"))
                .set("aria-keyshortcuts", "A")
                .with(icon("i-present", "")),
        )
        .with(el("span").class("sep"))
        .with(language::choice(on.reform(|code| PageDeed::Speak(code).into())))
        .with(
            button("btn sq", PageDeed::Theme.into())
                .set("aria-label", plain("pages-theme"))
                .with(icon("i-theme", "")),
        )
        .with(help.set("aria-label", plain("top-help")).with(icon("i-help", "")))
        .with(drawer(Drawer::Setup, "i-sliders", "label-setup"))
        .with(drawer(Drawer::Analysis, "i-chart", "top-panels"));
    let name = el("h1").set("title", &title).with(title);
    el("header")
        .class("top")
        .with(brand)
        .with(el("div").class("title").with(name).with(el("span").class("sub").with(sub)))
        .with(nav)
}
