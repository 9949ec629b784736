//! The lookup: one search over systems, stories, lessons, exercises and the glossary, opened with Ctrl+K.
//!
//! `entries` lists what can be found, `index` ranks and groups it, and `dialog` is the combobox. The name "search"
//! is taken by "Try to break it".

mod dialog;
mod entries;
mod index;
#[cfg(test)]
mod tests;

use yew::prelude::*;

use crate::msg::Msg;

pub(super) fn view(initial_text: &str, dispatch: &Callback<Msg>) -> Html {
    html! { <dialog::Lookup initial_text={initial_text.to_owned()} {dispatch} /> }
}
