//! Hints about properties of a history that keep the checker from finding anomalies.

use netsplit_checker::transactions::{MicroOp, Outcome, Report as Findings};

use super::collector::History;
use crate::hints::{Hint, shell_quote};

pub(super) fn find_hints(history: &History, findings: &Findings) -> Vec<Hint> {
    let candidates = [
        Hint::time_goes_back(&history.clients.time_order),
        no_committed_reads(history),
        no_invocations(history),
        unwritten_values(history, findings),
        ambiguous_values(history, findings),
    ];
    candidates.into_iter().flatten().collect()
}

/// Detects a history in which no committed transaction read anything.
pub(super) fn no_committed_reads(history: &History) -> Option<Hint> {
    let transactions = &history.transactions;
    let has_committed_read = (0..transactions.len() as u32).any(|id| {
        transactions.info(id).outcome == Outcome::Committed
            && transactions.steps(id).any(|step| matches!(step, MicroOp::Read(..)))
    });
    (!has_committed_read).then(Hint::nothing_observed)
}

/// Detects committed transactions without start times, whose process order and real-time order cannot be checked.
fn no_invocations(history: &History) -> Option<Hint> {
    let message = "some committed transactions have no invoke event with a process ID, so their process order and real-time order are unknown. A model such as --consistency serializable needs neither.";
    let applies = history.counts.ok_with_start < history.counts.ok;
    applies.then(|| Hint { id: "no_invocations", line: None, message: message.to_owned() })
}

/// Detects reads of register values that no transaction wrote. The initial value is probably wrong.
fn unwritten_values(history: &History, findings: &Findings) -> Option<Hint> {
    let (reader, key, value) = findings.unwritten.first?;
    let value = history.symbols.text(value);
    let message = format!(
        "some reads returned values that were never written, so they reveal nothing about the order of transactions ({} found; the first saw {value} in {}). If that is the initial value, pass --initial {}",
        findings.unwritten.count,
        history.symbols.display(key),
        shell_quote(&value)
    );
    let completion_line = history.transactions.info(reader).end;
    Some(Hint { id: "initial", line: completion_line, message })
}

/// Detects reads of register values that have more than one possible writer, so that they imply no dependency.
fn ambiguous_values(history: &History, findings: &Findings) -> Option<Hint> {
    let (reader, key, value) = findings.ambiguous.first?;
    let message = format!(
        "some reads returned values with more than one possible writer, so they reveal nothing about the order of transactions ({} found; the first saw {} in {}). Give every write a unique value that also differs from the initial value.",
        findings.ambiguous.count,
        history.symbols.text(value),
        history.symbols.display(key)
    );
    let completion_line = history.transactions.info(reader).end;
    Some(Hint { id: "written_twice", line: completion_line, message })
}
