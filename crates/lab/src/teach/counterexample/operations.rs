//! Describes the client operations that prove a violation.

use netsplit_checker::{Call, Event, History, Outcome};
use netsplit_protocols::operations::Model;
use netsplit_protocols::parts::client::REPLIER_ARG;
use netsplit_protocols::parts::names;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::history::{Function, ObservationKind, Step};
use netsplit_sim::time::Nanos;
use netsplit_sim::trace::Kind;
use netsplit_sim::view::Arg;

use crate::check::explain::objects::describe_result;
use crate::i18n::labels::{self, value_list};
use crate::i18n::text::translate;
use crate::present::trace_window::TraceWindow;
use crate::run::checker::objects::function_of;
use crate::run::experiment::Experiment;
use crate::run::marks::Period;
use crate::run::timeline::entry::EntryKind;
use crate::run::trace::{NO_NODE, TraceRecord};
use crate::teach::counterexample::draft::{Draft, Topic, join_list, lead_of, phrase};

/// With more operations than this, only the last ones get a step.
pub(super) const MAX_OPERATION_STEPS: usize = 6;

/// An operation from the history.
pub(super) struct Operation {
    /// The index of its invocation in the history.
    pub invoke: usize,
    pub call: Call,
    pub client: String,
    /// The time of the invocation.
    pub from: Nanos,
    /// `None` unless the operation succeeded.
    pub response: Option<Response>,
    failure: Option<Failure>,
}

/// The end of an [`Operation`] that did not succeed.
#[derive(Clone, Copy)]
struct Failure {
    time: u64,
    /// Whether the operation certainly had no effect. Otherwise its outcome is unknown.
    is_definite: bool,
}

/// The successful completion of an [`Operation`].
#[derive(Clone, Copy)]
pub(super) struct Response {
    /// The index of the completion in the history.
    record: usize,
    pub event: u64,
    pub time: u64,
    pub value: Option<u64>,
}

impl Operation {
    /// Looks up the operation whose invocation has this index in the history.
    pub(super) fn new(experiment: &Experiment, invoke: usize) -> Option<Self> {
        let history = experiment.instance().history();
        let invocation = history.records().get(invoke)?;
        let mut operation = Self {
            invoke,
            call: history.call(invocation)?.clone(),
            client: experiment.process_name(invocation.process),
            from: invocation.time,
            response: None,
            failure: None,
        };
        for (index, record) in history.records().iter().enumerate().skip(invoke) {
            let Event::Complete { invoke: completed, outcome } = record.entry else { continue };
            match outcome {
                _ if completed != invoke => continue,
                Outcome::Ok(value) => {
                    operation.response =
                        Some(Response { record: index, event: record.event, time: record.time, value });
                }
                _ => {
                    operation.failure =
                        Some(Failure { time: record.time, is_definite: matches!(outcome, Outcome::Fail(_)) })
                }
            }
            break;
        }
        Some(operation)
    }

    /// The time of the response, or of the invocation if there is none.
    pub(super) fn end(&self) -> Nanos {
        self.response.map_or(self.from, |response| response.time)
    }

    /// The value that the operation wrote to a register or read from it. `None` if the key has no value.
    pub(super) fn value(&self) -> Option<u64> {
        match self.call {
            Call::Write { value, .. } | Call::Cas { new: value, .. } => {
                Some(value).filter(|value| *value != Call::DELETED)
            }
            _ => self.response?.value,
        }
    }

    /// Whether this is a compare-and-set that found another value, and so wrote nothing.
    pub(super) fn is_failed_cas(&self) -> bool {
        matches!(self.call, Call::Cas { .. })
            && self.response.is_some_and(|response| response.value == Some(0))
    }

    pub(super) fn is_transaction(&self) -> bool {
        matches!(&self.call, Call::Other(call) if function_of(call) == Function::Transact)
    }

    /// The key and the value of an operation on a register, as in "x = 7".
    pub(super) fn assignment(&self) -> String {
        format!("{} = {}", self.key_name(), format_value(self.value()))
    }

    fn key_name(&self) -> String {
        self.call.key().map_or_else(String::new, names::format_key)
    }

    /// The arguments `client`, `key` and `value` of a message about an operation on a register.
    pub(super) fn args(&self) -> Vec<(&'static str, String)> {
        vec![("client", self.client.clone()), ("key", self.key_name()), ("value", format_value(self.value()))]
    }

    /// Describes the operation as it is known at `violation_time`. `number` identifies a transaction.
    pub(super) fn to_draft(&self, experiment: &Experiment, number: usize, violation_time: Nanos) -> Draft {
        let history = experiment.instance().history();
        let response = self.response.filter(|response| response.time <= violation_time);
        let (reply, repliers) = response.and_then(|response| final_reply(experiment, response.event)).unzip();
        let mut servers: Vec<String> =
            repliers.into_iter().flatten().map(|node| experiment.node_name(node)).collect();
        // A client library that talks to several servers replies to its own client.
        servers.retain(|server| *server != self.client);
        let mut args = self.args();
        args.push(("server", if servers.is_empty() { phrase("system", &[]) } else { join_list(&servers) }));
        args.push(("count", servers.len().max(1).to_string()));
        args.push(("number", number.to_string()));

        let objects = experiment.instance().algorithm().operations;
        let (id, label) = match &self.call {
            _ if self.is_transaction() => {
                args.push(("what", describe_transaction(history, self.invoke, response)));
                ("transaction", phrase("transaction.label", &args))
            }
            Call::Other(call) => {
                let result =
                    response.and_then(|_| describe_result(history, self.invoke, "counterexample-does"));
                args.extend(result.clone().map(|result| ("what", result)));
                ("object", result.unwrap_or_else(|| labels::operation(function_of(call), call.key)))
            }
            Call::Read { key } if response.is_none() => ("read", labels::operation(Function::Read, *key)),
            register_call => {
                let id = match register_call {
                    Call::Read { .. } if self.value().is_none() => "read-none",
                    Call::Read { .. } => "read",
                    Call::Cas { old, .. } => {
                        args.push(("old", format_value(*old)));
                        if self.is_failed_cas() { "cas-failed" } else { "cas" }
                    }
                    _ if self.value().is_none() => "delete",
                    _ if objects.iter().any(|object| object.model == Model::Topic) => "publish",
                    _ => "write",
                };
                (id, phrase(&format!("{id}.label"), &args))
            }
        };
        args.push(("request", label.clone()));
        let failure = self.failure.filter(|failure| failure.time <= violation_time);
        let id = match (response, failure) {
            (Some(_), _) => id,
            (None, _) if id == "transaction" => "transaction-open",
            (None, Some(failure)) if failure.is_definite => "failed",
            (None, Some(_)) => "unanswered",
            (None, None) => "pending",
        };
        let sentence = phrase(id, &args);
        let label = if id == "object" { lead_of(&sentence).to_owned() } else { label };
        // If a fault begins while the reply is in flight, the server's part belongs before the fault.
        let overlaps_fault = |reply: &TraceRecord| {
            let mut faults = experiment.timeline.entries.iter().filter(|entry| match &entry.kind {
                EntryKind::Fault(fault) => fault.kind != FaultKind::Byzantine,
                EntryKind::OnLeader(_) => true,
                EntryKind::Action(_) => false,
            });
            faults.any(|fault| reply.sent < fault.at && fault.at <= reply.time)
        };
        let at = match reply.filter(overlaps_fault) {
            Some(reply) => reply.sent,
            None => response.map_or(self.from, |response| response.time),
        };
        let subjects = [self.client.clone()].into_iter().chain(servers).collect();
        let to = self.failure.map_or(self.end(), |failure| failure.time);
        let period = Period { from: self.from, to };
        Draft {
            period,
            invoke: Some(self.invoke),
            ..Draft::new(at, Topic::Operation, sentence, label, subjects)
        }
    }
}

/// Returns steps for the operations before the violation that have none yet, unless the workload generates
/// requests too. In a shrunk scenario, every scripted operation is necessary.
pub(super) fn other_scripted_steps(
    experiment: &Experiment,
    drafts: &[Draft],
    violation: &Draft,
) -> Vec<Draft> {
    let history = experiment.instance().history();
    let is_request = |index: &usize| {
        let record = &history.records()[*index];
        matches!(record.entry, Event::Invoke(_)) && history.is_workload(record) && record.time <= violation.at
    };
    let mut invokes: Vec<usize> = (0..history.records().len()).filter(is_request).collect();
    if invokes.len() > experiment.document().operations.len() {
        return Vec::new();
    }
    let described: Vec<usize> = drafts.iter().chain([violation]).filter_map(|draft| draft.invoke).collect();
    invokes.retain(|invoke| !described.contains(invoke));
    let room = MAX_OPERATION_STEPS.saturating_sub(described.len());
    // Next to a witness, only some of the other operations would be a distraction.
    if !described.is_empty() && invokes.len() > room {
        return Vec::new();
    }
    let latest = &invokes[invokes.len().saturating_sub(room)..];
    let operations = latest.iter().filter_map(|invoke| Operation::new(experiment, *invoke));
    let numbered = operations.zip(described.len() + 1..);
    numbered.map(|(operation, number)| operation.to_draft(experiment, number, violation.at)).collect()
}

fn format_value(value: Option<u64>) -> String {
    value.map_or_else(|| translate("value-none", &[]), names::format_value)
}

/// The arrival of the message that completed an operation during `event`, and the nodes whose replies the client
/// accepted. `None` if it was not a message.
fn final_reply(experiment: &Experiment, event: u64) -> Option<(TraceRecord, Vec<u32>)> {
    let window = TraceWindow::replay(experiment, event, event);
    let record = *window.event(event)?;
    let mut repliers = Vec::new();
    for observation in window.observations_of(event) {
        let ObservationKind::Note { text, .. } = &observation.kind else { continue };
        for arg in &text.args {
            if let (REPLIER_ARG, Arg::Node(node)) = arg {
                repliers.push(*node);
            }
        }
    }
    if repliers.is_empty() {
        repliers.push(record.peer);
    }
    (matches!(record.kind, Kind::Arrive | Kind::Served) && record.peer != NO_NODE)
        .then_some((record, repliers))
}

/// Lists a transaction's steps, as in "reads x = [1 2] and appends 3 to y".
fn describe_transaction(history: &History, invoke: usize, response: Option<Response>) -> String {
    let results = response.map_or(&[][..], |response| history.list(response.record));
    let mut reads = Step::decode_reads(results).into_iter();
    let describe = |step: Step| {
        // Appending 0 encodes a read.
        let (id, value) = match step.append {
            0 => {
                reads.next().map_or(("step-read-open", String::new()), |list| ("step-read", value_list(list)))
            }
            element => ("step-append", names::format_value(element)),
        };
        phrase(id, &[("key", names::format_key(step.key)), ("value", value)])
    };
    join_list(&Step::decode(history.list(invoke)).map(describe).collect::<Vec<_>>())
}
