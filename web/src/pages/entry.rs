//! The calls into the pages from the rest of the app.
//!
//! The calls go through function pointers. That lets `xtask::split` move everything else in `pages` into a part that
//! is downloaded on demand, so [`PAGES_PART`] must have loaded before any of them is made.

use std::hint::black_box;

use web_sys::Element;
use yew::prelude::*;

use super::lookup;
use crate::loading::systems;
use crate::msg::Msg;
use crate::navigation::route::Route;

/// The name of the part. `web/onefile.js` has it too.
pub const PAGES_PART: &str = "pages";
/// The CSS selector of the gallery's or the glossary's search field.
pub const SEARCH_FIELD_SELECTOR: &str = ".pagefind";
/// The CSS selector of the lookup's text field.
pub const LOOKUP_FIELD_SELECTOR: &str = ".lookup input";

/// Loads the part without a notice, and calls `done` with whether that succeeded.
pub fn load_pages(done: Box<dyn FnOnce(bool)>) {
    systems::load_all(&[PAGES_PART], done);
}

/// Renders the page for `route`.
pub fn page_view(route: &Route, dispatch: &Callback<Msg>) -> Html {
    black_box::<fn(&Route, &Callback<Msg>) -> Html>(super::view)(route, dispatch)
}

/// Renders the lookup, whose field starts with `initial_text`.
pub fn lookup_view(initial_text: &str, dispatch: &Callback<Msg>) -> Html {
    black_box::<fn(&str, &Callback<Msg>) -> Html>(lookup::view)(initial_text, dispatch)
}

/// Renders the definition of the glossary term that the element `word` links to.
pub fn term_tooltip(word: &Element) -> Html {
    black_box::<fn(&Element) -> Html>(super::term_tooltip)(word)
}

/// Renders the body of the "About this model" dialog for the system in `folder`.
pub fn about_model(folder: &'static str) -> Html {
    black_box::<fn(&'static str) -> Html>(super::about_model)(folder)
}
