//! The course, the gallery, the glossary and Your work.
//!
//! These pages cover the run, which stays paused underneath. `layout` picks the page, and `directory` fills the home page.
//! `gallery_index` and `terms` hold the content, `search` finds entries in it, and `assets`
//! fetches the files that only these pages need. The glossary `tooltip` lives here because it uses those files too,
//! and so does the `lookup`, which searches everything.
//!
//! All of this is downloaded on demand, so the rest of the app calls it through `entry`.

mod card;
pub mod course;
mod course_plan;
pub mod directory;
pub mod entry;
mod exercises;
mod gallery;
mod gallery_index;
mod glossary;
mod keyboard;
mod layout;
mod lookup;
mod query;
mod reference;
mod search;
pub mod terms;
mod thumbnail;
mod tooltip;
pub(crate) mod tooltip_host;
mod vocabulary;
mod words;
mod work;

use yew::prelude::*;

use crate::inspect::sweep::model::SweepMsg;
use crate::session::intent::Intent;
use crate::session::intent::route::Route;

/// A request from a page to the app.
#[derive(Clone, Debug, PartialEq)]
pub enum PageMsg {
    /// Opens the gallery scenario with this id.
    OpenScenario(String),
    /// Opens the gallery scenario with this id and starts a seed sweep.
    SweepScenario(String),
    /// Reopens the run if its saved version has changed.
    RefreshRun,
}

/// Renders the definition of the glossary term that the element `word` links to.
fn term_tooltip(word: &web_sys::Element) -> Html {
    html! { <tooltip::Tooltip word={word.clone()} /> }
}

fn view(route: &Route, dispatch: &Callback<Intent>) -> Html {
    let dispatch = dispatch.reform(|msg| match msg {
        PageMsg::OpenScenario(id) => Intent::OpenGalleryScenario(id),
        PageMsg::SweepScenario(id) => SweepMsg::SweepGalleryScenario(id).into(),
        PageMsg::RefreshRun => Intent::OpenUrl,
    });
    html! { <layout::PageLayout route={route.clone()} {dispatch} /> }
}
