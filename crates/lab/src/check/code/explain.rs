//! Puts the operations and violations of a workload into words.

use std::collections::BTreeSet;
use std::ops::Range;

use netsplit_protocols::systems::maelstrom::Testbed;
use netsplit_protocols::systems::maelstrom::workload::{Exchange, Json, Reply, Request, Response, Workload};

use super::strictness;
use crate::check::explain::registers::register_finding;
use crate::i18n::numbers::{format_count, format_time};
use crate::i18n::text::translate;
use crate::run::checker::code::violation::{Kind, Violation};
use crate::run::checker::code::{CodeChecker, Occurrences, Operation, Pace, checked};
use crate::run::checker::{Finding, ViolationMark, WitnessOperation};
use crate::run::code::testbed;
use crate::run::experiment::Experiment;

/// The most names or runs of values that a sentence lists.
const MAX_LISTED: usize = 6;

fn message_id(kind: Kind) -> String {
    format!("code-failure-{}", kind.id().replace('_', "-"))
}

pub(super) fn title(kind: Kind) -> String {
    translate(&message_id(kind), &[])
}

/// Joins names as in "n9, n10 and n11".
pub(super) fn join_names(names: &[String]) -> String {
    if names.len() > MAX_LISTED {
        let (listed, rest) = names.split_at(MAX_LISTED - 1);
        return translate(
            "code-names.more",
            &[("first", listed.join(", ")), ("count", rest.len().to_string())],
        );
    }
    match names {
        [] | [_] => names.concat(),
        [first @ .., last] => translate("code-names", &[("first", first.join(", ")), ("last", last.clone())]),
    }
}

/// Formats a set as in "[0–611, 613–700]".
fn format_set(runs: &[Range<u32>], foreign: Option<&Json>) -> String {
    let format_run = |run: &Range<u32>| match run.len() {
        1 => run.start.to_string(),
        _ => format!("{}–{}", run.start, run.end - 1),
    };
    let mut parts: Vec<String> = runs.iter().take(MAX_LISTED).map(format_run).collect();
    parts.extend(foreign.map(|element| element.excerpt().to_owned()));
    if runs.len() > MAX_LISTED || foreign.is_some() {
        parts.push("…".to_owned());
    }
    format!("[{}]", parts.join(", "))
}

/// The data of a reply, or its whole body if it is not an answer. Empty if there is neither.
fn format_result(exchange: &Exchange, workload: Workload) -> String {
    match &exchange.response {
        Response::Ok(Reply::Set { values, foreign }) => format_set(values, foreign.as_ref()),
        Response::Ok(Reply::Json(body)) | Response::Error { body, .. } | Response::Malformed { body, .. } => {
            body.excerpt().to_owned()
        }
        _ => exchange
            .result(workload)
            .map_or_else(String::new, |result| Json::new(&result).excerpt().to_owned()),
    }
}

/// The arguments of the messages about an operation, as it was known at event number `event`.
fn operation_args(
    experiment: &Experiment,
    workload: Workload,
    operation: &Operation,
    event: u64,
) -> Vec<(&'static str, String)> {
    let exchange = operation.end.as_ref().filter(|(end, _)| end.event <= event).map(|(_, exchange)| exchange);
    let outcome = match exchange.map(|exchange| &exchange.response) {
        None | Some(Response::Timeout) => "silent",
        Some(Response::Ok(Reply::Done)) => "acknowledged",
        Some(Response::Ok(Reply::NoMatch)) => "unmatched",
        Some(_) => "returned",
    };
    let mut args = vec![
        ("client", experiment.node_name(operation.client)),
        ("node", experiment.node_name(operation.server)),
        ("type", operation.request.message_type(workload).to_owned()),
        ("request", operation.request.body(workload).to_string()),
        ("result", exchange.map_or_else(String::new, |exchange| format_result(exchange, workload))),
        ("from", format_time(operation.start.time)),
        ("time", format_time(operation.last_moment().time)),
    ];
    args.push(("operation", translate(&format!("code-exchange.{outcome}"), &args)));
    args
}

fn witness_operation(
    experiment: &Experiment,
    workload: Workload,
    operation: &Operation,
    event: u64,
) -> WitnessOperation {
    let detail = match (&operation.request, operation.reply()) {
        (Request::AddValue(value), _) => format!(" {value}"),
        (Request::AddDelta(number) | Request::Send { msg: number, .. }, _) => format!(" {number}"),
        (_, Some(Reply::Number(number))) => format!(" → {number}"),
        _ => String::new(),
    };
    let replied = |(end, exchange): &(_, std::sync::Arc<Exchange>)| {
        (exchange.response != Response::Timeout).then_some(*end)
    };
    let server = experiment.node_name(operation.server);
    let to = operation.end.as_ref().and_then(replied).filter(|end| end.event <= event).map(|end| end.time);
    let is_instant = to.is_none_or(|to| format_time(to) == format_time(operation.start.time));
    let message = if is_instant { "code-exchange" } else { "code-exchange.lasting" };
    WitnessOperation {
        client: experiment.node_name(operation.client),
        from: operation.start.time,
        to,
        write: operation.request.may_write(),
        label: format!("{server}: {}{detail}", operation.request.message_type(workload)),
        sentence: translate(message, &operation_args(experiment, workload, operation, event)),
        is_culprit: false,
    }
}

/// Describes the operation whose invocation has this index in the history, as it is known at the cursor.
pub(crate) fn describe_operation(experiment: &Experiment, invoke: usize) -> Option<WitnessOperation> {
    let checker = checked(experiment, Pace::Live)?;
    let operation = &checker.operations[checker.operation_at(invoke)?];
    Some(witness_operation(experiment, checker.workload, operation, experiment.events()))
}

/// Like [`describe_operation`], for a list that shows the time beside the sentence.
pub(crate) fn describe_step(experiment: &Experiment, invoke: usize) -> Option<WitnessOperation> {
    let described = describe_operation(experiment, invoke)?;
    let checker = checked(experiment, Pace::Live)?;
    let operation = &checker.operations[checker.operation_at(invoke)?];
    let args = operation_args(experiment, checker.workload, operation, experiment.events());
    let (_, sentence) = args.into_iter().find(|(name, _)| *name == "operation")?;
    Some(WitnessOperation { sentence, ..described })
}

/// The names of the nodes that gave a wrong answer.
pub(super) fn node_names(
    experiment: &Experiment,
    checker: &CodeChecker,
    violation: &Violation,
) -> Vec<String> {
    let culprit = checker.operations[violation.culprit].server;
    let servers: BTreeSet<u32> = violation.servers.iter().copied().chain([culprit]).collect();
    servers.into_iter().map(|server| experiment.node_name(server)).collect()
}

pub(super) fn explain(experiment: &Experiment, checker: &CodeChecker, found: &Occurrences) -> Finding {
    let Occurrences { first: violation, moment, .. } = found;
    let CodeChecker { workload, operations, .. } = checker;
    let other = violation.witness.iter().find(|index| **index != violation.culprit);
    let other = &operations[*other.unwrap_or(&violation.culprit)];
    let nodes = node_names(experiment, checker, violation);
    let checked_count = operations.partition_point(|operation| operation.start.event <= moment.event);
    let mut args = violation.args.clone();
    args.extend(operation_args(experiment, *workload, &operations[violation.culprit], moment.event));
    args.extend([
        ("other", experiment.node_name(other.server)),
        ("then", format_time(other.last_moment().time)),
        ("nodes", join_names(&nodes)),
        ("count", nodes.len().to_string()),
        ("all", format_count(checked_count as u64)),
    ]);
    let show = |index: &usize| WitnessOperation {
        is_culprit: *index == violation.culprit,
        ..witness_operation(experiment, *workload, &operations[*index], moment.event)
    };
    let attribute = |name: &str| translate(&format!("{}.{name}", message_id(violation.kind)), &args);
    let sentence = attribute(violation.case);
    let reasons = [Some(attribute("because")), strictness::of_violation(checker, violation)];
    Finding {
        event: moment.event,
        time: moment.time,
        kind: violation.kind.id(),
        title: title(violation.kind),
        sentence,
        operations: violation.witness.iter().map(show).collect(),
        links: violation.links.clone(),
        reason: reasons.into_iter().flatten().collect::<Vec<_>>().join(" "),
        proof: translate("code-operations-checked", &args),
        ..Finding::default()
    }
}

/// Describes the loop of errors up to the cursor, if there is one.
pub(crate) fn error_loop(experiment: &Experiment) -> Option<String> {
    let journal = testbed(experiment)?.journal();
    let error_loop = journal.error_loop()?;
    let args = [
        ("errors", format_count(error_loop.count)),
        ("messages", format_count(journal.server_messages())),
        ("time", format_time(error_loop.time)),
        ("node", experiment.node_name(error_loop.node.0)),
        ("peer", experiment.node_name(error_loop.peer.0)),
        ("body", Json::new(&error_loop.packet.body()).excerpt().to_owned()),
    ];
    Some(translate("code-error-loop", &args))
}

/// Explains one of the online checker's violations.
pub(crate) fn finding(experiment: &Experiment, mark: &ViolationMark) -> Option<Finding> {
    let online = experiment.instance().checker();
    if let Some(violation) = online.register_violation(mark) {
        let mut finding = experiment
            .caches
            .finding(mark.record, || register_finding(experiment, online.registers(), violation));
        let members = Testbed::of(experiment.simulation.as_ref())?.members();
        for operation in &mut finding.operations {
            let client = experiment.node_names.iter().position(|name| *name == operation.client)?;
            let server = experiment.node_name(members[client].client()?.server().0);
            let args = [("operation", operation.sentence.clone()), ("node", server)];
            operation.sentence = translate("code-exchange.server", &args);
        }
        return Some(finding);
    }
    let checker = checked(experiment, Pace::Live)?;
    Some(explain(experiment, &checker, checker.found.get(mark.object_index?)?))
}
