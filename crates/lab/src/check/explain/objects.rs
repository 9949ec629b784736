//! Operations on objects and what is odd about them, in sentences.

use netsplit_checker::{Asked, Call, Event, History, Outcome};
use netsplit_protocols::operations::{Model, Object};
use netsplit_protocols::parts::words;
use netsplit_sim::history::{Function, Step};

use crate::catalog::ids::StringId;
use crate::i18n::labels::{self, MAX_LIST_ELEMENTS, value_list};
use crate::i18n::numbers::{format_count, format_time};
use crate::i18n::text::translate;
use crate::run::checker::ViolationMark;
use crate::run::checker::finding::FindingKind;
use crate::run::checker::finding::{Finding, WitnessOperation};
use crate::run::checker::objects::{Counterexample, ObjectCheckers, function_of};
use crate::run::experiment::Experiment;

/// The steps of a transaction: "x [1 2], y + 3".
fn steps(history: &History, invoke: usize, end: Option<usize>) -> String {
    let mut seen = end.map(|end| Step::seen(history.list(end))).unwrap_or_default().into_iter();
    let step = |step: Step| match step.append {
        0 => format!("{} {}", words::key(step.key), seen.next().map_or_else(|| "?".to_owned(), value_list)),
        element => format!("{} + {}", words::key(step.key), words::value(element)),
    };
    Step::of(history.list(invoke)).map(step).collect::<Vec<String>>().join(", ")
}

/// What a search found: the first documents, and from how many of the shards, where some are missing.
fn found(answer: &[u64]) -> (String, String) {
    let (head, documents) = answer.split_at(answer.len().min(2));
    let mut named: Vec<String> = documents.iter().take(MAX_LIST_ELEMENTS).map(u64::to_string).collect();
    if documents.len() > MAX_LIST_ELEMENTS {
        named.push("…".to_owned());
    }
    let part = if let [some, all] = head { (some < all).then(|| format!("{some}/{all}")) } else { None };
    (named.join(" "), part.unwrap_or_default())
}

/// What an operation did, as its client was answered: the record that ended it, and the answer.
fn did(history: &History, invoke: usize, asked: &Asked, end: usize, answer: Option<u64>) -> String {
    let what = function_of(asked);
    let (documents, part) =
        if what == Function::Search { found(history.list(end)) } else { Default::default() };
    let value = match what {
        Function::Search => documents,
        Function::Poll => value_list(history.list(end)),
        Function::Balances => {
            let all = history.list(end).chunks_exact(2);
            all.map(|pair| format!("{} = {}", words::key(pair[0]), pair[1] as i64))
                .collect::<Vec<_>>()
                .join(", ")
        }
        Function::Transact => steps(history, invoke, Some(end)),
        Function::Dequeue | Function::Read => answer.map(words::value).unwrap_or_default(),
        // People count from one.
        Function::Erase => (asked.value + 1).to_string(),
        _ => words::value(asked.value),
    };
    let none = match (what, answer) {
        (Function::Dequeue, None) => "-none",
        (Function::Search, _) if !part.is_empty() => "-part",
        (Function::Transfer | Function::Remove | Function::Erase, Some(0)) => "-none",
        _ => "",
    };
    let other = if what == Function::Search { part } else { words::key(asked.other) };
    let args = [("key", labels::operation_target(what, asked.key)), ("value", value), ("other", other)];
    translate(&format!("did-{}{none}", what.id()), &args)
}

/// An operation as a person sees it.
pub(super) fn witness_operation(x: &Experiment, invoke: usize, odd: bool) -> WitnessOperation {
    let history = x.instance().history();
    let record = &history.records()[invoke];
    let ended = history.records()[invoke..].iter().enumerate().find_map(|(at, other)| match &other.what {
        Event::Complete { invoke: of, outcome: Outcome::Ok(answer) } if *of == invoke => {
            Some((invoke + at, other.time, *answer))
        }
        _ => None,
    });
    let Some(Call::Other(asked)) = history.call(record) else {
        return WitnessOperation {
            client: x.process_name(record.process),
            from: record.time,
            to: None,
            write: false,
            words: String::new(),
            sentence: String::new(),
            odd,
        };
    };
    let words = match ended {
        Some((end, _, answer)) => did(history, invoke, asked, end, answer),
        None => labels::operation(function_of(asked), asked.key),
    };
    let to = ended.map(|(_, time, _)| time);
    let args = [
        ("client", x.process_name(record.process)),
        ("what", words.clone()),
        ("from", format_time(record.time)),
        ("to", to.map(format_time).unwrap_or_default()),
    ];
    WitnessOperation {
        client: x.process_name(record.process),
        from: record.time,
        to,
        write: function_of(asked).changes(),
        sentence: translate(if to.is_some() { "shown-object" } else { "shown-object-open" }, &args),
        words,
        odd,
    }
}

/// A violation, explained.
pub(super) fn object_finding(
    x: &Experiment,
    object: &Object,
    found: &ViolationMark,
    why: &Counterexample,
    all: usize,
) -> Finding {
    let operations: Vec<WitnessOperation> = why
        .operations
        .iter()
        .enumerate()
        .map(|(at, invoke)| witness_operation(x, *invoke, at == why.culprit))
        .collect();
    let odd = operations.get(why.culprit);
    let other = operations.iter().enumerate().find(|(at, op)| *at != why.culprit && op.to.is_some());
    let key = why
        .operations
        .get(why.culprit)
        .and_then(|invoke| x.instance().history().call(&x.instance().history().records()[*invoke]));
    let key = if let Some(Call::Other(asked)) = key {
        labels::operation_target(function_of(asked), asked.key)
    } else {
        String::new()
    };
    let kind = match object.model {
        _ if !why.kind.is_empty() => why.kind,
        Model::Lock => FindingKind::TwoHolders.id(),
        _ => FindingKind::NoOrder.id(),
    };
    let args = [
        ("client", odd.map_or_else(String::new, |op| op.client.clone())),
        ("what", odd.map_or_else(String::new, |op| op.words.clone())),
        ("newer", other.map_or_else(String::new, |(_, op)| op.client.clone())),
        ("time", format_time(found.time)),
        ("count", operations.len().to_string()),
        ("all", format_count(all as u64)),
        ("own", format_count(why.object_operations as u64)),
        ("key", key),
        ("beside", why.redundant.map_or_else(String::new, |at| (at + 1).to_string())),
    ];
    let proof = match operations.len() {
        0 | 1 => "finding-checked",
        _ if why.redundant.is_some() => "finding-beside",
        _ => "finding-proof",
    };
    let id = kind.replace('_', "-");
    let because = match why.reason.is_empty() {
        true => translate(&format!("finding-{id}-because"), &args),
        false => why.reason.clone(),
    };
    let sentence = if kind == FindingKind::NoOrder.id() {
        "finding-object-sentence".to_owned()
    } else {
        format!("finding-{id}-sentence")
    };
    Finding {
        event: found.event,
        time: found.time,
        kind,
        title: translate(&format!("finding-{id}"), &args),
        sentence: translate(&sentence, &args),
        order: (String::new(), String::new()),
        because,
        proof: translate(proof, &args),
        clash: None,
        shown: operations,
        links: why.dependencies.clone(),
    }
}

/// The operation that a record begins, in a sentence.
pub(crate) fn describe_operation(x: &Experiment, invoke: usize) -> String {
    witness_operation(x, invoke, false).sentence
}

impl ObjectCheckers {
    /// A violation, explained.
    pub(crate) fn finding(&self, x: &Experiment, found: &ViolationMark) -> Finding {
        let counterexample = self.counterexample(x.instance().history(), found);
        object_finding(x, self.object_of(found), found, &counterexample, self.answered_count(found.event))
    }

    /// The operations that show it: the records that begin them.
    pub(crate) fn witness(&self, x: &Experiment, found: &ViolationMark) -> Vec<usize> {
        self.counterexample(x.instance().history(), found).operations
    }
}
