//! Looks up messages in the active [`bundle`] and fills in their arguments.
//!
//! Messages are Fluent source that `netsplit_words::messages::compile` has turned into one line each: the id,
//! a NUL, and the text, in which control characters mark arguments and select expressions.
//!
//! Documents refer to node states, facts and captions in English, whatever the active language is. For that
//! purpose, a translated bundle keeps the English text of those messages under `ID.en`.

use netsplit_protocols::parts::names;
use netsplit_scenario::ProblemMessage;
use netsplit_scenario::validate::NOUN_ARG;
use netsplit_sim::declare::Condition;
use netsplit_sim::view::{Arg, Localized, Text};
use netsplit_stage::bidi::isolate;

use crate::i18n::bundle::{self, find};
use crate::i18n::numbers::{self, NumberFormat, active_format, format_duration};

// The control characters in a compiled message:
//
//     argument: ARGUMENT_START name NAME_END
//     select:   SELECT_START name NAME_END (VARIANT_START key KEY_END text)... SELECT_END
const ARGUMENT_START: u8 = 1;
const NAME_END: char = '\u{2}';
const SELECT_START: u8 = 3;
const VARIANT_START: char = '\u{4}';
const KEY_END: char = '\u{5}';
const SELECT_END: char = '\u{6}';

/// The id prefix of the messages that views refer to through [`Localized`].
pub(crate) const PHRASE_PREFIX: &str = "phrase-";

/// Renders a message that has no arguments. Returns `None` if the id is unknown.
pub fn lookup(id: &str) -> Option<String> {
    find(id).map(|text| {
        let mut out = String::with_capacity(text.len());
        render(text, &|_| None, active_format(), &mut out);
        out
    })
}

/// Returns whether the active bundle has a message with this id.
pub fn has_message(id: &str) -> bool {
    find(id).is_some()
}

/// The names of arguments that are counts. Their digits are grouped, as in "1,101".
const COUNT_ARGS: [&str; 14] = [
    "count", "all", "own", "odd", "reads", "versions", "unknown", "replicas", "asked", "lost", "events",
    "messages", "event", "rate",
];

/// Renders a message with named arguments. If the id is unknown, returns the id and the arguments.
///
/// An argument with right-to-left letters is [isolated](isolate), so that it cannot reorder the sentence.
pub fn translate(id: &str, args: &[(&str, String)]) -> String {
    let mut out = String::new();
    if let Some(text) = find(id) {
        let args: Vec<_> = args.iter().map(|(key, value)| (*key, isolate(value))).collect();
        let arg = |name: &str| args.iter().find(|(key, _)| *key == name).map(|(_, value)| value.as_ref());
        render(text, &arg, active_format(), &mut out);
        return out;
    }
    out.push_str(id);
    for (index, (name, value)) in args.iter().enumerate() {
        out.push_str(if index == 0 { " (" } else { ", " });
        out.push_str(name);
        out.push(' ');
        out.push_str(value);
    }
    if !args.is_empty() {
        out.push(')');
    }
    out
}

/// Renders a caption, value or label from a view in the active language. Plain text, which
/// [`localized`](netsplit_sim::view::localized) did not build, is returned unchanged.
pub fn render_localized(text: String) -> String {
    let Some(message) = Localized::parse(&text) else { return text };
    render_message(message, find(message.id()), active_format())
}

/// Like [`render_localized`], but always in English, which is how documents refer to captions and values.
pub(crate) fn render_localized_in_english(text: String) -> String {
    let Some(message) = Localized::parse(&text) else { return text };
    let english = find(&format!("{}.en", message.id())).or_else(|| find(message.id()));
    render_message(message, english, &numbers::ENGLISH)
}

/// Returns the earlier English text of a caption or value, if it has been reworded. Saved documents may use it.
pub(crate) fn former_phrase(text: &str) -> Option<String> {
    let message = Localized::parse(text)?;
    let former = find(&format!("{}.former", message.id()))?;
    Some(render_message(message, Some(former), &numbers::ENGLISH))
}

/// Like [`former_phrase`], but for the id of a state or of a fact's label.
pub(crate) fn former_label(id: &str) -> Option<String> {
    lookup(&format!("{id}.former"))
}

/// Renders `compiled` with the arguments of `message`. Without a compiled text, returns the message's id.
fn render_message(message: Localized, compiled: Option<&str>, format: &NumberFormat) -> String {
    let mut out = String::new();
    render(compiled.unwrap_or(message.id()), &|name| message.arg(name), format, &mut out);
    out
}

/// Returns a message that has no arguments, without allocating. If the id is unknown, returns the id.
pub fn raw_message(id: &'static str) -> &'static str {
    find(id).unwrap_or(id)
}

/// Renders a message whose only argument is `count`.
pub fn translate_count(id: &str, count: u64) -> String {
    translate(id, &[("count", count.to_string())])
}

/// Renders `label` if it is a message id, and otherwise returns it unchanged.
pub fn translate_label(label: &str) -> String {
    lookup(label).unwrap_or_else(|| label.to_owned())
}

/// Returns the active language's code, such as "de".
pub fn language() -> String {
    translate("language", &[])
}

/// Like [`translate_label`], but always in English, which is how documents refer to states and facts.
pub(crate) fn english_label(id: &str) -> String {
    lookup(&format!("{id}.en")).unwrap_or_else(|| translate_label(id))
}

/// Returns the English text of a message with all of its variants and without rendering it, or else `id` itself.
pub(crate) fn english_template(id: &'static str) -> &'static str {
    find(&format!("{id}.en")).or_else(|| find(id)).unwrap_or(id)
}

/// Returns the labels of node states and facts as `(english, translated)`. Empty if the language is English.
fn label_translations() -> impl Iterator<Item = &'static (&'static str, String)> {
    let parse_line = |line: &'static str| {
        let (id, english) = line.split_once('\0').filter(|(id, _)| !id.starts_with(PHRASE_PREFIX))?;
        Some((english, lookup(id.strip_suffix(".en")?)?))
    };
    bundle::available().flat_map(move |bundle| {
        bundle
            .label_translations
            .get_or_init(|| bundle.messages.iter().copied().filter_map(parse_line).collect())
    })
}

/// Translates the English label of a state or fact, such as "Leader". Other text is returned unchanged.
pub fn from_english(label: &str) -> String {
    let entry = label_translations().find(|(english, _)| *english == label);
    entry.map_or(label, |(_, translated)| translated).to_owned()
}

/// The inverse of [`from_english`].
pub fn to_english(label: &str) -> String {
    let entry = label_translations().find(|(_, translated)| translated == label);
    entry.map_or(label, |(english, _)| english).to_owned()
}

/// Renders the description of a problem with a document or with a request to a run.
pub fn problem_sentence(sentence: &ProblemMessage) -> String {
    // The argument `NOUN_ARG` may itself be a message id.
    let render_arg =
        |name: &str, value: &String| if name == NOUN_ARG { translate_label(value) } else { value.clone() };
    let args: Vec<(&str, String)> =
        sentence.args.iter().map(|(name, value)| (*name, render_arg(name, value))).collect();
    translate(sentence.id, &args)
}

/// Returns a short description of an assumption that a promise depends on.
pub fn condition_name(condition: Condition) -> String {
    translate(&format!("condition-{}", condition.id()), &[])
}

/// Returns an invariant's display name, if it has one.
pub(crate) fn invariant_label(id: &str) -> Option<String> {
    lookup(&format!("invariant-{}", id.replace('_', "-")))
}

/// Returns an invariant's display name, or its id with spaces if it has none.
pub fn invariant_name(id: &str) -> String {
    invariant_label(id).unwrap_or_else(|| id.replace('_', " "))
}

/// Renders a [`Text`] from a system. `node_name` returns the name of a node, given its number.
pub fn render_text(text: &Text, node_name: impl Fn(u32) -> String) -> String {
    render_with_id(text.id, text, node_name)
}

/// Like [`render_text`], but renders an attribute of the message. Returns `None` if the message lacks that
/// attribute.
pub fn render_attribute(text: &Text, attribute: &str, node_name: impl Fn(u32) -> String) -> Option<String> {
    let id = format!("{}.{attribute}", text.id);
    has_message(&id).then(|| render_with_id(&id, text, node_name))
}

/// Renders the message `id` with the arguments of `text`.
fn render_with_id(id: &str, text: &Text, node_name: impl Fn(u32) -> String) -> String {
    let mut args: Vec<(&str, String)> = text
        .args
        .iter()
        .map(|(key, value)| {
            let value = match value {
                Arg::Node(node) => node_name(*node),
                Arg::Number(number) if *key == "key" && names::has_name(*number as u64) => {
                    names::format_key(*number as u64)
                }
                Arg::Number(number) => number.to_string(),
                Arg::Time(nanos) => format_duration(*nanos),
                Arg::Word(word) => word.clone(),
            };
            (*key, value)
        })
        .collect();
    let sentence = translate(id, &args);
    // The reserved argument `Text::LABEL` names an outer message that wraps this one, and shares its arguments.
    let Some((_, label)) = args.iter().find(|(key, _)| *key == Text::LABEL).cloned() else { return sentence };
    args.insert(0, ("sentence", sentence));
    translate(&label, &args)
}

/// Appends a compiled message to `out`. `arg` returns the value of an argument. A missing one appears as
/// `$name`.
fn render<'a>(text: &str, arg: &dyn Fn(&str) -> Option<&'a str>, format: &NumberFormat, out: &mut String) {
    let mut rest = text;
    while let Some(start) = rest.bytes().position(|byte| matches!(byte, ARGUMENT_START | SELECT_START)) {
        out.push_str(&rest[..start]);
        let is_select = rest.as_bytes()[start] == SELECT_START;
        let Some((name, after_name)) = rest[start + 1..].split_once(NAME_END) else { return };
        rest = after_name;
        if is_select {
            let Some((variants, after_select)) = rest.split_once(SELECT_END) else { return };
            rest = after_select;
            if let Some(variant) = select_variant(variants, arg(name).unwrap_or(""), format) {
                render(variant, arg, format, out);
            }
            continue;
        }
        match arg(name) {
            Some(value) if COUNT_ARGS.contains(&name) && value.bytes().all(|byte| byte.is_ascii_digit()) => {
                out.push_str(&format.group_digits(value));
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

/// Returns the text of the variant whose key is `value`, or else the value's plural category. Falls back to
/// the default variant, which is the last.
fn select_variant<'a>(compiled: &'a str, value: &str, format: &NumberFormat) -> Option<&'a str> {
    let variants = || compiled.split(VARIANT_START).filter_map(|variant| variant.split_once(KEY_END));
    let with_key = |wanted: &str| variants().find(|(key, _)| *key == wanted);
    let plural = format.plural_category(value);
    let (_, text) = with_key(value).or_else(|| with_key(&plural)).or_else(|| variants().next_back())?;
    Some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn render_with(text: &str, args: &[(&str, String)], out: &mut String) {
        let arg = |name: &str| args.iter().find(|(key, _)| *key == name).map(|(_, value)| value.as_str());
        render(text, &arg, active_format(), out);
    }

    #[test]
    fn only_counts_get_digit_grouping() {
        let args =
            [("count", "1101".to_owned()), ("unknown", "2,345".to_owned()), ("number", "1234".to_owned())];
        assert_eq!(
            translate("verdict-checked", &args),
            "1,101 operations checked. 2,345 others may have taken effect."
        );
        let mut out = String::new();
        render_with("\u{1}number\u{2} of \u{1}count\u{2}", &args, &mut out);
        assert_eq!(out, "1234 of 1,101");
    }

    #[test]
    fn variants_are_selected_by_value_or_plural_category() {
        let text = "\u{1}count\u{2}\u{3}count\u{2}\u{4}0\u{5} (no key)\u{4}one\u{5} key\u{4}other\u{5} keys of \u{1}all\u{2}\u{6}.";
        let rendered = |count: &str| {
            let mut out = String::new();
            render_with(text, &[("count", count.to_owned()), ("all", "1000".to_owned())], &mut out);
            out
        };
        assert_eq!(["0", "1", "2"].map(rendered), ["0 (no key).", "1 key.", "2 keys of 1,000."]);
    }

    #[test]
    fn every_message_is_found_by_its_id_and_no_other() {
        let mut count = 0;
        for line in &bundle::complete().expect("the embedded bundle").messages {
            let (id, text) = line.split_once('\0').expect("an id and a text");
            assert_eq!(find(id), Some(text), "{id}");
            assert!(!has_message(&format!("{id}-")) && !has_message(&format!("-{id}")), "{id}");
            count += 1;
        }
        assert!(count > 300 && find("").is_none() && find("zzz").is_none(), "{count}");
    }
}
