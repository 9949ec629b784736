//! Generic form controls: switches, dropdowns and text fields with validation.

use netsplit_lab::i18n::text::{raw_message, translate};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::dom::{El, el};
use super::icons::icon;
use crate::ui::browser;

/// Matches every kind of row that contains a field. CSS displays a row's `data-wrong` attribute as its error.
const FIELD_ROW_SELECTOR: &str = ".setting-row,.distribution,.kv,.sh";

pub fn switch(label: &String, checked: bool) -> El {
    el("button")
        .class("switch")
        .attr("role", "switch")
        .attr("aria-label", label)
        .attr("aria-checked", checked)
}

/// Starts a tab that controls the element with the id `panel`.
pub fn tab_button(label_id: &'static str, is_selected: bool) -> El {
    el("button")
        .attr("role", "tab")
        .attr("aria-controls", "panel")
        .attr("aria-selected", is_selected)
        .attr("tabindex", roving_tabindex(is_selected))
        .child(raw_message(label_id))
}

/// Wraps a `select` element and adds the arrow icon.
pub fn dropdown(class: &'static str, select: El) -> El {
    el("span").class(class).child(select).child(icon("i-down", "i16"))
}

pub fn option(value: String, name: String, selected: bool) -> El {
    el("option").attr("value", value).selected(selected).child(name)
}

/// Returns the value of the form field that fired `event`.
pub fn input_value(event: &Event) -> String {
    let value = event.target().and_then(|field| js_sys::Reflect::get(&field, &"value".into()).ok());
    value.and_then(|value| value.as_string()).unwrap_or_default()
}

/// Returns a focus handler that selects all of an input's text.
pub fn select_all_text() -> Callback<FocusEvent> {
    Callback::from(|event: FocusEvent| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            input.select();
        }
    })
}

/// Keeps the browser from completing or correcting the code that is typed into a field.
pub fn verbatim_field(field: El) -> El {
    field
        .attr("autocomplete", "off")
        .attr("autocapitalize", "off")
        .attr("autocorrect", "off")
        .attr("spellcheck", "false")
}

/// Builds a text field that calls `on_change` when the user commits a value.
///
/// The page renders several times per second during playback. To survive that, uncommitted text is read back
/// from the DOM, where the unique `id` identifies the field.
pub fn text_field(id: &str, value: String, on_change: Callback<Event>) -> El {
    let draft = browser::draft_text(id);
    let on_input = Callback::from(|event: InputEvent| {
        if let Some(field) = event.target_dyn_into::<Element>() {
            let _ = field.set_attribute(browser::TYPING_ATTRIBUTE, "");
        }
    });
    let on_commit = Callback::from(move |event: Event| {
        if let Some(field) = event.target_dyn_into::<Element>() {
            let _ = field.remove_attribute(browser::TYPING_ATTRIBUTE);
        }
        on_change.emit(event);
    });
    el("input")
        .attr("type", "text")
        .attr("data-field", id.to_owned())
        .value(draft.unwrap_or(value))
        .on_input(on_input)
        .on_change(on_commit)
}

/// Says on a button that Ctrl+Enter does the same.
pub fn with_ctrl_enter(button: El) -> El {
    let keys = el("kbd").class("shortcut").attr("aria-hidden", true).child(raw_message("key-ctrl-enter"));
    button.attr("aria-keyshortcuts", "Control+Enter Meta+Enter").child(keys)
}

/// Builds a [`text_field`] that also reports an unchanged value, if the user retypes it or presses Enter.
pub fn confirmable_field(id: &str, value: String, on_change: Callback<Event>) -> El {
    let field = text_field(id, value.clone(), on_change.clone());
    let confirm = Callback::from(move |(event, is_enter): (Event, bool)| {
        if let Some(field) = event.target_dyn_into::<HtmlInputElement>()
            && (is_enter || field.has_attribute(browser::TYPING_ATTRIBUTE))
            && field.value() == value
        {
            let _ = field.remove_attribute(browser::TYPING_ATTRIBUTE);
            on_change.emit(event);
        }
    });
    let field = field.on_blur(confirm.reform(|event: FocusEvent| (event.into(), false)));
    field.on_key_down(Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            confirm.emit((event.into(), true));
        }
    }))
}

/// Returns a description of valid durations, for [`set_validation_error`].
pub fn duration_hint() -> &'static str {
    raw_message("control-a-span")
}

/// Shows and announces an error under the field that fired `event`, without moving the focus. `expected`
/// describes the valid values, and `None` clears the error.
pub fn set_validation_error(event: &Event, expected: Option<&str>) {
    let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
    let row = input.closest(FIELD_ROW_SELECTOR).ok().flatten();
    let message = expected.map(|expected| {
        translate("control-wrong", &[("value", input.value()), ("possible", expected.to_owned())])
    });
    for (element, attribute) in [(Some(input.unchecked_into()), "aria-description"), (row, "data-wrong")] {
        let Some(element): Option<Element> = element else { continue };
        let _ = match &message {
            Some(message) => element.set_attribute(attribute, message),
            None => element.remove_attribute(attribute),
        };
    }
    browser::announce(message.as_deref().unwrap_or_default());
}

/// Returns the `tabindex` for an item in a group where Tab reaches only the active item and the arrow keys
/// reach the rest.
pub fn roving_tabindex(is_active: bool) -> &'static str {
    if is_active { "0" } else { "-1" }
}

/// Builds a button that opens the file picker. `web/openfile.js` handles its clicks.
pub fn open_file_button(class: &'static str) -> El {
    el("button")
        .class(class)
        .attr("data-open-file", "")
        .attr("title", raw_message("file-open-tooltip"))
        .attr("aria-keyshortcuts", "Control+O Meta+O")
        .child(icon("i-open", ""))
        .child(el("span").class("word").child(raw_message("file-open")))
}
