//! The inspector page for the link between two nodes.

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::scenario::catalogue::TargetKind;
use yew::prelude::*;

use super::view::{fault_button, property_row, section_title};
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::session::settings::faults::link_target;
use crate::ui::widgets::dom::{El, el};

/// Renders the state of both directions of the link between the nodes `a` and `b`, and a button for each
/// link fault. A one-way fault applies from `a` to `b`.
pub fn view(run: &Run, dispatch: &Callback<Intent>, a: u32, b: u32) -> El {
    let frame = &run.frame;
    let name = |id: u32| frame.nodes.iter().find(|node| node.id == id).map_or("", |node| node.name.as_str());
    let direction_row = |from: u32, to: u32| {
        let is_partitioned = frame.partitions.iter().any(|partition| {
            let side_of = |id: u32| partition.sides.iter().position(|side| side.contains(&id));
            side_of(from) != side_of(to)
        });
        let faulty_links = frame.links.iter().filter(|link| link.from == from && link.to == to);
        let mut problems: Vec<String> =
            faulty_links.map(|link| translate(&format!("link-{}", link.state), &[])).collect();
        if is_partitioned {
            problems.push(raw_message("link-partition").to_owned());
        }
        let state =
            if problems.is_empty() { raw_message("link-well").to_owned() } else { problems.join(", ") };
        let in_flight =
            frame.messages.iter().filter(|message| !message.lost && message.from == from && message.to == to);
        let label = translate("label-way", &[("from", name(from).to_owned()), ("to", name(to).to_owned())]);
        property_row(
            label,
            format!("{}, {state}", translate_count("count-messages", in_flight.count() as u64)),
        )
    };
    let link_faults = run.catalog.faults.iter().filter(|decl| decl.target == TargetKind::Link);
    let fault_buttons = link_faults.map(|decl| {
        fault_button(dispatch, &decl.kind, &decl.label, link_target(&decl.kind, name(a), name(b)))
    });
    let section = el("section")
        .child(section_title(&format!("{} – {}", name(a), name(b)), raw_message("link-title").to_owned()))
        .child(direction_row(a, b))
        .child(direction_row(b, a))
        .child(el("div").class("acts").children(fault_buttons));
    el("div").class("ins").child(section)
}
