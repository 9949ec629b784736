//! The zones and the shared machines of a design's nodes.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::design::{Design, DesignNodes};
use netsplit_lab::scenario::{Duration, Fault, Scenario, Target, Zone};
use netsplit_lab::{FaultType, StringId};
use yew::Event;

use super::edit::Edit;
use super::fields::select;
use super::model::BuildMsg;
use super::page::Page;
use super::status::NodeState;
use crate::run::actions::RunMsg;
use crate::widgets::controls::{dropdown, input_value};
use crate::widgets::dom::{El, el};

/// The zones that are offered in addition to those of the document.
const ZONES: [&str; 3] = ["zone_a", "zone_b", "zone_c"];

fn members(zone: &Zone, nodes: &DesignNodes) -> Vec<String> {
    zone.nodes.iter().flat_map(|name| nodes.expand(name)).collect()
}

/// Returns the name of a process's zone, or an empty one.
pub(super) fn zone_of<'a>(scenario: &'a Scenario, nodes: &DesignNodes, node: &String) -> &'a str {
    let zone = scenario.topology.zones.iter().find(|zone| members(zone, nodes).contains(node));
    zone.map_or("", |zone| &zone.name)
}

/// Moves a process into a zone, or out of all zones if `zone` is empty.
pub(super) fn place(scenario: &mut Scenario, design: &Design, node: &String, zone: &String) {
    let (nodes, zones) = (design.nodes(designs()), &mut scenario.topology.zones);
    for old in zones.iter_mut().filter(|old| members(old, &nodes).contains(node)) {
        old.nodes = members(old, &nodes).into_iter().filter(|other| other != node).collect();
    }
    match zones.iter_mut().find(|other| other.name == *zone) {
        Some(zone) => zone.nodes.push(node.clone()),
        None if zone.is_empty() => {}
        None => zones.push(Zone { name: zone.clone(), nodes: vec![node.clone()] }),
    }
}

/// Takes the nodes that a design no longer has out of their zones, and removes the zones that this leaves empty.
pub(super) fn tidy_zones(scenario: &mut Scenario, design: &Design) {
    let (nodes, topology) = (design.nodes(designs()), &mut scenario.topology);
    for zone in &mut topology.zones {
        zone.nodes.retain(|name| !nodes.expand(name).is_empty());
    }
    topology.zones.retain(|zone| !zone.nodes.is_empty());
    let exists = |name: &String| topology.zones.iter().any(|zone| zone.name == *name);
    topology.zone_latency.retain(|latency| exists(&latency.from) && exists(&latency.to));
    scenario.faults.retain(|fault| !matches!(&fault.target, Target::Zone(name) if !exists(name)));
}

/// Renders the list from which a process's zone is chosen.
pub(super) fn zone_picker(page: &Page<'_>, node: &NodeState) -> El {
    let zones = &page.run.scenario.topology.zones;

    let unused = ZONES.into_iter().filter(|name| zones.iter().all(|zone| zone.name != *name));
    let names = zones.iter().map(|zone| zone.name.as_str()).chain(unused);
    let mut options = vec![(String::new(), translate("build-no-zone", &[]))];
    options.extend(names.map(|name| (name.to_owned(), name.to_owned())));
    let label = translate("build-zone-of", &[("node", node.name.clone())]);
    let list = select(&label, &options, &node.zone);
    let node = node.name.clone();
    let place = move |event: Event| Edit::Place { node: node.clone(), zone: input_value(&event) };
    dropdown("pick", list.on_change(page.dispatch.reform(move |event| BuildMsg::Edit(place(event)).into())))
}

/// Renders each zone and shared machine, with a button that applies the active fault tool to it, or cuts its power.
pub(super) fn failure_domains(page: &Page<'_>) -> El {
    let nodes = page.editor.design().nodes(designs());
    let is_down = |process: &String| {
        let mut states = page.editor.runs[0].nodes.iter().flatten();
        states.any(|node| node.name == *process && !node.is_running)
    };
    let row = |name: &String, target: Target, processes: Vec<String>| {
        let plain =
            |kind: FaultType| Fault { target: target.clone(), ..Fault::new(Duration::ZERO, kind.id()) };
        let (label, fault) = match () {
            () if processes.iter().all(is_down) => {
                (translate("build-restart", &[]), plain(FaultType::Restart))
            }
            () => {
                let mut fault = plain(FaultType::Crash);
                fault.params.insert("host".to_owned(), true.into());
                (translate("tool-power-cut", &[]), fault)
            }
        };
        let button = page.button("btn sm line", RunMsg::InjectFault(fault));
        el("li")
            .child(el("b").child(name))
            .child(button.attr("aria-label", format!("{label}: {name}")).child(label))
            .child(el("small").child(processes.join(", ")))
    };
    let zones = page.run.scenario.topology.zones.iter();
    let mut rows: Vec<El> =
        zones.map(|zone| row(&zone.name, Target::Zone(zone.name.clone()), members(zone, &nodes))).collect();
    let mut machines: Vec<&String> = Vec::new();
    for machine in nodes.parts().iter().flat_map(|part| &part.machines) {
        if !machines.contains(&machine) {
            machines.push(machine);
            rows.push(row(machine, Target::Node(machine.clone()), nodes.expand(machine)));
        }
    }
    el("section")
        .class("sec build-domains")
        .child(el("h2").child(raw_message("build-domains")))
        .child(rows.is_empty().then(|| el("p").class("hint").child(raw_message("build-domains-hint"))))
        .child(el("ul").children(rows))
}
