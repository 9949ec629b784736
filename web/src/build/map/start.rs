//! The empty canvas, which offers the gallery's designs as blueprints.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::design::PATTERN;
use netsplit_lab::{GalleryEntry, gallery, small};

use crate::build::page::Page;
use crate::msg::Msg;
use crate::trace_import::entry::import_button;
use crate::widgets::dom::{El, el};

/// The blueprints that are listed first, in this order.
const FEATURED: [&str; 5] =
    ["web-shop", "url-shortener", "feed-fan-out", "rate-limited-api", "two-region-failover"];

pub(super) fn start_page(page: &Page<'_>) -> El {
    let mut blueprints: Vec<&GalleryEntry> =
        gallery().iter().filter(|entry| entry.pattern == PATTERN).collect();
    small::sort_by_key(&mut blueprints, |entry| {
        FEATURED.iter().take_while(|id| **id != entry.id).count() as u64
    });
    let item = |entry: &&GalleryEntry| {
        let button =
            page.button("", Msg::EditGalleryScenario(entry.id.to_owned())).attr("data-scenario", entry.id);
        el("li").child(button.child(el("b").child(entry.title)).child(el("span").child(entry.notes)))
    };
    el("div")
        .class("build-start")
        .child(el("h2").child(raw_message("build-title")))
        .child(el("p").child(raw_message("build-intro")))
        .child(super::guide(page))
        .child(import_button("btn line", page.ui, page.dispatch))
        .child((!blueprints.is_empty()).then(|| el("h3").child(raw_message("build-blueprints"))))
        .child(el("ul").children(blueprints.iter().map(item)))
}
