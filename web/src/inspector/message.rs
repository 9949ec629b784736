//! A message in flight.

use netsplit_lab::MessageFrame;
use netsplit_lab::scenario::Target;
use netsplit_lab::text::plain;
use yew::prelude::*;

use super::{row, title};
use crate::app::Msg;
use crate::model::format;
use crate::model::run::Run;
use crate::view::dom::{El, el, fragment};
use crate::view::icons::glyph;

/// A message.
pub fn message(run: &Run, on: &Callback<Msg>, sent: &MessageFrame) -> El {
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
        super::act(on, kind, plain(label), target).flag("disabled", !there)
    };
    let arrives = || {
        fragment()
            .with(row(plain("message-arrives"), format::instant(sent.due)))
            .with(row(plain("message-takes"), format::span(sent.due.saturating_sub(sent.sent))))
    };
    let look = el("b").class("kind").with(glyph(role, shape)).with(label.to_owned());
    let body = el("section")
        .with(title(label, state.to_owned()))
        .with(el("div").class("kv").with(el("span").with(plain("label-kind"))).with(look))
        .with(row(plain("message-from"), name(sent.from)))
        .with(row(plain("message-to"), name(sent.to)))
        .with(row(plain("message-sent"), format::instant(sent.sent)))
        .with((!sent.lost).then(arrives))
        .with(
            el("div")
                .class("acts")
                .with(act("drop_message", "message-drop"))
                .with(act("delay_message", "message-delay"))
                .with(act("duplicate_message", "message-duplicate")),
        );
    el("div").class("ins").with(body)
}
