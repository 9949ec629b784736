//! The calls into the pages from the rest of the app.
//!
//! Each call needs [`PAGES_PART`] or [`GLOSSARY_PART`].

use netsplit_on_demand::on_demand;
use web_sys::Element;
use yew::prelude::*;

use super::lookup;
use crate::context::Context;
use crate::loading::parts;
use crate::msg::Msg;
use crate::navigation::route::Route;
use crate::open_file::model::ChosenFile;
use crate::work::bookmark::Bookmark;

/// The name of the part. `web/onefile.js` has it too.
pub const PAGES_PART: &str = "pages";
/// The name of the part with the tooltips of terms.
const GLOSSARY_PART: &str = "glossary";
/// The CSS selector of the gallery's or the glossary's search field.
pub const SEARCH_FIELD_SELECTOR: &str = ".pagefind";
/// The CSS selector of the lookup's text field.
pub const LOOKUP_FIELD_SELECTOR: &str = ".lookup input";

/// Loads [`GLOSSARY_PART`] without a notice, and calls `done` with whether that succeeded.
pub fn load_glossary(done: Box<dyn FnOnce(bool)>) {
    parts::load_all(&[GLOSSARY_PART], done);
}

/// Renders the page for `route`.
pub fn page_view(route: &Route, dispatch: &Callback<Msg>) -> Html {
    on_demand!("pages", super::view(route, dispatch))
}

/// Renders the lookup, whose field starts with `initial_text`.
pub fn lookup_view(initial_text: &str, dispatch: &Callback<Msg>) -> Html {
    on_demand!("pages", lookup::view(initial_text, dispatch))
}

/// Renders the definition of the glossary term that the element `word` links to.
pub fn term_tooltip(word: &Element) -> Html {
    on_demand!("glossary", super::term_tooltip(word))
}

/// Shows only the lookup in `root`, for the manual.
pub fn mount_lookup(root: Element) {
    on_demand!("pages", lookup::mount(root));
}

/// Returns `bookmark` if its lesson is unfinished, or else a bookmark of the course's next lesson.
pub(crate) fn unfinished_lesson(bookmark: Bookmark) -> Option<Bookmark> {
    on_demand!("pages", super::course::unfinished_lesson(bookmark))
}

/// Adds the contents of a backup to the user's work.
pub(crate) fn import_work(cx: &mut Context, file: &ChosenFile) {
    on_demand!("pages", super::work::import::import(cx, file));
}
