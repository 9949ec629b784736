//! A bounded sample of a run's requests, which is updated incrementally as the run advances.
//!
//! Time is divided into *columns*, each of which keeps a few requests. The columns double in width whenever there
//! would be too many.

use netsplit_lab::run::design::{Effect, Ending, LostRequest, Run, Span, SpanKind};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Experiment, Nanos};

use super::Subject;

const MAX_COLUMNS: u64 = 400;
/// The width of a column at the start of a run.
const FIRST_COLUMN_WIDTH: Nanos = 10_000_000;
/// The most requests that are kept for each kind of end-to-end problem.
const MAX_FLAGGED: usize = 200;
/// The most overdue requests that are kept.
const MAX_OVERDUE: usize = 200;

/// A request that has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sample {
    pub request: u32,
    pub end: u64,
    pub latency: u64,
    pub has_failed: bool,
}

impl Sample {
    pub fn new(request: u32, span: &Span) -> Self {
        Self { request, end: span.end, latency: span.end - span.start, has_failed: span.ending.is_failure() }
    }
}

/// The requests that a column keeps of those with one outcome.
#[derive(Clone, Copy, Default)]
struct Kept {
    /// This one stands for the typical request.
    earliest: Option<Sample>,
    slowest: Option<Sample>,
}

#[derive(Clone, Copy, Default)]
struct Column {
    succeeded: Kept,
    failed: Kept,
}

impl Column {
    /// Iterates over the distinct requests.
    fn samples(self) -> impl Iterator<Item = Sample> {
        let distinct =
            |Kept { earliest, slowest }| [earliest, if slowest == earliest { None } else { slowest }];
        [self.succeeded, self.failed].into_iter().flat_map(distinct).flatten()
    }
}

#[derive(Default)]
pub struct RequestLog {
    /// The document of the run that is being sampled.
    source: Option<Scenario>,
    /// The time up to which spans have been read. It stays ahead of the cursor after a rewind.
    read_until: u64,
    columns: Vec<Column>,
    /// The number of times that the columns have doubled in width.
    doublings: u32,
    /// Whether each request has been charged, by its number.
    is_paid: Vec<bool>,
    /// The time of each order's first charge, in ascending order.
    paid_at: Vec<u64>,
    /// The requests with each of [`Subject::FINDINGS`] at the cursor.
    found: [Vec<u32>; Subject::FINDINGS.len()],
    losses: Vec<LostRequest>,
    /// A sample of `found`.
    pub flagged: Vec<Sample>,
    /// A sample of the requests that are overdue at the cursor. Each has its start as `end`, and its age as `latency`.
    pub overdue: Vec<Sample>,
    /// The age of the oldest open request.
    longest_wait: Nanos,
}

impl RequestLog {
    /// Reads the spans that have ended since the last call, or all of them if the run has been edited.
    pub fn read_spans(&mut self, experiment: &Experiment) {
        let Some(run) = experiment.design() else { return };
        if self.source.as_ref() != Some(experiment.document()) || experiment.frontier() < self.read_until {
            *self = Self { source: Some(experiment.document().clone()), ..Self::default() };
        }
        // More spans may have ended at the very time of the last call. Reading one twice has no effect.
        let since = self.read_until;
        let mut charges = Vec::new();
        for span in run.ended_spans().take_while(|span| span.end >= since) {
            if span.kind == SpanKind::Request {
                if let Some(number) = run.request_number(span) {
                    self.insert(Sample::new(number, span));
                }
            } else if is_charge(&run, span) {
                charges.extend(run.request_number(span).map(|number| (number as usize, span.end)));
            }
        }
        self.is_paid.resize(self.is_paid.len().max(run.request_count() as usize + 1), false);
        for (request, time) in charges.into_iter().rev() {
            if !self.is_paid[request] {
                self.is_paid[request] = true;
                self.paid_at.push(time);
            }
        }
        self.read_until = since.max(run.now());

        let (tally, now) = (experiment.tally(), run.now());
        let last_overdue_start = tally.overdue_start_times(now).max();
        let overdue = run
            .open_spans()
            .filter(|span| span.kind == SpanKind::Request && Some(span.start) <= last_overdue_start);
        let stride = tally.overdue_count(now) as usize / MAX_OVERDUE + 1;
        let sample = |span: Span| {
            let request = run.request_number(&span)?;
            Some(Sample { request, end: span.start, latency: now - span.start, has_failed: false })
        };
        self.overdue = overdue.step_by(stride).filter_map(sample).collect();
        self.longest_wait = tally.open_start_times().min().map_or(0, |start| now - start);
    }

    /// The longest response time so far, counting a request that is still waiting with its age.
    pub fn slowest(&self) -> Nanos {
        self.samples().map(|sample| sample.latency).fold(self.longest_wait, u64::max)
    }

    /// Collects the end-to-end problems up to the cursor, which can take a look at each part's whole history.
    pub fn read_findings(&mut self, experiment: &Experiment) {
        let Some(run) = experiment.design() else { return };
        self.losses = experiment.checks().lost_requests();
        self.found = Subject::FINDINGS.map(|subject| match subject {
            Subject::Lost => self.losses.iter().map(|loss| loss.request).collect(),
            _ => subject.requests(experiment),
        });
        let previous_samples = std::mem::take(&mut self.flagged);
        for requests in &self.found {
            // With a power of two, the sample keeps most of its members as the list grows.
            let stride = requests.len().div_ceil(MAX_FLAGGED).next_power_of_two();
            for request in requests.iter().step_by(stride) {
                let sample =
                    previous_samples.iter().find(|sample| sample.request == *request).copied().or_else(
                        || {
                            let root = *run.trace(*request)?.root();
                            (root.ending != Ending::Open).then(|| Sample::new(*request, &root))
                        },
                    );
                self.flagged.extend(sample);
            }
        }
    }

    fn insert(&mut self, sample: Sample) {
        while sample.end / (FIRST_COLUMN_WIDTH << self.doublings) >= MAX_COLUMNS {
            self.doublings += 1;
            for kept in std::mem::take(&mut self.columns).into_iter().flat_map(Column::samples) {
                self.insert(kept);
            }
        }
        let index = (sample.end / (FIRST_COLUMN_WIDTH << self.doublings)) as usize;
        self.columns.resize(self.columns.len().max(index + 1), Column::default());
        let column = &mut self.columns[index];
        let kept = if sample.has_failed { &mut column.failed } else { &mut column.succeeded };
        if kept.earliest.is_none_or(|it| (sample.end, sample.request) < (it.end, it.request)) {
            kept.earliest = Some(sample);
        }
        if kept.slowest.is_none_or(|it| (sample.latency, sample.request) > (it.latency, it.request)) {
            kept.slowest = Some(sample);
        }
    }

    /// Iterates over the sample, without [`Self::flagged`].
    pub fn samples(&self) -> impl Iterator<Item = Sample> {
        self.columns.iter().copied().flat_map(Column::samples)
    }

    /// Returns the requests with an end-to-end problem, and none for any other subject.
    pub fn found(&self, subject: Subject) -> &[u32] {
        Subject::FINDINGS.iter().position(|other| *other == subject).map_or(&[], |index| &self.found[index])
    }

    pub fn loss_of(&self, request: u32) -> Option<&LostRequest> {
        self.losses.iter().find(|loss| loss.request == request)
    }

    /// Returns the number of orders that had been charged at least once by `time`.
    pub fn paid_orders(&self, time: u64) -> u64 {
        self.paid_at.partition_point(|paid| *paid <= time) as u64
    }
}

fn is_charge(run: &Run<'_>, span: &Span) -> bool {
    (span.kind, span.ending) == (SpanKind::Serve, Ending::Effect)
        && run.design().effect_of(usize::from(span.part)) == Some(Effect::Charge)
}
