//! The bar with the active tool's instructions, parameters and duration.

use netsplit_lab::Frame;
use netsplit_lab::scenario::Duration;
use netsplit_lab::scenario::catalogue::{ParamDecl, TargetKind};
use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::tool::ActiveTool;
use crate::app::msg::Msg;
use crate::setup::params::{self, FieldText};
use crate::stage::model::StageMsg;
use crate::widgets::controls::{duration_hint, input_value, set_validation_error, switch, text_field};
use crate::widgets::dom::{El, el};
use crate::widgets::icons::icon;

/// What the armed tool does, how much, and what to do next.
pub fn tool_options(
    active_tool: &ActiveTool,
    frame: &Frame,
    note: Option<El>,
    dispatch: &Callback<Msg>,
) -> El {
    let clients = frame.nodes.iter().filter(|node| node.client).map(|node| &node.name);
    let enough = active_tool.needs_no_target()
        || (!active_tool.picked_nodes.is_empty() && active_tool.decl.target != TargetKind::Node);
    let hint = el("span")
        .attr("role", "status")
        .child(el("b").child(&active_tool.decl.label))
        .child(": ")
        .child(active_tool.hint(clients));
    let keys = (active_tool.decl.target == TargetKind::Groups)
        .then(|| el("span").class("keyhint").child(plain("aim-keys")));
    let lasts = || {
        let dispatch = dispatch.clone();
        let on_change = Callback::from(move |event: Event| {
            let text = input_value(&event);
            let odd =
                !text.trim().is_empty() && netsplit_lab::numbers::typed(&text).parse::<Duration>().is_err();
            set_validation_error(&event, odd.then(duration_hint));
            dispatch.emit(StageMsg::SetToolDuration(text).into());
        });
        let now = active_tool.duration.map(|lasts| lasts.to_string()).unwrap_or_default();
        let field = text_field(&format!("{} lasts", active_tool.decl.kind), now, on_change);
        el("label")
            .child(plain("aim-lasts"))
            .child(field.class("box").attr("placeholder", plain("label-until-healed")))
    };
    let away = el("button")
        .class("btn sm sq away-tool")
        .attr("aria-label", plain("tool-away"))
        .emit_on_click(dispatch, StageMsg::SelectTool(None))
        .child(icon("i-x", "i16"));
    el("div")
        .key(active_tool.decl.kind.clone())
        .class("aimbar")
        .attr("role", "group")
        .attr("aria-label", say("aim-name", &[("what", active_tool.decl.label.clone())]))
        .child(hint)
        .child(note)
        .child(keys)
        .children(active_tool.decl.params.iter().map(|decl| amount(active_tool, decl, dispatch)))
        .child(active_tool.decl.has_duration.then(lasts))
        .child(enough.then(|| {
            el("button")
                .class("btn solid sm")
                .emit_on_click(dispatch, StageMsg::ApplyTool)
                .child(plain("aim-apply"))
        }))
        .child(away)
}

fn amount(active_tool: &ActiveTool, decl: &ParamDecl, dispatch: &Callback<Msg>) -> El {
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
    let (owned, behind, dispatch) = (decl.clone(), unit.clone(), dispatch.clone());
    let onchange = Callback::from(move |event: Event| {
        let value = params::parse_input(&owned, &input_value(&event), &behind);
        set_validation_error(&event, value.is_none().then(|| params::describe_range(&owned)).as_deref());
        value
            .into_iter()
            .for_each(|value| dispatch.emit(StageMsg::SetToolParam { id: id.clone(), value }.into()));
    });
    label
        .child(text_field(&format!("{} {}", active_tool.decl.kind, decl.id), text, onchange).class("box"))
        .child(unit)
}
