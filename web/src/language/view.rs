//! The choice of the page's language, by the languages' own names.

use netsplit_lab::text::{language, say};
use yew::prelude::*;

use super::available;
use crate::widgets::controls::{input_value, option};
use crate::widgets::dom::{El, el};
use crate::widgets::icons::icon;

/// A button that is a list; `on` hears the code of a language.
pub fn language_picker(on_change: Callback<String>) -> El {
    let now = language();
    let name = say("language-choice", &[]);
    let entry =
        |(code, name): &(String, String)| option(code.clone(), name.clone(), *code == now).attr("lang", code);
    let list = el("select")
        .attr("aria-label", &name)
        .on_change(Callback::from(move |event: Event| on_change.emit(input_value(&event))))
        .children(available().iter().map(entry));
    el("span").class("btn sq tongue").attr("title", name).child(icon("i-language", "")).child(list)
}
