//! The inspector page for a message.

use netsplit_lab::MessageFrame;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::present::code::{BodyField, message_body};
use netsplit_lab::scenario::Target;
use yew::prelude::*;

use super::view::{fault_button, property_row, section_title};
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::{message_glyph, unknown_message_glyph};

/// Renders the page. The selected message may have arrived since, or not be sent yet after a rewind.
pub fn view(run: &Run, dispatch: &Callback<Intent>, message: &MessageFrame) -> El {
    let node_name = |id: u32| {
        run.frame.nodes.iter().find(|node| node.id == id).map_or_else(String::new, |node| node.name.clone())
    };
    let kind = run.session.as_ref().and_then(|session| session.legend.get(message.kind as usize));
    let label = kind.map_or("", |kind| &kind.label);
    let glyph = kind.map_or_else(unknown_message_glyph, message_glyph);
    let target = message.id.parse().map(Target::Message).unwrap_or_default();
    let has_fault = |kind: &str| {
        let mut faults = run.session.iter().flat_map(|session| &session.experiment().document().faults);
        faults.any(|fault| fault.kind == kind && fault.target == target && fault.at.0 <= run.panels.now)
    };
    // A delay postpones the arrival, and so does a drop on a TCP connection.
    let may_be_postponed = has_fault("drop_message") || has_fault("delay_message");
    let is_postponed = |other: &MessageFrame| {
        let sending = |message: &MessageFrame| (message.from, message.to, message.sent, message.kind);
        may_be_postponed && other.due > message.due && sending(other) == sending(message)
    };
    let mut in_flight = run.frame.messages.iter().filter(|other| !other.lost);
    let current = in_flight.find(|other| other.is_same_message(message) || is_postponed(other));
    let (is_in_flight, due) = (current.is_some(), current.unwrap_or(message).due);
    let is_retransmitted = due > message.due && has_fault("drop_message");
    let state = raw_message(if is_in_flight {
        "message-flying"
    } else if message.lost {
        "message-lost"
    } else if run.panels.now < message.sent {
        "message-unsent"
    } else {
        "message-gone"
    });
    let accepts_faults = is_in_flight && !run.is_immune(message.from) && !run.is_immune(message.to);
    let button = |kind: &'static str, label_id: &'static str| {
        fault_button(dispatch, kind, raw_message(label_id), target.clone())
            .bool_attr("disabled", !accepts_faults)
    };
    let arrival_rows = || {
        fragment().child(property_row(raw_message("message-arrives"), format::precise_time(due))).child(
            property_row(raw_message("message-takes"), format::duration(due.saturating_sub(message.sent))),
        )
    };
    let kind_label = el("b").class("kind").child(glyph).child(label.to_owned());
    let section = el("section")
        .child(section_title(label, state.to_owned()))
        .child(el("div").class("kv").child(el("span").child(raw_message("label-kind"))).child(kind_label))
        .child(property_row(raw_message("message-from"), node_name(message.from)))
        .child(property_row(raw_message("message-to"), node_name(message.to)))
        .child(property_row(raw_message("message-sent"), format::precise_time(message.sent)))
        .child((!message.lost).then(arrival_rows))
        .child(is_retransmitted.then(|| el("p").class("hint").child(raw_message("message-retransmitted"))))
        .child(
            el("div")
                .class("acts")
                .child(button("drop_message", "message-drop"))
                .child(button("delay_message", "message-delay"))
                .child(button("duplicate_message", "message-duplicate")),
        );
    let fields = run.session.as_ref().map(|session| message_body(session.experiment(), message));
    let body = fields.filter(|fields| !fields.is_empty()).map(|fields| {
        el("section")
            .child(el("h3").child(raw_message("code-message-body")))
            .children(fields.into_iter().map(|BodyField { name, json: value }| property_row(name, value)))
    });
    el("div").class("ins").child(section).child(body)
}
