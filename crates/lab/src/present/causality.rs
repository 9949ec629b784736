//! Explains why an event happened by finding the events that it depends on.
//!
//! The *causal past* of an event follows Lamport's happens-before relation (Communications of the ACM 21(7),
//! 1978). An event depends on the earlier events at its node, and on its *cause*: the event that sent the
//! message, set the timer or started the work. The *causal chain* is the part of the past reached by
//! following causes only. Causes cross instances: a service's call causes an operation in a database. The events of a
//! nested instance have numbers from 10¹² on, so numbers give the order of events only within one instance.

use netsplit_checker::Event;
use netsplit_sim::small::{self, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::trace::{Kind, NO_EVENT};
use serde::Serialize;

use crate::catalog::ids::EventKind;
use crate::catalog::ids::StringId;
use crate::check::grade::Grade;
use crate::check::promises::check_one;
use crate::i18n::text::translate;
use crate::present::trace_window::TraceWindow;
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;
use crate::run::monitors::DURABLE;
use crate::run::recording::records::LogEvent;
use crate::run::time_travel::replay::Replay;
use crate::run::trace::{NO_NODE, TraceRecord};

/// The number of causes that [`causal_past`] follows for its chain.
pub const MAX_CHAIN_STEPS: usize = 12;
/// The default number of earlier events to search for a causal past.
pub const DEFAULT_LOOKBACK_EVENTS: u64 = 4_096;
/// The interpreter's work after which a chain ends early (µs).
const MAX_CHAIN_WORK: u64 = 500_000;
/// [`key_event`] ignores a decision or a failure that is older than this.
const RECENT: Nanos = 2_000_000_000;
const LOSS_CHECK_STEPS: u64 = 100_000;

/// One event in a causal chain.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CausalStep {
    /// The event number.
    pub event: u64,
    /// The time of the event.
    pub time: Nanos,
    /// The node's index, or [`NO_NODE`](crate::NO_NODE) for a fault and for an action that names no node.
    pub node: u32,
    /// The node's name. Empty if there is no node.
    pub name: String,
    /// The id of an [`EventKind`], such as "arrive" or "timer".
    pub kind: &'static str,
    /// The legend index of the message kind, if the event involves a message.
    pub message: Option<u8>,
    /// A description of the event, with the node as its implied subject.
    pub sentence: String,
    /// The number of the event that caused this one, or [`NO_EVENT`].
    pub cause: u64,
}

impl CausalStep {
    /// Returns whether two steps are the same apart from numbers, such as terms and log indices.
    pub fn is_repetition_of(&self, other: &Self) -> bool {
        let without_digits = |step: &Self| step.sentence.replace(|c: char| c.is_ascii_digit(), "");
        self.node == other.node
            && self.kind == other.kind
            && self.message == other.message
            && without_digits(self) == without_digits(other)
    }

    /// The `kind` field as an enum.
    pub fn event_kind(&self) -> Option<EventKind> {
        EventKind::from_id(self.kind)
    }
}

/// The causal past of an event, limited to a window of the trace.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CausalPast {
    /// The number of the event being explained.
    pub event: u64,
    /// The event and all events in the window that happen before it, in ascending order.
    pub events: Vec<u64>,
    /// The total number of events in the window, up to and including this one.
    pub of: usize,
    /// The causal chain, oldest first, plus the replies that the node collected earlier in the same round. It
    /// ends with the event itself.
    pub chain: Vec<CausalStep>,
    /// The cause of the chain's oldest step, or [`NO_EVENT`] if the chain is complete. Pass it to [`causal_chain`] to
    /// continue.
    pub older: u64,
}

/// Computes the causal past of `event` among the events from `from` on. Returns `None` if the run
/// has not reached `event`.
pub fn causal_past(experiment: &Experiment, event: u64, from: u64) -> Option<CausalPast> {
    let window = TraceWindow::replay(experiment, from.max(1), event);
    let record = *window.event(event)?;
    // Walk backward. An event is in the past if it caused an event that is, or precedes one at the same node.
    let mut nodes_in_past: Set<u32> = Set::new();
    let mut causes: Set<u64> = Set::new();
    causes.add(event);
    let mut events = Vec::new();
    let mut window_len = 0;
    let start = window.position(from.max(1)).or(window.position(event))?;
    for record in window.records[start..].iter().rev().filter(|record| is_event(record)) {
        window_len += 1;
        let is_cause = causes.remove(&record.event).is_some();
        let precedes_at_same_node = record.node != NO_NODE && nodes_in_past.contains(&record.node);
        if is_cause || precedes_at_same_node {
            events.push(record.event);
            nodes_in_past.add(record.node);
            if record.cause != NO_EVENT {
                causes.add(record.cause);
            }
        }
    }
    small::sort_by_key(&mut events, |event| *event);
    let mut chain = causal_chain(experiment, event, MAX_CHAIN_STEPS);
    let older = chain.first().map_or(NO_EVENT, |step| step.cause);
    add_earlier_replies(experiment, &window, &record, &mut chain);
    Some(CausalPast { event, events, of: window_len, chain, older })
}

/// Returns false for the record of a lost message, which is not an event of its own.
fn is_event(record: &TraceRecord) -> bool {
    record.kind != Kind::Lost
}

/// Follows causes back from `event` and returns up to `max_steps` steps, oldest first. Replays earlier parts
/// of the run as needed, and returns fewer steps if user-written code makes that slow.
pub fn causal_chain(experiment: &Experiment, event: u64, max_steps: usize) -> Vec<CausalStep> {
    let mut steps = Vec::new();
    let mut window = TraceWindow::default();
    let mut current = event;
    let mut work = 0;
    while current > 0 && steps.len() < max_steps {
        if window.event(current).is_none() {
            work += TraceWindow::work(experiment, current);
            if work > MAX_CHAIN_WORK && !steps.is_empty() {
                break;
            }
            window = TraceWindow::replay(experiment, current, current);
        }
        let Some(record) = window.event(current) else { break };
        steps.push(to_step(experiment, &window, record));
        current = record.cause;
    }
    steps.reverse();
    steps
}

/// Describes events, which must be in the order in which they happened. Returns nothing if user-written code makes the
/// replay slow.
pub fn describe_events(experiment: &Experiment, events: &[u64]) -> Vec<CausalStep> {
    let (Some(&first), Some(&last)) = (events.first(), events.last()) else { return Vec::new() };
    if TraceWindow::work(experiment, last) > MAX_CHAIN_WORK {
        return Vec::new();
    }
    let window = TraceWindow::replay(experiment, first, last);
    events.iter().filter_map(|event| Some(to_step(experiment, &window, window.event(*event)?))).collect()
}

/// An event that is worth explaining.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyEvent {
    pub event: u64,
    /// A sentence that says why.
    pub reason: String,
}

/// Finds the event up to the cursor that is most worth explaining. That is the
/// acknowledgment of a lost write, or else the latest violation. Failing that, it is a recent important decision or
/// failure, or else the latest response, and the sentence is empty.
pub fn key_event(experiment: &Experiment) -> Option<KeyEvent> {
    let (checks, now) = (experiment.checks(), experiment.events());
    let completions = || {
        experiment.instance().history().records().iter().filter_map(|record| match record.entry {
            Event::Complete { invoke, .. } if record.event <= now => Some((invoke, record.event)),
            _ => None,
        })
    };
    let lost_write = || {
        let loss = check_one(experiment, DURABLE, LOSS_CHECK_STEPS)
            .filter(|result| result.grade != Grade::Undecided)?;
        let (_, event) = completions().find(|(invoke, _)| loss.operations.first() == Some(invoke))?;
        Some(KeyEvent { event, reason: translate("why-lost-write", &[]) })
    };
    let latest = |marks: Vec<EventMark>| marks.iter().rposition(|mark| mark.event <= now);
    let anomaly = || {
        checks
            .finding(latest(checks.violations())?)
            .map(|it| KeyEvent { event: it.event, reason: it.sentence })
    };
    let invariant = || {
        checks
            .invariant_violation(latest(checks.invariant_violation_marks())?)
            .map(|it| KeyEvent { event: it.event, reason: it.sentence })
    };
    let notable = || {
        Some(KeyEvent {
            event: recent_notable_event(experiment).or_else(|| Some(completions().next_back()?.1))?,
            reason: String::new(),
        })
    };
    lost_write().or_else(anomaly).or_else(invariant).or_else(notable)
}

/// The event of the latest important decision, failure or answer to the user, if that is [`RECENT`].
fn recent_notable_event(experiment: &Experiment) -> Option<u64> {
    let since = experiment.now().saturating_sub(RECENT);
    let past = experiment.recorder.log.iter().take_while(|record| record.event <= experiment.events());
    let notable = past.filter(|it| {
        it.time > since
            && matches!(it.kind, LogEvent::Note(_, true) | LogEvent::Failed { .. } | LogEvent::Answered(..))
    });
    notable.last().map(|record| record.source)
}

/// Finds the last event that a node of any instance has at this time.
pub fn event_at(experiment: &Experiment, node: u32, time: Nanos) -> Option<u64> {
    let mut replay = Replay::before_time(experiment, time.max(1));
    if time > 0 {
        replay.run(experiment, time - 1, u64::MAX);
    }
    let mut records = Vec::new();
    replay.run_traced(experiment, u64::MAX, (time + 1).min(experiment.frontier()), &mut records, None);
    let is_wanted = |record: &&TraceRecord| (record.node, record.time) == (node, time) && is_event(record);
    records.iter().rfind(is_wanted).map(|record| record.event)
}

fn to_step(experiment: &Experiment, window: &TraceWindow, record: &TraceRecord) -> CausalStep {
    let _names = experiment.use_names();
    CausalStep {
        event: record.event,
        time: record.time,
        node: record.node,
        name: if record.node == NO_NODE { String::new() } else { experiment.node_name(record.node) },
        kind: record.kind.id(),
        // `sent` is 0 for an event without a message, but also for a message that was sent at time 0.
        message: (record.sent > 0 || record.kind == Kind::Arrive).then_some(record.label),
        sentence: window.sentence(experiment, record),
        cause: record.cause,
    }
}

/// Adds the other replies to the request that `target` answers, so that the chain of a deciding vote shows
/// the whole majority.
///
/// The request is the last step at the target's node before the chain leaves that node. A reply is any
/// earlier arrival at the node whose causes lead back to the request. The events along the way are added too.
fn add_earlier_replies(
    experiment: &Experiment,
    window: &TraceWindow,
    target: &TraceRecord,
    chain: &mut Vec<CausalStep>,
) {
    let on_target_node = |step: &&CausalStep| step.node == target.node;
    let mut earlier_local_steps = chain.iter().rev().skip_while(on_target_node).filter(on_target_node);
    let Some(request) = earlier_local_steps.next().map(|step| step.event) else { return };
    let start = window.position(request).map_or(0, |position| position + 1);
    let is_after_request = |event: u64| window.position(event).is_some_and(|position| position >= start);
    let mut reply_events: Set<u64> = Set::new();
    for record in window.records[start..].iter().filter(|record| is_event(record)) {
        let is_earlier_arrival =
            record.node == target.node && record.kind == Kind::Arrive && record.event != target.event;
        if !is_earlier_arrival {
            continue;
        }
        let (mut path, mut ancestor) = (vec![record.event], record.cause);
        while is_after_request(ancestor) && path.len() < MAX_CHAIN_STEPS {
            path.push(ancestor);
            ancestor = window.event(ancestor).map_or(NO_EVENT, |record| record.cause);
        }
        if ancestor == request {
            reply_events.extend(path.into_iter().map(|event| (event, ())));
        }
    }
    let in_chain = |event: u64| chain.iter().any(|step| step.event == event);
    let missing: Vec<u64> =
        reply_events.keys().copied().filter(|event| !in_chain(*event)).take(MAX_CHAIN_STEPS).collect();
    chain.extend(
        missing
            .into_iter()
            .filter_map(|event| window.event(event))
            .map(|record| to_step(experiment, window, record)),
    );
    // Events at the same time can depend on each other only within one instance.
    small::sort_by_key(chain, |step| step.event);
    small::sort_by_key(chain, |step| step.time);
}
