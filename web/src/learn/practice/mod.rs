//! Practice: generated problems, one at a time, in a review or in a set.
//!
//! `netsplit-practice` generates and grades them. `open` interprets the address, `model` holds a series of problems,
//! `saved` stores it, and `screen` is the component. `form`, `feedback`, `picture` and `summary` are its views, and `class`
//! is the page with sheets and sets. `progress` is all that the rest of the app needs without the `practice` part.

mod class;
mod feedback;
mod form;
mod model;
mod open;
mod picture;
pub(crate) mod progress;
mod saved;
mod screen;
mod summary;
#[cfg(test)]
mod tests;
mod view;

use netsplit_on_demand::{on_demand, part};
use yew::prelude::*;

use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;

/// Renders the page at `#practice/PATH`.
pub(crate) fn page_view(path: &str, ui: &Ui, dispatch: &Callback<Intent>) -> Html {
    let (is_embedded, is_presented) = (ui.mode == Mode::Embed, ui.presenting);
    on_demand!(
        part::PRACTICE,
        match path {
            "sheets" | "code" => html! { <class::ClassPage asks_for_code={path == "code"} /> },
            _ =>
                html! { <screen::Practice key={path} path={path.to_owned()} {is_embedded} {is_presented} {dispatch} /> },
        }
    )
}

/// Returns a seed that is short enough to read aloud.
fn random_seed() -> u64 {
    1 + (js_sys::Math::random() * 999_999.0) as u64
}
