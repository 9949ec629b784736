//! Runs one cell: through its faults, and on until the system serves again.

use std::cell::OnceCell;

use netsplit_lab::{Experiment, Grade};
use netsplit_sim::time::SECOND;
use netsplit_testkit::results::Completed;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// The length of a cell's run. It ends earlier once the system serves again.
pub(super) const RUN_SECONDS: u64 = 240;
/// Service is measured over windows of this length.
const WINDOW: u64 = 4 * SECOND;
/// A run goes on at least this long after its last fault, so that the verdict on liveness can be "broken".
const MIN_CALM: u64 = 12 * SECOND;

/// How well a system served its clients in one window.
#[derive(Clone, Copy, Debug)]
struct Service {
    /// The share of operations that succeeded.
    success: f64,
    /// The number of clients with an operation that succeeded.
    clients: usize,
}

impl Service {
    fn of_last_window(experiment: &Experiment) -> Self {
        let operations =
            results::completed(experiment, experiment.now().saturating_sub(WINDOW)..experiment.now());
        let succeeded: Vec<&Completed> = operations.iter().filter(|operation| operation.is_ok()).collect();
        let mut clients: Vec<&str> = succeeded.iter().map(|operation| operation.client.as_str()).collect();
        clients.sort_unstable();
        clients.dedup();
        Self { success: succeeded.len() as f64 / operations.len().max(1) as f64, clients: clients.len() }
    }

    /// The service of the same document without its faults. Some settings fail requests even then.
    fn without_faults(document: &Value, at: u64) -> Self {
        let mut document = document.clone();
        document["faults"] = json!([]);
        let mut experiment = documents::open(&document);
        documents::advance(&mut experiment, at);
        Self::of_last_window(&experiment)
    }

    fn is_as_good_as(self, other: Self) -> bool {
        self.success >= 0.95 * other.success && self.clients >= other.clients
    }
}

/// Whether a batch job has finished, or is still running because it is long even without faults. Returns `None` for
/// a system that runs no such job.
fn batch_job_has_recovered(experiment: &Experiment, document: &Value) -> Option<bool> {
    let finished_jobs =
        |experiment: &Experiment| experiment.report().metrics.system_series.get("jobs_finished").copied();
    let system = &experiment.document().system;
    let series = netsplit_protocols::registry::find(&system.pattern, &system.algorithm)?.series;
    series.iter().find(|series| series.id == "jobs_finished")?;
    let is_long = || {
        let mut document = document.clone();
        document["faults"] = json!([]);
        finished_jobs(&documents::run_until(&document, experiment.duration() / 3)) == Some(0.0)
    };
    let is_last_window = experiment.now() + WINDOW > experiment.duration();
    Some(
        finished_jobs(experiment)? > 0.0
            || is_last_window && experiment.checks().remedy().is_none() && is_long(),
    )
}

/// Whether a blockchain has grown and all of its nodes are on one tip. Returns `None` for any other system.
fn chain_has_converged(experiment: &Experiment) -> Option<bool> {
    let metrics = experiment.report().metrics.system_series;
    // An eclipsed shop may be on the attacker's chain.
    let is_eclipsed =
        experiment.document().system.params.get("attack").is_some_and(|attack| attack == "eclipse");
    Some(*metrics.get("chain_tips")? <= if is_eclipsed { 2.0 } else { 1.0 } && metrics["blocks"] > 0.0)
}

/// How far a streaming job has come.
#[derive(Clone, Copy)]
struct Progress {
    /// The number of distinct results that it has produced.
    results: f64,
    /// The number of records that it has yet to read.
    lag: f64,
}

impl Progress {
    /// The lag of a job that keeps up is at most this.
    const NORMAL_LAG: f64 = 1000.0;

    /// Returns `None` for a system that runs no streaming job.
    fn of(experiment: &Experiment) -> Option<Self> {
        experiment.instance().algorithm().series.iter().find(|series| series.id == "input_lag")?;
        let metrics = experiment.report().metrics.system_series;
        let lag = metrics["input_lag"];
        Some(Self { results: metrics["results"] - metrics["duplicates"] + metrics["lost_results"], lag })
    }

    fn without_faults(document: &Value, at: u64) -> Self {
        let mut document = document.clone();
        document["faults"] = json!([]);
        Self::of(&documents::run_until(&document, at)).expect("it is the same job")
    }

    /// Whether the job has the results of a run without faults, and is catching up unless that run falls behind too.
    fn has_recovered(self, previous: Option<Self>, usual: Self) -> bool {
        let is_catching_up =
            self.lag <= Self::NORMAL_LAG || previous.is_some_and(|previous| self.lag < previous.lag);
        self.results >= usual.results && (is_catching_up || usual.lag > Self::NORMAL_LAG)
    }
}

pub(super) fn check(document: &Value) -> Result<(), String> {
    let scenario = documents::validate(document);
    let perfect = Service { success: 1.0, clients: scenario.workload.clients as usize };
    let mut experiment = documents::open_scenario(&scenario);
    let healed = experiment
        .faults()
        .iter()
        .map(|fault| if fault.can_heal() { fault.to } else { fault.from })
        .max()
        .unwrap_or(0);
    let baseline = OnceCell::new();
    let (usual_progress, mut previous_progress) = (OnceCell::new(), None);
    documents::advance(&mut experiment, healed + MIN_CALM);
    let recovered = loop {
        // No system has to recover from more Byzantine servers than it tolerates.
        if experiment.checks().unmet_byzantine_assumption(healed).is_some() {
            break Ok(());
        }
        let service = Service::of_last_window(&experiment);
        let usual = || *baseline.get_or_init(|| Service::without_faults(document, healed + MIN_CALM));
        let is_served = || service.is_as_good_as(perfect) || service.is_as_good_as(usual());
        let stream_has_recovered = Progress::of(&experiment).map(|progress| {
            let usual = *usual_progress.get_or_init(|| Progress::without_faults(document, healed + MIN_CALM));
            progress.has_recovered(previous_progress.replace(progress), usual)
                && experiment.checks().remedy().is_none()
        });
        if stream_has_recovered
            .or_else(|| batch_job_has_recovered(&experiment, document))
            .or_else(|| chain_has_converged(&experiment))
            .unwrap_or_else(is_served)
        {
            break Ok(());
        }
        if experiment.now() + WINDOW > experiment.duration() {
            let actions = experiment.document().actions.len();
            break Err(format!(
                "does not serve again: {service:?}, usually {:?}, {actions} remedies tried",
                usual()
            ));
        }
        if let Some(remedy) = experiment.checks().remedy() {
            experiment
                .edit()
                .inject_action(remedy.to_action())
                .map_err(|problems| format!("{remedy:?} is refused: {problems}"))?;
        }
        let next = experiment.now() + WINDOW;
        documents::advance(&mut experiment, next);
    };
    let verdicts = experiment.report().verdicts;
    match verdicts.iter().find(|verdict| verdict.verdict == Grade::Broken) {
        Some(broken) => {
            Err(format!("{} is broken: {}", broken.promise, broken.found.as_deref().unwrap_or("")))
        }
        None => recovered,
    }
}
