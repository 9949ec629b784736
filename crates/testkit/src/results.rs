//! Reads verdicts, metrics, log entries and client operations from an experiment.

use std::ops::Range;

use netsplit_checker::{Event, Outcome};
use netsplit_lab::present::report::Verdict;
use netsplit_lab::{Experiment, Grade};
use netsplit_sim::time::{Nanos, SECOND};

/// Returns the verdict on the promise with this id. Panics if the system does not declare it.
pub fn verdict(experiment: &Experiment, promise: &str) -> Verdict {
    let mut verdicts = experiment.report().verdicts.into_iter();
    verdicts.find(|verdict| verdict.promise == promise).unwrap_or_else(|| panic!("no promise `{promise}`"))
}

/// Asserts that no promise is graded "broken".
pub fn assert_no_broken_promise(experiment: &Experiment) {
    for verdict in experiment.report().verdicts {
        assert_ne!(verdict.verdict, Grade::Broken, "{verdict:?}");
    }
}

/// Returns the current value of one of the system's own metrics. Panics if there is no such metric.
pub fn metric(experiment: &Experiment, id: &str) -> f64 {
    experiment.report().metrics.system_series.get(id).copied().unwrap_or_else(|| panic!("no metric `{id}`"))
}

/// Like [`metric`], for a metric that counts something.
pub fn counter(experiment: &Experiment, id: &str) -> u64 {
    metric(experiment, id) as u64
}

/// Returns the number of the workload's operations that failed or timed out.
pub fn errors(experiment: &Experiment) -> u64 {
    let operations = experiment.report().metrics.operations;
    operations.failed + operations.timed_out
}

/// Returns the log's sentences about the results of the scenario's scripted operations, joined by semicolons.
pub fn scripted_answers(experiment: &Experiment) -> String {
    let rows = experiment.event_log().page(Some("answer"), 100, 0).rows;
    let sentences: Vec<String> = rows.into_iter().map(|row| row.sentence).collect();
    sentences.join("; ")
}

/// Returns the time in seconds and the sentence of a node's first log entry that contains `text`.
pub fn first_logged(experiment: &Experiment, node: &str, text: &str) -> Option<(f64, String)> {
    let mut entries = experiment.event_log().entries(0, usize::MAX).into_iter();
    let entry = entries.find(|entry| entry.node == node && entry.sentence.contains(text))?;
    Some((entry.time as f64 / 1e9, entry.sentence))
}

/// An operation of the workload that has completed.
pub struct Completed {
    /// The client's name.
    pub client: String,
    /// The time of the invocation.
    pub began: Nanos,
    /// The time of the completion.
    pub ended: Nanos,
    /// The result that the client saw.
    pub outcome: Outcome,
}

impl Completed {
    /// Whether the operation succeeded.
    pub fn is_ok(&self) -> bool {
        matches!(self.outcome, Outcome::Ok(_))
    }
}

/// Returns the operations that completed within a period, in order of completion.
pub fn completed(experiment: &Experiment, period: Range<Nanos>) -> Vec<Completed> {
    let history = experiment.instance().history();
    let records = history.records();
    let first = records.partition_point(|record| record.time < period.start);
    records[first..]
        .iter()
        .take_while(|record| record.time < period.end)
        .filter(|record| history.is_workload(record))
        .filter_map(|record| match record.entry {
            Event::Complete { invoke, outcome } => Some(Completed {
                client: experiment.process_name(record.process),
                began: records[invoke].time,
                ended: record.time,
                outcome,
            }),
            Event::Invoke(_) => None,
        })
        .collect()
}

/// Returns the number of operations that succeeded within a period, given in seconds.
pub fn successes(experiment: &Experiment, seconds: Range<u64>) -> usize {
    successes_and_failures(experiment, seconds).0
}

/// Returns how many operations succeeded within a period, given in seconds, and how many did not.
pub fn successes_and_failures(experiment: &Experiment, seconds: Range<u64>) -> (usize, usize) {
    let operations = completed(experiment, seconds.start * SECOND..seconds.end * SECOND);
    let successes = operations.iter().filter(|operation| operation.is_ok()).count();
    (successes, operations.len() - successes)
}

/// Returns the outcomes of one client's operations, in order of completion.
pub fn outcomes_of(experiment: &Experiment, client: &str) -> Vec<Outcome> {
    let operations = completed(experiment, 0..Nanos::MAX).into_iter();
    operations.filter(|operation| operation.client == client).map(|operation| operation.outcome).collect()
}
