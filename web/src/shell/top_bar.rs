//! The top bar, with the run's title and the main navigation.

use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

use super::mode::Mode;
use super::model::{Dialog, Drawer, ShellMsg, Ui};
use crate::language::view::language_picker;
use crate::msg::Msg;
use crate::open_file::view::open_file_button;
use crate::run::model::Run;
use crate::run::title::{RunTitle, run_title};
use crate::screens;
use crate::search::entry::{return_button, search_button};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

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
        .child(screens::top_bar_links(run, ui.mode))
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
