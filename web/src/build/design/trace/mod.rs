//! The trace of one request, which takes the place of the map.
//!
//! - `log` samples a run's requests, and `lane` draws them in the timeline.
//! - `waterfall` turns a request's spans into rows, and `explain` says what went wrong.
//! - `question` chooses what to ask of the run's explanation, which is where fixes are searched for.
//! - `view`, `table`, `side` and `counts` render the trace, and `update` handles its messages.

pub mod counts;
mod explain;
pub mod lane;
pub mod log;
mod question;
pub mod side;
mod table;
#[cfg(test)]
mod tests;
pub mod update;
pub mod view;
mod waterfall;

use netsplit_lab::i18n::text::translate_count;
use netsplit_lab::present::titles::fault_descriptions;
use netsplit_lab::run::design::{Finding, LostRequest, Trace};
use netsplit_lab::scenario::design::Design;
use netsplit_lab::small::sort_by_key;
use netsplit_lab::{Experiment, Nanos};

use self::explain::Reason;
use self::log::RequestLog;
use self::waterfall::Row;

/// The number of similar requests that the user can switch between.
const MAX_REQUESTS: usize = 4;
/// The number of recent requests among which failed and slow ones are looked for.
const RECENT_REQUESTS: usize = 2000;
/// How long after its end a fault is still mentioned as a possible cause.
const FAULT_AFTERMATH: Nanos = 5_000_000_000;
/// The longest time axis, in response times. Background work that ends later is cut off.
const MAX_AXIS_LENGTH: u64 = 4;

/// A property of requests that makes them worth tracing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    ChargedTwice,
    /// It succeeded, and then a part lost its write or its message.
    Lost,
    Unshipped,
    StaleRead,
    /// The consumer of a stream processor's results received its record again.
    CountedTwice,
    /// That consumer never received its record.
    Missing,
    Failed,
    /// Nothing went wrong, so only its response time is of interest.
    Slow,
}

impl Subject {
    /// The end-to-end problems, most serious first.
    pub const FINDINGS: [Self; 6] =
        [Self::ChargedTwice, Self::Lost, Self::Missing, Self::CountedTwice, Self::Unshipped, Self::StaleRead];

    /// Returns the numbers of the requests with this property, with the most relevant last.
    pub fn requests(self, experiment: &Experiment) -> Vec<u32> {
        let Some(run) = experiment.design() else { return Vec::new() };
        let found = |finding: Finding| run.findings(finding).map(|(request, _)| request).collect();
        match self {
            Self::ChargedTwice => found(Finding::ChargedTwice),
            Self::Unshipped => found(Finding::Unshipped),
            Self::StaleRead => found(Finding::StaleRead),
            Self::CountedTwice => found(Finding::CountedTwice),
            Self::Missing => found(Finding::Missing),
            Self::Lost => experiment.checks().lost_requests().iter().map(|lost| lost.request).collect(),
            Self::Failed | Self::Slow => {
                // At the end of a run, the verdict is about all of it.
                let limit = if experiment.finished() { usize::MAX } else { RECENT_REQUESTS };
                let recent = run.ended_requests().take(limit);
                let mut requests: Vec<_> =
                    recent.filter(|(_, span)| span.ending.is_failure() == (self == Self::Failed)).collect();
                // A slow failure shows the cause, whereas a quick rejection is usually a consequence.
                sort_by_key(&mut requests, |(_, span)| span.end - span.start);
                requests.into_iter().map(|(request, _)| request).collect()
            }
        }
    }

    /// Says that `count` requests have this problem, or names the failed or slow ones that are on offer.
    pub fn headline(self, count: u64) -> String {
        let message_id = match self {
            Self::ChargedTwice => "build-found-charged-twice",
            Self::Lost => "build-found-lost",
            Self::Unshipped => "build-found-unshipped",
            Self::StaleRead => "build-found-stale",
            Self::CountedTwice => "build-found-duplicates",
            Self::Missing => "build-found-missing",
            Self::Failed => "build-slowest-failures",
            Self::Slow => "build-slowest-successes",
        };
        translate_count(message_id, count)
    }

    fn is_finding(self) -> bool {
        Self::FINDINGS.contains(&self)
    }
}

/// A request and its circumstances, from which its explanation is derived.
struct Case<'a> {
    subject: Subject,
    rows: &'a [Row],
    design: &'a Design,
    /// The part that was the bottleneck while the request ran.
    bottleneck: Option<usize>,
    loss: Option<&'a LostRequest>,
}

impl Case<'_> {
    fn latency(&self) -> u64 {
        self.rows[0].duration()
    }

    /// Returns the index of the bottleneck, if a row's part calls it. Endpoints share their workers, so any of them counts.
    fn bottleneck_called_by(&self, row: &Row) -> Option<usize> {
        let name = &self.design.parts[self.bottleneck?].name;
        let mut steps = self.design.parts[row.part()].step_tree().into_iter();
        if steps.any(|(_, step)| step.to == *name) { self.bottleneck } else { None }
    }

    fn is_job(&self, row: &Row) -> bool {
        self.design.parts[row.part()].reads_from.is_some()
    }

    /// Returns whether a row is an acknowledged write that was lost later.
    fn is_lost(&self, row: &Row) -> bool {
        row.is_acknowledged_write()
            && self.loss.is_some_and(|loss| loss.part == self.design.parts[row.part()].name)
    }
}

/// The traced request, and the similar ones that the user can switch to.
pub struct TraceSheet {
    /// The open run (0), or the second run of a comparison (1).
    run: usize,
    subject: Subject,
    /// The number of requests that have the subject's property.
    count: usize,
    similar: Vec<u32>,
    /// The number of requests that have started.
    request_count: u32,
    trace: Trace,
    rows: Vec<Row>,
    /// The index of the row whose write was lost.
    lost_row: Option<usize>,
    reasons: Vec<Reason>,
    /// The labels of the faults that may have affected the request.
    faults: Vec<String>,
    /// Whether [`Self::question`] has something to ask.
    has_question: bool,
}

impl TraceSheet {
    /// Returns the time that the waterfall covers.
    fn axis_length(&self) -> u64 {
        let root = &self.rows[0];
        let length = self.rows.iter().map(|row| row.end() - root.span.start).max().unwrap_or(0);
        // A duplicate or a loss happens in the background, long after the response.
        let is_about_record = matches!(self.subject, Subject::CountedTwice | Subject::Missing);
        if is_about_record { length } else { length.min(MAX_AXIS_LENGTH * root.duration()) }.max(1)
    }

    /// Traces a request as far as it has come at the cursor. Returns `None` if it has not started by then.
    ///
    /// The sheet is about `preferred` if the request has that property, and otherwise about its worst one.
    fn new(
        (run, request): (usize, u32),
        preferred: Option<Subject>,
        experiment: &Experiment,
        design: &Design,
        log: &RequestLog,
    ) -> Option<Self> {
        let report = experiment.design()?;
        let trace = report.trace(request)?;
        let root = *trace.root();
        let mut candidates = preferred.into_iter().chain(Subject::FINDINGS);
        let finding = candidates.find(|subject| log.found(*subject).contains(&request));
        let subject =
            finding.unwrap_or(if root.ending.is_failure() { Subject::Failed } else { Subject::Slow });
        let mut similar = finding.map_or_else(|| subject.requests(experiment), |it| log.found(it).to_vec());
        let count = similar.len();
        // All duplicates in one window count for its first request.
        similar.dedup();
        similar.drain(..similar.len().saturating_sub(MAX_REQUESTS));

        let rows = waterfall::rows(&trace, experiment, design);
        let loss = log.loss_of(request);
        let bands = experiment.time_series().bands();
        let band = bands.iter().rfind(|band| band.from <= root.end && root.start < band.to);
        let bottleneck =
            band.and_then(|band| design.parts.iter().position(|part| part.label() == band.label));
        let case = Case { subject, rows: &rows, design, bottleneck, loss };
        let until = loss.map_or(root.end, |loss| loss.time);
        let since = root.start.saturating_sub(FAULT_AFTERMATH);
        let faults = experiment.faults().into_iter().zip(fault_descriptions(experiment));
        let faults = faults.filter(|(fault, _)| !fault.no_effect && fault.from <= until && since <= fault.to);
        let faults: Vec<String> = faults.map(|(_, description)| description).collect();
        let has_question = subject != Subject::Slow || question::about_delay(experiment, &faults).is_some();
        Some(Self {
            run,
            subject,
            count,
            similar,
            request_count: report.request_count(),
            lost_row: rows.iter().position(|row| case.is_lost(row)),
            reasons: explain::reasons(&case),
            faults,
            has_question,
            trace,
            rows,
        })
    }
}
