//! The top bar, with the run's title and the main navigation.

use netsplit_lab::Frame;
use netsplit_lab::catalog::action_params::KUBERNETES;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::scenario::monitoring;
use yew::prelude::*;

use super::mode::Mode;
use super::model::{Dialog, Drawer, ShellMsg, Ui};
use crate::app::msg::Msg;
use crate::build::entry::BUILD_FRAGMENT;
use crate::code::entry::CODE_FRAGMENT;
use crate::language::view::language_picker;
use crate::open_file::view::open_file_button;
use crate::run::model::Run;
use crate::search::entry::search_button;
use crate::search::watch::return_button;
use crate::setup::params;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// Counts the clients on the stage. This can differ from the workload's setting, which some systems ignore.
pub fn client_count(frame: &Frame) -> u64 {
    frame.nodes.iter().filter(|node| node.client && node.is_present()).count() as u64
}

/// Counts the nodes on the stage that are not clients, including routers and controllers.
pub fn server_count(frame: &Frame) -> u64 {
    frame.nodes.iter().filter(|node| !node.client && node.is_present()).count() as u64
}

/// The heading of a run.
pub struct RunTitle {
    pub title: String,
    /// The algorithm and the size of the cluster, or what is being compared.
    pub subtitle: String,
}

/// Builds the heading. A scenario without a title uses the name of its pattern, such as "Leader election".
pub fn run_title(run: &Run) -> RunTitle {
    let scenario = &run.scenario;
    let algorithm = params::algorithm_of(&run.catalog, scenario);
    let name =
        algorithm.map_or_else(|| scenario.system.algorithm.clone(), |algorithm| algorithm.label.clone());
    // Monitoring does not change the size of the cluster.
    let monitors = run.frame.nodes.iter().filter(|node| monitoring::NODES.contains(&node.name.as_str()));
    let servers = match algorithm {
        // In Kubernetes, "node" means a worker, and not a process of the control plane.
        Some(algorithm) if algorithm.id == KUBERNETES => algorithm.node_count(scenario).into(),
        // Services such as lin-kv do not run the user's code.
        Some(algorithm) if scenario.system.runs_code() => algorithm.node_count(scenario).into(),
        _ => server_count(&run.frame).saturating_sub(monitors.count() as u64),
    };
    let mut subtitle = format!("{name}, {}", translate_count("count-nodes", servers));
    let clients = client_count(&run.frame);
    if clients > 0 && !scenario.is_design() {
        subtitle = format!("{subtitle}, {}", translate_count("count-clients", clients));
    }
    let second_run = run.session.as_ref().and_then(|session| session.second_run());
    // The runs' titles are just "A" and "B" if there is nothing more descriptive to call them.
    let subtitle = second_run.map_or(subtitle, |second_run| {
        let (first, second) = (&second_run.titles.a, &second_run.titles.b);
        let args = [("name", name.clone()), ("first", first.clone()), ("second", second.clone())];
        if first == "A" && second == "B" {
            // "{name}, two runs"
            translate("top-two", &args)
        } else if first == "A" {
            // "{name}, compared: {second}"
            translate("top-compared", &args)
        } else if *first == name {
            // "{first} against {second}"
            translate("top-against", &args)
        } else {
            format!("{name}: {}", translate("top-against", &args))
        }
    });
    let title = match scenario.title.as_str() {
        "" if scenario.is_design() => translate("build-untitled", &[]),
        "" => run
            .catalog
            .pattern(&scenario.system.pattern)
            .map_or_else(String::new, |pattern| pattern.label.clone()),
        title => title.to_owned(),
    };
    RunTitle { title, subtitle }
}

/// Renders the top bar. A screen can bring its own `heading`, and `actions` that come before the usual ones.
pub fn top_bar(run: &Run, ui: &Ui, heading: Option<El>, actions: Option<El>, dispatch: &Callback<Msg>) -> El {
    let RunTitle { title, subtitle } = run_title(run);
    let brand = el("a")
        .class("brand")
        .attr("href", "./?first=1")
        .attr("aria-label", raw_message("top-brand"))
        .child(icon("i-brand", "i22"))
        .child(el("span").child("netsplit"));
    let button = |class: &'static str, msg: Msg| el("button").class(class).emit_on_click(dispatch, msg);
    let label = |label_id: &'static str| el("span").class("word").child(raw_message(label_id));
    let drawer_button = |drawer: Drawer, icon_id: &str, label_id: &'static str| {
        button("btn sq only-narrow", ShellMsg::ToggleDrawer(drawer).into())
            .attr("aria-label", raw_message(label_id))
            .attr("aria-expanded", ui.is_drawer_open(drawer))
            .child(icon(icon_id, ""))
    };
    let gallery_link = el("a").class("btn").attr("href", "#gallery");
    let course_link =
        el("a").class("btn").attr("href", "#course").child(icon("i-book", "")).child(label("pages-course"));
    // The welcome screen links to the glossary, because new visitors may not know the terms.
    let glossary_link = || {
        el("a")
            .class("btn")
            .attr("href", "#glossary")
            .child(icon("i-list", ""))
            .child(label("pages-glossary"))
    };
    let help_button = button("btn sq", ShellMsg::SetDialog(Some(Dialog::Help)).into());
    let story_mode = ui.mode == Mode::Story;
    let msg = if story_mode { ShellMsg::OpenWorkbench } else { ShellMsg::EnterStoryMode };
    let mode_button = button(if story_mode { "btn line" } else { "btn" }, msg.into());
    let (mode_icon, mode_label_id) =
        if story_mode { ("i-sliders", "first-workbench") } else { ("i-play", "story-name") };
    let nav = el("nav")
        .attr("aria-label", raw_message("top-nav"))
        .child(actions)
        .child(return_button(run, "btn line find-back", dispatch))
        .child(
            (ui.mode == Mode::Workbench && ui.offers_search())
                .then(|| search_button("btn line find-open", dispatch)),
        )
        .child(
            (story_mode || ui.offers_story_mode(run))
                .then(|| mode_button.child(icon(mode_icon, "")).child(label(mode_label_id))),
        )
        .child((!run.scenario.is_design() || story_mode).then(|| {
            el("a")
                .class("btn")
                .attr("href", BUILD_FRAGMENT)
                .child(icon("i-service", ""))
                .child(label("build-name"))
        }))
        .child((!run.scenario.system.runs_code()).then(|| {
            el("a")
                .class("btn")
                .attr("href", CODE_FRAGMENT)
                .attr("title", raw_message("editor-title"))
                .child(icon("i-code", ""))
                .child(label("editor-name"))
        }))
        .child(course_link)
        .child(gallery_link.child(icon("i-gallery", "")).child(label("pages-gallery")))
        .child((ui.mode == Mode::Welcome).then(glossary_link))
        .child(open_file_button("btn"))
        .child(
            button("btn line", ShellMsg::OpenShareDialog.into())
                .child(icon("i-share", ""))
                .child(label("top-share")),
        )
        .child(
            button("btn sq present", ShellMsg::SetPresenting(true).into())
                .attr("aria-label", raw_message("top-present"))
                .attr("title", raw_message("top-present-title"))
                .attr("aria-keyshortcuts", "A")
                .child(icon("i-present", "")),
        )
        .child(el("span").class("sep"))
        .child(language_picker(dispatch.reform(|code| ShellMsg::SetLanguage(code).into())))
        .child(
            button("btn sq", ShellMsg::ToggleTheme.into())
                .attr("aria-label", raw_message("pages-theme"))
                .child(icon("i-theme", "")),
        )
        .child(help_button.attr("aria-label", raw_message("top-help")).child(icon("i-help", "")))
        .child(drawer_button(Drawer::Setup, "i-sliders", "label-setup"))
        .child(drawer_button(Drawer::Analysis, "i-chart", "top-panels"));
    let heading = heading.unwrap_or_else(|| {
        fragment()
            .child(el("h1").attr("title", &title).child(title))
            .child(el("span").class("sub").child(subtitle))
    });
    el("header").class("top").child(brand).child(el("div").class("title").child(heading)).child(nav)
}
