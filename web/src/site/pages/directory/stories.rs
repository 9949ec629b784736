//! The stories that the home page features.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::gallery;
use netsplit_lab::i18n::text::translate_count;
use yew::prelude::*;

use super::{pictures, titled_section};
use crate::session::intent::Intent;
use crate::session::navigation::story_link::scenario_link;
use crate::site::pages::gallery_index::stories;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// Each featured story's id, and the function that draws its picture.
const FEATURED: [(&str, fn() -> El); 4] = [
    ("kafka-three-copies", pictures::lost_records),
    ("minority-leader", pictures::two_leaders),
    ("kubernetes-pre-stop", pictures::rollout),
    ("bitcoin-double-spend", pictures::double_spend),
];

/// Renders the section "Start with a story".
pub fn featured_stories(dispatch: &Callback<Intent>) -> El {
    let card = |(id, picture): (&str, fn() -> El)| {
        let entry = gallery().iter().find(|entry| entry.id == id)?;
        let system = catalog().algorithm(entry.pattern, entry.algorithm)?;
        let link = scenario_link(id, dispatch).child(picture());
        Some(link.child(el("p").child(&system.label)).child(el("h3").child(entry.title)))
    };
    let all = el("a")
        .attr("href", "#gallery")
        .child(translate_count("home-all-stories", stories().count() as u64))
        .child(icon("i-right", "i16"));
    titled_section("home-stories", "home-stories-about", Some(all))
        .child(el("div").class("story-cards").children(FEATURED.into_iter().filter_map(card)))
}

#[cfg(test)]
mod tests {
    use netsplit_lab::GalleryEntry;
    use netsplit_lab::scenario::json;

    use super::*;

    #[test]
    fn finds_every_story_and_the_featured_ones() {
        let is_story = |entry: &&GalleryEntry| json::parse(entry.json).unwrap()["moments"].get(0).is_some();
        assert_eq!(stories().count(), gallery().iter().filter(is_story).count());
        for (id, _) in FEATURED {
            assert!(stories().any(|entry| entry.id == id), "{id}");
        }
    }
}
