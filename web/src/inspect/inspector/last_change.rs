//! Shows how a node's most recent event changed its state, with the old values struck out.
//!
//! A *fact* is a labeled value that a node reports, such as its term. Its *caption* is the second line of
//! text inside the node on the stage.

use netsplit_lab::NodeFrame;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::present::node_diff::{FieldChange, NodeDiff};

use super::view::{property_row, section_title};
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::terms::link_first_term;

/// Returns the changes that the most recent event made to `node`. They are only computed while paused.
pub fn for_node(run: &Run, node: u32) -> Option<&NodeDiff> {
    run.last_change.as_ref().filter(|last_change| last_change.node == node)?.changes.as_ref()
}

/// Renders one fact of a node. If `diff` changed it, the row also has the old value and the time of the change.
pub fn fact_row(diff: Option<&NodeDiff>, label: &str, value: &str) -> El {
    if let Some(diff) = diff
        && let Some(change) = diff.fields.iter().find(|change| change.label == label)
    {
        return change_row(change).child(el("time").child(format::precise_time(diff.time)));
    }
    property_row(link_first_term(&format::sentence_case(label)), value.to_owned())
}

/// Renders a field's new value next to its old one. An empty label stands for the node's caption.
fn change_row(change: &FieldChange) -> El {
    let old = change.before.clone().unwrap_or_else(|| raw_message("label-none").to_owned());
    let struck_out =
        el("s").child(el("span").class("sr").child(raw_message("changed-before")).child(" ")).child(old);
    let new = change.after.clone().unwrap_or_else(|| raw_message("label-none").to_owned());
    let value = fragment().child(el("b").child(new)).child(" ").child(struck_out);
    let label = if change.label.is_empty() {
        raw_message("node-caption").to_owned()
    } else {
        format::sentence_case(&change.label)
    };
    el("div")
        .class("kv c")
        .child(el("span").child(link_first_term(&label)))
        .child(el("span").class("both").child(value))
}

/// Describes the event, and lists the changes that [`fact_row`] does not already show.
pub fn section(diff: &NodeDiff, node: &NodeFrame, now: u64) -> El {
    let has_no_fact_row = |change: &&FieldChange| !node.facts.iter().any(|fact| fact.label == change.label);
    let age = if diff.time == now {
        raw_message("changed-now").to_owned()
    } else {
        translate("changed-ago", &[("time", format::duration(now - diff.time))])
    };
    let no_change_note = || el("p").class("muted").child(raw_message("changed-nothing"));
    let other_changes = diff.fields.iter().filter(has_no_fact_row);
    let parts = diff.sentence_parts(&node.name);
    let sentence = el("p").class("last").child(el("b").child(parts.subject)).child(parts.predicate);
    el("section")
        .class("lastev")
        .child(section_title(
            raw_message("changed-title"),
            format!("{}, {age}", format::precise_time(diff.time)),
        ))
        .child(sentence)
        .child(diff.fields.is_empty().then(no_change_note))
        .children(other_changes.map(change_row))
}
