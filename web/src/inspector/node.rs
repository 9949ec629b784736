//! A node's state, log and tables.

use netsplit_lab::NodeFrame;
use netsplit_lab::declared::hues_are_shards;
use netsplit_lab::scenario::Target;
use netsplit_lab::text::{counted, plain, say};
use yew::prelude::*;

use super::view::{fault_button, property_row, section_title};
use super::{console, internals, last_change, structures};
use crate::app::msg::Msg;
use crate::faults::tool::POWER_CUT;
use crate::run::model::Run;
use crate::stage::theme;
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::terms::term_link;

/// A node.
pub fn view(run: &Run, dispatch: &Callback<Msg>, node: &NodeFrame) -> El {
    let shards = hues_are_shards(&run.scenario);
    let state = match node.status.as_str() {
        "up" | "" => node.state.clone(),
        other => say(&format!("status-{other}"), &[]),
    };
    let named = |kind: &str| run.catalog.fault(kind).map(|decl| decl.label.clone());
    let act = |kind: &str| {
        let label = run.find_tool(kind).map(|decl| decl.label).unwrap_or_default();
        fault_button(dispatch, kind, &label, Target::Node(node.name.clone()))
    };
    let crashed = node.status == "crashed";
    let down = crashed || node.status == "paused";
    let queue = |(serving, waiting, limit): (u32, u32, u32)| {
        let waits = if limit > 0 {
            say("label-of", &[("number", waiting.to_string()), ("all", limit.to_string())])
        } else {
            waiting.to_string()
        };
        fragment()
            .child(property_row(plain("node-serving"), format::count(u64::from(serving))))
            .child(property_row(plain("node-waiting"), waits))
    };
    let badge = |(kind, amount): &(String, String)| {
        property_row(
            named(kind).unwrap_or_else(|| format::sentence_case(&kind.replace('_', " "))),
            if amount.is_empty() { plain("fault-active").to_owned() } else { amount.clone() },
        )
    };
    let acts =
        if down { act("restart") } else { fragment().children(["crash", POWER_CUT, "pause"].map(act)) };
    let cell = |(label, hue, solid): &(String, u32, bool)| {
        let open = if *solid { "" } else { " open" };
        el("i").class(format!("{}{open}", theme::hue_class(*hue, shards))).child(label)
    };
    let log = || {
        let count = counted("count-entries", node.cells.len() as u64);
        let newest = node.cells.len().saturating_sub(120);
        let shown = el("div").class("cells").children(node.cells[newest..].iter().map(cell));
        if !node.cells_are.is_empty() {
            return el("section")
                .child(section_title(&format::sentence_case(&node.cells_are), count))
                .child(shown);
        }
        el("section").child(section_title(plain("field-log"), count)).child(shown).child(
            el("p").class("muted").child(if crashed {
                fragment().child(plain("node-log-disk"))
            } else {
                let dashed = term_link("log-cell", plain("node-log-dashed"));
                fragment()
                    .child(plain("node-log-solid"))
                    .child(" ")
                    .child(dashed)
                    .child(": ")
                    .child(plain("node-log-open"))
            }),
        )
    };
    let line = |(label, value, hue): &(String, String, u32)| {
        let swatch = (*hue > 0).then(|| el("i").class(format!("swatch {}", theme::hue_class(*hue, shards))));
        el("div").class("kv").child(el("span").child(label)).child(el("b").child(swatch).child(value))
    };
    let changed = last_change::for_node(run, node.id);
    let facts = || {
        el("section")
            .child(el("h3").child(if crashed { plain("node-on-disk") } else { plain("field-state") }))
            .children(node.facts.iter().map(|(label, value)| last_change::fact_row(changed, label, value)))
    };
    let head = el("section")
        .child(section_title(&node.name, state))
        .child((!node.caption.is_empty()).then(|| {
            property_row(if crashed { plain("node-on-disk") } else { plain("node-caption") }, &node.caption)
        }))
        .children(node.badges.iter().map(badge))
        .child(node.queue.map(queue))
        .child(el("div").class("acts").child(acts).child((!down && !node.client).then(|| act("slow"))));
    let inside = node.inside.as_deref();
    el("div")
        .class("ins")
        .child(head)
        .child(changed.map(|changed| last_change::section(changed, node, run.panels.now)))
        .child((!node.client && !down).then(|| console::view(run, dispatch, &node.name)).flatten())
        .child((!node.facts.is_empty()).then(facts))
        .child((!node.cells.is_empty()).then(log))
        .child(inside.and_then(internals::timers))
        .child(inside.map(|inside| {
            fragment()
                .child(internals::disk(inside))
                .child(internals::clock(inside, run.frame.time))
                .child(internals::incarnations(inside, run.frame.time))
        }))
        .children(node.strips.iter().map(|strip| structures::range_strip(strip, shards)))
        .children(node.trees.iter().map(|tree| structures::tree(tree, shards)))
        .children(node.tables.iter().map(|(title, rows)| {
            el("section")
                .child(el("h3").child(format::sentence_case(title)))
                .children(rows.iter().take(200).map(line))
        }))
}
