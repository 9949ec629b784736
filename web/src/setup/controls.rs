//! Builds the input control for a declared parameter.

use std::rc::Rc;

use netsplit_lab::scenario::ParamKind;
use netsplit_lab::scenario::catalogue::{Control, ParamDecl};
use netsplit_lab::scenario::json::number;
use netsplit_lab::text::{plain, say};
use netsplit_scenario::Distribution;
use serde_json::Value;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::density::{CurveTick, density_curve};
use super::params::{self, FieldText};
use super::{distributions, slider};
use crate::shell::island::IslandMsg;
use crate::widgets::controls::{dropdown, input_value, option, set_validation_error, switch};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::terms::link_first_term;

/// What a control is for.
pub struct ParamControl<'a> {
    /// The declaration.
    pub decl: &'a ParamDecl,
    /// What it stands at.
    pub value: Value,
    /// Tells it from its neighbours.
    pub key: String,
    /// Hears a new value.
    pub on_change: Callback<Value>,
    /// The slider that is being dragged, and its value.
    pub draft: &'a Option<(String, Value)>,
    /// Hears that one is.
    pub on_drag: &'a Callback<IslandMsg>,
}

/// A control for a declared parameter, with its name.
pub fn param_control(param: ParamControl<'_>) -> El {
    let ParamControl { decl, value, on_change, .. } = &param;
    let control = match (&decl.kind, &decl.control) {
        (ParamKind::Bool, _) => {
            let checked = value.as_bool().unwrap_or(false);
            labelled(decl, switch(&decl.label, checked).emit_on_click(on_change, Value::from(!checked)))
        }
        (ParamKind::Choice { options }, control) => choice(&param, options, *control),
        (ParamKind::Distribution { .. }, _) => distribution_control(&param),
        (ParamKind::Text { .. } | ParamKind::Node, _) => field_row(&param),
        (_, Control::Slider { .. }) => slider(&param),
        _ => field_row(&param),
    };
    control.key(param.key)
}

fn labelled(decl: &ParamDecl, body: El) -> El {
    let label = el("span").class("lab").child(link_first_term(&decl.label));
    el("div").class("param").attr("title", &decl.help).child(label).child(body)
}

fn choice(param: &ParamControl<'_>, options: &[(String, String)], control: Control) -> El {
    let ParamControl { decl, value, on_change, .. } = param;
    let now = value.as_str().unwrap_or_default();
    // What has no room side by side is a list: 226 px, 6 for a letter, 14 around each word.
    let letters: usize = options.iter().map(|o| o.1.len()).sum();
    let body = if control == Control::Segmented && letters * 6 + options.len() * 14 <= 226 {
        let entry = |(id, label): &(String, String)| {
            el("button")
                .attr("aria-pressed", id == now)
                .attr("title", label)
                .emit_on_click(on_change, Value::from(id.as_str()))
                .child(label)
        };
        let group = el("div").class("seg wide").attr("role", "group").attr("aria-label", &decl.label);
        group.children(options.iter().map(entry))
    } else {
        let entry = |(id, label): &(String, String)| option(id.clone(), label.clone(), id == now);
        let list = el("select")
            .class("select sm")
            .attr("aria-label", &decl.label)
            .emit_on_change(on_change, Value::String);
        dropdown("pick wide", list.children(options.iter().map(entry)))
    };
    labelled(decl, body)
}

fn field_row(param: &ParamControl<'_>) -> El {
    let ParamControl { decl, value, on_change, .. } = param;
    let FieldText { mut text, unit } = params::field_text(decl, value);
    if value.is_null() {
        text.clear();
    }
    let field = el("input")
        .attr("type", "text")
        .attr("inputmode", "decimal")
        .value(text.clone())
        .attr("placeholder", plain("control-none"))
        .attr("aria-label", &decl.label)
        .on_change(commit(Rc::new((*decl).clone()), &unit, text, on_change));
    el("div")
        .class("prow field-row")
        .attr("title", &decl.help)
        .child(el("label").child(link_first_term(&decl.label)))
        .child(el("span").class("num").child(field).child(el("u").child(unit)))
}

/// Takes what was typed into a field; what is not possible gives way to `before`, and it is said what is.
fn commit(decl: Rc<ParamDecl>, unit: &str, before: String, on_change: &Callback<Value>) -> Callback<Event> {
    let (unit, on_change) = (unit.to_owned(), on_change.clone());
    Callback::from(move |event: Event| {
        take(
            &event,
            params::parse_input(&decl, &input_value(&event), &unit),
            (&before, &params::describe_range(&decl)),
            &on_change,
        );
    })
}

fn take(event: &Event, value: Option<Value>, (before, possible): (&str, &str), on_change: &Callback<Value>) {
    set_validation_error(event, value.is_none().then_some(possible));
    match value {
        Some(value) => on_change.emit(value),
        None => event.target_dyn_into::<HtmlInputElement>().into_iter().for_each(|it| it.set_value(before)),
    }
}

/// A slider with its field: dragging shows the value, letting go takes it.
fn slider(param: &ParamControl<'_>) -> El {
    let ParamControl { decl, key: name, on_change, on_drag, .. } = param;
    let start = params::to_number(decl, &param.value).unwrap_or(0.0);
    let draft = param.draft.as_ref().filter(|(dragged, _)| dragged == name).map(|(_, value)| value);
    let value = draft.unwrap_or(&param.value);
    let now = params::to_number(decl, value).unwrap_or(start);
    // The ends stay where they are while it is dragged.
    let place = slider::position_in(slider::range(decl, start), now);
    let FieldText { text, unit } = params::field_text(decl, value);
    let decl = Rc::new((*decl).clone());
    let oninput = {
        let (on_drag, decl, name) = ((*on_drag).clone(), decl.clone(), name.clone());
        Callback::from(move |event: InputEvent| {
            if let Some(place) = number(&input_value(&event)) {
                on_drag.emit(IslandMsg::SetSliderDraft(Some((
                    name.clone(),
                    slider::value_at(&decl, start, place),
                ))));
            }
        })
    };
    let on_commit = {
        let (on_drag, decl, on_change) = ((*on_drag).clone(), decl.clone(), on_change.clone());
        Callback::from(move |event: Event| {
            let place = number(&input_value(&event));
            on_drag.emit(IslandMsg::SetSliderDraft(None));
            if let Some(place) = place {
                on_change.emit(slider::value_at(&decl, start, place));
            }
        })
    };
    let range = el("input")
        .attr("type", "range")
        .attr("min", "0")
        .attr("max", slider::STEP_COUNT.to_string())
        .attr("step", "1")
        .value(format!("{place:.0}"))
        .attr("data-css", format!("--v:{:.1}%", place.round() / 10.0))
        .attr("aria-label", &decl.label)
        .attr("aria-valuetext", format!("{text} {unit}"))
        .on_input(oninput)
        .on_change(on_commit);
    let field = el("input")
        .attr("type", "text")
        .attr("inputmode", "decimal")
        .value(text.clone())
        .attr(
            "aria-label",
            say(
                if unit.is_empty() { "control-value" } else { "control-value-in" },
                &[("what", decl.label.clone()), ("unit", unit.clone())],
            ),
        )
        .on_change(commit(decl.clone(), &unit, text, on_change));
    el("div")
        .class(if decl.label.chars().count() > 15 { "prow long" } else { "prow" })
        .attr("title", &decl.help)
        .child(el("label").child(link_first_term(&decl.label)))
        .child(range)
        .child(el("span").class("num").child(field).child(el("u").child(unit)))
}

/// A distribution: its kind and its fields.
fn distribution_control(param: &ParamControl<'_>) -> El {
    let ParamControl { decl, value, on_change, .. } = param;
    let distribution: Distribution = netsplit_lab::scenario::from_value(value).unwrap_or_default();
    let (kind, fields) = distributions::to_fields(&distribution);
    let spans = netsplit_lab::quantiles(&distribution);
    let change = {
        let on_change = (*on_change).clone();
        Callback::from(move |event: Event| {
            if let Some(next) = distributions::convert(&distribution, &input_value(&event)) {
                on_change.emit(netsplit_lab::scenario::to_value(&next));
            }
        })
    };
    let known = distributions::DISTRIBUTION_KINDS.iter().find(|known| known.id == kind);
    let names: &[&'static str] = known.map_or(&[], |known| known.field_ids);
    let label = &decl.label;
    let list = el("select")
        .class("select sm")
        .attr("aria-label", say("control-law", &[("what", label.clone())]))
        .on_change(change)
        .children(
            distributions::DISTRIBUTION_KINDS
                .iter()
                .map(|known| option(known.id.to_owned(), say(known.label_id, &[]), known.id == kind)),
        )
        .child(known.is_none().then(|| option(kind.to_owned(), kind.to_owned(), true)));
    let mut body = el("div").class("law wide").child(dropdown("pick", list));
    let entry = |(at, (name, text)): (usize, (&&'static str, &String))| {
        let name = plain(name);
        let (on_change, fields) = ((*on_change).clone(), fields.clone());
        let on_commit = Callback::from(move |event: Event| {
            let mut next = fields.clone();
            next[at] = input_value(&event);
            let distribution = distributions::from_fields(kind, &next)
                .map(|distribution| netsplit_lab::scenario::to_value(&distribution));
            take(&event, distribution, (&fields[at], plain("control-a-delay")), &on_change);
        });
        let field = el("input")
            .class("box sm")
            .attr("type", "text")
            .value(text)
            .on_change(on_commit)
            .attr("aria-label", format!("{label}, {name}"));
        el("label").child(el("span").class("muted").child(name)).child(field)
    };
    body = body.children(names.iter().zip(&fields).enumerate().map(entry));
    let label = label.clone();
    fragment().child(labelled(decl, body)).child(plot(&label, &spans))
}

/// How spans are spread, with the median and the slowest hundredth.
fn plot(label: &str, spans: &[u64]) -> El {
    let (width, height) = (230.0, 26.0);
    let curve = density_curve(spans, width, height);
    let said: Vec<&str> = curve.ticks.iter().map(|tick| tick.label.as_str()).collect();
    let said = format!("{label}: {}", said.join(", "));
    let tick = |CurveTick { x, label: name, label_x: middle }: &CurveTick| {
        let name = el("text")
            .class("ax")
            .attr("x", format!("{middle:.1}"))
            .attr("y", "39")
            .attr("text-anchor", "middle")
            .child(name);
        fragment().child(el("path").class("tick").attr("d", format!("M{x:.1} 4V{height}"))).child(name)
    };
    el("svg")
        .class("spread")
        .attr("viewBox", format!("0 0 {width} 42"))
        .attr("role", "img")
        .attr("aria-label", said)
        .child(el("path").attr("d", &curve.path))
        .children(curve.ticks.iter().map(tick))
}
