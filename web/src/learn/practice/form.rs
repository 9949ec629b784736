//! The fields of the step that is being asked, and the digit keys of a touch screen.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_practice::{Answer, Attempt, Choice, Field, Input, Question};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::model::{Action, NumberBox, Series};
use super::screen::{Msg, Ui};
use crate::ui::browser;
use crate::ui::widgets::controls::input_value;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// Returns whether the page has its own digit keys, because the system's keyboard would cover the picture.
pub(super) fn has_digit_keys() -> bool {
    browser::media_matches("(pointer:coarse)")
}

/// Returns the index of the number that the digit keys type into. Below other fields, a number has to be tapped first,
/// so that the keys do not take those fields' space.
fn active_number(series: &Series, ui: &Ui) -> Option<usize> {
    let (problem, attempt) = series.current().filter(|_| has_digit_keys())?;
    let starts_with_number = attempt.open_fields(&problem.question()).first()?.choices().is_empty();
    ui.active_number.or(starts_with_number.then_some(0))
}

/// Returns a key handler that dispatches `msg` when Enter is pressed.
pub(super) fn on_enter<T: Clone + 'static>(dispatch: &Callback<T>, msg: T) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            dispatch.emit(msg.clone());
        }
    })
}

pub(super) fn form(
    series: &Series,
    question: &Question,
    attempt: &Attempt,
    ui: &Ui,
    dispatch: &Callback<Msg>,
) -> El {
    let (boxes, active) = (series.number_boxes(), active_number(series, ui));
    let group = |field: &Field| {
        let own_boxes = boxes.iter().enumerate().filter(|(_, it)| it.field == field.id);
        let request = own_boxes.clone().any(|(_, it)| it.is_invalid()).then(|| {
            el("div").class("c-bad").attr("role", "alert").child(raw_message("practice-whole-number"))
        });
        let controls = match &field.input {
            Input::Numbers { labels, .. } => el("div")
                .class(if labels.len() == 1 { "practice-numbers single" } else { "practice-numbers" })
                .children(own_boxes.map(|(index, it)| {
                    number(index, it, &field.label, &labels[it.index], active == Some(index), dispatch)
                })),
            _ => choices(field, attempt.answer(), dispatch),
        };
        let order_hint =
            matches!(field.input, Input::Order { .. }).then_some(raw_message("practice-order-hint"));
        let hint = [field.hint.as_str(), order_hint.unwrap_or_default()].join(" ");
        el("fieldset")
            .attr("data-field", &field.id)
            .child(el("legend").child(&field.label))
            .child((!hint.trim().is_empty()).then(|| el("p").child(hint)))
            .child(controls)
            .child(request)
    };
    // People who type Tab after every number would otherwise land on "Show the solution".
    let has_advanced = ui.has_advanced;
    let on_key = dispatch.filter_reform(move |event: KeyboardEvent| {
        let is_extra_tab = has_advanced && event.key() == "Tab" && !event.shift_key();
        is_extra_tab.then_some(Msg::StayInNumber).inspect(|_| event.prevent_default())
    });
    let form =
        el("div").class("practice-form").on_key_down(Callback::from(move |event| _ = on_key.emit(event)));
    form.children(attempt.open_fields(question).into_iter().map(group))
}

fn choices(field: &Field, answer: &Answer, dispatch: &Callback<Msg>) -> El {
    let button = |is_chosen: bool, action: Action| {
        el("button").attr("aria-pressed", is_chosen).emit_on_click(dispatch, action)
    };
    let choice = |choice: &Choice| {
        let position = answer.get(&field.id).iter().position(|id| *id == choice.id);
        let rank = position.filter(|_| matches!(field.input, Input::Order { .. }));
        button(position.is_some(), Action::Choose(field.id.clone(), choice.id.clone()))
            .attr("data-choice", &choice.id)
            .child(rank.map(|rank| el("small").child(format!("{}. ", rank + 1))))
            .child(&choice.label)
    };
    let none = matches!(field.input, Input::Set { .. }).then(|| {
        let is_chosen = field.is_filled_in(answer) && answer.get(&field.id).is_empty();
        button(is_chosen, Action::ChooseNone(field.id.clone())).child(raw_message("practice-none"))
    });
    el("div").class("practice-choices").children(field.choices().iter().map(choice)).child(none)
}

fn number(
    index: usize,
    number: &NumberBox,
    field: &str,
    label: &str,
    is_active: bool,
    dispatch: &Callback<Msg>,
) -> El {
    let on_focus = dispatch.reform(move |event: FocusEvent| {
        // The digit keys append, so a selection would mislead.
        if !has_digit_keys() {
            event.target_unchecked_into::<HtmlInputElement>().select();
        }
        Msg::FocusNumber(index)
    });
    let args = [("field", field.to_owned()), ("label", label.to_owned())];
    let input = el("input")
        .class(if is_active { "active" } else { "" })
        .attr("data-number", index as u64)
        .attr(
            "aria-label",
            if label.is_empty() { field.to_owned() } else { translate("practice-number", &args) },
        )
        .attr("inputmode", if has_digit_keys() { "none" } else { "numeric" })
        .attr("autocomplete", "off")
        .value(&number.text)
        .on_focus(on_focus)
        .on_key_down(on_enter(dispatch, Action::Check.into()))
        .on_input(dispatch.reform(move |event: InputEvent| Action::Type(index, input_value(&event)).into()));
    el("label").child(el("span").child(label.to_owned())).child(input)
}

pub(super) fn digit_keys(series: &Series, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let keys = el("div")
        .class("practice-keys")
        .attr("role", "group")
        .attr("aria-label", raw_message("practice-digits"));
    let boxes = series.number_boxes();
    let Some(active) = active_number(series, ui).and_then(|index| boxes.get(index)) else {
        return keys.bool_attr("hidden", true);
    };
    let key = |key: &'static str| el("button").emit_on_click(dispatch, Msg::PressKey(key));
    keys.children(["0", "1", "2", "3", "4", "5", "6", "7", "8", "9"].map(|digit| key(digit).child(digit)))
        .child(active.is_signed.then(|| key("-").child("−")))
        .child(key("").attr("aria-label", raw_message("practice-delete")).child(icon("i-left", "")))
}
