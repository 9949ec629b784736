//! The empty canvas, which offers the user's recent designs, and those of the gallery as blueprints.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::design::PATTERN;
use netsplit_lab::{GalleryEntry, gallery, small};
use netsplit_on_demand::part;

use crate::build::design::page::Page;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::loading::parts::if_loaded;
use crate::session::navigation::address::WORK_FRAGMENT;
use crate::session::save_status::item_link;
use crate::session::work::item::Kind;
use crate::session::work::store;
use crate::ui::widgets::dom::{El, el};

/// The blueprints that are listed first, in this order.
const FEATURED: [&str; 7] = [
    "web-shop",
    "url-shortener",
    "feed-fan-out",
    "rate-limited-api",
    "two-region-failover",
    "job-pipeline",
    "payment-saga",
];

const MAX_RECENT_DESIGNS: usize = 6;

fn recent_designs(page: &Page<'_>) -> Option<El> {
    let designs = if page.ui.mode == Mode::Embed { Vec::new() } else { store::list(Kind::Design) };
    if designs.is_empty() {
        return None;
    }
    let all = el("a").class("link").attr("href", WORK_FRAGMENT).child(raw_message("work-show-all"));
    let cards = designs.iter().take(MAX_RECENT_DESIGNS).map(|design| el("li").child(item_link(design)));
    let heading = el("h3").child(raw_message("work-recent-designs"));
    Some(el("section").class("work-recent").child(heading).child(all).child(el("ul").children(cards)))
}

pub(super) fn start_page(page: &Page<'_>) -> El {
    let mut blueprints: Vec<&GalleryEntry> =
        gallery().iter().filter(|entry| entry.pattern == PATTERN).collect();
    small::sort_by_key(&mut blueprints, |entry| {
        FEATURED.iter().take_while(|id| **id != entry.id).count() as u64
    });
    let item = |entry: &&GalleryEntry| {
        let button =
            page.button("", Intent::EditGalleryScenario(entry.id.to_owned())).attr("data-scenario", entry.id);
        el("li").child(button.child(el("b").child(entry.title)).child(el("span").child(entry.notes)))
    };
    el("div")
        .class("build-start")
        .child(el("h2").child(raw_message("build-title")))
        .child(el("p").child(raw_message("build-intro")))
        .child(super::guide(page))
        .child((page.links.import_button)("btn line", page.ui, page.dispatch))
        .child(if_loaded!(part::WORKBENCH, recent_designs(page)))
        .child((!blueprints.is_empty()).then(|| el("h3").child(raw_message("build-blueprints"))))
        .child(el("ul").children(blueprints.iter().map(item)))
}
