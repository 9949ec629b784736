//! The shelf that leads from the course and the gallery to the programming exercises.

use netsplit_lab::i18n::text::raw_message;
use yew::Html;

use super::query::GalleryQuery;
use super::search::{Coverage, Document, find};
use crate::session::navigation::code::CODE_FRAGMENT;
use crate::ui::widgets::dom::el;
use crate::ui::widgets::icons::icon;

pub fn shelf() -> Html {
    let heading = el("h2").child(icon("i-code", "i22")).child(raw_message("editor-course-title"));
    let link = el("a").class("btn line").attr("href", CODE_FRAGMENT).child(raw_message("editor-title"));
    el("section")
        .class("shelf")
        // Accessibility checkers report a link to a fragment as broken unless an element has that id.
        .attr("id", &CODE_FRAGMENT[1..])
        .child(el("div").child(heading))
        .child(el("div").child(el("p").child(raw_message("editor-course-about"))).child(link))
        .build()
}

/// Returns whether the gallery shows the shelf. It searches keywords, so that it need not download the exercises.
pub fn matches(query: &GalleryQuery) -> bool {
    let is_unfiltered = query.pattern.is_empty() && query.system.is_empty() && query.topic.is_empty();
    is_unfiltered && find(&[keywords()], &[], &query.text).coverage == Coverage::Full
}

/// Builds the search document that stands for all exercises.
pub fn keywords() -> Document {
    Document::new(CODE_FRAGMENT, &[(8, raw_message("editor-title")), (3, raw_message("editor-keywords"))])
}
