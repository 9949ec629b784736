//! Finds the first event at which two runs differ.
//!
//! Runs of the same system are compared by their trace hashes. A hash also covers the contents of messages,
//! so for different systems it would differ almost immediately. Those runs are compared event by event
//! instead.

use netsplit_sim::time::Nanos;
use serde::Serialize;

use crate::batch::compare::Comparison;
use crate::i18n::numbers::{format_duration, format_time};
use crate::i18n::text::translate;
use crate::present::trace_window::TraceWindow;
use crate::run::experiment::Experiment;
use crate::run::numbering::message_label;
use crate::run::time_travel::replay::Replay;
use crate::run::trace::{NO_NODE, TraceRecord};

/// The number of events to replay at a time in an event-by-event comparison.
const BATCH_SIZE: u64 = 4_096;

/// The first event at which two runs differ.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Divergence {
    /// The event's number, which is the same in both runs.
    pub event: u64,
    /// The earlier of the event's times in the two runs.
    pub time: Nanos,
    /// A description of the event in the first run. Empty if that run ended before it. If only the event's time
    /// differs, the later run's description includes the delay.
    pub a: String,
    /// The same for the second run.
    pub b: String,
    /// Whether the runs have the same sequence of events, and differ only in the contents of messages.
    pub contents: bool,
}

impl Comparison<'_> {
    /// The first event at which the runs differ, or `None` if they are identical as far as they were
    /// simulated.
    pub fn divergence(&self) -> Option<Divergence> {
        let Self { a, b, .. } = *self;
        let (event, only_contents_differ) = if a.scenario.has_same_system(&b.scenario) {
            (first_different_hash(a, b)?, false)
        } else if let Some(event) = first_different_event(a, b) {
            (event, false)
        } else if a.scenario.system.algorithm == b.scenario.system.algorithm {
            // The events match, but different parameters may still change what the messages contain.
            (first_different_hash(a, b)?, true)
        } else {
            return None;
        };
        let (a_time, mut a_description) = describe_event(a, event);
        let (b_time, mut b_description) = describe_event(b, event);
        if let Some((a_time, b_time)) = a_time.zip(b_time)
            && a_time != b_time
            && a_description == b_description
        {
            let later = if a_time > b_time { &mut a_description } else { &mut b_description };
            let args = [("event", later.clone()), ("delay", format_duration(a_time.abs_diff(b_time)))];
            *later = translate("compare-event-later", &args);
        }
        let time = a_time.into_iter().chain(b_time).min().unwrap_or(a.now().min(b.now()));
        Some(Divergence { event, time, a: a_description, b: b_description, contents: only_contents_differ })
    }
}

/// An event's time and description, or `(None, "")` if the run does not have the event.
fn describe_event(experiment: &Experiment, event: u64) -> (Option<u64>, String) {
    let _names = experiment.use_names();
    let window = TraceWindow::replay(experiment, event, event);
    let Some(record) = window.event(event) else { return (None, String::new()) };
    let has_node = record.node != NO_NODE;
    let subject = if has_node { experiment.node_name(record.node) } else { String::new() };
    let sentence = window.sentence(experiment, record);
    (Some(record.time), format!("{subject} {sentence}").trim_start().to_owned())
}

/// Finds the first event after which the trace hashes differ. The hash is cumulative, so binary search works.
fn first_different_hash(a: &Experiment, b: &Experiment) -> Option<u64> {
    let state_after = |experiment: &Experiment, event: u64| {
        let mut replay = Replay::before_event(experiment, event + 1);
        replay.run_to_event(experiment, event, experiment.frontier());
        (replay.simulation.events(), replay.simulation.trace_hash())
    };
    let differs_after = |event: u64| state_after(a, event) != state_after(b, event);
    let last_event = a.time_travel.frontier.events.max(b.time_travel.frontier.events);
    if !differs_after(last_event) {
        return None;
    }
    if differs_after(0) {
        return Some(1);
    }
    let mut last_equal = 0;
    let mut first_different = last_event;
    while first_different - last_equal > 1 {
        let middle = last_equal.midpoint(first_different);
        if differs_after(middle) { first_different = middle } else { last_equal = middle }
    }
    Some(first_different)
}

/// Finds the first event that differs in its time, kind, nodes or type of message.
fn first_different_event(a: &Experiment, b: &Experiment) -> Option<u64> {
    // Compares names, because two systems can number their nodes and messages differently.
    let comparison_key = |experiment: &Experiment, record: &TraceRecord| {
        let message = if record.sent > 0 { message_label(experiment, record.label) } else { String::new() };
        let node = experiment.node_name(record.node);
        let peer = experiment.node_name(record.peer);
        (record.event, record.time, record.kind as u8, node, peer, message)
    };
    let mut a_replay = Replay::before_event(a, 0);
    let mut b_replay = Replay::before_event(b, 0);
    let mut batch_end = 0;
    loop {
        batch_end += BATCH_SIZE;
        let mut a_records = Vec::new();
        let mut b_records = Vec::new();
        a_replay.run_traced(a, batch_end, a.frontier(), &mut a_records, None);
        b_replay.run_traced(b, batch_end, b.frontier(), &mut b_records, None);
        // A divergence has the number of an event of the main instance.
        a_records.retain(|record| !record.is_nested());
        b_records.retain(|record| !record.is_nested());
        for (a_record, b_record) in a_records.iter().zip(&b_records) {
            if comparison_key(a, a_record) != comparison_key(b, b_record) {
                return Some(a_record.event);
            }
        }
        // If one run has ended, the other run's next event is the first difference.
        let common_len = a_records.len().min(b_records.len());
        if let Some(extra) = a_records.get(common_len).or(b_records.get(common_len)) {
            return Some(extra.event);
        }
        if common_len == 0 {
            return None;
        }
    }
}

/// Describes a divergence in one sentence.
pub fn describe_divergence(divergence: &Divergence) -> String {
    let args = [
        ("event", divergence.event.to_string()),
        ("time", format_time(divergence.time)),
        ("a", divergence.a.clone()),
        ("b", divergence.b.clone()),
    ];
    translate(if divergence.contents { "compare-contents" } else { "compare-diverges" }, &args)
}
