//! Merges the endpoints that differ only in an id, and the rarest ones of a service that has too many.

use super::public_names::public_name;
use crate::Caveat;
use crate::join::graph::{Graph, Identity, Node};
use crate::span::{Name, Names};
use netsplit_scenario::design::Endpoint;
use netsplit_scenario::limits;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The endpoint for requests without a name, and for the rarest ones.
const OTHER: &str = "*";
/// The number of values that a path segment must have had only once each to count as an id.
const MIN_UNIQUE_VALUES: usize = 20;

pub(super) fn merge_rare(graph: &mut Graph, names: &mut Names) {
    let services: BTreeSet<String> =
        graph.nodes.iter().map(|node| names.text(node.identity.service()).to_lowercase()).collect();
    let renamed: Vec<_> = graph.nodes.iter_mut().map(|node| new_names(node, names, &services)).collect();
    for (id, node) in graph.nodes.iter_mut().enumerate() {
        for request in &mut node.requests {
            request.endpoint = renamed[id][&request.endpoint];
            for target in request.calls.iter_mut().map(|call| &mut call.target) {
                target.endpoint = renamed[target.node].get(&target.endpoint).copied().unwrap_or_default();
            }
        }
    }
}

fn new_names(node: &mut Node, names: &mut Names, services: &BTreeSet<String>) -> BTreeMap<Name, Name> {
    let mut counts: BTreeMap<Name, usize> = BTreeMap::new();
    node.requests.iter().for_each(|request| *counts.entry(request.endpoint).or_default() += 1);
    if matches!(node.identity, Identity::Consumer(..)) {
        return counts.into_keys().map(|name| (name, Name::NONE)).collect();
    }
    let (routes, others): (Vec<_>, Vec<_>) =
        counts.into_iter().partition(|(name, _)| names.declared.contains(name));
    let texts: Vec<String> =
        others.iter().map(|(name, _)| public_name(names.text(*name), services)).collect();
    let segments = texts.iter().zip(&others).map(|(text, (_, count))| (text.split('/').collect(), *count));
    let mut paths = generalize(segments.collect());
    if others.iter().zip(&paths).any(|((name, _), path)| names.text(*name) != path) {
        node.caveats.insert(Caveat::GuessedIds);
    }
    paths.extend(routes.iter().map(|(name, _)| names.text(*name).to_owned()));
    let counts = [others, routes].concat();
    let mut totals: BTreeMap<&str, usize> = BTreeMap::new();
    paths.iter().zip(&counts).for_each(|(path, (_, count))| *totals.entry(path).or_default() += count);
    let mut kept: Vec<&str> = totals.keys().copied().collect();
    if kept.len() > limits::ENDPOINTS {
        kept.sort_by_key(|path| Reverse(totals[path]));
        kept.truncate(limits::ENDPOINTS - 1);
        node.caveats.insert(Caveat::MergedEndpoints);
    }
    let new = paths.iter().map(|path| {
        if path.is_empty() || !kept.contains(&path.as_str()) {
            names.intern(OTHER)
        } else if kept.iter().any(|other| Endpoint::is_step_name(path, other)) {
            names.intern(&path.replace('.', "_"))
        } else {
            names.intern(path)
        }
    });
    counts.into_iter().map(|(name, _)| name).zip(new).collect()
}

/// Replaces the ids that are route words, such as search terms. Takes the segments and the requests of each path.
fn generalize(mut paths: Vec<(Vec<&str>, usize)>) -> Vec<String> {
    for depth in 1..paths.iter().map(|(path, _)| path.len()).max().unwrap_or(0) {
        let mut values: BTreeMap<Vec<&str>, BTreeMap<&str, usize>> = BTreeMap::new();
        for (path, count) in paths.iter().filter(|(path, _)| path.len() > depth) {
            *values.entry(path[..depth].to_vec()).or_default().entry(path[depth]).or_default() += count;
        }
        values.retain(|_, counts| counts.values().filter(|count| **count == 1).count() >= MIN_UNIQUE_VALUES);
        for (path, count) in paths.iter_mut().filter(|(path, _)| path.len() > depth) {
            // At the top level, real routes stand beside mistyped ones.
            if values.contains_key(&path[..depth]) && (depth > 1 || *count == 1) {
                path[depth] = "{id}";
            }
        }
    }
    paths.into_iter().map(|(path, _)| path.join("/")).collect()
}
