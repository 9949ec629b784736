//! [`Recorder`] turns the simulator's observations into the history, the event log, metrics and periodic
//! samples.
//!
//! Most of the data is append-only. A [`Checkpoint`] stores the lengths of those lists and a copy of the
//! rest, which is enough to rewind the recorder.
//!
//! The *history* lists the clients' operations for the checkers. Charts divide time into *buckets*, each of
//! which spans [`SAMPLES_PER_BUCKET`] samples. The *frontier* is the furthest position simulated so far.

use std::ops::Range;

use netsplit_checker::{Call, History};
use netsplit_protocols::operations::Object;
use netsplit_protocols::parts::client::is_manual;
use netsplit_protocols::parts::names::Naming;
use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::Workload;
use netsplit_sim::Simulation;
use netsplit_sim::history::{Function, Observation, ObservationKind, Operation, Outcome, Tally};
use netsplit_sim::lists::Lists;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::RequestCount;

use crate::run::design::endpoints::EndpointSample;
use crate::run::monitors::lost_writes::{
    ACKED_WRITES_SURVIVE, DROPPED_WRITES_SERIES, LOST_WRITES_SERIES, NO_WRITE_DROPPED,
};
use crate::run::recording::bands::{BandLog, BandMark};
use crate::run::recording::chunked_list::ChunkedList;
use crate::run::recording::last_second::RequestLog;
use crate::run::recording::latency::{BUCKET_DIGITS, LatencyHistogram};
use crate::run::recording::metrics::{EndedRequest, OperationMetrics, bucket_width};
use crate::run::recording::processes::{Processes, to_call};
use crate::run::recording::records::{
    Completion, HistoryEntry, LifecycleEvent, LogEvent, LogRecord, OpenOperation, Sample, ViolationRecord,
    to_checker_outcome,
};
use crate::run::recording::write_outage::is_write;
use crate::run::timeline::leader::current_leader;
use crate::run::trace::NestedEntry;

/// The capacity of the event log. The oldest records are dropped first.
const MAX_LOG_RECORDS: usize = 50_000;
/// The number of invariant violations that are kept. Later ones are dropped, because the first ones show the
/// cause. Reports of lost writes are always kept, because the latest one states the total.
const MAX_INVARIANT_VIOLATIONS: usize = 1_000;
/// The estimated size of one event log record.
const LOG_RECORD_BYTES: usize = 240;
/// The number of samples in each chart bucket.
pub(crate) const SAMPLES_PER_BUCKET: u64 = 5;

/// The part of the recorder that is updated in place, and that a checkpoint must therefore copy.
#[derive(Clone, Debug)]
struct MutableState {
    /// The open operations, by client and operation number.
    open: Map<u32, Map<u64, OpenOperation>>,
    processes: Processes,
    metrics: OperationMetrics,
    /// The number of event log records written, including those that have been dropped.
    log_records_written: u64,
    /// The number of samples before the first one at which the system had a leader.
    leaderless_samples: usize,
}

/// A recorder's state at a snapshot.
#[derive(Clone, Debug)]
pub(crate) struct Checkpoint {
    state: MutableState,
    /// The number of records in the instance's history.
    pub history_len: usize,
    ended_requests: u64,
    no_op_entries_len: usize,
    first_blocked_times_len: usize,
    samples_len: usize,
    bands: BandMark,
    lifecycle_len: usize,
    violations_len: usize,
    numbered_writes: usize,
}

/// Everything recorded about a run up to its frontier, except the history, which belongs to the instance.
#[derive(Clone, Debug)]
pub(crate) struct Recorder {
    /// Whether requests without data go into the history. They are numerous, and no check needs them.
    pub records_work_requests: bool,
    pub keeps_event_log: bool,
    /// How keys and values are displayed, which depends on the order of the writes.
    pub naming: Naming,
    state: MutableState,
    /// The objects that the algorithm offers to clients.
    objects: &'static [Object],
    /// The client that owns each process in the history.
    pub process_owners: Vec<u32>,
    pub log: ChunkedList<LogRecord>,
    pub requests: RequestLog,
    /// The timeline entries that had no effect.
    pub no_op_entries: Vec<NoOpEntry>,
    /// The engine's `first_blocked_times` at the frontier.
    pub first_blocked_times: Vec<u64>,
    /// The time between two samples.
    pub sample_interval: Nanos,
    pub samples: Vec<Sample>,
    pub bands: BandLog,
    pub lifecycle: Vec<LifecycleEvent>,
    pub invariant_violations: Vec<ViolationRecord>,
    /// The ids of the algorithm's series.
    series: Vec<&'static str>,
}

impl Checkpoint {
    /// The estimated size, excluding data shared with other checkpoints.
    pub(crate) fn bytes(&self) -> usize {
        let state = &self.state;
        let open: usize =
            state.open.values().map(|open| open.len() * size_of::<(u64, OpenOperation)>()).sum();
        state.metrics.bytes() + open + size_of::<Self>()
    }
}

impl MutableState {
    /// Tracks an invocation. Background operations, which the system itself issues, are left out of the
    /// metrics.
    fn begin(&mut self, client: u32, op: OpenOperation, lists: &Lists) {
        if op.operation.number < Operation::FIRST_BACKGROUND {
            self.metrics.begin(op.invoked);
            if is_write(&op.operation, lists) {
                self.metrics.write_outages.begin(op.invoked);
            }
        }
        self.open.get_or_insert_with(client, Map::new).insert(op.operation.number, op);
    }

    /// Tracks a completion, and returns the operation if it was open. A request of the workload is passed to `log`.
    fn end(
        &mut self,
        client: u32,
        number: u64,
        completion: &Completion,
        lists: &Lists,
        log: &mut dyn FnMut(EndedRequest),
    ) -> Option<OpenOperation> {
        let op = self.open.get_mut(&client)?.remove(&number)?;
        if number < Operation::FIRST_BACKGROUND {
            let request = EndedRequest::new(client, &op, is_write(&op.operation, lists), completion);
            self.metrics.add(&request, completion.attempts);
            log(request);
            if request.is_write {
                self.metrics.write_outages.end(op.invoked, completion.time, completion.outcome);
                if completion.is_unknown_without_retry() {
                    self.metrics.first_unretried_write.get_or_insert(request);
                }
            }
        }
        Some(op)
    }
}

/// A timeline entry that had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct NoOpEntry {
    pub event: u64,
    /// Its index in the timeline.
    pub entry: u32,
}

/// Continues the metrics from a checkpoint during a replay, without recording anything else.
pub(crate) struct OperationCounter {
    state: MutableState,
    /// The time of the cursor.
    now: Nanos,
    /// The requests that ended in the second up to `now`, since the checkpoint.
    pub last_second: Vec<EndedRequest>,
}

impl OperationCounter {
    pub(crate) fn from_checkpoint(checkpoint: &Checkpoint, now: u64) -> Self {
        Self { state: checkpoint.state.clone(), now, last_second: Vec::new() }
    }

    pub(crate) fn observe(&mut self, observation: &Observation, lists: &Lists) {
        match observation.kind {
            ObservationKind::Invoke { operation, due: intended } => {
                self.state.begin(
                    observation.node.0,
                    OpenOperation { operation, invoked: observation.time, intended, history_entry: None },
                    lists,
                );
            }
            ObservationKind::Complete { number, outcome, attempts } => {
                let completion =
                    Completion { event: observation.event, time: observation.time, outcome, attempts };
                let mut log = |request: EndedRequest| {
                    if request.is_recent(self.now) {
                        self.last_second.push(request);
                    }
                };
                self.state.end(observation.node.0, number, &completion, lists, &mut log);
            }
            _ => {}
        }
    }

    pub(crate) fn into_metrics(self) -> OperationMetrics {
        self.state.metrics
    }
}

impl Recorder {
    /// An empty recorder for a run of `duration` nanoseconds.
    pub(crate) fn new(duration: u64, workload: &Workload, algorithm: &'static Algorithm) -> Self {
        let bucket = bucket_width(duration);
        Self {
            records_work_requests: false,
            keeps_event_log: true,
            naming: Naming::RAW,
            state: MutableState {
                open: Map::new(),
                processes: Processes::default(),
                metrics: OperationMetrics::new(bucket, workload.warm_up.0),
                log_records_written: 0,
                leaderless_samples: 0,
            },
            objects: algorithm.operations,
            process_owners: Vec::new(),
            log: ChunkedList::new(),
            requests: RequestLog::new(),
            no_op_entries: Vec::new(),
            first_blocked_times: Vec::new(),
            sample_interval: bucket / SAMPLES_PER_BUCKET,
            samples: Vec::new(),
            bands: BandLog::default(),
            lifecycle: Vec::new(),
            invariant_violations: Vec::new(),
            series: algorithm.series.iter().map(|series| series.id).collect(),
        }
    }

    /// The operation metrics at the frontier.
    pub(crate) fn metrics(&self) -> &OperationMetrics {
        &self.state.metrics
    }

    /// The time up to which no sample has shown a leader. A leader may have been elected before the next sample.
    pub(crate) fn leaderless_until(&self) -> Nanos {
        self.state.leaderless_samples as u64 * self.sample_interval
    }

    /// The workload's requests that are open at the frontier: the client, the start time, and whether it is a write.
    pub(crate) fn open_requests(&self, lists: &Lists) -> impl Iterator<Item = (u32, Nanos, bool)> {
        let all =
            self.state.open.iter().flat_map(|(client, open)| open.values().map(move |op| (*client, op)));
        all.filter(|(_, op)| op.operation.number < Operation::FIRST_BACKGROUND)
            .map(|(client, op)| (client, op.invoked, is_write(&op.operation, lists)))
    }

    /// The samples taken after time `after`, up to and including time `until`.
    pub(crate) fn samples_between(&self, after: Nanos, until: Nanos) -> &[Sample] {
        let end = self.samples.len().min((until / self.sample_interval) as usize);
        let start = end.min((after / self.sample_interval) as usize);
        &self.samples[start..end]
    }

    /// The latencies of the requests that finished in these buckets.
    pub(crate) fn finished_latencies(&self, buckets: Range<usize>) -> LatencyHistogram {
        let mut latencies = LatencyHistogram::new(BUCKET_DIGITS);
        let buckets = buckets.filter_map(|index| self.metrics().buckets.get(index));
        buckets.for_each(|bucket| latencies.merge(&bucket.latencies.all));
        latencies
    }

    /// The 99th percentile of latency in these buckets (ms), including the requests that are still waiting at the end of
    /// the last one. The range must not be empty.
    pub(crate) fn p99(&self, buckets: Range<usize>) -> Option<f64> {
        let last_sample = self.samples.get(buckets.end * SAMPLES_PER_BUCKET as usize - 1);
        let mut latencies = self.finished_latencies(buckets);
        if let Some(waiting) = last_sample.and_then(|sample| sample.waiting.as_deref()) {
            latencies.merge(waiting);
        }
        latencies.quantile(0.99)
    }

    /// The ages of the open requests that count in the bucket that ends now, if there are any.
    fn waiting_ages(&self, tally: &Tally, now: u64) -> Option<Box<LatencyHistogram>> {
        let bucket = self.samples.len() / SAMPLES_PER_BUCKET as usize;
        let ages =
            self.finished_latencies(bucket..bucket + 1).waiting_ages(tally.open_start_times(), tally, now);
        (!ages.is_empty()).then(|| Box::new(LatencyHistogram::new(BUCKET_DIGITS).with(&ages)))
    }

    /// The time at which the next sample is due.
    pub(crate) fn next_sample_time(&self) -> Nanos {
        (self.samples.len() as u64 + 1).saturating_mul(self.sample_interval)
    }

    /// The number of lost writes in the last sample up to `time`, or 0 if the system has no such series.
    pub(crate) fn lost_writes_at(&self, time: Nanos) -> u64 {
        let index = self.series.iter().position(|id| *id == LOST_WRITES_SERIES);
        index.and_then(|index| self.samples_between(0, time).last()?.values[index]).unwrap_or(0.0) as u64
    }

    /// The number of lost writes in the latest sample, if the system has that series.
    pub(crate) fn lost_writes(&self) -> Option<u64> {
        let index = self.series.iter().position(|id| *id == LOST_WRITES_SERIES)?;
        Some(self.samples.last().and_then(|sample| sample.values[index]).unwrap_or(0.0) as u64)
    }

    /// Raises a system's count of dropped writes to the number that were reported up to `event`, because a node forgets
    /// its share when it crashes.
    pub(crate) fn restore_dropped_writes(&self, values: &mut [(&'static str, f64)], event: u64) {
        if let Some((_, count)) = values.iter_mut().find(|(id, _)| *id == DROPPED_WRITES_SERIES) {
            let records = self.invariant_violations.iter().take_while(|record| record.event <= event);
            *count = count
                .max(records.filter(|record| record.violation.invariant == NO_WRITE_DROPPED).count() as f64);
        }
    }

    /// Whether the sample that is due is the last of its bucket.
    pub(crate) fn ends_bucket(&self) -> bool {
        (self.samples.len() as u64 + 1).is_multiple_of(SAMPLES_PER_BUCKET)
    }

    /// Takes the sample that is due. `lost_writes` replaces the system's own count.
    pub(crate) fn sample(
        &mut self,
        simulation: &dyn Simulation,
        algorithm: &Algorithm,
        lost_writes: Option<u64>,
        endpoints: Vec<EndpointSample>,
    ) {
        let core = simulation.core();
        let mut view = simulation.overview();
        self.restore_dropped_writes(&mut view.values, simulation.events());
        let series_value = |id: &&str| match lost_writes {
            Some(count) if *id == LOST_WRITES_SERIES => Some(count as f64),
            _ => view.values.iter().find(|(series, _)| series == id).map(|(_, value)| *value),
        };
        let waiting = self.ends_bucket().then(|| self.waiting_ages(&core.tally, core.now)).flatten();
        if self.state.leaderless_samples == self.samples.len()
            && current_leader(simulation, algorithm).is_none()
        {
            self.state.leaderless_samples += 1;
        }
        let partitioning = &view.partitioning;
        self.samples.push(Sample {
            waiting,
            endpoints,
            load: core.nodes.iter().map(|node| node.busy + node.queued).collect(),
            values: self.series.iter().map(series_value).collect(),
            requests_served: partitioning
                .shares
                .iter()
                .map(|share| RequestCount { node: share.node, requests: share.requests })
                .collect(),
            awaits_operator: view.remedy.is_some(),
        });
        // The first sample is taken one interval into the run, so its bands are extended back to the start.
        let extension = if self.samples.len() == 1 { self.sample_interval } else { 0 };
        self.bands.sample(core.now.saturating_sub(extension), view.bands);
    }

    /// Records one observation. `lists` holds the lists that operations and their results refer to by id.
    pub(crate) fn observe(&mut self, observation: Observation, lists: &Lists, history: &mut History) {
        let Observation { event, time, node, kind: what } = observation;
        let node = node.0;
        let log_event = match what {
            ObservationKind::Invoke { operation, due: intended } => {
                let op = OpenOperation { operation, invoked: time, intended, history_entry: None };
                self.record_invocation(node, op, event, lists, history);
                None
            }
            ObservationKind::Complete { number, outcome, attempts } => {
                let completion = Completion { event, time, outcome, attempts };
                self.record_completion(node, number, completion, lists, history)
            }
            ObservationKind::Note { text, is_notable: notable } => Some(LogEvent::Note(text, notable)),
            ObservationKind::Fault { entry, is_start: started } => Some(LogEvent::Fault { entry, started }),
            ObservationKind::NoEffect(entry) => {
                self.no_op_entries.push(NoOpEntry { event, entry });
                Some(LogEvent::NoOp(entry))
            }
            ObservationKind::Started => {
                self.lifecycle.push(LifecycleEvent { event, time, node, crash_lost_writes: None });
                None
            }
            ObservationKind::Exited(lost_writes) => {
                self.state.processes.client_crashed(node, history, time, event);
                self.lifecycle.push(LifecycleEvent {
                    event,
                    time,
                    node,
                    crash_lost_writes: Some(lost_writes),
                });
                None
            }
            ObservationKind::Lost { receiver, message_kind: kind } => {
                Some(LogEvent::Lost { to: receiver.0, kind })
            }
            ObservationKind::Violation(violation) => {
                let text = violation.text.clone();
                // An invariant without a record would count as kept, so its first violation is exempt from the limit.
                if self.invariant_violations.len() < MAX_INVARIANT_VIOLATIONS
                    || violation.invariant == ACKED_WRITES_SURVIVE
                    || self
                        .invariant_violations
                        .iter()
                        .all(|it| it.violation.invariant != violation.invariant)
                {
                    self.invariant_violations.push(ViolationRecord { event, time, violation });
                }
                Some(LogEvent::InvariantViolation(text))
            }
        };
        if let Some(kind) = log_event {
            self.append_to_log(LogRecord { event, source: event, time, node, kind });
        }
    }

    /// Adds a note or a lost message of a nested instance to the event log.
    pub(crate) fn log_nested(&mut self, NestedEntry { after, observation }: NestedEntry) {
        let Observation { event, time, node, kind: what } = observation;
        let kind = match what {
            ObservationKind::Note { text, is_notable: notable } => LogEvent::Note(text, notable),
            ObservationKind::Lost { receiver, message_kind: kind } => LogEvent::Lost { to: receiver.0, kind },
            _ => return,
        };
        self.append_to_log(LogRecord { event: after, source: event, time, node: node.0, kind });
    }

    fn append_to_log(&mut self, record: LogRecord) {
        if !self.keeps_event_log {
            return;
        }
        if self.log.len() == MAX_LOG_RECORDS {
            self.log.pop_front();
        }
        self.log.push(record);
        self.state.log_records_written += 1;
    }

    fn record_invocation(
        &mut self,
        client: u32,
        mut op: OpenOperation,
        event: u64,
        lists: &Lists,
        history: &mut History,
    ) {
        let operation = op.operation;
        let call = to_call(&operation, self.objects);
        // `Call::Work` is a request without data.
        if self.records_work_requests || call != Call::Work {
            let process = self.state.processes.begin(client, &operation);
            // Processes are numbered consecutively, so this one is new.
            if process == self.process_owners.len() as u64 {
                self.process_owners.push(client);
            }
            let invocation = history.invoke(process, call, op.invoked, event);
            op.history_entry = Some(HistoryEntry { invocation, process });
        }
        self.state.begin(client, op, lists);
        if operation.function == Function::Transact {
            // A transaction's value is the id of its list of steps.
            history.add_list(lists.get(operation.value));
        }
    }

    /// Records a completion. Returns an event for the log if the operation failed or the user issued it.
    fn record_completion(
        &mut self,
        client: u32,
        number: u64,
        completion: Completion,
        lists: &Lists,
        history: &mut History,
    ) -> Option<LogEvent> {
        let OpenOperation { operation, history_entry, .. } =
            self.state.end(client, number, &completion, lists, &mut |request| {
                self.requests.push(request, self.keeps_event_log)
            })?;
        let outcome = completion.outcome;
        if let Some(HistoryEntry { invocation, process }) = history_entry {
            history.complete(invocation, to_checker_outcome(outcome), completion.time, completion.event);
            self.state.processes.end(client, process, &operation, outcome);
        }
        let Outcome::Ok(value) = outcome else {
            return Some(LogEvent::Failed {
                function: operation.function,
                key: operation.key,
                outcome,
                manual: is_manual(number),
            });
        };
        if operation.function.returns_list()
            && let Some(list_id) = value
        {
            history.add_list(lists.get(list_id));
        }
        is_manual(number).then_some(LogEvent::Answered(operation, value))
    }

    /// The estimated size in memory, without the parts of the event log that are shared with `others`.
    pub(crate) fn bytes<'a>(&'a self, others: impl Iterator<Item = &'a Self> + Clone) -> usize {
        // A load is a 4-byte `u32`, and a value is a 16-byte `Option<f64>`.
        let samples = self
            .samples
            .iter()
            .map(|sample| 4 * sample.load.len() + 16 * sample.values.len() + size_of::<Sample>());
        let waiting = self.samples.iter().filter_map(|sample| Some(sample.waiting.as_ref()?.bytes()));
        samples.chain(waiting).sum::<usize>()
            + self.log.unshared_len(others.map(|other| &other.log)) * LOG_RECORD_BYTES
            + self.requests.bytes()
            + 8 * self.process_owners.len()
            + self.state.metrics.total_bytes()
    }

    /// Captures the current state for [`Self::rewind`].
    pub(crate) fn checkpoint(&self, history: &History) -> Checkpoint {
        Checkpoint {
            state: self.state.clone(),
            history_len: history.records().len(),
            ended_requests: self.requests.total(),
            no_op_entries_len: self.no_op_entries.len(),
            first_blocked_times_len: self.first_blocked_times.len(),
            samples_len: self.samples.len(),
            bands: self.bands.mark(),
            lifecycle_len: self.lifecycle.len(),
            violations_len: self.invariant_violations.len(),
            numbered_writes: self.naming.write_count(),
        }
    }

    /// The number of event log records written, including those that have been dropped.
    pub(crate) fn log_records_written(&self) -> u64 {
        self.state.log_records_written
    }

    /// Discards everything recorded after a checkpoint. The caller must truncate the history.
    pub(crate) fn rewind(&mut self, checkpoint: &Checkpoint) {
        assert!(
            checkpoint.state.log_records_written <= self.state.log_records_written,
            "the checkpoint must be in the past"
        );
        let newer_records = self.state.log_records_written - checkpoint.state.log_records_written;
        self.log.truncate(self.log.len().saturating_sub(newer_records as usize));
        self.state = checkpoint.state.clone();
        self.process_owners.truncate(checkpoint.state.processes.count as usize);

        self.naming.keep_writes(checkpoint.numbered_writes);
        self.requests.truncate(checkpoint.ended_requests);
        self.no_op_entries.truncate(checkpoint.no_op_entries_len);
        self.first_blocked_times.truncate(checkpoint.first_blocked_times_len);
        self.samples.truncate(checkpoint.samples_len);
        self.bands.rewind(&checkpoint.bands);
        self.lifecycle.truncate(checkpoint.lifecycle_len);
        self.invariant_violations.truncate(checkpoint.violations_len);
    }
}
