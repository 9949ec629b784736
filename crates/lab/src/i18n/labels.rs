//! What a system calls its own things. Its declarations have no words: those are in the Fluent file in its folder, by the
//! system's name, the kind of thing and its id (`raft-param-heartbeat`, with `.help` and `.unit`). What several systems have
//! alike is in a file of the parts, without a system's name (`param-service`).

use netsplit_protocols::parts::words;
use netsplit_protocols::registry::{self, Algorithm, Preset};
use netsplit_scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_sim::declare::{ActionKind, MessageKind, Param, Promise, Series};
use netsplit_sim::history::Function;

use crate::i18n::numbers::group_digits;
use crate::i18n::text::{self, lookup, translate};

/// Elements of a list that a sentence has: the last ones say what it was.
pub(crate) const MAX_LIST_ELEMENTS: usize = 8;

/// Letters and digits stay, in lower case; anything else is a hyphen.
fn slug(id: &str) -> String {
    id.chars().map(|c| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' }).collect()
}

/// The system's own message for a thing of its, or that for all systems; nothing where there is neither.
fn find(algorithm: &Algorithm, what: &str) -> Option<String> {
    let name = if algorithm.words.is_empty() { algorithm.id } else { algorithm.words };
    let own = format!("{}-{what}", slug(name));
    lookup(&own).or_else(|| lookup(what))
}

/// What the declaration says itself, or else its message.
fn said(literal: &str, algorithm: &Algorithm, what: &str) -> String {
    if literal.is_empty() { find(algorithm, what).unwrap_or_default() } else { literal.to_owned() }
}

/// A pattern's name.
#[must_use]
pub fn pattern(id: &str) -> String {
    translate(&format!("pattern-{}", slug(id)), &[])
}

/// A fault's name, by its kind.
#[must_use]
pub fn fault(kind: &str) -> String {
    lookup(&format!("fault-{}", slug(kind))).unwrap_or_else(|| kind.replace('_', " "))
}

/// What every system has alike, with its words: an amount of a fault (`of` is its kind), a setting of the network or of the
/// workload.
pub(crate) fn localize_common_param(of: &str, mut decl: ParamDecl) -> ParamDecl {
    let id = format!("{}-{}", slug(of), slug(&decl.id));
    (decl.label, decl.help) = (translate(&id, &[]), translate(&format!("{id}.help"), &[]));
    if let ParamKind::Choice { options } = &mut decl.kind {
        options.iter_mut().for_each(|(option, label)| *label = translate(&format!("{id}.{option}"), &[]));
    }
    decl
}

/// The system's name.
#[must_use]
pub fn system_name(algorithm: &Algorithm) -> String {
    translate(&slug(algorithm.id), &[])
}

/// What it does, in two short sentences.
#[must_use]
pub fn system_summary(algorithm: &Algorithm) -> String {
    translate(&format!("{}.summary", slug(algorithm.id)), &[])
}

/// A parameter's name.
#[must_use]
pub fn param(algorithm: &Algorithm, param: &Param) -> String {
    said(param.label, algorithm, &format!("param-{}", slug(param.id)))
}

/// What a parameter does, in a sentence.
#[must_use]
pub fn param_help(algorithm: &Algorithm, param: &Param) -> String {
    said(param.help, algorithm, &format!("param-{}.help", slug(param.id)))
}

/// A parameter's unit; empty without one.
#[must_use]
pub fn param_unit(algorithm: &Algorithm, param: &Param) -> String {
    said(param.unit, algorithm, &format!("param-{}.unit", slug(param.id)))
}

/// The heading under which a parameter is shown; empty without one.
#[must_use]
pub fn param_group(algorithm: &Algorithm, param: &Param) -> String {
    let named = find(algorithm, &format!("group-{}", slug(param.group)));
    named.unwrap_or_else(|| param.group.to_owned())
}

/// What an option of a parameter is called; a number needs no name.
#[must_use]
pub fn param_option(algorithm: &Algorithm, param: &Param, (id, label): (&str, &str)) -> String {
    if label.is_empty() && id.bytes().all(|digit| digit.is_ascii_digit()) {
        return group_digits(id);
    }
    said(label, algorithm, &format!("param-{}.{id}", slug(param.id)))
}

/// What a kind of message is called: the protocol's own name, unless the locale has another.
#[must_use]
pub fn message(algorithm: &Algorithm, kind: &MessageKind) -> String {
    find(algorithm, &format!("kind-{}", slug(kind.label))).unwrap_or_else(|| kind.label.to_owned())
}

/// The same, by its number.
#[must_use]
pub fn message_by_index(algorithm: &Algorithm, kind: u8) -> String {
    let known = algorithm.messages.get(usize::from(kind));
    known.map_or_else(|| "message".to_owned(), |kind| message(algorithm, kind))
}

/// What a series is called.
#[must_use]
pub fn series(algorithm: &Algorithm, series: &Series) -> String {
    find(algorithm, &format!("series-{}", slug(series.id))).unwrap_or_default()
}

/// A series' unit; empty without one.
#[must_use]
pub fn series_unit(algorithm: &Algorithm, series: &Series) -> String {
    find(algorithm, &format!("series-{}.unit", slug(series.id))).unwrap_or_default()
}

/// What a lane of the time line is called; it may have the name of its series.
#[must_use]
pub fn lane(algorithm: &Algorithm, (id, label): (&str, &str)) -> String {
    let own = said(label, algorithm, &format!("lane-{}", slug(id)));
    if own.is_empty() { find(algorithm, &format!("series-{}", slug(id))).unwrap_or_default() } else { own }
}

/// What a plot shows: upwards, to the right, and what its theory is called.
#[must_use]
pub fn plot(algorithm: &Algorithm, id: &str) -> [String; 3] {
    ["", ".along", ".theory"]
        .map(|part| find(algorithm, &format!("plot-{}{part}", slug(id))).unwrap_or_default())
}

/// What an action is called.
#[must_use]
pub fn action(algorithm: &Algorithm, action: &ActionKind) -> String {
    said(action.label, algorithm, &format!("action-{}", slug(action.id)))
}

/// A preset's name.
#[must_use]
pub fn preset(algorithm: &Algorithm, preset: &Preset) -> String {
    find(algorithm, &format!("preset-{}", slug(preset.id))).unwrap_or_default()
}

/// What sets a preset apart, in a sentence.
#[must_use]
pub fn preset_summary(algorithm: &Algorithm, preset: &Preset) -> String {
    find(algorithm, &format!("preset-{}.summary", slug(preset.id))).unwrap_or_default()
}

/// What has become of a promise, or of a consistency model, in a sentence for people who wait for it: it holds, or it does not.
#[must_use]
pub fn promise_outcome(algorithm: &Algorithm, promise: &str, holds: bool) -> Option<String> {
    find(algorithm, &format!("outcome-{}{}", slug(promise), if holds { "" } else { ".not" }))
}

/// What is promised, in a sentence: the declaration names the message, and without a name it is the promise's own.
#[must_use]
pub fn promise(algorithm: &Algorithm, promise: &Promise) -> String {
    let what = if promise.sentence.is_empty() { promise.id } else { promise.sentence };
    find(algorithm, &format!("promise-{}", slug(what))).unwrap_or_else(|| promise.sentence.to_owned())
}

/// What a number of some algorithm is called: as its series is, with the chart that it shares with others; one that is no
/// series has a name of its own.
pub(crate) fn metric(id: &str) -> String {
    let mut all =
        registry::algorithms().flat_map(|algorithm| algorithm.series.iter().map(move |it| (algorithm, it)));
    match all.find(|(_, series)| series.id == id) {
        Some((algorithm, series)) if series.chart.is_empty() => self::series(algorithm, series),
        Some((algorithm, series)) => {
            let chart = text::translate(&format!("chart-{}", series.chart), &[]);
            format!("{chart}, {}", self::series(algorithm, series))
        }
        None => text::translate(&format!("value-{}", id.replace('_', "-")), &[]),
    }
}

/// What a function works on: a key by its name, a lock as one.
pub(crate) fn operation_target(what: Function, key: u64) -> String {
    let name = words::key(key);
    match what {
        Function::Acquire | Function::Release if name == "lock" => text::translate("named-lock", &[]),
        Function::Acquire | Function::Release => text::translate("named-lock-of", &[("name", name)]),
        _ => name,
    }
}

/// What somebody asks for, in words ("read k3").
pub(crate) fn operation(what: Function, key: u64) -> String {
    text::translate(&format!("operation-{}", what.id()), &[("key", operation_target(what, key))])
}

pub(crate) fn value_list(elements: &[u64]) -> String {
    let last = &elements[elements.len().saturating_sub(MAX_LIST_ELEMENTS)..];
    let mut all: Vec<String> = last.iter().map(|element| words::value(*element)).collect();
    if last.len() < elements.len() {
        all.insert(0, "…".to_owned());
    }
    format!("[{}]", all.join(" "))
}
