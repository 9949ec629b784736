//! Validates the `network` and `topology` sections.
//!
//! These methods follow the conventions of [`Validator`]: `report` takes an error code, a path, a message
//! id (`problem-…`) and a description of the accepted values, and `require` reports a missing field.

use super::design::NodeUsage;
use super::format::{as_strs, field_path};
use super::params::effective_decls;
use super::validator::Validator;
use crate::names::NameSet;
use crate::record::field_names;
use crate::topology::{LinkSpec, Network, Topology, Zone, ZoneLatency};
use crate::{declarations, limits};
use serde_json::{Map, Value};

impl Validator<'_> {
    pub(super) fn check_network(&mut self, value: &Value) {
        let decls = effective_decls(declarations::network(), &self.catalogue.network);
        let known = field_names::<Network>();
        let Some(map) = self.check_map("network", value) else { return };
        for (name, value) in map {
            let path = field_path("network", name);
            match decls.iter().find(|decl| decl.id == *name) {
                Some(decl) => self.check_param(&path, decl, value),
                None if name == "messages" => self.check_message_latencies(&path, value),
                None => self.report_unknown("unknown_field", &path, "problem-a-parameter", name, &known),
            }
        }
    }

    fn check_message_latencies(&mut self, path: &str, value: &Value) {
        let Some(map) = self.check_map(path, value) else { return };
        for (kind, latency) in map {
            let path = field_path(path, kind);
            // `former` holds the old names of message kinds, which are still accepted.
            if let Some(algorithm) = self.scope.algorithm
                && !algorithm.messages.contains(kind)
                && !algorithm.former.contains(kind)
            {
                self.report_unknown(
                    "unknown_name",
                    &path,
                    "problem-a-message",
                    kind,
                    &as_strs(&algorithm.messages),
                );
            }
            self.check_distribution(&path, latency, declarations::MAX_LATENCY);
        }
    }

    pub(super) fn check_topology(&mut self, value: &Value) {
        let Some(map) = self.check_object("topology", value, &field_names::<Topology>()) else { return };
        if let Some(zones) = map.get("zones") {
            self.check_zones(zones);
        }
        if let Some(latencies) = map.get("zone_latency") {
            self.check_zone_latencies(latencies);
        }
        if let Some(links) = map.get("links") {
            self.check_links(links);
        }
    }

    /// Checks that zone names are unique, and that no node is in two zones.
    fn check_zones(&mut self, value: &Value) {
        let mut zone_names = NameSet::default();
        let mut assigned_nodes = NameSet::default();
        for (index, zone) in self.check_list("topology.zones", value, 0, limits::ZONES).iter().enumerate() {
            let path = format!("topology.zones[{index}]");
            let Some(map) = self.check_object(&path, zone, &field_names::<Zone>()) else { continue };
            let name_path = field_path(&path, "name");
            if let Some(name) = self.require(&path, map, "name", "a name")
                && let Some(name) = self.check_name(&name_path, name)
                && !zone_names.insert(name)
            {
                self.report("duplicate", &name_path, "problem-zone-twice", "a unique name");
            }
            let Some(nodes) = map.get("nodes") else { continue };
            let nodes_path = field_path(&path, "nodes");
            for (index, node) in
                self.check_list(&nodes_path, nodes, 0, limits::NODES as usize).iter().enumerate()
            {
                let node_path = format!("{nodes_path}[{index}]");
                if let Some(node) = self.check_node_as(&node_path, node, NodeUsage::Group)
                    // A twin is in the zone of its original.
                    && (crate::twins::identity(node) != node || !self.insert_nodes(&mut assigned_nodes, node))
                {
                    self.report("duplicate", &node_path, "problem-placed", "one zone per node");
                }
            }
        }
    }

    fn check_zone_latencies(&mut self, value: &Value) {
        let max_pairs = limits::ZONES * limits::ZONES;
        for (index, entry) in self.check_list("topology.zone_latency", value, 0, max_pairs).iter().enumerate()
        {
            let path = format!("topology.zone_latency[{index}]");
            let Some(map) = self.check_object(&path, entry, &field_names::<ZoneLatency>()) else { continue };
            for name in ["from", "to"] {
                if let Some(zone) = self.require(&path, map, name, "the name of a zone") {
                    self.check_zone(&field_path(&path, name), zone);
                }
            }
            self.require(&path, map, "latency", crate::distribution::ACCEPTED);
            self.check_link_fields(&path, map);
        }
    }

    fn check_links(&mut self, value: &Value) {
        for (index, link) in self.check_list("topology.links", value, 0, limits::LINKS).iter().enumerate() {
            let path = format!("topology.links[{index}]");
            let Some(map) = self.check_object(&path, link, &field_names::<LinkSpec>()) else { continue };
            for name in ["from", "to"] {
                if let Some(node) = self.require(&path, map, name, "the name of a node") {
                    self.check_node_as(&field_path(&path, name), node, NodeUsage::Group);
                }
            }
            if map.get("from").is_some() && map.get("from") == map.get("to") {
                self.report("conflict", &field_path(&path, "to"), "problem-one-end", "a different node");
            }
            self.check_link_fields(&path, map);
            if let Some(value) = map.get("messages") {
                self.check_message_latencies(&field_path(&path, "messages"), value);
            }
        }
    }

    /// Checks a reference to a zone.
    pub(super) fn check_zone(&mut self, path: &str, value: &Value) {
        if value.as_str().is_some_and(|name| self.scope.zones.contains(name)) {
            return;
        }
        let zones: Vec<String> = self.scope.zones.iter().cloned().collect();
        self.check_one_of(path, value, "problem-a-zone", &as_strs(&zones));
    }

    /// Checks `one_way` and the network parameters that a link or a pair of zones overrides.
    fn check_link_fields(&mut self, path: &str, map: &Map<String, Value>) {
        let decls = effective_decls(declarations::network(), &self.catalogue.network);
        for decl in decls {
            if let Some(value) = map.get(&decl.id) {
                self.check_param(&field_path(path, &decl.id), &decl, value);
            }
        }
        if let Some(value) = map.get("one_way") {
            self.check_bool(&field_path(path, "one_way"), value);
        }
    }
}
