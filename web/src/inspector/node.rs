//! A node's state, log and tables.

use netsplit_lab::NodeFrame;
use netsplit_lab::declared::hues_are_shards;
use netsplit_lab::scenario::Target;
use netsplit_lab::text::{counted, plain, say};
use yew::prelude::*;

use super::{before, console, inside, row, shapes, title};
use crate::app::Msg;
use crate::model::format;
use crate::model::run::Run;
use crate::model::tool::POWER_CUT;
use crate::stage::theme;
use crate::view::dom::{El, el, fragment};
use crate::view::term::term;

/// A node.
pub fn node(run: &Run, on: &Callback<Msg>, node: &NodeFrame) -> El {
    let shards = hues_are_shards(&run.scenario);
    let state = match node.status.as_str() {
        "up" | "" => node.state.clone(),
        other => say(&format!("status-{other}"), &[]),
    };
    let named = |kind: &str| run.catalogue.fault(kind).map(|decl| decl.label.clone());
    let act = |kind: &str| {
        let label = run.tool(kind).map(|decl| decl.label).unwrap_or_default();
        super::act(on, kind, &label, Target::Node(node.name.clone()))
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
            .with(row(plain("node-serving"), format::count(u64::from(serving))))
            .with(row(plain("node-waiting"), waits))
    };
    let badge = |(kind, amount): &(String, String)| {
        row(
            named(kind).unwrap_or_else(|| format::sentence_case(&kind.replace('_', " "))),
            if amount.is_empty() { plain("fault-active").to_owned() } else { amount.clone() },
        )
    };
    let acts = if down { act("restart") } else { fragment().each(["crash", POWER_CUT, "pause"].map(act)) };
    let cell = |(label, hue, solid): &(String, u32, bool)| {
        let open = if *solid { "" } else { " open" };
        el("i").class(format!("{}{open}", theme::hue(*hue, shards))).with(label)
    };
    let log = || {
        let count = counted("count-entries", node.cells.len() as u64);
        let newest = node.cells.len().saturating_sub(120);
        let shown = el("div").class("cells").each(node.cells[newest..].iter().map(cell));
        if !node.cells_are.is_empty() {
            return el("section").with(title(&format::sentence_case(&node.cells_are), count)).with(shown);
        }
        el("section").with(title(plain("field-log"), count)).with(shown).with(el("p").class("muted").with(
            if crashed {
                fragment().with(plain("node-log-disk"))
            } else {
                let dashed = term("log-cell", plain("node-log-dashed"));
                fragment()
                    .with(plain("node-log-solid"))
                    .with(" ")
                    .with(dashed)
                    .with(": ")
                    .with(plain("node-log-open"))
            },
        ))
    };
    let line = |(label, value, hue): &(String, String, u32)| {
        let swatch = (*hue > 0).then(|| el("i").class(format!("swatch {}", theme::hue(*hue, shards))));
        el("div").class("kv").with(el("span").with(label)).with(el("b").with(swatch).with(value))
    };
    let changed = before::of(run, node.id);
    let facts = || {
        el("section")
            .with(el("h3").with(if crashed { plain("node-on-disk") } else { plain("field-state") }))
            .each(node.facts.iter().map(|(label, value)| before::row(changed, label, value)))
    };
    let head =
        el("section")
            .with(title(&node.name, state))
            .with((!node.caption.is_empty()).then(|| {
                row(if crashed { plain("node-on-disk") } else { plain("node-caption") }, &node.caption)
            }))
            .each(node.badges.iter().map(badge))
            .with(node.queue.map(queue))
            .with(el("div").class("acts").with(acts).with((!down && !node.client).then(|| act("slow"))));
    let inside = node.inside.as_deref();
    el("div")
        .class("ins")
        .with(head)
        .with(changed.map(|changed| before::last(changed, node, run.panels.now)))
        .with((!node.client && !down).then(|| console::console(run, on, &node.name)).flatten())
        .with((!node.facts.is_empty()).then(facts))
        .with((!node.cells.is_empty()).then(log))
        .with(inside.and_then(inside::timers))
        .with(inside.map(|inside| {
            fragment()
                .with(inside::disk(inside))
                .with(inside::clock(inside, run.frame.time))
                .with(inside::lives(inside, run.frame.time))
        }))
        .each(node.strips.iter().map(|strip| shapes::strip(strip, shards)))
        .each(node.trees.iter().map(|tree| shapes::tree(tree, shards)))
        .each(node.tables.iter().map(|(title, rows)| {
            el("section")
                .with(el("h3").with(format::sentence_case(title)))
                .each(rows.iter().take(200).map(line))
        }))
}
