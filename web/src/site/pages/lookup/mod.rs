//! The lookup: one search over systems, stories, lessons, exercises, the glossary and the manual, opened with Ctrl+K.
//!
//! `entries` lists what can be found, `index` ranks and groups it, and `dialog` is the combobox. The name "search"
//! is taken by "Try to break it".

mod dialog;
mod entries;
mod index;
mod manual;
#[cfg(test)]
mod tests;
mod work;

use yew::prelude::*;

use crate::session::intent::Intent;

pub(super) fn view(initial_text: &str, dispatch: &Callback<Intent>) -> Html {
    html! { <dialog::Lookup initial_text={initial_text.to_owned()} {dispatch} /> }
}

pub(super) fn mount(root: web_sys::Element) {
    let props = dialog::Props { initial_text: String::new(), dispatch: Callback::noop() };
    yew::Renderer::<dialog::Lookup>::with_root_and_props(root, props).render();
}
