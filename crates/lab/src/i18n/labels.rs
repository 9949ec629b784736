//! What a system calls its own things. Its declarations have no words: those are in the Fluent file in its folder, by the
//! system's name, the kind of thing and its id (`raft-param-heartbeat`, with `.help` and `.unit`). What several systems have
//! alike is in a file of the parts, without a system's name (`param-service`).

use netsplit_protocols::registry::{Algorithm, Preset};
use netsplit_scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_sim::declare::{ActionKind, MessageKind, Param, Promise, Series};

use crate::text::{group as group_digits, known, say};

/// Letters and digits stay, in lower case; anything else is a hyphen.
fn slug(id: &str) -> String {
    id.chars().map(|c| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' }).collect()
}

/// The system's own message for a thing of its, or that for all systems; nothing where there is neither.
fn find(algorithm: &Algorithm, what: &str) -> Option<String> {
    let name = if algorithm.words.is_empty() { algorithm.id } else { algorithm.words };
    let own = format!("{}-{what}", slug(name));
    known(&own).or_else(|| known(what))
}

/// What the declaration says itself, or else its message.
fn said(literal: &str, algorithm: &Algorithm, what: &str) -> String {
    if literal.is_empty() { find(algorithm, what).unwrap_or_default() } else { literal.to_owned() }
}

/// A pattern's name.
#[must_use]
pub fn pattern(id: &str) -> String {
    say(&format!("pattern-{}", slug(id)), &[])
}

/// A fault's name, by its kind.
#[must_use]
pub fn fault(kind: &str) -> String {
    known(&format!("fault-{}", slug(kind))).unwrap_or_else(|| kind.replace('_', " "))
}

/// What every system has alike, with its words: an amount of a fault (`of` is its kind), a setting of the network or of the
/// workload.
pub(crate) fn alike(of: &str, mut decl: ParamDecl) -> ParamDecl {
    let id = format!("{}-{}", slug(of), slug(&decl.id));
    (decl.label, decl.help) = (say(&id, &[]), say(&format!("{id}.help"), &[]));
    if let ParamKind::Choice { options } = &mut decl.kind {
        options.iter_mut().for_each(|(option, label)| *label = say(&format!("{id}.{option}"), &[]));
    }
    decl
}

/// The system's name.
#[must_use]
pub fn name(algorithm: &Algorithm) -> String {
    say(&slug(algorithm.id), &[])
}

/// What it does, in two short sentences.
#[must_use]
pub fn summary(algorithm: &Algorithm) -> String {
    say(&format!("{}.summary", slug(algorithm.id)), &[])
}

/// A parameter's name.
#[must_use]
pub fn param(algorithm: &Algorithm, param: &Param) -> String {
    said(param.label, algorithm, &format!("param-{}", slug(param.id)))
}

/// What a parameter does, in a sentence.
#[must_use]
pub fn help(algorithm: &Algorithm, param: &Param) -> String {
    said(param.help, algorithm, &format!("param-{}.help", slug(param.id)))
}

/// A parameter's unit; empty without one.
#[must_use]
pub fn unit(algorithm: &Algorithm, param: &Param) -> String {
    said(param.unit, algorithm, &format!("param-{}.unit", slug(param.id)))
}

/// The heading under which a parameter is shown; empty without one.
#[must_use]
pub fn group(algorithm: &Algorithm, param: &Param) -> String {
    let named = find(algorithm, &format!("group-{}", slug(param.group)));
    named.unwrap_or_else(|| param.group.to_owned())
}

/// What an option of a parameter is called; a number needs no name.
#[must_use]
pub fn option(algorithm: &Algorithm, param: &Param, (id, label): (&str, &str)) -> String {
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
pub fn message_at(algorithm: &Algorithm, kind: u8) -> String {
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
pub fn outcome(algorithm: &Algorithm, promise: &str, holds: bool) -> Option<String> {
    find(algorithm, &format!("outcome-{}{}", slug(promise), if holds { "" } else { ".not" }))
}

/// What is promised, in a sentence: the declaration names the message, and without a name it is the promise's own.
#[must_use]
pub fn promise(algorithm: &Algorithm, promise: &Promise) -> String {
    let what = if promise.sentence.is_empty() { promise.id } else { promise.sentence };
    find(algorithm, &format!("promise-{}", slug(what))).unwrap_or_else(|| promise.sentence.to_owned())
}
