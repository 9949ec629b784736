//! Operations on objects and what is odd about them, in sentences.

use netsplit_checker::{Asked, Call, Event, History, Outcome};
use netsplit_protocols::operations::{Model, Object};
use netsplit_protocols::parts::words;
use netsplit_sim::history::{Function, Step};

use super::Why;
use crate::experiment::Experiment;
use crate::judge::Violated;
use crate::log;
use crate::text::{self, say};
use crate::why::{Finding, Shown};

/// Elements of a list that a sentence has: the last ones say what it was.
const ELEMENTS: usize = 8;

/// The function that a call asks for.
pub(super) fn function(asked: &Asked) -> Function {
    Function::ALL.get(usize::from(asked.function)).copied().unwrap_or(Function::Call)
}

/// What somebody types.
pub(super) fn letters(asked: &Asked) -> String {
    words::value(asked.value)
}

pub(super) fn list(elements: &[u64]) -> String {
    let last = &elements[elements.len().saturating_sub(ELEMENTS)..];
    let mut all: Vec<String> = last.iter().map(|element| words::value(*element)).collect();
    if last.len() < elements.len() {
        all.insert(0, "…".to_owned());
    }
    format!("[{}]", all.join(" "))
}

/// The steps of a transaction: "x [1 2], y + 3".
fn steps(history: &History, invoke: usize, end: Option<usize>) -> String {
    let mut seen = end.map(|end| Step::seen(history.list(end))).unwrap_or_default().into_iter();
    let step = |step: Step| match step.append {
        0 => format!("{} {}", words::key(step.key), seen.next().map_or_else(|| "?".to_owned(), list)),
        element => format!("{} + {}", words::key(step.key), words::value(element)),
    };
    Step::of(history.list(invoke)).map(step).collect::<Vec<String>>().join(", ")
}

/// What a search found: the first documents, and from how many of the shards, where some are missing.
fn found(answer: &[u64]) -> (String, String) {
    let (head, documents) = answer.split_at(answer.len().min(2));
    let mut named: Vec<String> = documents.iter().take(ELEMENTS).map(u64::to_string).collect();
    if documents.len() > ELEMENTS {
        named.push("…".to_owned());
    }
    let part = if let [some, all] = head { (some < all).then(|| format!("{some}/{all}")) } else { None };
    (named.join(" "), part.unwrap_or_default())
}

/// What an operation did, as its client was answered: the record that ended it, and the answer.
fn did(history: &History, invoke: usize, asked: &Asked, end: usize, answer: Option<u64>) -> String {
    let what = function(asked);
    let (documents, part) =
        if what == Function::Search { found(history.list(end)) } else { Default::default() };
    let value = match what {
        Function::Search => documents,
        Function::Poll => list(history.list(end)),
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
    let args = [("key", log::named(what, asked.key)), ("value", value), ("other", other)];
    say(&format!("did-{}{none}", what.id()), &args)
}

/// An operation as a person sees it.
pub(super) fn shown(x: &Experiment, invoke: usize, odd: bool) -> Shown {
    let history = x.history();
    let record = &history.records()[invoke];
    let ended = history.records()[invoke..].iter().enumerate().find_map(|(at, other)| match &other.what {
        Event::Complete { invoke: of, outcome: Outcome::Ok(answer) } if *of == invoke => {
            Some((invoke + at, other.time, *answer))
        }
        _ => None,
    });
    let Some(Call::Other(asked)) = history.call(record) else {
        return Shown {
            client: x.client(record.process),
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
        None => log::asked(function(asked), asked.key),
    };
    let to = ended.map(|(_, time, _)| time);
    let args = [
        ("client", x.client(record.process)),
        ("what", words.clone()),
        ("from", text::instant(record.time)),
        ("to", to.map(text::instant).unwrap_or_default()),
    ];
    Shown {
        client: x.client(record.process),
        from: record.time,
        to,
        write: function(asked).changes(),
        sentence: say(if to.is_some() { "shown-object" } else { "shown-object-open" }, &args),
        words,
        odd,
    }
}

/// A violation, explained.
pub(super) fn finding(x: &Experiment, object: &Object, found: &Violated, why: &Why, all: usize) -> Finding {
    let operations: Vec<Shown> =
        why.shown.iter().enumerate().map(|(at, invoke)| shown(x, *invoke, at == why.odd)).collect();
    let odd = operations.get(why.odd);
    let other = operations.iter().enumerate().find(|(at, op)| *at != why.odd && op.to.is_some());
    let key = why.shown.get(why.odd).and_then(|invoke| x.history().call(&x.history().records()[*invoke]));
    let key = if let Some(Call::Other(asked)) = key {
        log::named(function(asked), asked.key)
    } else {
        String::new()
    };
    let kind = match object.model {
        _ if !why.kind.is_empty() => why.kind,
        Model::Lock => "two_holders",
        _ => "no_order",
    };
    let args = [
        ("client", odd.map_or_else(String::new, |op| op.client.clone())),
        ("what", odd.map_or_else(String::new, |op| op.words.clone())),
        ("newer", other.map_or_else(String::new, |(_, op)| op.client.clone())),
        ("time", text::instant(found.time)),
        ("count", operations.len().to_string()),
        ("all", text::count(all as u64)),
        ("own", text::count(why.own as u64)),
        ("key", key),
        ("beside", why.beside.map_or_else(String::new, |at| (at + 1).to_string())),
    ];
    let proof = match operations.len() {
        0 | 1 => "finding-checked",
        _ if why.beside.is_some() => "finding-beside",
        _ => "finding-proof",
    };
    let id = kind.replace('_', "-");
    let because = match why.because.is_empty() {
        true => say(&format!("finding-{id}-because"), &args),
        false => why.because.clone(),
    };
    let sentence = if kind == "no_order" {
        "finding-object-sentence".to_owned()
    } else {
        format!("finding-{id}-sentence")
    };
    Finding {
        event: found.event,
        time: found.time,
        kind,
        title: say(&format!("finding-{id}"), &args),
        sentence: say(&sentence, &args),
        order: (String::new(), String::new()),
        because,
        proof: say(proof, &args),
        clash: None,
        shown: operations,
        links: why.links.clone(),
    }
}
