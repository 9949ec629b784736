//! Chooses how strong a fault from a menu is, so that the user can see it in the run at hand.
//!
//! The defaults of documents are fixed, and can be far too weak: a server that needs 50 µs for a message still answers at once
//! if it is eight times slower. So the fault is tried on copies of the simulation, and gets the weakest round value that delays
//! each job or message by about half as long as a request takes.

use netsplit_scenario::{Duration, Fault, Params, Target};
use netsplit_sim::core::Core;
use netsplit_sim::declare::Value;
use netsplit_sim::fault::{self, Entry, FaultKind, FaultType};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::trace::{Kind, Record};

use crate::catalog::params::value_to_json;
use crate::run::experiment::Experiment;
use crate::run::timeline::entry::Origin;
use crate::run::timeline::resolve::resolver;

/// A trial ends after this time or after [`TRIAL_EVENTS`], so that a menu opens at once.
const TRIAL_TIME: Nanos = 5 * SECOND;
const TRIAL_EVENTS: u64 = 15_000;
/// A drift of 10%. It changes every timer by the same share, so it suits a run of any pace.
const DRIFT_PPM: f64 = 100_000.0;

/// Returns the parameters that a menu gives to a fault that begins at the cursor. They are empty if the fault's defaults suit
/// every run, and never weaker than those defaults.
pub fn visible_strength(experiment: &Experiment, kind: &str, target: &Target) -> Params {
    let Some((fault_type, [param])) = FaultType::from_id(kind).map(|it| (it, it.params())) else {
        return Params::default();
    };
    let round_numbers = || (0..4).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    let default = param.kind.default();
    // The values from the weakest to the strongest.
    let values: Vec<Value> = match (fault_type, &default) {
        (FaultType::Slow, _) => {
            let stronger = round_numbers().skip(1).take(9).map(|it| Value::Real(10.0 * it as f64));
            [default].into_iter().chain(stronger).collect()
        }
        (FaultType::Latency, Value::Duration(delay)) => {
            round_numbers().map(|it| Value::Duration(delay * it)).collect()
        }
        (FaultType::Bandwidth, Value::Int(limit)) => {
            round_numbers().map(|it| Value::Int(limit / it as i64)).collect()
        }
        (FaultType::ClockDrift, _) => vec![Value::Real(DRIFT_PPM)],
        _ => return Params::default(),
    };
    let fault = Fault { target: target.clone(), ..Fault::new(Duration::ZERO, kind) };
    let params = |value: &Value| Params::from_iter([(param.id.to_owned(), value_to_json(value))]);
    // A user's program can take any time to run, so it gets no trials.
    if values.len() == 1 || experiment.is_judged_by_workload() {
        return params(&values[0]);
    }
    let core = experiment.simulation.core();
    let index = experiment.caches.strength((core.now / TRIAL_TIME, core.active.clone()), &fault, || {
        let round_trip = 2.0 * core.network.profiles[0].latency.mean();
        let visible_delay = round_trip.max(experiment.last_second().p50.unwrap_or(0.0) * 1e6 / 2.0);
        let is_too_weak = |value: &Value| {
            let trial = Fault { at: Duration(core.now + 1), params: params(value), ..fault.clone() };
            mean_delay(experiment, &trial).is_some_and(|delay| delay < visible_delay)
        };
        if is_too_weak(&values[0]) { 1 + values[1..values.len() - 1].partition_point(is_too_weak) } else { 0 }
    });
    params(&values[index])
}

/// Tries a fault, and returns the mean delay of the jobs or messages that it affects (ns), or `None` if there are none.
fn mean_delay(experiment: &Experiment, fault: &Fault) -> Option<f64> {
    let mut trial = experiment.simulation.fork();
    trial.record_details(false);
    trial.watch_invariants(false);
    let entry = resolver(experiment).fault(fault, Origin::Fault(experiment.scenario.faults.len()))?;
    entry.prepare(experiment, trial.as_ref()).schedule(trial.as_mut());
    trial.run(fault.at.0.saturating_add(TRIAL_TIME), TRIAL_EVENTS);
    // Each part of a design has its own engine, with its share of the fault.
    let members = trial.members().iter().map(|member| member.simulation().core());
    let mut count = 0;
    let mut total = 0.0;
    for core in members.chain([trial.core()]) {
        if let Some(Entry::Fault(scheduled)) = core.entries.last()
            && scheduled.at == fault.at.0
        {
            for (affected, delay) in delays(core, scheduled) {
                count += affected;
                total += delay;
            }
        }
    }
    (count > 0).then(|| total / count as f64)
}

/// Returns what a fault has affected, as pairs of a number of jobs or messages and their total delay.
fn delays(core: &Core, fault: &fault::Fault) -> Vec<(Nanos, f64)> {
    let from = core.selected(&fault.from);
    let to = core.selected(&fault.to);
    if let FaultKind::Slow(_) = fault.kind {
        return from.iter().map(|node| core.slowed_work(*node)).map(|work| (work.jobs, work.delay)).collect();
    }
    let connects = |one, other| {
        from.iter().any(|it| it.0 == one) && (to.is_empty() || to.iter().any(|it| it.0 == other))
    };
    let is_affected = |it: &&Record| {
        it.kind == Kind::Arrive
            && it.sent >= fault.at
            && (connects(it.peer, it.node) || connects(it.node, it.peer))
    };
    core.trace.iter().filter(is_affected).map(|it| (1, (it.time - it.sent) as f64)).collect()
}
