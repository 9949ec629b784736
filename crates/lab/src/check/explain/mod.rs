//! Explains consistency violations with a *witness*: a minimal set of operations that no valid order can explain.

pub(crate) mod context;
pub(crate) mod objects;
pub(crate) mod registers;

use netsplit_checker::{Call, Event, Outcome};
use netsplit_protocols::parts::words;

use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::run::checker::finding::Finding;
use crate::run::checker::{OnlineChecker, ViolationMark};
use crate::run::experiment::Experiment;
use registers::register_finding;

pub use context::{OperationBar, WitnessContext};

/// The operation whose invocation is this record of the history, in a sentence.
pub(crate) fn describe_operation(x: &Experiment, invoke: usize) -> String {
    let records = x.instance().history().records();
    let Some(record) = records.get(invoke) else { return String::new() };
    let answer = records[invoke..].iter().find_map(|other| match &other.what {
        Event::Complete { invoke: of, outcome } if *of == invoke => Some((other.time, *outcome)),
        _ => None,
    });
    let ok = match answer {
        Some((time, Outcome::Ok(value))) => Some((time, value)),
        _ => None,
    };
    let Some(call) = x.instance().history().call(record) else { return String::new() };
    if let Call::Other(_) = call {
        return objects::describe_operation(x, invoke);
    }
    let (value, id) = match (call, ok) {
        (Call::Write { value, .. } | Call::Cas { new: value, .. }, Some(_)) => (Some(*value), "shown-write"),
        (Call::Write { value, .. } | Call::Cas { new: value, .. }, None) => {
            (Some(*value), "shown-write-open")
        }
        (Call::Read { .. } | Call::Work | Call::Other(_), ok) => {
            (ok.and_then(|(_, value)| value), "shown-read")
        }
    };
    let args = [
        ("client", x.process_name(record.process)),
        (
            "what",
            format!(
                "{} = {}",
                call.key().map_or_else(String::new, words::key),
                value.map_or_else(|| translate("value-none", &[]), words::value)
            ),
        ),
        ("from", format_time(record.time)),
        ("to", ok.map_or_else(String::new, |(time, _)| format_time(time))),
    ];
    translate(id, &args)
}

/// A violation, explained.
pub(crate) fn finding(x: &Experiment, judge: &OnlineChecker, of: &ViolationMark) -> Finding {
    x.caches.finding(of.record, || match (judge.register_violation(of), judge.objects()) {
        (Some(violation), _) => register_finding(x, judge.registers(), violation),
        (None, Some(others)) => others.finding(x, of),
        (None, None) => Finding::default(),
    })
}
