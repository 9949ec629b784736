//! Says when a failure comes from a rule that is stricter than Maelstrom's, so that Maelstrom may accept the run.
//!
//! The rules are compared with `src/maelstrom/workload` in jepsen-io/maelstrom. `docs/maelstrom/differences.md` lists them.

use netsplit_checker::transactions::{self, Anomaly, Order};
use netsplit_protocols::systems::maelstrom::workload::{Reply, Request, Response, Workload};

use crate::i18n::text::translate;
use crate::run::checker::code::violation::{Kind, Violation};
use crate::run::checker::code::{CodeChecker, Operation};

fn note(rule: &str) -> String {
    translate(&format!("code-stricter.{rule}"), &[])
}

/// Explains why Maelstrom may not report this violation, if it may not.
pub(super) fn of_violation(checker: &CodeChecker, violation: &Violation) -> Option<String> {
    let is_anomaly = |kind| {
        let id = Anomaly { order: Order::Data, kind }.id();
        checker.workload == Workload::TxnRwRegister && violation.args.contains(&("name", id))
    };
    let rule = match violation.kind {
        Kind::CommittedOffset => "committed-offset",
        Kind::LostRecord => "lost-record",
        Kind::UnexpectedValue => "unexpected-value",
        Kind::LostValue if !is_missing_everywhere(checker, violation) => "lost-value",
        Kind::MalformedReply => malformed_rule(checker, &checker.operations[violation.culprit])?,
        Kind::Anomaly if violation.assumes_write_order => "write-order",
        Kind::Anomaly if is_anomaly(transactions::Kind::GarbageRead) => "unexpected-value",
        Kind::Anomaly if is_anomaly(transactions::Kind::G0) => "write-cycle",
        _ => return None,
    };
    Some(note(rule))
}

/// The same for the operation with which a history stops being linearizable.
pub(super) fn of_register_operation(operation: &Operation) -> Option<String> {
    (operation.reply() == Some(&Reply::NoMatch)).then(|| note("no-match"))
}

fn is_missing_everywhere(checker: &CodeChecker, violation: &Violation) -> bool {
    let culprit = checker.operations[violation.culprit].server;
    let mut reads = checker.operations.iter().filter(|read| read.is_final && read.reply().is_some());
    reads.all(|read| read.server == culprit || violation.servers.contains(&read.server))
}

fn malformed_rule(checker: &CodeChecker, culprit: &Operation) -> Option<&'static str> {
    let Response::Malformed { problem, .. } = &culprit.end.as_ref()?.1.response else { return None };
    let holds_any_value =
        matches!(culprit.request, Request::Read { .. }) || checker.workload == Workload::TxnRwRegister;
    if holds_any_value && problem.id == "code-reply-shape" {
        return Some("any-value");
    }
    // Maelstrom fails a run only if no request of some type succeeds.
    let message_type = |operation: &Operation| operation.request.message_type(checker.workload);
    let mut answered = checker.operations.iter().filter(|operation| operation.reply().is_some());
    answered.any(|operation| message_type(operation) == message_type(culprit)).then_some("malformed")
}
