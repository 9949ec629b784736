//! Finds the shortest link with which the class can open the story on display.

use netsplit_lab::gallery;
use netsplit_lab::scenario::url_params::parameter;
use netsplit_lab::scenario::{Scenario, View};

use crate::session::context::Context;
use crate::session::navigation::history::share_link;
use crate::session::navigation::remote;
use crate::session::navigation::request::OpenRequest;
use crate::session::navigation::story_link::{PREDICT_SUFFIX, STORY_SUFFIX};
use crate::session::simulation::document::LinkTarget;
use crate::ui::browser;

/// Returns the link from its `?` or `#` on. A story opens at its start, without the faults that were injected since.
pub fn class_link(cx: &Context) -> String {
    let session = cx.run.session.as_ref();
    let opened = session.map(|it| it.original_story.as_deref().unwrap_or(&it.scenario));
    match (cx.ui.lesson.as_ref().map(|active| &active.document), opened) {
        (Some(story), _) => short_link(story).unwrap_or_else(|| full_link(story)),
        (None, Some(story)) if !story.moments.is_empty() => {
            short_link(story).unwrap_or_else(|| full_link(story) + STORY_SUFFIX)
        }
        _ => share_link(cx, LinkTarget::Start),
    }
}

/// Returns a link that names the story in the gallery or on the web, if that is where it comes from.
fn short_link(story: &Scenario) -> Option<String> {
    // A story keeps its id and its title through any fault, and loses the id once someone rewrites it.
    let in_gallery = story.view.story.as_deref().filter(|id| gallery::document(id).is_some());
    let is_same =
        |request| matches!(request, OpenRequest::Scenario(original) if original.title == story.title);
    // A reload restores the run without fetching its file, so only the address tells where it is.
    let on_the_web = || match remote::fetched_source() {
        Some(source) => is_same(remote::fetched_request(&source)).then_some(source),
        None => parameter(&browser::run_url_suffix(), "src"),
    };
    let name = match in_gallery {
        Some(id) => format!("?scenario={id}"),
        None => format!("?src={}", escape_value(&on_the_web()?)),
    };
    Some(name + if story.asks_predictions() { PREDICT_SUFFIX } else { "" })
}

/// Returns the link that contains the whole story, and nothing of how it was being viewed.
fn full_link(story: &Scenario) -> String {
    let view = View { story: story.view.story.clone(), compare: story.view.compare, ..story.view.cleared() };
    netsplit_lab::link(Scenario { view, semantics: None, ..story.clone() })
}

/// Escapes only the characters that would end or change a URL parameter, so that the link stays short and legible.
fn escape_value(value: &str) -> String {
    let escape = |c: char| if "%&#+ ".contains(c) { format!("%{:02X}", c as u8) } else { c.to_string() };
    value.chars().map(escape).collect()
}
