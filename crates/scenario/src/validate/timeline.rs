//! Validates operations, faults, actions and branches.
//!
//! The `earliest` argument is the first time that an entry may have: zero on the main timeline, and the fork
//! time on a branch.
//!
//! These methods follow the conventions of [`Validator`]: `report` takes an error code, a path, a message
//! id (`problem-…`) and a description of the accepted values, and `require` reports a missing field.

use super::ProblemMessage;
use super::design::NodeUsage;
use super::format::{as_strs, excerpt, field_path, format_list};
use super::suggest::nearest;
use super::validator::Validator;
use crate::catalogue::{
    ActionDecl, AlgorithmDecl, CLIENT_PREFIX, FaultDecl, NodeUse, OPERATIONS, ParamDecl, TargetKind,
};
use crate::names::{LINK_ACCEPTED, MESSAGE_ACCEPTED, NameSet, split_node};
use crate::record::field_names;
use crate::timeline::{Branch, CHAOS, Chaos, FAULT_FIELDS, LEADER, Operation, TARGET_FIELDS};
use crate::twins::BYZANTINE;
use crate::units::Unit;
use crate::{Duration, LinkName, MessageName, limits};
use serde_json::{Map, Value};

/// The operations whose value is a two-element list, as `(function, description for error messages)`.
const PAIR_OPERATIONS: [(&str, &str); 3] = [
    ("cas", "[old value, new value]"),
    ("transfer", "[destination account, amount]"),
    ("insert", "[position, text to insert]"),
];
/// Describes the syntax of a transaction step in error messages.
const STEP_ACCEPTED: &str = "[\"r\", key], or [\"append\", key, value]";

impl Validator<'_> {
    pub(super) fn check_operations(&mut self, path: &str, value: &Value, earliest: Duration) {
        let accepts_operations =
            self.scope.limits.accepts_operations && self.scope.no_operations_message.is_none();
        if !accepts_operations && value.as_array().is_some_and(|list| !list.is_empty()) {
            let message = self.scope.no_operations_message.unwrap_or("problem-no-clients");
            return self.report("conflict", path, message, "no \"operations\" field");
        }
        let functions = match self.scope.algorithm {
            Some(algorithm) if !algorithm.operations.is_empty() => as_strs(&algorithm.operations),
            _ => OPERATIONS.to_vec(),
        };
        for (index, operation) in self.check_list(path, value, 0, limits::OPERATIONS).iter().enumerate() {
            let path = format!("{path}[{index}]");
            let Some(map) = self.check_object(&path, operation, &field_names::<Operation>()) else {
                continue;
            };
            self.check_entry_time(&path, map, earliest);
            let accepted = format!("a client from c1 to c{}", limits::CLIENTS);
            if let Some(client) = self.require(&path, map, "client", &accepted)
                && !client.as_str().is_some_and(is_client_name)
            {
                self.report_wrong_type(&field_path(&path, "client"), client, &accepted);
            }
            if let Some(function) = self.require(&path, map, "f", &format_list(&functions))
                && !self.scope.is_system_invalid
            {
                self.check_one_of(&field_path(&path, "f"), function, "problem-an-operation", &functions);
            }
            if let Some(key) = map.get("key") {
                self.check_string(&field_path(&path, "key"), key, limits::NAME_CHARS);
            }
            if let Some(node) = map.get("node") {
                self.check_node(&field_path(&path, "node"), node);
            }
            let function = map.get("f").and_then(Value::as_str).unwrap_or_default();
            self.check_operation_value(&field_path(&path, "value"), function, map.get("value"));
        }
    }

    /// Checks an operation's `value`, whose shape depends on its function.
    fn check_operation_value(&mut self, path: &str, function: &str, value: Option<&Value>) {
        let expected_pair =
            PAIR_OPERATIONS.iter().find(|(name, _)| *name == function).map(|(_, accepted)| *accepted);
        match (value, expected_pair) {
            (Some(Value::Array(pair)), Some(_)) if pair.len() == 2 => {
                for (index, value) in pair.iter().enumerate() {
                    self.check_scalar(&format!("{path}[{index}]"), value);
                }
            }
            (Some(value), Some(accepted)) => self.report_wrong_type(path, value, accepted),
            (None, Some(accepted)) => self.report("missing", path, "problem-missing", accepted),
            (Some(value), None) if function == "txn" => self.check_transaction_steps(path, value),
            (Some(value), None) => self.check_scalar(path, value),
            (None, None) => {}
        }
    }

    fn check_transaction_steps(&mut self, path: &str, value: &Value) {
        for (index, step) in self.check_list(path, value, 1, limits::TRANSACTION_STEPS).iter().enumerate() {
            let path = format!("{path}[{index}]");
            let parts = step.as_array().map(Vec::as_slice).unwrap_or_default();
            let name = parts.first().and_then(Value::as_str);
            match (name, parts.len()) {
                (Some("r"), 2) | (Some("append"), 2 | 3) => {
                    parts[1..].iter().for_each(|part| self.check_scalar(&path, part));
                }
                _ => self.report_wrong_type(&path, step, STEP_ACCEPTED),
            }
        }
    }

    fn check_scalar(&mut self, path: &str, value: &Value) {
        match value {
            Value::String(_) => drop(self.check_string(path, value, limits::TEXT_CHARS)),
            Value::Array(_) | Value::Object(_) => {
                self.report_wrong_type(path, value, "a string, a number, true, false or null")
            }
            _ => {}
        }
    }

    /// Checks an entry's required `at` field.
    fn check_entry_time(&mut self, path: &str, map: &Map<String, Value>, earliest: Duration) {
        let Some(value) = self.require(path, map, "at", crate::duration::ACCEPTED) else { return };
        let path = field_path(path, "at");
        if self.check_time(&path, value).is_some_and(|time| time < earliest) {
            let accepted = format!("{earliest} or later");
            self.report("conflict", &path, "problem-before-branch", &accepted);
        }
    }

    pub(super) fn check_faults(&mut self, path: &str, value: &Value, earliest: Duration) {
        for (index, fault) in self.check_list(path, value, 0, limits::FAULTS).iter().enumerate() {
            self.check_fault_entry(&format!("{path}[{index}]"), fault, earliest);
        }
    }

    pub(super) fn check_fault_entry(&mut self, path: &str, fault: &Value, earliest: Duration) {
        let mut kinds: Vec<&str> = self.catalogue.faults.iter().map(|fault| fault.kind.as_str()).collect();
        if self.scope.limits.allows_twins {
            kinds.push(BYZANTINE);
        }
        kinds.push(CHAOS);
        let Some(map) = self.check_map(path, fault) else { return };
        self.check_entry_time(path, map, earliest);
        // `declare_twins` has checked its other fields.
        if super::twins::is_byzantine(fault) {
            return;
        }
        if let Some(duration) = map.get("for") {
            self.check_time(&field_path(path, "for"), duration);
        }
        // The list of kinds is formatted only for an error, because a document may have thousands of faults.
        let Some(kind) = map.get("kind").or_else(|| self.require(path, map, "kind", &format_list(&kinds)))
        else {
            return self.check_targets(path, map);
        };
        match self.check_one_of(&field_path(path, "kind"), kind, "problem-a-fault", &kinds) {
            // The kind is unknown, so only the target can be checked.
            None => self.check_targets(path, map),
            Some(CHAOS) => self.check_chaos(path, map),
            Some(kind) => {
                if let Some(decl) = self.catalogue.fault(kind) {
                    self.check_fault(path, map, decl);
                }
            }
        }
    }

    /// Checks a fault's duration, target and parameters against the declaration of its kind.
    fn check_fault(&mut self, path: &str, map: &Map<String, Value>, fault: &FaultDecl) {
        if map.contains_key("for") && !fault.has_duration {
            let message = ProblemMessage::new("problem-at-once", &[("kind", &fault.kind)]);
            self.report("conflict", &field_path(path, "for"), message, "no \"for\" field");
        }
        let target_fields = fault.target.fields();
        for name in
            TARGET_FIELDS.iter().filter(|name| map.contains_key(**name) && !target_fields.contains(name))
        {
            let message = ProblemMessage::new("problem-aim", &[("kind", &fault.kind), ("name", name)]);
            self.report("conflict", &field_path(path, name), message, &format_list(target_fields));
        }
        let has_target = TARGET_FIELDS.iter().any(|name| map.contains_key(*name));
        if fault.target.required() && !has_target {
            let message = ProblemMessage::new("problem-no-target", &[("kind", &fault.kind)]);
            self.report("missing", path, message, &format!("one of {}", format_list(target_fields)));
        }
        self.check_targets(path, map);
        let mut known = vec!["at", "kind"];
        if fault.has_duration {
            known.push("for");
        }
        known.extend(target_fields);
        known.extend(fault.params.iter().map(|param| param.id.as_str()));
        for (name, value) in map {
            let param_path = field_path(path, name);
            match fault.params.iter().find(|param| param.id == *name) {
                // The fields common to all faults have already been checked.
                _ if FAULT_FIELDS.contains(&name.as_str()) => {}
                Some(param) => self.check_param(&param_path, param, value),
                None => self.report_unknown("unknown_field", &param_path, "problem-a-field", name, &known),
            }
        }
    }

    /// Checks a `chaos` entry, which generates random faults of the given `kinds`.
    fn check_chaos(&mut self, path: &str, map: &Map<String, Value>) {
        let target_fields = ["node", "nodes", "zone", "role", "all"];
        let mut known = vec!["at", "for", "kind"];
        known.extend(field_names::<Chaos>());
        known.extend(target_fields);
        for name in map.keys().filter(|name| !known.contains(&name.as_str())) {
            self.report_unknown("unknown_field", &field_path(path, name), "problem-a-field", name, &known);
        }
        self.check_targets(path, map);
        let catalogue = self.catalogue;
        let eligible = catalogue.faults.iter().filter(|fault| fault.target != TargetKind::Message);
        let kinds: Vec<&str> = eligible.map(|fault| fault.kind.as_str()).collect();
        if let Some(value) = self.require(path, map, "kinds", &format!("a list of {}", format_list(&kinds))) {
            let kinds_path = field_path(path, "kinds");
            for (index, kind) in
                self.check_list(&kinds_path, value, 1, limits::CHAOS_KINDS).iter().enumerate()
            {
                self.check_one_of(&format!("{kinds_path}[{index}]"), kind, "problem-a-fault", &kinds);
            }
        }
        if let Some(rate) = self.require(path, map, "rate", "the number of faults per second") {
            self.check_quantity(&field_path(path, "rate"), rate, Unit::PerSecond, 0.0, limits::CHAOS_RATE);
        }
        if let Some(value) = map.get("max_at_once") {
            self.check_integer(&field_path(path, "max_at_once"), value, 1, i64::from(limits::NODES));
        }
        if let Some(value) = map.get("host") {
            self.check_bool(&field_path(path, "host"), value);
        }
        if let Some(value) = map.get("each") {
            self.check_duration(
                &field_path(path, "each"),
                value,
                Duration::from_nanos(1),
                self.scope.limits.max_duration,
            );
        }
    }

    /// Checks each target field of a fault, and that there is at most one.
    fn check_targets(&mut self, path: &str, map: &Map<String, Value>) {
        let mut first: Option<&str> = None;
        for name in TARGET_FIELDS {
            let Some(value) = map.get(name) else { continue };
            let path = field_path(path, name);
            match first {
                None => first = Some(name),
                Some(first) => {
                    let message = ProblemMessage::new("problem-targets", &[("name", first)]);
                    self.report("conflict", &path, message, "only one target field");
                }
            }
            match name {
                "all" if crate::json::to_bool(value) == Some(true) => drop(self.check_bool(&path, value)),
                "all" => self.report_wrong_type(&path, value, "true"),
                "zone" => self.check_zone(&path, value),
                // If the algorithm is unknown, so are its nodes. Reporting each of them would only add noise.
                _ if self.scope.algorithm.is_none() => {}
                "node" => drop(self.check_target_node(&path, value)),
                "nodes" => self.check_group(&path, value, &mut NameSet::default()),
                "link" => match value.as_str().and_then(|text| text.parse::<LinkName>().ok()) {
                    Some(link) => self.check_endpoints(&path, &link.from, &link.to, NodeUsage::Target),
                    None => self.report_wrong_type(&path, value, LINK_ACCEPTED),
                },
                "message" => match value.as_str().and_then(|text| text.parse::<MessageName>().ok()) {
                    Some(name) => self.check_endpoints(&path, &name.from, &name.to, NodeUsage::Process),
                    None => self.report_wrong_type(&path, value, MESSAGE_ACCEPTED),
                },
                "role" => {
                    let declared = self.scope.algorithm.into_iter().flat_map(|decl| &decl.roles);
                    let mut roles: Vec<&str> = declared.map(|role| role.id.as_str()).collect();
                    if self.scope.limits.accepts_clients {
                        roles.push("client");
                    }
                    self.check_one_of(&path, value, "problem-a-role", &roles);
                }
                // The remaining field is `groups`.
                _ => {
                    let mut seen_nodes = NameSet::default();
                    for (index, group) in self.check_list(&path, value, 1, limits::GROUPS).iter().enumerate()
                    {
                        self.check_group(&format!("{path}[{index}]"), group, &mut seen_nodes);
                    }
                }
            }
        }
    }

    fn check_endpoints(&mut self, path: &str, from: &str, to: &str, usage: NodeUsage) {
        for endpoint in [from, to] {
            let is_leader = endpoint == LEADER && self.scope.design.is_none();
            if !is_leader {
                self.check_node_as(path, &endpoint.into(), usage);
            }
        }
    }

    /// Checks a node in a fault's target, where `leader` is allowed too.
    fn check_target_node<'v>(&mut self, path: &str, value: &'v Value) -> Option<&'v str> {
        let means_leader = |name: &str| nearest(name, &[LEADER, "primary", "master"]).is_some();
        match value.as_str() {
            _ if self.scope.design.is_some() => self.check_node_as(path, value, NodeUsage::Target),
            Some(LEADER) => Some(LEADER),
            Some(name) if !self.scope.nodes.contains(name) && means_leader(name) => {
                let message = ProblemMessage::new(
                    "problem-no-node-near",
                    &[("name", &excerpt(name)), ("near", LEADER)],
                );
                let accepted = format!("{}, {LEADER}", self.scope.nodes.describe());
                self.report("unknown_name", path, message, &accepted);
                None
            }
            _ => self.check_node(path, value),
        }
    }

    /// Checks a list of target nodes, none of which may already be in `seen_nodes`.
    fn check_group(&mut self, path: &str, value: &Value, seen_nodes: &mut NameSet) {
        for (index, node) in self.check_list(path, value, 1, limits::NODES as usize).iter().enumerate() {
            let path = format!("{path}[{index}]");
            if let Some(node) = self.check_target_node(&path, node)
                && !self.insert_nodes(seen_nodes, node)
            {
                self.report("duplicate", &path, "problem-named", "each node at most once");
            }
        }
    }

    pub(super) fn check_actions(&mut self, path: &str, value: &Value, earliest: Duration) {
        for (index, action) in self.check_list(path, value, 0, limits::ACTIONS).iter().enumerate() {
            self.check_action_entry(&format!("{path}[{index}]"), action, earliest);
        }
    }

    pub(super) fn check_action_entry(&mut self, path: &str, action: &Value, earliest: Duration) {
        let algorithm = self.scope.algorithm;
        let kinds: Vec<&str> =
            algorithm.into_iter().flat_map(|decl| &decl.actions).map(|action| action.kind.as_str()).collect();
        let Some(map) = self.check_map(path, action) else { return };
        self.check_entry_time(path, map, earliest);
        if let Some(design) = self.scope.design.clone() {
            design.check_action(self, path, map);
        } else if let Some(kind) = self.require(path, map, "kind", &format_list(&kinds))
            && let Some(algorithm) = algorithm
            && let Some(kind) =
                self.check_one_of(&field_path(path, "kind"), kind, "problem-an-action", &kinds)
            && let Some(action) = algorithm.action(kind)
        {
            self.check_action(path, map, action, algorithm);
        }
    }

    /// Checks an action's node and parameters against the declaration of its kind.
    fn check_action(
        &mut self,
        path: &str,
        map: &Map<String, Value>,
        action: &ActionDecl,
        algorithm: &AlgorithmDecl,
    ) {
        let node_path = field_path(path, "node");
        match (action.node, map.get("node")) {
            (NodeUse::No, Some(_)) => {
                let message = ProblemMessage::new("problem-no-one", &[("kind", &action.kind)]);
                self.report("conflict", &node_path, message, "no \"node\" field");
            }
            (NodeUse::Required | NodeUse::New, None) => {
                self.report("missing", &node_path, "problem-missing", "the name of a node");
            }
            (NodeUse::New, Some(node)) => self.check_new_node(&node_path, node, algorithm),
            (NodeUse::Optional | NodeUse::Required, Some(node)) => drop(self.check_node(&node_path, node)),
            (NodeUse::No | NodeUse::Optional, None) => {}
        }
        self.check_action_params(path, map, &action.params, action.node != NodeUse::No);
    }

    /// Checks the fields of an action other than `at`, `kind` and `node`.
    pub(super) fn check_action_params(
        &mut self,
        path: &str,
        map: &Map<String, Value>,
        params: &[ParamDecl],
        takes_node: bool,
    ) {
        let mut known = vec!["at", "kind"];
        if takes_node {
            known.push("node");
        }
        known.extend(params.iter().map(|param| param.id.as_str()));
        for (name, value) in map {
            let param_path = field_path(path, name);
            match params.iter().find(|param| param.id == *name) {
                Some(param) if param.unit == ParamDecl::NODE_UNIT => {
                    self.check_node(&param_path, value);
                }
                Some(param) => self.check_param(&param_path, param, value),
                None if ["at", "kind", "node"].contains(&name.as_str()) => {}
                None => self.report_unknown("unknown_field", &param_path, "problem-a-field", name, &known),
            }
        }
    }

    /// Checks the name of a node that an action creates.
    fn check_new_node(&mut self, path: &str, value: &Value, algorithm: &AlgorithmDecl) {
        let prefixes: Vec<&str> = algorithm.roles.iter().map(|role| role.prefix.as_str()).collect();
        let accepted =
            format!("an unused name: {} followed by a number up to {}", prefixes.join(" or "), limits::NODES);
        let name = value.as_str().unwrap_or_default();
        let spares = self.scope.spares.as_ref();
        let accepted = spares.map_or(accepted, |spares| format!("an unused name: {}", spares.describe()));
        if !algorithm.is_valid_node_name(name) {
            self.report_wrong_type(path, value, &accepted);
        } else if self.scope.nodes.is_initial(name) || self.scope.named_servers.contains(name) {
            let message = ProblemMessage::new("problem-exists", &[("name", &excerpt(name))]);
            self.report("duplicate", path, message, &accepted);
        } else if spares.is_some_and(|spares| !spares.contains(name)) {
            self.report_out_of_range(path, name, &accepted);
        }
    }

    /// Checks the branches, and returns their names.
    pub(super) fn check_branches(&mut self, value: &Value) -> Vec<String> {
        let mut names: Vec<String> = Vec::new();
        for (index, branch) in self.check_list("branches", value, 0, limits::BRANCHES).iter().enumerate() {
            let path = format!("branches[{index}]");
            let Some(map) = self.check_object(&path, branch, &field_names::<Branch>()) else { continue };
            if let Some(parent) = map.get("of") {
                // `names` holds only the branches so far, so a parent must be listed before its children.
                self.check_one_of(&field_path(&path, "of"), parent, "problem-a-branch", &as_strs(&names));
            }
            let name_path = field_path(&path, "name");
            let name =
                self.require(&path, map, "name", "a name").and_then(|name| self.check_name(&name_path, name));
            match name {
                Some(name) if names.iter().any(|other| other == name) => {
                    self.report("duplicate", &name_path, "problem-branch-twice", "a unique name");
                }
                Some(name) => names.push(name.to_owned()),
                None => {}
            }
            let fork_time = self
                .require(&path, map, "from", crate::duration::ACCEPTED)
                .and_then(|from| self.check_time(&field_path(&path, "from"), from))
                .unwrap_or_default();
            if let Some(inherits_entries) = map.get("keep") {
                self.check_bool(&field_path(&path, "keep"), inherits_entries);
            }
            if let Some(value) = map.get("faults") {
                let path = field_path(&path, "faults");
                self.declare_twins(&path, value);
                self.check_faults(&path, value, fork_time);
            }
            if let Some(value) = map.get("actions") {
                self.check_actions(&field_path(&path, "actions"), value, fork_time);
            }
            if let Some(value) = map.get("operations") {
                self.check_operations(&field_path(&path, "operations"), value, fork_time);
            }
        }
        names
    }
}

fn is_client_name(name: &str) -> bool {
    split_node(name).is_some_and(|(prefix, index)| prefix == CLIENT_PREFIX && index <= limits::CLIENTS)
}
