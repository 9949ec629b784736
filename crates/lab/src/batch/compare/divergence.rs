//! Finds the first event at which two runs differ.

use netsplit_sim::trace::Record;
use serde::Serialize;

use crate::batch::compare::Comparison;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::trace_window::TraceWindow;
use crate::run::experiment::Experiment;
use crate::run::time_travel::replay::Replay;

/// Events that are compared at once, where two runs are compared event by event.
const SLICE: u64 = 4_096;

/// The first event at which two runs differ.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Divergence {
    /// Its number, in both.
    pub event: u64,
    /// When it happened in the earlier one (ns).
    pub time: u64,
    /// What happened in the first run; nothing where it ended before.
    pub a: String,
    /// What happened in the second run.
    pub b: String,
    /// All events are the same in both, and from this one on messages say something else.
    pub contents: bool,
}

impl Comparison<'_> {
    /// The first event at which they differ, as far as both have been simulated; nothing where they are the same so far.
    #[must_use]
    pub fn divergence(&self) -> Option<Divergence> {
        let (a, b) = (self.a, self.b);
        let same_system = a.scenario.system == b.scenario.system;
        let events = if same_system { by_hash(a, b) } else { by_events(a, b) };
        let same_algorithm = a.scenario.system.algorithm == b.scenario.system.algorithm;
        let contents = events.is_none() && same_algorithm;
        let event = events.or_else(|| if contents { by_hash(a, b) } else { None })?;
        let at = |x: &Experiment| -> (Option<u64>, String) {
            let window = TraceWindow::replay(x, event, event);
            let Some(record) = window.event(event) else { return (None, String::new()) };
            let subject = if record.node == u32::MAX { String::new() } else { x.node_name(record.node) };
            let sentence = window.sentence(x, record);
            (Some(record.time), format!("{subject} {sentence}").trim_start().to_owned())
        };
        let ((a_time, a), (b_time, b)) = (at(a), at(b));
        let time = a_time.into_iter().chain(b_time).min().unwrap_or(self.a.now().min(self.b.now()));
        Some(Divergence { event, time, a, b, contents })
    }
}

/// Where two runs of the same algorithm differ: the hash of everything so far, by halving.
fn by_hash(a: &Experiment, b: &Experiment) -> Option<u64> {
    let hash = |x: &Experiment, event: u64| {
        let mut replay = Replay::before_event(x, event + 1);
        replay.run_to_event(x, event, x.frontier());
        (replay.simulation.events(), replay.simulation.trace_hash())
    };
    let differs = |event: u64| hash(a, event) != hash(b, event);
    let last = a.time_travel.frontier.events.max(b.time_travel.frontier.events);
    if !differs(last) {
        return None;
    }
    let (mut same, mut other) = (0, last);
    if differs(0) {
        return Some(1);
    }
    while other - same > 1 {
        let middle = same.midpoint(other);
        if differs(middle) { other = middle } else { same = middle }
    }
    Some(other)
}

/// Where two runs of different systems differ: the first event that is another, by time, kind, place and message.
fn by_events(a: &Experiment, b: &Experiment) -> Option<u64> {
    let key = |x: &Experiment, record: &Record| {
        let message = if record.sent > 0 { TraceWindow::message_label(x, record) } else { String::new() };
        (
            record.event,
            record.time,
            record.kind as u8,
            x.node_name(record.node),
            x.node_name(record.peer),
            message,
        )
    };
    let mut sides = [a, b].map(|x| (x, Replay::before_event(x, 0), Vec::new()));
    let mut event = 0;
    loop {
        event += SLICE;
        for (x, replay, records) in &mut sides {
            replay.run_traced(x, event, x.frontier(), records, None);
        }
        let [(_, _, left), (_, _, right)] = &sides;
        let pairs = left.iter().zip(right);
        if let Some((one, _)) = pairs.into_iter().find(|(one, other)| key(a, one) != key(b, other)) {
            return Some(one.event);
        }
        if left.len() != right.len() {
            let both = left.len().min(right.len());
            return left.get(both).or(right.get(both)).map(|record| record.event);
        }
        if left.is_empty() {
            return None;
        }
        sides.iter_mut().for_each(|(_, _, records)| records.clear());
    }
}

/// A divergence in one sentence.
#[must_use]
pub fn describe_divergence(divergence: &Divergence) -> String {
    let args = [
        ("event", divergence.event.to_string()),
        ("time", format_time(divergence.time)),
        ("a", divergence.a.clone()),
        ("b", divergence.b.clone()),
    ];
    translate(if divergence.contents { "compare-contents" } else { "compare-diverges" }, &args)
}
