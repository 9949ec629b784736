//! The choice of the page's language, by the languages' own names.

use netsplit_lab::text::{language, say};
use yew::prelude::*;

use super::controls::{option, typed};
use super::dom::{El, el};
use super::icons::icon;
use crate::language::known;

/// A button that is a list; `on` hears the code of a language.
pub fn choice(on: Callback<String>) -> El {
    let now = language();
    let name = say("language-choice", &[]);
    let entry =
        |(code, name): &(String, String)| option(code.clone(), name.clone(), *code == now).set("lang", code);
    let list = el("select")
        .set("aria-label", &name)
        .on_change(Callback::from(move |event: Event| on.emit(typed(&event))))
        .each(known().iter().map(entry));
    el("span").class("btn sq tongue").set("title", name).with(icon("i-language", "")).with(list)
}
