//! Explains consistency violations with a *witness*: a minimal set of operations that no valid order can
//! explain.
//!
//! The operation whose response completes the violation is the *culprit*. `registers` explains violations on
//! key-value registers, `objects` on everything else (queues, locks, transactions), and `context` lays out
//! the surrounding operations for a diagram.

pub(crate) mod context;
pub(crate) mod objects;
pub(crate) mod registers;

use netsplit_checker::{Call, CasResult, Event, Outcome};
use netsplit_protocols::parts::names;

use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::run::checker::ViolationMark;
use crate::run::checker::finding::Finding;
use crate::run::experiment::Experiment;
use registers::register_finding;

pub use context::{
    ExplainedCounts, LinearizationPoint, OperationBar, ValueChange, VisibleSpan, WitnessContext,
};

/// Describes an operation in a sentence. `invoke` is the index of its invocation in the history.
pub(super) fn describe_operation(experiment: &Experiment, invoke: usize) -> String {
    let _names = experiment.use_names();
    let history = experiment.instance().history();
    let Some(record) = history.records().get(invoke) else { return String::new() };
    let Some(call) = history.call(record) else { return String::new() };
    let completion = history.records()[invoke..].iter().find_map(|later| match &later.entry {
        Event::Complete { invoke: completed, outcome } if *completed == invoke => {
            Some((later.time, *outcome))
        }
        _ => None,
    });
    let (answered_at, returned_value) = match completion {
        Some((time, Outcome::Ok(value))) => (Some(time), value),
        _ => (None, None),
    };
    // `shown-write-open` describes a write that has no successful response.
    let (value, message_id) = match call {
        Call::Write { value: Call::DELETED, .. } => {
            (None, if answered_at.is_some() { "shown-delete" } else { "shown-delete-open" })
        }
        // A compare-and-set returns 0 if its comparison failed.
        Call::Cas { old, .. } if CasResult::decode(returned_value) == CasResult::Mismatch => {
            (*old, "shown-mismatch")
        }
        Call::Write { value, .. } | Call::Cas { new: value, .. } => {
            (Some(*value), if answered_at.is_some() { "shown-write" } else { "shown-write-open" })
        }
        Call::Read { .. } | Call::Work if answered_at.is_none() => (None, "shown-request-open"),
        Call::Read { .. } | Call::Work => (returned_value, "shown-read"),
        Call::Other(_) => return objects::describe_operation(experiment, invoke),
    };
    let key = call.key().map_or_else(String::new, names::format_key);
    let value = value.map_or_else(|| translate("value-none", &[]), names::format_value);
    let args = [
        ("client", experiment.process_name(record.process)),
        ("what", format!("{key} = {value}")),
        ("key", key),
        ("value", value),
        ("from", format_time(record.time)),
        ("to", answered_at.map_or_else(String::new, format_time)),
    ];
    translate(message_id, &args)
}

/// Explains a violation. The result is cached, because finding a witness takes a search.
pub(super) fn finding(experiment: &Experiment, mark: &ViolationMark) -> Finding {
    let _names = experiment.use_names();
    let checker = experiment.instance().checker();
    experiment.caches.finding(mark.record, || match (checker.register_violation(mark), checker.objects()) {
        (Some(violation), _) => register_finding(experiment, checker.registers(), violation),
        (None, Some(object_checkers)) => object_checkers.finding(experiment, mark),
        (None, None) => Finding::default(),
    })
}
