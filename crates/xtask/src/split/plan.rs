//! Chooses the contents of the main module and of each part, by reachability.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_on_demand::part::{APP, FIGURE, VIEWER};

use super::graph::Graph;
use super::parts::{MAIN, Parts};
use crate::Result;

/// The contents of every module that has any, by name.
pub type Plan = BTreeMap<String, Contents>;

/// The functions that one module defines, and the table slots and data symbols that it initializes.
#[derive(Debug, Default)]
pub struct Contents {
    pub functions: BTreeSet<u32>,
    pub slots: BTreeSet<u32>,
    pub symbols: BTreeSet<u32>,
}

pub fn plan(graph: &Graph, parts: &Parts) -> Result<Plan> {
    if let Some(name) = graph.entries.values().flatten().find(|name| !parts.bases.contains_key(**name)) {
        return Err(format!(
            "`on_demand!` names the part `{name}`, which crates/xtask/src/split/parts.rs lacks"
        ));
    }
    let is_in_main = main_nodes(graph, parts);
    let main = (0..).zip(&is_in_main).filter_map(|(node, is_in_main)| is_in_main.then_some(node));
    let mut nodes: BTreeMap<&str, Vec<u32>> = BTreeMap::from([(MAIN, main.collect())]);

    // A part has more bases than any of its bases, so this order puts those first.
    let mut names: Vec<&String> = parts.bases.keys().collect();
    names.sort_by_cached_key(|name| parts.all_bases(name).len());
    for name in names {
        let mut covered = is_in_main.clone();
        for &node in parts.all_bases(name).iter().flat_map(|base| &nodes[base]) {
            covered[node as usize] = true;
        }
        nodes.insert(name, graph.reach(entries_of(graph, name), covered));
    }
    nodes.retain(|_, nodes| !nodes.is_empty());
    Ok(nodes.into_iter().map(|(name, nodes)| (name.to_owned(), contents(graph, &nodes))).collect())
}

/// Returns whether each node is in the main module. Every screen runs a system, so the main module also has what more
/// than two thirds of the systems need, such as the engine and the clients. And it has what a figure shares with the app and its
/// viewer, such as the recorder and the map.
fn main_nodes(graph: &Graph, parts: &Parts) -> Vec<bool> {
    let mut is_in_main = vec![false; graph.edges.len()];
    for node in graph.reach(graph.roots.clone(), is_in_main.clone()) {
        is_in_main[node as usize] = true;
    }
    let [app, viewer, figure] = [APP, VIEWER, FIGURE]
        .map(|part| BTreeSet::from_iter(graph.reach(entries_of(graph, part), is_in_main.clone())));
    for node in (&app | &viewer).intersection(&figure) {
        is_in_main[*node as usize] = true;
    }
    let mut users = vec![0; graph.edges.len()];
    for system in &parts.systems {
        for node in graph.reach(entries_of(graph, system), is_in_main.clone()) {
            users[node as usize] += 1;
        }
    }
    is_in_main
        .iter()
        .zip(users)
        .map(|(is_in_main, users)| *is_in_main || 3 * users > 2 * parts.systems.len())
        .collect()
}

fn entries_of(graph: &Graph, part: &str) -> Vec<u32> {
    graph.entries.iter().filter(|(_, parts)| parts.contains(&part)).map(|(function, _)| *function).collect()
}

fn contents(graph: &Graph, nodes: &[u32]) -> Contents {
    let mut contents = Contents::default();
    for &node in nodes {
        match (node.checked_sub(graph.first_symbol), node.checked_sub(graph.first_slot)) {
            (Some(symbol), _) => contents.symbols.insert(symbol),
            (None, Some(slot)) => contents.slots.insert(slot),
            (None, None) => contents.functions.insert(node),
        };
    }
    contents
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Plans a program with the root 0, the slots 10 to 19 and the symbols 20 to 29.
    fn plan_of(edges: &[(usize, &[u32])], entries: &[(u32, &str)]) -> Result<Plan> {
        let entries =
            entries.iter().map(|(function, parts)| (*function, parts.split(' ').collect())).collect();
        let mut graph =
            Graph { edges: vec![Vec::new(); 30], first_slot: 10, first_symbol: 20, roots: vec![0], entries };
        for (node, targets) in edges {
            graph.edges[*node] = targets.to_vec();
        }
        let systems = ["etcd", "raft", "ring"].map(str::to_owned);
        let mut bases = BTreeMap::from(systems.clone().map(|name| (name, Vec::new())));
        bases.insert("console".to_owned(), vec!["etcd".to_owned()]);
        plan(&graph, &Parts { bases, systems: systems.into() })
    }

    #[test]
    fn shared_code_is_copied_unless_the_main_module_or_a_base_has_it() {
        let edges: [(_, &[u32]); 5] =
            [(0, &[1, 5]), (1, &[5, 6, 7]), (2, &[6, 7]), (3, &[7]), (4, &[3, 6, 8])];
        let plan =
            plan_of(&edges, &[(1, "etcd"), (2, "raft"), (3, "ring"), (4, "console"), (9, "raft ring")])
                .unwrap();
        let functions = [MAIN, "etcd", "raft", "ring", "console"]
            .map(|name| Vec::from_iter(plan[name].functions.clone()));
        assert_eq!(functions, [vec![0, 5, 7], vec![1, 6], vec![2, 6, 9], vec![3, 9], vec![4, 8]]);
    }

    #[test]
    fn a_vtable_moves_with_its_slots_and_methods() {
        let plan =
            plan_of(&[(0, &[1, 21]), (1, &[21, 22]), (22, &[13]), (13, &[4])], &[(1, "raft")]).unwrap();
        let Contents { functions, slots, symbols } = &plan["raft"];
        assert_eq!((functions, slots, symbols), (&[1, 4].into(), &[3].into(), &[2].into()));
        assert_eq!(plan[MAIN].symbols, [1].into());
    }

    #[test]
    fn an_undeclared_part_is_an_error() {
        assert!(plan_of(&[], &[(1, "rafft")]).unwrap_err().contains("`rafft`"));
    }
}
