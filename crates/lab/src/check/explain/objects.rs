//! Describes operations and violations on objects other than registers, such as queues, locks and
//! transactions.
//!
//! The *culprit* is the operation whose response completes a violation. The public types have fixed field
//! names: in a `WitnessOperation`, `odd` marks the culprit and `words` is a short label, and `Finding::operations`
//! lists the operations.

use netsplit_checker::{Call, Event, History, Outcome};
use netsplit_protocols::operations::{Model, Object};
use netsplit_protocols::parts::names;
use netsplit_sim::history::{Conditional, Function, Step};

use crate::catalog::ids::StringId;
use crate::i18n::labels::{self, MAX_LIST_ELEMENTS, value_list};
use crate::i18n::numbers::{format_count, format_time};
use crate::i18n::text::translate;
use crate::run::checker::finding::{Finding, FindingKind, WitnessOperation};
use crate::run::checker::objects::{Counterexample, ObjectCheckers, function_of};
use crate::run::checker::{ConflictingOrders, ViolationMark};
use crate::run::experiment::Experiment;

impl ObjectCheckers {
    /// Explains a violation.
    pub(crate) fn finding(&self, experiment: &Experiment, mark: &ViolationMark) -> Finding {
        let counterexample = self.counterexample(experiment.instance().history(), mark);
        object_finding(
            experiment,
            self.object_of(mark),
            mark,
            &counterexample,
            self.answered_count(mark.event),
        )
    }

    /// The operations that demonstrate a violation, as the indices of their invocations in the history.
    pub(crate) fn witness(&self, experiment: &Experiment, mark: &ViolationMark) -> Vec<usize> {
        self.counterexample(experiment.instance().history(), mark).operations
    }
}

/// Describes an operation in a sentence. `invoke` is the index of its invocation in the history.
pub(crate) fn describe_operation(experiment: &Experiment, invoke: usize) -> String {
    witness_operation(experiment, invoke).sentence
}

/// The successful completion of an operation.
#[derive(Clone, Copy)]
struct Response {
    /// The index of the completion in the history.
    record: usize,
    time: u64,
    value: Option<u64>,
}

fn find_response(history: &History, invoke: usize) -> Option<Response> {
    history.records()[invoke..].iter().enumerate().find_map(|(offset, later)| match &later.entry {
        Event::Complete { invoke: completed, outcome: Outcome::Ok(value) } if *completed == invoke => {
            Some(Response { record: invoke + offset, time: later.time, value: *value })
        }
        _ => None,
    })
}

/// Formats a transaction's steps. "x [1 2], y + 3" read the list `x` and appended 3 to the list `y`.
fn format_transaction(history: &History, invoke: usize, response: Response) -> String {
    let mut reads = Step::decode_reads(history.list(response.record)).into_iter();
    let format_step = |step: Step| {
        let key = names::format_key(step.key);
        // Appending 0 encodes a read.
        match step.append {
            0 => format!("{key} {}", reads.next().map_or_else(|| "?".to_owned(), value_list)),
            element => format!("{key} + {}", names::format_value(element)),
        }
    };
    Step::decode(history.list(invoke)).map(format_step).collect::<Vec<String>>().join(", ")
}

/// The response to a search, formatted.
#[derive(Default)]
struct SearchResult {
    /// The ids of the first few documents.
    documents: String,
    /// "2/3" if only two of three shards responded. Empty if all did.
    partial_shards: String,
}

impl SearchResult {
    /// Decodes `[shards that responded, total shards, document ids…]`.
    fn new(response: &[u64]) -> Self {
        let (header, documents) = response.split_at(response.len().min(2));
        let mut ids: Vec<String> = documents.iter().take(MAX_LIST_ELEMENTS).map(u64::to_string).collect();
        if documents.len() > MAX_LIST_ELEMENTS {
            ids.push("…".to_owned());
        }
        let partial_shards = match header {
            [responded, total] if responded < total => format!("{responded}/{total}"),
            _ => String::new(),
        };
        Self { documents: ids.join(" "), partial_shards }
    }
}

/// Describes an operation and its result with the message `PREFIX-FUNCTION`, such as `did-acquire`. Returns
/// `None` if the operation did not succeed, or is one on a register.
pub(crate) fn describe_result(history: &History, invoke: usize, prefix: &str) -> Option<String> {
    let Call::Other(call) = history.call(&history.records()[invoke])? else { return None };
    let response = find_response(history, invoke)?;
    let function = function_of(call);
    let search = match function {
        Function::Search => SearchResult::new(history.list(response.record)),
        _ => SearchResult::default(),
    };
    let value = match function {
        Function::Search => search.documents,
        Function::Poll => value_list(history.list(response.record)),
        Function::Balances => {
            // The list alternates between accounts and their signed balances.
            let pairs = history.list(response.record).as_chunks::<2>().0.iter();
            pairs
                .map(|pair| format!("{} = {}", names::format_key(pair[0]), pair[1] as i64))
                .collect::<Vec<_>>()
                .join(", ")
        }
        Function::Transact => format_transaction(history, invoke, response),
        Function::Dequeue | Function::Read => response.value.map(names::format_value).unwrap_or_default(),
        // Positions are displayed counting from 1.
        Function::Erase => (call.value + 1).to_string(),
        _ => names::format_value(call.value),
    };
    // `-none` selects the message for an operation that had no effect, and `-part` for a partial search
    // result.
    let id_suffix = match (function, response.value) {
        (Function::Dequeue, None)
        | (Function::Transfer | Function::Remove | Function::Erase, Conditional::DECLINED) => "-none",
        (Function::Search, _) if !search.partial_shards.is_empty() => "-part",
        _ => "",
    };
    // The message's second argument: the shards that responded to a search, or else the call's second key.
    let other =
        if function == Function::Search { search.partial_shards } else { names::format_key(call.second_key) };
    let args = [
        ("key", labels::operation_target(function, names::format_key(call.key))),
        ("value", value),
        ("other", other),
    ];
    Some(translate(&format!("{prefix}-{}{id_suffix}", function.id()), &args))
}

/// Describes an operation for display, without marking it as the culprit.
fn witness_operation(experiment: &Experiment, invoke: usize) -> WitnessOperation {
    let history = experiment.instance().history();
    let record = &history.records()[invoke];
    let undescribed = WitnessOperation {
        client: experiment.process_name(record.process),
        from: record.time,
        to: None,
        write: false,
        label: String::new(),
        sentence: String::new(),
        is_culprit: false,
    };
    let Some(Call::Other(call)) = history.call(record) else { return undescribed };
    let summary = describe_result(history, invoke, "did")
        .unwrap_or_else(|| labels::operation(function_of(call), call.key));
    let to = find_response(history, invoke).map(|response| response.time);
    let args = [
        ("client", undescribed.client.clone()),
        ("what", summary.clone()),
        ("from", format_time(record.time)),
        ("to", to.map(format_time).unwrap_or_default()),
    ];
    WitnessOperation {
        to,
        write: function_of(call).may_write(),
        sentence: translate(if to.is_some() { "shown-object" } else { "shown-object-open" }, &args),
        label: summary,
        ..undescribed
    }
}

/// Puts a counterexample into words. `checked_count` is the number of operations checked on all objects.
fn object_finding(
    experiment: &Experiment,
    object: &Object,
    mark: &ViolationMark,
    counterexample: &Counterexample,
    checked_count: usize,
) -> Finding {
    let history = experiment.instance().history();
    let mut operations: Vec<WitnessOperation> =
        counterexample.operations.iter().map(|invoke| witness_operation(experiment, *invoke)).collect();
    if let Some(culprit) = operations.get_mut(counterexample.culprit) {
        culprit.is_culprit = true;
    }
    let culprit = operations.get(counterexample.culprit);
    let conflicting = operations.iter().find(|op| !op.is_culprit && op.to.is_some());
    let culprit_invoke = counterexample.operations.get(counterexample.culprit);
    let key = match culprit_invoke.and_then(|invoke| history.call(&history.records()[*invoke])) {
        Some(Call::Other(call)) => labels::operation_target(function_of(call), names::format_key(call.key)),
        _ => String::new(),
    };
    let args = [
        ("client", culprit.map_or_else(String::new, |op| op.client.clone())),
        ("what", culprit.map_or_else(String::new, |op| op.label.clone())),
        // The client of the conflicting operation.
        ("newer", conflicting.map_or_else(String::new, |op| op.client.clone())),
        ("time", format_time(mark.time)),
        ("count", operations.len().to_string()),
        // The numbers of operations checked in total, and on the culprit's key.
        ("all", format_count(checked_count as u64)),
        ("own", format_count(counterexample.object_operations as u64)),
        ("key", key),
        // The number of an operation that is shown only to make the proof easier to follow.
        ("beside", counterexample.redundant.map_or_else(String::new, |index| (index + 1).to_string())),
    ];

    let kind = if counterexample.kind.is_empty() {
        // The checker named no kind, so use the generic one for this object.
        if object.model == Model::Lock { FindingKind::TwoHolders.id() } else { FindingKind::NoOrder.id() }
    } else {
        counterexample.kind
    };
    let title_id = format!("finding-{}", kind.replace('_', "-"));
    let sentence_id = if kind == FindingKind::NoOrder.id() {
        "finding-object-sentence".to_owned()
    } else {
        format!("{title_id}-sentence")
    };
    let proof_id = match operations.len() {
        0 | 1 => "finding-checked",
        _ if counterexample.redundant.is_some() => "finding-beside",
        _ => "finding-proof",
    };
    let reason = if counterexample.reason.is_empty() {
        translate(&format!("{title_id}-because"), &args)
    } else {
        counterexample.reason.clone()
    };
    Finding {
        event: mark.event,
        time: mark.time,
        kind,
        title: translate(&title_id, &args),
        sentence: translate(&sentence_id, &args),
        order: ConflictingOrders { real_time: String::new(), by_value: String::new() },
        reason,
        proof: translate(proof_id, &args),
        conflicting: None,
        operations,
        links: counterexample.dependencies.clone(),
    }
}
