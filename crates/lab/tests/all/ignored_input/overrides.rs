//! Sets every parameter on every kind of node.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_lab::scenario::names::split_node;
use netsplit_protocols::registry::Algorithm;
use netsplit_sim::declare::Param;
use serde_json::{Value, json};

use super::trials;

/// Nodes that accept the same overrides.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct NodeKind {
    prefix: String,
    /// The parameters that get neither an error nor a warning.
    accepted: Vec<&'static str>,
}

/// Searches an algorithm's trials for the effects of the overrides that it accepts.
struct Search {
    algorithm: &'static Algorithm,
    /// The kinds of the nodes seen so far, by name.
    kinds: BTreeMap<String, NodeKind>,
    /// The parameters that have not changed a run yet.
    unproven: BTreeMap<NodeKind, BTreeSet<&'static str>>,
}

impl Search {
    fn kind_of(&mut self, document: &Value, node: &str) -> NodeKind {
        let is_accepted = |param: &&Param| {
            trials::values(param).iter().any(|value| {
                let run = trials::open(&with_override(document, &[node.to_owned()], param.id, value));
                let mention = format!("for {node} has no effect");
                run.is_some_and(|run| {
                    run.diagnostics().ignored_settings().iter().all(|it| !it.contains(&mention))
                })
            })
        };
        let kind = self.kinds.entry(node.to_owned()).or_insert_with(|| NodeKind {
            prefix: split_node(node).map_or(node, |(prefix, _)| prefix).to_owned(),
            accepted: self.algorithm.params.iter().filter(is_accepted).map(|param| param.id).collect(),
        });
        self.unproven.entry(kind.clone()).or_insert_with(|| kind.accepted.iter().copied().collect());
        kind.clone()
    }

    /// Groups a run's nodes. Only the first two with each prefix are examined, and the rest count as the second.
    fn nodes_by_kind(&mut self, document: &Value) -> BTreeMap<NodeKind, Vec<String>> {
        let mut by_prefix: BTreeMap<String, Vec<String>> = BTreeMap::new();
        let nodes = trials::open(document).map(|run| run.frame().nodes).unwrap_or_default();
        // A document can name a spare node only if an action adds it.
        let joins = |name: &String| {
            let mut document = document.clone();
            document["system"]["overrides"][name] = json!({});
            trials::open(&document).is_some()
        };
        for node in nodes.iter().filter(|node| node.status != "absent" || joins(&node.name)) {
            let prefix = split_node(&node.name).map_or(node.name.as_str(), |(prefix, _)| prefix);
            by_prefix.entry(prefix.to_owned()).or_default().push(node.name.clone());
        }
        let mut by_kind: BTreeMap<NodeKind, Vec<String>> = BTreeMap::new();
        for names in by_prefix.values() {
            for (index, name) in names.iter().enumerate() {
                by_kind.entry(self.kind_of(document, &names[index.min(1)])).or_default().push(name.clone());
            }
        }
        by_kind
    }

    fn try_on(&mut self, index: usize, document: &Value) {
        let mut baseline = None;
        for (kind, nodes) in self.nodes_by_kind(document) {
            // A weight matters only if the nodes differ, and a leader's setting only if the leader has it.
            let mut selections = vec![&nodes[..]];
            selections
                .extend((nodes.len() > 1 && index.is_multiple_of(4)).then(|| &nodes[..nodes.len() / 2]));
            let changes_run = |id: &&str, baseline: &Option<String>| {
                let param = self.algorithm.params.iter().find(|param| param.id == *id).expect("declared");
                let values = trials::values(param);
                let attempts =
                    selections.iter().flat_map(|nodes| values.iter().map(move |value| (nodes, value)));
                attempts
                    .filter_map(|(nodes, value)| trace_hash(&with_override(document, nodes, id, value)))
                    .any(|hash| Some(hash) != *baseline)
            };
            self.unproven
                .get_mut(&kind)
                .expect("listed")
                .retain(|id| !changes_run(id, baseline.get_or_insert_with(|| trace_hash(document))));
        }
    }

    /// Whether every accepted override has changed a run, and every role has occurred in one.
    fn is_complete(&self) -> bool {
        self.unproven.values().all(BTreeSet::is_empty) && self.unseen_roles().next().is_none()
    }

    /// The roles that declare parameters of their own, but have had no node in any trial.
    fn unseen_roles(&self) -> impl Iterator<Item = &'static str> {
        let roles = self.algorithm.roles.iter();
        roles
            .filter(|role| self.algorithm.node_params.iter().any(|params| params.covers(role.id, 1)))
            .filter(|role| self.unproven.keys().all(|kind| kind.prefix != role.prefix))
            .map(|role| role.id)
    }
}

fn trace_hash(document: &Value) -> Option<String> {
    Some(trials::run(document)?.trace_hash())
}

fn with_override(document: &Value, nodes: &[String], id: &str, value: &Value) -> Value {
    let mut document = document.clone();
    for node in nodes {
        document["system"]["overrides"][node][id] = json!(value);
    }
    document
}

#[test]
fn every_override_changes_some_run_or_is_reported() {
    let mut ignored = Vec::new();
    for algorithm in trials::algorithms() {
        let mut search = Search { algorithm, kinds: BTreeMap::new(), unproven: BTreeMap::new() };
        for (index, document) in trials::all(algorithm).enumerate() {
            search.try_on(index, &document);
            if search.is_complete() {
                break;
            }
        }
        for (kind, ids) in search.unproven.iter().filter(|(_, ids)| !ids.is_empty()) {
            ignored.push(format!("{}: {ids:?} on {}1 and its like", algorithm.id, kind.prefix));
        }
        ignored.extend(search.unseen_roles().map(|role| format!("{}: no trial has a {role}", algorithm.id)));
    }
    assert!(
        ignored.is_empty(),
        "Remove these from `node_params`, or add a trial that they change: {ignored:#?}"
    );
}
