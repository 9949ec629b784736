//! Analyses that take several runs: a [`sweep`] over seeds, a [`search`] for failures, a side-by-side
//! comparison ([`compare`]), and the trade-off between consistency and availability ([`cap`]). Short trial runs
//! choose the [`strength`] of a fault.
//!
//! For designs, [`review`] measures capacity, sizing and single failures, and [`trace_import`] builds one from traces.

pub mod cap;
pub mod compare;
pub mod review;
pub mod search;
pub mod strength;
pub mod sweep;
pub mod trace_import;

use netsplit_scenario::Scenario;

/// The scenario with only the fields that determine its main run.
fn run_inputs(scenario: Scenario) -> Scenario {
    Scenario {
        seed: scenario.seed,
        duration: scenario.duration,
        system: scenario.system,
        objectives: scenario.objectives,
        imported: scenario.imported,
        monitoring: scenario.monitoring,
        topology: scenario.topology,
        network: scenario.network,
        workload: scenario.workload,
        operations: scenario.operations,
        faults: scenario.faults,
        actions: scenario.actions,
        view: scenario.view.cleared(),
        ..Scenario::default()
    }
}
