//! Measures what each network partition cost: consistency, availability, both or neither.
//!
//! The analysis reruns the current scenario, and then up to two alternatives with stronger or weaker
//! guarantees, all with the same seed and faults. It uses the definitions of Gilbert and Lynch ("Brewer's
//! Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services", 2002):
//!
//! - *Consistency* is linearizability.
//! - *Availability* means that every request to a live node gets a response that is not an error. To test it,
//!   the simulation is forked three times during each partition. In the fork, a client on the same side
//!   *probes* each live server with a write and a read. The success rate of the scenario's own requests is
//!   reported separately, because some of those never reach a server.
//!
//! The analysis also measures latency and consistency outside of faults, which is the "else" of PACELC
//! (Abadi, "Consistency Tradeoffs in Modern Distributed Database System Design", 2012).
//!
//! The results are serialized as JSON, whose keys users rely on.

mod alternatives;
mod measure;
mod probe;

use netsplit_scenario::Scenario;
use netsplit_sim::time::Nanos;
use serde::Serialize;
use serde_tuple::Serialize_tuple;

use crate::run::experiment::Experiment;
use alternatives::scenarios_to_compare;
use measure::MeasuredRun;

/// The property that a system gave up during a partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum GivenUp {
    /// Every live server answered, and the history is linearizable.
    #[default]
    Neither,
    /// The history is not linearizable.
    Consistency,
    /// A live server failed to answer a probe.
    Availability,
    /// Both consistency and availability.
    Both,
}

/// One side of a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Side {
    /// The names of the servers on this side.
    pub servers: Vec<String>,
    /// The number of requests that clients on this side sent during the partition.
    #[serde(rename = "asked")]
    pub sent: u64,
    /// The number of those requests that succeeded.
    #[serde(rename = "answered")]
    pub succeeded: u64,
}

/// The effects of one partition in one run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct PartitionCost {
    /// The start of the partition.
    pub from: Nanos,
    /// The time at which it healed. For a partition that never heals, the end of the observation.
    pub to: Nanos,
    /// The property that the system gave up.
    pub given_up: GivenUp,
    /// The sides, sorted by number of servers, largest first.
    pub sides: Vec<Side>,
    /// The number of live servers that were probed. A server is probed only if a client is on its side.
    pub live: u64,
    /// The names of the servers that failed at least one probe.
    #[serde(rename = "silent")]
    pub unavailable_servers: Vec<String>,
    /// The number of operations that succeeded between the start of this partition and the start of the next.
    pub operations: u64,
    /// The number of those operations that violate consistency.
    pub violations: u64,
    /// The number of keys on which replicas differed when the partition healed. `None` if the system does not
    /// expose its replicas.
    pub differing: Option<u64>,
    /// The time from healing until the replicas converged, if they did.
    pub converged: Option<Nanos>,
}

impl PartitionCost {
    /// The totals over all sides.
    pub fn request_counts(&self) -> RequestTotals {
        RequestTotals {
            sent: self.sides.iter().map(|side| side.sent).sum(),
            succeeded: self.sides.iter().map(|side| side.succeeded).sum(),
        }
    }
}

/// The clients' requests during a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestTotals {
    pub sent: u64,
    pub succeeded: u64,
}

/// Latency and consistency in the parts of a run that no fault affects.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct FaultFreeStats {
    /// The median read latency.
    pub read: Option<Nanos>,
    /// The median write latency.
    pub write: Option<Nanos>,
    /// How often consistency was violated.
    pub violations: ViolationRate,
}

/// The violations among a run's successful operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize_tuple)]
pub struct ViolationRate {
    pub violations: u64,
    pub operations: u64,
}

/// The clients' experience up to the end of the measurement, faults included. The numbers are computed like
/// those on a story's end card.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Impact {
    /// The time up to which the run was measured.
    pub until: Nanos,
    /// The number of requests.
    #[serde(rename = "asked")]
    pub sent: u64,
    /// The number of requests that succeeded.
    #[serde(rename = "answered")]
    pub succeeded: u64,
    /// The length of the longest outage, if there was one.
    pub outage: Option<Nanos>,
}

/// The results for one configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Measurement {
    /// The configuration's name: a system, or a parameter and its value.
    pub title: String,
    /// A sentence that describes its consistency promise.
    pub promise: String,
    /// The cost of each partition, in time order.
    #[serde(rename = "cuts")]
    pub partitions: Vec<PartitionCost>,
    /// The behavior outside of faults.
    #[serde(rename = "calm")]
    pub without_faults: FaultFreeStats,
    /// The impact on clients, or `None` if no fault starts before the measurement ends.
    pub impact: Option<Impact>,
}

/// An analysis in progress. Call [`Self::advance`] until it returns `true`, then read [`Self::measurements`].
pub struct CapAnalysis {
    runs: Vec<MeasuredRun>,
}

impl CapAnalysis {
    /// The scenarios that [`Self::new`] would compare, without running them.
    pub fn scenarios(experiment: &Experiment) -> Vec<Scenario> {
        scenarios_to_compare(experiment).into_iter().flatten().map(|candidate| candidate.scenario).collect()
    }

    /// Starts analyzing the partitions that `experiment` has reached so far. Returns `None` if
    /// linearizability does not apply to its system.
    pub fn new(experiment: &Experiment) -> Option<Self> {
        let runs: Vec<MeasuredRun> = scenarios_to_compare(experiment)?
            .into_iter()
            .filter_map(|candidate| {
                MeasuredRun::new(candidate.title, &candidate.scenario, experiment.frontier())
            })
            .collect();
        (!runs.is_empty()).then_some(Self { runs })
    }

    /// Simulates about `event_budget` more events. Returns `true` once every run has been measured.
    pub fn advance(&mut self, event_budget: u64) -> bool {
        match self.runs.iter_mut().find(|run| !run.is_done()) {
            Some(run) => run.advance(event_budget),
            None => return true,
        }
        self.runs.iter().all(MeasuredRun::is_done)
    }

    /// The progress, from 0 to 1,000.
    pub fn progress(&self) -> u64 {
        self.runs.iter().map(MeasuredRun::progress).sum::<u64>() / self.runs.len().max(1) as u64
    }

    /// The results of the runs that have finished, starting with the experiment's own configuration.
    pub fn measurements(&self) -> Vec<Measurement> {
        self.runs.iter().filter(|run| run.is_done()).map(MeasuredRun::measurement).collect()
    }
}
