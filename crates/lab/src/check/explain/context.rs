//! Lays out the operations surrounding a violation for a diagram.
//!
//! A *witness* is a minimal set of operations that no valid order explains, and the *culprit* is the one
//! whose response completes the violation.
//!
//! The diagram has one lane per client and one bar per operation on the key. It also shows a linearization of
//! all operations except the culprit, and the key's value along that order. The operations of a witness can
//! be far apart, so only *spans* of time around them are shown, and the gaps between spans are collapsed.
//!
//! The fields of the public structs are JSON keys, so their names are fixed.

use netsplit_checker::Record;
use netsplit_checker::linear::{End, Op};
use netsplit_checker::model::Model;
use netsplit_checker::witness::{self, LinearizedOp};
use netsplit_sim::small;
use netsplit_sim::time::Nanos;
use serde::Serialize;
use serde_tuple::Serialize_tuple;

use crate::check::explain::registers::{KeyHistory, WITNESS_STEP_BUDGET};
use crate::check::grader::grader;
use crate::run::checker::{OnlineChecker, ViolationMark};
use crate::run::experiment::Experiment;
use crate::run::marks::Period;

// Limits on the time shown before and after each operation of the witness (ns).
const MIN_MARGIN: u64 = 2_000_000;
const MAX_MARGIN: u64 = 2_000_000_000;

/// The operations surrounding a violation, laid out for a diagram. All times are in ns.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct WitnessContext {
    /// The key's name. Empty if the object is not a register, as are `order` and `value_changes`.
    pub key: String,
    /// The names of the clients that have a bar, in lane order.
    pub clients: Vec<String>,
    /// The visible operations, sorted by start time.
    pub bars: Vec<OperationBar>,
    /// A valid order of the operations without the culprit.
    pub order: Vec<LinearizationPoint>,
    /// The changes to the key's value along that order.
    #[serde(rename = "held")]
    pub value_changes: Vec<ValueChange>,
    /// How many of the key's operations the order explains.
    #[serde(rename = "fits")]
    pub explained_counts: ExplainedCounts,
    /// The visible spans of time, in order.
    pub spans: Vec<VisibleSpan>,
}

/// The instant at which an operation takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize_tuple)]
pub struct LinearizationPoint {
    /// The operation's index in [`WitnessContext::bars`].
    pub bar: usize,
    pub time: Nanos,
}

/// A change of a key's value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple)]
pub struct ValueChange {
    pub time: Nanos,
    pub value: String,
}

/// The operations on a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize_tuple)]
pub struct ExplainedCounts {
    pub explained: usize,
    pub total: usize,
}

/// A span of time that a witness chart shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize_tuple)]
pub struct VisibleSpan {
    pub from: Nanos,
    pub to: Nanos,
    /// The number of operations in the gap that follows.
    pub hidden_after: usize,
}

/// One operation in a [`WitnessContext`], drawn from its invocation to its response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OperationBar {
    /// The client's index in [`WitnessContext::clients`].
    pub client: usize,
    /// The time of the invocation.
    pub from: Nanos,
    /// The time of the response, or `None` if there was none before the violation.
    pub to: Option<Nanos>,
    pub write: bool,
    /// The value that was read or written.
    pub label: String,
    /// The operation's position in the witness, counting from 1, or 0 if it is not part of the witness.
    pub number: usize,
    /// Whether this is the culprit, the operation that no valid order explains.
    #[serde(rename = "odd")]
    pub is_culprit: bool,
}

/// Lays out the operations surrounding a violation.
pub(crate) fn witness_context(
    experiment: &Experiment,
    checker: &OnlineChecker,
    mark: &ViolationMark,
) -> Option<WitnessContext> {
    let _names = experiment.use_names();
    let Some(violation) = checker.register_violation(mark) else {
        return Some(object_context(experiment, mark));
    };
    let records = experiment.instance().history().records();
    let key_history = KeyHistory::new(records, checker.registers(), violation)?;
    let ops = key_history.ops.list();
    // The witness's operations, as indices in `ops`.
    let witness_ops =
        key_history.witness().map_or_else(|| vec![key_history.culprit], |witness| witness.sources);
    let witness_periods: Vec<Period> =
        witness_ops.iter().map(|index| op_period(records, &ops[*index])).collect();
    let spans = visible_spans(&witness_periods, violation.time);

    let mut bars = Vec::new();
    let mut bar_of_op = vec![None; ops.len()];
    let mut client_nodes: Vec<u32> = Vec::new();
    let mut total_ops = 0;
    for (index, op) in ops.iter().enumerate() {
        // Skip operations that say nothing about the key: reads without a result, and anything that failed.
        if !op.is_relevant() || matches!(op.end, End::Failed(_)) {
            continue;
        }
        total_ops += 1;
        let period = op_period(records, op);
        let witness_position = witness_ops.iter().position(|witness_op| *witness_op == index);
        let is_in_span = spans.iter().any(|span| period.from <= span.to && period.to >= span.from);
        if witness_position.is_none() && !is_in_span {
            continue;
        }
        let client_node = experiment.recorder.process_owners.get(op.process as usize).copied().unwrap_or(0);
        if !client_nodes.contains(&client_node) {
            client_nodes.push(client_node);
        }
        bar_of_op[index] = Some(bars.len());
        let is_read_only = op.action.is_read_only();
        bars.push(OperationBar {
            // Replaced by the lane's index below, once all clients are known.
            client: client_node as usize,
            from: period.from,
            to: response_time(records, op),
            write: !is_read_only,
            label: key_history.label(op.action),
            number: witness_position.map_or(0, |position| position + 1),
            is_culprit: index == key_history.culprit,
        });
    }
    small::sort(&mut client_nodes);
    for bar in &mut bars {
        bar.client = client_nodes.iter().position(|node| *node as usize == bar.client).unwrap_or(0);
    }

    let linearization = witness::linearize_without(
        &key_history.ops,
        Model::Register,
        key_history.culprit,
        WITNESS_STEP_BUDGET,
    )
    .unwrap_or_default();
    let points = linearization_points(records, ops, &linearization, violation.time);
    let mut order = Vec::new();
    let mut value_changes = Vec::new();
    let mut value = None;
    for (step, point) in linearization.iter().zip(points) {
        if step.state != value {
            value = step.state;
            value_changes
                .push(ValueChange { time: point, value: key_history.format_value(value.unwrap_or(0)) });
        }
        if let Some(bar) = bar_of_op[step.op] {
            order.push(LinearizationPoint { bar, time: point });
        }
    }

    Some(WitnessContext {
        key: key_history.key().to_owned(),
        clients: client_nodes.iter().map(|node| experiment.node_name(*node)).collect(),
        bars,
        order,
        value_changes,
        // The linearization may include the culprit, which never counts as explained.
        explained_counts: ExplainedCounts {
            explained: linearization.len().min(total_ops - 1),
            total: total_ops,
        },
        spans: with_hidden_counts(records, ops, &spans),
    })
}

/// The context of a violation on an object other than a register. It contains only the witness itself.
fn object_context(experiment: &Experiment, mark: &ViolationMark) -> WitnessContext {
    let witness_ops = grader(experiment).finding(experiment, mark).operations;
    let mut clients: Vec<String> = Vec::new();
    let mut bars = Vec::new();
    for (index, op) in witness_ops.iter().enumerate() {
        let client = clients.iter().position(|client| *client == op.client).unwrap_or_else(|| {
            clients.push(op.client.clone());
            clients.len() - 1
        });
        bars.push(OperationBar {
            client,
            from: op.from,
            to: op.to,
            write: op.write,
            label: op.label.clone(),
            number: index + 1,
            is_culprit: op.is_culprit,
        });
    }
    let periods: Vec<Period> =
        witness_ops.iter().map(|op| Period { from: op.from, to: op.to.unwrap_or(op.from) }).collect();
    WitnessContext {
        clients,
        explained_counts: ExplainedCounts {
            explained: witness_ops.len().saturating_sub(1),
            total: witness_ops.len(),
        },
        spans: visible_spans(&periods, mark.time)
            .into_iter()
            .map(|span| VisibleSpan { from: span.from, to: span.to, hidden_after: 0 })
            .collect(),
        bars,
        ..WitnessContext::default()
    }
}

fn response_time(records: &[Record], op: &Op) -> Option<u64> {
    match op.end {
        End::Done(record) => Some(records[record as usize].time),
        End::Failed(_) | End::Unknown => None,
    }
}

/// The time from invocation to response. An operation without a response has length zero.
fn op_period(records: &[Record], op: &Op) -> Period {
    let from = records[op.begin as usize].time;
    Period { from, to: response_time(records, op).unwrap_or(from) }
}

/// Picks a time at which each step of a linearization takes effect: between the operation's invocation and
/// its response, and not before the previous step.
///
/// A forward pass computes the earliest possible times and a backward pass the latest. The result is their
/// midpoint.
fn linearization_points(
    records: &[Record],
    ops: &[Op],
    linearization: &[LinearizedOp],
    violation_time: u64,
) -> Vec<u64> {
    let mut points = Vec::new();
    let mut earliest = 0;
    for step in linearization {
        earliest = earliest.max(op_period(records, &ops[step.op]).from);
        points.push(earliest);
    }
    let mut latest = violation_time;
    for (point, step) in points.iter_mut().zip(linearization).rev() {
        latest = latest.min(response_time(records, &ops[step.op]).unwrap_or(latest));
        *point = u64::midpoint(*point, latest.max(*point));
    }
    points
}

/// Pads each operation with a margin, and merges the results if they are at most another margin apart.
/// `operations` must be sorted by start time.
fn visible_spans(operations: &[Period], violation_time: u64) -> Vec<Period> {
    let longest = operations.iter().map(|operation| operation.length()).max().unwrap_or(0);
    // Scaling the margin with the operations keeps the culprit in the same span as a nearby conflicting one.
    let margin = longest.saturating_mul(2).clamp(MIN_MARGIN, MAX_MARGIN);
    let mut spans: Vec<Period> = Vec::new();
    for operation in operations {
        let padded =
            Period { from: operation.from.saturating_sub(margin), to: operation.to.saturating_add(margin) };
        match spans.last_mut().filter(|last| padded.from <= last.to.saturating_add(margin)) {
            Some(last) => last.to = last.to.max(padded.to),
            None => spans.push(padded),
        }
    }
    // The diagram ends shortly after the violation.
    if let Some(last) = spans.last_mut() {
        last.to = last.to.clamp(violation_time, violation_time.saturating_add(margin / 2));
    }
    spans
}

/// Builds [`WitnessContext::spans`] by counting the operations that lie entirely in the gap after each span.
fn with_hidden_counts(records: &[Record], ops: &[Op], spans: &[Period]) -> Vec<VisibleSpan> {
    let with_count = |(index, span): (usize, &Period)| {
        let gap_end = spans.get(index + 1).map_or(span.to, |next| next.from);
        let is_hidden = |op: &&Op| {
            op.is_relevant()
                && op_period(records, op).from > span.to
                && response_time(records, op).is_some_and(|time| time < gap_end)
        };
        VisibleSpan { from: span.from, to: span.to, hidden_after: ops.iter().filter(is_hidden).count() }
    };
    spans.iter().enumerate().map(with_count).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: u64 = 1_000_000;

    #[test]
    fn gaps_are_collapsed_and_nearby_operations_share_a_span() {
        let ms = |from: u64, to: u64| Period { from: from * MS, to: to * MS };
        let operations = [ms(1000, 1100), ms(6000, 6050), ms(6300, 6400)];
        assert_eq!(visible_spans(&operations, 6400 * MS), [ms(800, 1300), ms(5800, 6500)]);
        assert_eq!(visible_spans(&[ms(5, 5)], 5 * MS), [ms(3, 6)]);
    }
}
