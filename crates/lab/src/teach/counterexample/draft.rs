//! A step before it is presented, and the helpers that put sentences together.

use netsplit_protocols::parts::narration::ReasonKind;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use crate::check::explain::registers::truncate_duration;
use crate::i18n::numbers::format_duration;
use crate::i18n::text::translate;
use crate::present::narration::SettingName;
use crate::present::narration::statement::starts_with_name;
use crate::run::marks::Period;
use crate::teach::counterexample::Step;

/// Separates the bold beginning of a sentence from the rest.
const LEAD_END: char = '|';

/// The subject of a step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Topic {
    /// A fault or an operator action.
    Disturbance,
    /// The end of a fault.
    Healing,
    /// A system's wait or decision.
    Reason(ReasonKind),
    /// Any other evidence, such as a message that does not arrive.
    Evidence,
    /// The service is back.
    Recovery,
    Operation,
    Violation,
}

/// Everything that the steps, the diagram and the story need to know about one step.
#[derive(Clone)]
pub(crate) struct Draft {
    /// The time at which the stage shows the step.
    pub at: Nanos,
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
    /// For a wait or a decision, the id of its message, the rule that applies, and the setting behind it.
    pub reason_id: Option<&'static str>,
    pub rule: String,
    pub setting: Option<SettingName>,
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
            reason_id: None,
            rule: String::new(),
            setting: None,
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
pub(crate) fn phrase(id: &str, args: &[(&str, String)]) -> String {
    let mut text = translate(&format!("counterexample-{id}"), args).replace("  ", " ");
    for mark in ['.', ',', ':'] {
        text = text.replace(&format!(" {mark}"), &mark.to_string());
        text = text.replace(&format!("{LEAD_END}{mark}"), &format!("{mark}{LEAD_END}"));
    }
    text
}

/// Returns the bold beginning of a sentence, without its final punctuation.
pub(crate) fn lead_of(sentence: &str) -> &str {
    sentence.split(LEAD_END).next().unwrap_or_default().trim_end_matches([',', '.', ':'])
}

/// Ends a system's own text with a period, and makes its first clause the bold beginning.
pub(crate) fn to_sentence(text: &str) -> String {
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

/// The name of the partition or group that a system's text is about.
pub(crate) fn shard_of(text: &Text) -> Option<&str> {
    text.args.iter().find_map(|(name, arg)| match (*name, arg) {
        ("partition" | "group", Arg::Word(shard)) => Some(shard.as_str()),
        _ => None,
    })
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
