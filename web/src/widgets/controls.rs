//! Generic form controls: switches, dropdowns and text fields with validation.

use netsplit_lab::text::{plain, say};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::dom::{El, el};
use super::icons::icon;
use crate::browser;

/// A switch.
pub fn switch(label: &String, checked: bool) -> El {
    el("button")
        .class("switch")
        .attr("role", "switch")
        .attr("aria-label", label)
        .attr("aria-checked", checked)
}

/// A list with its arrow.
pub fn dropdown(class: &'static str, select: El) -> El {
    el("span").class(class).child(select).child(icon("i-down", "i16"))
}

/// An entry of a list.
pub fn option(value: String, name: String, selected: bool) -> El {
    el("option").attr("value", value).selected(selected).child(name)
}

/// What a field or a list was set to.
pub fn input_value(event: &Event) -> String {
    if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
        return input.value();
    }
    event.target_dyn_into::<HtmlSelectElement>().map(|select| select.value()).unwrap_or_default()
}

/// A field whose text `on` hears once it is typed. What is being typed stays while the page is made anew around it, as it is
/// some times a second while the run plays; `id` tells the field from others.
pub fn text_field(id: &str, value: String, on_change: Callback<Event>) -> El {
    let draft = browser::draft_text(id);
    let begins = Callback::from(|event: InputEvent| mark(event.target_dyn_into(), true));
    let ends = Callback::from(move |event: Event| {
        mark(event.target_dyn_into(), false);
        on_change.emit(event);
    });
    el("input")
        .attr("type", "text")
        .attr("data-field", id.to_owned())
        .value(draft.unwrap_or(value))
        .on_input(begins)
        .on_change(ends)
}

fn mark(field: Option<Element>, typing: bool) {
    let _ = field.map(|field| match typing {
        true => field.set_attribute(browser::TYPING_ATTRIBUTE, ""),
        false => field.remove_attribute(browser::TYPING_ATTRIBUTE),
    });
}

/// What a length of time looks like.
pub fn duration_hint() -> &'static str {
    plain("control-a-span")
}

/// Says under a field's row, and once aloud, what would be `possible` where what was typed is not; takes that away where
/// it is. The focus stays where it is.
pub fn set_validation_error(event: &Event, possible: Option<&str>) {
    let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
    let row = input.closest(".prow,.law,.kv,.aimbar,.sh").ok().flatten();
    let words = possible
        .map(|possible| say("control-wrong", &[("value", input.value()), ("possible", possible.to_owned())]));
    for (of, name) in [(Some(input.unchecked_into()), "aria-description"), (row, "data-wrong")] {
        let Some(of): Option<Element> = of else { continue };
        let _ = match &words {
            Some(words) => of.set_attribute(name, words),
            None => of.remove_attribute(name),
        };
    }
    browser::announce(words.as_deref().unwrap_or_default());
}

/// Tab stops at one of many; the arrows reach the others.
pub fn roving_tabindex(here: bool) -> &'static str {
    if here { "0" } else { "-1" }
}
