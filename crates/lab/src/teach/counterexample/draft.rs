//! A step before it is presented, and the helpers that put sentences together.

use netsplit_protocols::parts::names;
use netsplit_sim::view::{Arg, Text};

use crate::check::explain::registers::truncate_duration;
use crate::check::period::Period;
use crate::i18n::numbers::format_duration;
use crate::i18n::text::{render_text, translate};
use crate::run::experiment::Experiment;
use crate::teach::counterexample::Step;

/// Separates the bold beginning of a sentence from the rest.
const LEAD_END: char = '|';

/// The subject of a step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Topic {
    /// A fault or an operator action.
    Disturbance,
    /// A note that its first subject has become a leader.
    Takeover,
    /// Any other note from the event log.
    Note,
    Operation,
    Violation,
}

/// Everything that the steps, the diagram and the story need to know about one step.
#[derive(Clone)]
pub(crate) struct Draft {
    /// The time at which the stage shows the step (ns).
    pub at: u64,
    pub topic: Topic,
    /// The caption. It may contain one [`LEAD_END`].
    pub sentence: String,
    /// Further sentences, for which a caption has no room.
    pub detail: String,
    /// A few words for the bar, the timeline and the callout.
    pub label: String,
    /// The names of the nodes involved, the most important first.
    pub subjects: Vec<String>,
    /// The extent of the step's bar.
    pub period: Period,
    /// If the step is about a client operation, the index of its invocation in the history.
    pub invoke: Option<usize>,
    /// The name of the partition or group that the step is about, if that is known.
    pub shard: Option<String>,
}

impl Draft {
    /// Creates a draft for something instantaneous.
    pub(crate) fn new(at: u64, topic: Topic, sentence: String, label: String, subjects: Vec<String>) -> Self {
        let period = Period { from: at, to: at };
        Self {
            at,
            topic,
            sentence,
            detail: String::new(),
            label,
            subjects,
            period,
            invoke: None,
            shard: None,
        }
    }

    pub(crate) fn caption(&self) -> String {
        self.sentence.replacen(LEAD_END, "", 1)
    }

    pub(super) fn to_step(&self) -> Step {
        let (lead, rest) = self.sentence.split_once(LEAD_END).unwrap_or((&self.sentence, ""));
        let rest = join_sentences(&[rest, &self.detail]);
        Step { at: self.at, lead: lead.to_owned(), rest, is_violation: self.topic == Topic::Violation }
    }
}

/// Renders the message `counterexample-ID`, and closes the gaps that empty arguments leave.
pub(super) fn phrase(id: &str, args: &[(&str, String)]) -> String {
    let mut text = translate(&format!("counterexample-{id}"), args).replace("  ", " ");
    for mark in ['.', ',', ':'] {
        text = text.replace(&format!(" {mark}"), &mark.to_string());
        text = text.replace(&format!("{LEAD_END}{mark}"), &format!("{mark}{LEAD_END}"));
    }
    text
}

/// Returns the bold beginning of a sentence, without its final punctuation.
pub(super) fn lead_of(sentence: &str) -> &str {
    sentence.split(LEAD_END).next().unwrap_or_default().trim_end_matches([',', '.', ':'])
}

/// Ends a system's own text with a period, and makes its first clause the bold beginning.
pub(super) fn to_sentence(text: &str) -> String {
    let text = text.trim_end_matches('.');
    let outside = text.split('(').next().unwrap_or_default();
    // A comma between two names, as in "b1, b2", does not end a clause. Nor does anything in parentheses.
    let comma = outside.find(", ").filter(|comma| !starts_with_name(&text[comma + 2..]));
    let punctuation =
        [comma, outside.find(": "), outside.find("; ")].into_iter().flatten().map(|mark| mark + 1);
    match punctuation.chain(outside.find(&format!(" {} ", phrase("because", &[])))).min() {
        Some(end) => format!("{}{LEAD_END}{}.", &text[..end], &text[end..]),
        None => format!("{text}."),
    }
}

/// Renders a system's text, with keys named as in the other steps: "k2" instead of "2".
pub(super) fn render_system_text(experiment: &Experiment, text: &Text) -> String {
    let mut text = text.clone();
    for (name, arg) in &mut text.args {
        if let ("key", Arg::Number(key)) = (*name, &*arg) {
            *arg = Arg::Word(names::format_key(*key as u64));
        }
    }
    render_text(&text, |node| experiment.node_name(node))
}

/// The name of the partition or group that a system's text is about.
pub(super) fn shard_of(text: &Text) -> Option<&str> {
    text.args.iter().find_map(|(name, arg)| match (*name, arg) {
        ("partition" | "group", Arg::Word(shard)) => Some(shard.as_str()),
        _ => None,
    })
}

/// Whether the first word has a digit, like the name of a node.
fn starts_with_name(text: &str) -> bool {
    text.split(' ').next().is_some_and(|word| word.contains(|c: char| c.is_ascii_digit()))
}

/// Capitalizes the first word, unless it is a name such as "n1".
pub(super) fn capitalize(text: &str) -> String {
    let mut capitalized = text.to_owned();
    if let Some(first) = capitalized.get_mut(..1).filter(|_| !starts_with_name(text)) {
        first.make_ascii_uppercase();
    }
    capitalized
}

/// Joins the texts that are not empty with spaces.
pub(crate) fn join_sentences(texts: &[&str]) -> String {
    let present: Vec<&str> = texts.iter().map(|text| text.trim()).filter(|text| !text.is_empty()).collect();
    present.join(" ")
}

/// Joins items as in "a, b and c".
pub(crate) fn join_list(items: &[String]) -> String {
    match items {
        [] => String::new(),
        [only] => only.clone(),
        [first @ .., last] => phrase("list", &[("first", first.join(", ")), ("last", last.clone())]),
    }
}

/// Formats a duration with at most three significant digits.
pub(crate) fn rough_duration(nanos: u64) -> String {
    format_duration(truncate_duration(nanos))
}
