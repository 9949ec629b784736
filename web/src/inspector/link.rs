//! The link between two nodes.

use netsplit_lab::scenario::catalogue::TargetKind;
use netsplit_lab::scenario::{LinkName, Target};
use netsplit_lab::text::{counted, plain, say};
use yew::prelude::*;

use super::view::{fault_button, property_row, section_title};
use crate::app::msg::Msg;
use crate::run::model::Run;
use crate::widgets::dom::{El, el};

/// A link.
pub fn view(run: &Run, dispatch: &Callback<Msg>, a: u32, b: u32) -> El {
    let frame = &run.frame;
    let name = |id: u32| frame.nodes.iter().find(|n| n.id == id).map_or("", |n| n.name.as_str());
    let flying = |from: u32, to: u32| {
        frame.messages.iter().filter(|m| !m.lost && (m.from, m.to) == (from, to)).count() as u64
    };
    let way = |from: u32, to: u32| {
        let apart = frame.partitions.iter().any(|partition| {
            let side = |id: u32| partition.sides.iter().position(|side| side.contains(&id));
            side(from) != side(to)
        });
        let ill = frame.links.iter().filter(|link| (link.from, link.to) == (from, to));
        let mut states: Vec<String> = ill.map(|link| say(&format!("link-{}", link.state), &[])).collect();
        if apart {
            states.push(plain("link-partition").to_owned());
        }
        let state = if states.is_empty() { plain("link-well").to_owned() } else { states.join(", ") };
        let label = say("label-way", &[("from", name(from).to_owned()), ("to", name(to).to_owned())]);
        property_row(label, format!("{}, {state}", counted("count-messages", flying(from, to))))
    };
    let both =
        |kind: &str| LinkName { from: name(a).to_owned(), to: name(b).to_owned(), both: kind != "one_way" };
    let faults = run.catalog.faults.iter().filter(|decl| decl.target == TargetKind::Link);
    let body =
        el("section")
            .child(section_title(&format!("{} – {}", name(a), name(b)), plain("link-title").to_owned()))
            .child(way(a, b))
            .child(way(b, a))
            .child(el("div").class("acts").children(faults.map(|decl| {
                fault_button(dispatch, &decl.kind, &decl.label, Target::Link(both(&decl.kind)))
            })));
    el("div").class("ins").child(body)
}
