//! The zones and the shared machines of a design's nodes.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::scenario::design::{Design, DesignNodes};
use netsplit_lab::scenario::{Scenario, Target, Zone, ZoneLatency};

use super::graph::{edges, reachable};
use super::page::Page;
use crate::session::intent::overlay::{FaultPage, Menu};
use crate::session::intent::selection::{Hit, NodeBox};
use crate::session::menu::submenu_item;
use crate::ui::widgets::dom::{El, el, fragment};

/// The message id of the title of the menu that lists the zones and machines.
pub(super) const DOMAINS_MENU: &str = "build-domains";

fn members(zone: &Zone, nodes: &DesignNodes) -> Vec<String> {
    zone.nodes.iter().flat_map(|name| nodes.expand(name)).collect()
}

/// Returns the name of a process's zone, or an empty one.
pub(super) fn zone_of<'a>(scenario: &'a Scenario, nodes: &DesignNodes, node: &String) -> &'a str {
    let zone = scenario.topology.zones.iter().find(|zone| members(zone, nodes).contains(node));
    zone.map_or("", |zone| &zone.name)
}

/// Moves a process or a whole part into a zone, or out of all zones if `zone` is empty.
pub(super) fn place(scenario: &mut Scenario, design: &Design, node: &str, zone: &String) {
    let (nodes, zones) = (design.nodes(designs()), &mut scenario.topology.zones);
    let moved = nodes.expand(node);
    for old in zones.iter_mut() {
        // A part that stays whole keeps its name in the list, so that its new nodes join the zone.
        for name in std::mem::take(&mut old.nodes) {
            let processes = nodes.expand(&name);
            if processes.iter().any(|process| moved.contains(process)) {
                old.nodes.extend(processes.into_iter().filter(|process| !moved.contains(process)));
            } else {
                old.nodes.push(name);
            }
        }
    }
    match zones.iter_mut().find(|other| other.name == *zone) {
        Some(zone) => zone.nodes.push(node.to_owned()),
        None if zone.is_empty() => {}
        None => zones.push(Zone { name: zone.clone(), nodes: vec![node.to_owned()] }),
    }
}

/// Moves a region's entry point into a zone, along with the parts behind it that no other region uses. Parts that
/// already have a zone stay there.
pub(super) fn place_region(scenario: &mut Scenario, design: &Design, entry: &String, zone: &String) {
    let (edges, nodes) = (edges(design), design.nodes(designs()));
    let (mut own, mut shared) = (Vec::new(), Vec::new());
    for region in edges.iter().filter(|edge| edge.region.is_some()) {
        let list = if design.parts[region.to].name == *entry { &mut own } else { &mut shared };
        list.extend(reachable(region.to, &edges, |edge| (edge.from, edge.to)));
    }
    for part in own {
        let name = &design.parts[part].name;
        let has_zone = nodes.expand(name).iter().any(|node| !zone_of(scenario, &nodes, node).is_empty());
        if name == entry || !(has_zone || shared.contains(&part)) {
            place(scenario, design, name, zone);
        }
    }
}

/// Renames a zone, also in its latencies and its faults.
pub(super) fn rename_zone(scenario: &mut Scenario, old: &String, new: &String) {
    let rename = |name: &mut String| {
        if name == old {
            name.clone_from(new);
        }
    };
    scenario.topology.zones.iter_mut().for_each(|zone| rename(&mut zone.name));
    scenario.topology.zone_latency.iter_mut().flat_map(|it| [&mut it.from, &mut it.to]).for_each(rename);
    for fault in
        scenario.branches.iter_mut().flat_map(|branch| &mut branch.faults).chain(&mut scenario.faults)
    {
        if let Target::Zone(name) = &mut fault.target {
            rename(name);
        }
    }
}

/// Returns whether `entry` applies between two zones, in either direction.
pub(super) fn joins(entry: &ZoneLatency, a: &str, b: &str) -> bool {
    [(a, b), (b, a)].contains(&(entry.from.as_str(), entry.to.as_str()))
}

pub(super) fn set_latency(scenario: &mut Scenario, new: &ZoneLatency) {
    let entries = &mut scenario.topology.zone_latency;
    entries.retain(|old| !joins(old, &new.from, &new.to));
    entries.push(new.clone());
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
