//! The list of all systems, grouped by pattern.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::catalogue::{AlgorithmDecl, PatternDecl};
use netsplit_lab::workbench_scenario;
use yew::prelude::*;

use super::titled_section;
use crate::build::entry::BUILD_FRAGMENT;
use crate::code::entry::CODE_FRAGMENT;
use crate::msg::Msg;
use crate::navigation::story_link::scenario_link;
use crate::pages::gallery_index::introductory_story;
use crate::setup::view::pattern_icon;
use crate::widgets::dom::{El, el};
use crate::widgets::icons::icon;

/// Renders the section "All systems".
pub fn all_systems(dispatch: &Callback<Msg>) -> El {
    let group = |pattern: &PatternDecl| {
        let entry = |algorithm: &AlgorithmDecl| {
            let link = match introductory_story(&pattern.id, &algorithm.id) {
                Some(story) => scenario_link(story.id, dispatch),
                // An algorithm without a story opens in the workbench.
                None => {
                    el("a").attr("href", netsplit_lab::link(workbench_scenario(&pattern.id, &algorithm.id)))
                }
            };
            el("li").child(link.child(&algorithm.label))
        };
        el("div")
            .child(el("h3").child(icon(pattern_icon(&pattern.id), "")).child(&pattern.label))
            .child(el("ul").children(pattern.offered().map(entry)))
    };
    let link =
        |href: &'static str, text_id| el("a").class("link").attr("href", href).child(raw_message(text_id));
    let own_systems = el("p")
        .class("own-systems")
        .child(link(BUILD_FRAGMENT, "home-own-architecture"))
        .child(link(CODE_FRAGMENT, "home-own-nodes"));
    titled_section("home-systems", "home-systems-about", None)
        .child(el("div").class("system-list").children(catalog().patterns.iter().map(group)))
        .child(own_systems)
}
