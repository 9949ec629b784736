//! The zones and the shared machines of a design's nodes.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::design::{Design, DesignNodes};
use netsplit_lab::scenario::{Scenario, Target, Zone};
use yew::Event;

use super::edit::Edit;
use super::fields::select;
use super::model::BuildMsg;
use super::page::Page;
use super::status::NodeState;
use crate::faults::tool::{FaultPage, Hit, NodeBox};
use crate::shell::menu::submenu_item;
use crate::shell::model::Menu;
use crate::widgets::controls::{dropdown, input_value};
use crate::widgets::dom::{El, el, fragment};

/// The message id of the title of the menu that lists the zones and machines.
pub(super) const DOMAINS_MENU: &str = "build-domains";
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

/// Lists the zones and the shared machines, each with its processes.
pub(super) fn failure_domains(page: &Page<'_>) -> Vec<NodeBox> {
    let nodes = page.editor.design().nodes(designs());
    let domain = |name: &String, servers| NodeBox { label: name.clone(), servers, clients: Vec::new() };
    let zones = page.run.scenario.topology.zones.iter();
    let mut domains: Vec<NodeBox> = zones.map(|zone| domain(&zone.name, members(zone, &nodes))).collect();
    for machine in nodes.parts().iter().flat_map(|part| &part.machines) {
        if domains.iter().all(|domain| domain.label != *machine) {
            domains.push(domain(machine, nodes.expand(machine)));
        }
    }
    domains
}

/// Renders an item for each zone and shared machine, which leads to its faults.
pub(super) fn domain_items(page: &Page<'_>) -> El {
    fragment().children(failure_domains(page).into_iter().map(|domain| {
        let processes = el("em").child(domain.servers.join(", "));
        let label = fragment().child(&domain.label).child(" ").child(processes);
        submenu_item("", label, Menu::Faults(Hit::Box(domain), FaultPage::First), page.dispatch)
    }))
}
