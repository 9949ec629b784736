//! Runs a cluster directly on the simulation engine, and collects what happened.

use std::collections::BTreeMap;

use netsplit_sim::Simulation;
use netsplit_sim::fault::Fault;
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::time::Nanos;

/// Makes a simulation record its nodes' log messages and check its system's invariants. Both are off by default.
pub fn monitored<S: Simulation>(mut sim: S) -> S {
    sim.record_details(true);
    sim.watch_invariants(true);
    sim
}

/// Schedules the faults, and runs the [`monitored`] simulation up to the time `until`.
pub fn run_with_faults<S: Simulation>(sim: S, faults: &[Fault], until: Nanos) -> S {
    let mut sim = monitored(sim);
    for fault in faults {
        sim.schedule_fault(fault.clone());
    }
    sim.run(until, u64::MAX);
    sim
}

/// Takes the pending observations out of a simulation.
pub fn observations(sim: &mut dyn Simulation) -> Vec<Observation> {
    let mut observations = Vec::new();
    sim.drain(&mut observations);
    observations
}

/// Returns the current value of one of the system's metrics, or NaN if it has no such metric.
pub fn metric(sim: &dyn Simulation, id: &str) -> f64 {
    let metrics = sim.overview().values;
    metrics.iter().find(|(name, _)| *name == id).map_or(f64::NAN, |(_, value)| *value)
}

/// Returns the key and value of each acknowledged write, in the order of the acknowledgments.
pub fn acked_writes(observations: &[Observation]) -> Vec<(u64, u64)> {
    let mut writes = BTreeMap::new();
    let mut acked = Vec::new();
    for Observation { node, kind, .. } in observations {
        match kind {
            ObservationKind::Invoke { operation, .. } if operation.function == Function::Write => {
                writes.insert((*node, operation.number), (operation.key, operation.value));
            }
            ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. } => {
                acked.extend(writes.get(&(*node, *number)))
            }
            _ => {}
        }
    }
    acked
}

/// A simulation's observations, sorted by kind.
#[derive(Debug, Default)]
pub struct Summary {
    /// The function, outcome and latency of each operation, in order of completion.
    pub completed: Vec<(Function, Outcome, Nanos)>,
    /// The ids of the messages that nodes logged.
    pub notes: Vec<&'static str>,
    /// The id of the invariant, for each violation.
    pub violations: Vec<&'static str>,
}

impl Summary {
    /// Takes the pending observations out of a simulation.
    ///
    /// # Panics
    /// If an operation completes whose start was drained earlier.
    pub fn drain(sim: &mut dyn Simulation) -> Self {
        let mut summary = Self::default();
        let mut started = BTreeMap::new();
        for Observation { time, node, kind, .. } in observations(sim) {
            match kind {
                ObservationKind::Invoke { operation, .. } => {
                    started.entry((node, operation.number)).or_insert((operation.function, time));
                }
                ObservationKind::Complete { number, outcome, .. } => {
                    let (function, start) = started[&(node, number)];
                    summary.completed.push((function, outcome, time - start));
                }
                ObservationKind::Note { text, .. } => summary.notes.push(text.id),
                ObservationKind::Violation(violation) => summary.violations.push(violation.invariant),
                _ => {}
            }
        }
        summary
    }
}
