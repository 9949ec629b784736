//! What a run leaves behind: the history of operations, the event log, samples over time. Everything is
//! appended, carries the number of the event it comes from, and can be cut back to an earlier moment.

use netsplit_checker::{self as checker, Call, History};
use netsplit_protocols::operations::Object;
use netsplit_protocols::parts::client::is_by_hand;
use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::Workload;
use netsplit_sim::Simulation;
use netsplit_sim::history::{Cause, Function, Observation, Operation, Outcome, Tally, What};
use netsplit_sim::lists::Lists;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch::Breach;

use crate::losses;
use crate::metrics::{Bucket, Metrics, bucket_width};
use crate::outage::is_write;
use crate::processes::{self, Processes};
use crate::shared::Shared;

/// Most entries of the event log that are kept; older ones are forgotten.
const LOG: usize = 50_000;
/// Most breaches of invariants that are kept: the first ones say what is wrong.
const BREACHES: usize = 1_000;
/// About how many bytes an entry takes.
const LINE: usize = 240;
/// Samples in each bucket of the charts.
pub(crate) const SAMPLES: u64 = 5;

/// A client's operation that has begun.
#[derive(Clone, Debug)]
pub(crate) struct Op {
    pub operation: Operation,
    pub invoked: u64,
    pub intended: u64,
    /// Its invocation in the history and its process there, if it is kept.
    record: Option<(usize, u64)>,
}

/// How an operation ended.
#[derive(Clone, Copy, Debug)]
pub(crate) struct End {
    pub event: u64,
    pub time: u64,
    pub outcome: Outcome,
    pub attempts: u32,
}

/// An entry of the event log, not yet in words.
#[derive(Clone, Debug)]
pub(crate) struct Line {
    pub event: u64,
    pub time: u64,
    pub node: u32,
    pub what: LineKind,
}

#[derive(Clone, Debug)]
pub(crate) enum LineKind {
    Note(Text, bool),
    /// Engine's index of the entry, and whether it began.
    Fault(u32, bool),
    NoEffect(u32),
    Lost(u32, u8),
    Breach(Text),
    /// What was asked, of which key, the outcome, and whether by hand.
    Failed(Function, u64, Outcome, bool),
    /// An operation by hand was answered.
    Answered(Operation, Option<u64>),
}

/// A sample: the state of the nodes and of the algorithm's series at one instant.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sample {
    /// Work in service and waiting, by node.
    pub load: Vec<u32>,
    /// The algorithm's series, in its order.
    pub values: Vec<Option<f64>>,
    /// Requests that each server with keys of its own has answered: (node, so far).
    pub served: Vec<(u32, u64)>,
    /// Whether the system was waiting for an operator.
    pub awaits_operator: bool,
    /// In the last sample of a bucket at whose end requests were overdue: the bucket's 99th percentile with them (ms).
    pub p99_with_overdue: Option<f64>,
}

/// An invariant was broken.
#[derive(Clone, Debug)]
pub(crate) struct Broken {
    pub event: u64,
    pub time: u64,
    pub breach: Breach,
}

/// A node's life began or ended.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Turn {
    pub event: u64,
    pub time: u64,
    pub node: u32,
    /// Where it ended: how many writes were lost.
    pub died: Option<u64>,
}

/// Bands that are in force from a time on.
pub(crate) type Bands = Vec<(&'static str, String, u32)>;

/// What changes as operations begin and end, as opposed to what is only appended.
#[derive(Clone, Debug)]
struct Running {
    /// By client, and by the number that it gave.
    open: Map<u32, Map<u64, Op>>,
    processes: Processes,
    metrics: Metrics,
    /// Lines ever written.
    lines: u64,
}

/// How far the recorder had come at a moment, to go on from there.
#[derive(Clone, Debug)]
pub(crate) struct Mark {
    running: Running,
    history: usize,
    no_effect: usize,
    samples: usize,
    bands: usize,
    lives: usize,
    breaches: usize,
}

#[derive(Clone, Debug)]
pub(crate) struct Recorder {
    pub history: History,
    /// Work without data is in the history as well: no check asks for it, and there may be a lot of it.
    pub calls: bool,
    /// There is an event log.
    pub logs: bool,
    running: Running,
    /// What clients ask of.
    objects: &'static [Object],
    /// Whose each process is.
    pub owners: Vec<u32>,
    pub lines: Shared<Line>,
    pub no_effect: Vec<(u64, u32)>,
    /// Time between two samples (ns).
    pub tick: u64,
    pub samples: Vec<Sample>,
    pub bands: Vec<(u64, Bands)>,
    pub lives: Vec<Turn>,
    pub breaches: Vec<Broken>,
    series: Vec<&'static str>,
}

impl Mark {
    /// About how many bytes it takes that others do not share.
    pub(crate) fn bytes(&self) -> usize {
        let running = &self.running;
        let open: usize = running.open.values().map(|open| open.len() * size_of::<(u64, Op)>()).sum();
        running.metrics.bytes() + open + size_of::<Self>()
    }
}

impl Running {
    fn begin(&mut self, client: u32, op: Op, lists: &Lists) {
        if op.operation.number < Operation::ASIDE {
            self.metrics.begin(op.invoked);
            if is_write(&op.operation, lists) {
                self.metrics.write_gaps.begin(op.invoked);
            }
        }
        self.open.slot(client, Map::new).insert(op.operation.number, op);
    }

    fn end(&mut self, client: u32, number: u64, end: &End, lists: &Lists) -> Option<Op> {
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
pub(crate) struct Counting(Running);

impl Counting {
    pub(crate) fn from(mark: &Mark) -> Self {
        Self(mark.running.clone())
    }

    pub(crate) fn observe(&mut self, seen: &Observation, lists: &Lists) {
        match seen.what {
            What::Invoke(operation, intended) => {
                self.0.begin(
                    seen.node.0,
                    Op { operation, invoked: seen.time, intended, record: None },
                    lists,
                );
            }
            What::Complete(number, outcome, attempts) => {
                let end = End { event: seen.event, time: seen.time, outcome, attempts };
                self.0.end(seen.node.0, number, &end, lists);
            }
            _ => {}
        }
    }

    pub(crate) fn metrics(self) -> Metrics {
        self.0.metrics
    }
}

impl Recorder {
    /// For a run of so many nanoseconds, whose clients do this.
    pub(crate) fn new(duration: u64, workload: &Workload, algorithm: &'static Algorithm) -> Self {
        let bucket = bucket_width(duration);
        Self {
            history: History::new(),
            calls: false,
            logs: true,
            running: Running {
                open: Map::new(),
                processes: Processes::default(),
                metrics: Metrics::new(bucket, workload.timeout.0, workload.warm_up.0),
                lines: 0,
            },
            objects: algorithm.operations,
            owners: Vec::new(),
            lines: Shared::new(),
            no_effect: Vec::new(),
            tick: bucket / SAMPLES,
            samples: Vec::new(),
            bands: Vec::new(),
            lives: Vec::new(),
            breaches: Vec::new(),
            series: algorithm.series.iter().map(|series| series.id).collect(),
        }
    }

    /// Numbers about the operations that ended.
    pub(crate) fn metrics(&self) -> &Metrics {
        &self.running.metrics
    }

    /// The samples that were taken up to an instant and after another one (ns).
    pub(crate) fn sampled(&self, after: u64, until: u64) -> &[Sample] {
        let to = self.samples.len().min((until / self.tick) as usize);
        &self.samples[to.min((after / self.tick) as usize)..to]
    }

    /// The 99th percentile of latency in a bucket of time (ms), for charts and the first screen. A request that is overdue at the
    /// bucket's end counts with the time it has waited so far. Otherwise latency would seem to fall while a queue grows.
    pub(crate) fn p99(&self, bucket: usize) -> Option<f64> {
        let last_sample = self.samples.get((bucket + 1) * SAMPLES as usize - 1);
        let completed = || self.metrics().buckets.get(bucket)?.quantile(0.99);
        last_sample.and_then(|sample| sample.p99_with_overdue).or_else(completed)
    }

    /// The 99th percentile of the bucket that ends now, including overdue requests (ms); nothing if there are none. An open
    /// request is overdue once it has waited longer than that percentile, or longer than usual if no request has completed.
    fn p99_with_overdue(&self, tally: &Tally, now: u64) -> Option<f64> {
        let bucket = self.metrics().buckets.get(self.samples.len() / SAMPLES as usize).map(AsRef::as_ref);
        let waits: Vec<u64> = match bucket.and_then(|bucket| bucket.quantile(0.99)) {
            Some(p99) => {
                tally.began().map(|began| now - began).filter(|wait| *wait as f64 / 1e6 > p99).collect()
            }
            None => tally.late(now).map(|began| now - began).collect(),
        };
        (!waits.is_empty()).then(|| Bucket::p99_with(bucket, waits.into_iter()))
    }

    /// When the next sample is due.
    pub(crate) fn next_sample(&self) -> u64 {
        (self.samples.len() as u64 + 1).saturating_mul(self.tick)
    }

    /// The number of lost writes in the latest sample, if the system has that series.
    pub(crate) fn lost_writes(&self) -> Option<u64> {
        let at = self.series.iter().position(|id| *id == losses::SERIES)?;
        Some(self.samples.last().and_then(|sample| sample.values[at]).unwrap_or(0.0) as u64)
    }

    /// Takes the sample that is due. `lost_writes` replaces the system's own count.
    pub(crate) fn sample(&mut self, simulation: &dyn Simulation, lost_writes: Option<u64>) {
        let core = simulation.core();
        let view = simulation.overview();
        let value = |id: &&str| match lost_writes {
            Some(count) if *id == losses::SERIES => Some(count as f64),
            _ => view.values.iter().find(|(known, _)| known == id).map(|(_, value)| *value),
        };
        let ends_bucket = (self.samples.len() as u64 + 1).is_multiple_of(SAMPLES);
        let p99_with_overdue = ends_bucket.then(|| self.p99_with_overdue(&core.tally, core.now)).flatten();
        self.samples.push(Sample {
            p99_with_overdue,
            load: core.nodes.iter().map(|node| node.busy + node.queued).collect(),
            values: self.series.iter().map(value).collect(),
            served: view.split.shares.iter().map(|share| (share.node, share.requests)).collect(),
            awaits_operator: view.remedy.is_some(),
        });
        if self.bands.last().is_none_or(|(_, bands)| *bands != view.bands) {
            self.bands.push((core.now, view.bands));
        }
    }

    /// Takes an observation in; `lists` are those that operations name.
    pub(crate) fn observe(&mut self, seen: Observation, lists: &Lists) {
        let node = seen.node.0;
        match seen.what {
            What::Invoke(operation, intended) => {
                self.invoke(node, operation, intended, &seen, lists);
                if operation.function == Function::Transact {
                    self.history.add_list(lists.get(operation.value));
                }
            }
            What::Complete(number, outcome, attempts) => {
                let end = End { event: seen.event, time: seen.time, outcome, attempts };
                let Some(op) = self.running.end(node, number, &end, lists) else { return };
                self.complete(node, &op, end);
                if let (true, Outcome::Ok(Some(list))) = (op.operation.function.lists(), outcome) {
                    self.history.add_list(lists.get(list));
                }
                if !matches!(outcome, Outcome::Ok(_)) {
                    let what = LineKind::Failed(
                        op.operation.function,
                        op.operation.key,
                        outcome,
                        is_by_hand(number),
                    );
                    self.line(seen.event, seen.time, node, what);
                } else if let (true, Outcome::Ok(value)) = (is_by_hand(number), outcome) {
                    self.line(seen.event, seen.time, node, LineKind::Answered(op.operation, value));
                }
            }
            What::Note(ref text, notable) => {
                self.line(seen.event, seen.time, node, LineKind::Note(text.clone(), notable));
            }
            What::Fault(index, begins) => {
                self.line(seen.event, seen.time, node, LineKind::Fault(index, begins));
            }
            What::NoEffect(index) => {
                self.no_effect.push((seen.event, index));
                self.line(seen.event, seen.time, node, LineKind::NoEffect(index));
            }
            What::Born => self.turn(&seen, None),
            What::Died(lost) => {
                self.running.processes.gone(node, &mut self.history, seen.time, seen.event);
                self.turn(&seen, Some(lost));
            }
            What::Lost(to, kind) => self.line(seen.event, seen.time, node, LineKind::Lost(to.0, kind)),
            What::Breach(breach) => {
                self.line(seen.event, seen.time, node, LineKind::Breach(breach.text.clone()));
                if self.breaches.len() < BREACHES {
                    self.breaches.push(Broken { event: seen.event, time: seen.time, breach });
                }
            }
        }
    }

    fn turn(&mut self, seen: &Observation, died: Option<u64>) {
        self.lives.push(Turn { event: seen.event, time: seen.time, node: seen.node.0, died });
    }

    fn line(&mut self, event: u64, time: u64, node: u32, what: LineKind) {
        if !self.logs {
            return;
        }
        if self.lines.len() == LOG {
            self.lines.pop_front();
        }
        self.lines.push(Line { event, time, node, what });
        self.running.lines += 1;
    }

    fn invoke(
        &mut self,
        client: u32,
        operation: Operation,
        intended: u64,
        seen: &Observation,
        lists: &Lists,
    ) {
        let call = processes::call(&operation, self.objects);
        let kept = self.calls || call != Call::Work;
        let record = kept.then(|| {
            let process = self.running.processes.begin(client, &operation);
            if process == self.owners.len() as u64 {
                self.owners.push(client);
            }
            (self.history.invoke(process, call, seen.time, seen.event), process)
        });
        self.running.begin(client, Op { operation, invoked: seen.time, intended, record }, lists);
    }

    fn complete(&mut self, client: u32, op: &Op, end: End) {
        let Some((record, process)) = op.record else { return };
        self.history.complete(record, outcome(end.outcome), end.time, end.event);
        self.running.processes.end(client, process, &op.operation, end.outcome);
    }

    /// About how many bytes it takes; of the log only what `others` do not have as well.
    pub(crate) fn bytes<'a>(&'a self, others: impl Iterator<Item = &'a Self> + Clone) -> usize {
        let samples = self
            .samples
            .iter()
            .map(|sample| 4 * sample.load.len() + 16 * sample.values.len() + size_of::<Sample>());
        samples.sum::<usize>()
            + self.lines.own(others.map(|other| &other.lines)) * LINE
            + size_of_val(self.history.records())
            + 8 * self.owners.len()
            + self.running.metrics.all_bytes()
    }

    /// How far it has come.
    pub(crate) fn mark(&self) -> Mark {
        Mark {
            running: self.running.clone(),
            history: self.history.records().len(),
            no_effect: self.no_effect.len(),
            samples: self.samples.len(),
            bands: self.bands.len(),
            lives: self.lives.len(),
            breaches: self.breaches.len(),
        }
    }

    /// Lines ever written on this course of events.
    pub(crate) fn written(&self) -> u64 {
        self.running.lines
    }

    /// Forgets everything since then.
    pub(crate) fn rewind(&mut self, to: &Mark) {
        let newer = self.running.lines - to.running.lines;
        self.lines.truncate(self.lines.len().saturating_sub(newer as usize));
        self.running = to.running.clone();
        self.owners.truncate(to.running.processes.count as usize);
        self.history.truncate(to.history);
        self.no_effect.truncate(to.no_effect);
        self.samples.truncate(to.samples);
        self.bands.truncate(to.bands);
        self.lives.truncate(to.lives);
        self.breaches.truncate(to.breaches);
    }
}

fn outcome(outcome: Outcome) -> checker::Outcome {
    match outcome {
        Outcome::Ok(value) => checker::Outcome::Ok(value),
        Outcome::Fail(why) => checker::Outcome::Fail(cause(why)),
        Outcome::Unknown(why) => checker::Outcome::Unknown(cause(why)),
    }
}

/// The checker's name for a cause.
pub(crate) fn cause(cause: Cause) -> checker::Cause {
    match cause {
        Cause::Timeout => checker::Cause::Timeout,
        Cause::Refused => checker::Cause::Refused,
        Cause::Error => checker::Cause::Error,
        Cause::Unavailable => checker::Cause::Unavailable,
        Cause::Overload => checker::Cause::Overload,
        Cause::ClientCrash => checker::Cause::ClientCrash,
    }
}
