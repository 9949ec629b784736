//! Renders one reason in the active language.

use netsplit_protocols::parts::names;
use netsplit_protocols::parts::narration::{Countdown, QuorumTally};
use netsplit_sim::declare::{Kind, Param, Value};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};
use netsplit_sim::watch::Violation;
use serde::{Deserialize, Serialize};

use super::reasons::RunReason;
use crate::catalog::products;
use crate::i18n::numbers::{HOUR, decimal_separator, format_count, format_duration};
use crate::i18n::text::{has_message, render_text, translate};
use crate::i18n::{labels, nodes};
use crate::present::event_log::SentenceParts;
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;

/// The id of the parameter that plants a bug.
pub(crate) const PLANTED_BUG: &str = "broken";
/// A longer list of nodes is only counted.
const MAX_NAMES: usize = 5;
const MINUTE: u64 = HOUR / 60;
/// From this duration on, minutes are exact enough.
const MIN_MINUTES: Nanos = 10 * MINUTE;

/// The descriptions of invariant violations that leave out their subject, which is the first node involved.
const TEXTS_WITHOUT_SUBJECT: [&str; 4] =
    ["breach-acknowledged-is-copied", "breach-lease-fenced", "search-breach-lacks", "search-breach-odd"];

/// A rule, a wait or a decision in words.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Statement {
    /// A sentence with the numbers.
    pub text: String,
    /// A sentence with the rule that applies. May be empty.
    pub rule: String,
    /// A sentence that can replace `text` once the wait has ended. May be empty.
    pub past: String,
    /// The setting behind the rule.
    pub setting: Option<SettingName>,
    /// The nodes that count down to a deadline, or count replies.
    pub waiting: Vec<NodeWait>,
}

/// A setting, as a sentence refers to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingName {
    /// The parameter's id, as in `system.params`.
    pub id: String,
    /// The product's name for it, such as `min.insync.replicas`, or else its label.
    pub name: String,
    /// Whether `name` is the product's, which is shown as code.
    pub is_product_name: bool,
    /// Its name in plain words.
    pub label: String,
}

/// One node's part in a wait.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeWait {
    /// The node's number.
    pub node: u32,
    /// The fraction of its timeout that is left, if it has one.
    pub remaining: Option<f32>,
    /// The time left or the count, such as "waits 3.8 s more" or "2 of 3".
    pub label: String,
}

type Args = Vec<(String, String)>;

fn render(id: &str, args: &Args) -> String {
    let args: Vec<(&str, String)> = args.iter().map(|(name, value)| (name.as_str(), value.clone())).collect();
    if has_message(id) { translate(id, &args) } else { String::new() }
}

/// Formats a duration with at most this many significant digits. It never rounds up, so a timer never seems to have expired.
pub(crate) fn format_digits(nanos: u64, digits: u32) -> String {
    match nanos {
        // "1010 s" is hard to picture.
        MIN_MINUTES..=HOUR => format!("{} min", nanos / MINUTE),
        _ => format_duration(nanos - nanos % 10_u64.pow((nanos.max(1).ilog10() + 1).saturating_sub(digits))),
    }
}

/// Formats the times of a countdown with a precision that suits its length, so that the digits do not flicker.
fn countdown_args(countdown: &Countdown) -> Args {
    let Countdown { elapsed, limit, .. } = *countdown;
    let precision = match limit / SECOND {
        1..100 => SECOND / 10,
        100..1_000 => SECOND,
        _ => 10_u64.pow(limit.max(10).ilog10() - 1),
    };
    // Both times are rounded from the same instant, so that they add up to the limit.
    let (limit, elapsed) = (round_to_digits(limit), elapsed - elapsed % precision);
    let round = |nanos: u64| match nanos - nanos % precision {
        0 => format!("0 {}", if limit < SECOND { "ms" } else { "s" }),
        nanos => format_duration(nanos),
    };
    let args = [
        ("elapsed", round(elapsed)),
        ("left", round(limit.saturating_sub(elapsed))),
        ("limit", format_digits(limit, 3)),
    ];
    args.map(|(name, value)| (name.to_owned(), value)).into()
}

/// Returns the product's name for a parameter. A single letter says too little without its label.
fn product_name(instance: &Instance, param: &str) -> Option<&'static str> {
    products::setting_name(instance.algorithm(), instance.settings(), param).filter(|name| name.len() > 1)
}

fn describe_value(instance: &Instance, param: &Param) -> Option<String> {
    let value = instance.settings().get(param.id)?;
    let is_zero = matches!(value, Value::Int(0) | Value::Duration(0));
    if is_zero && let Some(word) = labels::param_zero(instance.algorithm(), param.id) {
        return Some(word);
    }
    Some(match (value, param.kind) {
        (Value::Bool(is_on), _) => translate("why-switch", &[("state", is_on.to_string())]),
        (Value::Int(number), _) => format_count(number.unsigned_abs()),
        (Value::Real(number), _) => number.to_string().replace('.', &decimal_separator().to_string()),
        (Value::Duration(0), _) => format_count(0),
        (Value::Duration(time), _) => format_duration(*time),
        (Value::Choice(id), Kind::Choice(options)) => {
            labels::param_option(instance.algorithm(), param, options.iter().find(|option| *option == id)?)
        }
        _ => return None,
    })
}

/// Capitalizes the first word, unless it is a name such as "n1".
pub(crate) fn capitalize(text: &str) -> String {
    let mut capitalized = text.to_owned();
    if !starts_with_name(text)
        && let Some(first) = capitalized.get_mut(..1)
    {
        first.make_ascii_uppercase();
    }
    capitalized
}

/// Whether the first word is the name of a key, or has a digit like the name of a node.
pub(crate) fn starts_with_name(text: &str) -> bool {
    let word = text.split([' ', ',']).next().unwrap_or_default();
    word.contains(|c: char| c.is_ascii_digit()) || names::key_named(word).is_some()
}

/// Names a system's keys as the rest of the page does: "k2" instead of "2".
fn with_key_names(text: &Text) -> Text {
    let mut text = text.clone();
    for (name, arg) in &mut text.args {
        if let ("key", Arg::Number(key)) = (*name, &*arg) {
            *arg = Arg::Word(names::format_key(*key as u64));
        }
    }
    text
}

fn render_system_text(experiment: &Experiment, text: &Text) -> String {
    render_text(&with_key_names(text), |node| experiment.node_name(node))
}

/// Renders a node's note as a sentence.
pub(crate) fn note_sentence(experiment: &Experiment, node: u32, note: &Text) -> String {
    let parts = SentenceParts::new(&experiment.node_name(node), &render_system_text(experiment, note));
    // After a colon, the predicate is a sentence of its own about another node.
    let sentence =
        parts.predicate.strip_prefix(": ").map_or_else(|| parts.subject + &parts.predicate, capitalize);
    format!("{}.", sentence.trim_end_matches('.'))
}

/// Describes a violated invariant in a sentence.
pub(crate) fn violation_sentence(
    experiment: &Experiment,
    Violation { text, nodes, .. }: &Violation,
) -> String {
    let rendered = render_system_text(experiment, text);
    let first_word = rendered.split(' ').next();
    let starts_with_key =
        text.args.iter().any(|(_, arg)| matches!(arg, Arg::Word(word) if first_word == Some(word)));
    let sentence = match nodes.first() {
        Some(node) if TEXTS_WITHOUT_SUBJECT.contains(&text.id) => {
            format!("{} {rendered}", experiment.node_name(node.0))
        }
        _ if starts_with_key => rendered,
        _ => capitalize(&rendered),
    };
    format!("{}.", sentence.trim_end_matches('.'))
}

/// Finds a parameter of one of the run's systems by its id in `system.params`.
pub(crate) fn find_param<'a>(experiment: &'a Experiment, id: &str) -> Option<(&'a Instance, &'static Param)> {
    experiment.instances().iter().find_map(|instance| {
        let own_id = id.strip_prefix(&instance.qualify(""))?;
        Some((instance, instance.algorithm().params.iter().find(|param| param.id == own_id)?))
    })
}

/// Names the setting with this id. That of a design's service or step has no other name than its id.
pub(crate) fn setting_name(experiment: &Experiment, id: &str) -> SettingName {
    let (label, real_name) = find_param(experiment, id)
        .map_or((id.to_owned(), Some(id)), |(instance, param)| {
            (labels::param(instance.algorithm(), param), product_name(instance, param.id))
        });
    let name = real_name.unwrap_or(&label).to_owned();
    SettingName { id: id.to_owned(), name, is_product_name: real_name.is_some(), label }
}

/// Says that one of the run's systems has a planted bug, if it has.
pub(crate) fn planted_bug_sentence(experiment: &Experiment, instance: usize) -> Option<String> {
    let (instance, param) = find_param(experiment, &experiment.instances()[instance].qualify(PLANTED_BUG))?;
    let is_planted = instance.settings().get(param.id) != Some(&param.kind.default());
    if !is_planted {
        return None;
    }
    let bug = describe_value(instance, param)?;
    Some(translate("why-planted-bug", &[("bug", bug)]))
}

/// Renders a reason. This does not depend on the cursor.
pub(crate) fn render_reason(experiment: &Experiment, located: &RunReason) -> Statement {
    let RunReason { instance, reason, note } = located;
    let id = note.as_ref().map_or_else(|| reason.text.id.to_owned(), |note| format!("why-{}", note.id));
    let args = reason_args(experiment, located);
    let attribute = |name: &str, args: &Args| render(&format!("{id}.{name}"), args);
    let text = match (note, reason.nodes.first()) {
        (Some(note), Some(node)) if !has_message(&id) => note_sentence(experiment, *node, &round_times(note)),
        _ if !has_message(&id) => id.clone(),
        _ => render(&id, &args),
    };
    let timed = |countdown: &Countdown| {
        let args = [countdown_args(countdown), args.clone()].concat();
        let badge = Some(attribute("badge", &args)).filter(|badge| !badge.is_empty());
        let remaining = 1.0 - countdown.elapsed as f32 / countdown.limit.max(1) as f32;
        let label = badge.unwrap_or_else(|| render("why-time-left", &args));
        NodeWait { node: countdown.node, remaining: Some(remaining), label }
    };
    let mut waiting: Vec<NodeWait> = reason.countdowns.iter().map(timed).collect();
    let label = attribute("badge", &args);
    if waiting.is_empty() && !label.is_empty() {
        waiting.extend(reason.nodes.iter().map(|&node| NodeWait {
            node,
            remaining: None,
            label: label.clone(),
        }));
    }
    Statement {
        text,
        rule: planted_bug_sentence(experiment, *instance).unwrap_or_else(|| attribute("rule", &args)),
        past: attribute("past", &args),
        setting: reason.setting.as_deref().map(|id| setting_name(experiment, id)),
        waiting,
    }
}

/// Returns the arguments of a reason's messages. If two have the same name, the first counts.
fn reason_args(experiment: &Experiment, RunReason { reason, note, .. }: &RunReason) -> Args {
    let mut args = Args::new();
    for text in note.iter().chain([&reason.text]).map(|text| round_times(&with_key_names(text))) {
        args.extend(text.args.into_iter().map(|(name, arg)| {
            let value = match arg {
                Arg::Node(node) => experiment.node_name(node),
                Arg::Number(number) => number.to_string(),
                Arg::Time(time) => format_digits(time, 3),
                Arg::Word(word) => word,
            };
            (name.to_owned(), value)
        }));
    }
    let lists = reason.lists.iter().map(|(name, nodes)| (*name, nodes));
    for (name, members) in [("node", &reason.nodes), ("awaited", &reason.awaited)].into_iter().chain(lists) {
        let names: Vec<&str> = members
            .iter()
            .filter_map(|node| Some(experiment.node_names.get(*node as usize)?.as_str()))
            .collect();
        args.push((name.to_owned(), nodes::list(&names, MAX_NAMES)));
        args.push((format!("{name}-count"), names.len().to_string()));
    }
    args.extend(
        reason.countdowns.iter().min_by_key(|it| it.limit - it.elapsed).into_iter().flat_map(countdown_args),
    );
    if let Some(QuorumTally { received: have, needed: need }) = reason.tally {
        args.extend([("have".to_owned(), have.to_string()), ("need".to_owned(), need.to_string())]);
    }
    let param = reason.setting.as_deref().and_then(|id| find_param(experiment, id));
    let value = param.and_then(|(instance, param)| describe_value(instance, param));
    args.extend(value.map(|value| ("value".to_owned(), value)));
    args
}

/// Rounds to three significant digits.
pub(crate) fn round_to_digits(number: u64) -> u64 {
    let unit = 10_u64.pow(number.max(100).ilog10() - 2);
    number.saturating_add(unit / 2) / unit * unit
}

fn round_times(text: &Text) -> Text {
    let mut text = text.clone();
    for (_, arg) in &mut text.args {
        if let Arg::Time(time) = arg {
            *time = round_to_digits(*time);
        }
    }
    text
}
