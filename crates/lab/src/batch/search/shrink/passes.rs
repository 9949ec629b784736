//! The passes of the shrinker. Each plans some edits for the best scenario so far.
//!
//! An *entry* is a fault, an action or a scripted operation. The *witness* is the operations that demonstrate the violation.

use netsplit_scenario::catalogue::CLIENT_PREFIX;
use netsplit_scenario::names::split_node;
use netsplit_scenario::{Duration, Fault, Operation, Scenario, Target};
use netsplit_sim::small;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::edit::{Edit, List, TIME_STEP};
use super::{Task, Witness, script};
use crate::catalog::declarations::capabilities_of;
use crate::run::timeline::faults::names_mut;

/// The time that a run continues after its violation, so that there is something to see.
const TAIL: Nanos = 200 * MILLISECOND;
/// The number of different timings with which a removal is tried, and the difference between two.
const RETRIES: u64 = 24;
const RETRY_SHIFT: Nanos = 10 * MILLISECOND;
/// The length beyond which a script counts as long.
const MAX_SCRIPT_LEN: usize = 120;
/// The passes that try several edits per entry are skipped if more entries than this remain.
const MAX_ENTRIES: usize = 24;

/// The chunk size with which [`Pass::Remove`] first tries to remove all entries at once.
const WHOLE_LIST: usize = usize::MAX;

/// The passes that run once, in order. Faults go first, because a generated workload adapts to the changed run
/// and scripted operations do not.
pub(super) const SIMPLIFYING_PASSES: &[Pass] = &[
    Pass::EndAtViolation,
    Pass::Remove(List::Faults, WHOLE_LIST),
    Pass::Remove(List::Actions, WHOLE_LIST),
    Pass::EndAtViolation,
    Pass::Remove(List::Faults, 1),
    Pass::RemoveAndRetime,
    Pass::StartEarly,
    Pass::SimplifyFaults,
    Pass::Shorten(u64::MAX),
    Pass::CloseGaps,
    Pass::Remove(List::Faults, WHOLE_LIST),
    Pass::EndAtViolation,
    Pass::Script { pins_nodes: true },
    Pass::Script { pins_nodes: false },
    Pass::DelayWorkload,
    Pass::KeepWitness,
    Pass::Remove(List::Operations, WHOLE_LIST),
    Pass::KeepWitness,
    Pass::RetimeWitness,
    Pass::SimplifyFaults,
    Pass::CloseGaps,
    Pass::Remove(List::Operations, WHOLE_LIST),
    Pass::RoundOperations,
    Pass::DropClients,
    Pass::RenumberValues,
    Pass::EndAtViolation,
    Pass::Shorten(u64::MAX),
];

/// The same for a system with a final phase, which scripting the clients or ending the run early would remove.
pub(super) const FINAL_PHASE_PASSES: &[Pass] = &[
    Pass::Remove(List::Faults, WHOLE_LIST),
    Pass::StopClientsEarly,
    Pass::StartEarly,
    Pass::SimplifyFaults,
    Pass::StopClientsEarly,
];

/// The same for an objective. The run keeps its length, because any fault looks worse in a shorter one.
pub(super) const OBJECTIVE_PASSES: &[Pass] =
    &[Pass::Remove(List::Faults, WHOLE_LIST), Pass::Remove(List::Actions, WHOLE_LIST), Pass::SimplifyFaults];

/// The only passes for a system that a script drives. Without a statement such as `BEGIN`, the script would no longer
/// have the user's transactions, so all statements stay.
pub(super) const SCRIPTED_SYSTEM_PASSES: &[Pass] = &[Pass::Remove(List::Faults, 1)];

/// The passes that are repeated until none of them removes anything.
pub(super) const REMOVAL_PASSES: &[Pass] =
    &[Pass::Remove(List::Faults, 1), Pass::Remove(List::Actions, 1), Pass::Remove(List::Operations, 1)];

#[derive(Clone, Copy, Debug)]
pub(super) enum Pass {
    /// Removes chunks of at most this many entries, then chunks of half that size, and so on.
    Remove(List, usize),
    /// Tries to remove each fault several times, with slightly different timing. If a violation is a race, an
    /// irrelevant fault can look necessary only because removing it changes the latencies that follow.
    RemoveAndRetime,
    /// Moves the faults to several times near the beginning of the run, until the violation recurs.
    StartEarly,
    /// Stops the clients at later and later times, until the violation recurs.
    StopClientsEarly,
    EndAtViolation,
    /// Shortens the run by at most this much, then by half as much, and so on. This finds the end for a
    /// violation that shows only some time after the operation that it concerns, such as a lost write.
    Shorten(Nanos),
    /// Gives each fault fewer targets, rounder times and a shorter duration.
    SimplifyFaults,
    /// Shortens the time before each entry, starting with the last.
    CloseGaps,
    /// Cuts at most `length` out of the gap after `start`, which is at `index` in [`entry_times`]. Then cuts
    /// half as much, and so on.
    CloseGap {
        start: u64,
        index: usize,
        length: u64,
    },
    /// Replaces the generated workload with the operations that it sent. With `pins_nodes`, each operation names
    /// the server that received it, so that removing one operation does not redirect the others.
    Script {
        pins_nodes: bool,
    },
    /// Starts the generated workload as late as possible.
    DelayWorkload,
    /// Removes the operations that are unrelated to the violation, all at once.
    KeepWitness,
    /// Keeps only the operations that demonstrate the violation, and tries them with slightly different timing.
    RetimeWitness,
    RoundOperations,
    DropClients,
    RenumberValues,
}

impl Pass {
    /// Whether this pass would go through a long script in small chunks, after large chunks have failed. That takes
    /// thousands of runs, and a generated workload is easier to read than the script that remains.
    pub(super) fn is_stuck(self, scenario: &Scenario) -> bool {
        matches!(self, Self::Remove(List::Operations, ..=8)) && scenario.operations.len() > MAX_SCRIPT_LEN
    }

    pub(super) fn plan(self, scenario: &Scenario, witness: &Witness) -> Vec<Task> {
        let try_all = |edits: Vec<Edit>| edits.into_iter().map(Task::Try).collect();
        match self {
            Self::Script { .. } | Self::DelayWorkload | Self::DropClients
                if capabilities_of(scenario).has_own_traffic =>
            {
                Vec::new()
            }
            Self::Remove(list, size) => remove_chunks(list, size, list.len(scenario)),
            Self::RemoveAndRetime if scenario.faults.len() <= 1 => Vec::new(),
            Self::RemoveAndRetime => {
                let faults = (0..scenario.faults.len().min(MAX_ENTRIES)).rev();
                let retry = |index| {
                    (1..=RETRIES)
                        .map(move |retry| Edit::RemoveAndRetime { index, shift: retry * RETRY_SHIFT })
                };
                try_all(faults.flat_map(retry).collect())
            }
            Self::StartEarly => {
                try_all((1..=RETRIES).map(|step| Edit::FirstFaultAt(step * TIME_STEP)).collect())
            }
            Self::StopClientsEarly => {
                let last_start =
                    scenario.faults.iter().map(|fault| fault.at).fold(scenario.workload.start, Ord::max);
                let stop = |doublings| last_start.0.next_multiple_of(TIME_STEP) + (TIME_STEP << doublings);
                try_all((0..RETRIES).map(stop).map(Edit::StopClientsAt).collect())
            }
            Self::EndAtViolation => try_all(vec![Edit::EndAt(earliest_end(witness))]),
            Self::Shorten(limit) => {
                let slack = scenario.duration.0.saturating_sub(earliest_end(witness));
                let Some(step) = step_within(slack.min(limit)) else { return Vec::new() };
                vec![Task::Try(Edit::EndAt(scenario.duration.0 - step)), Task::Plan(Self::Shorten(step / 2))]
            }
            Self::SimplifyFaults => try_all(
                scenario.faults.iter().enumerate().take(MAX_ENTRIES).flat_map(simplify_fault).collect(),
            ),
            Self::CloseGaps => {
                let times = entry_times(scenario);
                if times.len() > MAX_ENTRIES {
                    return Vec::new();
                }
                let gaps = times.iter().enumerate().rev().skip(1);
                gaps.map(|(index, start)| {
                    Task::Plan(Self::CloseGap { start: *start, index, length: u64::MAX })
                })
                .collect()
            }
            Self::CloseGap { start, index, length } => {
                // Half a step remains, so that the entries keep their order.
                let end = entry_times(scenario).get(index + 1).copied().unwrap_or(start);
                let slack = end.saturating_sub(start + TIME_STEP / 2);
                let Some(step) = step_within(slack.min(length)) else { return Vec::new() };
                let cut_start = end - step - TIME_STEP / 2;
                let rest = Self::CloseGap { start, index, length: step / 2 };
                vec![Task::Try(Edit::Cut(cut_start..cut_start + step)), Task::Plan(rest)]
            }
            Self::Script { pins_nodes } => {
                try_all(script::sent_operations(scenario, pins_nodes).map(Edit::Script).into_iter().collect())
            }
            Self::DelayWorkload => {
                let first_needed = witness.operation_times.iter().copied().fold(witness.time, u64::min);
                let leads = [TIME_STEP, 5 * TIME_STEP, SECOND, 3 * SECOND].into_iter();
                let starts = leads.map(|lead| first_needed.saturating_sub(lead) / TIME_STEP * TIME_STEP);
                try_all([scenario.duration.0].into_iter().chain(starts).map(Edit::StartWorkloadAt).collect())
            }
            Self::KeepWitness => keep_witness(scenario, witness).map_or_else(Vec::new, try_all),
            Self::RetimeWitness => {
                let mut kept = scenario.operations.clone();
                kept.retain(|operation| witness.operation_times.contains(&operation.at.0));
                let is_shorter = (1..scenario.operations.len()).contains(&kept.len());
                let retry =
                    |retry| Edit::KeepAndRetime { operations: kept.clone(), shift: retry * RETRY_SHIFT };
                if is_shorter { try_all((1..=RETRIES).map(retry).collect()) } else { Vec::new() }
            }
            Self::RoundOperations => {
                let round_all = |unit: u64| {
                    let round = |operation: &Operation| Operation {
                        at: Duration(operation.at.0.next_multiple_of(unit)),
                        ..operation.clone()
                    };
                    Edit::Operations(scenario.operations.iter().map(round).collect())
                };
                try_all(vec![round_all(MILLISECOND), round_all(10 * MILLISECOND)])
            }
            Self::DropClients => try_all(drop_clients(scenario)),
            Self::RenumberValues => try_all(vec![Edit::Operations(script::renumber(&scenario.operations))]),
        }
    }
}

fn earliest_end(witness: &Witness) -> u64 {
    (witness.time + TAIL).next_multiple_of(TIME_STEP)
}

/// The largest power of two times [`TIME_STEP`] that is at most `limit`, if there is one.
fn step_within(limit: u64) -> Option<u64> {
    Some(TIME_STEP << (limit / TIME_STEP).checked_ilog2()?)
}

/// Plans the removal of each chunk. The last chunk goes first, so that the indices of the others stay valid.
fn remove_chunks(list: List, size: usize, len: usize) -> Vec<Task> {
    let size = size.min(len).max(1);
    let chunks = (0..len).step_by(size).rev().map(|start| start..len.min(start + size));
    let smaller_chunks = (size > 1).then(|| Task::Plan(Pass::Remove(list, size.div_ceil(2))));
    chunks.map(|chunk| Task::Try(Edit::Remove(list, chunk))).chain(smaller_chunks).collect()
}

/// Time 0 and the distinct times at which an entry starts or a fault heals, in order.
fn entry_times(scenario: &Scenario) -> Vec<u64> {
    let mut times = vec![0];
    for fault in &scenario.faults {
        times.extend([fault.at.0, fault.at.0.saturating_add(fault.lasts.unwrap_or_default().0)]);
    }
    times.extend(scenario.actions.iter().map(|action| action.at.0));
    times.extend(scenario.operations.iter().map(|operation| operation.at.0));
    times.retain(|time| *time < scenario.duration.0);
    small::sort(&mut times);
    times.dedup();
    times
}

fn simplify_fault((index, fault): (usize, &Fault)) -> Vec<Edit> {
    let mut edits = Vec::new();
    let mut add = |change: Box<dyn Fn(&mut Fault)>| edits.push(Edit::Fault(index, change));
    if matches!(fault.target, Target::Nodes(_) | Target::Groups(_)) {
        add(Box::new(|fault| remove_largest_group(&mut fault.target)));
        for name in names_mut(&mut fault.target.clone()).into_iter().rev().take(MAX_ENTRIES) {
            let name = name.clone();
            add(Box::new(move |fault| remove_name(&mut fault.target, &name)));
        }
    }
    // Killing a process is simpler than cutting its power.
    add(Box::new(|fault| drop(fault.params.remove("host"))));
    for unit in [MILLISECOND, 10 * MILLISECOND, TIME_STEP] {
        add(Box::new(move |fault| fault.at.0 = fault.at.0.next_multiple_of(unit)));
    }
    for divisor in [8, 2, 2] {
        add(Box::new(move |fault| {
            let shorter = fault.lasts.map(|lasts| lasts.0 / divisor / TIME_STEP * TIME_STEP);
            fault.lasts = shorter.filter(|shorter| *shorter > 0).map(Duration).or(fault.lasts);
        }));
    }
    edits
}

/// Removes a partition's largest group, unless it is the only one. Its nodes join those that are not listed.
fn remove_largest_group(target: &mut Target) {
    if let Target::Groups(groups) = target
        && let Some(largest) = (0..groups.len()).max_by_key(|index| groups[*index].len())
        && groups.len() > 1
    {
        groups.remove(largest);
    }
}

/// Removes a node from a target's only list of nodes, unless it is the last one there.
fn remove_name(target: &mut Target, name: &str) {
    let names = match target {
        Target::Nodes(names) => names,
        // With several groups, the node would form a new side of the partition, which is not simpler.
        Target::Groups(groups) if groups.len() == 1 => &mut groups[0],
        _ => return,
    };
    if names.len() > 1 {
        names.retain(|other| other != name);
    }
    if let Target::Nodes(names) = target
        && let [only] = names.as_slice()
    {
        *target = Target::Node(only.clone());
    }
}

/// Plans shorter and shorter scripts: without other keys, then without other reads, then only the witness.
fn keep_witness(scenario: &Scenario, witness: &Witness) -> Option<Vec<Edit>> {
    let is_witness = |operation: &Operation| witness.operation_times.contains(&operation.at.0);
    let key = &scenario.operations.iter().find(|operation| is_witness(operation))?.key;
    let keep = |is_kept: &dyn Fn(&Operation) -> bool| {
        let kept = scenario.operations.iter().filter(|operation| is_witness(operation) || is_kept(operation));
        Edit::Operations(kept.cloned().collect())
    };
    Some(vec![
        keep(&|operation| operation.key == *key),
        keep(&|operation| operation.key == *key && operation.f != "read"),
        keep(&|_| false),
    ])
}

/// Renames the clients that the scenario mentions to `c1`, `c2` and so on, and drops the others.
fn drop_clients(scenario: &Scenario) -> Vec<Edit> {
    let mut faults = scenario.faults.clone();
    let in_faults = faults.iter_mut().flat_map(|fault| names_mut(&mut fault.target)).map(|name| &*name);
    let names = in_faults.chain(scenario.operations.iter().map(|operation| &operation.client));
    let clients = names.filter_map(|name| split_node(name)).filter(|(prefix, _)| *prefix == CLIENT_PREFIX);
    let mut numbers: Vec<u64> = clients.map(|(_, number)| number.into()).collect();
    small::sort(&mut numbers);
    numbers.dedup();
    let swap = |(new, old): (u64, &u64)| {
        Edit::SwapClients(format!("{CLIENT_PREFIX}{new}"), format!("{CLIENT_PREFIX}{old}"))
    };
    let counts = (1..scenario.workload.clients).take(MAX_ENTRIES).map(Edit::Clients);
    (1..).zip(&numbers).map(swap).chain(counts).collect()
}
