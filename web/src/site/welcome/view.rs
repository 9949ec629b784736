//! Lays out the home page.
//!
//! The ids of its messages start with `home-`, or with `first-` for the figure's card and the questions.

use netsplit_lab::catalog::declarations::folder;
use netsplit_lab::i18n::text::{raw_message, translate_count};
use netsplit_lab::scenario::Catalogue;
use netsplit_on_demand::part;
use yew::prelude::*;

use super::directory::directory;
use super::live::live_card;
use super::resume::continue_strip;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::loading::parts::if_loaded;
use crate::session::navigation::story_link::scenario_link;
use crate::session::save_status::refusal_notice;
use crate::site::pages::directory::Section;
use crate::site::top_bar::{DESTINATIONS, top_bar};
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// The number of systems that the message `home-pitch` names.
const NAMED_SYSTEMS: u64 = 4;
/// The description of each of the [`DESTINATIONS`].
const WAY_DESCRIPTIONS: [&str; 4] = ["home-learn", "home-explore", "home-build", "home-code"];

/// Renders the home page. Only the prerendered one has a `still` picture of the figure.
pub fn home_page(catalog: &Catalogue, ui: &Ui, still: Option<El>, dispatch: &Callback<Intent>) -> El {
    let hero = el("div")
        .class("hero home-column")
        .child(pitch(catalog))
        .child(common_questions(dispatch))
        .child(live_card(catalog, ui, still, dispatch))
        .child(ways_in(dispatch));
    el("div")
        // The key keeps Yew from reusing these elements for the workbench.
        .key("home".to_owned())
        .class("home")
        .child(top_bar(ui, None, dispatch))
        .child(continue_strip(&ui.bookmarks, dispatch))
        .child(if_loaded!(part::WORKBENCH, refusal_notice()))
        .child(el("main").child(hero).child(directory(Section::Index, dispatch)))
        .child(directory(Section::Footer, dispatch))
}

/// Counts the systems, each of which may have several algorithms. This builds none of their declarations.
fn system_count(catalog: &Catalogue) -> u64 {
    let mut folders = Vec::new();
    for pattern in &catalog.patterns {
        for algorithm in &pattern.algorithms {
            let folder = folder(&pattern.id, &algorithm.id);
            if !folders.contains(&folder) {
                folders.push(folder);
            }
        }
    }
    folders.len() as u64
}

fn pitch(catalog: &Catalogue) -> El {
    let course = el("a")
        .class("btn line")
        .attr("href", "#course")
        .child(icon("i-book", ""))
        .child(raw_message("first-course"));
    el("div")
        .class("pitch")
        .child(el("h1").attr("tabindex", "-1").child(raw_message("home-title")))
        .child(el("p").child(translate_count("home-pitch", system_count(catalog) - NAMED_SYSTEMS)))
        .child(el("div").child(course).child(raw_message("home-free")))
}

/// Renders questions that visitors often have, each as a link to its answer.
fn common_questions(dispatch: &Callback<Intent>) -> El {
    let question = |link: El, text_id| link.child(raw_message(text_id)).child(icon("i-right", "i16"));
    el("nav")
        .class("questions")
        .attr("aria-label", raw_message("first-asks"))
        .child(el("h2").child(raw_message("first-asks")))
        .child(question(scenario_link("leader-crash", dispatch), "first-ask-crash"))
        .child(question(scenario_link("acknowledged-then-gone", dispatch), "first-ask-write"))
        .child(question(el("a").attr("href", "#glossary/cap"), "first-ask-cap"))
        .child(question(scenario_link("one-more-shard", dispatch), "first-ask-join"))
}

/// Renders a card for each destination of the top bar.
fn ways_in(dispatch: &Callback<Intent>) -> El {
    let card = |index: usize| {
        let (_, href, icon_id, label_id) = DESTINATIONS[index];
        let preview = el("div").class("way-preview").attr("aria-hidden", true);
        el("a")
            .class("way-in")
            .attr("href", href)
            .child(el("h2").child(icon(icon_id, "i20")).child(raw_message(label_id)))
            .child(
                el("small").child(directory(Section::WaySize(index), dispatch)).child(icon("i-right", "i16")),
            )
            .child(el("p").child(raw_message(WAY_DESCRIPTIONS[index])))
            .child(preview.child(directory(Section::WayPreview(index), dispatch)))
    };
    el("section").class("ways-in").children((0..DESTINATIONS.len()).map(card))
}
