//! Validates references to a design's processes, guarantees and actions.

use crate::catalogue::NodeUse;
use crate::design::{Design, DesignCatalog, DesignNodes, Part, PartDecl};
use crate::validate::format::{as_strs, distinct, excerpt, field_path, format_list};
use crate::validate::validator::Validator;
use crate::validate::{ProblemMessage, nearest};
use crate::{LEADER, ParamDecl};
use serde_json::{Map, Value};

/// The place in which a document names a node, which determines what else the name may stand for in a design.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::validate) enum NodeUsage {
    /// Exactly one process, such as `db.n1`.
    Process,
    /// A fixed set of processes, so also a part or a machine.
    Group,
    /// The target of a fault, so also `db.leader`.
    Target,
}

/// The names that the rest of a document with a design may refer to.
pub(in crate::validate) trait DesignScope {
    /// Checks the name of a node, and returns whether it is valid.
    fn check_node(&self, validator: &mut Validator<'_>, path: &str, name: &str, usage: NodeUsage) -> bool;
    /// Returns the processes that a valid name stands for. A leader stands for itself.
    fn processes(&self, name: &str) -> Vec<String>;
    /// Checks an objective, or the id of a guarantee of the design, or of a part as in `db.durable`.
    fn check_promise(&self, validator: &mut Validator<'_>, path: &str, value: &Value);
    /// Returns the kinds of action that any of the parts supports.
    fn action_kinds(&self) -> Vec<&str>;
    /// Checks every field of an action except `at`.
    fn check_action(&self, validator: &mut Validator<'_>, path: &str, map: &Map<String, Value>);
}

pub(super) struct Names {
    catalog: &'static DesignCatalog,
    /// `None` if the design is malformed. References to it are then not checked, because that would only add
    /// noise.
    design: Option<Design>,
    nodes: DesignNodes,
    promises: Vec<String>,
}

impl Names {
    /// `promises` are the design's end-to-end guarantees.
    pub(super) fn new(
        catalog: &'static DesignCatalog,
        promises: Vec<String>,
        design: Option<Design>,
    ) -> Self {
        let nodes = design.as_ref().map(|design| design.nodes(catalog)).unwrap_or_default();
        Self { catalog, design, nodes, promises }
    }

    fn parts(&self) -> impl Iterator<Item = (&Part, &'static PartDecl)> {
        let parts = self.design.iter().flat_map(|design| &design.parts);
        parts.filter_map(|part| Some((part, self.catalog.find(&part.system)?)))
    }

    fn node_names(&self, usage: NodeUsage) -> Vec<String> {
        let parts = self.nodes.parts();
        let mut names = Vec::new();
        if usage >= NodeUsage::Group {
            names.extend(parts.iter().map(|part| part.part.clone()));
        }
        for part in parts {
            let leader = format!("{}.{LEADER}", part.part);
            if usage == NodeUsage::Target && self.nodes.leader_of(&leader).is_some() {
                names.push(leader);
            }
            names.extend(part.nodes.iter().cloned());
            if usage >= NodeUsage::Group {
                names.extend(part.machines.iter().cloned());
            }
        }
        names
    }

    /// Returns the names that an action of this kind accepts as its `node`, each with the action's parameters.
    fn action_targets(&self, kind: &str) -> Vec<(String, &'static [ParamDecl])> {
        let mut targets = Vec::new();
        for (part, decl) in self.parts() {
            let Some(action) = decl.algorithm.action(kind) else { continue };
            let mut names = Vec::new();
            if action.node != NodeUse::Required {
                names.push(part.name.clone());
            }
            if action.node != NodeUse::No {
                let nodes = self.nodes.parts().iter().flat_map(|part| &part.nodes);
                names.extend(nodes.filter(|node| node.split('.').next() == Some(&part.name)).cloned());
                let leader = format!("{}.{LEADER}", part.name);
                if self.nodes.leader_of(&leader).is_some() {
                    names.push(leader);
                }
            }
            targets.extend(names.into_iter().map(|name| (name, action.params.as_slice())));
        }
        targets
    }
}

impl DesignScope for Names {
    fn check_node(&self, validator: &mut Validator<'_>, path: &str, name: &str, usage: NodeUsage) -> bool {
        if self.design.is_none() {
            return false;
        }
        let is_valid = match (usage, self.nodes.expand(name).as_slice()) {
            (_, []) => usage == NodeUsage::Target && self.nodes.leader_of(name).is_some(),
            (NodeUsage::Process, [process, ..]) => process == name,
            _ => true,
        };
        if is_valid {
            return true;
        }
        if validator.problems.is_full() {
            validator.problems.count_unlisted();
            return false;
        }
        let known = self.node_names(usage);
        let known = distinct(as_strs(&known));
        // `n1` and `leader` are how a scenario with one system names its nodes.
        let with_part =
            known.iter().find(|other| other.split_once('.').is_some_and(|(_, node)| node == name));
        let suggestion = with_part.map(|other| (*other).to_owned()).or_else(|| nearest(name, &known));
        let name_arg = ("name", &*excerpt(name));
        let message = match &suggestion {
            _ if self.nodes.leader_of(name).is_some() => {
                ProblemMessage::new("problem-design-leader", &[name_arg])
            }
            _ if !self.nodes.expand(name).is_empty() => {
                ProblemMessage::new("problem-design-process", &[name_arg])
            }
            Some(near) => ProblemMessage::new("problem-no-node-near", &[name_arg, ("near", near)]),
            None => ProblemMessage::new("problem-no-node", &[name_arg]),
        };
        validator.report("unknown_name", path, message, &format_list(&known));
        false
    }

    fn processes(&self, name: &str) -> Vec<String> {
        let processes = self.nodes.expand(name);
        if processes.is_empty() { vec![name.to_owned()] } else { processes }
    }

    fn check_promise(&self, validator: &mut Validator<'_>, path: &str, value: &Value) {
        let Some(design) = &self.design else { return };
        if value.as_str().is_some_and(|text| text.contains(['<', '>', '='])) {
            return super::objectives::check(validator, path, value, design);
        }
        let mut known = self.promises.clone();
        for (part, decl) in self.parts() {
            known.extend(decl.algorithm.promises.iter().map(|id| format!("{}.{id}", part.name)));
        }
        validator.check_one_of(path, value, "problem-a-promise", &as_strs(&known));
    }

    fn action_kinds(&self) -> Vec<&str> {
        let actions = self.parts().flat_map(|(_, decl)| &decl.algorithm.actions);
        distinct(actions.map(|action| action.kind.as_str()).collect())
    }

    fn check_action(&self, validator: &mut Validator<'_>, path: &str, map: &Map<String, Value>) {
        if self.design.is_none() {
            return;
        }
        let kinds = self.action_kinds();
        let kind = validator.require(path, map, "kind", &format_list(&kinds));
        let kind_path = field_path(path, "kind");
        let Some(kind) =
            kind.and_then(|kind| validator.check_one_of(&kind_path, kind, "problem-an-action", &kinds))
        else {
            return;
        };
        let targets = self.action_targets(kind);
        let accepted = format_list(&targets.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>());
        let node_path = field_path(path, "node");
        let node = validator.require(path, map, "node", &accepted);
        let Some(node) = node.and_then(|node| validator.check_name(&node_path, node)) else { return };
        let Some((_, params)) = targets.iter().find(|(name, _)| name == node) else {
            if self.check_node(validator, &node_path, node, NodeUsage::Target) {
                let message = ProblemMessage::new("problem-design-action", &[("kind", kind), ("name", node)]);
                validator.report("conflict", &node_path, message, &accepted);
            }
            return;
        };
        validator.check_action_params(path, map, params, true);
    }
}
