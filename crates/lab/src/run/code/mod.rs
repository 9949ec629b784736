//! Runs of the user's own program: scenarios of the pattern `code`.
//!
//! A [`TestPlan`] describes such a run with Maelstrom's options, and turns into an ordinary scenario.
//!
//! JavaScript runs in one QuickJS interpreter per node, so a snapshot is a copy of its memory. Programs in other
//! languages run as real processes, whose output is saved as a *recording* that can be replayed.

pub mod live;
mod nemesis;
mod options;
mod plan;
pub mod recording;

use netsplit_protocols::registry::{Algorithm, Setup};
use netsplit_protocols::systems::maelstrom::interpreter::vm;
use netsplit_protocols::systems::maelstrom::workload::Config;
use netsplit_protocols::systems::maelstrom::{Source, Testbed};
use netsplit_scenario::{Code, Duration, Problem, ProblemMessage, Problems, Scenario};
use netsplit_sim::Simulation;
use netsplit_sim::time::{Nanos, SECOND};

pub(super) use netsplit_protocols::systems::maelstrom::BACKLOG_LIMIT;
pub use netsplit_protocols::systems::maelstrom::interpreter::Program;
pub use netsplit_protocols::systems::maelstrom::topology::Topology;
pub use netsplit_protocols::systems::maelstrom::workload::Workload;
pub use options::{Concurrency, LatencyDist, Nemesis};
pub use plan::TestPlan;

use crate::catalog::params::{resolve_settings, to_sim_distribution};
use crate::run::experiment::Experiment;
use crate::run::runner::Assembly;
use crate::run::setup::{build_with, system_setup};
use crate::run::timeline::entry::{Entry, EntryKind};

/// The most requests in one run. The clients keep every request and its reply.
const MAX_OPERATIONS: f64 = 1_000_000.0;

/// The simulation at the cursor, if the nodes run the user's program.
pub(crate) fn testbed(experiment: &Experiment) -> Option<&Testbed> {
    Testbed::of(experiment.simulation.as_ref())
}

/// Converts a document's code to the interpreter's type.
pub fn program(code: &Code) -> Program {
    Program::new(&code.main, code.files.iter().map(|(path, source)| (path.as_str(), source.as_str())))
}

fn workload_of(scenario: &Scenario) -> Workload {
    Workload::of_algorithm(&scenario.system.algorithm).expect("every algorithm of the pattern is a workload")
}

pub(crate) fn config(scenario: &Scenario) -> Config {
    Config::of(&resolve_settings(workload_of(scenario).params(), &[&scenario.system.params]))
}

/// How long a run must continue after `workload.stop`.
fn settle_time(scenario: &Scenario) -> Nanos {
    let mean_latency = to_sim_distribution(&scenario.network.latency).mean() as u64;
    workload_of(scenario).settle_time(config(scenario).recovery_time, mean_latency)
}

/// Checks what the document format cannot. If the scenario has no `workload.stop`, sets it so that the final reads
/// fit in the run.
pub(crate) fn complete(scenario: &mut Scenario) -> Result<(), Problems> {
    let problem = |code, path, message: ProblemMessage, accepted: String| {
        Problems::one(Problem::new(code, path, message, accepted))
    };
    if scenario.system.recording.is_some() {
        recording::find_tape(scenario)?;
    } else if scenario.system.code.is_none() {
        return Err(problem(
            "missing",
            "system.code",
            "problem-missing".into(),
            "JavaScript as a string".to_owned(),
        ));
    } else if let Err(reason) = vm::ensure_available() {
        return Err(problem(
            "conflict",
            "system.code",
            ProblemMessage::verbatim(&reason.to_string()),
            String::new(),
        ));
    }
    let (settle_time, duration) = (settle_time(scenario), scenario.duration);
    let workload = &mut scenario.workload;
    let minimum = Duration(workload.start.0 + settle_time);
    if workload.stop.is_none() && duration <= minimum {
        return Err(problem(
            "conflict",
            "duration",
            "problem-no-final-reads".into(),
            format!("more than {minimum}"),
        ));
    }
    let stop = *workload.stop.get_or_insert_with(|| Duration(duration.0 - settle_time));
    let seconds = stop.min(duration).0.saturating_sub(workload.start.0) as f64 / SECOND as f64;
    if workload.rate * seconds > MAX_OPERATIONS {
        let message = ProblemMessage::new("problem-range", &[("value", &workload.rate.to_string())]);
        let accepted = format!("at most {MAX_OPERATIONS} requests in a run");
        return Err(problem("out_of_range", "workload.rate", message, accepted));
    }
    Ok(())
}

/// Builds the simulation of a valid scenario.
pub(super) fn build(scenario: &Scenario, algorithm: &'static Algorithm) -> Assembly {
    let build_testbed = |setup: &Setup| -> Box<dyn Simulation> {
        let script =
            |_| Source::Script(program(scenario.system.code.as_deref().unwrap_or(&Code::single(""))));
        let source = recording::find_tape(scenario).map_or_else(script, Source::External);
        Box::new(Testbed::new(setup, workload_of(scenario), source))
    };
    // A delay of 1 ns gives each restart its own event. Without it, a fault would start the user's program on all of
    // its nodes in a single step, which the page cannot interrupt.
    let min_restart_time = if scenario.system.recording.is_none() { 1 } else { 0 };
    let restart_time = scenario.system.restart_time.0.max(min_restart_time);
    let built =
        build_with(scenario, algorithm, system_setup(scenario, algorithm), &build_testbed, restart_time);
    // The testbed has its own copy of the `Algorithm`, which also lists the program's kinds of message.
    let record = Testbed::of(built.simulation.as_ref()).map_or(algorithm, Testbed::record);
    Assembly::single(record, built)
}

/// Restricts the faults to the servers. A partition into more than two groups takes several entries in a row.
pub(crate) fn confine_faults(simulation: &dyn Simulation, entries: Vec<Entry>) -> Vec<Entry> {
    let Some(testbed) = Testbed::of(simulation) else { return entries };
    let confine = |entry: Entry| match entry.kind {
        EntryKind::Fault(fault) => testbed
            .confine(fault)
            .into_iter()
            .map(|fault| Entry { kind: EntryKind::Fault(fault), ..entry })
            .collect(),
        _ => vec![entry],
    };
    entries.into_iter().flat_map(confine).collect()
}
