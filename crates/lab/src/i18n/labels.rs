//! The display names of systems and of everything that they declare, in the active language.
//!
//! A declaration usually holds only an id. Its text is in the system's Fluent files, under
//! `SYSTEM-CATEGORY-ID`: for example `raft-param-heartbeat`, with the attributes `.help` and `.unit`. Text
//! that several systems share has no system prefix, as in `param-service`. Unless noted otherwise, a
//! system-specific text that is missing comes back as an empty string.

use crate::i18n::numbers::{decimal_separator, format_duration};
use netsplit_checker::transactions::Level;
use netsplit_protocols::parts::names;
use netsplit_protocols::registry::{self, Algorithm, Preset};
use netsplit_scenario::ParamValue;
use netsplit_scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_sim::declare::{ActionKind, MessageKind, Param, Promise, Role, Series};
use netsplit_sim::history::Function;

use crate::i18n::numbers::group_digits;
use crate::i18n::text::{self, lookup, translate};

/// The maximum number of list elements to display. The last ones are kept, because they identify the version.
pub(crate) const MAX_LIST_ELEMENTS: usize = 8;

/// Converts an id to its form in Fluent ids: lowercase, with a hyphen for anything but letters and digits.
fn slug(id: &str) -> String {
    id.chars().map(|c| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' }).collect()
}

/// Looks up the message `id` with the system's prefix, and then without it.
fn find(algorithm: &Algorithm, id: &str) -> Option<String> {
    // `words` is the id prefix of algorithms that share their messages.
    let prefix = algorithm.message_prefix.unwrap_or(algorithm.id);
    lookup(&format!("{}-{id}", slug(prefix))).or_else(|| lookup(id))
}

/// Returns `literal`, a text from the declaration itself, or the message `id` if that is empty.
fn literal_or_message(literal: &str, algorithm: &Algorithm, id: &str) -> String {
    if literal.is_empty() { find(algorithm, id).unwrap_or_default() } else { literal.to_owned() }
}

/// Returns the name of a pattern (a family of systems), or its message id if it has none.
pub(crate) fn pattern(id: &str) -> String {
    translate(&format!("pattern-{}", slug(id)), &[])
}

/// Returns the name of a fault type, or its id with spaces if it has none.
pub fn fault(kind: &str) -> String {
    lookup(&format!("fault-{}", slug(kind))).unwrap_or_else(|| kind.replace('_', " "))
}

/// Fills in the label, help and option names of a parameter that is not specific to a system. `section` is a
/// fault type, or the id of the network or workload settings.
pub(crate) fn localize_common_param(section: &str, mut decl: ParamDecl) -> ParamDecl {
    let id = format!("{}-{}", slug(section), slug(&decl.id));
    decl.label = translate(&id, &[]);
    decl.help = translate(&format!("{id}.help"), &[]);
    if let ParamKind::Choice { options } = &mut decl.kind {
        options.iter_mut().for_each(|(option, label)| *label = translate(&format!("{id}.{option}"), &[]));
    }
    decl
}

/// Returns a system's name, or its message id if it has none.
pub(crate) fn system_name(algorithm: &Algorithm) -> String {
    translate(&slug(algorithm.id), &[])
}

/// Returns a system's short description, or its message id if it has none.
pub(crate) fn system_summary(algorithm: &Algorithm) -> String {
    translate(&format!("{}.summary", slug(algorithm.id)), &[])
}

/// Returns a few words on what the algorithm with this id is for, or their message id if it has none.
pub fn system_purpose(id: &str) -> String {
    translate(&format!("{}.purpose", slug(id)), &[])
}

/// Returns the word for a parameter's value 0, if that has a special meaning, such as "off".
pub fn param_zero(algorithm: &Algorithm, id: &str) -> Option<String> {
    find(algorithm, &format!("param-{}.zero", slug(id)))
}

pub(crate) fn param(algorithm: &Algorithm, param: &Param) -> String {
    literal_or_message(param.label, algorithm, &format!("param-{}", slug(param.id)))
}

/// The label of the parameter with this id, or else the id.
pub(crate) fn param_named(algorithm: &Algorithm, id: &str) -> String {
    algorithm.params.iter().find(|it| it.id == id).map_or_else(|| id.to_owned(), |it| param(algorithm, it))
}

pub(crate) fn param_help(algorithm: &Algorithm, param: &Param) -> String {
    literal_or_message(param.help, algorithm, &format!("param-{}.help", slug(param.id)))
}

pub(crate) fn param_unit(algorithm: &Algorithm, param: &Param) -> String {
    literal_or_message(param.unit, algorithm, &format!("param-{}.unit", slug(param.id)))
}

/// Returns the heading of a parameter's group, or the group's id if it has none.
pub(crate) fn param_group(algorithm: &Algorithm, param: &Param) -> String {
    let heading = find(algorithm, &format!("group-{}", slug(param.group)));
    heading.unwrap_or_else(|| param.group.to_owned())
}

/// Returns the name of an option of a choice parameter. A numeric option is formatted as a number, and an isolation
/// level without a message has the name that the Elle checker gives it.
pub(crate) fn param_option(algorithm: &Algorithm, param: &Param, id: &str) -> String {
    if id.bytes().all(|digit| digit.is_ascii_digit()) {
        return group_digits(id);
    }
    let elles_name = || Level::all().map(Level::id).find(|name| name.replace('-', "_") == id);
    let name = find(algorithm, &format!("param-{}.{id}", slug(param.id)));
    name.or_else(|| elles_name().map(str::to_owned)).unwrap_or_default()
}

/// Returns the name of a message kind: its translation if there is one, and otherwise the declared name.
pub(crate) fn message(algorithm: &Algorithm, kind: &MessageKind) -> String {
    if registry::capabilities(algorithm.pattern.id, algorithm.id).has_verbatim_messages {
        // The user's program names its own kinds. The first kind stands for all that are not listed.
        return if algorithm.messages.first().is_some_and(|first| first.label == kind.label) {
            translate("code-other-type", &[])
        } else {
            kind.label.to_owned()
        };
    }
    find(algorithm, &format!("kind-{}", slug(kind.label))).unwrap_or_else(|| kind.label.to_owned())
}

/// Like [`message`], but replaces an identifier from the product's source, such as `GossipDigestAck2`, with the
/// message's purpose.
pub(crate) fn plain_message(algorithm: &Algorithm, kind: &MessageKind) -> String {
    let is_plain = kind.label.starts_with(|first: char| first.is_ascii_uppercase())
        && kind.label.chars().skip(1).all(|next| next.is_ascii_lowercase() || " -?'".contains(next));
    if is_plain || registry::capabilities(algorithm.pattern.id, algorithm.id).has_verbatim_messages {
        return message(algorithm, kind);
    }
    let id = match kind.role {
        _ if kind.label.contains("Gossip") => "plain-gossip",
        Role::Append => "plain-role-append",
        _ if kind.is_heartbeat => "plain-heartbeat",
        Role::VoteRequest if kind.label.contains("Vote") => "plain-vote-request",
        Role::VoteRequest => "plain-role-vote-request",
        Role::Vote => "plain-role-vote",
        Role::Client => "plain-role-client",
        Role::Data => "plain-role-data",
        Role::Gossip => "plain-role-gossip",
    };
    translate(id, &[])
}

pub(crate) fn series(algorithm: &Algorithm, series: &Series) -> String {
    find(algorithm, &format!("series-{}", slug(series.id))).unwrap_or_default()
}

pub fn series_unit(algorithm: &Algorithm, series: &Series) -> String {
    find(algorithm, &format!("series-{}.unit", slug(series.id))).unwrap_or_default()
}

/// Returns the name of a timeline lane, falling back to the name of the series with the same id.
pub(crate) fn lane(algorithm: &Algorithm, id: &str) -> String {
    let of_series = || find(algorithm, &format!("series-{}", slug(id)));
    find(algorithm, &format!("lane-{}", slug(id))).or_else(of_series).unwrap_or_default()
}

/// Returns a plot's labels: the y axis, the x axis, and the theoretical curve.
pub(crate) fn plot(algorithm: &Algorithm, id: &str) -> [String; 3] {
    ["", ".along", ".theory"]
        .map(|attribute| find(algorithm, &format!("plot-{}{attribute}", slug(id))).unwrap_or_default())
}

pub(crate) fn action(algorithm: &Algorithm, action: &ActionKind) -> String {
    find(algorithm, &format!("action-{}", slug(action.id))).unwrap_or_default()
}

/// Describes one use of an action, such as "Look up key 54 from n8". This is the message's `.entry` attribute, whose
/// variables are `node` and the action's parameters. Most actions do not have it.
pub(crate) fn action_entry(algorithm: &Algorithm, action: &netsplit_scenario::Action) -> Option<String> {
    let id = format!("{}-action-{}.entry", slug(algorithm.id), slug(&action.kind));
    let mut args = Vec::from_iter(action.node.clone().map(|node| ("node", node)));
    for param in algorithm.action_params(&action.kind) {
        let value = action.params.get(param.id)?;
        args.push((param.id, value.as_str().map_or_else(|| value.to_string(), str::to_owned)));
    }
    text::has_message(&id).then(|| translate(&id, &args))
}

pub(crate) fn preset(algorithm: &Algorithm, preset: &Preset) -> String {
    find(algorithm, &format!("preset-{}", slug(preset.id))).unwrap_or_default()
}

/// Returns a preset's one-sentence description.
pub(crate) fn preset_summary(algorithm: &Algorithm, preset: &Preset) -> String {
    find(algorithm, &format!("preset-{}.summary", slug(preset.id))).unwrap_or_default()
}

/// Returns a plain-language sentence stating that a promise or consistency model holds, or that it does not.
/// Returns `None` if there is no such message.
pub fn promise_outcome(algorithm: &Algorithm, promise: &str, holds: bool) -> Option<String> {
    find(algorithm, &format!("outcome-{}{}", slug(promise), if holds { "" } else { ".not" }))
}

/// Returns the name of a promise or a consistency model, such as "Linearizability". Many have none.
pub(crate) fn property(id: &str) -> Option<String> {
    lookup(&format!("judge-{}", slug(id)))
}

/// Returns the sentence that states a promise. Its message is named by [`Promise::sentence`], or by the
/// promise's id if that is empty.
pub fn promise(algorithm: &Algorithm, promise: &Promise) -> String {
    let id = if promise.sentence.is_empty() { promise.id } else { promise.sentence };
    find(algorithm, &format!("promise-{}", slug(id))).unwrap_or_else(|| promise.sentence.to_owned())
}

/// Returns the name of one of a system's own metrics, for use outside its chart. A series whose label needs the chart's
/// title has a `.name` attribute. A metric that is not a series uses the message `value-ID`.
pub fn metric(algorithm: &Algorithm, id: &str) -> String {
    let id = slug(id);
    find(algorithm, &format!("series-{id}.name"))
        .or_else(|| find(algorithm, &format!("series-{id}")))
        .unwrap_or_else(|| translate(&format!("value-{id}"), &[]))
}

/// Refers to the key or lock that an operation accesses, given its name.
pub(crate) fn operation_target(function: Function, name: String) -> String {
    match function {
        // A lock that is named "lock" gets a phrase without the name.
        Function::Acquire | Function::Release if name == "lock" => text::translate("named-lock", &[]),
        Function::Acquire | Function::Release => text::translate("named-lock-of", &[("name", name)]),
        _ => name,
    }
}

/// Describes a client operation, such as "read k3".
pub(crate) fn operation(function: Function, key: u64) -> String {
    let target = operation_target(function, names::format_key(key));
    text::translate(&format!("operation-{}", function.id()), &[("key", target)])
}

/// Formats the last [`MAX_LIST_ELEMENTS`] of a list value, such as "[… 7 8 9]".
pub(crate) fn value_list(elements: &[u64]) -> String {
    let last = &elements[elements.len().saturating_sub(MAX_LIST_ELEMENTS)..];
    let mut parts: Vec<String> = last.iter().map(|element| names::format_value(*element)).collect();
    if last.len() < elements.len() {
        parts.insert(0, "…".to_owned());
    }
    format!("[{}]", parts.join(" "))
}

/// Returns the value of a setting in words.
pub(crate) fn param_value(setting: &ParamDecl, value: &serde_json::Value) -> String {
    match (setting.read(value), &setting.kind) {
        (Some(ParamValue::Bool(is_on)), _) => translate("why-switch", &[("state", is_on.to_string())]),
        (Some(ParamValue::Duration(time)), _) if time.0 == 0 => 0.to_string(),
        (Some(ParamValue::Duration(time)), _) => format_duration(time.0),
        (Some(ParamValue::Text(id)), ParamKind::Choice { options }) => {
            options.iter().find(|(option, _)| *option == id).map_or(id, |(_, label)| label.clone())
        }
        _ => value.as_f64().map_or_else(
            || value.as_str().map_or_else(|| value.to_string(), str::to_owned),
            |it| it.to_string().replace('.', &decimal_separator().to_string()),
        ),
    }
}
