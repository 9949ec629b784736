//! A fault of the run.

use netsplit_lab::scenario::catalogue::ParamDecl;
use netsplit_lab::scenario::{Duration, Fault};
use netsplit_lab::text::{plain, say};
use netsplit_lab::{idle, numbers};
use yew::prelude::*;

use super::view::{property_row, section_title};
use crate::app::msg::Msg;
use crate::run::actions::RunMsg;
use crate::run::model::Run;
use crate::setup::params::{self, FieldText};
use crate::util::format;
use crate::widgets::controls::{self, duration_hint, input_value, set_validation_error, switch};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// A fault.
pub fn view(run: &Run, dispatch: &Callback<Msg>, index: usize) -> El {
    let Some(block) = run.panels.faults.iter().find(|f| f.index == index) else {
        return el("p").class("empty").child(plain("fault-gone"));
    };
    let now = run.panels.now;
    let active = block.from <= now && now < block.to;
    let decl = run.catalog.fault(&block.kind);
    let until = || {
        let whole = block.to >= run.panels.duration;
        property_row(
            plain("label-until"),
            if whole { plain("fault-to-end").to_owned() } else { format::time(block.to) },
        )
    };
    let button = |msg: Msg, id: &str, label: &'static str| {
        el("button")
            .class("btn line sm")
            .emit_on_click(dispatch, msg)
            .child(icon(id, "i16"))
            .child(plain(label))
    };
    // What chaos makes is not in the document's list, and is not edited.
    let own = run.session.as_ref().and_then(|s| s.fault(index)).zip(decl);
    let times = match &own {
        None => fragment()
            .child(property_row(plain("fault-from"), format::time(block.from)))
            .child((block.to > block.from).then(until)),
        Some((fault, decl)) => fragment()
            .child(field(
                dispatch,
                index,
                fault,
                "fault-from",
                fault.at.to_string(),
                String::new(),
                |fault, text| text.parse().map(|at| fault.at = at).is_ok(),
            ))
            .child(decl.has_duration.then(|| {
                let lasts = fault.lasts.map(|lasts| lasts.to_string()).unwrap_or_default();
                field(
                    dispatch,
                    index,
                    fault,
                    "label-lasts",
                    lasts,
                    plain("label-until-healed").to_owned(),
                    |fault, text| {
                        fault.lasts = text.parse::<Duration>().ok().filter(|lasts| lasts.0 > 0);
                        fault.lasts.is_some() || text.is_empty()
                    },
                )
            })),
    };
    let acts = el("div")
        .class("acts")
        .child(active.then(|| button(RunMsg::HealFault(index).into(), "i-heal", "fault-heal")))
        .child(button(RunMsg::RemoveFault(index).into(), "i-x", "fault-remove"));
    let acts = if own.is_some() {
        fragment().child(acts).child(el("p").class("hint").child(plain("fault-about")))
    } else {
        el("p").class("hint").child(plain("fault-chaos"))
    };
    let body =
        el("section")
            .child(section_title(
                &block.label,
                if active { plain("fault-active") } else { plain("fault-over") }.to_owned(),
            ))
            .child(el("p").class("muted").child(decl.map(|d| d.label.clone()).unwrap_or_default()))
            .child(times)
            .children(own.iter().flat_map(|(fault, decl)| {
                decl.params.iter().map(|decl| amount(dispatch, index, fault, decl))
            }))
            .child(block.no_effect.then(|| {
                let why = idle(&run.scenario, &block.kind);
                let why = why.unwrap_or_else(|| plain("fault-no-target").to_owned());
                property_row(plain("fault-effect"), say("fault-no-effect", &[("why", why)]))
            }))
            .child(acts);
    el("div").class("ins").child(body)
}

/// A field that changes the fault by what is typed into it.
fn field(
    dispatch: &Callback<Msg>,
    index: usize,
    fault: &Fault,
    label: &'static str,
    value: String,
    none: String,
    change: fn(&mut Fault, &str) -> bool,
) -> El {
    let (dispatch, fault) = (dispatch.clone(), fault.clone());
    let on_change = Callback::from(move |event: Event| {
        let mut fault = fault.clone();
        let fine = change(&mut fault, &numbers::typed(&input_value(&event)));
        set_validation_error(&event, (!fine).then(duration_hint));
        if fine {
            dispatch.emit(RunMsg::ReplaceFault { index, fault }.into());
        }
    });
    let key = format!("{index} {label}");
    let field = controls::text_field(&key, value, on_change)
        .class("box")
        .attr("aria-label", plain(label))
        .attr("placeholder", none);
    el("div").key(key).class("kv").child(el("span").child(plain(label))).child(field)
}

/// An amount of the fault.
fn amount(dispatch: &Callback<Msg>, index: usize, fault: &Fault, decl: &ParamDecl) -> El {
    let value = fault.params.get(&decl.id).unwrap_or(&decl.default);
    if let Some(checked) = value.as_bool() {
        let mut other = fault.clone();
        other.params.insert(decl.id.clone(), (!checked).into());
        return property_row(
            &decl.label,
            switch(&decl.label, checked)
                .emit_on_click(dispatch, RunMsg::ReplaceFault { index, fault: other }),
        );
    }
    let FieldText { text, unit } = params::field_text(decl, value);
    let (dispatch, fault, owned, behind) = (dispatch.clone(), fault.clone(), decl.clone(), unit.clone());
    let on_change = Callback::from(move |event: Event| {
        let value = params::parse_input(&owned, &input_value(&event), &behind);
        set_validation_error(&event, value.is_none().then(|| params::describe_range(&owned)).as_deref());
        if let Some(value) = value {
            let mut fault = fault.clone();
            fault.params.insert(owned.id.clone(), value);
            dispatch.emit(RunMsg::ReplaceFault { index, fault }.into());
        }
    });
    let key = format!("{index} {}", decl.id);
    let field = controls::text_field(&key, text, on_change).class("box").attr("aria-label", &decl.label);
    el("div")
        .key(key)
        .class("kv")
        .attr("title", &decl.help)
        .child(el("span").child(&decl.label))
        .child(el("span").child(field).child(" ").child(unit))
}
