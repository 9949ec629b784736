//! Builds the input control for a declared parameter.

use std::rc::Rc;

use netsplit_lab::Nanos;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::catalogue::{Control, ParamDecl};
use netsplit_lab::scenario::json::parse_number;
use netsplit_lab::scenario::{Distribution, ParamKind};
use serde_json::Value;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::SliderDraft;
use super::density::{CurveTick, density_curve};
use crate::session::settings::params::{self, FieldText};
use crate::session::settings::{distributions, slider};
use crate::ui::widgets::controls::{dropdown, input_value, option, set_validation_error, switch};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::terms::link_first_term;

/// The inputs for rendering one parameter's control.
pub struct ParamControl<'a> {
    pub decl: &'a ParamDecl,
    /// The product's name for the parameter, which goes below the label.
    pub real_name: Option<&'a str>,
    pub value: Value,
    /// Uniquely identifies the control, as its Yew key and in `draft`.
    pub key: String,
    /// Called with a new, valid value.
    pub on_change: Callback<Value>,
    pub draft: &'a SliderDraft,
    /// Called to update `draft`.
    pub on_drag: &'a Callback<SliderDraft>,
}

/// Renders a labeled control that suits the parameter's type.
pub fn param_control(param: ParamControl<'_>) -> El {
    let ParamControl { decl, value, on_change, .. } = &param;
    let control = match (&decl.kind, &decl.control) {
        (ParamKind::Bool, _) => {
            let checked = value.as_bool().unwrap_or(false);
            labeled(&param, switch(&decl.label, checked).emit_on_click(on_change, Value::from(!checked)))
        }
        (ParamKind::Choice { options }, control) => choice_control(&param, options, *control),
        (ParamKind::Distribution { .. }, _) => distribution_control(&param),
        (ParamKind::Text { .. } | ParamKind::Node, _) => text_control(&param),
        (_, Control::Slider { .. }) => slider_control(&param),
        _ => text_control(&param),
    };
    control.attr("data-param", &decl.id).key(param.key)
}

/// Renders the parameter's label, and the product's name for it.
fn label_text(param: &ParamControl<'_>) -> El {
    let real_name = param.real_name.map(|name| el("code").class("real-name").child(name.to_owned()));
    fragment().child(link_first_term(&param.decl.label)).child(real_name)
}

/// Wraps a control with the parameter's label and help text.
fn labeled(param: &ParamControl<'_>, body: El) -> El {
    let label = el("span").class("lab").child(label_text(param));
    el("div").class("param").attr("title", &param.decl.help).child(label).child(body)
}

/// Renders a choice as segmented buttons if they are requested and fit, and as a dropdown otherwise.
fn choice_control(param: &ParamControl<'_>, options: &[(String, String)], control: Control) -> El {
    let ParamControl { decl, value, on_change, .. } = param;
    let current = value.as_str().unwrap_or_default();
    // The narrowest row is 226 px wide. A button takes about 6 px per letter plus 14 px of padding.
    let letter_count: usize = options.iter().map(|(_, label)| label.len()).sum();
    let fits_in_row = letter_count * 6 + options.len() * 14 <= 226;
    let body = if control == Control::Segmented && fits_in_row {
        let to_button = |(id, label): &(String, String)| {
            el("button")
                .attr("aria-pressed", id == current)
                .attr("title", label)
                .emit_on_click(on_change, Value::from(id.as_str()))
                .child(label)
        };
        let group = el("div").class("seg wide").attr("role", "group").attr("aria-label", &decl.label);
        group.children(options.iter().map(to_button))
    } else {
        let to_option = |(id, label): &(String, String)| option(id.clone(), label.clone(), id == current);
        let select = el("select")
            .class("select sm")
            .attr("aria-label", &decl.label)
            .emit_on_change(on_change, Value::String);
        dropdown("pick wide", select.children(options.iter().map(to_option)))
    };
    labeled(param, body)
}

/// Renders a text field followed by the parameter's unit.
fn text_control(param: &ParamControl<'_>) -> El {
    let ParamControl { decl, value, on_change, .. } = param;
    let FieldText { mut text, unit } = params::field_text(decl, value);
    if value.is_null() {
        text.clear();
    }
    let is_optional = value.is_null() || params::parse_input(decl, "", &unit).is_some();
    let field = el("input")
        .attr("type", "text")
        .attr("inputmode", "decimal")
        .value(text.clone())
        .optional_attr("placeholder", is_optional.then(|| raw_message("control-none")))
        .attr("aria-label", &decl.label)
        .on_change(commit_typed_value(Rc::new((*decl).clone()), &unit, text, on_change));
    el("div")
        .class("setting-row field-row")
        .attr("title", &decl.help)
        .child(el("label").child(label_text(param)))
        .child(el("span").class("num").child(field).child(el("u").child(unit)))
}

/// Returns a change handler that parses the typed text, and restores `previous_text` if it is invalid.
fn commit_typed_value(
    decl: Rc<ParamDecl>,
    unit: &str,
    previous_text: String,
    on_change: &Callback<Value>,
) -> Callback<Event> {
    let (unit, on_change) = (unit.to_owned(), on_change.clone());
    Callback::from(move |event: Event| {
        let value = params::parse_input(&decl, &input_value(&event), &unit);
        commit_or_revert(&event, value, &previous_text, &params::describe_range(&decl), &on_change);
    })
}

/// Emits `value` if there is one. Otherwise, shows `error` on the field and restores its previous text.
fn commit_or_revert(
    event: &Event,
    value: Option<Value>,
    previous_text: &str,
    error: &str,
    on_change: &Callback<Value>,
) {
    set_validation_error(event, value.is_none().then_some(error));
    if let Some(value) = value {
        on_change.emit(value);
    } else if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
        input.set_value(previous_text);
    }
}

/// Renders a slider with a text field. Dragging only previews the value; releasing the slider commits it.
fn slider_control(param: &ParamControl<'_>) -> El {
    let ParamControl { decl, key, on_change, on_drag, .. } = param;
    let committed = params::to_number(decl, &param.value).unwrap_or(0.0);
    let draft = param.draft.as_ref().filter(|(dragged_key, _)| dragged_key == key).map(|(_, value)| value);
    let value = draft.unwrap_or(&param.value);
    let displayed = params::to_number(decl, value).unwrap_or(committed);
    // The range depends on the committed value, so that it does not shift during a drag.
    let position = slider::position_in(slider::range(decl, committed), displayed);
    let FieldText { text, unit } = params::field_text(decl, value);
    let decl = Rc::new((*decl).clone());
    let on_input = {
        let (on_drag, decl, key) = ((*on_drag).clone(), decl.clone(), key.clone());
        Callback::from(move |event: InputEvent| {
            if let Some(position) = parse_number(&input_value(&event)) {
                let value = slider::value_at(&decl, committed, position);
                on_drag.emit(Some((key.clone(), value)));
            }
        })
    };
    let on_commit = {
        let (on_drag, decl, on_change) = ((*on_drag).clone(), decl.clone(), on_change.clone());
        Callback::from(move |event: Event| {
            let position = parse_number(&input_value(&event));
            on_drag.emit(None);
            if let Some(position) = position {
                on_change.emit(slider::value_after_move(&decl, committed, position));
            }
        })
    };
    let range = el("input")
        .attr("type", "range")
        .attr("min", "0")
        .attr("max", slider::STEP_COUNT.to_string())
        .attr("step", "1")
        .value(format!("{position:.0}"))
        // `--v` is the position as a percentage of the slider's 1,000 steps.
        .attr("data-css", format!("--v:{:.1}%", position.round() / 10.0))
        .attr("aria-label", &decl.label)
        .attr("aria-valuetext", format!("{text} {unit}"))
        .on_input(on_input)
        .on_change(on_commit);
    let field = el("input")
        .attr("type", "text")
        .attr("inputmode", "decimal")
        .value(text.clone())
        .attr(
            "aria-label",
            translate(
                if unit.is_empty() { "control-value" } else { "control-value-in" },
                &[("what", decl.label.clone()), ("unit", unit.clone())],
            ),
        )
        .on_change(commit_typed_value(decl.clone(), &unit, text, on_change));
    el("div")
        .class(if decl.label.chars().count() > 15 || param.real_name.is_some() {
            "setting-row long"
        } else {
            "setting-row"
        })
        .attr("title", &decl.help)
        .child(el("label").child(label_text(param)))
        .child(range)
        .child(el("span").class("num").child(field).child(el("u").child(unit)))
}

/// Renders a dropdown for the kind of distribution, a field for each of its parameters, and a density plot.
fn distribution_control(param: &ParamControl<'_>) -> El {
    let ParamControl { decl, value, on_change, .. } = param;
    let distribution: Distribution = netsplit_lab::scenario::from_value(value).unwrap_or_default();
    let (kind, fields) = distributions::to_fields(&distribution);
    let quantiles = netsplit_lab::quantiles(&distribution);
    let on_kind_change = {
        let on_change = (*on_change).clone();
        Callback::from(move |event: Event| {
            if let Some(next) = distributions::convert(&distribution, &input_value(&event)) {
                on_change.emit(netsplit_lab::scenario::to_value(&next));
            }
        })
    };
    let editable_kind = distributions::DISTRIBUTION_KINDS.iter().find(|candidate| candidate.id == kind);
    let field_ids: &[&'static str] = editable_kind.map_or(&[], |kind| kind.field_ids);
    let label = &decl.label;
    let select = el("select")
        .class("select sm")
        .attr("aria-label", translate("control-law", &[("what", label.clone())]))
        .on_change(on_kind_change)
        .children(distributions::DISTRIBUTION_KINDS.iter().map(|candidate| {
            option(candidate.id.to_owned(), translate(candidate.label_id, &[]), candidate.id == kind)
        }))
        // Mixtures and empirical distributions can be displayed but not selected.
        .child(editable_kind.is_none().then(|| option(kind.to_owned(), kind.to_owned(), true)));
    let labeled_field = |(index, (label_id, text)): (usize, (&&'static str, &String))| {
        let name = raw_message(label_id);
        let (on_change, fields) = ((*on_change).clone(), fields.clone());
        let on_commit = Callback::from(move |event: Event| {
            let mut edited = fields.clone();
            edited[index] = input_value(&event);
            let distribution = distributions::from_fields(kind, &edited)
                .map(|distribution| netsplit_lab::scenario::to_value(&distribution));
            commit_or_revert(
                &event,
                distribution,
                &fields[index],
                raw_message("control-a-delay"),
                &on_change,
            );
        });
        let field = el("input")
            .class("box sm")
            .attr("type", "text")
            .value(text)
            .on_change(on_commit)
            .attr("aria-label", format!("{label}, {name}"));
        el("label").child(el("span").class("muted").child(name)).child(field)
    };
    let body = el("div")
        .class("distribution wide")
        .child(dropdown("pick", select))
        .children(field_ids.iter().zip(&fields).enumerate().map(labeled_field));
    fragment().child(labeled(param, body)).child(density_plot(label, &quantiles))
}

/// Plots the density of a distribution, given its quantiles, and marks the p50 and p99.
fn density_plot(label: &str, quantiles: &[Nanos]) -> El {
    let (width, height) = (230.0, 26.0);
    let curve = density_curve(quantiles, width, height);
    let tick_labels: Vec<&str> = curve.ticks.iter().map(|tick| tick.label.as_str()).collect();
    let description = format!("{label}: {}", tick_labels.join(", "));
    let tick = |CurveTick { x, label, label_x }: &CurveTick| {
        let text = el("text")
            .class("ax")
            .attr("x", format!("{label_x:.1}"))
            .attr("y", "39")
            .attr("text-anchor", "middle")
            .child(label);
        fragment().child(el("path").class("tick").attr("d", format!("M{x:.1} 4V{height}"))).child(text)
    };
    el("svg")
        .class("spread")
        .attr("viewBox", format!("0 0 {width} 42"))
        .attr("role", "img")
        .attr("aria-label", description)
        .child(el("path").attr("d", &curve.path))
        .children(curve.ticks.iter().map(tick))
}
