//! The inspector page for a fault, with fields for editing its timing and parameters.

use netsplit_lab::i18n::numbers::normalize_input;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::catalogue::ParamDecl;
use netsplit_lab::scenario::{Duration, Fault};
use netsplit_lab::{FaultBlock, no_op_reason};
use yew::prelude::*;

use super::view::{action_button, property_row, section_title};
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::run::model::Run;
use crate::session::settings::params::{self, FieldText};
use crate::ui::util::format;
use crate::ui::widgets::controls::{self, duration_hint, input_value, set_validation_error, switch};
use crate::ui::widgets::dom::{El, el, fragment};

/// Renders the page for the fault with this index.
pub fn view(run: &Run, dispatch: &Callback<Intent>, index: usize) -> El {
    // A block is the fault as the timeline shows it, with its actual start and end.
    let Some(block) = run.panels.faults.iter().find(|block| block.index == index) else {
        return el("p").class("empty").child(raw_message("fault-gone"));
    };
    let is_active = (block.from..block.to).contains(&run.panels.now);
    let own_decl = run.find_fault(&block.kind);
    let decl = run.catalog.fault(&block.kind).or(own_decl.as_ref());
    // Randomly generated (chaos) faults are not listed in the scenario, so they cannot be edited.
    let session = run.session.as_ref().filter(|_| !run.is_recording());
    let editable = session.and_then(|session| session.fault(index)).zip(decl);

    let timing = match &editable {
        Some((fault, decl)) => fragment()
            .child(start_field(dispatch, index, fault))
            .child(decl.has_duration.then(|| duration_field(dispatch, index, fault))),
        None => read_only_timing(block, run.panels.duration),
    };
    let param_fields = editable
        .iter()
        .flat_map(|(fault, decl)| decl.params.iter().map(|param| param_field(dispatch, index, fault, param)));
    let no_op_row = block.no_effect.then(|| {
        let reason = no_op_reason(&run.scenario, &block.kind)
            .unwrap_or_else(|| raw_message("fault-no-target").to_owned());
        property_row(raw_message("fault-effect"), translate("fault-no-effect", &[("why", reason)]))
    });
    let footer = if editable.is_some() {
        let heal_button = (is_active && block.can_heal()).then(|| {
            action_button(dispatch, RunMsg::HealFault(index).into(), "i-heal", raw_message("fault-heal"))
        });
        let remove_button =
            action_button(dispatch, RunMsg::RemoveFault(index).into(), "i-x", raw_message("fault-remove"));
        fragment()
            .child(el("div").class("acts").child(heal_button).child(remove_button))
            .child(el("p").class("hint").child(raw_message("fault-about")))
    } else {
        el("p").class("hint").child(session.map_or("", |_| raw_message("inspector-chaos")))
    };
    let status = if is_active { raw_message("fault-active") } else { raw_message("fault-over") };
    let section = el("section")
        .child(section_title(run.fault_descriptions().get(index).unwrap_or(&block.label), status.to_owned()))
        .child(el("p").class("muted").child(decl.map(|decl| decl.label.clone()).unwrap_or_default()))
        .child(timing)
        .children(param_fields)
        .child(no_op_row)
        .child(footer);
    el("div").class("ins").child(section)
}

fn read_only_timing(block: &FaultBlock, run_duration: u64) -> El {
    let end_row = || {
        let end = if block.to >= run_duration {
            raw_message("fault-to-end").to_owned()
        } else {
            format::time(block.to)
        };
        property_row(raw_message("label-until"), end)
    };
    fragment()
        .child(property_row(raw_message("fault-from"), format::time(block.from)))
        .child((block.to > block.from).then(end_row))
}

fn start_field(dispatch: &Callback<Intent>, index: usize, fault: &Fault) -> El {
    let field = TimeField {
        label_id: "fault-from",
        text: fault.at.to_string(),
        placeholder: "",
        apply: |fault, text| text.parse().map(|start| fault.at = start).is_ok(),
    };
    field.view(dispatch, index, fault)
}

fn duration_field(dispatch: &Callback<Intent>, index: usize, fault: &Fault) -> El {
    let field = TimeField {
        label_id: "label-lasts",
        text: fault.lasts.map(|duration| duration.to_string()).unwrap_or_default(),
        placeholder: raw_message("label-until-healed"),
        apply: |fault, text| {
            fault.lasts = text.parse::<Duration>().ok().filter(|&Duration(ns)| ns > 0);
            // An empty field is valid: the fault then lasts until it is healed.
            fault.lasts.is_some() || text.is_empty()
        },
    };
    field.view(dispatch, index, fault)
}

/// A text field that edits a fault's start time or duration.
struct TimeField {
    label_id: &'static str,
    text: String,
    placeholder: &'static str,
    /// Stores the entered text in the fault. Returns `false` if the text is invalid.
    apply: fn(&mut Fault, &str) -> bool,
}

impl TimeField {
    fn view(self, dispatch: &Callback<Intent>, index: usize, fault: &Fault) -> El {
        let Self { label_id, text, placeholder, apply } = self;
        let (dispatch, fault) = (dispatch.clone(), fault.clone());
        let on_change = Callback::from(move |event: Event| {
            let mut fault = fault.clone();
            let is_valid = apply(&mut fault, &normalize_input(&input_value(&event)));
            set_validation_error(&event, (!is_valid).then(duration_hint));
            if is_valid {
                dispatch.emit(RunMsg::ReplaceFault { index, fault }.into());
            }
        });
        let key = format!("{index} {label_id}");
        let input = controls::text_field(&key, text, on_change)
            .class("box")
            .attr("aria-label", raw_message(label_id))
            .attr("placeholder", placeholder);
        el("div").key(key).class("kv").child(el("span").child(raw_message(label_id))).child(input)
    }
}

/// Renders a switch for a boolean parameter, or a text field for any other.
fn param_field(dispatch: &Callback<Intent>, index: usize, fault: &Fault, decl: &ParamDecl) -> El {
    let value = fault.params.get(&decl.id).unwrap_or(&decl.default);
    if let Some(checked) = value.as_bool() {
        let mut toggled = fault.clone();
        toggled.params.insert(decl.id.clone(), (!checked).into());
        return property_row(
            &decl.label,
            switch(&decl.label, checked)
                .emit_on_click(dispatch, RunMsg::ReplaceFault { index, fault: toggled }),
        );
    }
    let FieldText { text, unit } = params::field_text(decl, value);
    let on_change = {
        let (dispatch, fault, decl, unit) = (dispatch.clone(), fault.clone(), decl.clone(), unit.clone());
        Callback::from(move |event: Event| {
            let value = params::parse_input(&decl, &input_value(&event), &unit);
            set_validation_error(&event, value.is_none().then(|| params::describe_range(&decl)).as_deref());
            if let Some(value) = value {
                let mut fault = fault.clone();
                fault.params.insert(decl.id.clone(), value);
                dispatch.emit(RunMsg::ReplaceFault { index, fault }.into());
            }
        })
    };
    let key = format!("{index} {}", decl.id);
    let field = controls::text_field(&key, text, on_change).class("box").attr("aria-label", &decl.label);
    el("div")
        .key(key)
        .class("kv")
        .attr("title", &decl.help)
        .child(el("span").child(&decl.label))
        .child(el("span").child(field).child(" ").child(unit))
}
