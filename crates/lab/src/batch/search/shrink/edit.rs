//! The changes that the shrinker can make to a scenario.
//!
//! An *entry* is anything that the scenario schedules: a fault, an operator action or a scripted operation. The *workload*
//! is the requests that clients generate at random. To *cut* a period is to remove it from the run, so that everything
//! after it happens earlier.

use std::ops::Range;

use netsplit_scenario::{Duration, Fault, Operation, Scenario, Target};
use netsplit_sim::time::{MILLISECOND, Nanos};

use crate::batch::search::fairness;
use crate::run::removed_nodes::narrow_target;
use crate::run::timeline::faults::names_mut;
use crate::run::twins::is_missing_twin;

/// The precision to which the run and the gaps in it are shortened.
pub(super) const TIME_STEP: Nanos = 100 * MILLISECOND;

/// One of the scenario's lists of scheduled entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum List {
    Faults,
    Actions,
    Operations,
}

impl List {
    pub(super) fn len(self, scenario: &Scenario) -> usize {
        match self {
            Self::Faults => scenario.faults.len(),
            Self::Actions => scenario.actions.len(),
            Self::Operations => scenario.operations.len(),
        }
    }
}

/// A change that may or may not keep the violation. All times are in ns.
pub(super) enum Edit {
    Remove(List, Range<usize>),
    /// Ends the run at this time, if that is earlier, and drops the entries that would come later.
    EndAt(u64),
    /// For a run with a final phase, such as a test of the user's code: stops the clients and heals all faults at this
    /// time, if that is earlier. The final phase keeps its length.
    StopClientsAt(u64),
    /// Cuts this period out of the run: whatever comes after it happens earlier.
    Cut(Range<u64>),
    /// Cuts the beginning of the run, so that the first fault starts at about this time, if that is earlier.
    FirstFaultAt(u64),
    /// Removes the fault at `index`, if there is one, and cuts `shift` off the beginning of the run. The shift changes
    /// the latencies, which gives a race another chance to recur without that fault.
    RemoveAndRetime {
        index: usize,
        shift: u64,
    },
    /// Keeps only these scripted operations, and cuts `shift` off the beginning of the run. Does nothing unless that
    /// leaves fewer operations.
    KeepAndRetime {
        operations: Vec<Operation>,
        shift: u64,
    },
    /// Changes the fault at this index.
    Fault(usize, Box<dyn Fn(&mut Fault)>),
    /// Starts the generated workload at this time, if that is later.
    StartWorkloadAt(u64),
    /// Turns the generated workload off, and sends these operations instead of the scripted ones.
    Script(Vec<Operation>),
    /// Replaces the scripted operations.
    Operations(Vec<Operation>),
    /// Swaps the names of two clients.
    SwapClients(String, String),
    /// Reduces the number of clients to this.
    Clients(u32),
}

/// A scenario that is being shrunk.
#[derive(Clone)]
pub(super) struct Case {
    pub scenario: Scenario,
    /// For each fault, its index in the scenario before shrinking.
    pub original_indices: Vec<usize>,
}

impl Case {
    pub(super) fn new(scenario: Scenario) -> Self {
        Self { original_indices: (0..scenario.faults.len()).collect(), scenario }
    }

    /// A copy with the edit applied.
    pub(super) fn with(&self, edit: &Edit) -> Self {
        let mut case = self.clone();
        let scenario = &mut case.scenario;
        match edit {
            Edit::Remove(List::Faults, range) => case.remove_faults(range.clone()),
            Edit::Remove(List::Actions, range) => drop(scenario.actions.drain(range.clone())),
            Edit::Remove(List::Operations, range) => drop(scenario.operations.drain(range.clone())),
            Edit::EndAt(end) if *end < scenario.duration.0 => case.end_at(*end),
            Edit::StopClientsAt(time) if *time < fairness::deadline(scenario) => {
                fairness::set_deadline(scenario, *time);
                scenario.faults.iter_mut().for_each(|fault| fairness::heal_by(fault, *time));
            }
            Edit::EndAt(_) | Edit::StopClientsAt(_) => {}
            Edit::Cut(period) => cut(scenario, period),
            Edit::FirstFaultAt(time) => {
                let first = scenario.faults.iter().map(|fault| fault.at.0).min().unwrap_or(0);
                // Whole steps keep the other times round.
                cut(scenario, &(0..first.saturating_sub(*time) / TIME_STEP * TIME_STEP));
            }
            Edit::RemoveAndRetime { index, shift } if *index < scenario.faults.len() => {
                cut(scenario, &(0..*shift));
                case.remove_faults(*index..index + 1);
            }
            Edit::KeepAndRetime { operations, shift } if operations.len() < scenario.operations.len() => {
                scenario.operations.clone_from(operations);
                cut(scenario, &(0..*shift));
            }
            Edit::RemoveAndRetime { .. } | Edit::KeepAndRetime { .. } => {}
            Edit::Fault(index, change) => change(&mut scenario.faults[*index]),
            Edit::StartWorkloadAt(time) => {
                scenario.workload.start = scenario.workload.start.max(Duration(*time))
            }
            Edit::Script(operations) => {
                scenario.operations.clone_from(operations);
                // A workload that starts when the run ends sends nothing.
                scenario.workload.start = scenario.duration;
                scenario.workload.stop = None;
            }
            Edit::Operations(operations) => scenario.operations.clone_from(operations),
            Edit::SwapClients(a, b) => swap_clients(scenario, a, b),
            Edit::Clients(count) => scenario.workload.clients = scenario.workload.clients.min(*count),
        }
        case
    }

    fn remove_faults(&mut self, range: Range<usize>) {
        self.scenario.faults.drain(range.clone());
        self.original_indices.drain(range);
        // Removing a Byzantine fault also removes its twin (the second copy of the server), so the other faults must stop
        // naming that twin. A fault that names nothing else stays, because the planned edits refer to faults by index.
        // The scenario is then invalid, and the shrinker rejects this edit.
        let is_missing = is_missing_twin(&self.scenario);
        for fault in &mut self.scenario.faults {
            narrow_target(fault, &is_missing);
        }
    }

    /// Ends the run at `end`. Later entries are dropped, and a fault that would heal later no longer heals.
    fn end_at(&mut self, end: u64) {
        for index in (0..self.scenario.faults.len()).rev() {
            if self.scenario.faults[index].at.0 >= end {
                self.remove_faults(index..index + 1);
            }
        }
        let Scenario { faults, actions, operations, workload, duration, .. } = &mut self.scenario;
        for fault in faults {
            fault.lasts = fault.lasts.filter(|lasts| fault.at.0.saturating_add(lasts.0) < end);
        }
        actions.retain(|action| action.at.0 < end);
        operations.retain(|operation| operation.at.0 < end);
        *duration = Duration(end);
        workload.start = workload.start.min(*duration);
        workload.stop = workload.stop.filter(|stop| stop.0 < end);
        if workload.warm_up.0 >= end {
            workload.warm_up = Duration::ZERO;
        }
    }
}

/// Removes `period` from the run. A time inside it moves to its start, and a later time moves back by its length.
fn cut(scenario: &mut Scenario, period: &Range<u64>) {
    let moved = |time: u64| time - (time.clamp(period.start, period.end) - period.start);
    for fault in &mut scenario.faults {
        let end = fault.lasts.map(|lasts| moved(fault.at.0.saturating_add(lasts.0)));
        fault.at.0 = moved(fault.at.0);
        // A fault that lies entirely inside the period still lasts 1 ns.
        fault.lasts = end.map(|end| Duration((end - fault.at.0).max(1)));
        // A message is identified by the time at which it is sent.
        if let Target::Message(message) = &mut fault.target {
            message.at = moved(message.at);
        }
    }
    let Scenario { actions, operations, workload, duration, .. } = scenario;
    let times = [duration, &mut workload.start, &mut workload.warm_up].into_iter().chain(&mut workload.stop);
    let action_times = actions.iter_mut().map(|action| &mut action.at);
    for time in times.chain(action_times).chain(operations.iter_mut().map(|operation| &mut operation.at)) {
        time.0 = moved(time.0);
    }
}

fn swap_clients(scenario: &mut Scenario, a: &str, b: &str) {
    let in_faults = scenario.faults.iter_mut().flat_map(|fault| names_mut(&mut fault.target));
    for name in in_faults.chain(scenario.operations.iter_mut().map(|operation| &mut operation.client)) {
        if name == a {
            b.clone_into(name);
        } else if name == b {
            a.clone_into(name);
        }
    }
}
