//! Hints about recording mistakes that commonly make a register look non-linearizable.

use netsplit_checker::model::Action;
use netsplit_checker::stream::{Finding, Kind, Violation};

use super::report::{Findings, INITIAL_VALUE_ID, violation_line};
use crate::hints::{Hint, extend_unique, lookalikes, shell_quote};
use crate::parse::{Value, parse_json};

/// Returns the hints for a history. If several violations prompt the same kind of hint, the earliest one is used.
pub(super) fn find_hints(findings: &Findings) -> Vec<Hint> {
    let mut hints = Hint::general(&findings.clients.time_order, findings.counts.observations);
    let mut violations: Vec<&Violation> = Vec::new();
    for key in &findings.keys {
        if let Finding::Violated(violation) = &key.finding {
            violations.push(violation);
        }
    }
    violations.sort_by_key(|violation| violation_line(violation));
    for violation in violations {
        let candidates = [
            type_mismatch(findings, violation),
            wrong_initial_value(findings, violation),
            failed_write_observed(violation),
            null_read(findings, violation),
        ];
        extend_unique(&mut hints, candidates.into_iter().flatten());
    }
    hints
}

/// Detects a value that was written with one type and observed with another, such as `5` and `"5"`.
fn type_mismatch(findings: &Findings, violation: &Violation) -> Option<Hint> {
    let (Action::Read(observed_id) | Action::Cas(observed_id, _)) = violation.last.action else {
        return None;
    };
    if findings.kind != Kind::Register || observed_id == INITIAL_VALUE_ID {
        return None;
    }
    let observed_text = violation.interner.text(observed_id);
    let observed = parse_json(observed_text).unwrap_or_else(|_| Value::number(observed_text.to_owned()));
    let occurs_in_history = |value: &Value| {
        let text = value.to_text();
        violation.interner.find(&text).is_some() || text == findings.initial
    };
    let lookalike = lookalikes(&observed).into_iter().find(occurs_in_history)?;
    Some(Hint::type_mismatch(violation_line(violation), &observed, &lookalike))
}

/// Detects a violation that would disappear if the register had a different initial value.
fn wrong_initial_value(findings: &Findings, violation: &Violation) -> Option<Hint> {
    let value = violation.interner.text(violation.hints.initial?);
    let line = violation_line(violation);
    let message = format!(
        "line {line} observed {value} before any write of that value, and the initial value is assumed to be {}. If the register started at {value}, pass --initial {}",
        findings.initial,
        shell_quote(value)
    );
    Some(Hint { id: "initial", line: Some(line), message })
}

/// Detects a violation that would disappear if a failed write had an unknown outcome instead.
fn failed_write_observed(violation: &Violation) -> Option<Hint> {
    let failure_line = violation.hints.failed?.end;
    Some(Hint::failed_write_observed(violation_line(violation), failure_line))
}

/// Detects a violation caused by reading null. Knossos, Jepsen's checker, treats such a read as having an unknown
/// result, so it accepts histories that this checker rejects.
fn null_read(findings: &Findings, violation: &Violation) -> Option<Hint> {
    let Action::Read(observed_id) = violation.last.action else { return None };
    let is_null_register_read =
        findings.kind == Kind::Register && findings.value_text(observed_id, &violation.interner) == "null";
    if !is_null_register_read {
        return None;
    }
    let line = violation_line(violation);
    let message = format!(
        "line {line} reads null, which netsplit treats as an empty register. Knossos treats it as an unknown result; if that is what you mean, record the read as \"info\" or omit its completion."
    );
    Some(Hint { id: "null_was_read", line: Some(line), message })
}
