//! What the last event at a node changed in it, with the values before.

use netsplit_lab::NodeFrame;
use netsplit_lab::changes::{Change, Changed};
use netsplit_lab::text::{plain, say};

use super::view::{property_row, section_title};
use crate::run::model::Run;
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::terms::link_first_term;

/// What is known of the last event at this node, where the run stands still.
pub fn for_node(run: &Run, node: u32) -> Option<&Changed> {
    run.last_change.as_ref().filter(|last| last.node == node)?.changes.as_ref()
}

/// A fact of the node: what it was before is struck out.
pub fn fact_row(changed: Option<&Changed>, label: &str, value: &str) -> El {
    let found =
        changed.and_then(|changed| Some((changed, changed.fields.iter().find(|f| f.label == label)?)));
    match found {
        None => property_row(link_first_term(&format::sentence_case(label)), value.to_owned()),
        Some((changed, field)) => {
            line(label, field).child(el("time").child(format::precise_time(changed.time)))
        }
    }
}

/// A changed field: what it is now, and what it was.
fn line(label: &str, field: &Change) -> El {
    let old = field.before.clone().unwrap_or_else(|| plain("label-none").to_owned());
    let was = el("s").child(el("span").class("sr").child(plain("changed-before")).child(" ")).child(old);
    let new = field.after.clone().unwrap_or_else(|| plain("label-none").to_owned());
    let value = fragment().child(el("b").child(new)).child(" ").child(was);
    let label =
        if label.is_empty() { plain("node-caption").to_owned() } else { format::sentence_case(label) };
    el("div")
        .class("kv c")
        .child(el("span").child(link_first_term(&label)))
        .child(el("span").class("both").child(value))
}

/// The last event, and what it changed that has no row of its own among the node's facts.
pub fn section(changed: &Changed, node: &NodeFrame, now: u64) -> El {
    let own = |field: &&Change| !node.facts.iter().any(|(label, _)| *label == field.label);
    let when = match changed.time == now {
        true => plain("changed-now").to_owned(),
        false => say("changed-ago", &[("time", format::duration(now - changed.time))]),
    };
    let nothing = || el("p").class("muted").child(plain("changed-nothing"));
    let rest = changed.fields.iter().filter(own);
    let (subject, predicate) = format::split_subject(&node.name, &changed.sentence);
    let sentence = el("p").class("last").child(el("b").child(subject.to_owned())).child(predicate);
    el("section")
        .class("lastev")
        .child(section_title(
            plain("changed-title"),
            format!("{}, {when}", format::precise_time(changed.time)),
        ))
        .child(sentence)
        .child(changed.fields.is_empty().then(nothing))
        .children(rest.map(|field| line(&field.label, field)))
}
