//! The settings for a part's zones and machines, and for the latency between zones.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::design::Part;
use netsplit_lab::scenario::{ZoneLatency, from_value, to_value};
use serde_json::Value;
use yew::Event;

use super::editable;
use crate::build::design::edit::Edit;
use crate::build::design::fields::{Form, folded, row, select};
use crate::build::design::model::BuildMsg;
use crate::build::design::page::Page;
use crate::build::design::placement::joins;
use crate::build::design::status::NodeState;
use crate::ui::widgets::controls::{dropdown, input_value, text_field};
use crate::ui::widgets::dom::{El, el, fragment};

/// The zones that are offered in addition to those of the document.
const ZONES: [&str; 3] = ["zone_a", "zone_b", "zone_c"];
/// Stands for the zone of a part whose nodes are in different ones.
const MIXED: &str = "*";

/// Renders the collapsed settings that put the nodes on shared machines and in zones.
pub(super) fn placement(page: &Page<'_>, part: &Part, nodes: &[NodeState]) -> El {
    let form = Form::of_part(part, page.dispatch);
    let design_nodes = page.editor.design().nodes(designs());
    let whole_part = (nodes.len() > 1).then(|| {
        let zone = if nodes.iter().all(|node| node.zone == nodes[0].zone) { &nodes[0].zone } else { MIXED };
        let label = translate("build-zone-of-all", &[]);
        row(&label, zone_picker(page, &label, part.name.clone(), zone))
    });
    let node_row = |node: &NodeState| {
        let machine =
            design_nodes.machine_of(&node.name).map(|machine| format!(" ({machine})")).unwrap_or_default();
        let label = translate("build-zone-of", &[("node", node.name.clone())]);
        row(&format!("{}{machine}", node.name), zone_picker(page, &label, node.name.clone(), &node.zone))
    };
    let is_used = |zone: &str| nodes.iter().any(|node| node.zone == zone);
    let names = page.run.scenario.topology.zones.iter().filter(|zone| is_used(&zone.name)).map(|zone| {
        name_field(
            page,
            &translate("build-zone-name", &[("zone", zone.name.clone())]),
            &zone.name,
            &part.name,
        )
    });
    let machines = part.machines.clone().unwrap_or_default();
    let fields = fragment()
        .child(whole_part)
        .child(fragment().children(nodes.iter().map(node_row)))
        .child(fragment().children(names))
        .child(latencies(page, &form, &is_used))
        .child(form.text("machines", &translate("build-machines", &[]), machines))
        .child(el("p").class("hint").child(raw_message("build-machines-hint")));
    folded(translate("build-domains", &[]), editable(page, fields))
}

/// Renders the names of a global balancer's regions, and the latencies between them. A named region is a zone.
pub(super) fn region_zones(page: &Page<'_>, balancer: &Part) -> El {
    let status = &page.editor.runs[0];
    let regions = balancer.regions.iter().filter_map(|name| {
        status.design.parts.iter().zip(&status.nodes).find(|(part, _)| part.name == *name)
    });
    let names = regions.clone().filter_map(|(entry, nodes)| {
        let zone = &nodes.first()?.zone;
        let label = translate("build-region-name", &[("part", entry.label().to_owned())]);
        nodes.iter().all(|node| node.zone == *zone).then(|| name_field(page, &label, zone, &entry.name))
    });
    let is_used = |zone: &str| regions.clone().flat_map(|(_, nodes)| nodes).any(|node| node.zone == zone);
    fragment()
        .child(fragment().children(names))
        .child(el("p").class("hint").child(raw_message("build-region-name-hint")))
        .child(latencies(page, &Form::of_part(balancer, page.dispatch), &is_used))
}

/// Renders the field that renames a zone. If `zone` is empty, it creates one for the region that starts at `part`.
fn name_field(page: &Page<'_>, label: &String, zone: &str, part: &str) -> El {
    let (old, entry) = (zone.to_owned(), part.to_owned());
    let rename = page.dispatch.reform(move |event: Event| {
        let new = input_value(&event).trim().to_owned();
        let edit = match old.is_empty() {
            true => Edit::PlaceRegion { entry: entry.clone(), zone: new },
            false => Edit::RenameZone { old: old.clone(), new },
        };
        BuildMsg::Edit(edit).into()
    });
    let field = text_field(&format!("zone-name.{part}.{zone}"), zone.to_owned(), rename);
    row(label, el("span").class("build-input").child(field.attr("aria-label", label)))
}

/// Renders the list from which the zone of `target`, a process or a part, is chosen.
fn zone_picker(page: &Page<'_>, label: &String, target: String, current: &str) -> El {
    let zones = &page.run.scenario.topology.zones;
    let others = zones.iter().map(|zone| zone.name.as_str()).filter(|name| !ZONES.contains(name));
    let mut options = vec![(String::new(), translate("build-no-zone", &[]))];
    options.extend(others.chain(ZONES).map(|name| (name.to_owned(), name.to_owned())));
    if current == MIXED {
        options.push((MIXED.to_owned(), translate("build-zone-mixed", &[])));
    }
    let place = page.dispatch.reform(move |event: Event| {
        BuildMsg::Edit(Edit::Place { node: target.clone(), zone: input_value(&event) }).into()
    });
    dropdown("pick", select(label, &options, current).on_change(place))
}

/// Renders the latency between each zone that `is_used` and each other zone.
fn latencies(page: &Page<'_>, form: &Form<'_>, is_used: &dyn Fn(&str) -> bool) -> Option<El> {
    let (topology, network) = (&page.run.scenario.topology, &page.run.scenario.network);
    let field = |from: String, to: String| {
        let entry = topology.zone_latency.iter().rfind(|entry| joins(entry, &from, &to));
        let value = to_value(entry.map_or(&network.latency, |entry| &entry.latency));
        let id = format!("zone_latency.{from}.{to}");
        let label = translate("build-zone-latency", &[("from", from.clone()), ("to", to.clone())]);
        let set = page.dispatch.reform(move |value: Value| {
            let latency = from_value(&value).unwrap_or_default();
            let entry = ZoneLatency { from: from.clone(), to: to.clone(), latency, one_way: false };
            BuildMsg::Edit(Edit::ZoneLatency(Box::new(entry))).into()
        });
        form.distribution(&id, &label, &value, &set)
    };
    let mut fields = Vec::new();
    for (index, from) in topology.zones.iter().enumerate() {
        for to in &topology.zones[index + 1..] {
            if is_used(&from.name) || is_used(&to.name) {
                fields.push(field(from.name.clone(), to.name.clone()));
            }
        }
    }
    let hint = el("p").class("hint").child(raw_message("build-zone-latency-hint"));
    (!fields.is_empty()).then(|| fragment().children(fields).child(hint))
}
