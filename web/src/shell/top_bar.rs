//! The top bar.

use netsplit_lab::Frame;
use netsplit_lab::text::{counted, plain, say};
use yew::prelude::*;

use super::mode::Mode;
use super::model::{Dialog, Drawer, ShellMsg, Ui};
use crate::app::msg::Msg;
use crate::language::view::language_picker;
use crate::run::model::Run;
use crate::setup::params;
use crate::widgets::dom::{El, el};
use crate::widgets::icons::icon;

/// How many clients are on the stage. Not every algorithm uses those of the workload.
pub fn client_count(frame: &Frame) -> u64 {
    frame.nodes.iter().filter(|node| node.client && node.status != "absent").count() as u64
}

/// How many other nodes are on the stage, routers and controllers included.
pub fn server_count(frame: &Frame) -> u64 {
    frame.nodes.iter().filter(|node| !node.client && node.status != "absent").count() as u64
}

/// The heading of a run.
pub struct RunTitle {
    pub title: String,
    /// The algorithm and the size of the cluster, or what is being compared.
    pub subtitle: String,
}

/// What the run is called, and what it is.
pub fn run_title(run: &Run) -> RunTitle {
    let scenario = &run.scenario;
    let algorithm = params::algorithm_of(&run.catalog, scenario);
    let name = algorithm.map_or_else(|| scenario.system.algorithm.clone(), |a| a.label.clone());
    let mut sub = format!("{name}, {}", counted("count-nodes", server_count(&run.frame)));
    let clients = client_count(&run.frame);
    if clients > 0 {
        sub = format!("{sub}, {}", counted("count-clients", clients));
    }
    let beside = run.session.as_ref().and_then(|session| session.second_run());
    // Where the algorithm is the same, the first run has no name of its own.
    let sub = beside.map_or(sub, |beside| {
        let (first, second) = (&beside.titles.a, &beside.titles.b);
        let args = [("name", name.clone()), ("first", first.clone()), ("second", second.clone())];
        match () {
            () if first == "A" && second == "B" => say("top-two", &args),
            () if first == "A" => say("top-compared", &args),
            () if *first == name => say("top-against", &args),
            () => format!("{name}: {}", say("top-against", &args)),
        }
    });
    let title = match scenario.title.as_str() {
        "" => run.catalog.pattern(&scenario.system.pattern).map_or_else(String::new, |of| of.label.clone()),
        said => said.to_owned(),
    };
    RunTitle { title, subtitle: sub }
}

/// The top bar.
pub fn top_bar(run: &Run, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let RunTitle { title, subtitle: sub } = run_title(run);
    let brand = el("a")
        .class("brand")
        .attr("href", "./?first=1")
        .attr("aria-label", plain("top-brand"))
        .child(icon("i-brand", "i22"))
        .child(el("span").child("netsplit"));
    let button = |class: &'static str, msg: Msg| el("button").class(class).emit_on_click(dispatch, msg);
    let word = |id: &'static str| el("span").class("word").child(plain(id));
    let drawer = |drawer: Drawer, id: &str, label: &'static str| {
        button("btn sq only-narrow", ShellMsg::ToggleDrawer(drawer).into())
            .attr("aria-label", plain(label))
            .attr("aria-expanded", ui.is_drawer_open(drawer))
            .child(icon(id, ""))
    };
    let gallery = el("a").class("btn").attr("href", "#gallery");
    let course_link =
        el("a").class("btn").attr("href", "#course").child(icon("i-book", "")).child(word("pages-course"));
    // Who begins meets words that nobody has explained yet.
    let glossary = || {
        el("a").class("btn").attr("href", "#glossary").child(icon("i-list", "")).child(word("pages-glossary"))
    };
    let help = button("btn sq", ShellMsg::SetDialog(Some(Dialog::Help)).into());
    let story_mode = ui.mode == Mode::Story;
    let msg = if story_mode { ShellMsg::OpenWorkbench } else { ShellMsg::EnterStoryMode };
    let mode_button = button(if story_mode { "btn line" } else { "btn" }, msg.into());
    let (sign, name) = if story_mode { ("i-sliders", "first-workbench") } else { ("i-play", "story-name") };
    let nav = el("nav")
        .attr("aria-label", plain("top-nav"))
        .child(
            (story_mode || ui.offers_story_mode(run))
                .then(|| mode_button.child(icon(sign, "")).child(word(name))),
        )
        .child(course_link)
        .child(gallery.child(icon("i-gallery", "")).child(word("pages-gallery")))
        .child((ui.mode == Mode::Welcome).then(glossary))
        .child(
            button("btn line", ShellMsg::OpenShareDialog.into())
                .child(icon("i-share", ""))
                .child(word("top-share")),
        )
        .child(
            button("btn sq present", ShellMsg::SetPresenting(true).into())
                .attr("aria-label", plain("top-present"))
                .attr("title", plain("top-present-title"))
                .attr("aria-keyshortcuts", "A")
                .child(icon("i-present", "")),
        )
        .child(el("span").class("sep"))
        .child(language_picker(dispatch.reform(|code| ShellMsg::SetLanguage(code).into())))
        .child(
            button("btn sq", ShellMsg::ToggleTheme.into())
                .attr("aria-label", plain("pages-theme"))
                .child(icon("i-theme", "")),
        )
        .child(help.attr("aria-label", plain("top-help")).child(icon("i-help", "")))
        .child(drawer(Drawer::Setup, "i-sliders", "label-setup"))
        .child(drawer(Drawer::Analysis, "i-chart", "top-panels"));
    let name = el("h1").attr("title", &title).child(title);
    el("header")
        .class("top")
        .child(brand)
        .child(el("div").class("title").child(name).child(el("span").class("sub").child(sub)))
        .child(nav)
}
