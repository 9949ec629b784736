//! The parts of the home page that need the gallery or lie below the fold.

mod closing;
mod pictures;
mod stories;
mod systems;
mod ways;

use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

use crate::session::intent::Intent;
use crate::ui::widgets::dom::{El, el, fragment};

/// A place on the home page that the directory fills.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Section {
    /// How much the way in with this index offers, such as "18 lessons". The order is the top bar's.
    WaySize(usize),
    /// The preview of the way in with this index.
    WayPreview(usize),
    /// All systems, a few stories, and the part for teachers.
    Index,
    Footer,
}

#[derive(PartialEq, Properties)]
struct Props {
    section: Section,
    dispatch: Callback<Intent>,
}

pub fn view(section: Section, dispatch: &Callback<Intent>) -> Html {
    html! { <Directory {section} dispatch={dispatch.clone()} /> }
}

/// A component, so that a section is built once instead of whenever the page renders.
#[component]
fn Directory(Props { section, dispatch }: &Props) -> Html {
    match *section {
        Section::WaySize(index) => fragment().child(ways::size(index)),
        Section::WayPreview(index) => ways::preview(index),
        Section::Index => fragment()
            .child(systems::all_systems())
            .child(stories::featured_stories(dispatch))
            .child(closing::for_teachers()),
        Section::Footer => closing::footer(dispatch),
    }
    .build()
}

/// Starts a section with a heading, a sentence about it, and perhaps a link.
fn titled_section(title_id: &'static str, about_id: &'static str, link: Option<El>) -> El {
    let title = el("h2").child(raw_message(title_id));
    el("section")
        .class("home-section home-column")
        .child(el("header").child(title).child(el("p").child(raw_message(about_id))).child(link))
}
