//! A message in flight.

use netsplit_lab::MessageFrame;
use netsplit_lab::scenario::Target;
use netsplit_lab::text::plain;
use yew::prelude::*;

use super::view::{fault_button, property_row, section_title};
use crate::app::msg::Msg;
use crate::run::model::Run;
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::message_glyph;

/// A message.
pub fn view(run: &Run, dispatch: &Callback<Msg>, sent: &MessageFrame) -> El {
    let name =
        |id: u32| run.frame.nodes.iter().find(|n| n.id == id).map_or_else(String::new, |n| n.name.clone());
    let kind = run.session.as_ref().and_then(|session| session.legend.get(sent.kind as usize));
    let (label, role, shape) = kind.map_or(("", "", ""), |kind| (&kind.label, &kind.role, &kind.shape));
    let there = run.frame.messages.iter().any(|m| m.same(sent) && !m.lost);
    let state = plain(if there {
        "message-flying"
    } else if sent.lost {
        "message-lost"
    } else if run.panels.now < sent.sent {
        "message-unsent"
    } else {
        "message-gone"
    });
    let act = |kind: &'static str, label: &'static str| {
        let target = sent.id.parse().map(Target::Message).unwrap_or_default();
        fault_button(dispatch, kind, plain(label), target).bool_attr("disabled", !there)
    };
    let arrives = || {
        fragment()
            .child(property_row(plain("message-arrives"), format::time(sent.due)))
            .child(property_row(plain("message-takes"), format::duration(sent.due.saturating_sub(sent.sent))))
    };
    let look = el("b").class("kind").child(message_glyph(role, shape)).child(label.to_owned());
    let body = el("section")
        .child(section_title(label, state.to_owned()))
        .child(el("div").class("kv").child(el("span").child(plain("label-kind"))).child(look))
        .child(property_row(plain("message-from"), name(sent.from)))
        .child(property_row(plain("message-to"), name(sent.to)))
        .child(property_row(plain("message-sent"), format::time(sent.sent)))
        .child((!sent.lost).then(arrives))
        .child(
            el("div")
                .class("acts")
                .child(act("drop_message", "message-drop"))
                .child(act("delay_message", "message-delay"))
                .child(act("duplicate_message", "message-duplicate")),
        );
    el("div").class("ins").child(body)
}
