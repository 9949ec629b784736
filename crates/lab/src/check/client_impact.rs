//! Measures a run from the clients' point of view: waiting times, the longest outage, and lost writes.
//!
//! An *outage* is a period in which clients wait unusually long and no request succeeds.
//!
//! The *cursor* is the run's current position. The fields of the public structs are JSON keys, so their names
//! are fixed: *asked* means sent, and *answered* means succeeded.

use netsplit_checker::{Call, CasResult, Cause, Event, Outcome};
use netsplit_sim::small;
use netsplit_sim::time::Nanos;
use serde::Serialize;

use crate::check::failures;
use crate::check::liveness::find_stalls;
use crate::check::models::ModelChecker;
use crate::i18n::numbers::format_decimal;
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::experiment::bookmark::default_opening_time;
use crate::run::experiment::statistics::OperationCounts;
use crate::run::marks::Period;
use crate::run::recording::stalls::long_wait_threshold;

/// A stall (a period in which requests are pending and none succeeds) that delays at least this many new
/// requests is an outage, no matter which clients sent them.
const MIN_DELAYED_REQUESTS: usize = 8;
/// The approximate limit on the length of [`ClientImpact::waits`].
const MAX_PLOTTED_WAITS: usize = 160;

/// How long one request waited.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct RequestWait {
    /// The time at which the client sent the request.
    pub at: Nanos,
    /// The time until the request ended, or until the cursor if it is still pending.
    #[serde(rename = "lasted")]
    pub duration: Nanos,
    #[serde(rename = "answered")]
    pub succeeded: bool,
}

impl RequestWait {
    fn end(self) -> u64 {
        self.at + self.duration
    }
}

/// The clients' experience during a period of the run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ClientImpact {
    /// A summary in one or two sentences.
    pub sentence: String,
    /// The start of the period.
    pub from: Nanos,
    /// The end of the period.
    pub to: Nanos,
    /// The number of requests in the whole run, excluding the warm-up and requests that have only just begun.
    #[serde(rename = "asked")]
    pub sent: u64,
    /// The number of those requests that succeeded.
    #[serde(rename = "answered")]
    pub succeeded: u64,
    /// The longest wait in the period.
    pub longest: Nanos,
    /// The number of acknowledged writes in the whole run.
    pub acknowledged: u64,
    /// The number of acknowledged writes that were lost, or `None` if that cannot be determined.
    pub lost: Option<u64>,
    /// The longest outage in the period.
    pub outage: Option<Period>,
    /// Whether that outage ended with a successful request, rather than with the end of the run or the
    /// workload.
    pub recovered: bool,
    /// The number of requests that were pending during the outage.
    #[serde(rename = "waited")]
    pub pending_in_outage: u64,
    /// The number of those requests that did not succeed.
    #[serde(rename = "refused")]
    pub failed_in_outage: u64,
    /// The requests to plot, in the order sent. They surround the outage, or cover the whole period if there
    /// is none. If there are too many, the longest waits are kept.
    pub waits: Vec<RequestWait>,
}

/// Formats a waiting time with low precision, such as "40 ms", "0.9 s" or "12 s".
pub fn format_wait(nanos: u64) -> String {
    match nanos {
        0..100_000_000 => format!("{} ms", format_decimal(nanos as f64 / 1e6, 0)),
        100_000_000..10_000_000_000 => format!("{} s", format_decimal(nanos as f64 / 1e9, 1)),
        _ => format!("{} s", format_decimal(nanos as f64 / 1e9, 0)),
    }
}

/// Measures the clients' experience from the end of the warm-up to the cursor. Call [`Experiment::record_calls`] before
/// the run starts.
pub fn impact_after_warm_up(experiment: &Experiment) -> ClientImpact {
    let document = experiment.document();
    client_impact(experiment, default_opening_time(document).max(document.workload.warm_up.0))
}

/// Measures the clients' experience between `from` and the cursor.
pub(crate) fn client_impact(experiment: &Experiment, from: Nanos) -> ClientImpact {
    let to = experiment.now();
    let requests = Requests::since(experiment, from);
    let long_wait = requests.long_wait_threshold();
    let mut waits = requests.waits;
    // Drop the pending requests that may yet be answered in the usual time.
    waits.retain(|wait| {
        let has_ended = wait.succeeded || wait.end() < to;
        has_ended || wait.duration > long_wait
    });

    // The totals cover the whole run, so that they agree with the verdict and the report.
    let acked_writes = Requests::since(experiment, 0).acked_writes;
    let lost_writes = if acked_writes > 0 { ModelChecker::new(experiment).lost_write_count() } else { None };
    let OperationCounts { ok: succeeded, failed, overdue } = experiment.operation_counts();
    let unanswered = failed + overdue;

    let outage = outages(experiment, from)
        .into_iter()
        .reduce(|longest, other| if other.length() > longest.length() { other } else { longest });
    let recovered = outage.is_some_and(|outage| is_answered_at(experiment, outage.to));
    let overlaps_outage = |wait: &&RequestWait| {
        outage.is_some_and(|outage| wait.at <= outage.to && wait.end() >= outage.from && wait.duration > 0)
    };

    let mut sentences = vec![match outage {
        Some(outage) => {
            let message_id = if recovered { "ending-outage" } else { "ending-outage-open" };
            translate(message_id, &[("time", format_wait(outage.length()))])
        }
        None => {
            let startup = failures::startup(experiment).filter(|startup| startup.last_failure_ns < from);
            let is_only_startup =
                unanswered > 0 && startup.is_some_and(|startup| startup.failed == unanswered);
            let message_id = if is_only_startup { "ending-served-after-startup" } else { "ending-served" };
            translate(message_id, &[("count", unanswered.to_string())])
        }
    }];
    // The second sentence counts the lost writes. If none are known, a consistency violation takes its place.
    let has_violation = || experiment.checks().violations().iter().any(|mark| mark.time >= from);
    if lost_writes.unwrap_or(0) == 0 && has_violation() {
        sentences.push(translate("ending-contradicted", &[]));
    } else {
        sentences.extend(lost_writes.map(|count| translate("ending-lost", &[("count", count.to_string())])));
    }

    let plotted_period = outage.map_or(Period { from, to }, |outage| {
        let margin = outage.length() / 3;
        Period { from: outage.from.saturating_sub(margin).max(from), to: (outage.to + margin).min(to) }
    });
    ClientImpact {
        sentence: sentences.join(" "),
        from,
        to,
        sent: succeeded + unanswered,
        succeeded,
        longest: waits.iter().map(|wait| wait.duration).max().unwrap_or(0),
        acknowledged: acked_writes,
        lost: lost_writes,
        outage: outage.map(|outage| Period { from: outage.from, to: outage.to }),
        recovered,
        pending_in_outage: waits.iter().filter(overlaps_outage).count() as u64,
        failed_in_outage: waits.iter().filter(overlaps_outage).filter(|wait| !wait.succeeded).count() as u64,
        waits: downsample(waits, plotted_period),
    }
}

/// The outages between `from` and the cursor.
pub(crate) fn outages(experiment: &Experiment, from: Nanos) -> Vec<Period> {
    let requests = Requests::since(experiment, from);
    let long_wait = requests.long_wait_threshold();
    let lulls = LullDetector::new(&requests, long_wait);
    let (stalls, _) = find_stalls(experiment);
    stalls
        .into_iter()
        .map(|stall| Period { from: stall.period.from.max(from), to: stall.period.to })
        .filter(|stall| stall.to > stall.from + long_wait && !lulls.is_lull(*stall))
        .collect()
}

/// Whether a request succeeded at exactly this time.
pub(crate) fn is_answered_at(experiment: &Experiment, time: Nanos) -> bool {
    let records = experiment.instance().history().records();
    let start = records.partition_point(|record| record.time < time);
    records[start..]
        .iter()
        .take_while(|record| record.time == time)
        .any(|record| record.succeeded() == Some(true))
}

/// The workload's requests in the order sent, except those that ended because their client crashed.
struct Requests {
    waits: Vec<RequestWait>,
    /// The node that sent each request in `waits`.
    clients: Vec<usize>,
    acked_writes: u64,
}

impl Requests {
    /// Collects the requests sent at or after `from`.
    fn since(experiment: &Experiment, from: Nanos) -> Self {
        let history = experiment.instance().history();
        let records = history.prefix(experiment.events());
        let now = experiment.now();
        // Indexed like `records`, with an entry at each invocation that counts.
        let mut waits: Vec<Option<RequestWait>> = vec![None; records.len()];
        let mut acked_writes = 0;
        for (index, record) in records.iter().enumerate() {
            match &record.entry {
                Event::Invoke(_) if record.time >= from && history.is_workload(record) => {
                    waits[index] =
                        Some(RequestWait { at: record.time, duration: now - record.time, succeeded: false });
                }
                Event::Invoke(_) => {}
                Event::Complete { invoke, outcome } => {
                    let Some(wait) = &mut waits[*invoke] else { continue };
                    wait.duration = record.time - wait.at;
                    match outcome {
                        Outcome::Fail(Cause::ClientCrash) | Outcome::Unknown(Cause::ClientCrash) => {
                            waits[*invoke] = None;
                        }
                        Outcome::Ok(result) => {
                            wait.succeeded = true;
                            let has_written = match history.call(record) {
                                Some(Call::Write { .. }) => true,
                                // A compare-and-set returns 0 if the comparison failed.
                                Some(Call::Cas { .. }) => CasResult::decode(*result) == CasResult::Swapped,
                                _ => false,
                            };
                            if has_written {
                                acked_writes += 1;
                            }
                        }
                        _ => {}
                    }
                }
            }
        }
        let invocations = records.iter().zip(&waits).filter(|(_, wait)| wait.is_some());
        let owners = &experiment.recorder.process_owners;
        let clients = invocations.map(|(record, _)| owners[record.process as usize] as usize).collect();
        Self { waits: waits.into_iter().flatten().collect(), clients, acked_writes }
    }

    /// The latency above which a wait is unusually long.
    fn long_wait_threshold(&self) -> Nanos {
        let mut latencies: Vec<u64> =
            self.waits.iter().filter(|wait| wait.succeeded).map(|wait| wait.duration).collect();
        small::sort_by_key(&mut latencies, |latency| *latency);
        long_wait_threshold(latencies.get(latencies.len() / 2).copied().unwrap_or(0))
    }
}

/// Tells outages from *lulls*. In a lull, some client is stuck, but no request succeeds only because the
/// healthy clients happen to send none.
struct LullDetector {
    /// For each node, the time from its first request to its last successful response.
    active_periods: Vec<Period>,
    /// The requests that did not succeed or took unusually long, in the order sent, each with its client.
    delayed: Vec<(RequestWait, usize)>,
    longest_delay: u64,
}

impl LullDetector {
    fn new(requests: &Requests, long_wait: u64) -> Self {
        let node_count = requests.clients.iter().max().map_or(0, |last| last + 1);
        // Each period starts out inverted, so that `min` and `max` below replace both ends.
        let mut active_periods = vec![Period { from: u64::MAX, to: 0 }; node_count];
        let mut delayed = Vec::new();
        let mut longest_delay = 0;
        for (wait, client) in requests.waits.iter().zip(&requests.clients) {
            let active = &mut active_periods[*client];
            active.from = active.from.min(wait.at);
            if wait.succeeded {
                active.to = active.to.max(wait.end());
            }
            if !wait.succeeded || wait.duration > long_wait {
                delayed.push((*wait, *client));
                longest_delay = longest_delay.max(wait.duration);
            }
        }
        Self { active_periods, delayed, longest_delay }
    }

    /// A stall is a lull if it delayed few new requests, and some client that was active both before and
    /// after it was not delayed at all.
    fn is_lull(&self, stall: Period) -> bool {
        let delayed_before = |time: u64| self.delayed.partition_point(|(wait, _)| wait.at < time);
        let mut is_unaffected: Vec<bool> = self
            .active_periods
            .iter()
            .map(|active| active.from <= stall.from && active.to >= stall.to)
            .collect();
        // A request that began more than `longest_delay` before the stall cannot overlap it.
        let first_candidate = delayed_before(stall.from.saturating_sub(self.longest_delay));
        for (wait, client) in &self.delayed[first_candidate..delayed_before(stall.to)] {
            let overlaps_stall = wait.end() >= stall.from;
            if overlaps_stall {
                is_unaffected[*client] = false;
            }
        }
        let newly_delayed = delayed_before(stall.to) - delayed_before(stall.from);
        newly_delayed < MIN_DELAYED_REQUESTS && is_unaffected.contains(&true)
    }
}

/// Divides `period` into about [`MAX_PLOTTED_WAITS`] buckets, and keeps the longest wait that began in each.
fn downsample(waits: Vec<RequestWait>, period: Period) -> Vec<RequestWait> {
    let bucket_width = period.length() / MAX_PLOTTED_WAITS as u64 + 1;
    let mut sampled: Vec<RequestWait> = Vec::new();
    for wait in waits.into_iter().filter(|wait| (period.from..=period.to).contains(&wait.at)) {
        match sampled.last_mut().filter(|last| last.at / bucket_width == wait.at / bucket_width) {
            Some(last) if wait.duration > last.duration => *last = wait,
            Some(_) => {}
            None => sampled.push(wait),
        }
    }
    sampled
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waits_are_formatted_with_low_precision() {
        let formatted = [7, 100, 918, 9_940, 12_480].map(|ms| format_wait(ms * 1_000_000));
        assert_eq!(formatted, ["7 ms", "0.1 s", "0.9 s", "9.9 s", "12 s"]);
    }

    #[test]
    fn downsampling_keeps_the_longest_waits() {
        let wait = |at: u64| RequestWait { at, duration: at % 97, succeeded: true };
        let sampled = downsample((0..10_000).map(wait).collect(), Period { from: 0, to: 9_999 });
        let count = sampled.len();
        assert!(count <= MAX_PLOTTED_WAITS + 1 && count > MAX_PLOTTED_WAITS / 2, "{count}");
        assert!(sampled.iter().map(|wait| wait.duration).sum::<u64>() > 80 * count as u64);
        assert_eq!(downsample((0..9).map(wait).collect(), Period { from: 0, to: 8_000_000_000 }).len(), 1);
    }
}
