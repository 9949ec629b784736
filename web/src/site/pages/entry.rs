//! The entry points of the site's pages.
//!
//! Each call needs the `pages` part or the `glossary` part.

use netsplit_on_demand::{on_demand, part};
use web_sys::Element;
use yew::prelude::*;

use super::lookup;
use crate::session::context::Context;
use crate::session::intent::Intent;
use crate::session::intent::files::ChosenFile;
use crate::session::intent::route::Route;
use crate::session::loading::parts;

/// The CSS selector of the gallery's or the glossary's search field.
pub const SEARCH_FIELD_SELECTOR: &str = ".pagefind";

/// Loads the `glossary` part without a notice, and calls `done` with whether that succeeded.
pub fn load_glossary(done: Box<dyn FnOnce(bool)>) {
    parts::load_all(&[part::GLOSSARY], done);
}

pub fn page_view(route: &Route, dispatch: &Callback<Intent>) -> Html {
    on_demand!(part::PAGES, super::view(route, dispatch))
}

/// Renders the lookup, whose field starts with `initial_text`.
pub fn lookup_view(initial_text: &str, dispatch: &Callback<Intent>) -> Html {
    on_demand!(part::PAGES, lookup::view(initial_text, dispatch))
}

/// Renders the definition of the glossary term that the element `word` links to.
pub fn term_tooltip(word: &Element) -> Html {
    on_demand!(part::GLOSSARY, super::term_tooltip(word))
}

/// Shows only the lookup in `root`, for the manual.
pub fn mount_lookup(root: Element) {
    on_demand!(part::PAGES, lookup::mount(root));
}

/// Adds the contents of a backup to the user's work.
pub(crate) fn import_work(cx: &mut Context, file: &ChosenFile) {
    on_demand!(part::PAGES, super::work::import::import(cx, file));
}
