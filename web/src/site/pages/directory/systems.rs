//! The list of all systems, grouped by pattern.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::catalogue::{AlgorithmDecl, PatternDecl};

use super::titled_section;
use crate::session::navigation::code::CODE_FRAGMENT;
use crate::session::navigation::design::BUILD_FRAGMENT;
use crate::session::navigation::manual::system_url;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;
use crate::workbench::setup::view::pattern_icon;

pub fn all_systems() -> El {
    let group = |pattern: &PatternDecl| {
        let entry = |algorithm: &AlgorithmDecl| {
            let link = el("a").optional_attr("href", system_url(&pattern.id, &algorithm.id));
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
