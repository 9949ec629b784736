//! What a run leaves behind: the history of operations, the event log, samples over time. Everything is
//! appended, carries the number of the event it comes from, and can be cut back to an earlier moment.

use netsplit_checker::{Call, History};
use netsplit_protocols::operations::Object;
use netsplit_protocols::parts::client::is_by_hand;
use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::Workload;
use netsplit_sim::Simulation;
use netsplit_sim::history::{Function, Observation, Operation, Outcome, Tally, What};
use netsplit_sim::lists::Lists;
use netsplit_sim::small::Map;

use crate::run::monitors::lost_writes::LOST_WRITES_SERIES;
use crate::run::recording::chunked_list::ChunkedList;
use crate::run::recording::metrics::{Bucket, OperationMetrics, bucket_width};
use crate::run::recording::processes::{Processes, to_call};
use crate::run::recording::records::{
    ActiveBands, Completion, LifecycleEvent, LogEvent, LogRecord, OpenOperation, Sample, ViolationRecord,
    to_checker_outcome,
};
use crate::run::recording::write_outage::is_write;

/// Most entries of the event log that are kept; older ones are forgotten.
const LOG: usize = 50_000;
/// Most breaches of invariants that are kept: the first ones say what is wrong.
const BREACHES: usize = 1_000;
/// About how many bytes an entry takes.
const LINE: usize = 240;
/// Samples in each bucket of the charts.
pub(crate) const SAMPLES_PER_BUCKET: u64 = 5;

/// What changes as operations begin and end, as opposed to what is only appended.
#[derive(Clone, Debug)]
struct Running {
    /// By client, and by the number that it gave.
    open: Map<u32, Map<u64, OpenOperation>>,
    processes: Processes,
    metrics: OperationMetrics,
    /// Lines ever written.
    lines: u64,
}

/// How far the recorder had come at a moment, to go on from there.
#[derive(Clone, Debug)]
pub(crate) struct Checkpoint {
    running: Running,
    /// The number of records in the instance's history.
    pub history_len: usize,
    no_effect: usize,
    samples: usize,
    bands: usize,
    lives: usize,
    breaches: usize,
}

#[derive(Clone, Debug)]
pub(crate) struct Recorder {
    /// Work without data is in the history as well: no check asks for it, and there may be a lot of it.
    pub records_calls: bool,
    /// There is an event log.
    pub keeps_event_log: bool,
    running: Running,
    /// What clients ask of.
    objects: &'static [Object],
    /// Whose each process is.
    pub process_owners: Vec<u32>,
    pub log: ChunkedList<LogRecord>,
    pub no_op_entries: Vec<(u64, u32)>,
    /// Time between two samples (ns).
    pub sample_interval: u64,
    pub samples: Vec<Sample>,
    pub band_changes: Vec<(u64, ActiveBands)>,
    pub lifecycle: Vec<LifecycleEvent>,
    pub invariant_violations: Vec<ViolationRecord>,
    series: Vec<&'static str>,
}

impl Checkpoint {
    /// About how many bytes it takes that others do not share.
    pub(crate) fn bytes(&self) -> usize {
        let running = &self.running;
        let open: usize =
            running.open.values().map(|open| open.len() * size_of::<(u64, OpenOperation)>()).sum();
        running.metrics.bytes() + open + size_of::<Self>()
    }
}

impl Running {
    fn begin(&mut self, client: u32, op: OpenOperation, lists: &Lists) {
        if op.operation.number < Operation::ASIDE {
            self.metrics.begin(op.invoked);
            if is_write(&op.operation, lists) {
                self.metrics.write_gaps.begin(op.invoked);
            }
        }
        self.open.slot(client, Map::new).insert(op.operation.number, op);
    }

    fn end(&mut self, client: u32, number: u64, end: &Completion, lists: &Lists) -> Option<OpenOperation> {
        let op = self.open.get_mut(&client)?.remove(&number)?;
        if number < Operation::ASIDE {
            self.metrics.add(&op, end);
            if is_write(&op.operation, lists) {
                let succeeded = matches!(end.outcome, Outcome::Ok(_));
                self.metrics.write_gaps.end(end.time, succeeded, self.metrics.warm_up);
            }
        }
        Some(op)
    }
}

/// The numbers of a run on its way from a moment to a later one; nothing else is recorded.
pub(crate) struct OperationCounter(Running);

impl OperationCounter {
    pub(crate) fn from_checkpoint(mark: &Checkpoint) -> Self {
        Self(mark.running.clone())
    }

    pub(crate) fn observe(&mut self, seen: &Observation, lists: &Lists) {
        match seen.what {
            What::Invoke(operation, intended) => {
                self.0.begin(
                    seen.node.0,
                    OpenOperation { operation, invoked: seen.time, intended, record: None },
                    lists,
                );
            }
            What::Complete(number, outcome, attempts) => {
                let end = Completion { event: seen.event, time: seen.time, outcome, attempts };
                self.0.end(seen.node.0, number, &end, lists);
            }
            _ => {}
        }
    }

    pub(crate) fn into_metrics(self) -> OperationMetrics {
        self.0.metrics
    }
}

impl Recorder {
    /// For a run of so many nanoseconds, whose clients do this.
    pub(crate) fn new(duration: u64, workload: &Workload, algorithm: &'static Algorithm) -> Self {
        let bucket = bucket_width(duration);
        Self {
            records_calls: false,
            keeps_event_log: true,
            running: Running {
                open: Map::new(),
                processes: Processes::default(),
                metrics: OperationMetrics::new(bucket, workload.timeout.0, workload.warm_up.0),
                lines: 0,
            },
            objects: algorithm.operations,
            process_owners: Vec::new(),
            log: ChunkedList::new(),
            no_op_entries: Vec::new(),
            sample_interval: bucket / SAMPLES_PER_BUCKET,
            samples: Vec::new(),
            band_changes: Vec::new(),
            lifecycle: Vec::new(),
            invariant_violations: Vec::new(),
            series: algorithm.series.iter().map(|series| series.id).collect(),
        }
    }

    /// Numbers about the operations that ended.
    pub(crate) fn metrics(&self) -> &OperationMetrics {
        &self.running.metrics
    }

    /// The samples that were taken up to an instant and after another one (ns).
    pub(crate) fn samples_between(&self, after: u64, until: u64) -> &[Sample] {
        let to = self.samples.len().min((until / self.sample_interval) as usize);
        &self.samples[to.min((after / self.sample_interval) as usize)..to]
    }

    /// The 99th percentile of latency in a bucket of time (ms), for charts and the first screen. A request that is overdue at the
    /// bucket's end counts with the time it has waited so far. Otherwise latency would seem to fall while a queue grows.
    pub(crate) fn p99(&self, bucket: usize) -> Option<f64> {
        let last_sample = self.samples.get((bucket + 1) * SAMPLES_PER_BUCKET as usize - 1);
        let completed = || self.metrics().buckets.get(bucket)?.quantile(0.99);
        last_sample.and_then(|sample| sample.p99_with_overdue).or_else(completed)
    }

    /// The 99th percentile of the bucket that ends now, including overdue requests (ms); nothing if there are none. An open
    /// request is overdue once it has waited longer than that percentile, or longer than usual if no request has completed.
    fn p99_with_overdue(&self, tally: &Tally, now: u64) -> Option<f64> {
        let bucket =
            self.metrics().buckets.get(self.samples.len() / SAMPLES_PER_BUCKET as usize).map(AsRef::as_ref);
        let waits: Vec<u64> = match bucket.and_then(|bucket| bucket.quantile(0.99)) {
            Some(p99) => {
                tally.began().map(|began| now - began).filter(|wait| *wait as f64 / 1e6 > p99).collect()
            }
            None => tally.late(now).map(|began| now - began).collect(),
        };
        (!waits.is_empty()).then(|| Bucket::p99_with(bucket, waits.into_iter()))
    }

    /// When the next sample is due.
    pub(crate) fn next_sample_time(&self) -> u64 {
        (self.samples.len() as u64 + 1).saturating_mul(self.sample_interval)
    }

    /// The number of lost writes in the latest sample, if the system has that series.
    pub(crate) fn lost_writes(&self) -> Option<u64> {
        let at = self.series.iter().position(|id| *id == LOST_WRITES_SERIES)?;
        Some(self.samples.last().and_then(|sample| sample.values[at]).unwrap_or(0.0) as u64)
    }

    /// Takes the sample that is due. `lost_writes` replaces the system's own count.
    pub(crate) fn sample(&mut self, simulation: &dyn Simulation, lost_writes: Option<u64>) {
        let core = simulation.core();
        let view = simulation.overview();
        let value = |id: &&str| match lost_writes {
            Some(count) if *id == LOST_WRITES_SERIES => Some(count as f64),
            _ => view.values.iter().find(|(known, _)| known == id).map(|(_, value)| *value),
        };
        let ends_bucket = (self.samples.len() as u64 + 1).is_multiple_of(SAMPLES_PER_BUCKET);
        let p99_with_overdue = ends_bucket.then(|| self.p99_with_overdue(&core.tally, core.now)).flatten();
        self.samples.push(Sample {
            p99_with_overdue,
            load: core.nodes.iter().map(|node| node.busy + node.queued).collect(),
            values: self.series.iter().map(value).collect(),
            requests_served: view.split.shares.iter().map(|share| (share.node, share.requests)).collect(),
            awaits_operator: view.remedy.is_some(),
        });
        if self.band_changes.last().is_none_or(|(_, bands)| *bands != view.bands) {
            self.band_changes.push((core.now, view.bands));
        }
    }

    /// Takes an observation in; `lists` are those that operations name.
    pub(crate) fn observe(&mut self, seen: Observation, lists: &Lists, history: &mut History) {
        let node = seen.node.0;
        match seen.what {
            What::Invoke(operation, intended) => {
                self.invoke(node, operation, intended, &seen, lists, history);
                if operation.function == Function::Transact {
                    history.add_list(lists.get(operation.value));
                }
            }
            What::Complete(number, outcome, attempts) => {
                let end = Completion { event: seen.event, time: seen.time, outcome, attempts };
                let Some(op) = self.running.end(node, number, &end, lists) else { return };
                self.complete(node, &op, end, history);
                if let (true, Outcome::Ok(Some(list))) = (op.operation.function.lists(), outcome) {
                    history.add_list(lists.get(list));
                }
                if !matches!(outcome, Outcome::Ok(_)) {
                    let what = LogEvent::Failed(
                        op.operation.function,
                        op.operation.key,
                        outcome,
                        is_by_hand(number),
                    );
                    self.line(seen.event, seen.time, node, what);
                } else if let (true, Outcome::Ok(value)) = (is_by_hand(number), outcome) {
                    self.line(seen.event, seen.time, node, LogEvent::Answered(op.operation, value));
                }
            }
            What::Note(ref text, notable) => {
                self.line(seen.event, seen.time, node, LogEvent::Note(text.clone(), notable));
            }
            What::Fault(index, begins) => {
                self.line(seen.event, seen.time, node, LogEvent::Fault(index, begins));
            }
            What::NoEffect(index) => {
                self.no_op_entries.push((seen.event, index));
                self.line(seen.event, seen.time, node, LogEvent::NoOp(index));
            }
            What::Born => self.turn(&seen, None),
            What::Died(lost) => {
                self.running.processes.client_crashed(node, history, seen.time, seen.event);
                self.turn(&seen, Some(lost));
            }
            What::Lost(to, kind) => self.line(seen.event, seen.time, node, LogEvent::Lost(to.0, kind)),
            What::Breach(breach) => {
                self.line(seen.event, seen.time, node, LogEvent::InvariantViolation(breach.text.clone()));
                if self.invariant_violations.len() < BREACHES {
                    self.invariant_violations.push(ViolationRecord {
                        event: seen.event,
                        time: seen.time,
                        violation: breach,
                    });
                }
            }
        }
    }

    fn turn(&mut self, seen: &Observation, died: Option<u64>) {
        self.lifecycle.push(LifecycleEvent {
            event: seen.event,
            time: seen.time,
            node: seen.node.0,
            crash_lost_writes: died,
        });
    }

    fn line(&mut self, event: u64, time: u64, node: u32, what: LogEvent) {
        if !self.keeps_event_log {
            return;
        }
        if self.log.len() == LOG {
            self.log.pop_front();
        }
        self.log.push(LogRecord { event, time, node, kind: what });
        self.running.lines += 1;
    }

    fn invoke(
        &mut self,
        client: u32,
        operation: Operation,
        intended: u64,
        seen: &Observation,
        lists: &Lists,
        history: &mut History,
    ) {
        let call = to_call(&operation, self.objects);
        let kept = self.records_calls || call != Call::Work;
        let record = kept.then(|| {
            let process = self.running.processes.begin(client, &operation);
            if process == self.process_owners.len() as u64 {
                self.process_owners.push(client);
            }
            (history.invoke(process, call, seen.time, seen.event), process)
        });
        self.running.begin(client, OpenOperation { operation, invoked: seen.time, intended, record }, lists);
    }

    fn complete(&mut self, client: u32, op: &OpenOperation, end: Completion, history: &mut History) {
        let Some((record, process)) = op.record else { return };
        history.complete(record, to_checker_outcome(end.outcome), end.time, end.event);
        self.running.processes.end(client, process, &op.operation, end.outcome);
    }

    /// About how many bytes it takes; of the log only what `others` do not have as well.
    pub(crate) fn bytes<'a>(&'a self, others: impl Iterator<Item = &'a Self> + Clone) -> usize {
        let samples = self
            .samples
            .iter()
            .map(|sample| 4 * sample.load.len() + 16 * sample.values.len() + size_of::<Sample>());
        samples.sum::<usize>()
            + self.log.unshared_len(others.map(|other| &other.log)) * LINE
            + 8 * self.process_owners.len()
            + self.running.metrics.total_bytes()
    }

    /// How far it has come.
    pub(crate) fn checkpoint(&self, history: &History) -> Checkpoint {
        Checkpoint {
            running: self.running.clone(),
            history_len: history.records().len(),
            no_effect: self.no_op_entries.len(),
            samples: self.samples.len(),
            bands: self.band_changes.len(),
            lives: self.lifecycle.len(),
            breaches: self.invariant_violations.len(),
        }
    }

    /// Lines ever written on this course of events.
    pub(crate) fn log_records_written(&self) -> u64 {
        self.running.lines
    }

    /// Forgets everything since then.
    pub(crate) fn rewind(&mut self, to: &Checkpoint) {
        let newer = self.running.lines - to.running.lines;
        self.log.truncate(self.log.len().saturating_sub(newer as usize));
        self.running = to.running.clone();
        self.process_owners.truncate(to.running.processes.count as usize);

        self.no_op_entries.truncate(to.no_effect);
        self.samples.truncate(to.samples);
        self.band_changes.truncate(to.bands);
        self.lifecycle.truncate(to.lives);
        self.invariant_violations.truncate(to.breaches);
    }
}
