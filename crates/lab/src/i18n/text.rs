//! Sentences, from the messages of the language that [`bundle`] has.

use std::sync::OnceLock;

use netsplit_scenario::Sentence;
use netsplit_scenario::validate::WHAT;
use netsplit_sim::declare::Condition;
use netsplit_sim::view::{Arg, Text};

use crate::i18n::bundle;
use crate::i18n::numbers::{active_format, format_duration, group_digits};

const ARG: u8 = 1;
const NAMED: char = '\u{2}';
const SELECT: u8 = 3;
const VARIANT: char = '\u{4}';
const KEYED: char = '\u{5}';
const SELECTED: char = '\u{6}';

/// All messages, a line each (`netsplit_words::messages` says what the control characters in them mean), and where each
/// line begins, found once: a page that opens asks for thousands of messages.
static LINES: OnceLock<(&str, Vec<u32>)> = OnceLock::new();

/// The text of a message: the lines are in the order of their ids, each with a zero behind its id.
fn find(id: &str) -> Option<&'static str> {
    let (messages, lines) = match LINES.get() {
        Some(known) => known,
        // Nothing is kept of words that have not come yet.
        None if bundle::contents().is_empty() => return None,
        None => LINES.get_or_init(|| {
            let text = bundle::sections().0;
            let ends = text.match_indices('\n').map(|(at, _)| at as u32 + 1);
            (text, std::iter::once(0).chain(ends).collect())
        }),
    };
    let (end, starts) = lines.split_last()?;
    let at = starts.partition_point(|start| messages.as_bytes()[*start as usize..] < *id.as_bytes());
    let next = *starts.get(at + 1).unwrap_or(end);
    let line = &messages[*starts.get(at)? as usize..next as usize - 1];
    line.strip_prefix(id)?.strip_prefix('\0')
}

/// A message without arguments; nothing where the locale has none.
#[must_use]
pub fn lookup(id: &str) -> Option<String> {
    find(id).map(|text| {
        let mut out = String::with_capacity(text.len());
        render(text, &[], &mut out);
        out
    })
}

/// Whether the locale has this message.
#[must_use]
pub fn has_message(id: &str) -> bool {
    find(id).is_some()
}

/// Arguments that say how many of something there are: their digits come in groups.
const COUNTS: [&str; 13] = [
    "count", "all", "own", "odd", "reads", "versions", "unknown", "replicas", "asked", "lost", "events",
    "messages", "event",
];

/// The sentence of a message with these arguments; without such a message its id and arguments.
#[must_use]
pub fn translate(id: &str, args: &[(&str, String)]) -> String {
    let mut out = String::new();
    match find(id) {
        Some(text) => render(text, args, &mut out),
        None => {
            out.push_str(id);
            for (at, (name, value)) in args.iter().enumerate() {
                out.push_str(if at == 0 { " (" } else { ", " });
                out.push_str(name);
                out.push(' ');
                out.push_str(value);
            }
            if !args.is_empty() {
                out.push(')');
            }
        }
    }
    out
}

/// A message without arguments, as it stands among the words; its id where the locale has none.
#[must_use]
pub fn raw_message(id: &'static str) -> &'static str {
    find(id).unwrap_or(id)
}

/// The sentence of a message whose only argument is `count`.
#[must_use]
pub fn translate_count(id: &str, count: u64) -> String {
    translate(id, &[("count", count.to_string())])
}

/// A label that may be a message's id; otherwise it stands for itself.
#[must_use]
pub fn translate_label(label: &str) -> String {
    lookup(label).unwrap_or_else(|| label.to_owned())
}

/// The code of the language that is spoken.
#[must_use]
pub fn language() -> String {
    translate("language", &[])
}

/// What documents call a label: its English text, whatever the page speaks.
#[must_use]
pub fn english_label(id: &str) -> String {
    lookup(&format!("{id}.en")).unwrap_or_else(|| translate_label(id))
}

/// What nodes show of themselves: each name in English, and in another language that is spoken.
fn names() -> &'static [(&'static str, String)] {
    static NAMES: OnceLock<Vec<(&str, String)>> = OnceLock::new();
    let name = |line: &'static str| {
        let (id, english) = line.split_once('\0')?;
        Some((english, lookup(id.strip_suffix(".en")?)?))
    };
    // Nothing is kept of words that have not come yet.
    if bundle::contents().is_empty() {
        return &[];
    }
    NAMES.get_or_init(|| bundle::sections().0.lines().filter_map(name).collect())
}

/// What the page calls something that a document names in English ("Leader").
#[must_use]
pub fn from_english(named: &str) -> String {
    names().iter().find(|(english, _)| *english == named).map_or(named, |(_, own)| own).to_owned()
}

/// What documents call something that the page names in its own language.
#[must_use]
pub fn to_english(named: &str) -> String {
    names().iter().find(|(_, own)| own == named).map_or(named, |(english, _)| english).to_owned()
}

/// What is wrong with a document, or with what was asked of a run.
#[must_use]
pub fn problem_sentence(said: &Sentence) -> String {
    let value =
        |name: &str, value: &String| if name == WHAT { translate_label(value) } else { value.clone() };
    let args: Vec<(&str, String)> = said.args.iter().map(|(name, said)| (*name, value(name, said))).collect();
    translate(said.id, &args)
}

/// What a promise takes for granted, in a few words.
#[must_use]
pub fn condition_name(condition: Condition) -> String {
    translate(&format!("condition-{}", condition.id()), &[])
}

/// What an invariant is called, by its id.
#[must_use]
pub fn invariant_name(id: &str) -> String {
    let label = format!("invariant-{}", id.replace('_', "-"));
    lookup(&label).unwrap_or_else(|| id.replace('_', " "))
}

/// The sentence of an algorithm's text; `name` gives a node's name.
#[must_use]
pub fn render_text(text: &Text, name: impl Fn(u32) -> String) -> String {
    render_with_id(text.id, text, name)
}

/// Like [`render_text`], but renders an attribute of the message. Returns `None` if the message lacks that attribute.
pub(crate) fn render_attribute(text: &Text, attribute: &str, name: impl Fn(u32) -> String) -> Option<String> {
    let id = format!("{}.{attribute}", text.id);
    has_message(&id).then(|| render_with_id(&id, text, name))
}

/// Renders the message `id` with the arguments of `text`.
fn render_with_id(id: &str, text: &Text, name: impl Fn(u32) -> String) -> String {
    let args: Vec<(&str, String)> = text
        .args
        .iter()
        .map(|(key, value)| {
            let value = match value {
                Arg::Node(node) => name(*node),
                Arg::Number(number) => number.to_string(),
                Arg::Time(nanos) => format_duration(*nanos),
                Arg::Word(word) => word.clone(),
            };
            (*key, value)
        })
        .collect();
    let sentence = translate(id, &args);
    match args.iter().find(|(key, _)| *key == Text::LABEL) {
        Some((_, label)) => translate(label, &[("sentence", sentence)]),
        None => sentence,
    }
}

fn render(text: &str, args: &[(&str, String)], out: &mut String) {
    let value = |name: &str| args.iter().find(|(known, _)| *known == name).map(|(_, value)| value.as_str());
    let mut rest = text;
    while let Some(at) = rest.bytes().position(|byte| matches!(byte, ARG | SELECT)) {
        out.push_str(&rest[..at]);
        let selects = rest.as_bytes()[at] == SELECT;
        let Some((name, after)) = rest[at + 1..].split_once(NAMED) else { return };
        rest = after;
        if selects {
            let Some((variants, after)) = rest.split_once(SELECTED) else { return };
            rest = after;
            let value = value(name).unwrap_or("");
            let plural = active_format().plural_category(value);
            let variants = || variants.split(VARIANT).filter_map(|variant| variant.split_once(KEYED));
            let of = |wanted: &str| variants().find(|(key, _)| *key == wanted);
            if let Some((_, text)) = of(value).or_else(|| of(&plural)).or_else(|| variants().next_back()) {
                render(text, args, out);
            }
            continue;
        }
        match value(name) {
            Some(value) if COUNTS.contains(&name) && value.bytes().all(|byte| byte.is_ascii_digit()) => {
                out.push_str(&group_digits(value));
            }
            Some(value) => out.push_str(value),
            None => {
                out.push('$');
                out.push_str(name);
            }
        }
    }
    out.push_str(rest);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::numbers::format_time;

    #[test]
    fn spans_are_short() {
        assert_eq!(format_duration(0), "0 ns");
        assert_eq!(format_duration(1_500_000), "1.5 ms");
        assert_eq!(format_duration(12_480_000_000), "12.48 s");
        assert_eq!(format_duration(60_000_000_000), "60 s");
        assert_eq!(format_time(12_480_123_456), "12.480 s");
    }

    #[test]
    fn a_missing_message_shows_its_id_and_arguments() {
        let text = Text::new("no-such-message").with("peer", netsplit_sim::NodeId(1)).with("term", 3u64);
        assert_eq!(render_text(&text, |n| format!("n{}", n + 1)), "no-such-message (peer n2, term 3)");
    }

    #[test]
    fn counts_come_in_groups_and_names_do_not() {
        let args =
            [("count", "1101".to_owned()), ("unknown", "2,345".to_owned()), ("number", "1234".to_owned())];
        assert_eq!(translate("verdict-checked", &args), "1,101 operations checked, 2,345 unknown.");
        let mut out = String::new();
        render("\u{1}number\u{2} of \u{1}count\u{2}", &args, &mut out);
        assert_eq!(out, "1234 of 1,101");
    }

    #[test]
    fn variants_are_chosen_by_number_and_by_word() {
        let text = "\u{1}count\u{2}\u{3}count\u{2}\u{4}0\u{5} (no key)\u{4}one\u{5} key\u{4}other\u{5} keys of \u{1}all\u{2}\u{6}.";
        let said = |count: &str| {
            let mut out = String::new();
            render(text, &[("count", count.to_owned()), ("all", "1000".to_owned())], &mut out);
            out
        };
        assert_eq!(["0", "1", "2"].map(said), ["0 (no key).", "1 key.", "2 keys of 1,000."]);
    }

    #[test]
    fn every_message_is_found_by_its_id_and_no_other() {
        let mut count = 0;
        for line in bundle::sections().0.lines() {
            let (id, text) = line.split_once('\0').expect("an id and a text");
            assert_eq!(find(id), Some(text), "{id}");
            assert!(!has_message(&format!("{id}-")) && !has_message(&format!("-{id}")), "{id}");
            count += 1;
        }
        assert!(count > 300 && find("").is_none() && find("zzz").is_none(), "{count}");
    }
}
