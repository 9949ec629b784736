//! Simulates and measures one configuration of a CAP analysis.
//!
//! The run pauses during each partition to probe the servers, and after each partition to see whether the
//! replicas have converged. At the end, it counts requests and violations in the history.
//!
//! To *probe* a server is to send it a write and a read in a fork of the run.

use netsplit_checker::staleness::{self, Replica};
use netsplit_checker::{Call, Event, Outcome, Record};
use netsplit_scenario::Scenario;
use netsplit_sim::declare::Aspect;
use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use crate::batch::cap::probe::{MAX_RESPONSE_TIME, probe};
use crate::batch::cap::{FaultFreeStats, GivenUp, Impact, Measurement, PartitionCost, ViolationRate};
use crate::catalog::ids::FaultType;
use crate::check::client_impact::client_impact;
use crate::i18n::labels;
use crate::run::experiment::bookmark::default_opening_time;
use crate::run::experiment::{Experiment, Options};
use crate::run::marks::Period;

/// The minimum time to keep running after a partition heals, or to observe one that never does.
const OBSERVATION_TIME: Nanos = 10_000_000_000;
/// The minimum length of a measurement, unless the scenario is shorter.
const MIN_DURATION: Nanos = 15_000_000_000;
/// The interval at which replicas are compared after a partition heals.
const CONVERGENCE_POLL_INTERVAL: Nanos = 20_000_000;
/// The time after the end of a fault that still does not count as fault-free.
const SETTLING_TIME: Nanos = 2_000_000_000;
/// The times at which to probe, in tenths of the partition's length.
const PROBE_TENTHS: [u64; 3] = [1, 5, 9];
/// The client of a request whose sender is unknown. It is on no side of any partition.
const UNKNOWN_CLIENT: u32 = u32::MAX;

pub(super) struct MeasuredRun {
    experiment: Experiment,
    title: String,
    /// The time at which the measurement ends.
    until: Nanos,
    partitions: Vec<PartitionCost>,
    /// The node ids on each side, indexed by partition and then by side.
    side_members: Vec<Vec<Vec<u32>>>,
    /// The number of probes completed, over all partitions.
    probes_done: usize,
    /// The index of the first partition whose convergence is not yet known.
    next_to_converge: usize,
    /// Set when the measurement is complete.
    fault_free: Option<FaultFreeStats>,
    impact: Option<Impact>,
}

impl MeasuredRun {
    /// `frontier` is how far the user has run the original experiment. The measurement goes at least
    /// that far, and ignores partitions that start later.
    pub(super) fn new(title: String, scenario: &Scenario, frontier: Nanos) -> Option<Self> {
        let experiment = Experiment::open_with(scenario, Options::LIGHTWEIGHT).ok()?;
        let duration = experiment.duration();
        let mut periods: Vec<(u64, u64)> = experiment
            .faults()
            .into_iter()
            .filter(|fault| fault.fault_type() == Some(FaultType::Partition))
            .filter(|fault| fault.to > fault.from && fault.from < frontier.max(1))
            .map(|fault| (fault.from, fault.to))
            .collect();
        small::sort(&mut periods);

        let mut until = frontier.max(MIN_DURATION);
        let mut partitions = Vec::new();
        for (from, mut to) in periods {
            let never_heals = to >= duration;
            if never_heals {
                to = (from + OBSERVATION_TIME).max(frontier).min(duration);
            }
            until = until.max(to + OBSERVATION_TIME);
            partitions.push(PartitionCost { from, to, ..PartitionCost::default() });
        }
        Some(Self {
            experiment,
            title,
            until: until.min(duration),
            partitions,
            side_members: Vec::new(),
            probes_done: 0,
            next_to_converge: 0,
            fault_free: None,
            impact: None,
        })
    }

    pub(super) fn is_done(&self) -> bool {
        self.fault_free.is_some()
    }

    /// The progress, from 0 to 1,000. The last 50 stand for checking the history.
    pub(super) fn progress(&self) -> u64 {
        if self.is_done() { 1000 } else { 950 * self.experiment.now().min(self.until) / self.until.max(1) }
    }

    pub(super) fn measurement(&self) -> Measurement {
        let instance = self.experiment.instance();
        let promises = instance.promises();
        let consistency = || promises.iter().filter(|promise| promise.aspect == Aspect::Consistency);
        let promise = consistency().find(|promise| promise.promised).or(consistency().next());
        Measurement {
            title: self.title.clone(),
            promise: promise
                .map_or_else(String::new, |promise| labels::promise(instance.algorithm(), promise)),
            partitions: self.partitions.clone(),
            without_faults: self.fault_free.clone().unwrap_or_default(),
            impact: self.impact.clone(),
        }
    }

    /// Simulates about `event_budget` more events, stopping early at the next probe or poll.
    pub(super) fn advance(&mut self, event_budget: u64) {
        let next_probe = self.next_probe_time();
        let next_poll = self.next_poll_time();
        let next_stop = [next_probe, next_poll].into_iter().flatten().fold(self.until, u64::min);
        // Simulate up to the next stop. After the end, spend the budget on checking the history instead.
        if self.experiment.now() < next_stop {
            if !self.experiment.advance(next_stop, event_budget).done {
                return;
            }
        } else if self.experiment.now() >= self.until && !self.experiment.run_checker(event_budget * 4) {
            return;
        }
        let now = self.experiment.now();
        if next_probe.is_some_and(|due| now >= due) {
            self.probe_partition();
        }
        if next_poll.is_some_and(|due| now >= due) {
            self.poll_convergence();
        }
        if now >= self.until && self.experiment.run_checker(event_budget) {
            self.finish();
        }
    }

    fn next_probe_time(&self) -> Option<u64> {
        let partition = self.partitions.get(self.probes_done / PROBE_TENTHS.len())?;
        let tenths = PROBE_TENTHS[self.probes_done % PROBE_TENTHS.len()];
        Some(partition.from + (partition.to - partition.from) / 10 * tenths)
    }

    /// The first poll is when the partition heals. The others follow at fixed intervals.
    fn next_poll_time(&self) -> Option<u64> {
        let healed_at = self.partitions.get(self.next_to_converge)?.to;
        // Round up to the first poll that is strictly after the current time.
        let intervals =
            (self.experiment.now() + 1).saturating_sub(healed_at).div_ceil(CONVERGENCE_POLL_INTERVAL);
        Some(healed_at + intervals * CONVERGENCE_POLL_INTERVAL)
    }

    fn probe_partition(&mut self) {
        let result = probe(&self.experiment);
        let partition = &mut self.partitions[self.probes_done / PROBE_TENTHS.len()];
        let is_first_probe = self.probes_done.is_multiple_of(PROBE_TENTHS.len());
        self.probes_done += 1;
        if is_first_probe {
            partition.sides = result.sides;
            self.side_members.push(result.side_members);
        }
        partition.live = partition.live.max(result.probed_count);
        for server in result.failed_servers {
            if !partition.unavailable_servers.contains(&server) {
                partition.unavailable_servers.push(server);
            }
        }
    }

    /// Compares the replicas. Polling stops once they agree, the next partition starts, or the measurement
    /// ends.
    fn poll_convergence(&mut self) {
        let data = self.experiment.simulation.data();
        let replicas: Vec<Replica> =
            data.replicas.iter().map(|entries| staleness::replica(entries)).collect();
        let divergent_keys = (replicas.len() > 1).then(|| staleness::divergences(&replicas).len() as u64);
        let now = self.experiment.now();
        let next_has_started =
            self.partitions.get(self.next_to_converge + 1).is_some_and(|next| now >= next.from);
        let partition = &mut self.partitions[self.next_to_converge];
        // Only the first poll, at the time of healing, records how many keys differ.
        if now <= partition.to {
            partition.differing = divergent_keys;
        }
        let has_converged = divergent_keys == Some(0);
        if has_converged {
            partition.converged = Some(now - partition.to);
        }
        let cannot_compare = divergent_keys.is_none();
        if has_converged || cannot_compare || next_has_started || now >= self.until {
            self.next_to_converge += 1;
        }
    }

    /// Computes the results from the complete history.
    fn finish(&mut self) {
        let requests = workload_requests(&self.experiment);
        let violation_times = workload_violation_times(&self.experiment);
        self.count_requests_by_side(&requests);
        for time in requests.iter().filter_map(|request| request.succeeded_at) {
            if let Some(partition) = self.latest_partition(time) {
                partition.operations += 1;
            }
        }
        for time in &violation_times {
            if let Some(partition) = self.latest_partition(*time) {
                partition.violations += 1;
            }
        }
        for partition in &mut self.partitions {
            // Only probes decide availability. A request that reached no server is the network's failure.
            let is_consistent = partition.violations == 0;
            let is_available = partition.unavailable_servers.is_empty();
            partition.given_up = match (is_consistent, is_available) {
                (true, true) => GivenUp::Neither,
                (false, true) => GivenUp::Consistency,
                (true, false) => GivenUp::Availability,
                (false, false) => GivenUp::Both,
            };
        }
        self.fault_free = Some(fault_free_stats(&self.experiment, &requests, &violation_times));
        self.impact = self.measure_impact();
    }

    /// The last partition that started at or before `time`, whether or not it has healed.
    fn latest_partition(&mut self, time: u64) -> Option<&mut PartitionCost> {
        let started_count = self.partitions.partition_point(|partition| partition.from <= time);
        self.partitions[..started_count].last_mut()
    }

    fn count_requests_by_side(&mut self, requests: &[Request]) {
        for request in requests {
            let may_still_succeed = request.is_pending && request.sent_at + MAX_RESPONSE_TIME > self.until;
            if may_still_succeed {
                continue;
            }
            for (partition, sides) in self.partitions.iter_mut().zip(&self.side_members) {
                if (partition.from..partition.to).contains(&request.sent_at)
                    && let Some(side) = sides.iter().position(|members| members.contains(&request.client))
                {
                    partition.sides[side].sent += 1;
                    if request.succeeded_at.is_some() {
                        partition.sides[side].succeeded += 1;
                    }
                }
            }
        }
    }

    fn measure_impact(&self) -> Option<Impact> {
        let has_faults = self.experiment.faults().iter().any(|fault| fault.from < self.until);
        has_faults.then(|| {
            let document = self.experiment.document();
            let from = default_opening_time(document).max(document.workload.warm_up.0);
            let impact = client_impact(&self.experiment, from);
            let outage = impact.outage.map(|Period { from, to }| to - from);
            Impact { until: self.until, sent: impact.sent, succeeded: impact.succeeded, outage }
        })
    }
}

/// A request of the scenario's workload.
struct Request {
    /// The id of the node that sent it.
    client: u32,
    is_read: bool,
    sent_at: Nanos,
    succeeded_at: Option<Nanos>,
    is_pending: bool,
}

fn workload_requests(experiment: &Experiment) -> Vec<Request> {
    let history = experiment.instance().history();
    // Indexed by invocation.
    let mut completions: Vec<Option<&Record>> = vec![None; history.records().len()];
    for record in history.records() {
        if let Event::Complete { invoke, .. } = &record.entry {
            completions[*invoke] = Some(record);
        }
    }
    let is_success =
        |record: &&Record| matches!(record.entry, Event::Complete { outcome: Outcome::Ok(_), .. });
    let mut requests = Vec::new();
    for (record, completion) in history.records().iter().zip(completions) {
        if let Event::Invoke(call) = &record.entry
            && history.is_workload(record)
        {
            requests.push(Request {
                client: experiment
                    .recorder
                    .process_owners
                    .get(record.process as usize)
                    .copied()
                    .unwrap_or(UNKNOWN_CLIENT),
                is_read: matches!(call, Call::Read { .. }),
                sent_at: record.time,
                succeeded_at: completion.filter(is_success).map(|completion| completion.time),
                is_pending: completion.is_none(),
            });
        }
    }
    requests
}

fn workload_violation_times(experiment: &Experiment) -> Vec<u64> {
    let history = experiment.instance().history();
    let marks = experiment.instance().checker().violations().iter();
    marks.filter(|mark| history.is_workload(&history.records()[mark.record])).map(|mark| mark.time).collect()
}

fn fault_free_stats(
    experiment: &Experiment,
    requests: &[Request],
    violation_times: &[u64],
) -> FaultFreeStats {
    let faults = experiment.faults();
    let is_fault_free = |from: u64, to: u64| {
        faults
            .iter()
            .all(|fault| fault.no_effect || to < fault.from || from > fault.to.saturating_add(SETTLING_TIME))
    };
    let mut read_latencies = Vec::new();
    let mut write_latencies = Vec::new();
    for request in requests {
        if let Some(end) = request.succeeded_at.filter(|end| is_fault_free(request.sent_at, *end)) {
            let latencies = if request.is_read { &mut read_latencies } else { &mut write_latencies };
            latencies.push(end - request.sent_at);
        }
    }
    let violation_count = violation_times.iter().filter(|time| is_fault_free(**time, **time)).count();
    let operation_count = read_latencies.len() + write_latencies.len();
    FaultFreeStats {
        read: median(read_latencies),
        write: median(write_latencies),
        violations: ViolationRate { violations: violation_count as u64, operations: operation_count as u64 },
    }
}

fn median(mut values: Vec<u64>) -> Option<u64> {
    small::sort_by_key(&mut values, |value| *value);
    values.get(values.len() / 2).copied()
}
