//! Derives the key to follow from the spotlight, the selection, and the run's operations and faults.

use netsplit_sim::core::Core;
use netsplit_sim::fault::{Entry, Fault, FaultKind, Selector};
use netsplit_sim::node::Action;
use netsplit_sim::scene::SceneContext;
use netsplit_sim::small;

use crate::names::parse_key;

/// The number of the workload's keys that are searched for one that a fault affects.
pub(super) const CANDIDATES: u64 = 64;
/// The number of the workload's keys, and of those from manual operations, that the user is offered.
const OFFERED_WORKLOAD_KEYS: u64 = 6;
const OFFERED_MANUAL_KEYS: usize = 3;

/// The keys that a scene could follow.
pub(super) struct Choice {
    /// The key that the story or the user asks for.
    pub requested: Option<u64>,
    /// The key to follow otherwise.
    pub automatic: u64,
    /// The keys that the user can select, in ascending order. They include the other two.
    pub offered: Vec<u64>,
    /// The number of manual operations so far.
    operation_count: usize,
}

impl Choice {
    pub(crate) fn new(
        context: &SceneContext<'_>,
        key_count: u64,
        holders_of: &dyn Fn(u64) -> Vec<u32>,
    ) -> Self {
        let (mut faults, mut manual_keys) = (Vec::new(), Vec::new());
        for entry in &context.core.entries {
            match entry {
                Entry::Fault(fault) if fault.at <= context.now() => faults.push(fault),
                Entry::Action(at, action) if *at <= context.now() => {
                    manual_keys.extend(operation_key(action))
                }
                _ => {}
            }
        }
        let requested = (context.subjects.iter().find_map(|id| id.strip_prefix("key-")).map(parse_key))
            .or_else(|| selected_key(context.selected?, manual_keys.len()))
            .or(manual_keys.last().copied())
            .or_else(|| context.upcoming_actions.iter().find_map(|action| operation_key(action)));
        let automatic = affected_key(context.core, &faults, key_count.min(CANDIDATES), holders_of);

        let mut offered: Vec<u64> = (0..key_count.min(OFFERED_WORKLOAD_KEYS)).collect();
        offered.extend(manual_keys.iter().rev().take(OFFERED_MANUAL_KEYS));
        offered.extend(requested.into_iter().chain([automatic]));
        small::sort(&mut offered);
        offered.dedup();
        Self { requested, automatic, offered, operation_count: manual_keys.len() }
    }

    /// Returns the id by which the user selects a key. It includes the number of manual operations, so that a later
    /// operation overrides the selection.
    pub(crate) fn target_id(&self, key: u64) -> String {
        format!("follow-{key}={}", self.operation_count)
    }
}

/// Reads a [`Choice::target_id`], unless there has been a manual operation since it was selected.
fn selected_key(id: &str, operation_count: usize) -> Option<u64> {
    let (key, count_at_selection) = id.strip_prefix("follow-")?.split_once('=')?;
    let is_current = operation_count as u64 <= count_at_selection.parse::<u64>().ok()?;
    if is_current { key.parse().ok() } else { None }
}

/// Returns the key of an action that is a [client operation](crate::client::Client::act).
fn operation_key(action: &Action) -> Option<u64> {
    if action.id == "operation" { action.args.get(1).copied() } else { None }
}

/// Starts with the first key, and moves to another only for a fault that affects that one and spares the current one.
fn affected_key(core: &Core, faults: &[&Fault], key_count: u64, holders_of: &dyn Fn(u64) -> Vec<u32>) -> u64 {
    let mut key = 0;
    for fault in faults {
        if let FaultKind::HotKey { key: hot_key, .. } = fault.kind {
            key = hot_key;
            continue;
        }
        let nodes = affected_nodes(core, fault);
        let is_affected = |key: &u64| holders_of(*key).iter().any(|holder| nodes.contains(holder));
        if !nodes.is_empty() && !is_affected(&key) {
            key = (0..key_count).find(is_affected).unwrap_or(key);
        }
    }
    key
}

/// Returns the nodes that a fault singles out. For a fault between sets of different sizes, that is the smallest set.
fn affected_nodes(core: &Core, fault: &Fault) -> Vec<u32> {
    let select =
        |selectors: &Vec<Selector>| Vec::from_iter(core.selected(selectors).iter().map(|node| node.0));
    let mut sets: Vec<Vec<u32>> = match &fault.kind {
        _ if fault.message.is_some() => Vec::new(),
        FaultKind::Restart | FaultKind::TrafficSpike(_) => Vec::new(),
        FaultKind::Partition(sides) => sides.iter().map(select).collect(),
        _ => vec![select(&fault.from), select(&fault.to)],
    };
    let smallest = sets.iter().map(Vec::len).filter(|size| *size > 0).min();
    sets.retain(|set| Some(set.len()) == smallest);
    sets.concat()
}
