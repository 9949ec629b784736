//! What a run came to: the object of `netsplit run --json`.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::catalog::declarations::ENGINE_SEMANTICS;
use crate::catalog::ids::StringId;
use crate::check::explain;
use crate::check::grade::Grade;
use crate::check::promises::{CheckResult, DEFAULT_STEP_BUDGET, check_all, check_declared};
use crate::check::remedy::Remedy;
use crate::i18n::labels;
use crate::present::event_log::sentences::timeline_entry_label;
use crate::run::experiment::Experiment;
use crate::run::monitors::lost_writes::series_values;
use crate::run::recording::metrics::{Latency, Operations};
use crate::run::recording::write_outage::WriteOutage;

/// A run's result.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Report {
    /// Title of the scenario.
    pub title: String,
    /// Pattern.
    pub pattern: String,
    /// Algorithm.
    pub algorithm: String,
    /// Seed, as the scenario says it.
    pub seed: String,
    /// Simulated time (ns).
    pub time_ns: u64,
    /// Why the run ended: "duration", "until" or the limit that was reached.
    pub ended: String,
    /// 32 hexadecimal digits.
    pub trace_hash: String,
    /// Events processed.
    pub events: u64,
    /// The engine and the semantics numbers.
    pub engine: Engine,
    /// Numbers.
    pub metrics: Metrics,
    /// The promises and what became of them.
    pub verdicts: Vec<Verdict>,
    /// Faults and actions that found no target.
    pub no_effect: Vec<String>,
    /// The faults on `"leader"` that found one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub leader_faults: Vec<LeaderFault>,
    /// The step that an operator has to take, if the system cannot recover on its own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remedy: Option<Remedy>,
}

/// A fault on `"leader"` and the node that it hit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LeaderFault {
    /// When it began (ns).
    pub at_ns: u64,
    /// The node that was the leader.
    pub node: String,
    /// The fault in a few words.
    pub label: String,
}

/// What ran.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Engine {
    /// "netsplit".
    pub name: String,
    /// Version of the program.
    pub version: String,
    /// The engine's semantics number.
    pub semantics: u32,
    /// The algorithm's semantics number.
    pub algorithm_semantics: u32,
}

/// Numbers of a run up to the cursor, without the operations that began during the warm-up.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Metrics {
    /// Counts.
    pub operations: Operations,
    /// Latency from the invocation; absent where no operation has ended.
    pub latency_ms: Option<Latency>,
    /// The same from the intended start.
    pub latency_from_intended_ms: Option<Latency>,
    /// Operations that ended, per second.
    pub throughput_per_s: f64,
    /// Operations that are ok, per second.
    pub goodput_per_s: f64,
    /// The longest time in which no write succeeded; absent if no client tried to write.
    #[serde(flatten)]
    pub longest_write_outage: Option<WriteOutage>,
    /// Work in service and waiting, by node with workers: mean and most over the samples.
    pub queues: BTreeMap<String, Queue>,
    /// The algorithm's own series, as they stood at the end.
    #[serde(flatten)]
    pub own: BTreeMap<String, f64>,
}

/// Work at a node.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Queue {
    /// Mean over the samples.
    pub mean: f64,
    /// Most at a sample.
    pub most: u32,
}

/// What became of a promise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    /// The promise's id, as in `expect`; or that of a model or an invariant.
    pub promise: String,
    /// "consistency", "durability" or "liveness"; "invariant" for one that was watched and broken.
    pub aspect: String,
    /// Whether it is promised at all.
    pub promised: bool,
    /// Under which conditions.
    pub assuming: Vec<String>,
    /// "kept", "broken", "assumption_broken", "undecided"; "never_promised" where it is not promised.
    pub verdict: String,
    /// How many violations, stale reads, lost writes … the check of this run found.
    pub number: u64,
    /// When the first of them was (ns).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first_ns: Option<u64>,
    /// What the check of this run found, in words; nothing where there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub found: Option<String>,
    /// The operations that show it, each in a sentence.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub witness: Vec<String>,
    /// In words.
    pub sentence: String,
}

impl Verdict {
    /// The `verdict` field as an enum.
    #[must_use]
    pub fn grade(&self) -> Grade {
        Grade::from_id(&self.verdict).unwrap_or_default()
    }
}

impl Verdict {
    /// Whether the run speaks against it. That it was never promised is no excuse for what somebody expects; that an
    /// assumption of the promise was broken is one.
    #[must_use]
    pub fn is_violated(&self) -> bool {
        self.number > 0 && ["broken", "never_promised"].contains(&self.verdict.as_str())
    }
}

/// Operations of a verdict that are shown.
const SHOWN: usize = 40;

pub(crate) fn build_report(x: &Experiment) -> Report {
    let counted = x.metrics();
    let operations = counted.operations();
    let (latency_ms, latency_from_intended_ms) = counted.latency(&x.overdue_waits());
    let seconds = x.now().saturating_sub(counted.warm_up) as f64 / 1e9;
    let rate = |count: u64| if seconds > 0.0 { count as f64 / seconds } else { 0.0 };
    let ended = match x.limit().filter(|_| x.finished()) {
        Some(limit) => limit,
        None if x.now() >= x.duration() => "duration",
        None => "until",
    };
    let blocks = x.faults();
    let stop = x.scenario.workload.stop.map(|stop| stop.0);
    Report {
        title: x.scenario.title.clone(),
        pattern: x.scenario.system.pattern.clone(),
        algorithm: x.scenario.system.algorithm.clone(),
        seed: x.scenario.seed.to_string(),
        time_ns: x.now(),
        ended: ended.to_owned(),
        trace_hash: x.trace_hash(),
        events: x.events(),
        engine: Engine {
            name: "netsplit".to_owned(),
            version: env!("CARGO_PKG_VERSION").to_owned(),
            semantics: ENGINE_SEMANTICS,
            algorithm_semantics: x.instance().algorithm().semantics,
        },
        metrics: Metrics {
            throughput_per_s: rate(operations.ok + operations.failed + operations.timed_out),
            goodput_per_s: rate(operations.ok),
            operations,
            latency_ms,
            latency_from_intended_ms,
            longest_write_outage: counted.write_gaps.longest(x.now(), counted.warm_up, stop),
            queues: queues(x),
            own: series_values(x).into_iter().map(|(id, value)| (id.to_owned(), value)).collect(),
        },
        verdicts: check_declared(x, DEFAULT_STEP_BUDGET).into_iter().map(|row| verdict(x, row)).collect(),
        no_effect: blocks.into_iter().filter(|block| block.no_effect).map(|block| block.label).collect(),
        leader_faults: leader_faults(x),
        remedy: x.remedy(),
    }
}

fn leader_faults(x: &Experiment) -> Vec<LeaderFault> {
    let hits = x.timeline.leader_hits.iter().map(|(entry, node)| LeaderFault {
        at_ns: x.timeline.entries[*entry].at,
        node: x.node_name(node.0),
        label: timeline_entry_label(x, *entry as u32),
    });
    hits.filter(|hit| hit.at_ns <= x.now()).collect()
}

fn queues(x: &Experiment) -> BTreeMap<String, Queue> {
    let samples = x.recorder.samples_between(x.scenario.workload.warm_up.0, x.now());
    let core = x.simulation.core();
    let works = |id: &usize| core.meta[*id].workers > 0 && !core.nodes[*id].absent && !samples.is_empty();
    (0..core.meta.len())
        .filter(works)
        .map(|id| {
            let loads = samples.iter().filter_map(|sample| sample.load.get(id).copied());
            let (sum, most) =
                loads.fold((0u64, 0), |(sum, most), load| (sum + u64::from(load), most.max(load)));
            (x.node_name(id as u32), Queue { mean: sum as f64 / samples.len() as f64, most })
        })
        .collect()
}

/// A row of the judges as a report has it. The algorithm's own sentence says what it promises.
fn verdict(x: &Experiment, row: CheckResult) -> Verdict {
    let promises = x.instance().promises();
    let own = promises.iter().find(|promise| promise.id == row.id);
    let said = own.map(|promise| labels::promise(x.instance().algorithm(), promise));
    Verdict {
        // What nobody promised is not kept either, even if nothing speaks against it.
        verdict: if row.promised { row.grade.id() } else { Grade::NeverPromised.id() }.to_owned(),
        sentence: said.clone().unwrap_or_else(|| row.title.clone()),
        witness: row
            .operations
            .iter()
            .take(SHOWN)
            .map(|invoke| explain::describe_operation(x, *invoke))
            .collect(),
        found: (said.as_ref() != Some(&row.sentence)).then_some(row.sentence),
        promise: row.id,
        aspect: row.aspect.to_owned(),
        promised: row.promised,
        assuming: row.assuming,
        number: row.number,
        first_ns: row.first.map(|(_, time)| time),
    }
}

/// All that the judges know of, as of the cursor: slower than the report, which has the algorithm's own promises only.
#[must_use]
pub fn all_verdicts(x: &Experiment, steps: u64) -> Vec<Verdict> {
    check_all(x, steps).into_iter().map(|row| verdict(x, row)).collect()
}

impl Experiment {
    /// What happened up to the cursor.
    #[must_use]
    pub fn report(&self) -> Report {
        build_report(self)
    }
}

#[cfg(test)]
mod tests {
    use netsplit_protocols::registry;

    use super::*;
    use crate::catalog::defaults::default_scenario;

    #[test]
    fn every_number_has_a_name() {
        let mut nameless = std::collections::BTreeSet::new();
        for pattern in &registry::PATTERNS {
            for algorithm in netsplit_protocols::registry::algorithms_of(pattern) {
                let scenario = default_scenario(pattern.id, algorithm.id);
                let mut x = Experiment::open(&scenario).expect("valid");
                x.seek(2_000_000_000);
                let ids = x.report().metrics.own.into_keys();
                nameless.extend(ids.filter(|id| labels::metric(id).starts_with("value-")));
            }
        }
        assert!(nameless.is_empty(), "{nameless:?}");
    }
}
