//! The language picker, which lists each language by its native name.

use netsplit_lab::i18n::text::{language, translate};
use yew::prelude::*;

use super::available;
use crate::widgets::controls::{input_value, option};
use crate::widgets::dom::{El, el};
use crate::widgets::icons::icon;

/// Builds an icon button with a `select` over it. `on_change` receives the chosen language's code.
pub fn language_picker(on_change: Callback<String>) -> El {
    let current = language();
    let name = translate("language-choice", &[]);
    let entry = |(code, name): &(String, String)| {
        option(code.clone(), name.clone(), *code == current).attr("lang", code)
    };
    let select = el("select")
        .attr("aria-label", &name)
        .on_change(Callback::from(move |event: Event| on_change.emit(input_value(&event))))
        .children(available().iter().map(entry));
    el("span").class("btn sq tongue").attr("title", name).child(icon("i-language", "")).child(select)
}
