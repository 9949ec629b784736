//! The bar with the active tool's instructions, parameters and duration.

use netsplit_lab::Frame;
use netsplit_lab::i18n::numbers::normalize_input;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::Duration;
use netsplit_lab::scenario::catalogue::{ParamDecl, TargetKind};
use yew::prelude::*;

use super::tool::ActiveTool;
use crate::msg::Msg;
use crate::settings::params::{self, FieldText};
use crate::stage::model::StageMsg;
use crate::widgets::controls::{duration_hint, input_value, set_validation_error, switch, text_field};
use crate::widgets::dom::{El, el};
use crate::widgets::icons::icon;

/// Renders the bar. `note` is an optional warning that appears after the instructions.
pub fn tool_options(
    active_tool: &ActiveTool,
    frame: &Frame,
    note: Option<El>,
    dispatch: &Callback<Msg>,
) -> El {
    let clients = frame.nodes.iter().filter(|node| node.client).map(|node| &node.name);
    // A fault on a single node applies on the click, so it needs no button. Links and partitions offer one as
    // soon as a node is picked.
    let applies_on_click = active_tool.decl.target == TargetKind::Node;
    let has_picked_nodes = !active_tool.picked_nodes.is_empty();
    let can_apply = active_tool.needs_no_target() || (has_picked_nodes && !applies_on_click);
    let hint = el("span")
        .attr("role", "status")
        .child(el("b").child(&active_tool.decl.label))
        .child(": ")
        .child(active_tool.hint(clients));
    let keyboard_hint = (active_tool.decl.target == TargetKind::Groups)
        .then(|| el("span").class("keyhint").child(raw_message("aim-keys")));
    let close_button = el("button")
        .class("btn sm sq away-tool")
        .attr("aria-label", raw_message("tool-away"))
        .emit_on_click(dispatch, StageMsg::SelectTool(None))
        .child(icon("i-x", "i16"));
    el("div")
        .key(active_tool.decl.kind.clone())
        .class("aimbar")
        .attr("role", "group")
        .attr("aria-label", translate("aim-name", &[("what", active_tool.decl.label.clone())]))
        .child(hint)
        .child(note)
        .child(keyboard_hint)
        .children(active_tool.decl.params.iter().map(|decl| param_field(active_tool, decl, dispatch)))
        .child(active_tool.decl.has_duration.then(|| duration_field(active_tool, dispatch)))
        .child(can_apply.then(|| {
            el("button")
                .class("btn solid sm")
                .emit_on_click(dispatch, StageMsg::ApplyTool)
                .child(raw_message("aim-apply"))
        }))
        .child(close_button)
}

fn duration_field(active_tool: &ActiveTool, dispatch: &Callback<Msg>) -> El {
    let dispatch = dispatch.clone();
    let on_change = Callback::from(move |event: Event| {
        let text = input_value(&event);
        let is_invalid = !text.trim().is_empty() && normalize_input(&text).parse::<Duration>().is_err();
        set_validation_error(&event, is_invalid.then(duration_hint));
        dispatch.emit(StageMsg::SetToolDuration(text).into());
    });
    let text = active_tool.duration.map(|duration| duration.to_string()).unwrap_or_default();
    let field = text_field(&format!("{} lasts", active_tool.decl.kind), text, on_change);
    el("label")
        .child(raw_message("aim-lasts"))
        .child(field.class("box").attr("placeholder", raw_message("label-until-healed")))
}

/// Renders a switch for a boolean parameter, or a text field for any other.
fn param_field(active_tool: &ActiveTool, decl: &ParamDecl, dispatch: &Callback<Msg>) -> El {
    let value = active_tool.param_value(decl);
    let id = decl.id.clone();
    let label = el("label").child(&decl.label);
    if let Some(checked) = value.as_bool() {
        return label.child(
            switch(&decl.label, checked)
                .emit_on_click(dispatch, StageMsg::SetToolParam { id, value: (!checked).into() }),
        );
    }
    let FieldText { text, unit } = params::field_text(decl, &value);
    let on_change = {
        let (decl, unit, dispatch) = (decl.clone(), unit.clone(), dispatch.clone());
        Callback::from(move |event: Event| {
            let value = params::parse_input(&decl, &input_value(&event), &unit);
            set_validation_error(&event, value.is_none().then(|| params::describe_range(&decl)).as_deref());
            if let Some(value) = value {
                dispatch.emit(StageMsg::SetToolParam { id: id.clone(), value }.into());
            }
        })
    };
    label
        .child(text_field(&format!("{} {}", active_tool.decl.kind, decl.id), text, on_change).class("box"))
        .child(unit)
}
